/**
 * The cases that `alerts` simulates on a deployment: faults that stay unrepaired and should raise an alert,
 * and routine operations that should not.
 */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import { podOfNode } from '../../domain/deployment/platforms/pods.ts';
import { isPodAction } from '../../domain/scenario/actionTable.ts';
import { FAULT_BY_WORD } from '../../domain/scenario/faultTable.ts';
import { podRepairMs } from '../../domain/scenario/podActionTime.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { TimelineEntry } from '../../domain/scenario/scenario.ts';
import { machineWith } from '../../experiment/faults/machines.ts';
import {
  containerCrash,
  crash,
  diskFull,
  drain,
  fillMemory,
  isolate,
  partition,
  pause,
  plannedFailover,
  podDeletion,
  powerOff,
  rollingUpdate,
  shutdown,
  slowCommand,
} from '../../simulation/faults/catalogue.ts';
import { rolloutTargetsOf } from '../../simulation/faults/podTargets.ts';
import { beginAt, during } from '../../simulation/faults/schedule.ts';
import { type MasterGroup, masterGroupsOf } from '../../simulation/run/masterGroups.ts';
import { pluralize } from '../../util/text/format.ts';
import { SECOND_US } from '../../util/time.ts';

export interface AlertFault {
  /** Unique name, as used by `--except`. */
  readonly name: string;
  /** `name` without the master's name at its end, so the same fault has the same kind for every master. */
  readonly kind: string;
  /** Description for the report, e.g. "master crashes". */
  readonly text: string;
  readonly timeline: readonly TimelineEntry[];
  /** Index of the affected master among the deployment's masters. */
  readonly group: number;
  /** Set if nothing is broken, so that any alert is a false alarm. */
  readonly isHarmless?: true;
  /** Set if Kubernetes may repair the fault, so that its alert is right to resolve. */
  readonly mayEndEarly?: true;
}

interface AlertTargets {
  readonly deployment: Deployment;
  readonly group: MasterGroup;
  readonly master: string;
  /** All nodes on the master's host. */
  readonly masterHost: readonly string[];
  readonly replicas: readonly string[];
  /** All replicas and Sentinels of the master. */
  readonly others: readonly string[];
  /** The master's maxmemory; 0 means no limit. */
  readonly maxmemoryBytes: number;
  readonly needsReplicas: boolean;
  readonly forUs: number;
}

type FaultPlan = Pick<AlertFault, 'text' | 'timeline'>;

/** Returns the Sentinels to crash so that those left are not a majority. */
function sentinelsToCrash({ group: { sentinels } }: AlertTargets): readonly string[] {
  return sentinels.slice(Math.floor(sentinels.length / 2));
}

function sentinelCrashText(targets: AlertTargets): string {
  const [count, total] = [sentinelsToCrash(targets).length, targets.group.sentinels.length];
  if (total === 1) return 'the only Sentinel crashes';
  return `${count} of ${total} Sentinels ${count === 1 ? 'crashes' : 'crash'}`;
}

const MEMORY_FILL_RATIO = 0.95;
const SLOW_SEC = 3;

