/**
 * Determinism properties: a run is a pure function of deployment, scenario and seed, also when forked at any
 * instant.
 */

import { createStream, drawBelow } from '../../../models/random.ts';
import type { Action, Target } from '../../../src/domain/scenario/scenario.ts';
import type { SimulationEvent, World } from '../../../src/engine/world.ts';
import { Simulation } from '../../../src/simulation/run/simulation.ts';
import { defineProperty, type PropertyScope } from '../../definition/defineProperty.ts';
import { sampledRun } from '../../records/preconditions.ts';
import { clusterFingerprint } from './clusterFingerprint.ts';

function formatEvent({ atUs, node, event, message }: SimulationEvent): string {
  return `${node} logged ${event} ${message} at ${(atUs / 1000).toFixed(3)} ms of engine time`;
}

/** Returns an array that collects every event the world emits from now on. */
function recordEvents(world: World): SimulationEvent[] {
  const events: SimulationEvent[] = [];
  world.bus.on('announce', (raw) => events.push(raw));
  return events;
}

/** Describes the first difference between two event sequences. Null if they are equal. */
function firstDifference(one: readonly SimulationEvent[], other: readonly SimulationEvent[]): string | null {
  const length = Math.max(one.length, other.length);
  for (let index = 0; index < length; index++) {
    const [first, second] = [one[index], other[index]].map((raw) =>
      raw === undefined ? 'no event' : formatEvent(raw),
    );
    if (first !== second) return `${first}, versus ${second}`;
  }
  return null;
}

function areEqual(one: readonly number[], other: readonly number[]): boolean {
  return one.length === other.length && one.every((value, index) => value === other[index]);
}

function checkReplay(scope: PropertyScope): void {
  const { prepared, seed, cluster } = scope;
  if (!sampledRun.holds(createStream(seed, 'properties/replay'))) return;
  const events = recordEvents(cluster.world);
  scope.atEnd(() => {
    const replay = new Simulation(prepared, seed);
    const replayedEvents = recordEvents(replay.cluster.world);
    replay.runTo();
    const difference = firstDifference(events, replayedEvents);
    scope.assert(difference === null, `the run and its repetition differ: ${difference}`);
    scope.assert(
      areEqual(clusterFingerprint(cluster), clusterFingerprint(replay.cluster)),
      'the run and its repetition have the same events but different final states',
    );
  });
}

export const sameSeedSameRun = defineProperty({
  name: 'same-seed-same-run',
  statement:
    'The same deployment, scenario and seed give the same events and final state, with or without checkers.',
  preconditions: [sampledRun],
  exercisedWhen: 'the run was simulated twice',
  rules: [],
  check: checkReplay,
});

/** Actions that are valid on any node at any time. */
const UNIVERSAL_ACTIONS: readonly ((target: Target) => Action)[] = [
  (target) => ({ do: 'command', target, words: ['PING'] }),
  (target) => ({ do: 'kill', target }),
  (target) => ({ do: 'isolate', target, forUs: null }),
];

function checkCausality(scope: PropertyScope): void {
  const { prepared, seed, cluster, zeroUs } = scope;
  const random = createStream(seed, 'properties/cause');
  if (!sampledRun.holds(random)) return;
  const events = recordEvents(cluster.world);
  scope.atEnd(() => {
    const { scenario } = prepared;
    const { redis, sentinels } = scenario.deployment;
    const nodes = [...redis, ...sentinels];
    const atUs = drawBelow(random, cluster.world.nowUs - zeroUs);
    const verb = UNIVERSAL_ACTIONS[drawBelow(random, UNIVERSAL_ACTIONS.length)]!([
      nodes[drawBelow(random, nodes.length)]!.name,
    ]);
    const timeline = [...scenario.timeline, { atUs, verb }].sort((a, b) => a.atUs - b.atUs);
    const replay = new Simulation({ ...prepared, scenario: { ...scenario, timeline } }, seed);
    const replayedEvents = recordEvents(replay.cluster.world);
    replay.runTo(atUs);
    const isEarlier = (raw: SimulationEvent) => raw.atUs < zeroUs + atUs;
    const earlier = events.filter(isEarlier);
    const difference = firstDifference(earlier, replayedEvents.filter(isEarlier));
    if (earlier.length > 0) scope.markExercised();
    if (difference !== null) scope.fail(`the runs without and with the extra action differ: ${difference}`);
  });
}

export const nothingBeforeItsCause = defineProperty({
  name: 'nothing-before-its-cause',
  statement: 'Adding a timeline action changes no earlier event.',
  preconditions: [sampledRun],
  exercisedWhen: 'an event occurred before the extra action',
  rules: [],
  check: checkCausality,
});

const FORK_DURATION_US = 5_000_000;

/**
 * Compares the events and final state of a run with those of its fork. Timeline actions apply only to the
 * run, so the first one ends the comparison.
 */
class ForkComparison {
  readonly #forkEvents: readonly SimulationEvent[];
  readonly #runEvents: readonly SimulationEvent[];
  readonly #forkFingerprint: readonly number[];
  #runFingerprint: readonly number[] | null = null;
  #untilUs: number;

  constructor({ cluster, lookAt }: PropertyScope) {
    const { world } = cluster;
    const untilUs = world.nowUs + FORK_DURATION_US;
    const fork = world.fork();
    this.#untilUs = untilUs;
    this.#forkEvents = recordEvents(fork);
    fork.runUntil(untilUs - 1);
    this.#forkFingerprint = clusterFingerprint({ ...cluster, world: fork });
    this.#runEvents = recordEvents(world);
    world.bus.on('acting', () => {
      this.#untilUs = Math.min(this.#untilUs, world.nowUs);
    });
    lookAt(untilUs, () => {
      if (this.#untilUs === untilUs) this.#runFingerprint = clusterFingerprint(cluster);
    });
  }

  evaluate(scope: PropertyScope): void {
    // The run may have ended before the fork, since it skips the wait for a resync that it does not need.
    const untilUs = Math.min(this.#untilUs, scope.cluster.world.nowUs);
    const isComparable = ({ atUs }: SimulationEvent) => atUs < untilUs;
    const expected = this.#forkEvents.filter(isComparable);
    if (expected.length > 0 || this.#runFingerprint !== null) scope.markExercised();
    const difference = firstDifference(expected, this.#runEvents.filter(isComparable));
    if (difference !== null) scope.fail(`the fork and the run differ: ${difference}`);
    if (this.#runFingerprint !== null && !areEqual(this.#runFingerprint, this.#forkFingerprint)) {
      scope.fail('the fork and the run have the same events but different final states');
    }
  }
}

function checkFork(scope: PropertyScope): void {
  const { cluster, zeroUs, seed, lookAt } = scope;
  const { scenario } = cluster;
  const random = createStream(seed, 'properties/fork');
  const startedUs = Math.max(0, ...scenario.clients.map(({ fromUs }) => fromUs));
  const spanUs = scenario.durationUs - startedUs - FORK_DURATION_US;
  if (!sampledRun.holds(random) || spanUs <= 0) return;
  let comparison: ForkComparison | null = null;
  lookAt(zeroUs + startedUs + 1 + drawBelow(random, spanUs), () => {
    comparison = new ForkComparison(scope);
  });
  scope.atEnd(() => {
    comparison?.evaluate(scope);
  });
}

export const forksStartTheSame = defineProperty({
  name: 'forks-start-the-same',
  statement: 'A fork of a run has the same events and state as the original until the next timeline action.',
  preconditions: [sampledRun],
  exercisedWhen: 'the fork logged an event or ran to its end',
  rules: [],
  check: checkFork,
});
