/** Converts a deployment to the `topology:` section of a scenario file. */

import { isIP } from 'node:net';
import { formatRedisConf, formatSentinelConf } from '../../domain/deployment/config/formatConf.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { type PlacementValue, placementValue } from '../../domain/deployment/hostGroups.ts';
import { proxiesValue } from '../../domain/haproxy/formatConfig.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import { stringifyWithMaps } from '../../util/text/jsonWithMaps.ts';
import { containersValue, serverValue } from '../topology/topologyContainers.ts';
import { scriptsValue } from '../topology/topologyScripts.ts';
import { wiringValue } from '../topology/topologyWiring.ts';

/**
 * Returns a function that maps equal line lists to the same array, so that YAML writes them once, with an
 * anchor.
 */
function createInterner(): (lines: readonly string[]) => readonly string[] {
  const known = new Map<string, readonly string[]>();
  return (lines) => {
    const key = lines.join('\n');
    if (!known.has(key)) known.set(key, lines);
    return known.get(key)!;
  };
}

export interface TopologyValue extends PlacementValue {
  readonly server?: string | Readonly<Record<string, string>>;
  readonly redis: Readonly<Record<string, readonly string[]>>;
  readonly sentinels: Readonly<Record<string, readonly string[]>>;
  readonly containers?: readonly unknown[];
  readonly keepsNames?: true;
  readonly isRandom?: true;
  readonly allow?: readonly string[];
  readonly proxies?: Readonly<Record<string, unknown>>;
  readonly wiring?: Readonly<Record<string, unknown>>;
}

export function topologyValue(deployment: Deployment): TopologyValue {
  const { redis, sentinels } = deployment;
  const intern = createInterner();
  const wiring = wiringValue(deployment);
  const containers = containersValue(deployment);
  const keepsNames = !deployment.containers || deployment.keepsNames === true;
  const server = serverValue(deployment);
  const aclFiles = [...redis, ...sentinels].flatMap(({ name, config }) =>
    config.aclFile ? [[name, config.aclFile]] : [],
  );
  return {
    ...(server === undefined ? {} : { server }),
    ...(aclFiles.length === 0 ? {} : { aclFiles: Object.fromEntries(aclFiles) }),
    redis: Object.fromEntries(redis.map((node) => [node.name, intern(formatRedisConf(node))])),
    sentinels: Object.fromEntries(sentinels.map((node) => [node.name, intern(formatSentinelConf(node))])),
    ...(containers === undefined ? {} : { containers }),
    ...(containers !== undefined && keepsNames ? { keepsNames } : {}),
    ...(deployment.isRandom && { isRandom: true }),
    ...placementValue(deployment),
    ...(wiring === undefined ? {} : { wiring }),
    ...(deployment.proxies === undefined ? {} : { proxies: proxiesValue(deployment.proxies) }),
    ...(deployment.allow === undefined ? {} : { allow: deployment.allow }),
    ...scriptsValue(deployment),
  };
}

/**
 * The scenario's deployment without the hostname aliases that no configuration, client or action uses. Docker
 * gives each container several.
 */
export function withoutUnusedAliases(scenario: Scenario, deployment = scenario.deployment): Deployment {
  const { clients, timeline, next } = scenario;
  const { redis, sentinels, aliases } = deployment;
  const nodes = new Set([...redis, ...sentinels].map(({ name }) => name));
  const configs = [scenario.deployment, next?.deployment ?? deployment].flatMap((each) =>
    [...each.redis, ...each.sentinels].map(({ config }) => config),
  );
  const tokens = new Set(
    stringifyWithMaps([configs, clients, timeline, deployment.proxies]).match(/[\w.-]+/g),
  );
  const needed = [...aliases].filter(
    ([alias, node]) => nodes.has(node) && (isIP(alias) !== 0 || tokens.has(alias)),
  );
  return { ...deployment, aliases: new Map(needed) };
}
