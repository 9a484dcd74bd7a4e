/**
 * Everything that the page shows of one run: its trace (every message and node state over time) and its
 * analysis. Both are computed in the Web Worker.
 */

import { assumptionItems } from '../cli/footer.ts';
import { type FailoverPhases, phasesOf } from '../domain/metrics/failoverPhases.ts';
import { type RunMetrics, runMetricsOf } from '../domain/metrics/runMetrics.ts';
import { mayBeFault } from '../domain/runResult/actions/classifyActions.ts';
import type { RunDocument } from '../domain/runResult/runDocument.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import type { Scenario } from '../domain/scenario/scenario.ts';
import { assumptionsOfRun } from '../experiment/assumptions.ts';
import { explainDocument, explainRun } from '../explain/explain.ts';
import type { Explanation } from '../explain/explanation.ts';
import { buildMessageTable } from '../explain/trace/messageTable.ts';
import { TRACE_LEAD_MS, type Trace, type Track } from '../explain/trace/recordTrace.ts';
import type { ExplainableRun } from '../input/runResults/explainableRun.ts';
import type { UnmetCondition } from '../simulation/conditions/breakdown.ts';
import { judgeExpectation } from '../simulation/run/evaluateExpectations.ts';
import { inconclusiveReasons } from './inconclusive.ts';
import type { LessonCondition } from './lessonSteps.ts';
import { type NarrationStep, narrationOf, remarksOf } from './narration.ts';
import { type OutageBreakdown, outagesOf } from './outages.ts';
import { type PodHistory, podHistoriesOf } from './podHistories.ts';

/** By client. An entry counts only within a gap of that client, and is null while no write is due. */
export type ConditionTracks = Readonly<Record<string, Track<UnmetCondition | null>>>;

/** How many acknowledged writes the latest single master lacks, by client. A later master may have them. */
export type MissingWrites = Track<Readonly<Record<string, number>>>;

export interface RunAnalysis {
  readonly narration: readonly NarrationStep[];
  readonly remarks: readonly string[];
  /** What the simulation assumed, as short phrases. Empty for a recorded run. */
  readonly assumptions: readonly string[];
  /** The texts of the lesson's conditions that are true of the run. */
  readonly heldConditions: readonly string[];
  /** Why `run` would call it INCONCLUSIVE, as sentences. */
  readonly inconclusive: readonly string[];
  readonly pods: readonly PodHistory[];
  /** Empty for a recorded run. */
  readonly outages: readonly OutageBreakdown[];
  /** Set in the sandbox, in place of `outages`. */
  readonly conditions?: ConditionTracks;
  /** Set in the sandbox. */
  readonly missingWrites?: MissingWrites;
  readonly figures: RunMetrics;
  /** Phases of the first failover that promoted a replica. Null if there is none. */
  readonly phases: FailoverPhases | null;
}

export interface TracedAnalysis extends RunAnalysis {
  readonly trace: Trace;
}

export function heldConditionsOf(
  conditions: readonly LessonCondition[],
  run: RunDocument,
  scenario: Scenario,
): string[] {
  return conditions.flatMap(({ text, expectation, isNegated }) =>
    judgeExpectation(expectation, run, scenario).held === isNegated ? [] : text,
  );
}

export function analyzeRun(
  prepared: PreparedRun,
  seed: number,
  { document, startMs }: Trace,
  conditions: readonly LessonCondition[] = [],
): RunAnalysis {
  const explanation = explainRun(prepared, seed);
  return {
    ...analysisWithoutNarration(document),
    assumptions: [...assumptionItems(assumptionsOfRun(prepared), { hasCommandLine: false }), `seed ${seed}`],
    heldConditions: heldConditionsOf(conditions, document, prepared.scenario),
    inconclusive: inconclusiveReasons(prepared, document),
    outages: outagesOf(prepared, document),
    pods: podHistoriesOf(document, prepared.scenario.deployment),
    narration: narrationOf(explanation, startMs, {
      scenario: prepared.scenario,
      actions: document.actions,
    }),
    remarks: remarksOf(explanation),
  };
}

/** Imported logs come with their explanation, because the page does not have the code that explains them. */
export type ExplainedRecording = ExplainableRun & { readonly explanation?: Explanation };

/** Builds the view of a recorded run. Its trace has no snapshots and no messages. */
export function recordedRunView(recording: ExplainedRecording): TracedAnalysis {
  const { settings: _, played: __, explanation = explainDocument(recording), ...run } = recording;
  const document: RunDocument = { ...run, seed: run.seed ?? 0 };
  const messages = buildMessageTable([], [], 0, () => '');
  return {
    trace: {
      document,
      startMs: -TRACE_LEAD_MS,
      partitions: [],
      losses: [],
      replication: {},
      servers: {},
      data: {},
      sentinels: {},
      clients: {},
      messages,
    },
    ...analysisWithoutNarration(document, Number.NEGATIVE_INFINITY),
    narration: narrationOf(explanation, Number.NEGATIVE_INFINITY),
    remarks: remarksOf(explanation),
  };
}

const LEAD_IN_MS = 500;

/**
 * Returns the default playback position: just before the cause of the first failover, or else before the
 * first fault.
 */
export function initialTimeOf({ phases, trace }: TracedAnalysis): number {
  const { actions } = trace.document;
  const firstAt =
    phases?.startAt ?? actions.find((action) => action.t >= -TRACE_LEAD_MS && mayBeFault(action))?.t ?? 0;
  return firstAt - LEAD_IN_MS;
}

/** Returns the part of the analysis that needs no explanation of the run: metrics and failover phases. */
export function analysisWithoutNarration(document: RunDocument, fromMs = -TRACE_LEAD_MS): RunAnalysis {
  const failover = document.failovers.find(({ promotedAt }) => promotedAt !== null && promotedAt >= fromMs);
  return {
    narration: [],
    remarks: [],
    assumptions: [],
    heldConditions: [],
    inconclusive: [],
    pods: [],
    outages: [],
    figures: runMetricsOf(document),
    phases: failover === undefined ? null : phasesOf(failover, document.events, document.actions),
  };
}
