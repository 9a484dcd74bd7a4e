/** What a split vote costs and how likely it is. The runs of `test` are too few to meet one reliably. */

import type { Conditions } from '../../../models/network/conditions.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import { RUN_RULES } from '../../domain/verdict/acceptance.ts';
import type { KnownFailure } from '../../domain/verdict/verdict.ts';
import type { ArbitraryRun } from '../../experiment/arbitraries/printableRun.ts';
import { limitOf, type Requirement } from '../../experiment/requirements/evaluateRequirement.ts';
import type { ElectionCounts } from '../../simulation/faults/elections.ts';
import {
  conditionsBetween,
  electionFaultsOf,
  forceSplitVote,
  monitorsOf,
  sampleElections,
} from '../../simulation/faults/elections.ts';
import type { MasterGroup } from '../../simulation/run/masterGroups.ts';
import { masterGroupsOf, replicationRootOf } from '../../simulation/run/masterGroups.ts';
import { memoize } from '../../util/memoize.ts';
import { asLowerBound, formatDowntime, formatNumber, pluralize } from '../../util/text/format.ts';
import { judgeRun } from './judgeRun.ts';
import type { SearchSummary } from './search.ts';
import type { SearchPlan } from './searchPlan.ts';

export interface SplitVoteRate extends ElectionCounts {
  /** The 95 % interval of the share of elections that split. */
  readonly interval: readonly [low: number, high: number];
}

export interface SplitVote extends SplitVoteRate, Conditions {
  readonly master: string;
  readonly failoverTimeoutMs: number;
  /** Null if no split vote could be forced. The downtime then follows from the settings. */
  readonly run: ArbitraryRun | null;
  readonly downtimeMs: number;
  readonly isLowerBound: boolean;
  /** The thresholds that it breaks. */
  readonly breaks: readonly string[];
}

/** A split vote that breaks a threshold may be this likely without a WARN. */
const TOLERATED_RATE = 1 / 500;
const START_UPS = { min: 10, max: 100 };
/** More than the largest sample tolerates, so that stopping early cannot change the verdict. */
const CONVINCING_SPLIT_VOTES = 5;
const Z_95 = 1.96;

/**
 * Wilson's interval. The elections of one start-up are not independent, so their number is divided by the factor by
 * which the start-ups differ more than chance explains (the design effect).
 */
export function rateOf(startUps: readonly ElectionCounts[]): SplitVoteRate {
  const sum = (valueOfOne: (each: ElectionCounts) => number) =>
    startUps.reduce((total, each) => total + valueOfOne(each), 0);
  const [elections, splitVotes] = [sum((each) => each.elections), sum((each) => each.splitVotes)];
  if (elections === 0) return { elections, splitVotes, interval: [0, 1] };
  const share = splitVotes / elections;
  const squares = sum((each) => (each.splitVotes - share * each.elections) ** 2);
  const designEffect = squares === 0 ? 1 : squares / (splitVotes * (1 - share) * (1 - 1 / startUps.length));
  const weight = (Z_95 ** 2 * Math.max(1, designEffect)) / elections;
  const margin = Math.sqrt(weight * share * (1 - share) + weight ** 2 / 4);
  const bound = (sign: number) =>
    Math.min(1, Math.max(0, (share + weight / 2 + sign * margin) / (1 + weight)));
  return { elections, splitVotes, interval: [bound(-1), bound(1)] };
}

/** If the verdict depends on it, sampling goes on while the rate may be close to the tolerated one. */
function estimateRate(samples: Iterator<ElectionCounts, never>, decidesVerdict: boolean): SplitVoteRate {
  const startUps = Array.from({ length: START_UPS.min }, () => samples.next().value);
  const isOpen = ({ elections, splitVotes }: SplitVoteRate) =>
    splitVotes === 0 ? elections > 0 && elections < 1 / TOLERATED_RATE : splitVotes < CONVINCING_SPLIT_VOTES;
  while (decidesVerdict && startUps.length < START_UPS.max && isOpen(rateOf(startUps)))
    startUps.push(samples.next().value);
  return rateOf(startUps);
}

type Cost = Pick<SplitVote, 'run' | 'downtimeMs' | 'isLowerBound' | 'breaks'>;

function measuredCost(run: ArbitraryRun, requirements: readonly Requirement[]): Cost {
  const [downtime, ...verdicts] = judgeRun(run, {
    questions: ['takes-over'],
    properties: [],
    requirements,
  }).verdicts;
  return {
    run,
    downtimeMs: downtime!.value ?? 0,
    isLowerBound: downtime!.isOpen === true,
    breaks: requirements.flatMap(({ text }, index) => (verdicts[index]!.violation === null ? [] : text)),
  };
}

