/** Property: `parallel-syncs` limits how many replicas are pointed to the new master at once (S-RECONF-3). */
import { RECONF_INPROG, RECONF_SENT, UPDATE_CONFIG } from '../models/sentinel/flags.ts';
import { emittingSentinelOf, instancesOf } from './clusterQueries.ts';
import { Findings, type Property } from './property.ts';

export const parallelSyncs: Property = {
  name: 'parallel-syncs',
  statement: 'At most parallel-syncs replicas are being reconfigured at a time.',
  arena: 'always',
  assumptions: [
    'the last call at the end of a failover goes to all that are left (S-RECONF-6); a Sentinel that ends several at once switches one a tick (S-TIMER-8)',
    'who is told while it holds: a lower SENTINEL SET parallel-syncs takes nobody back',
  ],
  parameters: ['parallel-syncs'],
  formula: 'replicas told and not yet following ≤ parallel-syncs',
  witness: 'a replica was told to follow the new master',
  rules: ['S-RECONF-3', 'S-RECONF-5', 'S-RECONF-6'],
  holds: true,
  hears: ['+slave-reconf-sent', '+slave-reconf-inprog', '+set'],
  begin({ cluster }) {
    const findings = new Findings();
    let wasReconfigured = false;
    return {
      announced(simEvent) {
        if (simEvent.event === '+set') wasReconfigured = true;
        if (wasReconfigured && simEvent.event !== '+slave-reconf-sent') return;
        const emitter = emittingSentinelOf(cluster, simEvent);
        if (emitter === null) return;
        const { state, master } = emitter;
        // Skip a finished failover. It ends by sending REPLICAOF to all remaining replicas at once
        // (S-RECONF-6), and their flags stay set until the master switch, which may wait because only one
        // master is switched per tick (S-TIMER-8).
        if (master.failoverState === UPDATE_CONFIG) return;
        findings.witness();
        const inProgress = instancesOf(state, master.replicaIds).filter(
          ({ flags }) => (flags & (RECONF_SENT | RECONF_INPROG)) !== 0,
        );
        if (inProgress.length > master.parallelSyncs) {
          findings.violate(
            `${simEvent.node} reconfigures ${inProgress.length}, parallel-syncs ${master.parallelSyncs}`,
          );
        }
      },
      end: () => findings.verdict(),
    };
  },
};
