/** Everything that the page shows of one run: its trace and its analysis. Both are computed in the worker. */

import { explainDocument, explainRun } from '../../analysis/explain/explain.ts';
import { LEAD_MS, type Trace } from '../../analysis/trace/film.ts';
import { messageTable } from '../../analysis/trace/messageTable.ts';
import { mayTakeAway } from '../../domain/document/actions/actions.ts';
import type { RunDocument } from '../../domain/document/runDocument.ts';
import { type Figures, figuresOf } from '../../domain/metrics/figures.ts';
import { type FailoverPhases, phasesOf } from '../../domain/metrics/phases.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { ExplainableRun } from '../../input/recordings/dialects.ts';
import { type Beat, beatsOf, remarksOf } from './beats.ts';

export interface Story {
  readonly narration: readonly Beat[];
  readonly remarks: readonly string[];
  readonly figures: Figures;
  /** Phases of the first failover that promoted a replica. Null if there is none. */
  readonly phases: FailoverPhases | null;
}

export interface Showing extends Story {
  readonly trace: Trace;
}

export function storyOf(prepared: PreparedRun, seed: number, document: RunDocument): Story {
  const explanation = explainRun(prepared, seed);
  return { ...measured(document), narration: beatsOf(explanation, -LEAD_MS), remarks: remarksOf(explanation) };
}

/** Builds the view of a recorded run. Its trace has no snapshots and no messages. */
export function toldShowing(recording: ExplainableRun): Showing {
  const { settings: _, played: __, ...run } = recording;
  const document: RunDocument = { ...run, seed: run.seed ?? 0 };
  const messages = messageTable([], [], 0, () => '');
  const explanation = explainDocument(recording);
  return {
    trace: { document, servers: {}, sentinels: {}, clients: {}, messages },
    ...measured(document),
    narration: beatsOf(explanation, Number.NEGATIVE_INFINITY),
    remarks: remarksOf(explanation),
  };
}

const LEAD_IN_MS = 500;

/**
 * Returns the default playback position: just before the cause of the first failover, or else before the
 * first fault.
 */
export function openingOf({ phases, trace }: Showing): number {
  const { actions } = trace.document;
  const firstAt = phases?.startAt ?? actions.find(mayTakeAway)?.t ?? 0;
  return firstAt - LEAD_IN_MS;
}

/** Returns the part of the analysis that needs no explanation of the run: metrics and failover phases. */
export function measured(document: RunDocument): Story {
  const failover = document.failovers.find(({ promotedAt }) => promotedAt !== null);
  return {
    narration: [],
    remarks: [],
    figures: figuresOf(document),
    phases: failover === undefined ? null : phasesOf(failover, document.events, document.actions),
  };
}
