/**
 * The `survive` analysis: simulates every single and double failure, and looks for a change that would help.
 */

import { sumBy } from 'es-toolkit';
import { diagnoseCause } from '../../diagnosis/cause.ts';
import { causeText } from '../../diagnosis/causeText.ts';
import { defectsFixText } from '../../diagnosis/defects/defect.ts';
import { replay } from '../../diagnosis/replay.ts';
import type { LibraryPlan } from '../../domain/clients/libraryPlan.ts';
import { shownLibrary } from '../../domain/clients/shownClient.ts';
import { describeTradeOff, type SettingMove } from '../../domain/deployment/changes/tradeOffs.ts';
import { zonesOf } from '../../domain/deployment/placement.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { prepareScenario } from '../../domain/scenario/preparedRun.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import { hasUnknownRoles } from '../../domain/verdict/notChecked.ts';
import {
  checkStatusOf,
  decideVerdict,
  type KnownFailure,
  type Verdict,
} from '../../domain/verdict/verdict.ts';
import { type Assumptions, assumptionsOf } from '../../experiment/assumptions.ts';
import { searchChanges } from '../../experiment/changeSearch.ts';
import { measureFault, replayTimelineOf } from '../../experiment/runner/measureFault.ts';
import { interruptibly } from '../../util/interruptibly.ts';
import { lazy } from '../../util/memoize.ts';
import { capitalizeWord, joinSentences } from '../../util/text/format.ts';
import { type CandidateChange, changeGeneratorsFor } from './candidateChanges.ts';
import { FailureRunner, type SurviveOptions } from './failureRunner.ts';
import {
  type ComponentFailure,
  enumerateFailures,
  failureInjectionOf,
  type Topology,
  topologiesOf,
} from './failures.ts';
import { survivalScenarioOf } from './failureTask.ts';
import { type FailureResult, groupIntoRows, type SurvivalRow } from './survivalRows.ts';
import { isRunSurvived, isSurvived } from './survivalSummary.ts';

/** The number of failures of one size (single or double), and how many of them the cluster survives. */
export interface Score {
  readonly survived: number;
  readonly all: number;
}

export interface Scores {
  readonly one: Score;
  readonly two: Score;
  /** The fatal single failures of zones that rest on an assumption. They give only a WARN. */
  readonly fatalAssumedZones?: number;
}

export interface SuggestedChange extends Scores {
  readonly text: string;
  /** The trade-off settings that the change moves. */
  readonly advice: readonly SettingMove[];
  readonly tradeOff: string | null;
  /** The scores without the change, at the same number of runs per failure. */
  readonly before: Scores;
  readonly runs: number;
}

export interface Survival extends Scores {
  readonly topology: Topology;
  /** The cluster, client and data set on which the failures were simulated. */
  readonly scenario: Scenario;
  /** The client's library, as it may be shown. Null for the generic client. */
  readonly client: LibraryPlan | null;
  /** Those of the whole deployment, whose hosts may also run other masters. */
  readonly assumptions: Assumptions;
  /** Runs per single failure, with consecutive seeds starting at `seed`. */
  readonly runs: number;
  /** The runs of all double failures together. Each has at least one, and at most `runs`. */
  readonly doubleRuns: number;
  readonly seed: number;
  readonly lines: readonly SurvivalRow[];
  /** The cheapest single change that lets the cluster survive more failures. Null if no candidate does. */
  readonly change: SuggestedChange | null;
}

function scoresOf(results: readonly FailureResult[], { deployment }: Topology): Scores {
  const score = (size: number): Score => {
    const matching = results.filter(({ failure }) => failure.parts.length === size);
    return { survived: matching.filter(({ summary }) => isSurvived(summary)).length, all: matching.length };
  };
  const scores = { one: score(1), two: score(2) };
  if (zonesOf(deployment)?.restsOn === undefined) return scores;
  const zones = results.filter(({ failure }) => isSingle(failure) && failure.parts[0]!.kind === 'site');
  return { ...scores, fatalAssumedZones: zones.filter(({ summary }) => !isSurvived(summary)).length };
}

