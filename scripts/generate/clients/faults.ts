/**
 * The faults of docs/reference/clients.md and the scenario for each. One run simulates all client configurations side
 * by side.
 */

import type { Scenario, TimelineEntry } from '../../../src/domain/scenario/scenario.ts';
import { parseScenario } from '../../../src/load/loadScenario.ts';
import {
  crash,
  isolate,
  packetLoss,
  pause,
  plannedFailover,
  powerOff,
  shutdown,
} from '../../../src/simulation/faults/catalogue.ts';
import { beginAt, during } from '../../../src/simulation/faults/schedule.ts';
import { SECOND_US } from '../../../src/util/time.ts';
import type { RecordedFault } from '../../../test/conformance/libraryRecordings.ts';
import type { Configuration } from './configurations.ts';

export const CLUSTER = { downAfterSec: 5, failoverTimeoutSec: 10, writeMs: 20 };

const PAUSE_SEC = 40;
const UNREACHABLE_SEC = 60;
/**
 * The outage of a client without timeouts when packets are silently dropped for 60 s, both recorded and
 * simulated. It outlasts the fault because TCP retransmits at ever longer intervals.
 */
const BLACKHOLE_OUTAGE_SEC = 107;
const RESTART_SEC = 10;
const LOSS = { percent: 5, sec: 30 };

const SERVERS = ['r1', 'r2', 'r3'];
const SENTINELS = ['s1', 's2', 's3'];
const NODES = [...SERVERS, ...SENTINELS];

export interface Fault {
  /** The heading of the fault's table column. */
  readonly title: string;
  readonly description: string;
  /** True if the master becomes unusable and a replica is promoted. */
  readonly isMasterFailure: boolean;
  readonly durationSec: number;
  /** A longer write interval for long runs. Defaults to `CLUSTER.writeMs`. */
  readonly writeMs?: number;
  readonly timeline: readonly TimelineEntry[];
  readonly recordedAs?: RecordedFault;
}

export const FAULTS = {
  crash: {
    title: 'crash',
    description: 'the master is killed (SIGKILL) and stays down.',
    isMasterFailure: true,
    durationSec: 25,
    timeline: beginAt(crash(['r1']), 0),
    recordedAs: 'crash',
  },
  hang: {
    title: `paused ${PAUSE_SEC} s`,
    description: 'the master is stopped (SIGSTOP). Its connections stay open.',
    isMasterFailure: true,
    durationSec: PAUSE_SEC + 25,
    timeline: during(pause(['r1']), 0, PAUSE_SEC * SECOND_US),
    recordedAs: 'freeze',
  },
  unreachable: {
    title: `partitioned ${UNREACHABLE_SEC} s`,
    description: `the master's network link is down. If a firewall drops the packets instead, TCP backoff makes clients without a timeout wait ${BLACKHOLE_OUTAGE_SEC} s.`,
    isMasterFailure: true,
    durationSec: UNREACHABLE_SEC + 25,
    timeline: during(isolate(['r1']), 0, UNREACHABLE_SEC * SECOND_US),
    recordedAs: 'unreachable',
  },
  machine: {
    title: 'host down',
    description:
      'the master and the Sentinel that clients ask first lose power permanently. In the real runs their links are down instead, so new connections fail sooner.',
    isMasterFailure: true,
    durationSec: 2100,
    writeMs: 500,
    timeline: beginAt(powerOff(['r1', 's1']), 0),
    recordedAs: 'host-down',
  },
  planned: {
    title: 'planned failover',
    description: '`SENTINEL FAILOVER` on the first Sentinel.',
    isMasterFailure: false,
    durationSec: 25,
    timeline: beginAt(plannedFailover(['s1'], 'mymaster'), 0),
  },
  restart: {
    title: 'full restart',
    description: `all nodes are shut down for ${RESTART_SEC} s.`,
    isMasterFailure: false,
    durationSec: RESTART_SEC + 20,
    timeline: during(shutdown(NODES), 0, RESTART_SEC * SECOND_US),
  },
  loss: {
    title: `${LOSS.percent} % packet loss`,
    description: `on all links, for ${LOSS.sec} s.`,
    isMasterFailure: false,
    durationSec: LOSS.sec + 10,
    timeline: during(packetLoss(null, LOSS.percent * 10_000), 0, LOSS.sec * SECOND_US),
  },
} as const satisfies Record<string, Fault>;

export type FaultName = keyof typeof FAULTS;
export const FAULT_NAMES = Object.keys(FAULTS) as FaultName[];

/** Builds the scenario for a fault. `serverLines` are added to every server's redis.conf. */
export function scenarioOf(
  name: FaultName,
  configurations: readonly Configuration[],
  serverLines: readonly string[],
): Scenario {
  const fault: Fault = FAULTS[name];
  const sentinel = [
    'sentinel resolve-hostnames yes',
    'sentinel monitor mymaster r1 6379 2',
    `sentinel down-after-milliseconds mymaster ${CLUSTER.downAfterSec * 1000}`,
    `sentinel failover-timeout mymaster ${CLUSTER.failoverTimeoutSec * 1000}`,
  ];
  const replica = [...serverLines, 'replicaof r1 6379'];
  const text = JSON.stringify({
    name,
    topology: {
      redis: { r1: serverLines, r2: replica, r3: replica },
      sentinels: Object.fromEntries(SENTINELS.map((each) => [each, sentinel])),
    },
    duration: `${fault.durationSec}s`,
    clients: configurations.map(({ client, library: { like, options } }) => ({
      name: client,
      like,
      options,
      write: `${fault.writeMs ?? CLUSTER.writeMs}ms`,
    })),
  });
  return { ...parseScenario(text, `${name}.yaml`), timeline: fault.timeline };
}
