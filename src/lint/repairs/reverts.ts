/** Reverts a setting to its default, or to the value of other nodes. This finds causes for which there is no rule. */

import { DEFAULT_USER } from '../../../models/acl/user.ts';
import { isLoopback } from '../../../models/network/address.ts';
import { isReachableAsAnnounced } from '../../domain/deployment/addressResolution.ts';
import type { NodeSetting } from '../../domain/deployment/config/nodeSettings.ts';
import {
  isShownSetting,
  settingsOfNode,
  withNodeSettings,
} from '../../domain/deployment/config/nodeSettings.ts';
import type { RedisNode } from '../../domain/deployment/deployment.ts';
import type { NodeDraft } from '../../domain/deployment/deploymentDraft.ts';
import { groupBy } from '../../util/sorted.ts';
import { type LintContext, nameOf } from '../lintContext.ts';
import type { RepairCandidate } from './repair.ts';
import { findNodeDraft, nodeDraftsOf, repairScopesOf, settingOn, settingsRepair } from './repair.ts';
import type { RepairStep } from './steps.ts';

/** Removing these would give up what the deployment is for, its data, or a limit on memory or access. The table has better timeouts than the defaults. */
const NEVER_REMOVED =
  /^(?:replicaof|requirepass|user .*|appendonly|maxmemory(?:-clients)?|bind|port|dir|dbfilename|append(?:file|dir)name|aclfile|loadmodule|sentinel (?:monitor|down-after|failover-timeout).*|tls-.*)$/;
/** Each node has its own, so the value of another node is no candidate. */
export const PER_NODE_SETTING =
  /announce-(?:ip|port)$|^(?:port|bind|dir|unixsocket|sentinel (?:myid|known-.*))$|file(?:name)?$/;
const MASTER_SETTING = /^(?:replicaof|sentinel monitor)/;
/** Without these, a node logs in as the default user, which usually has every permission. */
const LOGIN_USER = /^(?:masteruser|sentinel (?:auth|sentinel)-user)/;
/** Timing, buffers and the nodes' own logins. Any other setting may concern data or access. */
const HARMLESS =
  /^(?:timeout|hz|tcp-|maxclients|client-output|masterauth|repl-(?:timeout|ping|backlog|diskless-sync)|sentinel (?:down-after|failover-timeout|parallel|master-reboot|resolve|auth-pass|sentinel-pass|rename|myid|known-|\w+-epoch))/;
const ACCESS =
  /^(?:bind|protected-mode|requirepass|user |rename-command|tls-|acl|enable-|unixsocket)|announce|script|read-only/;

function stepsOf(name: string): RepairStep[] {
  if (name === 'appendonly') return ['enable-aof'];
  if (HARMLESS.test(name)) return [];
  return [ACCESS.test(name) || LOGIN_USER.test(name) ? 'review-access' : 'review-durability'];
}

/** A server that Sentinel cannot reach is never promoted, which hides a failure instead of repairing it. */
function makesUnreachable(context: LintContext, settings: readonly NodeSetting[]): boolean {
  const { draft } = context;
  const pointsAtItself = ({ node, name, value }: NodeSetting) => {
    const isLocal = (text: string | null = null) => isLoopback(text?.split(' ')[0] ?? '');
    const present = findNodeDraft(context, node)?.node;
    return (
      MASTER_SETTING.test(name) && isLocal(value) && !isLocal(present && settingsOfNode(present).get(name))
    );
  };
  if (settings.some(pointsAtItself)) return true;
  const nodes = nodeDraftsOf(context).map(({ node }) => node);
  const isReachable = (node: RedisNode): boolean =>
    isReachableAsAnnounced(node, draft.sentinels[0]?.node.name, nodes, draft);
  return draft.redis.some(({ node }) => isReachable(node) && !isReachable(withNodeSettings(node, settings)));
}

/**
 * True if `name` is a password that the node has for another user than `model`. A node without one may take
 * both the user and the password.
 */
function isPasswordOfOtherUser(name: string, draft: NodeDraft, model: NodeDraft | null): boolean {
  const userSetting = name.replace('masterauth', 'masteruser').replace('-pass', '-user');
  if (model === null || userSetting === name || !settingsOfNode(draft.node).has(name)) return false;
  const userOf = ({ node }: NodeDraft): string => settingsOfNode(node).get(userSetting) ?? DEFAULT_USER;
  return userOf(draft) !== userOf(model);
}

