import { type RedisDraft, redisAt, type SentinelDraft } from '../../../domain/deployment/draft.ts';
import { nodesBeside } from '../../../domain/deployment/whereabouts.ts';
import type { Position } from '../../../util/parsing/diagnostic.ts';
import { child } from '../../../util/parsing/yamlTree.ts';
import { list } from '../../../util/text/numbers.ts';
import { listensOn } from '../exposure.ts';
import { about } from '../reading.ts';
import type { Hit, PlayedHit, PlayedRule } from '../rule.ts';
import { toldTo } from '../services.ts';
import { type LintContext, lineOf, nameOf } from '../site.ts';
import { missing } from '../starting.ts';

/** Ports that people give to servers and Sentinels: others may be those of another program in the container. */
const USUAL = /^[12]?63\d\d$|^70\d\d$/;

function publishedInVain({ compose, draft }: LintContext): readonly Hit[] {
  const nodes = [...draft.redis, ...draft.sentinels];
  const services = new Map(
    nodes.flatMap((each) => {
      const origin = compose?.origins.get(nameOf(each));
      const isAlone = origin !== undefined && origin.place.sharesWith === null;
      return isAlone ? [[origin.place.service, each] as const] : [];
    }),
  );
  return [...services].flatMap(([service, first]) => {
    const beside = nodes.filter((each) => nodesBeside(nameOf(first), draft.wiring).includes(nameOf(each)));
    if (beside.some((each) => draft.unread?.includes(nameOf(each)))) return [];
    const deaf = service.ports.find(
      ({ target }) => USUAL.test(String(target)) && !beside.some(({ node }) => listensOn(node, target)),
    );
    if (deaf === undefined) return [];
    const ports = list(beside.map(({ node }) => String(node.config.port)));
    const message = `${service.name} publishes its port ${deaf.target}, where nothing listens: it listens on ${ports}.`;
    return [{ at: child(service.yaml, 'ports')?.at ?? service.at, message }];
  });
}

interface Asked {
  readonly who: string;
  readonly node: RedisDraft | SentinelDraft | undefined;
  readonly host: string;
  readonly port: number | null;
  readonly at: Position;
}

/** Whom applications, Sentinels and replicas ask, and at which port. */
function askedIn(site: LintContext): readonly Asked[] {
  const { draft, watches } = site;
  const nodes = [...draft.redis, ...draft.sentinels];
  const named = (name: string | undefined) => nodes.find((each) => nameOf(each) === name);
  return [
    ...watches.flatMap(({ watchers }) =>
      watchers.map(({ sentinel, master: { host, port }, at }) => {
        const who = nameOf(sentinel);
        return { who, host, port, at, node: redisAt(draft, { host, port }, who) };
      }),
    ),
    ...draft.redis.flatMap((replica) => {
      const { replicaof } = replica.node.config;
      const who = nameOf(replica);
      return replicaof === null
        ? []
        : [{ who, ...replicaof, at: lineOf(replica, 'replicaof'), node: redisAt(draft, replicaof, who) }];
    }),
    ...toldTo(site).map(({ service, nodes: [name, ...others], host, port, at }) => ({
      ...{ who: service.name, host, port, at },
      node: others.length === 0 ? named(name) : undefined,
    })),
  ];
}

/** Containers reach each other at the ports that servers listen on; those of the host are for others. */
function usedWithin(site: LintContext): readonly PlayedHit[] {
  const wrong = askedIn(site).find(({ node, host, port }) => {
    const place = node === undefined ? undefined : site.compose?.origins.get(nameOf(node))?.place;
    const isOfHost = place?.service.ports.some(
      ({ published, target }) => published === port && target !== port,
    );
    return port !== null && place?.names.includes(host) && isOfHost && !listensOn(node!.node, port);
  });
  if (wrong === undefined) return [];
  const { who, host, port, at, node } = wrong;
  const message = `${who} asks ${host} at port ${port}, which is one of the host: within the network it listens on ${node!.node.config.port}.`;
  const isNode = [...site.draft.redis, ...site.draft.sentinels].some((each) => nameOf(each) === who);
  return [{ at, message, fault: isNode ? missing(site, [who]) : null }];
}

export const publishedPortMismatch: PlayedRule = {
  id: 'published-port-mismatch',
  severity: 'warning',
  when: 'A port of a container is published on which no server of it listens, or one of the host is used within the network.',
  costs: 'Nobody reaches the server there.',
  mend: 'Publish the port that the server listens on, and use that one within the network.',
  source: 'Compose specification, `ports`',
  find: (site) => [...about(publishedInVain(site), null), ...usedWithin(site)],
};
