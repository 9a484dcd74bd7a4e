/**
 * Measures what clients experience when their master fails. All clients share one run, each on its own
 * machine.
 */

import { type WriteRecord, writeKey } from '../../../models/client/state.ts';
import { hasKey, type RedisState, redisView } from '../../../models/redis/index.ts';
import { longestOutageMs } from '../../domain/metrics/writeOutage.ts';
import { prepareScenario } from '../../domain/scenario/preparedRun.ts';
import type { ClientPlan, Scenario, Target } from '../../domain/scenario/scenario.ts';
import { crash, type Fault, pause, powerOff } from '../../simulation/faults/catalogue.ts';
import { Experiment } from '../../simulation/faults/experiment.ts';
import type { Cluster } from '../../simulation/run/cluster.ts';
import { RECENT_ACK_US } from '../../simulation/run/clusterHealth.ts';
import { gapsSoFar } from '../../simulation/run/idleTime.ts';
import { processOf, runningRedis } from '../../simulation/run/nodeRoles.ts';
import { machineWith } from '../faults/machines.ts';
import {
  awaitsKeepAliveFailure,
  isBlockedOnDeadPeer,
  isLeavingOldMaster,
  lostWriteTimesUs,
  returnsToOldMaster,
} from './clientProbes.ts';

export interface ClientFault {
  /** The column heading in the client table. */
  readonly title: string;
  /** The same for a master in a pod, if the fault has another name there. */
  readonly podTitle?: string;
  readonly fault: (master: Target) => Fault;
  /** The fault hits every node on the master's host. */
  readonly hitsHost?: true;
  /** Null if the fault never ends. */
  readonly forUs: number | null;
}

export const CLIENT_FAULTS = {
  crash: { title: 'Crash', podTitle: 'Pod killed', fault: crash, forUs: null },
  hang: { title: 'Paused 40 s', fault: pause, forUs: 40_000_000 },
  gone: { title: 'Host down', podTitle: 'Node lost', fault: powerOff, hitsHost: true, forUs: null },
} as const satisfies Readonly<Record<string, ClientFault>>;

export type ClientFaultName = keyof typeof CLIENT_FAULTS;
export const CLIENT_FAULT_NAMES = Object.keys(CLIENT_FAULTS) as readonly ClientFaultName[];

export interface ClientOutcome {
  /** The longest write outage after the fault. A single acknowledged write does not end an outage. */
  readonly waitMs: number;
  /**
   * The client's final state. `writes`: it writes to the current master. `waits`: it has not resumed writing.
   * `forsaken`: it is blocked on a dead machine without a timeout, until the kernel gives up or the machine
   * returns. `gone`: it ran on the failed machine. `masterless`: no failover happened, so no client could
   * write.
   */
  readonly end: 'writes' | 'waits' | 'forsaken' | 'gone' | 'masterless';
  /** Number of acknowledged writes that the final master does not have. */
  readonly lost: number;
  /** True if some lost writes were acknowledged after the fault, except by a library that always returns to the old master. */
  readonly wroteToOldMaster: boolean;
}

export interface ClientExperimentSetup {
  /** The scenario of the deployment. Its clients and timeline are replaced. */
  readonly scenario: Scenario;
  /** The master that the faults target. */
  readonly master: string;
  /** The master and its replicas. */
  readonly servers: readonly string[];
  readonly seed: number;
  /**
   * The time after the fault by which the cluster lets clients find the new master and write to it. A client
   * that recovers within this time counts as prompt.
   */
  readonly promptMs: number;
}

/**
 * A client to observe. With `dropsIfSlow`, observation ends as soon as the client fails to recover promptly.
 */
export interface ObservedClient {
  readonly client: ClientPlan;
  readonly dropsIfSlow: boolean;
}

const STEP_US = 250_000;
const CLIENT_DOWN: ClientOutcome = { end: 'gone', waitMs: 0, lost: 0, wroteToOldMaster: false };
const NO_MASTER: ClientOutcome = { ...CLIENT_DOWN, end: 'masterless' };

/**
 * Measures each client under each fault, for at most `maxDurationMs` after the fault. All faults hit the same
 * cluster at the same instant, so start-up is simulated once. A `dropsIfSlow` client that recovers slowly is
 * left out of the remaining faults.
 */
export function measureClientOutcomes(
  setup: ClientExperimentSetup,
  observedClients: readonly ObservedClient[],
  maxDurationMs: number,
): Readonly<Record<ClientFaultName, ReadonlyMap<string, ClientOutcome>>> {
  const clients = observedClients.map(({ client }) => client);
  const scenario = { ...setup.scenario, clients, timeline: [], durationUs: Math.ceil(maxDurationMs * 1000) };
  const experiment = new Experiment(prepareScenario(scenario), setup.seed);
  const { world, processByName } = experiment.simulation.cluster;
  const rewind = experiment.checkpoint();
  let remaining = observedClients;
  const outcomesByFault = CLIENT_FAULT_NAMES.map((name) => {
    rewind();
    for (const each of observedClients) {
      if (!remaining.includes(each)) world.kill(processByName.get(each.client.name)!);
    }
    const { fault, hitsHost, forUs }: ClientFault = CLIENT_FAULTS[name];
    const target = hitsHost ? machineWith(scenario.deployment, setup.master) : [setup.master];
    experiment.injectUnrecorded(fault(target), 0, forUs);
    const outcomes = observeClients(experiment, setup, remaining, forUs);
    remaining = remaining.filter(
      ({ client, dropsIfSlow }) =>
        !dropsIfSlow || hasRecoveredPromptly(outcomes.get(client.name)!, setup.promptMs),
    );
    return [name, outcomes];
  });
  return Object.fromEntries(outcomesByFault) as Record<ClientFaultName, ReadonlyMap<string, ClientOutcome>>;
}

