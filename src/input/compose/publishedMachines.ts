/**
 * The containers of one host that are on a bridge network, in a cluster with one Compose project for each host. With
 * a published port and an announced address, such a node acts like one on the host's network.
 */

import { isLoopback } from '../../../models/network/address.ts';
import { addNotChecked } from '../../domain/deployment/coverage.ts';
import type { NodeDraft } from '../../domain/deployment/deploymentDraft.ts';
import type { Problems } from '../../util/parsing/problems.ts';
import type { ComposeDeployment, NodeOrigin } from './readNodes.ts';
import { HOST_NETWORK } from './serviceInstances.ts';
import { hostnamesOf } from './unrelatedServices.ts';

export const isBridged = ({ instance }: NodeOrigin): boolean => instance.sharesWith !== HOST_NETWORK;

export const hasBridgedNodes = ({ nodes }: ComposeDeployment): boolean =>
  [...nodes.origins.values()].some(isBridged);

export function mastersOf({ node }: NodeDraft): readonly { readonly host: string; readonly port: number }[] {
  return node.kind === 'sentinel'
    ? node.config.masters
    : node.config.replicaof
      ? [node.config.replicaof]
      : [];
}

/** False for a project that is a cluster by itself, or that names its master as only its own containers can. */
export function mayBeOneHost({ nodes: { redis, sentinels, origins } }: ComposeDeployment): boolean {
  const local = [...origins.values()].flatMap(({ instance }) => hostnamesOf(instance));
  const masters = [...redis, ...sentinels].flatMap(mastersOf);
  return !(redis.length > 1 && sentinels.length > 1) && !masters.some(({ host }) => local.includes(host));
}

function publishedPortOf({ node }: NodeDraft, { instance }: NodeOrigin): number | null {
  const isPublic = (address: string | null): boolean => address === null || !isLoopback(address);
  return (
    instance.service.ports.find(({ target, address }) => target === node.config.port && isPublic(address))
      ?.published ?? null
  );
}

/** Why other hosts cannot reach the node as they would on the host's network. Null if they can. */
function obstacleOf(draft: NodeDraft, port: number | null): string | null {
  const { node } = draft;
  const announcedPort = node.kind === 'redis' ? node.config.replicaAnnouncePort : node.config.announcePort;
  if (port === null) return 'publishes no fixed port that other hosts can reach';
  if ((announcedPort || node.config.port) !== port) return `does not announce its published port ${port}`;
  if (mastersOf(draft).some(({ host }) => isLoopback(host)))
    return 'names its master by a loopback address, which stays in its container';
  // A master sees a replica under the address of its host, but a Sentinel announces that of its container.
  return node.kind === 'sentinel' && !node.config.announceIp
    ? 'lacks sentinel announce-ip, so other hosts cannot reach it'
    : null;
}

/** The node as the other hosts see it. */
export function onPublishedPort(draft: NodeDraft, origin: NodeOrigin, problems: Problems): NodeDraft {
  if (!isBridged(origin)) return draft;
  const { node, places } = draft;
  const port = publishedPortOf(draft, origin);
  const obstacle = obstacleOf(draft, port);
  if (obstacle !== null)
    addNotChecked(
      problems,
      node.at,
      'nat',
      `${node.name} ${obstacle}, but is simulated as if it had network_mode: host`,
    );
  return {
    node: { ...node, config: { ...node.config, port: port ?? node.config.port } },
    places,
  } as NodeDraft;
}
