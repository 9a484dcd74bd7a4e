import { nodesOnSameMachine } from '../../domain/deployment/addressResolution.ts';
import { nameOf } from '../lintContext.ts';
import { podOf } from '../podDetails.ts';
import type { SimulatedHit, SimulatedRule } from '../rule.ts';

export const podAppointsItself: SimulatedRule = {
  id: 'pod-appoints-itself',
  severity: 'warning',
  when: 'A new pod starts as master although another pod is the master.',
  costs: 'Split brain. The writes to the second master are lost.',
  fix: 'Make the start script ask the Sentinels for the master. If none answers, let only pod 0 start as master, as in examples/kubernetes.',
  source: 'a run of the start scripts; sentinelRefreshInstanceInfo',
  find: (context) =>
    context.groups.flatMap((group): SimulatedHit[] => {
      const { master, replicas, monitors } = group;
      const own = podOf(context, master);
      const last = replicas.at(-1);
      if (own === undefined || last === undefined || monitors.length === 0) return [];
      // A master without replicas then refuses writes, so none are lost.
      const isFenced = last.node.config.minReplicasToWrite > 0;
      const inInit = context.draft.containerSetup!.containers.find(
        ({ name }) => name === own.pod.initContainers.at(-1),
      );
      const { at } = inInit ?? own.container;
      return [
        {
          at,
          message: `After a failover, a new ${own.pod.name} starts as a second master, although the Sentinels name another.`,
          fault: { outage: 'late-replacement', group },
          needsProof: true,
        },
        {
          at,
          severity: isFenced ? 'note' : 'warning',
          message: `If a new ${nameOf(last)} reaches no Sentinel, it starts as a second master${isFenced ? ', which refuses writes' : ''}.`,
          fix:
            context.draft.chart === undefined
              ? 'If no Sentinel answers, let only pod 0 start as master, and make the others exit so that they try again.'
              : 'Add min-replicas-to-write 1 under replica.configuration, so that such a master refuses writes.',
          fault: {
            outage: 'partitioned-start',
            group,
            nodes: nodesOnSameMachine(nameOf(last), context.draft.wiring).toSorted(),
          },
          needsProof: true,
        },
      ];
    }),
};
