/** How each kind of fault is played: what begins it, what ends it, and whom it hits. */
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { VERBS } from '../../domain/document/actions/descriptions.ts';
import type { Target, TimelineEntry, Verb } from '../../domain/scenario/scenario.ts';
import { firstMaster, groupsOf } from '../../simulation/run/groups.ts';
import { yearlySpan } from '../../util/text/yearlyNumbers.ts';
import type { Fault, MishapName, Per } from './faults.ts';
import { type Machine, machinesOf } from './machines.ts';

/** Something that begins, lasts and ends; the next one waits until the cluster is in order again. */
export interface Blow {
  readonly begin: readonly Verb[];
  readonly end: readonly Verb[];
  readonly forMs: number;
  /** It is over as soon as another master takes writes: nothing comes back. */
  readonly isFinal?: true;
  /** What else happens, counted from its beginning; such a blow is played in full. */
  readonly timeline?: readonly TimelineEntry[];
}

/** What is played of a fault. */
type Played = Pick<Fault, 'mishap' | 'timeline'>;

/** One of those that a rate counts: a server, a machine, or two of them. */
export type Victim = readonly Machine[];

/** Whom a fault hits first decides most: the master's part is played apart from the others'. */
export type Part = 'master' | 'others';

const pairsOf = (machines: readonly Machine[]) =>
  machines.flatMap((one, place) => machines.slice(place + 1).map((other) => [one, other]));

const VICTIMS: Readonly<Record<Per, (deployment: Deployment) => readonly Victim[]>> = {
  server: ({ redis }) => redis.map(({ name }) => [[name]]),
  master: (deployment) => [[[firstMaster(deployment)]]],
  machine: (deployment) => machinesOf(deployment).map((machine) => [machine]),
  pair: (deployment) => pairsOf(machinesOf(deployment)),
  cluster: (deployment) => [machinesOf(deployment)],
};

/** All whom it can hit, each as often as the others. */
export function victimsOf({ per }: Pick<Fault, 'per'>, part: Part, deployment: Deployment): Victim[] {
  const master = firstMaster(deployment);
  return VICTIMS[per](deployment).filter(
    (victim) => victim.some((nodes) => nodes.includes(master)) === (part === 'master'),
  );
}

type Mishap = (
  victim: Victim,
  forMs: number,
  deployment: Deployment,
  timeline: readonly TimelineEntry[],
) => readonly Blow[];

/** A verb on the nodes of all machines, and what undoes it. */
function undone(begin: (target: Target) => Verb, end: (target: Target) => Verb): Mishap {
  return (victim, forMs) => {
    const target = victim.flat();
    return [{ begin: [begin(target)], end: [end(target)], forMs }];
  };
}

const started = (target: Target): Verb => ({ do: 'start', target });
const LOSS = { lossPerMillion: 70_000 };
const NO_LOSS = { lossPerMillion: 0 };

function loss([machine = []]: Victim, forMs: number, { boxes }: Deployment): Blow[] {
  const others = [...boxes.values()].flat().filter((name) => !machine.includes(name));
  const network = (conditions: typeof LOSS): Verb => ({
    do: 'network',
    conditions,
    between: [machine, [...others, APPLICATION]],
    forUs: null,
  });
  return [{ begin: [network(LOSS)], end: [network(NO_LOSS)], forMs }];
}

/** The client that writes in every run of a study. */
export const APPLICATION = 'app';

/** Replicas first; the master hands over before its own machine restarts. */
function upgrade([first = [], ...others]: Victim, forMs: number, deployment: Deployment): Blow[] {
  const restart = (target: Target): Blow => ({
    begin: [{ do: 'stop', target }],
    end: [started(target)],
    forMs,
  });
  const [group] = groupsOf(deployment);
  const asked = group?.sentinels.find((name) => !first.includes(name)) ?? group?.sentinels[0];
  if (group === undefined || asked === undefined) return [...others, first].map(restart);
  const handOver: Verb = { do: 'command', target: [asked], words: ['SENTINEL', 'FAILOVER', group.name] };
  return [...others.map(restart), { begin: [handOver], end: [], forMs: 0 }, restart(first)];
}