function revertOf(name: string, nodes: readonly NodeDraft[], model: NodeDraft | null): RepairCandidate {
  const valueOn = ({ node }: NodeDraft) => settingsOfNode(node).get(name);
  // The default of protected-mode depends on the image.
  const value = model !== null ? valueOn(model)! : name === 'protected-mode' ? 'no' : null;
  const [present, other] = new Set(nodes.map(valueOn));
  const isHidden = !isShownSetting(name, value) || !isShownSetting(name, present ?? null);
  const state = present === undefined ? 'missing' : isHidden || other !== undefined ? 'set' : present;
  const target = isHidden && model !== null ? `as on ${nameOf(model)}` : `to ${value}`;
  const risk =
    name === 'protected-mode' && value === 'no'
      ? ' (without a password, anyone on the network can then connect)'
      : '';
  const details = {
    text: value === null ? `Remove ${name} from {nodes}` : `On {nodes}, set ${name} ${target}${risk}`,
    cause: `${name} is ${state === 'set' && model !== null ? 'different' : state} on {nodes}`,
    steps: stepsOf(name),
  };
  const changed = nodes.filter((each) => !isPasswordOfOtherUser(name, each, model));
  const settings = settingOn(changed, name, value);
  return {
    key: `revert ${name} ${nodes.map(nameOf)} ${model && nameOf(model)}`,
    needs: [],
    reverts: name,
    isTradeOff: true,
    plan: (context) =>
      makesUnreachable(context, settings) ? null : settingsRepair(context, settings, details),
  };
}

const settingNamesOf = (all: readonly NodeDraft[]): string[] => [
  ...new Set(all.flatMap(({ node }) => [...settingsOfNode(node).keys()])),
];

function revertsAmong(all: readonly NodeDraft[]): { size: number; candidate: RepairCandidate }[] {
  return settingNamesOf(all).flatMap((name) => {
    const valueOn = ({ node }: NodeDraft) => settingsOfNode(node).get(name);
    const having = all.filter((each) => valueOn(each) !== undefined);
    const groups = [...groupBy(having, valueOn).values()];
    const comparable = MASTER_SETTING.test(name) ? having : all;
    const models = PER_NODE_SETTING.test(name) ? [] : groups.map(([first]) => first!);
    const isKept = NEVER_REMOVED.test(name) || (LOGIN_USER.test(name) && having.length === all.length);
    const removals = isKept ? [] : groups.length > 1 ? [...groups, having] : groups;
    return [
      ...models.map((model) => ({
        model,
        nodes: comparable.filter((each) => valueOn(each) !== valueOn(model)),
      })),
      ...removals.map((nodes) => ({ model: null, nodes })),
    ].flatMap(({ nodes, model }) =>
      nodes.length === 0 ? [] : { size: nodes.length, candidate: revertOf(name, nodes, model) },
    );
  });
}

/** Those that change the fewest nodes come first. */
export function revertRepairs(context: LintContext): RepairCandidate[] {
  return repairScopesOf(context)
    .flatMap(({ servers, sentinels }) => [...revertsAmong(servers), ...revertsAmong(sentinels)])
    .sort((a, b) => a.size - b.size)
    .map(({ candidate }) => candidate);
}

/** The settings in which one node differs from all its peers, of which there are two or more. `contrast` gives their value. */
export function outlierRepairs(
  context: LintContext,
): { setting: string; contrast: string; candidate: RepairCandidate }[] {
  const kinds = repairScopesOf(context).flatMap(({ servers, sentinels }): (readonly NodeDraft[])[] => [
    servers,
    sentinels,
  ]);
  return kinds.flatMap((all) =>
    settingNamesOf(all).flatMap((setting) => {
      const valueOn = ({ node }: NodeDraft) => settingsOfNode(node).get(setting);
      const [odd = [], peers = [], third] = [...groupBy(all, valueOn).values()].sort(
        (a, b) => a.length - b.length,
      );
      if (odd.length !== 1 || peers.length < 2 || third || PER_NODE_SETTING.test(setting)) return [];
      const value = valueOn(peers[0]!);
      if (setting === 'replicaof' || (value === undefined && NEVER_REMOVED.test(setting))) return [];
      const contrast = `${value === undefined || !isShownSetting(setting, value) ? 'unlike' : `but ${value}`} on its peers`;
      return { setting, contrast, candidate: revertOf(setting, odd, value === undefined ? null : peers[0]!) };
    }),
  );
}
