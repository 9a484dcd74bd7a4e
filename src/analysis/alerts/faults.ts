/**
 * The cases that `alerts` simulates on a deployment: faults that stay unrepaired and should raise an alert,
 * and routine operations that should not.
 */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { TimelineEntry } from '../../domain/scenario/scenario.ts';
import {
  crash,
  diskFull,
  fillMemory,
  isolate,
  partition,
  pause,
  plannedFailover,
  shutdown,
  slowCommand,
} from '../../experiment/faults/catalogue.ts';
import { beginAt, during } from '../../experiment/faults/schedule.ts';
import { type MasterGroup, masterGroupsOf } from '../../simulation/run/masterGroups.ts';
import { SECOND_US } from '../../util/time.ts';

export interface AlertFault {
  /** Unique name, as used by `--except`. */
  readonly name: string;
  /** `name` without the master's name at its end, so the same fault has the same kind for every master. */
  readonly kind: string;
  /** Description for the report, e.g. "r1 crashes". */
  readonly text: string;
  readonly timeline: readonly TimelineEntry[];
  /** Index of the affected master among the deployment's masters. */
  readonly group: number;
  /** Set if nothing is broken, so that any alert is a false alarm. */
  readonly isHarmless?: true;
}

interface FaultTargets {
  readonly group: MasterGroup;
  readonly master: string;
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
function sentinelsToCrash({ group: { sentinels } }: FaultTargets): readonly string[] {
  return sentinels.slice(Math.floor(sentinels.length / 2));
}

const MEMORY_FILL_RATIO = 0.95;
const SLOW_SEC = 3;

/** Fault builders by name. A builder returns null if the fault does not apply to the deployment. */
const FAULTS: Readonly<Record<string, (targets: FaultTargets) => FaultPlan | null>> = {
  crash: ({ master }) => ({ text: `${master} crashes`, timeline: beginAt(crash([master]), 0) }),
  hang: ({ master, forUs }) => ({ text: `${master} hangs`, timeline: during(pause([master]), 0, forUs) }),
  unreachable: ({ master, forUs }) => ({
    text: `${master} is cut off`,
    timeline: during(isolate([master]), 0, forUs),
  }),
  split: ({ master, others, forUs }) => ({
    text: `${master} loses the other nodes`,
    timeline: during(partition([[master], others]), 0, forUs),
  }),
  quorum: (targets) => ({
    text: `${sentinelsToCrash(targets).length} of ${targets.group.sentinels.length} Sentinels crash`,
    timeline: beginAt(crash(sentinelsToCrash(targets)), 0),
  }),
  disk: ({ master, forUs }) => ({
    text: `the disk of ${master} is full`,
    timeline: [
      ...during(diskFull([master]), 0, forUs),
      { atUs: 0, verb: { do: 'command', target: [master], words: ['BGSAVE'] } },
    ],
  }),
  memory: ({ master, maxmemoryBytes }) =>
    maxmemoryBytes === 0
      ? null
      : {
          text: `${master} fills its maxmemory`,
          timeline: beginAt(fillMemory([master], MEMORY_FILL_RATIO * maxmemoryBytes), 0),
        },
  slow: ({ master }) => ({
    text: `a command takes ${SLOW_SEC} s`,
    timeline: beginAt(slowCommand([master], SLOW_SEC), 0),
  }),
  replica: ({ replicas: [replica] }) =>
    replica === undefined ? null : { text: `${replica} crashes`, timeline: beginAt(crash([replica]), 0) },
  lag: ({ replicas: [replica], forUs }) =>
    replica === undefined ? null : { text: `${replica} hangs`, timeline: during(pause([replica]), 0, forUs) },
  refused: ({ replicas, needsReplicas }) =>
    replicas.length < 2 || !needsReplicas
      ? null
      : { text: 'all replicas crash', timeline: beginAt(crash(replicas), 0) },
};

const RESTART_DOWNTIME_US = 5 * SECOND_US;
const RESTART_INTERVAL_US = 30 * SECOND_US;

/** Restarts the nodes one at a time. The master goes last, after a planned failover. */
function rollingRestart({ group, master, replicas }: FaultTargets): TimelineEntry[] {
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

function targetsOf({ redis }: Deployment, group: MasterGroup, forUs: number): FaultTargets {
  const { master, servers, sentinels } = group;
  const config = redis.find((node) => node.name === master)?.config;
  const replicas = servers.filter((server) => server !== master);
  return {
    ...{ group, master, replicas, forUs },
    others: [...replicas, ...sentinels],
    maxmemoryBytes: config?.maxmemoryBytes ?? 0,
    needsReplicas: (config?.minReplicasToWrite ?? 0) > 0,
  };
}

function faultsOfGroup(targets: FaultTargets): Omit<AlertFault, 'group' | 'kind'>[] {
  const faults = Object.entries(FAULTS).flatMap(([name, buildPlan]) => {
    const plan = buildPlan(targets);
    return plan === null ? [] : { name, ...plan };
  });
  return [
    ...faults,
    { name: 'planned', text: 'a planned failover', isHarmless: true, timeline: failoverAt(targets.group, 0) },
    { name: 'restart', text: 'a rolling restart', isHarmless: true, timeline: rollingRestart(targets) },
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

/** Client write interval: short enough to measure downtime in seconds. */
const WRITE_INTERVAL_US = SECOND_US / 2;

/** Returns a scenario in which the fault starts at time zero and that lasts at least `forSec`. */
export function withFault(prepared: PreparedRun, { timeline }: AlertFault, forSec: number): PreparedRun {
  const { scenario } = prepared;
  const lastUs = Math.max(0, ...timeline.map(({ atUs }) => atUs));
  const durationUs = Math.max(forSec * SECOND_US, lastUs + 2 * RESTART_INTERVAL_US);
  const clients = scenario.clients.map((client) => ({ ...client, writeUs: WRITE_INTERVAL_US }));
  return { ...prepared, isDeployment: false, scenario: { ...scenario, timeline, durationUs, clients } };
}
