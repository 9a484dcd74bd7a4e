import type { ConfLine } from '../../../domain/deployment/confFile.ts';
import type { RedisDraft, SentinelDraft } from '../../../domain/deployment/draft.ts';
import { list } from '../../../util/text/numbers.ts';
import type { PlayedRule } from '../rule.ts';
import { type Group, lineOf, nameOf } from '../site.ts';

function isSet(line: ConfLine | undefined, value: string): boolean {
  return (line?.words[1]?.text.toLowerCase() ?? '') === value;
}

function speaksTls({ places }: RedisDraft | SentinelDraft): boolean {
  return isSet(places.get('tls-replication'), 'yes');
}

/** Whether a port of a server is encrypted. */
function isEncrypted({ node: { config }, places }: RedisDraft, port: number): boolean {
  if (!places.has('tls-port')) return false;
  return isSet(places.get('port'), '0') || port === Number(config.unmodelled['tls-port']);
}

/** Those who speak another language than the port of the master that they call. */
function misunderstoodBy({ master, replicas, watchers }: Group) {
  const isWrong = (caller: RedisDraft | SentinelDraft, port: number) =>
    speaksTls(caller) !== isEncrypted(master, port);
  const deaf = watchers.filter((each) => isWrong(each.sentinel, each.master.port));
  return {
    deaf: deaf.map(({ sentinel }) => sentinel),
    cutOff: replicas.filter((replica) => isWrong(replica, replica.node.config.replicaof?.port ?? 0)),
  };
}

export const tlsOneSided: PlayedRule = {
  id: 'tls-one-sided',
  severity: 'error',
  when: 'Of a master and those who call it, one side speaks TLS, and the other does not.',
  costs: 'Sentinels take a healthy master for dead and promote nobody; replicas get no data.',
  mend: 'tls-replication yes, with certificates, on all servers and Sentinels.',
  source: 'instanceLinkNegotiateTLS',
  find: ({ groups }) =>
    groups.flatMap((group) => {
      const { master, replicas, watchers } = group;
      const { deaf, cutOff } = misunderstoodBy(group);
      const all = [...cutOff, ...deaf];
      if (all.length === 0) return [];
      const [speaking, plain] = [all.filter(speaksTls), all.filter((each) => !speaksTls(each))];
      const areAllDeaf = deaf.length > 0 && deaf.length === watchers.length;
      const isDecisive = areAllDeaf || (cutOff.length > 0 && cutOff.length === replicas.length);
      const then = areAllDeaf
        ? 'its Sentinels take it for dead, and nobody takes over'
        : deaf.length > 0
          ? `${list(deaf.map(nameOf))} ${deaf.length === 1 ? 'takes' : 'take'} it for dead`
          : 'no data reaches them';
      const does = (names: readonly unknown[]) => (names.length === 1 ? 'does' : 'do');
      const who =
        plain.length > 0
          ? `${nameOf(master)} answers with TLS only, and ${list(plain.map(nameOf))} ${does(plain)} not speak it`
          : `${list(speaking.map(nameOf))} ${speaking.length === 1 ? 'speaks' : 'speak'} TLS only, and ${nameOf(master)} does not`;
      return [
        {
          at: lineOf(master, 'tls-port'),
          severity: isDecisive ? 'error' : 'warning',
          message: `${who}: ${then}.`,
          fault: { outage: 'no-failover', group, useless: all.map(nameOf) },
        },
      ];
    }),
};
