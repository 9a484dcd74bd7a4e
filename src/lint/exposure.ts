/**
 * Determines whether a node is reachable from outside its Compose project, through published ports or host
 * networking.
 */

import { listensLocally } from '../../models/acl/remoteAccess.ts';
import { isLoopback } from '../../models/network/address.ts';
import { HOST_NETWORK } from '../../models/network/membership.ts';
import { listensOn } from '../../models/tls.ts';
import type { RedisDraft, SentinelDraft } from '../domain/deployment/deploymentDraft.ts';
import type { ComposeService } from '../input/compose/composeProject.ts';
import type { Position } from '../util/parsing/diagnostic.ts';
import { child, childText, itemsOf } from '../util/parsing/yamlTree.ts';
import type { ComposeContext } from './lintContext.ts';

type Exposure = 'everybody' | 'this-machine' | 'nobody';

/**
 * Returns the service that publishes a node's ports: its own, or the one whose network namespace it shares.
 */
function publisherOf(compose: ComposeContext, node: string): ComposeService | undefined {
  const container = compose.origins.get(node)?.instance;
  const shared = compose.project.services.find(({ name }) => name === container?.sharesWith);
  return shared ?? container?.service;
}

/** Whether a node uses host networking, where every port is open without being published. */
export function usesHostNetwork(compose: ComposeContext, { node }: RedisDraft | SentinelDraft): boolean {
  return compose.origins.get(node.name)?.instance.sharesWith === HOST_NETWORK;
}

export function exposureOf(compose: ComposeContext | null, draft: RedisDraft | SentinelDraft): Exposure {
  const { node } = draft;
  const container = compose?.origins.get(node.name)?.instance;
  if (container === undefined) return 'nobody';
  if (container.sharesWith === HOST_NETWORK)
    return listensLocally(node.config) ? 'this-machine' : 'everybody';
  const published = (publisherOf(compose!, node.name)?.ports ?? []).filter(({ target }) =>
    listensOn(node.config, target),
  );
  // Docker forwards published ports to the container's address, never to its 127.0.0.1.
  if (published.length === 0 || listensLocally(node.config)) return 'nobody';
  return published.every(({ address }) => address !== null && isLoopback(address))
    ? 'this-machine'
    : 'everybody';
}

/** Returns the position in the Compose file that exposes a node's port. */
export function publishedPortPosition(
  compose: ComposeContext | null,
  { node }: RedisDraft | SentinelDraft,
): Position {
  const service = compose === null ? undefined : publisherOf(compose, node.name);
  const ports = itemsOf(child(service?.yaml, 'ports'));
  const portEntry = ports.find((port) => Number(childText(port, 'target')) === node.config.port);
  const mode = child(service?.yaml, 'network_mode');
  return (childText(service?.yaml, 'network_mode') === 'host' ? mode : (portEntry ?? mode))?.at ?? node.at;
}

/**
 * Whether the config turns protected mode off and is not bound to loopback only. Without containers this is
 * the only sign that other machines can connect.
 */
export function isProtectedModeOff({ node, places }: RedisDraft | SentinelDraft): boolean {
  return places.get('protected-mode')?.words[1]?.text === 'no' && !listensLocally(node.config);
}