/** Fault builders by name. A builder returns null if the fault does not apply to the deployment. */
const FAULTS: Readonly<Record<string, (targets: AlertTargets) => FaultPlan | null>> = {
  crash: ({ master }) => ({ text: 'master crashes', timeline: beginAt(crash([master]), 0) }),
  hang: ({ master, forUs }) => ({ text: 'master is paused', timeline: during(pause([master]), 0, forUs) }),
  unreachable: ({ masterHost, forUs }) => ({
    text: "master's host is partitioned",
    timeline: during(isolate(masterHost), 0, forUs),
  }),
  split: ({ master, others, forUs }) => ({
    text: 'only clients reach the master',
    timeline: during(partition([[master], others]), 0, forUs),
  }),
  quorum: (targets) => ({
    text: sentinelCrashText(targets),
    timeline: beginAt(crash(sentinelsToCrash(targets)), 0),
  }),
  disk: ({ master, forUs }) => ({
    text: "master's disk is full",
    timeline: [
      ...during(diskFull([master]), 0, forUs),
      { atUs: 0, verb: { do: 'command', target: [master], words: ['BGSAVE'] } },
    ],
  }),
  memory: ({ master, maxmemoryBytes }) =>
    maxmemoryBytes === 0
      ? null
      : {
          text: `master at ${100 * MEMORY_FILL_RATIO}% of maxmemory`,
          timeline: beginAt(fillMemory([master], MEMORY_FILL_RATIO * maxmemoryBytes), 0),
        },
  slow: ({ master }) => ({
    text: `a command takes ${SLOW_SEC} s`,
    timeline: beginAt(slowCommand([master], SLOW_SEC), 0),
  }),
  replica: ({ replicas: [replica] }) =>
    replica === undefined ? null : { text: 'one replica crashes', timeline: beginAt(crash([replica]), 0) },
  lag: ({ replicas: [replica], forUs }) =>
    replica === undefined
      ? null
      : { text: 'one replica is paused', timeline: during(pause([replica]), 0, forUs) },
  refused: ({ replicas, needsReplicas }) =>
    replicas.length < 2 || !needsReplicas
      ? null
      : { text: 'all replicas crash', timeline: beginAt(crash(replicas), 0) },
};

function killedPodsText(nodes: readonly string[], { deployment }: AlertTargets): string {
  const pods = new Set(nodes.map((node) => podOfNode(deployment, node)?.pod));
  return `${pluralize(pods.size, 'pod')} with a Sentinel ${pods.size === 1 ? 'is' : 'are'} gone`;
}

/** The kubelet restarts a crashed container, so a server stays down only if its pod is not replaced. */
const POD_FAULTS: typeof FAULTS = {
  ...FAULTS,
  crash: ({ master }) => ({
    text: "master's container crashes",
    timeline: beginAt(containerCrash([master]), 0),
  }),
  unreachable: (targets) => ({ ...FAULTS.unreachable!(targets)!, text: "master's node is partitioned" }),
  quorum: (targets) => ({
    ...FAULTS.quorum!(targets)!,
    text: killedPodsText(sentinelsToCrash(targets), targets),
  }),
  replica: (targets) => withText(FAULTS.replica!(targets), "one replica's pod is gone"),
  refused: (targets) => withText(FAULTS.refused!(targets), "all replicas' pods are gone"),
  pod: ({ master }) => ({ text: "master's pod is gone", timeline: beginAt(crash([master]), 0) }),
  node: ({ master }) => ({ text: "master's node is lost", timeline: beginAt(powerOff([master]), 0) }),
};

/** The kubelet restarts a crashed container, and one that fails its liveness probe. */
const ENDED_BY_KUBELET = ['crash', 'hang', 'lag'];

function withText(plan: FaultPlan | null, text: string): FaultPlan | null {
  return plan && { ...plan, text };
}

/** The nodes that a fault hits. For a partition, those on the master's side. */
export function affectedNodesOf({ timeline }: AlertFault): string[] {
  const nodes = timeline.flatMap(({ verb }) => {
    if (verb.do === 'cut') return verb.groups[0];
    return 'target' in verb ? verb.target : [];
  });
  return [...new Set(nodes)];
}

/** The name that reports show. JSON and metrics keep `hang`; `--except` accepts both. */
export function displayNameOf(faultName: string): string {
  return faultName.replace(/^hang(?=$|-)/, 'pause');
}

/** The faults that a word of `--except` stands for. It ends with the master's name wherever theirs do. */
export function faultsMeantBy(text: string, faults: readonly AlertFault[]): AlertFault[] {
  return faults.filter(({ name, kind }) => {
    const words = [...FAULT_BY_WORD].flatMap(([word, { alerts }]) =>
      alerts.some((each) => each === kind) ? word : [],
    );
    return [kind, ...words].some((word) => word + name.slice(kind.length) === text);
  });
}

const RESTART_DOWNTIME_US = 5 * SECOND_US;
const RESTART_INTERVAL_US = 30 * SECOND_US;

/** Restarts the nodes one at a time. The master goes last, after a planned failover. */
function rollingRestart({ group, master, replicas }: AlertTargets): TimelineEntry[] {
  const order = [...group.sentinels, ...replicas, null, master];
  return order.flatMap((name, index) =>
    name === null
      ? failoverAt(group, index * RESTART_INTERVAL_US)
      : during(shutdown([name]), index * RESTART_INTERVAL_US, RESTART_DOWNTIME_US),
  );
}

