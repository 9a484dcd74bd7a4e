/** Properties of `min-replicas-to-write`: when a master must accept writes, and when it must refuse them. */

import { defineProperty, type PropertyScope } from '../../definition/defineProperty.ts';
import { isOpen, onMessage } from '../../records/messages.ts';
import { steadyNode } from '../../records/preconditions.ts';
import { observeServers, type ServerRecord, serverRecordsOf } from '../../records/serverRecord.ts';

/** An ACK is too old once its age in whole seconds exceeds `min-replicas-max-lag` (R-MINREP-1). */
const maxLagMs = ({ config }: ServerRecord): number => 1000 * (config.minReplicasMaxLagSec + 1);

/** The masters that have logged that they refuse writes. */
function refusingServers(scope: PropertyScope): ReadonlySet<string> {
  const refusing = scope.cluster.world.rewindable(new Set<string>());
  scope.on('writes-refused', ({ node }) => refusing.add(node));
  scope.on(['writes-accepted', 'role-changed', 'ready'], ({ node }) => refusing.delete(node));
  return refusing;
}

export const acknowledgedWithGoodReplicas = defineProperty({
  name: 'acknowledged-with-good-replicas',
  statement: 'A master accepts no writes while it counts fewer good replicas than min-replicas-to-write.',
  parameters: ['min-replicas-to-write', 'min-replicas-max-lag'],
  formula:
    'good replicas ≥ min-replicas-to-write; a good replica is online, and its last ACK is at most min-replicas-max-lag whole seconds old',
  exercisedWhen: 'a master began to refuse writes',
  rules: ['R-MINREP-1', 'R-MINREP-2', 'R-MINREP-3'],
  check(scope) {
    const servers = observeServers(scope);
    scope.on('writes-refused', scope.markExercised);
    const refusing = refusingServers(scope);
    servers.on('writes-accepted', (server, atMs) => {
      if (server.required > 0 && server.lagMs(atMs) >= maxLagMs(server))
        scope.fail(`${server.node} resumed writes with too few good replicas`);
    });
    servers.onWrite('accepted', (server, atMs) => {
      if (server.required > 0 && (refusing.has(server.node) || server.lagMs(atMs) === Infinity))
        scope.fail(`${server.node} accepted a write that min-replicas-to-write should have blocked`);
    });
  },
});

export const fencedInTime = defineProperty({
  name: 'fenced-in-time',
  statement: 'With min-replicas-to-write, a master that stops receiving ACKs refuses writes in time.',
  preconditions: [steadyNode],
  parameters: ['min-replicas-to-write', 'min-replicas-max-lag'],
  formula:
    'min-replicas-max-lag + 2.2 s from the whole second of the last required ACK (1 s of rounding, 1 s until the next count, 0.2 s of cron delay, or 0.25 s with hz above 333)',
  exercisedWhen: 'the last ACK of a required replica became too old',
  rules: ['R-MINREP-6', 'R-CLK-1', 'R-CLK-3'],
  check(scope) {
    const servers = observeServers(scope);
    const checkLag = (server: ServerRecord, atMs: number) => {
      const lagMs = server.required === 0 ? 0 : server.lagMs(atMs);
      if (
        lagMs >= maxLagMs(server) &&
        Number.isFinite(lagMs) &&
        steadyNode.holds(server, server.cronSecondMs)
      )
        scope.assertAtMost(
          lagMs,
          maxLagMs(server) + server.cronSecondMs,
          `${server.node} did not refuse writes in time`,
        );
    };
    // When a replica disconnects, Redis recounts at once (R-MINREP-2), and the ACKs of the others may be much older.
    const disconnectedMs = scope.cluster.world.rewindable(new Map<string, number>());
    scope.on(['master-lost-replica', 'role-changed'], ({ node, atMs }) => disconnectedMs.set(node, atMs));
    servers.on(
      'writes-refused',
      (server, atMs) => disconnectedMs.get(server.node) !== atMs && checkLag(server, atMs),
    );
    servers.onWrite('accepted', checkLag);
  },
});

export const refusedForAReason = defineProperty({
  name: 'refused-for-a-reason',
  statement:
    'A master refuses writes with -NOREPLICAS only if it had too few good replicas at its last count.',
  preconditions: [steadyNode],
  parameters: ['min-replicas-to-write', 'min-replicas-max-lag'],
  formula:
    'good replicas < min-replicas-to-write, by a count that is at most 1.2 s old, or 1.25 s with hz above 333',
  exercisedWhen: 'a master began to refuse writes',
  rules: ['R-MINREP-1', 'R-MINREP-2', 'R-MINREP-3', 'R-MINREP-4', 'R-ROLE-1'],
  check(scope) {
    const servers = observeServers(scope);
    const assertTooFew = ({ node, required }: ServerRecord, good: number) =>
      scope.assert(
        good < required,
        () => `${node} refused writes despite enough good replicas (${good}, with ${required} required)`,
      );
    servers.on('writes-refused', (server, atMs) => assertTooFew(server, server.countGood(atMs)));
    const refusing = refusingServers(scope);
    // After a partial resync, the master counts the replica at once, before its first ACK.
    for (const server of serverRecordsOf(scope))
      onMessage(scope, server.index, 'sent', ['continue'], (_, end, atMs) =>
        scope.at(scope.nowMs() + 0.001, () => {
          if (refusing.has(server.node) && isOpen(end)) assertTooFew(server, server.countGood(atMs) + 1);
        }),
      );
    servers.onWrite('refused', (server, atMs) =>
      assertTooFew(
        server,
        steadyNode.holds(server, server.cronSecondMs) ? server.countGood(atMs, server.cronSecondMs) : 0,
      ),
    );
  },
});