/** What ends the faults of a timeline that have not ended; a command can have shut a server down. */
function mended(target: Target, timeline: readonly TimelineEntry[]): Verb[] {
  const ends = new Set(timeline.flatMap(({ verb }) => VERBS[verb.do].means.map(({ endedBy }) => endedBy)));
  const repairs: Verb[] = [
    { do: 'heal', groups: null },
    { do: 'rejoin', target },
    { do: 'disk', target, full: false, forUs: null },
    { do: 'names', target, afterUs: null, forUs: null },
    { do: 'resume', target },
  ];
  return [...repairs.filter((verb) => ends.has(verb.do)), started(target)];
}

const MISHAPS: Readonly<Record<MishapName, Mishap>> = {
  crash: undone((target) => ({ do: 'kill', target }), started),
  death: (victim, forMs) => [
    { begin: [{ do: 'kill', target: victim.flat() }], end: [], forMs, isFinal: true },
  ],
  'power-off': undone((target) => ({ do: 'power-off', target }), started),
  pause: undone(
    (target) => ({ do: 'pause', target, forUs: null }),
    (target) => ({ do: 'resume', target }),
  ),
  isolate: undone(
    (target) => ({ do: 'isolate', target, forUs: null }),
    (target) => ({ do: 'rejoin', target }),
  ),
  cut: ([one = [], other = []], forMs) => [
    {
      begin: [{ do: 'cut', groups: [one, other], forUs: null }],
      end: [{ do: 'heal', groups: [one, other] }],
      forMs,
    },
  ],
  loss,
  upgrade,
  'disk-full': undone(
    (target) => ({ do: 'disk', target, full: true, forUs: null }),
    (target) => ({ do: 'disk', target, full: false, forUs: null }),
  ),
  drill: (victim, forMs, _, timeline) => [
    { begin: [], end: mended(victim.flat(), timeline), forMs, timeline },
  ],
};

const machineWith = (nodes: Machine) => `the machine of ${nodes[0]}`;

/** After the name of what is hit: what it does, and for how long. */
const HAPPENS: Readonly<Record<MishapName, (victim: Victim, forText: string, name: string) => string>> = {
  crash: ([nodes = []], time) => `${nodes[0]} crashes and is started again after ${time}`,
  death: ([nodes = []]) => `${nodes[0]} crashes for good`,
  'power-off': (victim, time) =>
    `${victim.length > 1 ? 'every machine' : machineWith(victim[0]!)} is down for ${time}`,
  pause: ([nodes = []], time) => `${nodes[0]} hangs for ${time}`,
  isolate: ([nodes = []], time) => `${machineWith(nodes)} is cut off for ${time}`,
  cut: ([one = [], other = []], time) =>
    `${machineWith(one)} and that of ${other[0]} lose each other for ${time}`,
  loss: ([nodes = []], time) => `${machineWith(nodes)} loses packets for ${time}`,
  upgrade: (_, time) => `all machines restart one by one, each within ${time}`,
  'disk-full': (_, time) => `all disks are full for ${time}`,
  drill: (_, time, name) => `the drill ${name} is played for ${time}`,
};

/** What happened, in a sentence without its point. */
export function happenedText(
  { mishap, name }: Pick<Fault, 'mishap' | 'name'>,
  victim: Victim,
  forMs: number,
): string {
  return HAPPENS[mishap](victim, yearlySpan(forMs), name);
}

export function blowsOf(
  { mishap, timeline = [] }: Played,
  victim: Victim,
  forMs: number,
  deployment: Deployment,
): readonly Blow[] {
  return MISHAPS[mishap](victim, forMs, deployment, timeline);
}
