/** Property: `parallel-syncs` limits how many replicas are pointed to the new master at once (S-RECONF-3). */
import { RECONF_INPROG, RECONF_SENT, UPDATE_CONFIG } from '../../../models/sentinel/flags.ts';
import { defineProperty } from '../../definition/defineProperty.ts';
import { emittingSentinelOf, instancesOf } from '../../world/clusterQueries.ts';

export const parallelSyncs = defineProperty({
  name: 'parallel-syncs',
  statement: 'The leader reconfigures at most parallel-syncs replicas at a time.',
  assumptions: [
    'the end of a failover is exempt, because the leader then reconfigures all remaining replicas (S-RECONF-6) and switches only one master per timer tick (S-TIMER-8)',
    'lowering parallel-syncs with SENTINEL SET does not affect replicas already in progress',
  ],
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
