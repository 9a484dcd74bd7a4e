/** What a repair is, and what it does to a deployment in memory. `src/lint/edit` writes it to files. */

import { applyChange } from '../../domain/deployment/changes/changes.ts';
import { moveBetween } from '../../domain/deployment/changes/settingMoves.ts';
import type { SettingMove } from '../../domain/deployment/changes/tradeOffs.ts';
import { AOF_PRECAUTION } from '../../domain/deployment/changes/tradeOffs.ts';
import type { NodeSetting } from '../../domain/deployment/config/nodeSettings.ts';
import { hasNodeSetting, placeKeyOf, withNodeSettings } from '../../domain/deployment/config/nodeSettings.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { NodeDraft, RedisDraft, SentinelDraft } from '../../domain/deployment/deploymentDraft.ts';
import { withCompatibleDirectiveNames } from '../../domain/deployment/versions/versions.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { formatList } from '../../util/text/format.ts';
import type { ReplicationGroup } from '../lintContext.ts';
import {
  createLintContext,
  directivePosition,
  groupOfMonitor,
  type LintContext,
  type Monitor,
  nameOf,
  serversOf,
} from '../lintContext.ts';
import { instructionFor, nodesText } from './instruction.ts';
import type { RepairStep } from './steps.ts';

export type RepairId =
  | 'resolve-hostnames'
  | 'masterauth'
  | 'auth-pass'
  | 'separate-data'
  | 'enable-aof'
  | 'add-sentinels'
  | 'majority-quorum'
  | 'add-replica'
  | 'lower-min-replicas'
  | 'output-limit'
  | 'backlog'
  | 'sync-delay'
  | 'down-after'
  | 'failover-timeout'
  | 'fixed-addresses'
  | 'announce-names'
  | 'min-replicas'
  | 'max-lag'
  | 'data-volumes'
  | 'sentinel-config-volumes'
  | 'server-config-volumes'
  | 'lasting-config'
  | 'remove-saved-modules';

export interface AddressPlan {
  readonly network: string;
  /** Null if the network has a subnet. */
  readonly ipam: { readonly subnet: string; readonly ip_range: string } | null;
  /** By node, for those that have none yet. */
  readonly addresses: ReadonlyMap<string, string>;
  readonly settings: readonly NodeSetting[];
}

export type RepairOperation =
  | { readonly do: 'set'; readonly settings: readonly NodeSetting[] }
  | { readonly do: 'fix-addresses'; readonly plan: AddressPlan }
  | {
      readonly do: 'keep-data' | 'separate-data' | 'keep-config' | 'remove-saved-modules' | 'restart-policy';
      readonly nodes: readonly string[];
    }
  | AddNodes;

export interface AddNodes {
  readonly do: 'add-nodes';
  readonly like: string;
  readonly count: number;
  /** Set if `like` is a master: the address from which its copies replicate. */
  readonly replicaOf?: { readonly host: string; readonly port: number };
}

export interface Repair {
  /** An instruction, without a full stop. */
  readonly text: string;
  /** What is wrong without it, as a clause. */
  readonly cause: string;
  readonly at: Position;
  readonly operations: readonly RepairOperation[];
  /** What to do on a running cluster. A repair with steps needs `--unsafe-fixes`. */
  readonly steps?: readonly RepairStep[];
  readonly move?: SettingMove;
}

/** The nodes that a repair concerns: a replication group, or the Sentinels of a master that is unknown. */
export interface RepairScope {
  readonly name: string;
  readonly context: LintContext;
  readonly group?: ReplicationGroup;
  readonly servers: readonly RedisDraft[];
  readonly monitors: readonly Monitor[];
  readonly sentinels: readonly SentinelDraft[];
}

/** A repair is planned on the deployment that earlier repairs have left. */
export interface RepairCandidate {
  readonly key: string;
  /** Null if there is nothing to change. */
  readonly plan: (context: LintContext) => Repair | null;
  /** The repairs that must come with it. */
  readonly needs: readonly RepairCandidate[];
  /** A repair that comes with it only if it cannot be written otherwise. */
  readonly enabledBy?: RepairCandidate;
  /** The setting that it takes back, if it is a revert. */
  readonly reverts?: string;
  /** Set if it may harm, so that the search tries it by itself. */
  readonly isTradeOff: boolean;
}

export function repairScopesOf(context: LintContext): RepairScope[] {
  const { groups, monitorSets } = context;
  // With one master and one name, Sentinels that reach no server are meant for that master.
  const all = groups.length === 1 && monitorSets.length === 1 ? monitorSets[0]!.monitors : null;
  const scopes = [
    ...groups.map((group) => ({
      name: nameOf(group.master),
      group,
      servers: serversOf(group),
      monitors: all ?? group.monitors,
    })),
    ...(all === null ? monitorSets : []).flatMap(({ name, monitors: named }) => {
      const monitors = named.filter((each) => groupOfMonitor(context, each) === undefined);
      return monitors.length === 0 ? [] : { name: `monitor ${name}`, servers: [], monitors };
    }),
  ];
  return scopes.map((scope) => ({
    ...scope,
    context,
    sentinels: [...new Set(scope.monitors.map(({ sentinel }) => sentinel))],
  }));
}

