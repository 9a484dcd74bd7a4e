/** What an operation does to the files of a node that is down. The supervisor does it for a node with a start script. */

import type { RedisDisk, RedisSpec } from '../../../models/redis/index.ts';
import type { SentinelDisk, SentinelSpec } from '../../../models/sentinel/index.ts';
import { applyConfigChanges, type ServerConfig } from '../../domain/deployment/config/configChanges.ts';
import type { ComposeLifecycle, Deployment } from '../../domain/deployment/deployment.ts';
import type { Cluster } from './cluster.ts';
import { markReplaced } from './currentDeployment.ts';
import { processOf } from './nodeRoles.ts';
import { supervisorOf } from './platform.ts';

const nodeIn = ({ redis, sentinels }: Deployment, node: string) =>
  [...redis, ...sentinels].find(({ name }) => name === node);

export const lifecycleIn = (deployment: Deployment, node: string): ComposeLifecycle =>
  nodeIn(deployment, node)?.lifecycle ?? {};

const diskOf = (cluster: Cluster, node: string) => processOf(cluster, node).disk as RedisDisk | SentinelDisk;

/** The config that a node has saved, or that a script has started it with. */
export function savedConfigOf(cluster: Cluster, node: string): ServerConfig | null {
  const disk = diskOf(cluster, node);
  return 'saved' in disk ? disk.saved : disk.config;
}

function setSavedConfig(cluster: Cluster, node: string, config: ServerConfig | null): void {
  const disk = diskOf(cluster, node);
  Object.assign(disk, 'saved' in disk ? { saved: config } : { config });
}

export const revertConfig = (cluster: Cluster, node: string): void => setSavedConfig(cluster, node, null);

export function removeContainer(
  cluster: Cluster,
  node: string,
  { losesConfig, losesData }: ComposeLifecycle,
): void {
  if (nodeIn(cluster.scenario.deployment, node) === undefined) return;
  const disk = diskOf(cluster, node);
  const data = 'rdb' in disk && (losesData ? { rdb: null, aof: null } : { rdb: disk.rdb, aof: disk.aof });
  if (!supervisorOf(cluster.world)?.remove(node) && losesConfig) revertConfig(cluster, node);
  Object.assign(disk, data);
}

export function replaceNode(cluster: Cluster, node: string): void {
  const { world, scenario, processByName } = cluster;
  if (nodeIn(scenario.deployment, node) === undefined) return;
  const replacement = scenario.next?.replacements[node] ?? {};
  if (supervisorOf(world)?.replace(node, replacement)) return;
  markReplaced(world, [node]);
  const { spec, nextSpec = spec } = world.plan.programs[processByName.get(node)!]!;
  const [before, after] = [spec, nextSpec].map((each) => (each as RedisSpec | SentinelSpec).config);
  const saved = replacement.losesConfig ? null : savedConfigOf(cluster, node);
  // The file is as it was, so the changes are on the command line, which overrides it.
  setSavedConfig(cluster, node, saved && applyConfigChanges(saved, before!, after!));
  const disk = diskOf(cluster, node);
  if ('rdb' in disk && replacement.losesData) disk.rdb = disk.aof = null;
}
