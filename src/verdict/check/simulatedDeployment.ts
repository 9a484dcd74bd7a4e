/**
 * Builds the deployment that `check` simulates: nodes that do not start are removed, and config rewrites that
 * a restart would lose are not kept.
 */

import { podsWithNodes } from '../../domain/deployment/changes/podChanges.ts';
import type { Deployment, RedisNode, SentinelNode } from '../../domain/deployment/deployment.ts';
import type { RedisDraft, SentinelDraft } from '../../domain/deployment/deploymentDraft.ts';
import { scriptedContainersOf } from '../../input/compose/scriptedContainers.ts';
import { configPersistenceOf, replacesSharedFile, sentinelConfigKey } from '../../lint/configPersistence.ts';
import { deploymentOf, type LintContext, nameOf } from '../../lint/lintContext.ts';
import { findNodesFailingToStart } from '../../lint/startupFailures.ts';
import type { MasterGroup } from '../../simulation/run/masterGroups.ts';

/**
 * Marks a node's config file as `not-replaceable`, so that the simulated node cannot rewrite it, if a real
 * restart would lose the rewrites, e.g. because a start script regenerates the file.
 */
function withLostRewrites<Draft extends RedisDraft | SentinelDraft>(
  context: LintContext,
  draft: Draft,
): Draft['node'] {
  const { node } = draft;
  const { loss } = configPersistenceOf(context, draft);
  const isLost = node.configFile === 'writable' && loss !== null;
  return isLost ? { ...node, configFile: 'not-replaceable' } : node;
}

/**
 * Gives Sentinels that share a config file the same id, as all of them read the id that the first one wrote.
 */
function withSharedId(node: SentinelNode, file: string, files: readonly string[]): SentinelNode {
  const index = files.indexOf(file);
  const isShared = file !== '' && files.lastIndexOf(file) !== index && node.config.myId === '';
  const myId = (index + 1).toString(16).padStart(40, '0');
  return isShared ? { ...node, config: { ...node.config, myId } } : node;
}

/**
 * Removes the named nodes. Those among `masters` stay but are made unreachable, because the other nodes still
 * try to connect to them.
 */
export function withoutNodes(
  deployment: Deployment,
  names: readonly string[],
  masters: readonly string[],
): Deployment {
  if (names.length === 0) return deployment;
  const failedMasters = masters.filter((name) => names.includes(name));
  const isKept = ({ name }: RedisNode | SentinelNode) =>
    !names.includes(name) || failedMasters.includes(name);
  return {
    ...deployment,
    ...podsWithNodes(
      deployment,
      [...deployment.redis, ...deployment.sentinels].filter(isKept).map(({ name }) => name),
    ),
    redis: deployment.redis.filter(isKept).map((node) => makeUnreachable(node, failedMasters)),
    sentinels: deployment.sentinels.filter(isKept),
  };
}

/**
 * Returns the deployment to simulate. Null if it is unclear which nodes would start, or if an application
 * would have no node to connect to. Without `startsContainers`, nodes keep their addresses and load no modules, so
 * that these defects do not add to the cost of another.
 */
export function buildSimulatedDeployment(context: LintContext, startsContainers = false): Deployment | null {
  const { draft, compose } = context;
  const failedNodes = findNodesFailingToStart(context);
  if (failedNodes === null) return null;
  const files = draft.sentinels.map((each) =>
    replacesSharedFile(context, each) ? '' : sentinelConfigKey(context, each),
  );
  const containerSetup = startsContainers && compose !== null && scriptedContainersOf(compose.origins, draft);
  const full: Deployment = {
    ...deploymentOf(context),
    ...(containerSetup && { containerSetup }),
    ...(!startsContainers && { wiring: { ...draft.wiring, dynamicAddresses: new Map() } }),
    redis: draft.redis.map((each) => {
      const { addedModules, ...node } = withLostRewrites(context, each);
      return { ...node, ...(startsContainers && addedModules && { addedModules }) };
    }),
    sentinels: draft.sentinels.map((each, index) =>
      withSharedId(withLostRewrites(context, each) as SentinelNode, files[index]!, files),
    ),
  };
  const masters = context.groups
    .map(({ master }) => nameOf(master))
    .filter((name) => failedNodes.includes(name));
  const rest = withoutNodes(full, failedNodes, masters);
  // Without Sentinels, applications connect to the master directly, so the master must start.
  const isUsable = rest.redis.length > 0 && (masters.length === 0 || rest.sentinels.length > 0);
  return isUsable ? rest : null;
}

/** Models a master that does not start by moving it to a port that no client uses. */
function makeUnreachable(node: RedisNode, names: readonly string[]): RedisNode {
  return names.includes(node.name) ? { ...node, config: { ...node.config, port: 1 } } : node;
}

/**
 * Picks the next master from `candidates`: the current master if listed, otherwise a replica that the
 * Sentinels may promote. Undefined if there is none.
 */
export function chooseNextMaster(
  { redis }: Deployment,
  { master, servers, sentinels }: MasterGroup,
  candidates: readonly string[],
): string | undefined {
  if (candidates.includes(master)) return master;
  const eligible = redis.filter(
    ({ name, config }) => name !== master && servers.includes(name) && config.replicaPriority > 0,
  );
  const bestPriority = Math.min(...eligible.map(({ config }) => config.replicaPriority));
  return sentinels.length === 0
    ? undefined
    : eligible.find(
        ({ name, config }) => candidates.includes(name) && config.replicaPriority === bestPriority,
      )?.name;
}

/**
 * Makes the Sentinels prefer the intended replica. Among replicas of equal priority their choice would be
 * random.
 */
export function withPreferredReplica(
  deployment: Deployment,
  { master, nextMaster }: { readonly master: string; readonly nextMaster: string },
): Deployment {
  if (nextMaster === master) return deployment;
  const deprioritize = (node: RedisNode): RedisNode => ({
    ...node,
    config: { ...node.config, replicaPriority: node.config.replicaPriority + 1 },
  });
  const isOther = ({ name, config }: RedisNode) => name !== nextMaster && config.replicaPriority > 0;
  return {
    ...deployment,
    redis: deployment.redis.map((node) => (isOther(node) ? deprioritize(node) : node)),
  };
}
