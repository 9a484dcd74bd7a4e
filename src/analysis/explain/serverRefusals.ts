/** Why servers refused writes, by their own state: found by going back to when each client first heard it. */
import type { WriteRecord } from '../../../models/client/state.ts';
import { type RedisState, type WriteRefusal, whyWritesRefused } from '../../../models/redis/index.ts';
import { nodeAt, notedIn } from '../../simulation/run/addresses.ts';
import type { Cluster } from '../../simulation/run/cluster.ts';
import { processOf } from '../../simulation/run/roles.ts';
import type { Simulation } from '../../simulation/run/simulation.ts';
import { count, span } from '../../util/text/numbers.ts';
import { toMs } from '../../util/time.ts';
import type { Step } from './explanation.ts';

/** The first refusal of a kind that a client heard. */
export interface ServerRefusal {
  readonly client: string;
  readonly kind: string;
  readonly node: string;
  readonly why: string;
  /** Where it is not the rule of all refusals of this kind. */
  readonly rule?: string;
  readonly numbers?: Step['numbers'];
}

const KINDS = new Set(['OOM', 'MISCONF', 'READONLY', 'NOREPLICAS', 'LOADING']);

/** `again` plays the same run from its start. */
export function serverRefusals({ cluster, zeroUs }: Simulation, again: () => Simulation): ServerRefusal[] {
  const heard = cluster.scenario.clients.flatMap(({ name }) => {
    const state = processOf(cluster, name).state as WriteRecord | null;
    const refused = state?.refused.filter(({ kind }) => KINDS.has(kind)) ?? [];
    return refused.map(({ kind, firstUs }) => ({ client: name, kind, atUs: firstUs - zeroUs }));
  });
  if (heard.length === 0) return [];
  const play = again();
  heard.sort((a, b) => a.atUs - b.atUs);
  return heard.flatMap(({ client, kind, atUs }) => {
    play.runTo(atUs - 1);
    const { connectedTo } = processOf(play.cluster, client).state as WriteRecord;
    const node = notedIn(cluster)(connectedTo, client);
    const server = node === undefined ? null : (processOf(play.cluster, node).state as RedisState | null);
    const refusal = server === null ? null : whyWritesRefused(server);
    // A server that has changed its mind since, or refused a read, is not spoken for.
    if (node === undefined || refusal?.kind !== kind) return [];
    return [{ client, kind, node, ...told(play.cluster, node, refusal) }];
  });
}

function told(
  cluster: Cluster,
  node: string,
  refusal: WriteRefusal,
): Pick<ServerRefusal, 'why' | 'rule' | 'numbers'> {
  switch (refusal.kind) {
    case 'MISCONF':
      if (refusal.failed === 'aof') return { why: `${node} cannot write its AOF`, rule: 'R-AOF-5' };
      return { why: `the last save of ${node} failed, and stop-writes-on-bgsave-error is yes` };
    case 'OOM':
      return {
        why: `${node} has used up its maxmemory of ${refusal.maxmemoryBytes} bytes, and finds no key that it may evict`,
      };
    case 'READONLY':
      return {
        why: `${node} is a replica of ${nodeAt(cluster, refusal.master, node) ?? refusal.master.host}`,
      };
    case 'NOREPLICAS': {
      const { good, needed, maxLagSec } = refusal;
      const why = `${node} counts ${count(good, 'good replica')} (ACK at most ${maxLagSec} s old), and min-replicas-to-write is ${needed}`;
      return { why, numbers: { good, needed, maxLagSec } };
    }
    case 'LOADING': {
      const forMs = toMs(cluster.world.nowUs - refusal.sinceUs);
      return { why: `${node} has been loading its data for ${span(forMs)}`, numbers: { forMs } };
    }
  }
}