function leastCost(downtimeMs: number, requirements: readonly Requirement[]): Cost {
  const broken = requirements.filter(({ expectation }) => limitOf(expectation)! < downtimeMs);
  return { run: null, downtimeMs, isLowerBound: true, breaks: broken.map(({ text }) => text) };
}

/** A split vote only delays the failover, and percentiles are those of the ordinary runs. */
const limitsTime = ({ expectation, percentile, faults }: Requirement): boolean =>
  !faults &&
  ['downtime', 'failover'].includes(expectation.kind) &&
  percentile === null &&
  limitOf(expectation) !== null;

/** False for a threshold on the client of another master. */
function appliesTo({ servers }: MasterGroup, { expectation }: Requirement, scenario: Scenario): boolean {
  const client = scenario.clients.find(
    ({ name }) => expectation.kind === 'downtime' && name === expectation.client,
  );
  return client === undefined || servers.includes(replicationRootOf(scenario, client) ?? '');
}

/**
 * For the master whose second election comes latest against its thresholds, or else last. Null if no election has
 * several candidates.
 */
export function assessSplitVote(
  base: PreparedRun,
  requirements: readonly Requirement[],
  seed: number,
): SplitVote | null {
  const { failoverTest: _, ...scenario } = base.scenario;
  const { deployment } = scenario;
  const timeoutMsOf = (group: MasterGroup) =>
    Math.min(...monitorsOf(deployment, group).map((each) => each.failoverTimeoutMs));
  const retryMsOf = (group: MasterGroup) => group.downAfterMs + 2 * timeoutMsOf(group);
  const limitsOf = (group: MasterGroup) =>
    requirements.filter((each) => limitsTime(each) && appliesTo(group, each, scenario));
  const marginMsOf = memoize(
    (group: MasterGroup) =>
      Math.min(Number.MAX_SAFE_INTEGER, ...limitsOf(group).map(({ expectation }) => limitOf(expectation)!)) -
      retryMsOf(group),
  );
  const group = masterGroupsOf(deployment)
    .toSorted((a, b) => marginMsOf(a) - marginMsOf(b))
    .find((each) => electionFaultsOf(deployment, each).length > 0);
  if (group === undefined) return null;
  const faults = electionFaultsOf(deployment, group);
  const limits = limitsOf(group);
  const costWith = (runSeed: number): Cost => {
    const forced = forceSplitVote(scenario, group, faults, runSeed);
    if (forced === null) return leastCost(retryMsOf(group), limits);
    return measuredCost(
      { prepared: { path: base.path, isDeployment: false, scenario: forced }, seed: runSeed },
      limits,
    );
  };
  const first = costWith(seed);
  // By chance, the second election can split too.
  const cost = first.isLowerBound ? costWith(seed + 1) : first;
  const rate = estimateRate(sampleElections(scenario, group, faults, seed), cost.breaks.length > 0);
  if (rate.elections === 0) return null;
  const conditions = conditionsBetween(scenario, group.sentinels);
  return { master: group.name, failoverTimeoutMs: timeoutMsOf(group), ...cost, ...rate, ...conditions };
}

/** Null for a scenario with faults of its own, and if even an undisputed election does not restore writes. */
export function splitVoteOfSearch(
  { space, questions, requirements, seed }: SearchPlan,
  { findings, interrupted }: SearchSummary,
): SplitVote | null {
  if (interrupted || space.kind === 'clusters' || questions.length === 0) return null;
  const { base } = space;
  const hasOwnFaults =
    space.kind === 'around' &&
    (space.kinds.length === 0 || (!base.isDeployment && base.scenario.timeline.length > 0));
  const staysDown = findings.some(
    ({ check, verdict }) => check.name === 'writes-go-on' && verdict === 'falsified',
  );
  return hasOwnFaults || staysDown ? null : assessSplitVote(base, requirements, seed);
}

export const splitVoteTimeText = ({ downtimeMs, isLowerBound }: SplitVote): string =>
  asLowerBound(formatDowntime(downtimeMs), isLowerBound);

export const splitVoteCountText = ({ splitVotes, elections }: SplitVote): string =>
  `${formatNumber(splitVotes)} of ${pluralize(elections, 'election')}`;

/** For a split vote that breaks a threshold. */
export const brokenThresholdText = (splitVote: SplitVote): string =>
  `A split vote would take ${splitVoteTimeText(splitVote)}, over your threshold; ${splitVoteCountText(splitVote)} had one.`;

export function splitVoteFailures(splitVote: SplitVote | null): KnownFailure[] {
  if (!splitVote?.breaks.length || splitVote.splitVotes / splitVote.elections <= TOLERATED_RATE) return [];
  const text = `${brokenThresholdText(splitVote)} It breaks "${splitVote.breaks[0]}", and costs less with a lower failover-timeout.`;
  return [{ source: 'run', code: RUN_RULES.splitVote, text, allow: RUN_RULES.splitVote }];
}
