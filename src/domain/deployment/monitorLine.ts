/** The line by which a Sentinel finds a master, for advice. */
import type { MonitoredMaster } from '../../../models/sentinel/config.ts';
import type { RedisNode, SentinelNode } from './deployment.ts';
import { resolvesOnce } from './versions.ts';
import { addressOf, machineOf, type Whereabouts } from './whereabouts.ts';

/** Neighbours find each other at 127.0.0.1; a name will do where the Sentinel looks names up. */
export function monitorLine(
  { name: sentinel, config, server }: SentinelNode,
  { name, quorum }: Pick<MonitoredMaster, 'name' | 'quorum'>,
  master: RedisNode,
  known: Whereabouts,
): string {
  const [own, other] = [sentinel, master.name].map((node) => machineOf(node, known.wiring));
  const address = own === other ? '127.0.0.1' : addressOf(other!, known);
  const line = `sentinel monitor ${name} ${address ?? master.name} ${master.config.port} ${quorum}`;
  const isEnough = address !== undefined || config.resolveHostnames || resolvesOnce(server);
  return isEnough ? line : `${line}, and above it: sentinel resolve-hostnames yes`;
}
