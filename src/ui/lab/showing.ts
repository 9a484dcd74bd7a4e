/** All that the page shows of one run, made in its worker: first the film, then what is to be said of it. */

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
  readonly beats: readonly Beat[];
  readonly remarks: readonly string[];
  readonly figures: Figures;
  /** Of the first failover that promoted a replica; null: there is none. */
  readonly phases: FailoverPhases | null;
}

export interface Showing extends Story {
  readonly film: Trace;
}

export function storyOf(prepared: PreparedRun, seed: number, document: RunDocument): Story {
  const explanation = explainRun(prepared, seed);
  return { ...measured(document), beats: beatsOf(explanation, -LEAD_MS), remarks: remarksOf(explanation) };
}

/** Of a run that happened elsewhere: nobody has filmed it. */
export function toldShowing(told: ExplainableRun): Showing {
  const { settings: _, played: __, ...run } = told;
  const document: RunDocument = { ...run, seed: run.seed ?? 0 };
  const messages = messageTable([], [], 0, () => '');
  const explanation = explainDocument(told);
  return {
    film: { document, servers: {}, sentinels: {}, clients: {}, messages },
    ...measured(document),
    beats: beatsOf(explanation, Number.NEGATIVE_INFINITY),
    remarks: remarksOf(explanation),
  };
}

const BEFORE_MS = 500;

/** Where a reader begins who has named no moment: just before what led to the first failover, else before the first fault. */
export function openingOf({ phases, film }: Showing): number {
  const { actions } = film.document;
  const firstAt = phases?.startAt ?? actions.find(mayTakeAway)?.t ?? 0;
  return firstAt - BEFORE_MS;
}

/** What is known before anything is explained. */
export function measured(document: RunDocument): Story {
  const failover = document.failovers.find(({ promotedAt }) => promotedAt !== null);
  return {
    beats: [],
    remarks: [],
    figures: figuresOf(document),
    phases: failover === undefined ? null : phasesOf(failover, document.events, document.actions),
  };
}
