/**
 * Maps each fault kind of a study (the `explore` command) to its targets, and to the actions that begin and
 * end it.
 */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import { placementOf } from '../../domain/deployment/placement.ts';
import { ACTION_DESCRIPTIONS } from '../../domain/runResult/actions/actionDescriptions.ts';
import { ASSUMED_LOSS_PERCENT } from '../../domain/scenario/faultTable.ts';
import type { Action, Target, TimelineEntry } from '../../domain/scenario/scenario.ts';
import {
  containerCrash,
  crash,
  diskFull,
  drain,
  type Fault,
  isolate,
  packetLoss,
  partition,
  pause,
  plannedFailover,
  podDeletion,
  powerOff,
  rollingUpdate,
  shutdown,
} from '../../simulation/faults/catalogue.ts';
import { rolloutTargetsOf } from '../../simulation/faults/podTargets.ts';
import { firstMaster, masterGroupsOf } from '../../simulation/run/masterGroups.ts';
import { pairsOf } from '../../util/combinations.ts';
import { formatYearlyDuration } from '../../util/text/formatEstimates.ts';
import { type MachineNodes, machinesOf } from './machines.ts';
import type { RateScope, StudyFaultKind, YearlyFault } from './yearlyRates.ts';

/**
 * A fault with a duration. In a sequence of injections, the next one waits until the cluster is healthy
 * again.
 */
export interface FaultInjection extends Fault {
  readonly forMs: number;
  /** The fault is never undone, and the run ends as soon as a new master accepts writes. */
  readonly isFinal?: true;
  /**
   * Further actions, timed from the start of the injection. With them, the fault is simulated for its whole
   * duration; `measureFault` may otherwise skip the steady part of a long fault and extrapolate its effect.
   */
  readonly timeline?: readonly TimelineEntry[];
}

/** What a study's fault does, without how often or how long. `mishap` is the fault kind. */
type FaultDefinition = Pick<YearlyFault, 'mishap' | 'timeline'>;

/**
 * The nodes that one occurrence of a fault affects, grouped by machine: one server, one machine, two machines
 * or all.
 */
export type AffectedMachines = readonly MachineNodes[];

/**
 * Whether a fault hits the master matters most, so targets with and without the master are sampled
 * separately.
 */
export type TargetGroup = 'master' | 'others';

const TARGETS_BY_SCOPE: Readonly<Record<RateScope, (deployment: Deployment) => readonly AffectedMachines[]>> =
  {
    server: ({ redis }) => redis.map(({ name }) => [[name]]),
    master: (deployment) => [[[firstMaster(deployment)]]],
    machine: (deployment) => machinesOf(deployment).map((machine) => [machine]),
    pair: (deployment) => pairsOf(machinesOf(deployment)),
    cluster: (deployment) => [machinesOf(deployment)],
  };

function siteTargets(deployment: Deployment): readonly AffectedMachines[] {
  const { hosts, sites } = placementOf(deployment);
  return [...sites, ...hosts.filter(({ site }) => site === null)].map(({ nodes }) => [nodes]);
}

/** The equally likely targets of a fault that include the master, or that do not, depending on `group`. */
export function possibleTargetsOf(
  { per, hitsSite }: Pick<YearlyFault, 'per' | 'hitsSite'>,
  group: TargetGroup,
  deployment: Deployment,
): AffectedMachines[] {
  const master = firstMaster(deployment);
  return (hitsSite ? siteTargets : TARGETS_BY_SCOPE[per])(deployment).filter(
    (machines) => machines.some((nodes) => nodes.includes(master)) === (group === 'master'),
  );
}

type InjectionBuilder = (
  machines: AffectedMachines,
  forMs: number,
  deployment: Deployment,
  timeline: readonly TimelineEntry[],
) => readonly FaultInjection[];

/** The fault hits the nodes of all the target's machines at once. */
function onAllNodes(fault: (target: Target) => Fault): InjectionBuilder {
  return (machines, forMs) => [{ ...fault(machines.flat()), forMs }];
}

