/** A run is a pure function of (deployment, scenario, seed), from any instant on. */
import { createStream, drawBelow, type RandomStream } from '../models/random.ts';
import type { Action, Target } from '../src/domain/scenario/scenario.ts';
import type { SimulationEvent, World } from '../src/engine/world.ts';
import { Simulation } from '../src/simulation/run/simulation.ts';
import { type CheckContext, type Checker, Findings, type Property, UNJUDGED } from './property.ts';
import { remainsOf } from './remains.ts';

/** A second simulation and a copy of a whole world are dear: one run in so many has them. */
const SAMPLED = 128;

/** True for one run in {@link SAMPLED}, by its seed. */
function isSampled(random: RandomStream): boolean {
  return drawBelow(random, SAMPLED) === 0;
}

function textOf({ atUs, node, event, message }: SimulationEvent): string {
  return `at ${(atUs / 1000).toFixed(3)} ms of the world ${node} says ${event} ${message}`;
}

/** Everything that a world announces from now on. */
function listenTo(world: World): SimulationEvent[] {
  const told: SimulationEvent[] = [];
  world.bus.on('announce', (announcement) => told.push(announcement));
  return told;
}

/** The first event that two tellings do not share; null when they are the same. */
function firstDifference(one: readonly SimulationEvent[], other: readonly SimulationEvent[]): string | null {
  const until = Math.max(one.length, other.length);
  for (let at = 0; at < until; at++) {
    const [first, second] = [one[at], other[at]].map((told) =>
      told === undefined ? 'silence' : textOf(told),
    );
    if (first !== second) return `${first}; then: ${second}`;
  }
  return null;
}

function areEqual(one: readonly number[], other: readonly number[]): boolean {
  return one.length === other.length && one.every((value, at) => value === other[at]);
}

function replayChecker({ prepared, seed, cluster }: CheckContext): Checker {
  if (!isSampled(createStream(seed, 'properties/replay'))) return UNJUDGED;
  const told = listenTo(cluster.world);
  return {
    announced() {},
    end() {
      const again = new Simulation(prepared, seed);
      const retold = listenTo(again.cluster.world);
      again.runTo();
      const difference = firstDifference(told, retold);
      if (difference !== null) return { violation: `first under a checker: ${difference}`, witnessed: true };
      const same = areEqual(remainsOf(cluster), remainsOf(again.cluster));
      return { violation: same ? null : 'the same is announced, but not the same is left', witnessed: true };
    },
  };
}

export const sameSeedSameRun: Property = {
  name: 'same-seed-same-run',
  statement:
    'The same deployment, scenario and seed announce the same at the same times and leave the same cluster, and a checker changes nothing in it.',
  arena: 'always',
  assumptions: [`one run in ${SAMPLED}, drawn from the seed, is simulated a second time`],
  parameters: [],
  witness: 'the run was simulated twice',
  rules: [],
  holds: true,
  hears: [],
  begin: replayChecker,
};

/** What may be done to any node, at any time. */
const DEEDS: readonly ((target: Target) => Action)[] = [
  (target) => ({ do: 'command', target, words: ['PING'] }),
  (target) => ({ do: 'kill', target }),
  (target) => ({ do: 'isolate', target, forUs: null }),
];

function causeChecker({ prepared, seed, cluster, zeroUs }: CheckContext): Checker {
  const random = createStream(seed, 'properties/cause');
  if (!isSampled(random)) return UNJUDGED;
  const told = listenTo(cluster.world);
  return {
    announced() {},
    end() {
      const { scenario } = prepared;
      const { redis, sentinels } = scenario.deployment;
      const nodes = [...redis, ...sentinels];
      const atUs = drawBelow(random, scenario.durationUs);
      const verb = DEEDS[drawBelow(random, DEEDS.length)]!([nodes[drawBelow(random, nodes.length)]!.name]);
      const timeline = [...scenario.timeline, { atUs, verb }].sort((a, b) => a.atUs - b.atUs);
      const again = new Simulation({ ...prepared, scenario: { ...scenario, timeline } }, seed);
      const retold = listenTo(again.cluster.world);
      again.runTo(atUs);
      const isEarlier = (announcement: SimulationEvent) => announcement.atUs < zeroUs + atUs;
      const earlier = told.filter(isEarlier);
      const difference = firstDifference(earlier, retold.filter(isEarlier));
      return { violation: difference && `first without: ${difference}`, witnessed: earlier.length > 0 };
    },
  };
}