export const isUnsafeRepair = ({ steps = [] }: Repair): boolean => steps.length > 0;

/** A server that restarts with the AOF newly on starts empty, so that step cannot wait for `--fix`. */
export const repairClause = ({ text, steps }: Pick<Repair, 'text' | 'steps'>): string =>
  `${text}${steps?.includes('enable-aof') ? AOF_PRECAUTION : ''}`;

export const repairSentence = (repair: Pick<Repair, 'text' | 'steps'>): string => `${repairClause(repair)}.`;

export const nodeDraftsOf = ({ draft }: LintContext): NodeDraft[] => [...draft.redis, ...draft.sentinels];

export const findNodeDraft = (context: LintContext, name: string): NodeDraft | undefined =>
  nodeDraftsOf(context).find((each) => nameOf(each) === name);

export function missingSettings(context: LintContext, settings: readonly NodeSetting[]): NodeSetting[] {
  return settings.filter((setting) => {
    const draft = findNodeDraft(context, setting.node);
    return draft === undefined || !hasNodeSetting(draft.node, setting);
  });
}

export const settingOn = (nodes: readonly NodeDraft[], name: string, value: string | null): NodeSetting[] =>
  nodes.map((each) => ({ node: nameOf(each), name, value }));

export const perMaster = (
  monitors: readonly Monitor[],
  directive: string,
  valueFor: (master: Monitor['master']) => string,
): NodeSetting[] =>
  monitors.flatMap(({ sentinel, master }) =>
    settingOn([sentinel], `sentinel ${directive} ${master.name}`, valueFor(master)),
  );

/** Null if the nodes have these settings. `{nodes}` in the texts stands for those that do not. `text` defaults to the lines to write. */
export function settingsRepair(
  context: LintContext,
  wanted: readonly NodeSetting[],
  details: Omit<Repair, 'at' | 'operations' | 'text' | 'move'> & { readonly text?: string },
): Repair | null {
  const settings = missingSettings(context, wanted);
  const draft = settings[0] && findNodeDraft(context, settings[0].node);
  if (draft === undefined) return null;
  const names = formatList([...new Set(settings.map(({ node }) => node))]);
  const text =
    details.text?.replace('{nodes}', () => nodesText(context, settings)) ?? instructionFor(context, settings);
  const masters = draft.node.kind === 'sentinel' ? draft.node.config.masters.map(({ name }) => name) : [];
  const key = placeKeyOf(settings[0]!.name);
  const move = moveBetween(draft.node, withNodeSettings(draft.node, settings));
  return {
    ...details,
    ...(move && { move }),
    text: withCompatibleDirectiveNames([draft.node.server], text),
    cause: details.cause.replace('{nodes}', () => names),
    at: directivePosition(draft, key, ...masters),
    operations: [{ do: 'set', settings }],
  };
}

function withOperation(deployment: Deployment, operation: RepairOperation): Deployment | null {
  const { redis, sentinels } = deployment;
  if (operation.do === 'set')
    return {
      ...deployment,
      redis: redis.map((node) => withNodeSettings(node, operation.settings)),
      sentinels: sentinels.map((node) => withNodeSettings(node, operation.settings)),
    };
  if (operation.do !== 'add-nodes') return null;
  const [name, count] = sentinels.some(({ name }) => name === operation.like)
    ? ['sentinels', sentinels.length]
    : ['replicas', redis.filter(({ config }) => config.replicaof !== null).length];
  const result = applyChange(deployment, { name, value: String(count + operation.count) });
  return 'refusal' in result ? null : result.deployment;
}

/** Null if the repair has a meaning only in files. */
export function withRepair(deployment: Deployment, { operations }: Repair): Deployment | null {
  return operations.reduce<Deployment | null>(
    (current, each) => current && withOperation(current, each),
    deployment,
  );
}

/** A context for planning on a deployment in memory. `origin` supplies its lines and containers. */
export function contextOfDeployment(deployment: Deployment, origin?: LintContext): LintContext {
  const { redis, sentinels, aliases, addresses, wiring, boxes, conditions } = deployment;
  const toDraft = <Node extends NodeDraft['node']>(node: Node) => ({
    node,
    places: (origin && findNodeDraft(origin, node.name)?.places) ?? new Map(),
  });
  const nodes = { redis: redis.map(toDraft), sentinels: sentinels.map(toDraft) };
  const draft = {
    file: '',
    problems: [],
    ...origin?.draft,
    ...nodes,
    aliases,
    addresses,
    wiring,
    ...(conditions && { conditions: { ...origin?.draft.conditions, ...conditions } }),
  };
  return createLintContext(draft, boxes, origin?.compose ?? null);
}