/** For a fault that Kubernetes repairs, so that it has no duration. */
function atOnce(fault: (target: Target) => Fault): InjectionBuilder {
  return (machines) => [{ ...fault(machines.flat()), forMs: 0 }];
}

const LOSS_PER_MILLION = 10_000 * ASSUMED_LOSS_PERCENT;

function lossyMachine(
  [machine = []]: AffectedMachines,
  forMs: number,
  { boxes }: Deployment,
): FaultInjection[] {
  const others = [...boxes.values()].flat().filter((name) => !machine.includes(name));
  return [{ ...packetLoss([machine, [...others, APP_CLIENT_NAME]], LOSS_PER_MILLION), forMs }];
}

/** The name of the client that writes in every run of a study. */
export const APP_CLIENT_NAME = 'app';

/** Asks a Sentinel on another machine if there is one. Empty without Sentinels. */
function failoverFrom(machine: MachineNodes, deployment: Deployment): FaultInjection[] {
  const [group] = masterGroupsOf(deployment);
  const sentinel = group?.sentinels.find((name) => !machine.includes(name)) ?? group?.sentinels[0];
  return sentinel === undefined ? [] : [{ ...plannedFailover([sentinel], group!.name), forMs: 0 }];
}

/** A rolling restart: replicas first, then a planned failover, then the master's machine. */
function rollingUpgrade(
  [first = [], ...others]: AffectedMachines,
  forMs: number,
  deployment: Deployment,
): FaultInjection[] {
  const restart = (target: Target): FaultInjection => ({ ...shutdown(target), forMs });
  return [...others.map(restart), ...failoverFrom(first, deployment), restart(first)];
}

/**
 * The actions that undo whatever a drill (a fault given as a scenario's timeline) left in effect. All target
 * nodes are started, because a command may have shut one down.
 */
function repairActions(target: Target, timeline: readonly TimelineEntry[]): Action[] {
  const neededRepairs = new Set(
    timeline.flatMap(({ verb }) => ACTION_DESCRIPTIONS[verb.do].meanings.map(({ endedBy }) => endedBy)),
  );
  const repairs: Action[] = [
    { do: 'heal', groups: null },
    { do: 'rejoin', target },
    { do: 'disk', target, full: false, forUs: null },
    { do: 'names', target, afterUs: null, forUs: null },
    { do: 'resume', target },
  ];
  return [...repairs.filter((action) => neededRepairs.has(action.do)), { do: 'start', target }];
}

const INJECTION_BUILDERS: Readonly<Record<StudyFaultKind, InjectionBuilder>> = {
  crash: onAllNodes(crash),
  death: (machines, forMs) => [{ ...crash(machines.flat()), end: [], forMs, isFinal: true }],
  'power-off': onAllNodes(powerOff),
  pause: onAllNodes(pause),
  isolate: onAllNodes(isolate),
  cut: ([one = [], other = []], forMs) => [{ ...partition([one, other]), forMs }],
  loss: lossyMachine,
  upgrade: rollingUpgrade,
  shutdown: onAllNodes(shutdown),
  failover: ([machine = []], _, deployment) => failoverFrom(machine, deployment),
  'disk-full': onAllNodes(diskFull),
  'delete-pod': atOnce(podDeletion),
  'kill-pod': onAllNodes(crash),
  drain: onAllNodes(drain),
  drill: (machines, forMs, _, timeline) => [
    { begin: [], end: repairActions(machines.flat(), timeline), forMs, timeline },
  ],
};

/** A partition cuts off a kubelet only if it names the Kubernetes node. */
const hostsWith = (nodes: MachineNodes, deployment: Deployment): Target =>
  placementOf(deployment).hosts.flatMap((host) =>
    host.nodes.some((name) => nodes.includes(name)) ? host.target : [],
  );

