/** The order in which containers get their addresses, and what a node learns of them as it starts. */

import { bitsOf } from '../../../models/random.ts';
import type { RedisDisk } from '../../../models/redis/index.ts';
import type { SentinelDisk } from '../../../models/sentinel/index.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { addressPoolsOf, chosenAddressesOf } from '../../domain/deployment/placement.ts';
import { resolvesHostnamesOnce } from '../../domain/deployment/versions/versions.ts';
import type { World } from '../../engine/world.ts';
import type { WorldPlan } from '../../engine/worldPlan.ts';
import { sentinelConfig } from './sentinelConfig.ts';

interface RunningDeployment {
  readonly world: World;
  readonly scenario: { readonly deployment: Deployment };
}

function shuffled(names: readonly string[], seed: number, concern: string): string[] {
  return names.toSorted((a, b) => bitsOf(seed, `${a}/${concern}`) - bitsOf(seed, `${b}/${concern}`));
}

export function addressPlanOf(
  deployment: Deployment,
  machineOf: ReadonlyMap<string, number>,
  seed: number,
): Pick<WorldPlan, 'addressPools' | 'fixedAddresses'> {
  if (!deployment.containers || deployment.keepsNames || deployment.kubernetes) return {};
  const addressPools = addressPoolsOf(deployment).map((order) => [
    ...new Set(
      order.flatMap((nodes) => shuffled(nodes, seed, 'first-start')).map((node) => machineOf.get(node)!),
    ),
  ]);
  const fixed = [...chosenAddressesOf(deployment).keys()];
  return { addressPools, fixedAddresses: fixed.flatMap((node) => machineOf.get(node) ?? []) };
}

/** Containers that start together race for the free addresses. */
export function inStartOrder({ world, scenario }: RunningDeployment, names: readonly string[]): string[] {
  const racing = addressPoolsOf(scenario.deployment)
    .flat(2)
    .filter((name) => names.includes(name));
  return [...new Set([...shuffled(racing, world.plan.seed, `start/${world.nowUs}`), ...names])];
}

/**
 * Stands in for the lookups of a node that starts without its container's command: an entry point announces the
 * container's address, and a Sentinel before 6.2 resolves the hostnames of a file that it could not rewrite.
 */
export function repeatLookups({ world: { plan, state }, scenario }: RunningDeployment, name: string): void {
  if (!state.containerNetwork?.leases.length) return;
  const { redis, sentinels } = scenario.deployment;
  const node = [...redis, ...sentinels].find((each) => each.name === name);
  const process = state.processes.find((each) => each.name === name);
  if (process?.status !== 'booting') return;
  const [first, now] = [plan, state].map(({ machines }) => machines[process.machine]!.address);
  if (node?.kind === 'redis' && node.config.replicaAnnounceIp === first) {
    const disk = process.disk as RedisDisk;
    disk.config = { ...(disk.config ?? node.config), replicaAnnounceIp: now! };
  } else if (
    node?.kind === 'sentinel' &&
    node.configFile !== 'writable' &&
    resolvesHostnamesOnce(node.server)
  )
    (process.disk as SentinelDisk).saved = sentinelConfig(node, state.names);
}
