/**
 * Applies the REPLICAOF commands that scripts send to running servers, such as `redis-cli -h r2 replicaof r1
 * 6379`.
 */

import type { ReplicaofCommand } from '../../containers/container.ts';
import type { RedisDraft } from '../../domain/deployment/deploymentDraft.ts';
import type { PlacedNode } from './networkWiring.ts';
import type { ServiceInstance } from './serviceInstances.ts';

/** A REPLICAOF command and the container that sends it. */
export interface SentReplicaof extends ReplicaofCommand {
  readonly from: ServiceInstance;
}

const LOCAL_HOSTS = ['', 'localhost', '127.0.0.1'];

function isTarget({ node, port, instance }: PlacedNode, command: SentReplicaof, name: string): boolean {
  const { from, host } = command;
  if (node !== name || port !== command.port) return false;
  if (LOCAL_HOSTS.includes(host)) return instance === from;
  return instance.names.includes(from.service.links.get(host) ?? host);
}

/** Returns the servers with the last REPLICAOF command sent to each applied to its configuration. */
export function applyReplicaofCommands(
  redis: readonly RedisDraft[],
  placed: readonly PlacedNode[],
  commands: readonly SentReplicaof[],
): readonly RedisDraft[] {
  if (commands.length === 0) return redis;
  return redis.map((draft) => {
    const { node } = draft;
    const placement = placed.find((each) => each.node === node.name)!;
    const last = commands.findLast((command) => isTarget(placement, command, node.name));
    if (last === undefined) return draft;
    const config = { ...node.config, replicaof: last.master };
    // A restart reruns only the container's own script, so a command from another container is not repeated
    // when the server restarts.
    const told = last.from === placement.instance ? 'at-each-start' : 'once';
    return { ...draft, node: { ...node, config, told } };
  });
}
