/** Property: Sentinels are out of step with each other, so that their votes rarely split. */

import type { End } from '../../../models/network/connection.ts';
import { createStream } from '../../../models/random.ts';
import { votesNeeded } from '../../../models/sentinel/quorum.ts';
import type { SentinelSpec } from '../../../models/sentinel/state.ts';
import {
  conditionsBetween,
  electionFaultsOf,
  monitorsOf,
  sampleElections,
} from '../../../src/simulation/faults/elections.ts';
import { masterGroupsOf } from '../../../src/simulation/run/masterGroups.ts';
import { defineProperty, type PropertyScope } from '../../definition/defineProperty.ts';
import { observeSentinels, onSentinelMessage, sentinelRecordsOf } from '../../records/observeSentinels.ts';
import { sameClock, sampledRun, steadyNode, trackedSentinel } from '../../records/preconditions.ts';
import { MIN_TICK_MS } from '../../records/tickTolerance.ts';

/**
 * This many equal intervals in a row fail the check. A tick has ten possible lengths, so chance gives that
 * less than once in 10^11 times.
 */
const EQUAL_INTERVALS = 12;
/** This many equal retry delays in a row fail the check. A delay has 1,000 possible values. */
const EQUAL_DELAYS = 4;
/** The number of freshly started clusters whose elections are counted. */
const SAMPLED_CLUSTERS = 2;
const FALSE_ALARM_RATE = 1e-7;

/** Returns a function that tells how often in a row it has been called with this value. */
function createRepeatCounter(): (value: number) => number {
  let [last, count] = [Number.NaN, 0];
  return (value) => {
    [last, count] = [value, value === last ? count + 1 : 1];
    return count;
  };
}

function checkRandomTimers(scope: PropertyScope): void {
  observeSentinels(scope);
  const countIntervals = createRepeatCounter();
  /** The last PING on one connection. Its intervals show the tick lengths, which all Sentinels draw alike. */
  let ping: { readonly end: End; readonly atMs: number } | null = null;
  onSentinelMessage(scope, 'sent', ['PING'], (_, sentinel, end, atMs) => {
    if (ping?.end.open && ping.end !== end) return;
    const isMeasured = ping !== null && steadyNode.sinceMs(sentinel) < ping.atMs;
    if (isMeasured && countIntervals(Math.round(atMs - ping!.atMs)) >= EQUAL_INTERVALS)
      scope.fail(`the timer ticks of ${sentinel.node} all have the same length`);
    ping = { end, atMs };
  });
  const counters = { own: createRepeatCounter(), other: createRepeatCounter() };
  scope.on('next-failover-delay', ({ node }, { process, message }) => {
    const sentinel = sentinelRecordsOf(scope).find(({ index }) => index === process)!;
    const { views, id, disturbedMs } = sentinel;
    if (views.length !== 1) return;
    const { timersFromMs, config, vote } = views[0]!.master;
    const delayMs = (Number(message) - scope.zeroUs) / 1000 - timersFromMs - 2 * config.failoverTimeoutMs;
    if (
      Math.max(sameClock.sinceMs(sentinel), disturbedMs) < timersFromMs &&
      counters[vote.candidate === id ? 'own' : 'other'](Math.round(delayMs)) >= EQUAL_DELAYS
    )
      scope.fail(`${node} and its peers retry a failover without a random delay`);
  });
}

/** The probability of at least `hits` in `trials`. */
function binomialTail(trials: number, hits: number, probability: number): number {
  let [sum, ways] = [0, 1];
  for (let count = trials; count >= hits; count--) {
    sum += ways * probability ** count * (1 - probability) ** (trials - count);
    ways *= count / (trials - count + 1);
  }
  return sum;
}

function checkSplitVoteRate(scope: PropertyScope): void {
  const { failoverTest: _, ...scenario } = scope.cluster.scenario;
  const { deployment } = scenario;
  for (const group of masterGroupsOf(deployment).slice(0, 1)) {
    const [fault] = electionFaultsOf(deployment, group);
    if (fault === undefined) continue;
    const { latencyUs, jitterUs, lossPerMillion } = conditionsBetween(scenario, fault.voters);
    const { spec } = scope.cluster.world.plan.programs[sentinelRecordsOf(scope)[0]!.index]!;
    // The time in which a peer can become a rival. It includes an fsync, since a candidate saves its own vote
    // before it asks.
    const windowMs = (latencyUs + jitterUs + (spec as SentinelSpec).machine.fsyncUs.max) / 1000;
    const rivalRate = Math.min(1, windowMs / MIN_TICK_MS + lossPerMillion / 1e6);
    const needed = votesNeeded(
      group.sentinels.length,
      Math.max(...monitorsOf(deployment, group).map(({ quorum }) => quorum)),
    );
    const rate = binomialTail(
      fault.voters.length - 1,
      fault.voters.length >= 2 * needed - 1 ? 2 : 1,
      rivalRate,
    );
    if (rate > 0.5 || needed > fault.voters.length) continue;
    const samples = sampleElections(scenario, group, [fault], scope.seed);
    const counts = Array.from({ length: SAMPLED_CLUSTERS }, () => samples.next().value);
    const [elections, splits] = (['elections', 'splitVotes'] as const).map((key) =>
      counts.reduce((sum, each) => sum + each[key], 0),
    ) as [number, number];
    if (elections > 0)
      scope.assert(
        binomialTail(elections, splits, rate) > FALSE_ALARM_RATE,
        `${splits} of ${elections} votes split, but the latency explains at most ${(rate * elections).toFixed(1)}`,
      );
  }
}

export const splitVotesAreRare = defineProperty({
  name: 'split-votes-are-rare',
  statement:
    'Timer ticks and retry delays are random, and over many elections votes split no more often than the latency implies.',
  preconditions: [trackedSentinel, sameClock, steadyNode, sampledRun],
  parameters: ['quorum'],
  formula:
    'a peer becomes a rival with a probability of at most (latency + fsync) / 52 ms; in 40 added elections, a count that chance gives less than once in 10 million times fails',
  exercisedWhen: 'the elections were added, and the latency could not split every second vote',
  rules: ['S-TIMER-2', 'S-START-3', 'S-START-5', 'S-VOTE-4'],
  check(scope) {
    checkRandomTimers(scope);
    if (sampledRun.holds(createStream(scope.seed, 'properties/elections')))
      scope.atEnd(() => checkSplitVoteRate(scope));
  },
});
