/** What applications see when their master fails: all of them in one run, each on a machine of its own. */
import { type WriteRecord, writeKey } from '../../../models/client/state.ts';
import { hasKey, type RedisState, redisView } from '../../../models/redis/index.ts';
import { gapsOf } from '../../domain/document/clients.ts';
import type { RunClient } from '../../domain/document/runDocument.ts';
import { type ClientPlan, forUsOf, type Scenario, type Verb } from '../../domain/scenario/scenario.ts';
import type { Cluster } from '../../simulation/run/cluster.ts';
import { Play } from '../../simulation/run/play.ts';
import { processOf, runningRedis } from '../../simulation/run/roles.ts';
import { carryOut, reachOf } from '../../simulation/run/verbs.ts';

interface Fault {
  /** Above its column. */
  readonly title: string;
  verb(master: string): Verb;
}

export const FAULTS = {
  crash: { title: 'crash', verb: (master) => ({ do: 'kill', target: [master] }) },
  hang: {
    title: 'hangs for 40 s',
    verb: (master) => ({ do: 'pause', target: [master], forUs: 40_000_000 }),
  },
  gone: { title: 'machine gone', verb: (master) => ({ do: 'power-off', target: [master] }) },
} as const satisfies Readonly<Record<string, Fault>>;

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
  const play = new Play({ scenario, isDeployment: false, path: '' }, trial.seed);
  const { world, processByName } = play.cluster;
  play.runTo(-1);
  const before = world.snapshot();
  let left = candidates;
  const seen = FAULT_NAMES.map((fault, place) => {
    // The first goes on from where the world stands, and the last needs no copy.
    if (place === FAULT_NAMES.length - 1) world.state = before;
    else if (place > 0) world.restore(before);
    for (const each of candidates) {
      if (!left.includes(each)) world.kill(processByName.get(each.client.name)!);
    }
    strike(play, trial.master, FAULTS[fault].verb(trial.master));
    const outcomes = outcomesIn(play, trial, left);
    left = left.filter(
      ({ client, isOnTrial }) => !isOnTrial || isPrompt(outcomes.get(client.name)!, trial.promptMs),
    );
    return [fault, outcomes];
  });
  return Object.fromEntries(seen) as Record<FaultName, ReadonlyMap<string, Outcome>>;
}

/** It wrote to the new master as soon as it could, and was never told of a write that is lost. */
export function isPrompt({ end, waitMs, isMisled }: Outcome, promptMs: number): boolean {
  return end === 'gone' || (end === 'writes' && waitMs <= promptMs && !isMisled);
}

/** Lets it happen at time zero, and end when it is over. */
function strike(play: Play, master: string, verb: Verb): void {
  const { cluster } = play;
  const reach = reachOf(verb, [[master]], cluster.scenario.deployment);
  play.at(0, () => {
    const { end } = carryOut(cluster, reach, verb);
    const forUs = forUsOf(verb);
    if (forUs !== null) play.at(forUs, end!.act);
  });
}

/** Who writes again, or never will, has nothing more to tell and leaves; the run ends with the last. */
function outcomesIn(
  play: Play,
  { servers, promptMs }: Trial,
  candidates: readonly Candidate[],
): ReadonlyMap<string, Outcome> {
  const { cluster, zeroUs } = play;
  const outcomes = new Map<string, Outcome>();
  for (let us = STEP_US; outcomes.size < candidates.length; us += STEP_US) {
    play.runTo(us);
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
      if (end === 'waits' && !isHopeless && play.nowUs < play.endUs) continue;
      outcomes.set(name, { end, ...measured(record, now, zeroUs, cluster.world.nowUs) });
      cluster.world.kill(cluster.processByName.get(name)!);
    }
  }
  return outcomes;
}

/** The last acknowledged write, or the fault, in µs after it. */
function sinceAckUs({ ackedAtUs }: WriteRecord, zeroUs: number): number {
  return Math.max(0, (ackedAtUs.at(-1) ?? zeroUs) - zeroUs);
}

function measured(
  { ackedAtUs, ackedSequences, name }: WriteRecord,
  master: RedisState | null,
  zeroUs: number,
  nowUs: number,
): Omit<Outcome, 'end'> {
  const isLost = (sequence: number) => master !== null && !hasKey(master, writeKey(name, sequence));
  return {
    waitMs: longestWaitMs(gapsOf(ackedAtUs, zeroUs, zeroUs, nowUs)),
    lost: ackedSequences.filter(isLost).length,
    isMisled: ackedSequences.some((sequence, place) => ackedAtUs[place]! > zeroUs && isLost(sequence)),
  };
}

/** A single acknowledged write between two gaps ends neither. */
function longestWaitMs(gaps: RunClient['gaps']): number {
  let longest = 0;
  let since = 0;
  let last = 0;
  for (const [from, to] of gaps) {
    if (from !== last) since = Math.max(0, from);
    last = to;
    longest = Math.max(longest, to - since);
  }
  return longest;
}

function endOf(
  cluster: Cluster,
  client: WriteRecord,
  master: RedisState | null,
  isLate: boolean,
): Outcome['end'] {
  if (master !== null && writesTo(master, client, cluster.world.nowUs)) return 'writes';
  return isLate && isForsaken(cluster, client.name) ? 'forsaken' : 'waits';
}

/** The one that is a master; null while there is none, or two. */
function masterAmong(cluster: Cluster, servers: readonly string[]): RedisState | null {
  const masters = runningRedis(cluster).filter(
    ({ name, state }) => servers.includes(name) && redisView(state).role === 'master',
  );
  return masters.length === 1 ? masters[0]!.state : null;
}

/** Its last write is a fresh one, and the master has it. */
function writesTo(
  master: RedisState,
  { name, ackedAtUs, ackedSequences }: WriteRecord,
  nowUs: number,
): boolean {
  const isFresh = (ackedAtUs.at(-1) ?? 0) > nowUs - FRESH_US;
  return isFresh && hasKey(master, writeKey(name, ackedSequences.at(-1)!));
}

/** No timer will wake it, and what it has sent goes to a machine without power. */
function isForsaken(cluster: Cluster, client: string): boolean {
  const { network } = cluster.world.state;
  const { wakeAtUs, ends } = processOf(cluster, client);
  return (
    wakeAtUs === Number.POSITIVE_INFINITY &&
    ends.some((end) => end?.open && end.retransmission !== null && network.off[end.peer.machine] === true)
  );
}
