import { totalsOf } from '../../domain/metrics/runTotals.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { type KnownFailure, verdictFields } from '../../domain/verdict/verdict.ts';
import { withNamedRuns } from '../../experiment/requirements/runThresholds.ts';
import { type EmbeddedScenario, embedScenario, runResultJson } from '../../lab/embeddedScenario.ts';
import { runChecksOf } from '../../simulation/run/runChecks.ts';
import { type RunResult, simulate, simulateLazily } from '../../simulation/run/simulate.ts';
import { gatherEvidence, PER_RUN_ROWS } from '../../verdict/evidence.ts';
import { overallVerdictOf, type VerdictContext, withFailures } from '../../verdict/runVerdict.ts';
import { type SeedSummary, summarizeRun } from './report/runsSummary.ts';

export function judgedRunJson(
  { document, tests }: Pick<RunResult, 'document' | 'tests'>,
  context: VerdictContext,
  embedded: EmbeddedScenario,
  furtherFields: object = {},
): string {
  const verdict = overallVerdictOf(runChecksOf(document, tests), context);
  const judged = {
    ...document,
    ...totalsOf(document),
    ...verdictFields(verdict, context.knownFailures ?? []),
    ...furtherFields,
  };
  return runResultJson(judged, embedded);
}

interface RunTaskOptions {
  readonly prepared: PreparedRun;
  readonly namedRuns?: readonly PreparedRun[];
  /** Whether to serialize each run result as JSON. */
  readonly wantsJson: boolean;
  readonly withSecrets?: boolean | undefined;
  readonly hasThresholds?: boolean;
  readonly context: VerdictContext;
}

interface RunTaskResult {
  readonly failures: readonly KnownFailure[];
  readonly summary: SeedSummary;
  readonly simulatedMs: number;
  /** The run result as JSON. Null if not requested. */
  readonly text: string | null;
}

/** Returns a function that simulates one seed and summarizes the run. */
export function createRunTask({
  prepared,
  namedRuns = [],
  wantsJson,
  withSecrets,
  hasThresholds = false,
  context,
}: RunTaskOptions): (seed: number) => RunTaskResult {
  const embedded = wantsJson ? embedScenario(prepared, withSecrets) : null;
  return (seed) => {
    const { document, tests, simulatedMs } =
      wantsJson || namedRuns.length > 0
        ? withNamedRuns(simulate(prepared, seed), namedRuns)
        : simulateLazily(prepared, seed);
    const failures = gatherEvidence(
      'run',
      { prepared, run: { document, tests }, hasThresholds },
      PER_RUN_ROWS,
    );
    const text = embedded && judgedRunJson({ document, tests }, withFailures(context, failures), embedded);
    return { summary: summarizeRun(document, tests, prepared.scenario), simulatedMs, text, failures };
  };
}
