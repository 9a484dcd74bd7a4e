/** Changes the files of a node that is down. If the node has a start script, its supervisor keeps the files. */

import type { RedisDisk } from '../../../models/redis/index.ts';
import type { SentinelDisk } from '../../../models/sentinel/index.ts';
import {
  type AnyConfig,
  applyConfigChanges,
  changedSettings,
} from '../../domain/deployment/config/configChanges.ts';
import { withSavedLogin } from '../../domain/deployment/config/savedLogin.ts';
import type { ComposeLifecycle, Deployment } from '../../domain/deployment/deployment.ts';
import { nodeIn } from '../../domain/deployment/deployment.ts';
import { chosenAddressesOf } from '../../domain/deployment/placement.ts';
import type { Replacement } from '../../domain/scenario/nextVersion.ts';
import { platformOf } from '../../domain/scenario/operations.ts';
import { reconnect } from '../../engine/containerNetwork.ts';
import type { Cluster } from './cluster.ts';
import { configVersionsOf, markReplaced } from './currentDeployment.ts';
import { processOf } from './nodeRoles.ts';
import { supervisorOf } from './platform.ts';

export const lifecycleIn = (deployment: Deployment, node: string): ComposeLifecycle =>
  nodeIn(deployment, node)?.lifecycle ?? {};

const diskOf = (cluster: Cluster, node: string) => processOf(cluster, node).disk as RedisDisk | SentinelDisk;

/** The config that a node has saved, or that a script has started it with. */
export function savedConfigOf(cluster: Cluster, node: string): AnyConfig | null {
  const disk = diskOf(cluster, node);
  return 'saved' in disk ? disk.saved : disk.config;
}

function setSavedConfig(cluster: Cluster, node: string, config: AnyConfig | null): void {
  const disk = diskOf(cluster, node);
  if ('saved' in disk) disk.saved = config as SentinelDisk['saved'];
  else disk.config = config as RedisDisk['config'];
}

/** An ACL file is taken to be lost together with the config file. */
export function revertConfig(cluster: Cluster, node: string): void {
  setSavedConfig(cluster, node, null);
  diskOf(cluster, node).users = undefined;
}

export function removeContainer(
  cluster: Cluster,
  node: string,
  { losesConfig, losesData }: ComposeLifecycle,
): void {
  if (nodeIn(cluster.scenario.deployment, node) === undefined) return;
  const disk = diskOf(cluster, node);
  const { rdb, aof } = 'rdb' in disk && !losesData ? disk : { rdb: null, aof: null };
  const isScripted = supervisorOf(cluster.world)?.remove(node);
  if (!isScripted && losesConfig) revertConfig(cluster, node);
  if (!('rdb' in disk)) return;
  // `losesData` alone decides on the data files, even if the supervisor has just cleared them.
  disk.rdb = rdb;
  disk.aof = aof;
}

/** Gives a node the files that it has before its first start. */
export function emptyNode(cluster: Cluster, node: string): void {
  if (nodeIn(cluster.scenario.deployment, node) === undefined) return;
  supervisorOf(cluster.world)?.empty(node);
  revertConfig(cluster, node);
  const disk = diskOf(cluster, node);
  if ('rdb' in disk) disk.rdb = disk.aof = null;
}

/** A container takes the fixed address of its next version when it starts. */
function readdress(cluster: Cluster, node: string): void {
  const { world, scenario } = cluster;
  const address = scenario.next && chosenAddressesOf(scenario.next.deployment).get(node);
  if (
    !address ||
    !world.state.containerNetwork ||
    address === chosenAddressesOf(scenario.deployment).get(node)
  )
    return;
  const { machine } = processOf(cluster, node);
  const first = world.plan.machines[machine]!;
  const aliases = [...world.plan.aliases].flatMap(([alias, target]) =>
    target === first.address ? alias : [],
  );
  reconnect(world, machine, { names: [first.name, ...aliases], address });
}

export function replaceNode(cluster: Cluster, node: string): void {
  const { world, scenario, processByName } = cluster;
  const own = nodeIn(scenario.deployment, node);
  if (own === undefined) return;
  const replacement: Replacement =
    (scenario.next ? scenario.next.replacements[node] : own.lifecycle?.onDeploy) ?? {};
  const [before, after] = configVersionsOf(world.plan.programs[processByName.get(node)!]!);
  readdress(cluster, node);
  if (replacement.editsSavedConfig)
    setSavedConfig(cluster, node, applyConfigChanges(savedConfigOf(cluster, node) ?? before, before, after));
  if (supervisorOf(world)?.replace(node, replacement)) return;
  markReplaced(world, [node]);
  if (replacement.losesConfig || changedSettings(before, after).includes('users'))
    diskOf(cluster, node).users = undefined;
  const saved = replacement.losesConfig ? null : savedConfigOf(cluster, node);
  // A recreated container keeps its writable config file, so the new settings can only come from its command line.
  // They override the saved ones, except for the login.
  const isOnCommandLine =
    platformOf(scenario.deployment) === 'containers' &&
    !replacement.keepsContainer &&
    own.configFile === 'writable';
  const kept = saved && isOnCommandLine ? withSavedLogin(saved, before, after, own.server) : saved;
  setSavedConfig(cluster, node, kept && applyConfigChanges(kept, before, after));
  const disk = diskOf(cluster, node);
  if ('rdb' in disk && replacement.losesData) disk.rdb = disk.aof = null;
}
