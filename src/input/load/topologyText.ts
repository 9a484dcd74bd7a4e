/** A deployment as the `topology:` of a scenario file. */
import { isIP } from 'node:net';
import { redisLines, sentinelLines } from '../../domain/deployment/confLines.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import { plainText } from '../../util/text/plainText.ts';
import { containersValue } from './containers.ts';
import { wiringValue } from './wiring.ts';

/** The same lines are the same list, which YAML writes once, with an anchor. */
function sharing(): (lines: readonly string[]) => readonly string[] {
  const known = new Map<string, readonly string[]>();
  return (lines) => {
    const key = lines.join('\n');
    if (!known.has(key)) known.set(key, lines);
    return known.get(key)!;
  };
}

export interface TopologyValue {
  readonly redis: Readonly<Record<string, readonly string[]>>;
  readonly sentinels: Readonly<Record<string, readonly string[]>>;
  readonly containers?: readonly unknown[];
  readonly keepsNames?: true;
  readonly boxes?: Readonly<Record<string, readonly string[]>>;
  readonly wiring?: Readonly<Record<string, unknown>>;
}

export function topologyValue(deployment: Deployment): TopologyValue {
  const { redis, sentinels, boxes } = deployment;
  const shared = sharing();
  const wiring = wiringValue(deployment);
  const containers = containersValue(deployment);
  const keepsNames = !deployment.containers || deployment.keepsNames === true;
  return {
    redis: Object.fromEntries(redis.map((node) => [node.name, shared(redisLines(node))])),
    sentinels: Object.fromEntries(sentinels.map((node) => [node.name, shared(sentinelLines(node))])),
    ...(containers === undefined ? {} : { containers }),
    ...(containers !== undefined && keepsNames ? { keepsNames } : {}),
    ...(boxes.size === 0 ? {} : { boxes: Object.fromEntries(boxes) }),
    ...(wiring === undefined ? {} : { wiring }),
  };
}

/** Without the names by which nobody calls a node: each container has several. */
export function plainlyNamed({ deployment, clients, timeline }: Scenario): Deployment {
  const { redis, sentinels, aliases } = deployment;
  const nodes = new Set([...redis, ...sentinels].map(({ name }) => name));
  const configs = [...redis, ...sentinels].map(({ config }) => config);
  const said = new Set(plainText([configs, clients, timeline]).match(/[\w.-]+/g));
  const needed = [...aliases].filter(
    ([alias, node]) => nodes.has(node) && (isIP(alias) !== 0 || said.has(alias)),
  );
  return { ...deployment, aliases: new Map(needed) };
}