function failoverAt({ name, sentinels }: MasterGroup, atUs: number): TimelineEntry[] {
  return beginAt(plannedFailover([sentinels[0]!], name), atUs);
}

function targetsOf(deployment: Deployment, group: MasterGroup, forUs: number): AlertTargets {
  const { master, servers, sentinels } = group;
  const config = deployment.redis.find((node) => node.name === master)?.config;
  const replicas = servers.filter((server) => server !== master);
  return {
    ...{ deployment, group, master, replicas, forUs },
    masterHost: machineWith(deployment, master),
    others: [...replicas, ...sentinels],
    maxmemoryBytes: config?.maxmemoryBytes ?? 0,
    needsReplicas: (config?.minReplicasToWrite ?? 0) > 0,
  };
}

type GroupFault = Omit<AlertFault, 'group' | 'kind'>;

const DRAIN_US = 60 * SECOND_US;

function routineOperations(targets: AlertTargets): GroupFault[] {
  const { deployment, master } = targets;
  if (deployment.kubernetes === undefined)
    return [{ name: 'restart', text: 'a rolling restart', timeline: rollingRestart(targets) }];
  const updated = rolloutTargetsOf(deployment).flat();
  const rollout = { name: 'rollout', text: 'a rolling update', timeline: beginAt(rollingUpdate(updated), 0) };
  return [
    { name: 'delete', text: "the deletion of the master's pod", timeline: beginAt(podDeletion([master]), 0) },
    { name: 'drain', text: "a drain of the master's node", timeline: during(drain([master]), 0, DRAIN_US) },
    ...(updated.length === 0 ? [] : [rollout]),
  ];
}

function faultsOfGroup(targets: AlertTargets): GroupFault[] {
  const hasPods = targets.deployment.kubernetes !== undefined;
  const faults = Object.entries(hasPods ? POD_FAULTS : FAULTS).flatMap(([name, buildPlan]) => {
    const plan = buildPlan(targets);
    const mayEnd = hasPods && ENDED_BY_KUBELET.includes(name);
    return plan === null ? [] : { name, ...plan, ...(mayEnd ? { mayEndEarly: true as const } : {}) };
  });
  return [
    ...faults,
    { name: 'planned', text: 'a planned failover', isHarmless: true, timeline: failoverAt(targets.group, 0) },
    ...routineOperations(targets).map((each) => ({ ...each, isHarmless: true as const })),
  ];
}

export const HEALTHY_BASELINE: AlertFault = {
  ...{ name: 'healthy', kind: 'healthy', text: 'a healthy week', isHarmless: true },
  ...{ group: 0, timeline: [] },
};

/**
 * Returns the healthy baseline and the faults of every master. Except for the first master, fault names end
 * with the master's name.
 */
export function listAlertFaults(deployment: Deployment, forUs: number): AlertFault[] {
  const faults = masterGroupsOf(deployment).flatMap((group, index) =>
    faultsOfGroup(targetsOf(deployment, group, forUs)).map((fault) => ({
      ...fault,
      group: index,
      kind: fault.name,
      name: index === 0 ? fault.name : `${fault.name}-${group.name}`,
    })),
  );
  return [HEALTHY_BASELINE, ...faults];
}

/** Returns a scenario in which the fault starts at time zero and that lasts at least `forSec`. */
export function withFault(prepared: PreparedRun, { timeline }: AlertFault, forSec: number): PreparedRun {
  const { scenario } = prepared;
  const lastUs = Math.max(0, ...timeline.map(({ atUs }) => atUs));
  const begin = timeline.map(({ verb }) => verb).filter((verb) => isPodAction(verb.do));
  const repairUs = 1000 * podRepairMs({ begin }, scenario.deployment);
  const durationUs = Math.max(forSec * SECOND_US, lastUs + repairUs + 2 * RESTART_INTERVAL_US);
  return { ...prepared, isDeployment: false, scenario: { ...scenario, timeline, durationUs } };
}
