/** What applications see when their master fails: all of them in one run, each on a machine of its own. */

import { type WriteRecord, writeKey } from '../../../models/client/state.ts';
import { hasKey, type RedisState, redisView } from '../../../models/redis/index.ts';
import { gapsOf } from '../../domain/document/clients.ts';
import { longestOutageMs } from '../../domain/metrics/outage.ts';
import { preparedFrom } from '../../domain/scenario/preparedRun.ts';
import type { ClientPlan, Scenario, Target } from '../../domain/scenario/scenario.ts';
import type { Cluster } from '../../simulation/run/cluster.ts';
import { processOf, runningRedis } from '../../simulation/run/roles.ts';
import { crash, type Fault, pause, powerOff } from '../faults/catalogue.ts';
import { hasRecentAck, isBlockedOnDeadPeer, lostWriteTimesUs } from './clientProbes.ts';
import { Experiment } from './experiment.ts';

interface ClientFault {
  /** The column heading in the client table. */
  readonly title: string;
  readonly fault: (master: Target) => Fault;
  /** Null: the fault never ends. */
  readonly forUs: number | null;
}

export const FAULTS = {
  crash: { title: 'crash', fault: crash, forUs: null },
  hang: { title: 'hangs for 40 s', fault: pause, forUs: 40_000_000 },
  gone: { title: 'machine gone', fault: powerOff, forUs: null },
} as const satisfies Readonly<Record<string, ClientFault>>;

export type FaultName = keyof typeof FAULTS;
export const FAULT_NAMES = Object.keys(FAULTS) as readonly FaultName[];

export interface Outcome {
  /** The longest wait for writes from the fault on; a lone acknowledged one does not end it. */
  readonly waitMs: number;
  /**
   * `writes`: it writes to the master that there is. `waits`: not yet, when the run ended. `forsaken`: it waits for a machine that
   * is gone, and has set itself no time for that: only the kernel ends it, or the machine's return. `gone`: it was on that machine.
   */
  readonly end: 'writes' | 'waits' | 'forsaken' | 'gone';
  /** Acknowledged writes that are not on the master at the end. */
  readonly lost: number;
  /** Some of them were acknowledged after the fault. */
  readonly isMisled: boolean;
}

export interface Trial {
  /** Of the deployment; its clients and its timeline are replaced. */
  readonly scenario: Scenario;
  /** Whom the fault hits. */
  readonly master: string;
  /** All that have its data, itself too. */
  readonly servers: readonly string[];
  readonly seed: number;
  /** Until clients may find a new master and write to it, in ms after the fault: who still waits then does so for another reason. */
  readonly promptMs: number;
}

/** A client whose waits are of no interest any more once one is not prompt. */
export interface Candidate {
  readonly client: ClientPlan;
  readonly isOnTrial: boolean;
}

const STEP_US = 250_000;
/** A write is a fresh one for so long. */
const FRESH_US = 1_000_000;
const GONE: Outcome = { end: 'gone', waitMs: 0, lost: 0, isMisled: false };

/**
 * What each client sees of each fault, for `longestMs` after it at most. All faults strike the same cluster at the same instant, so
 * what comes before is played once. One on trial that is not prompt is not in the faults that follow.
 */
export function outcomesOf(
  trial: Trial,
  candidates: readonly Candidate[],
  longestMs: number,
): Readonly<Record<FaultName, ReadonlyMap<string, Outcome>>> {
  const clients = candidates.map(({ client }) => client);
  const scenario = { ...trial.scenario, clients, timeline: [], durationUs: Math.ceil(longestMs * 1000) };
  const experiment = new Experiment(preparedFrom(scenario), trial.seed);
  const { world, processByName } = experiment.simulation.cluster;
  const rewind = experiment.checkpoint();
  let left = candidates;
  const seen = FAULT_NAMES.map((name) => {
    rewind();
    for (const each of candidates) {
      if (!left.includes(each)) world.kill(processByName.get(each.client.name)!);
    }
    const { fault, forUs } = FAULTS[name];
    experiment.injectUnrecorded(fault([trial.master]), 0, forUs);
    const outcomes = outcomesIn(experiment, trial, left);
    left = left.filter(
      ({ client, isOnTrial }) => !isOnTrial || isPrompt(outcomes.get(client.name)!, trial.promptMs),
    );
    return [name, outcomes];
  });
  return Object.fromEntries(seen) as Record<FaultName, ReadonlyMap<string, Outcome>>;
}

