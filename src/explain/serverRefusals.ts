/**
 * Finds out from a server's own state why it refused writes, by replaying the run up to each client's first
 * refusal.
 */

import type { WriteRecord } from '../../models/client/state.ts';
import { type RedisState, type WriteRefusal, whyWritesRefused } from '../../models/redis/index.ts';
import { createEndpointResolver, presentNodeAt } from '../simulation/run/addressResolution.ts';
import type { Cluster } from '../simulation/run/cluster.ts';
import { clientProcessNames } from '../simulation/run/machineLayout.ts';
import { processOf } from '../simulation/run/nodeRoles.ts';
import type { Simulation } from '../simulation/run/simulation.ts';
import { formatMs, formatNumber, pluralize } from '../util/text/format.ts';
import { toMs } from '../util/time.ts';
import type { Step } from './explanation.ts';

/** The first refusal of one kind that a client received, with the server's reason. */
export interface ServerRefusal {
  readonly client: string;
  readonly kind: string;
  readonly node: string;
  readonly why: string;
  /** A rule id from docs/reference/protocol-rules.md. Set only if it differs from the usual rule for this kind of refusal. */
  readonly rule?: string;
  readonly numbers?: Step['numbers'];
}

const SERVER_REFUSAL_KINDS = new Set(['OOM', 'MISCONF', 'READONLY', 'NOREPLICAS', 'LOADING']);

/** Returns each client's first refusal of each kind. `restart` creates a fresh simulation of the same run. */
export function serverRefusals({ cluster, zeroUs }: Simulation, restart: () => Simulation): ServerRefusal[] {
  const { clients, deployment } = cluster.scenario;
  // A master-side client has a process beside each server.
  const processes = clients
    .flatMap((client) =>
      clientProcessNames(client, deployment).map((name) => ({ client: client.name, name })),
    )
    .filter(({ name }) => cluster.processByName.has(name));
  const received = processes.flatMap(({ client, name }) => {
    const state = processOf(cluster, name).state as WriteRecord | null;
    const refused = state?.refused.filter(({ kind }) => SERVER_REFUSAL_KINDS.has(kind)) ?? [];
    return refused.map(({ kind, firstUs }) => ({ client, name, kind, atUs: firstUs - zeroUs }));
  });
  if (received.length === 0) return [];
  const simulation = restart();
  received.sort((a, b) => a.atUs - b.atUs);
  return received.flatMap(({ client, name, kind, atUs }) => {
    simulation.runTo(atUs - 1);
    const { connectedTo } = processOf(simulation.cluster, name).state as WriteRecord;
    const node = createEndpointResolver(simulation.cluster)(connectedTo, name);
    const server =
      node === undefined ? null : (processOf(simulation.cluster, node).state as RedisState | null);
    const refusal = server === null ? null : whyWritesRefused(server);
    // Skip the refusal if the server's state has changed since it replied, or if the refused command was a
    // read.
    if (node === undefined || refusal?.kind !== kind) return [];
    return [{ client, kind, node, ...describeRefusal(simulation.cluster, node, refusal) }];
  });
}

function describeRefusal(
  cluster: Cluster,
  node: string,
  refusal: WriteRefusal,
): Pick<ServerRefusal, 'why' | 'rule' | 'numbers'> {
  switch (refusal.kind) {
    case 'MISCONF':
      if (refusal.failed === 'aof') return { why: `${node} cannot write its AOF`, rule: 'R-AOF-5' };
      return { why: `the last RDB save on ${node} failed, and stop-writes-on-bgsave-error is yes` };
    case 'OOM':
      return {
        why: `${node} has reached its maxmemory (${formatNumber(refusal.maxmemoryBytes)} bytes) and finds no key to evict`,
      };
    case 'READONLY':
      return {
        why: `${node} is a replica of ${presentNodeAt(cluster, refusal.master, node) ?? refusal.master.host}`,
      };
    case 'NOREPLICAS': {
      const { good, needed, maxLagSec } = refusal;
      const why = `${node} has ${pluralize(good, 'good replica')} (lag at most ${maxLagSec} s), and min-replicas-to-write is ${needed}`;
      return { why, numbers: { good, needed, maxLagSec } };
    }
    case 'LOADING': {
      const forMs = toMs(cluster.world.nowUs - refusal.sinceUs);
      return { why: `${node} has been loading its data for ${formatMs(forMs)}`, numbers: { forMs } };
    }
  }
}
