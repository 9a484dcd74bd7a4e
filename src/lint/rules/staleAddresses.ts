import { savedAddressesOutdated } from '../../domain/causes/sentinelCauses.ts';
import { HOSTNAME_CAVEAT, POD_ADDRESS_ADVICE } from '../../domain/deployment/addressAdvice.ts';
import type { RedisDraft, SentinelDraft } from '../../domain/deployment/deploymentDraft.ts';
import type { Workload } from '../../domain/deployment/platforms/kubernetes.ts';
import { directivePosition, type LintContext, nameOf, type ReplicationGroup } from '../lintContext.ts';
import { podConfigFile, podOf } from '../podDetails.ts';
import type { Hit, StaticRule } from '../rule.ts';

/** Whether the others know a node by its pod's IP address, which a replacement does not keep. */
function isKnownByPodAddress(context: LintContext, draft: RedisDraft | SentinelDraft): boolean {
  const { node } = draft;
  const announced = node.kind === 'redis' ? node.config.replicaAnnounceIp : node.config.announceIp;
  return (
    podOf(context, draft) !== undefined &&
    (!announced || announced === context.draft.addresses.get(node.name))
  );
}

/** Every fix needs pods with stable names. */
const fixOpening = ({ kind }: Workload) => (kind === 'StatefulSet' ? 'Set' : 'Use a StatefulSet, and set');

function findStaleReplicas(context: LintContext, { replicas, monitors }: ReplicationGroup): readonly Hit[] {
  const first = replicas.find((replica) => isKnownByPodAddress(context, replica));
  if (first === undefined || monitors.length === 0) return [];
  const { workload } = podOf(context, first)!;
  return [
    {
      at: directivePosition(first, 'replica-announce-ip', 'replicaof'),
      message: `The Sentinels know ${nameOf(first)} by its pod's IP address.`,
      detail: `Each replaced pod leaves a dead replica in their lists. If all servers are replaced at once, they may know no live one.`,
      fix:
        context.draft.chart !== undefined
          ? `${POD_ADDRESS_ADVICE} Or set useHostnames: true, ${HOSTNAME_CAVEAT}.`
          : `${workload.kind === 'StatefulSet' ? '' : 'Use a StatefulSet. '}${POD_ADDRESS_ADVICE}`,
    },
  ];
}

/** A Sentinel replaces an entry that has the same id or the same address. One that changes both adds an entry. */
function findStaleSentinels(context: LintContext, { monitors }: ReplicationGroup): readonly Hit[] {
  const first = monitors
    .map(({ sentinel }) => sentinel)
    .find(
      (each) =>
        isKnownByPodAddress(context, each) &&
        each.node.config.myId === '' &&
        podConfigFile(context, each)?.kind !== 'persistent',
    );
  if (first === undefined || monitors.length < 2 || first.node.configFile === 'read-only') return [];
  const { workload } = podOf(context, first)!;
  return [
    {
      at: directivePosition(first, 'announce-ip'),
      message: `A replaced pod of ${workload.name} has a Sentinel with a new address and a new ID.`,
      detail: `The others keep counting the old one, so a majority gets harder to reach with each replacement.`,
      fix: `${fixOpening(workload)} sentinel myid to the SHA-1 of the pod's name.`,
    },
  ];
}

export const staleAddresses: StaticRule = {
  id: 'stale-addresses',
  outcome: 'writes-stop',
  severity: 'warning',
  when: "Servers or Sentinels are known by their pods' IP addresses.",
  costs: 'Replaced pods stay in the lists of the Sentinels, until no failover is possible.',
  fix: `${POD_ADDRESS_ADVICE} Give each Sentinel a fixed ID.`,
  leadsTo: savedAddressesOutdated,
  source:
    'sentinelProcessHelloMessage, sentinelRefreshInstanceInfo; Kubernetes documentation, "StatefulSets"',
  notSimulated: 'needs-manual-recovery',
  find: (context) =>
    context.groups.flatMap((group) => [
      ...findStaleReplicas(context, group),
      ...findStaleSentinels(context, group),
    ]),
};