/** It wrote to the new master as soon as it could, and was never told of a write that is lost. */
export function isPrompt({ end, waitMs, isMisled }: Outcome, promptMs: number): boolean {
  return end === 'gone' || (end === 'writes' && waitMs <= promptMs && !isMisled);
}

/** Who writes again, or never will, has nothing more to tell and leaves; the run ends with the last. */
function outcomesIn(
  experiment: Experiment,
  { servers, promptMs }: Trial,
  candidates: readonly Candidate[],
): ReadonlyMap<string, Outcome> {
  const { simulation } = experiment;
  const { cluster, zeroUs } = simulation;
  const outcomes = new Map<string, Outcome>();
  const collectOutcomes = (): boolean => {
    const us = simulation.nowUs;
    const now = masterAmong(cluster, servers);
    for (const { client, isOnTrial } of candidates) {
      const { name } = client;
      if (outcomes.has(name)) continue;
      const record = processOf(cluster, name).state as WriteRecord | null;
      if (record === null) {
        outcomes.set(name, GONE);
        continue;
      }
      const end = endOf(cluster, record, now, us >= promptMs * 1000);
      const isHopeless = isOnTrial && us - sinceAckUs(record, zeroUs) > promptMs * 1000;
      if (end === 'waits' && !isHopeless && us < simulation.endUs) continue;
      outcomes.set(name, { end, ...measured(record, now, zeroUs, cluster.world.nowUs) });
      cluster.world.kill(cluster.processByName.get(name)!);
    }
    return outcomes.size === candidates.length;
  };
  if (candidates.length > 0) experiment.runUntil({ fromUs: 0, stepUs: STEP_US, stopWhen: collectOutcomes });
  return outcomes;
}

/** The last acknowledged write, or the fault, in µs after it. */
function sinceAckUs({ ackedAtUs }: WriteRecord, zeroUs: number): number {
  return Math.max(0, (ackedAtUs.at(-1) ?? zeroUs) - zeroUs);
}

function measured(
  record: WriteRecord,
  master: RedisState | null,
  zeroUs: number,
  nowUs: number,
): Omit<Outcome, 'end'> {
  const lostAtUs = master === null ? [] : lostWriteTimesUs(record, master);
  return {
    waitMs: longestOutageMs.bridgingLoneAck(gapsOf(record.ackedAtUs, zeroUs, zeroUs, nowUs)),
    lost: lostAtUs.length,
    isMisled: lostAtUs.some((atUs) => atUs > zeroUs),
  };
}

function endOf(
  cluster: Cluster,
  client: WriteRecord,
  master: RedisState | null,
  isLate: boolean,
): Outcome['end'] {
  if (master !== null && writesTo(cluster, master, client)) return 'writes';
  const isPoweredOff = (machine: number): boolean => cluster.world.state.network.off[machine] === true;
  return isLate && isBlockedOnDeadPeer(cluster, client.name, isPoweredOff) ? 'forsaken' : 'waits';
}

/** The one that is a master; null while there is none, or two. */
function masterAmong(cluster: Cluster, servers: readonly string[]): RedisState | null {
  const masters = runningRedis(cluster).filter(
    ({ name, state }) => servers.includes(name) && redisView(state).role === 'master',
  );
  return masters.length === 1 ? masters[0]!.state : null;
}

/** Its last write is a fresh one, and the master has it. */
function writesTo(cluster: Cluster, master: RedisState, client: WriteRecord): boolean {
  return (
    hasRecentAck(cluster, client, FRESH_US) &&
    hasKey(master, writeKey(client.name, client.ackedSequences.at(-1)!))
  );
}
