import type { ConfLine } from '../../../domain/deployment/confFile.ts';
import type { RedisDraft, SentinelDraft } from '../../../domain/deployment/deploymentDraft.ts';
import { formatList } from '../../../util/text/format.ts';
import { directivePosition, nameOf, type ReplicationGroup } from '../lintContext.ts';
import type { SimulatedRule } from '../rule.ts';

function isSet(line: ConfLine | undefined, value: string): boolean {
  return (line?.words[1]?.text.toLowerCase() ?? '') === value;
}

function speaksTls({ places }: RedisDraft | SentinelDraft): boolean {
  return isSet(places.get('tls-replication'), 'yes');
}

/** Whether a server's port uses TLS. */
function isEncrypted({ node: { config }, places }: RedisDraft, port: number): boolean {
  if (!places.has('tls-port')) return false;
  return isSet(places.get('port'), '0') || port === Number(config.unmodelled['tls-port']);
}

/** Returns the Sentinels and replicas whose TLS setting does not match the master port they connect to. */
function findTlsMismatches({ master, replicas, monitors }: ReplicationGroup) {
  const isWrong = (caller: RedisDraft | SentinelDraft, port: number) =>
    speaksTls(caller) !== isEncrypted(master, port);
  const mismatchedSentinels = monitors.filter((each) => isWrong(each.sentinel, each.master.port));
  return {
    mismatchedSentinels: mismatchedSentinels.map(({ sentinel }) => sentinel),
    mismatchedReplicas: replicas.filter((replica) =>
      isWrong(replica, replica.node.config.replicaof?.port ?? 0),
    ),
  };
}

export const tlsOneSided: SimulatedRule = {
  id: 'tls-one-sided',
  severity: 'error',
  when: 'Of a master and those who call it, one side speaks TLS, and the other does not.',
  costs: 'Sentinels take a healthy master for dead and promote nobody; replicas get no data.',
  fix: 'tls-replication yes, with certificates, on all servers and Sentinels.',
  source: 'instanceLinkNegotiateTLS',
  find: ({ groups }) =>
    groups.flatMap((group) => {
      const { master, replicas, monitors } = group;
      const { mismatchedSentinels, mismatchedReplicas } = findTlsMismatches(group);
      const all = [...mismatchedReplicas, ...mismatchedSentinels];
      if (all.length === 0) return [];
      const [withTls, withoutTls] = [all.filter(speaksTls), all.filter((each) => !speaksTls(each))];
      const affectsAllSentinels =
        mismatchedSentinels.length > 0 && mismatchedSentinels.length === monitors.length;
      const preventsFailover =
        affectsAllSentinels ||
        (mismatchedReplicas.length > 0 && mismatchedReplicas.length === replicas.length);
      const effect = affectsAllSentinels
        ? 'its Sentinels take it for dead, and nobody takes over'
        : mismatchedSentinels.length > 0
          ? `${formatList(mismatchedSentinels.map(nameOf))} ${mismatchedSentinels.length === 1 ? 'takes' : 'take'} it for dead`
          : 'no data reaches them';
      const does = (names: readonly unknown[]) => (names.length === 1 ? 'does' : 'do');
      const cause =
        withoutTls.length > 0
          ? `${nameOf(master)} answers with TLS only, and ${formatList(withoutTls.map(nameOf))} ${does(withoutTls)} not speak it`
          : `${formatList(withTls.map(nameOf))} ${withTls.length === 1 ? 'speaks' : 'speak'} TLS only, and ${nameOf(master)} does not`;
      return [
        {
          at: directivePosition(master, 'tls-port'),
          severity: preventsFailover ? 'error' : 'warning',
          message: `${cause}: ${effect}.`,
          fault: { outage: 'no-failover', group, unusableNodes: all.map(nameOf) },
        },
      ];
    }),
};