/** The scores of several masters or client libraries together. */
export function totalScores(all: readonly Scores[]): Scores {
  const total = (size: 'one' | 'two'): Score => ({
    survived: all.reduce((sum, each) => sum + each[size].survived, 0),
    all: all.reduce((sum, each) => sum + each[size].all, 0),
  });
  return { one: total('one'), two: total('two') };
}

export const fatalCount = ({ survived, all }: Score): number => all - survived;

/**
 * Negative if `a` is better: fewer fatal single failures, or equally many and fewer fatal double failures.
 */
export function compareScores(a: Scores, b: Scores): number {
  return fatalCount(a.one) - fatalCount(b.one) || fatalCount(a.two) - fatalCount(b.two);
}

/** Finds the cheapest kind of change that helps, and the most effective change of that kind. */
async function findBestChange(
  topology: Topology,
  runner: FailureRunner,
  { runs: maxRuns, stop }: SurviveOptions,
): Promise<SuggestedChange | null> {
  const evaluate = async (
    candidateTopology: Topology,
    failures: readonly ComponentFailure[],
    runsPerFailure: number,
  ) =>
    scoresOf(
      await runner.run(candidateTopology, failures, { runs: runsPerFailure, stopsAtFatalRun: true }),
      candidateTopology,
    );
  const survivesAll = ({ one, two }: Scores) => fatalCount(one) + fatalCount(two) === 0;
  const reducedRuns = Math.min(maxRuns, RUNS_PER_CHANGE);
  const runs = survivesAll(await evaluate(topology, enumerateFailures(topology), reducedRuns))
    ? maxRuns
    : reducedRuns;
  const current = await evaluate(topology, enumerateFailures(topology), runs);
  if (survivesAll(current)) return null;
  // Screening pass: one run per failure, without link failures.
  const screen = (candidateTopology: Topology) =>
    evaluate(candidateTopology, enumerateFailures(candidateTopology).filter(isWithoutLinks), 1);
  const before = await screen(topology);
  for (const changesOf of changeGeneratorsFor(topology)) {
    const { ranked } = await searchChanges<CandidateChange, Scores>(
      {
        candidates: () =>
          changesOf(topology)
            .slice(0, MAX_CANDIDATES)
            .map((each) => [each]),
        async judge([candidate]) {
          const scores = await screen(candidate!.topology);
          return compareScores(scores, before) < 0 ? scores : null;
        },
        compare: (a, b) => compareScores(a.outcome, b.outcome),
        isOver: () => stop.aborted,
      },
      { changes: [], outcome: before },
    );
    for (const candidate of ranked.slice(0, MAX_FULLY_EVALUATED).flatMap(({ changes }) => changes)) {
      const scores = await evaluate(candidate.topology, enumerateFailures(candidate.topology), runs);
      if (stop.aborted) return null;
      if (compareScores(scores, current) >= 0) continue;
      const { text, move } = candidate;
      const tradeOff = move === undefined ? null : describeTradeOff(move);
      return { text, advice: move === undefined ? [] : [move], tradeOff, ...scores, before: current, runs };
    }
  }
  return null;
}

const isWithoutLinks = ({ parts }: ComponentFailure) => parts.every(({ kind }) => kind !== 'link');

/**
 * Runs per failure when evaluating a candidate change. Few are needed, because improvements show early. If
 * the unchanged cluster survives every failure in this many runs, the full number of runs is used instead.
 */
const RUNS_PER_CHANGE = 5;
const MAX_CANDIDATES = 24;
const MAX_FULLY_EVALUATED = 2;

interface FailureCause {
  readonly why?: string;
  readonly hasDefect: boolean;
}

