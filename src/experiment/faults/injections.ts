/** How each kind of fault is played: what begins it, what ends it, and whom it hits. */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import { ACTION_DESCRIPTIONS } from '../../domain/document/actions/descriptions.ts';
import type { Action, Target, TimelineEntry } from '../../domain/scenario/scenario.ts';
import { firstMaster, groupsOf } from '../../simulation/run/groups.ts';
import { yearlySpan } from '../../util/text/yearlyNumbers.ts';
import {
  crash,
  diskFull,
  type Fault,
  isolate,
  packetLoss,
  partition,
  pause,
  plannedFailover,
  powerOff,
  shutdown,
} from './catalogue.ts';
import { type Machine, machinesOf } from './machines.ts';
import type { Per, StudyFaultKind, Fault as YearlyFault } from './yearlyRates.ts';

/** Something that begins, lasts and ends; the next one waits until the cluster is in order again. */
export interface FaultInjection extends Fault {
  readonly forMs: number;
  /** It is over as soon as another master takes writes: nothing comes back. */
  readonly isFinal?: true;
  /** What else happens, counted from its beginning; such a blow is played in full. */
  readonly timeline?: readonly TimelineEntry[];
}

/** What is played of a fault. */
type Played = Pick<YearlyFault, 'mishap' | 'timeline'>;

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
export function victimsOf({ per }: Pick<YearlyFault, 'per'>, part: Part, deployment: Deployment): Victim[] {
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
) => readonly FaultInjection[];

/** The fault hits the nodes of all the victim's machines at once. */
function onAllNodes(fault: (target: Target) => Fault): Mishap {
  return (victim, forMs) => [{ ...fault(victim.flat()), forMs }];
}

const LOSS_PER_MILLION = 70_000;

function loss([machine = []]: Victim, forMs: number, { boxes }: Deployment): FaultInjection[] {
  const others = [...boxes.values()].flat().filter((name) => !machine.includes(name));
  return [{ ...packetLoss([machine, [...others, APPLICATION]], LOSS_PER_MILLION), forMs }];
}

/** The client that writes in every run of a study. */
export const APPLICATION = 'app';

/** Replicas first; the master hands over before its own machine restarts. */
function upgrade([first = [], ...others]: Victim, forMs: number, deployment: Deployment): FaultInjection[] {
  const restart = (target: Target): FaultInjection => ({ ...shutdown(target), forMs });
  const [group] = groupsOf(deployment);
  const asked = group?.sentinels.find((name) => !first.includes(name)) ?? group?.sentinels[0];
  if (group === undefined || asked === undefined) return [...others, first].map(restart);
  const handOver = { ...plannedFailover([asked], group.name), forMs: 0 };
  return [...others.map(restart), handOver, restart(first)];
}

/** What ends the faults of a timeline that have not ended; a command can have shut a server down. */
function mended(target: Target, timeline: readonly TimelineEntry[]): Action[] {
  const ends = new Set(
    timeline.flatMap(({ verb }) => ACTION_DESCRIPTIONS[verb.do].means.map(({ endedBy }) => endedBy)),
  );
  const repairs: Action[] = [
    { do: 'heal', groups: null },
    { do: 'rejoin', target },
    { do: 'disk', target, full: false, forUs: null },
    { do: 'names', target, afterUs: null, forUs: null },
    { do: 'resume', target },
  ];
  return [...repairs.filter((verb) => ends.has(verb.do)), { do: 'start', target }];
}

const MISHAPS: Readonly<Record<StudyFaultKind, Mishap>> = {
  crash: onAllNodes(crash),
  death: (victim, forMs) => [{ ...crash(victim.flat()), end: [], forMs, isFinal: true }],
  'power-off': onAllNodes(powerOff),
  pause: onAllNodes(pause),
  isolate: onAllNodes(isolate),
  cut: ([one = [], other = []], forMs) => [{ ...partition([one, other]), forMs }],
  loss,
  upgrade,
  'disk-full': onAllNodes(diskFull),
  drill: (victim, forMs, _, timeline) => [
    { begin: [], end: mended(victim.flat(), timeline), forMs, timeline },
  ],
};

const machineWith = (nodes: Machine) => `the machine of ${nodes[0]}`;

/** After the name of what is hit: what it does, and for how long. */
const HAPPENS: Readonly<Record<StudyFaultKind, (victim: Victim, forText: string, name: string) => string>> = {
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
  { mishap, name }: Pick<YearlyFault, 'mishap' | 'name'>,
  victim: Victim,
  forMs: number,
): string {
  return HAPPENS[mishap](victim, yearlySpan(forMs), name);
}

export function injectionsOf(
  { mishap, timeline = [] }: Played,
  victim: Victim,
  forMs: number,
  deployment: Deployment,
): readonly FaultInjection[] {
  return MISHAPS[mishap](victim, forMs, deployment, timeline);
}
