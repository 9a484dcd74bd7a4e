/** Builds the `sentinel monitor` line that hints suggest. */

import type { MonitoredMaster } from '../../../../models/sentinel/config.ts';
import { servicePortOf } from '../../../../models/tls.ts';
import { type Addressing, fixedAddressOf, machineOf } from '../addressResolution.ts';
import type { RedisNode, SentinelNode } from '../deployment.ts';
import { resolvesHostnamesOnce } from '../versions/versions.ts';

/**
 * Uses 127.0.0.1 for a master on the same machine, else its fixed address, else its hostname. `advice` is
 * the line, with `resolve-hostnames` if that is needed.
 */
export function suggestMonitorLine(
  { name: sentinel, config, server }: SentinelNode,
  { name, quorum }: Pick<MonitoredMaster, 'name' | 'quorum'>,
  master: RedisNode,
  addressing: Addressing,
): { readonly line: string; readonly advice: string } {
  const [own, other] = [sentinel, master.name].map((node) => machineOf(node, addressing.wiring));
  const address = own === other ? '127.0.0.1' : fixedAddressOf(other!, addressing);
  const line = `sentinel monitor ${name} ${address ?? master.name} ${servicePortOf(master.config)} ${quorum}`;
  const canResolve = address !== undefined || config.resolveHostnames || resolvesHostnamesOnce(server);
  return { line, advice: canResolve ? line : `${line}, with sentinel resolve-hostnames yes above it` };
}