export const nothingBeforeItsCause: Property = {
  name: 'nothing-before-its-cause',
  statement: 'An entry more in the timeline changes nothing of what is announced before it.',
  arena: 'always',
  assumptions: [
    `one run in ${SAMPLED}, drawn from the seed, is simulated a second time, with a command, a crash or an isolation more`,
  ],
  parameters: [],
  witness: 'something was announced before that entry',
  rules: [],
  holds: true,
  hears: [],
  begin: causeChecker,
};

const AHEAD_US = 5_000_000;

/** What two futures of one instant announce and leave; the timeline acts in one of them only, and ends the comparison. */
class Futures {
  readonly #expected: readonly SimulationEvent[];
  readonly #told: readonly SimulationEvent[];
  readonly #leftByFork: readonly number[];
  #left: readonly number[] | null = null;
  #untilUs: number;

  constructor({ cluster, lookAt }: CheckContext) {
    const { world } = cluster;
    const untilUs = world.nowUs + AHEAD_US;
    const fork = world.fork();
    this.#untilUs = untilUs;
    this.#expected = listenTo(fork);
    fork.runUntil(untilUs - 1);
    this.#leftByFork = remainsOf({ ...cluster, world: fork });
    this.#told = listenTo(world);
    world.bus.on('acting', () => {
      this.#untilUs = Math.min(this.#untilUs, world.nowUs);
    });
    lookAt(untilUs, () => {
      if (this.#untilUs === untilUs) this.#left = remainsOf(cluster);
    });
  }

  judge(findings: Findings): void {
    const known = ({ atUs }: SimulationEvent) => atUs < this.#untilUs;
    const expected = this.#expected.filter(known);
    if (expected.length > 0 || this.#left !== null) findings.witness();
    const difference = firstDifference(expected, this.#told.filter(known));
    if (difference !== null) findings.violate(`first the fork: ${difference}`);
    if (this.#left !== null && !areEqual(this.#left, this.#leftByFork)) {
      findings.violate('the fork announces the same, but does not leave the same');
    }
  }
}

function forkChecker(context: CheckContext): Checker {
  const { cluster, zeroUs, seed, lookAt } = context;
  const { scenario } = cluster;
  const random = createStream(seed, 'properties/fork');
  const startedUs = Math.max(0, ...scenario.clients.map(({ fromUs }) => fromUs));
  const span = scenario.durationUs - startedUs - AHEAD_US;
  if (!isSampled(random) || span <= 0) return UNJUDGED;
  const findings = new Findings();
  let futures: Futures | null = null;
  lookAt(zeroUs + startedUs + 1 + drawBelow(random, span), () => {
    futures = new Futures(context);
  });
  return {
    announced() {},
    end() {
      futures?.judge(findings);
      return findings.verdict();
    },
  };
}

export const forksStartTheSame: Property = {
  name: 'forks-start-the-same',
  statement:
    'A fork at any instant announces what the run announces, up to the next action of the timeline, and leaves the same cluster.',
  arena: 'always',
  assumptions: [
    `one run in ${SAMPLED}, drawn from the seed, has a fork, for up to 5 s, at an instant drawn from the seed`,
  ],
  parameters: [],
  witness: 'the fork announced something, or lasted to its end',
  rules: [],
  holds: true,
  hears: [],
  begin: forkChecker,
};
