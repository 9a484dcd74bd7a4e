/** What alerts are for, played on a deployment: faults that nobody mends, and what happens to a healthy cluster, too. */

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
import { type Group, groupsOf } from '../../simulation/run/groups.ts';
import { SECOND_US } from '../../util/time.ts';

export interface Fault {
  /** For `--except`. */
  readonly name: string;
  /** The same for every master. */
  readonly kind: string;
  /** A sentence. */
  readonly text: string;
  readonly timeline: readonly TimelineEntry[];
  /** Which master it concerns, by its place among all. */
  readonly group: number;
  /** Nothing is broken: an alert is a false one. */
  readonly isHarmless?: true;
}

interface Site {
  readonly group: Group;
  readonly master: string;
  readonly replicas: readonly string[];
  /** Everybody but the master. */
  readonly others: readonly string[];
  /** 0: no limit. */
  readonly maxmemoryBytes: number;
  readonly needsReplicas: boolean;
  readonly forUs: number;
}

type Happening = Pick<Fault, 'text' | 'timeline'>;

/** As many Sentinels that no majority is left. */
function doomed({ group: { sentinels } }: Site): readonly string[] {
  return sentinels.slice(Math.floor(sentinels.length / 2));
}

const FULL = 0.95;
const SLOW_SEC = 3;

/** Null: it cannot happen there. */
const FAULTS: Readonly<Record<string, (site: Site) => Happening | null>> = {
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
  quorum: (site) => ({
    text: `${doomed(site).length} of ${site.group.sentinels.length} Sentinels crash`,
    timeline: beginAt(crash(doomed(site)), 0),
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
          timeline: beginAt(fillMemory([master], FULL * maxmemoryBytes), 0),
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

const DOWN_US = 5 * SECOND_US;
const NEXT_US = 30 * SECOND_US;

/** One node after the other, the master last, once it has handed over. */
function rollingRestart({ group, master, replicas }: Site): TimelineEntry[] {
  const order = [...group.sentinels, ...replicas, null, master];
  return order.flatMap((name, place) =>
    name === null ? failoverAt(group, place * NEXT_US) : during(shutdown([name]), place * NEXT_US, DOWN_US),
  );
}

function failoverAt({ name, sentinels }: Group, atUs: number): TimelineEntry[] {
  return beginAt(plannedFailover([sentinels[0]!], name), atUs);
}

function siteOf({ redis }: Deployment, group: Group, forUs: number): Site {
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

function ofGroup(site: Site): Omit<Fault, 'group' | 'kind'>[] {
  const faults = Object.entries(FAULTS).flatMap(([name, happen]) => {
    const happening = happen(site);
    return happening === null ? [] : { name, ...happening };
  });
  return [
    ...faults,
    { name: 'planned', text: 'a planned failover', isHarmless: true, timeline: failoverAt(site.group, 0) },
    { name: 'restart', text: 'a rolling restart', isHarmless: true, timeline: rollingRestart(site) },
  ];
}

export const HEALTHY: Fault = {
  ...{ name: 'healthy', kind: 'healthy', text: 'a healthy week', isHarmless: true },
  ...{ group: 0, timeline: [] },
};

/** Of every group; the names of all but the first end with that of their master. */
export function faultsOf(deployment: Deployment, forUs: number): Fault[] {
  const faults = groupsOf(deployment).flatMap((group, place) =>
    ofGroup(siteOf(deployment, group, forUs)).map((fault) => ({
      ...fault,
      group: place,
      kind: fault.name,
      name: place === 0 ? fault.name : `${fault.name}-${group.name}`,
    })),
  );
  return [HEALTHY, ...faults];
}

/** Often enough to tell a wait in seconds. */
const WRITE_US = SECOND_US / 2;

/** The deployment with this fault at time zero, for so long. */
export function withFault(prepared: PreparedRun, { timeline }: Fault, forSec: number): PreparedRun {
  const { scenario } = prepared;
  const lastUs = Math.max(0, ...timeline.map(({ atUs }) => atUs));
  const durationUs = Math.max(forSec * SECOND_US, lastUs + 2 * NEXT_US);
  const clients = scenario.clients.map((client) => ({ ...client, writeUs: WRITE_US }));
  return { ...prepared, isDeployment: false, scenario: { ...scenario, timeline, durationUs, clients } };
}