/** The Cause of the first run of the failure that is not survived. */
function causeOfFailure(failure: ComponentFailure, base: Scenario, options: SurviveOptions): FailureCause {
  const injections = [failureInjectionOf(failure, base.deployment)];
  for (let seed = options.seed; seed < options.seed + options.runs; seed++) {
    if (isRunSurvived(measureFault(base, injections, seed), base.deployment)) continue;
    const cause = diagnoseCause(
      replay(prepareScenario({ ...base, ...replayTimelineOf(base, injections, seed) }), seed),
    );
    const text = causeText(cause);
    if (text === undefined) break;
    const told = seed === options.seed ? capitalizeWord(text) : `With seed ${seed}, ${text}`;
    // The report has a Fix of its own for a setting that the reason cites.
    const hasDefect = cause.defects.some((each) => each.cause !== undefined);
    return { why: `${joinSentences([told, hasDefect ? defectsFixText(cause) : undefined])}.`, hasDefect };
  }
  return { hasDefect: false };
}

/** Of single failures that end alike, one that shows a defect comes first, because a short report has only the first Cause. */
function withCauses(row: SurvivalRow, base: Scenario, options: SurviveOptions): SurvivalRow {
  if (row.isSurvived) return row;
  const kinds = row.kinds
    .map((kind) => {
      const cause = lazy(() => causeOfFailure(kind.failures[0]!, base, options));
      return { ...kind, why: () => cause().why, hasDefect: kind.isSingle && cause().hasDefect };
    })
    .sort((a, b) => Number(b.isSingle) - Number(a.isSingle) || Number(b.hasDefect) - Number(a.hasDefect));
  return { ...row, kinds, what: kinds.map(({ name }) => name) };
}

/** Only single failures decide. Hardly any cluster survives every double failure. */
export function survivalVerdictOf(
  survivals: readonly Scores[],
  knownFailures: readonly KnownFailure[],
): Verdict {
  const checks = survivals.map(({ one, fatalAssumedZones = 0 }) => ({
    status: checkStatusOf(fatalCount(one) === fatalAssumedZones),
  }));
  return decideVerdict(checks, knownFailures);
}

/** An analysis of one master that has reached its verdict. */
export interface SingleFailureStage extends Scores {
  readonly scriptAssumptions: readonly string[];
  /** Goes on with the double failures and the search for a change. */
  finish(): Promise<Survival>;
}

const isSingle = ({ parts }: ComponentFailure) => parts.length === 1;

/** Analyzes each master separately. The results are partial if `stop` is aborted. */
export async function surviveSingleFailures(
  { scenario }: PreparedRun,
  options: SurviveOptions,
): Promise<SingleFailureStage[]> {
  const stages: SingleFailureStage[] = [];
  for (const topology of topologiesOf(scenario.deployment)) {
    const runner = new FailureRunner(scenario, options);
    const results = await runner.run(topology, enumerateFailures(topology).filter(isSingle), options);
    stages.push({
      ...scoresOf(results, topology),
      scriptAssumptions: [...runner.scriptAssumptions],
      finish: () => survivalOf(topology, scenario, runner, options),
    });
  }
  return stages;
}

async function survivalOf(
  topology: Topology,
  scenario: Scenario,
  runner: FailureRunner,
  options: SurviveOptions,
): Promise<Survival> {
  const { seed, runs } = options;
  const results = await runner.run(topology, enumerateFailures(topology), { runs });
  const scores = scoresOf(results, topology);
  const base = survivalScenarioOf(topology, scenario, options.library);
  const { library } = base.clients[0]!;
  return {
    topology,
    scenario: base,
    client: library === undefined ? null : shownLibrary(library),
    assumptions: assumptionsOf({ ...base, deployment: scenario.deployment }),
    runs,
    doubleRuns: sumBy(results, ({ failure, summary }) => (isSingle(failure) ? 0 : summary.runs)),
    seed,
    ...scores,
    lines: options.stop.aborted
      ? []
      : await interruptibly(() =>
          groupIntoRows(results, topology).map((row) => withCauses(row, base, options)),
        ),
    change: hasUnknownRoles(scenario.deployment) ? null : await findBestChange(topology, runner, options),
  };
}