/**
 * True if the client wrote to the new master in time and lost no write that was acknowledged after the fault.
 * A client also passes if no option could help it: it ran on the failed machine, or no failover happened.
 */
export function hasRecoveredPromptly(
  { end, waitMs, wroteToOldMaster }: ClientOutcome,
  promptMs: number,
): boolean {
  return (
    end === 'gone' || end === 'masterless' || (end === 'writes' && waitMs <= promptMs && !wroteToOldMaster)
  );
}

/**
 * Records each client's outcome and stops the client once it writes again or cannot recover. The run ends
 * when no client is left.
 */
function observeClients(
  experiment: Experiment,
  { servers, promptMs }: ClientExperimentSetup,
  observedClients: readonly ObservedClient[],
  faultUs: number | null,
): ReadonlyMap<string, ClientOutcome> {
  const { simulation } = experiment;
  const { cluster, zeroUs } = simulation;
  const outcomes = new Map<string, ClientOutcome>();
  /** When each client was last seen writing to both masters. Most of its time then goes to failing writes. */
  const leavingAtUs = new Map<string, number>();
  const collectOutcomes = (): boolean => {
    const elapsedUs = simulation.nowUs;
    const masters = mastersAmong(cluster, servers);
    const master = masters.length === 1 ? masters[0]! : null;
    for (const { client, dropsIfSlow } of observedClients) {
      const { name } = client;
      if (outcomes.has(name)) continue;
      const record = processOf(cluster, name).state as WriteRecord | null;
      if (record === null) {
        outcomes.set(name, CLIENT_DOWN);
        continue;
      }
      if (masters.length === 0) {
        if (elapsedUs >= simulation.endUs) outcomes.set(name, NO_MASTER);
        continue;
      }
      const isLeaving = isLeavingOldMaster(cluster, name);
      if (isLeaving) leavingAtUs.set(name, elapsedUs);
      const returnUs = returnsToOldMaster(cluster, name) ? faultUs : null;
      const awaitsReturn = returnUs !== null && elapsedUs <= returnUs + RECENT_ACK_US;
      if ((isLeaving || awaitsReturn) && elapsedUs < simulation.endUs) continue;
      const end = clientStateOf(cluster, record, master, elapsedUs >= promptMs * 1000);
      const isTooSlow = dropsIfSlow && elapsedUs - lastAckUs(record, zeroUs) > promptMs * 1000;
      if (end === 'waits' && !isTooSlow && elapsedUs < simulation.endUs) continue;
      const writes = measureWrites(cluster, record, master, zeroUs, returnUs);
      const waitMs = Math.max(writes.waitMs, (leavingAtUs.get(name) ?? 0) / 1000);
      outcomes.set(name, { end, ...writes, waitMs });
      cluster.world.kill(cluster.processByName.get(name)!);
    }
    return outcomes.size === observedClients.length;
  };
  if (observedClients.length > 0)
    experiment.runUntil({ fromUs: 0, stepUs: STEP_US, stopWhen: collectOutcomes });
  return outcomes;
}

/** The time of the last acknowledged write, in µs after the fault. 0 if none came after the fault. */
function lastAckUs({ ackedAtUs }: WriteRecord, zeroUs: number): number {
  return Math.max(0, (ackedAtUs.at(-1) ?? zeroUs) - zeroUs);
}

function measureWrites(
  cluster: Cluster,
  record: WriteRecord,
  master: RedisState | null,
  zeroUs: number,
  returnUs: number | null,
): Omit<ClientOutcome, 'end'> {
  const lostAtUs = master === null ? [] : lostWriteTimesUs(record, master);
  return {
    waitMs: longestOutageMs.bridgingLoneAck(gapsSoFar(cluster, record, zeroUs)),
    lost: lostAtUs.length,
    wroteToOldMaster: lostAtUs.some(
      (atUs) => atUs > zeroUs && (returnUs === null || atUs < zeroUs + returnUs),
    ),
  };
}

function clientStateOf(
  cluster: Cluster,
  client: WriteRecord,
  master: RedisState | null,
  isLate: boolean,
): ClientOutcome['end'] {
  if (master !== null && writesTo(cluster, master, client)) return 'writes';
  const isPoweredOff = (machine: number): boolean => cluster.world.state.network.off[machine] === true;
  const isForsaken =
    isLate &&
    isBlockedOnDeadPeer(cluster, client.name, isPoweredOff) &&
    !awaitsKeepAliveFailure(cluster, client.name);
  return isForsaken ? 'forsaken' : 'waits';
}

function mastersAmong(cluster: Cluster, servers: readonly string[]): RedisState[] {
  return runningRedis(cluster)
    .filter(({ name, state }) => servers.includes(name) && redisView(state).role === 'master')
    .map(({ state }) => state);
}

/** True if the client's last acknowledged write is recent and `master` has it. */
function writesTo(cluster: Cluster, master: RedisState, client: WriteRecord): boolean {
  return (
    (client.ackedAtUs.at(-1) ?? 0) > cluster.world.nowUs - RECENT_ACK_US &&
    hasKey(master, writeKey(client.name, client.ackedSequences.at(-1)!))
  );
}
