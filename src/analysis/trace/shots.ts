/** What a node is and believes at an instant, as plain data: what a picture of it needs. */
import type { WriteRecord } from '../../../models/client/state.ts';
import { wantedBy } from '../../../models/client/tasks.ts';
import { isOpen } from '../../../models/network/conditions.ts';
import {
  type RedisState,
  redisView,
  type WriteRefusal,
  whyWritesRefused,
} from '../../../models/redis/index.ts';
import type { SentinelState } from '../../../models/sentinel/index.ts';
import type { Process } from '../../engine/worldState.ts';
import { nodeAt, type notedIn } from '../../simulation/run/addresses.ts';
import type { Cluster } from '../../simulation/run/cluster.ts';
import { processOf } from '../../simulation/run/roles.ts';
import { readerOf } from '../explain/observe.ts';
import { agreeing, type MasterView, masterView } from '../explain/view.ts';

export type Life = Process['status'];

export interface ServerShot {
  readonly life: Life;
  readonly role: 'master' | 'replica';
  /** Whom it copies; null: nobody. */
  readonly master: string | null;
  readonly link: 'up' | 'down' | null;
  /** Its master runs, and reaches it. */
  readonly isFed: boolean;
  /** Why it takes no writes; null: it does. */
  readonly refuses: WriteRefusal['kind'] | null;
  /** Off the network, with the others of the same number; 0: it is not. */
  readonly isolation: number;
}

/** What a Sentinel believes of one master. */
export interface SentinelShot {
  readonly life: Life;
  readonly isolation: number;
  /** The node that it names. */
  readonly host: string;
  readonly sdown: boolean;
  readonly odown: boolean;
  /** How many say that it is down, itself too. */
  readonly agree: number;
  readonly quorum: number;
  readonly known: number;
  readonly downAfterMs: number;
  readonly state: MasterView['failoverState'];
  readonly vote: MasterView['vote'];
  readonly votes: number;
  readonly votesNeeded: number;
  /** Before this it starts no failover; null: nothing holds it back. */
  readonly nextAttemptAt: number | null;
  readonly tilt: boolean;
  /** The master answers PING, but with errors, which prove nothing (S-PING-4). */
  readonly hearsErrors: boolean;
}

export interface ClientShot {
  readonly isolation: number;
  /** The server that it is connected to. */
  readonly server: string | null;
  /** From one write to the next; null: it does not write. */
  readonly everyMs: number | null;
  /** How its last attempt failed; null: it did not. */
  readonly failure: string | null;
}

const isolationOf = ({ world }: Cluster, { machine }: Process) => world.state.network.isolation[machine] ?? 0;

function isFedBy(cluster: Cluster, master: string | null, { machine }: Process): boolean {
  if (master === null || !cluster.processByName.has(master)) return false;
  const { status, machine: from } = processOf(cluster, master);
  return status === 'running' && isOpen(cluster.world.state.network, from, machine);
}

export function serverShot(cluster: Cluster, name: string, process: Process): ServerShot {
  const isolation = isolationOf(cluster, process);
  const { status: life } = process;
  if (life === 'down' || process.state === null)
    return { life, isolation, role: 'replica', master: null, link: null, isFed: false, refuses: null };
  const state = process.state as RedisState;
  const { role, masterHost, masterPort, link } = redisView(state);
  const master =
    masterHost === null
      ? null
      : (nodeAt(cluster, { host: masterHost, port: masterPort! }, name) ?? masterHost);
  return {
    life,
    isolation,
    role,
    master,
    link,
    isFed: isFedBy(cluster, master, process),
    refuses: whyWritesRefused(state)?.kind ?? null,
  };
}

/** Master → what this Sentinel believes of it, and since when it has heard nothing of it. */
export function sentinelShots(
  cluster: Cluster,
  name: string,
  process: Process,
  zeroUs: number,
): Map<string, { readonly shot: SentinelShot; readonly silentSince: number | null }> {
  const { status: life } = process;
  const isolation = isolationOf(cluster, process);
  if (life === 'down' || process.state === null) return new Map();
  const state = process.state as SentinelState;
  const reader = readerOf(cluster, name, cluster.world.nowUs, zeroUs);
  return new Map(
    state.masterIds.map((id) => {
      const view = masterView(state, state.instances[id]!, reader);
      const { host, quorum, downAfterMs, vote, votesNeeded, nextAttemptAt, tilt, silentSince } = view;
      const shot: SentinelShot = {
        life,
        isolation,
        host,
        sdown: view.subjectivelyDown,
        odown: view.objectivelyDown,
        agree: view.subjectivelyDown ? agreeing(view, name).length : 0,
        quorum,
        known: view.peers.length + 1,
        downAfterMs,
        state: view.failoverState,
        vote,
        votes: view.voters.length,
        votesNeeded,
        nextAttemptAt,
        tilt,
        hearsErrors: view.answersWithErrors,
      };
      return [view.master, { shot, silentSince }];
    }),
  );
}

function lastFailure({ refused, ackedAtUs }: WriteRecord): string | null {
  let last = { kind: null as string | null, lastUs: ackedAtUs.at(-1) ?? 0 };
  for (const each of refused) if (each.lastUs > last.lastUs) last = each;
  return last.kind;
}

export function clientShot(
  cluster: Cluster,
  name: string,
  process: Process,
  serverOf: ReturnType<typeof notedIn>,
): ClientShot {
  const isolation = isolationOf(cluster, process);
  const record = process.state as WriteRecord | null;
  if (record === null) return { isolation, server: null, everyMs: null, failure: null };
  const { connectedTo, writeUs, task } = record;
  return {
    isolation,
    server: connectedTo === '' ? null : (serverOf(connectedTo, name) ?? null),
    everyMs: writeUs === null || wantedBy(task) !== null ? null : writeUs / 1000,
    failure: lastFailure(record),
  };
}
