/** Judges one configuration with the search of `test`. */

import { diagnosisTexts } from '../../../cli/testAdvice.ts';
import { testSetupOf } from '../../../cli/testSetup.ts';
import { hasTimeline, type PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import { unlessAllowed } from '../../../domain/verdict/acceptance.ts';
import { hasUnknownRoles, refutingInputOf } from '../../../domain/verdict/notChecked.ts';
import { withIndependentFailures } from '../../../domain/verdict/otherValues.ts';
import type { KnownFailure } from '../../../domain/verdict/verdict.ts';
import { parseRequirement } from '../../../experiment/requirements/parseRequirement.ts';
import { START_UPS } from '../../../experiment/runner/singleFaults.ts';
import { interruptibly } from '../../../util/interruptibly.ts';
import { COMMAND_EVIDENCE, EVIDENCE, gatherEvidence } from '../../../verdict/evidence.ts';
import { failedWorstFirst, failureClauses } from '../../../verdict/faultSummary.ts';
import { defaultNamedFaultSeeds } from '../../../verdict/search/namedFaultRuns.ts';
import type { SearchFinding } from '../../../verdict/search/search.ts';
import type { Check, SearchPlan } from '../../../verdict/search/searchPlan.ts';
import {
  type DeploymentTest,
  independentFailuresOfTest,
  testDeployment,
} from '../../../verdict/testDeployment.ts';
import { type Configuration, prepareConfiguration } from '../shared/configuration.ts';
import type { FaultStudy } from '../shared/studyDefinition.ts';

export interface TrialHost {
  readonly worker: URL;
  readonly workers?: number | undefined;
  readonly stop: AbortSignal;
  readonly onRun: () => void;
}

export interface Trial {
  readonly configuration: Configuration;
  readonly prepared: PreparedRun;
  /** Under named faults, one search over all seeds. Otherwise one `test` for each seed, up to the first that fails. */
  readonly results: readonly DeploymentTest[];
  readonly seeds: number;
  /** The runs of each named fault beyond those of the search, if all of them must pass. */
  readonly faultSeeds: number | undefined;
  /** The deciding checks that fail, or else the thresholds that lack evidence. */
  readonly unmetFindings: readonly SearchFinding[];
  readonly isCutShort: boolean;
  /** What qualifies a pass. Takes further runs. */
  knownFailures(): Promise<KnownFailure[]>;
  /** What qualifies a failure. Takes further runs. */
  unknownInput(): Promise<readonly KnownFailure[]>;
}

/** What the runs are for: to search a range, to judge a variant or an end of the range, or to confirm a limit. */
export type Purpose = 'search' | 'judge' | 'confirm';

/** The seeds that have chosen a limit would flatter it, so its confirmation adds this many. */
const NEW_SEEDS = 300;
/** All count from `--seed`, so that the runs are those of `run` and `test`. */
const SEEDS = {
  ofTimeline: { search: 4, judge: 40, confirm: 4 + NEW_SEEDS },
  ofTest: { search: 1, judge: 3, confirm: 3 },
  ofPercentile: { search: 100, judge: 100, confirm: 100 + NEW_SEEDS },
} as const;

export function seedCountOf(
  { runs, require, isImplied }: FaultStudy,
  prepared: PreparedRun,
  purpose: Purpose,
): number {
  // Beside a scenario, `--runs` must not multiply the whole test of a deployment.
  if (isImplied && !hasTimeline(prepared)) return 1;
  // A few runs say nothing about a percentile, not even that it fails.
  const hasPercentile = hasTimeline(prepared) && require.some((text) => parseRequirement(text)?.percentile);
  const seeds =
    SEEDS[hasPercentile ? 'ofPercentile' : hasTimeline(prepared) ? 'ofTimeline' : 'ofTest'][purpose];
  return purpose !== 'search' || hasPercentile ? (runs ?? seeds) : Math.min(seeds, runs ?? seeds);
}

function stoppingEarly(plan: SearchPlan): SearchPlan {
  return plan.space.kind === 'around' ? { ...plan, space: { ...plan.space, stopsEarly: true } } : plan;
}

/** A named fault may be meant to stop writes, so only the thresholds decide, if there are any. */
const decides = ({ space, requirements }: SearchPlan, check: Check): boolean =>
  space.kind === 'single' || requirements.length === 0 || check.requirement !== null;

function unmetFindingsOf({ plan, summary: { findings, unfinishedPart } }: DeploymentTest): SearchFinding[] {
  const deciding = findings.filter(({ check }) => decides(plan, check));
  const failed = deciding.filter(({ verdict }) => verdict === 'falsified');
  if (failed.length > 0) return failed;
  if (unfinishedPart !== null) return deciding;
  return deciding.filter(({ check, verdict }) => check.requirement !== null && verdict === 'not tested');
}

export async function runTrial(
  study: FaultStudy,
  configuration: Configuration,
  purpose: Purpose,
  { worker, workers, stop, onRun }: TrialHost,
): Promise<Trial> {
  const prepared = await interruptibly(() => prepareConfiguration(configuration, study.fault));
  const seeds = seedCountOf(study, prepared, purpose);
  const isTimeline = hasTimeline(prepared);
  const namesFault = isTimeline || study.require.some((text) => parseRequirement(text)?.when);
  const newSeeds = isTimeline
    ? seeds - seedCountOf(study, prepared, 'search')
    : purpose === 'confirm'
      ? NEW_SEEDS
      : 0;
  const settings = {
    property: [],
    require: study.require,
    ...(isTimeline && { runs: seeds }),
    ...(workers && { workers }),
  };
  const setupOf = (seed: number) => testSetupOf({ ...settings, seed }, worker, onRun, stop);
  const stopsAtFirstFailure = study.range !== null;
  const results: DeploymentTest[] = [];
  let unmetFindings: SearchFinding[] = [];
  do {
    const setup = setupOf(study.seed + START_UPS * results.length);
    const plan = stoppingEarly(await interruptibly(() => setup.planOf(prepared)));
    const options = {
      plan,
      ...(results.length === 0 && {
        namedFaultSeeds: isTimeline ? seeds : defaultNamedFaultSeeds(plan.requirements) + newSeeds,
      }),
      stopsAtFirstFailure: stopsAtFirstFailure && ((check: Check) => decides(plan, check)),
    };
    results.push(await testDeployment(prepared, setup, options));
    unmetFindings = unmetFindingsOf(results.at(-1)!);
  } while (!isTimeline && results.length < seeds && unmetFindings.length === 0 && !stop.aborted);
  const { plan, summary, judge } = results[0]!;
  const knownFailures = async (): Promise<KnownFailure[]> => {
    const [failed] = failedWorstFirst(summary.findings);
    const others = (await judge()).knownFailures;
    if (!failed || hasUnknownRoles(prepared.scenario.deployment)) return [...others];
    // `test` tries no library after a failed check, but here the thresholds decide.
    const libraries = await interruptibly(() =>
      gatherEvidence('test', { prepared, seed: plan.seed }, [EVIDENCE.libraries]),
    );
    const names = failedWorstFirst(summary.findings).map(({ check }) => check.name);
    const warning = COMMAND_EVIDENCE.failedTest.warn(failureClauses(failed, plan), names, failed.check.name);
    const [open] = unlessAllowed(prepared.scenario.deployment, [warning]);
    if (open === undefined) return [...others, ...libraries];
    return [{ ...open, ...(await diagnosisTexts(prepared, results[0]!)) }, ...others, ...libraries];
  };
  const isCutShort = !isTimeline && unmetFindings.some(({ tally }) => tally.violations > 0);
  return {
    configuration,
    prepared,
    results,
    unknownInput: async () =>
      withIndependentFailures(
        refutingInputOf(prepared.scenario.deployment),
        await independentFailuresOfTest(results.at(-1)!, setupOf(plan.seed)),
      ),
    seeds: isTimeline ? summary.coveredRuns : results.length,
    faultSeeds:
      namesFault && plan.requirements.every(({ percentile }) => percentile === null) ? newSeeds : undefined,
    unmetFindings,
    isCutShort,
    knownFailures,
  };
}

/** The named faults that did not take effect, which a report tells even if the trial fails. */
export function ineffectiveActionsOf({ prepared, results }: Trial): KnownFailure[] {
  if (!hasTimeline(prepared)) return [];
  const { ineffectiveActions } = results[0]!.summary;
  return gatherEvidence('test', { prepared, ineffectiveActions }, [EVIDENCE.ineffectiveActions]);
}
