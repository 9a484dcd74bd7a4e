import { serversOf } from '../lintContext.ts';
import { podOf } from '../podDetails.ts';
import type { StaticRule } from '../rule.ts';

export const noAntiAffinity: StaticRule = {
  id: 'no-anti-affinity',
  severity: 'warning',
  when: 'No required anti-affinity or topology spread keeps the pods of a workload on different Kubernetes nodes.',
  costs: 'The loss of one Kubernetes node can stop every copy, or most Sentinels.',
  fix: "Add a required podAntiAffinity on the pods' own labels, with topologyKey: kubernetes.io/hostname.",
  source: 'Kubernetes documentation, "Assigning Pods to Nodes"',
  notSimulated: 'needs-manual-recovery',
  find: (context) => {
    const nodes = [...context.groups.flatMap(serversOf), ...context.draft.sentinels];
    const workloads = new Set(nodes.flatMap((node) => podOf(context, node)?.workload ?? []));
    return [...workloads]
      .filter(({ pods, antiAffinity }) => pods.length > 1 && antiAffinity !== 'required')
      .filter(({ pods, pinning }) => pinning === undefined || pinning.hosts.length >= pods.length)
      .map(({ name, pods, antiAffinity, at }) => ({
        at,
        ...(context.draft.chart && { fix: 'Set replica.podAntiAffinityPreset: hard.' }),
        severity: antiAffinity === 'none' ? 'warning' : 'note',
        message: `${antiAffinity === 'none' ? `Nothing keeps the ${pods.length} pods of ${name} apart` : `The ${pods.length} pods of ${name} only prefer to be apart`}, so they may share a Kubernetes node and fail together.`,
        detail: `The simulations assume one node for each.`,
      }));
  },
};