/** The kinds that mean something else on pods. */
const POD_INJECTION_BUILDERS: Readonly<Partial<Record<StudyFaultKind, InjectionBuilder>>> = {
  crash: atOnce(containerCrash),
  isolate: (machines, forMs, deployment) => [{ ...isolate(hostsWith(machines.flat(), deployment)), forMs }],
  upgrade: (_machines, _forMs, deployment) => [{ ...rollingUpdateOf(deployment), forMs: 0 }],
};

/** All workloads are updated at once, as by one `helm upgrade`. */
function rollingUpdateOf(deployment: Deployment): Fault {
  const target = rolloutTargetsOf(deployment).flat();
  return target.length === 0 ? { begin: [], end: [] } : rollingUpdate(target);
}

/** `unit` is what a machine stands for: a host, a site or a Kubernetes node. */
type DescribeInjection = (machines: AffectedMachines, forText: string, name: string, unit: string) => string;

/** For each fault kind, a sentence that names the target, the fault and its duration. */
const FAULT_DESCRIPTIONS: Readonly<Record<StudyFaultKind, DescribeInjection>> = {
  crash: ([nodes = []], time) => `${nodes[0]} crashes and restarts after ${time}`,
  death: ([nodes = []]) => `${nodes[0]} crashes and stays down`,
  'power-off': ([nodes = [], other], time, _, unit) =>
    `${other ? `every ${unit}` : `the ${unit} of ${nodes[0]}`} is down for ${time}`,
  pause: ([nodes = []], time) => `${nodes[0]} pauses for ${time}`,
  isolate: ([nodes = []], time, _, unit) => `the ${unit} of ${nodes[0]} is partitioned for ${time}`,
  cut: ([one = [], other = []], time, _, unit) =>
    `the ${unit}s of ${one[0]} and ${other[0]} are partitioned from each other for ${time}`,
  loss: ([nodes = []], time, _, unit) => `the ${unit} of ${nodes[0]} loses packets for ${time}`,
  upgrade: (_, time) => `a rolling restart stops each host for ${time}`,
  shutdown: ([nodes = []], time) => `${nodes[0]} shuts down and restarts after ${time}`,
  failover: () => 'an operator sends SENTINEL FAILOVER',
  'disk-full': (_, time) => `all disks are full for ${time}`,
  drill: (_, time, name) => `the scenario ${name} runs for ${time}`,
  'delete-pod': ([nodes = []]) => `the pod of ${nodes[0]} is deleted`,
  'kill-pod': ([nodes = []], time) => `the pod of ${nodes[0]} is killed and replaced after ${time}`,
  drain: ([nodes = []], time) => `the node of ${nodes[0]} is drained for ${time}`,
};

const POD_FAULT_DESCRIPTIONS: Readonly<Partial<Record<StudyFaultKind, DescribeInjection>>> = {
  crash: ([nodes = []]) => `the container of ${nodes[0]} crashes`,
  death: ([nodes = []]) => `the pod of ${nodes[0]} is killed and not replaced`,
  upgrade: () => 'a rolling update replaces all pods',
};

/** Describes one occurrence of a fault in a sentence without a final period. */
export function describeInjection(
  { mishap, name, hitsSite }: Pick<YearlyFault, 'mishap' | 'name' | 'hitsSite'>,
  machines: AffectedMachines,
  forMs: number,
  { kubernetes }: Deployment,
): string {
  const describe = (kubernetes && POD_FAULT_DESCRIPTIONS[mishap]) ?? FAULT_DESCRIPTIONS[mishap];
  const host = kubernetes === undefined ? 'host' : 'node';
  return describe(machines, formatYearlyDuration(forMs), name, hitsSite ? 'site' : host);
}

export function injectionsOf(
  { mishap, timeline = [] }: FaultDefinition,
  machines: AffectedMachines,
  forMs: number,
  deployment: Deployment,
): readonly FaultInjection[] {
  const build = (deployment.kubernetes && POD_INJECTION_BUILDERS[mishap]) ?? INJECTION_BUILDERS[mishap];
  return build(machines, forMs, deployment, timeline);
}
