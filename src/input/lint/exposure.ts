/** Who reaches a node from outside of its project: by published ports, or on the host's own network. */
import { listensLocally } from '../../../models/acl/door.ts';
import { isLoopback } from '../../../models/network/address.ts';
import { HOST_NETWORK } from '../../../models/network/membership.ts';
import type { RedisNode, SentinelNode } from '../../domain/deployment/deployment.ts';
import type { RedisDraft, SentinelDraft } from '../../domain/deployment/draft.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { child, childText, itemsOf } from '../../util/parsing/yamlTree.ts';
import type { ComposeService } from '../compose/project.ts';
import type { Compose } from './site.ts';

type Exposure = 'everybody' | 'this-machine' | 'nobody';

/** The service whose ports are its own: that of its container, or the one whose network it uses. */
function publisherOf(compose: Compose, node: string): ComposeService | undefined {
  const place = compose.origins.get(node)?.place;
  const shared = compose.project.services.find(({ name }) => name === place?.sharesWith);
  return shared ?? place?.service;
}

/** On the network of the host, where every port is open without being published. */
export function isOnHost(compose: Compose, { node }: RedisDraft | SentinelDraft): boolean {
  return compose.origins.get(node.name)?.place.sharesWith === HOST_NETWORK;
}

export function exposureOf(compose: Compose | null, draft: RedisDraft | SentinelDraft): Exposure {
  const { node } = draft;
  const place = compose?.origins.get(node.name)?.place;
  if (place === undefined) return 'nobody';
  if (place.sharesWith === HOST_NETWORK) return listensLocally(node.config) ? 'this-machine' : 'everybody';
  const published = (publisherOf(compose!, node.name)?.ports ?? []).filter(({ target }) =>
    listensOn(node, target),
  );
  // Docker passes on what comes to the address of the container, never to its own 127.0.0.1.
  if (published.length === 0 || listensLocally(node.config)) return 'nobody';
  return published.every(({ address }) => address !== null && isLoopback(address))
    ? 'this-machine'
    : 'everybody';
}

/** Where the port is published. */
export function portAt(compose: Compose | null, { node }: RedisDraft | SentinelDraft): Position {
  const service = compose === null ? undefined : publisherOf(compose, node.name);
  const ports = itemsOf(child(service?.yaml, 'ports'));
  const own = ports.find((port) => Number(childText(port, 'target')) === node.config.port);
  const mode = child(service?.yaml, 'network_mode');
  return (childText(service?.yaml, 'network_mode') === 'host' ? mode : (own ?? mode))?.at ?? node.at;
}

/** Somebody has turned protected mode off, so that other machines get in: all that is known where no container says who reaches it. */
export function isUnlocked({ node, places }: RedisDraft | SentinelDraft): boolean {
  return places.get('protected-mode')?.words[1]?.text === 'no' && !listensLocally(node.config);
}

export function listensOn({ config }: RedisNode | SentinelNode, port: number): boolean {
  const encrypted = 'unmodelled' in config ? Number(config.unmodelled['tls-port'] ?? 0) : 0;
  return config.port === port || encrypted === port;
}
