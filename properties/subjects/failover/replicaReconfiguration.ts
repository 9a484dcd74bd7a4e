/** Properties of the last phase of a failover, in which the leader points the replicas to the new master. */

import { RECONF_INPROG, RECONF_SENT, UPDATE_CONFIG } from '../../../models/sentinel/flags.ts';
import { defineProperty } from '../../definition/defineProperty.ts';
import type { NodeRecord } from '../../records/masterRecord.ts';
import { observeSentinels } from '../../records/observeSentinels.ts';
import { oneEntry, trackedSentinel } from '../../records/preconditions.ts';
import { emittingSentinelOf, instancesOf } from '../../world/clusterQueries.ts';

export const parallelSyncs = defineProperty({
  name: 'parallel-syncs',
  statement: 'Until it ends the failover, the leader reconfigures at most parallel-syncs replicas at a time.',
  parameters: ['parallel-syncs'],
  formula: 'replicas being reconfigured ≤ parallel-syncs',
  exercisedWhen: 'the leader pointed a replica at the new master',
  rules: ['S-RECONF-3', 'S-RECONF-5', 'S-RECONF-6'],
  check(scope) {
    const { cluster } = scope;
    let wasReconfigured = false;
    scope.on(['+slave-reconf-sent', '+slave-reconf-inprog', '+set'], (_, raw) => {
      if (raw.event === '+set') wasReconfigured = true;
      if (wasReconfigured && raw.event !== '+slave-reconf-sent') return;
      const emitter = emittingSentinelOf(cluster, raw);
      if (emitter === null) return;
      const { state, master } = emitter;
      // Skip a finished failover. It ends by sending REPLICAOF to all remaining replicas at once
      // (S-RECONF-6), and their flags stay set until the master switch, which may wait because only one
      // master is switched per tick (S-TIMER-8).
      if (master.failoverState === UPDATE_CONFIG) return;
      scope.markExercised();
      const inProgress = instancesOf(state, master.replicaIds).filter(
        ({ flags }) => (flags & (RECONF_SENT | RECONF_INPROG)) !== 0,
      );
      if (inProgress.length > master.parallelSyncs) {
        scope.fail(
          `${raw.node} reconfigured ${inProgress.length} replicas at once, but parallel-syncs is ${master.parallelSyncs}`,
        );
      }
    });
  },
});

export const failoverEndsComplete = defineProperty({
  name: 'failover-ends-complete',
  statement:
    'A leader confirms only what INFO has shown. It ends a failover only with a working new master, and after every replica follows it, is down or has timed out.',
  preconditions: [trackedSentinel, oneEntry],
  parameters: ['failover-timeout'],
  formula: 'a replica that ignores REPLICAOF gets it twice, and is then skipped',
  exercisedWhen: 'a leader confirmed a promotion',
  rules: ['S-ROLE-4', 'S-ROLE-7', 'S-RECONF-5', 'S-RECONF-6', 'S-RECONF-8'],
  check(scope) {
    const sentinels = observeSentinels(scope);
    const finished = new Set<NodeRecord | undefined>();
    sentinels.on('+promoted-slave', ({ node, subject }, { sentinel, master }) => {
      const link = sentinel.linkTo(subject);
      const isAwaited = master.step.value === '+failover-state-wait-promotion' && master.selected === subject;
      scope.assert(
        isAwaited && (!oneEntry.holds(link) || link.info?.role === 'master'),
        `${node} confirmed a promotion of ${subject} that it had not requested or seen`,
      );
    });
    sentinels.on(
      ['+slave-reconf-inprog', '+slave-reconf-done', '-slave-reconf-sent-timeout'],
      ({ event, node, subject }, { sentinel, master }) => {
        const [known, link] = [master.nodes.get(subject), sentinel.linkTo(subject)];
        const {
          master_host: host = '',
          master_port: port = 0,
          master_link_status: status,
        } = link.info?.replica ?? {};
        const isJustified = {
          '+slave-reconf-inprog': [master.selected, host].includes(sentinel.nodeAt(host, port)),
          '+slave-reconf-done': status === 'up',
          '-slave-reconf-sent-timeout': !finished.has(known),
        }[event];
        scope.assert(
          isJustified || !oneEntry.holds(link),
          `${node} logged ${event} for ${subject} without a reason`,
        );
        if (event !== '+slave-reconf-inprog') finished.add(known);
      },
    );
    sentinels.on('+failover-end-for-timeout', (_, { master }) => {
      for (const known of master.nodes.values()) finished.add(known);
    });
    sentinels.on('+failover-end', ({ node }, { master }) => {
      for (const known of master.nodes.values()) {
        if (known.role !== 'replica' || !oneEntry.holds(known.link)) continue;
        const isReady =
          known.node === master.selected ? !known.sdown.value : known.sdown.value || finished.has(known);
        scope.assert(isReady, `${node} ended the failover without waiting for ${known.node}`);
      }
    });
  },
});
