/** The repairs that rules, `test` and `survive` offer. They lead to `examples/recommended`. */

import { isLoopback, isNumeric } from '../../../models/network/address.ts';
import { majority } from '../../../models/sentinel/quorum.ts';
import type { SettingMove } from '../../domain/deployment/changes/tradeOffs.ts';
import { isPlaceholder } from '../../domain/deployment/config/hostPlaceholders.ts';
import { settingsOfNode } from '../../domain/deployment/config/nodeSettings.ts';
import type { NodeDraft } from '../../domain/deployment/deploymentDraft.ts';
import { MIN_SENTINELS } from '../../domain/deployment/placementAdvice.ts';
import { resolvesHostnamesOnce } from '../../domain/deployment/versions/versions.ts';
import { formatList, pluralize, spellCount } from '../../util/text/format.ts';
import { configPersistenceOf, sharedSentinelIds } from '../configPersistence.ts';
import { lacksDataVolume, needsSeparateAof, serversSharingData } from '../dataFolders.ts';
import type { ReplicationGroup } from '../lintContext.ts';
import { areAllNodesKnown, hostAsWritten, type LintContext, nameOf } from '../lintContext.ts';
import { monitorsListingMasterTwice } from '../masterListedTwice.ts';
import { podDataFolder } from '../podDetails.ts';
import { whenModuleRepeats } from '../repeatedModules.ts';
import { requiredReplicas } from '../writeObstacles.ts';
import { planAddresses } from './addressPlan.ts';
import { repairAuthPass, repairMasterauth } from './passwords.ts';
import type { Repair, RepairCandidate, RepairId, RepairScope } from './repair.ts';
import { missingSettings, perMaster, repairScopesOf, settingOn, settingsRepair } from './repair.ts';
import { raiseBacklog, raiseOutputLimit } from './replicationBuffers.ts';

export const DOWN_AFTER_MS = 5000;
export const FAILOVER_TIMEOUT_MS = 20_000;
/** With less, one late acknowledgement stops writes. */
export const MAX_LAG_SEC = 3;
const MIN_REPLICAS = 2;

interface RepairRow {
  readonly plan: (scope: RepairScope) => Repair | null;
  readonly needs?: readonly RepairId[];
  readonly enabledBy?: RepairId;
  readonly isTradeOff?: true;
}

function timeoutRow(
  directive: SettingMove['setting'],
  key: 'downAfterMs' | 'failoverTimeoutMs',
  ms: number,
): RepairRow {
  return {
    isTradeOff: true,
    plan({ context, monitors }) {
      const presentMs = monitors.find(({ master }) => master[key] !== ms)?.master[key] ?? ms;
      return settingsRepair(
        context,
        perMaster(monitors, directive, () => String(ms)),
        {
          cause: `${directive} is ${presentMs}`,
        },
      );
    },
  };
}

function addNodes(
  { context }: RepairScope,
  nodes: readonly NodeDraft[],
  total: number,
  noun: string,
): Repair | null {
  const [like, count] = [nodes.at(-1), total - nodes.length];
  if (like === undefined || count <= 0 || !areAllNodesKnown(context, like.node.kind)) return null;
  return {
    text: `Add ${pluralize(count, noun)}`,
    cause: `the master has only ${pluralize(nodes.length, noun)}`,
    at: like.node.at,
    operations: [{ do: 'add-nodes', like: nameOf(like), count }],
    steps: ['new-nodes'],
  };
}

function addSentinels(scope: RepairScope): Repair | null {
  const repair = addNodes(scope, scope.sentinels, MIN_SENTINELS, 'Sentinel');
  const text = `Run ${spellCount(MIN_SENTINELS)} Sentinels instead of ${spellCount(scope.sentinels.length)}`;
  return repair && { ...repair, text };
}

function addReplicas(scope: RepairScope): Repair | null {
  const { context, servers, group } = scope;
  if (servers.length !== 1) return addNodes(scope, servers.slice(1), MIN_REPLICAS, 'replica');
  // A server that belongs to no monitored group may be the replica, with a wrong address.
  const isLone = context.groups.every(({ monitors }) => monitors.length > 0);
  const { name, config, at } = servers[0]!.node;
  if (!isLone || config.replicaof !== null || !areAllNodesKnown(context, 'redis')) return null;
  const { host, port } = group!.monitors[0]!.master;
  if (context.compose !== null && isLoopback(host)) return null;
  return {
    text: `Add ${spellCount(MIN_REPLICAS)} replicas`,
    cause: `${name} has no replica`,
    at,
    operations: [{ do: 'add-nodes', like: name, count: MIN_REPLICAS, replicaOf: { host, port } }],
    steps: ['new-nodes'],
  };
}

function keepInVolumes(what: 'data' | 'config', nodes: readonly NodeDraft[], cause: string): Repair | null {
  if (nodes.length === 0) return null;
  const names = nodes.map(nameOf);
  return {
    text: `Keep the ${what} of ${formatList(names)} in ${names.length === 1 ? 'a volume' : 'volumes'}`,
    cause,
    at: nodes[0]!.node.at,
    operations: [{ do: `keep-${what}`, nodes: names }],
    steps: ['recreate'],
  };
}

const namesHost = ({ node }: NodeDraft): boolean =>
  [...settingsOfNode(node)].some(([name, value]) => {
    const host = value.split(' ')[0]!;
    return /^sentinel (?:monitor|known-)|announce-ip$/.test(name) && !isNumeric(host) && !isPlaceholder(host);
  });

/** No repair separates these, because the files do not say whose data the folder holds. */
function sharesDataWithOtherGroup(context: LintContext, servers: RepairScope['servers']): boolean {
  const shared = serversSharingData(context);
  const keys = shared.flatMap(({ server, key }) => (servers.includes(server) ? key : []));
  return shared.some(({ server, key }) => keys.includes(key) && !servers.includes(server));
}

/** In the order in which they are applied. */
const REPAIRS: Readonly<Record<RepairId, RepairRow>> = {
  'resolve-hostnames': {
    plan({ context, servers, sentinels, monitors }) {
      const isNeeded =
        [...servers, ...sentinels].some(namesHost) ||
        monitors.map(hostAsWritten).some((host) => !isNumeric(host) && !isPlaceholder(host));
      const nodes = sentinels.filter(({ node }) => isNeeded && !resolvesHostnamesOnce(node.server));
      return settingsRepair(context, settingOn(nodes, 'sentinel resolve-hostnames', 'yes'), {
        text: 'Set sentinel resolve-hostnames yes',
        cause: 'nodes are known by hostname, but resolve-hostnames is off on {nodes}',
      });
    },
  },
  'add-replica': { plan: addReplicas, enabledBy: 'server-config-volumes' },
  masterauth: { plan: repairMasterauth },
  'auth-pass': { plan: repairAuthPass },
  'separate-data': {
    plan({ context, servers }) {
      const shared = serversSharingData(context);
      const keyOf = (server: NodeDraft) => shared.find((each) => each.server === server)?.key;
      // The first keeps the folder, so the master's data stays where it is.
      const nodes = servers.filter(
        (server, index) =>
          keyOf(server) !== undefined && servers.slice(0, index).map(keyOf).includes(keyOf(server)),
      );
      if (nodes.length === 0) return null;
      return {
        text: `Give ${formatList(nodes.map(nameOf))} a data folder of ${nodes.length === 1 ? 'its' : 'their'} own`,
        cause: 'servers share a data folder',
        at: shared[0]!.at,
        operations: [{ do: 'separate-data', nodes: nodes.map(nameOf) }],
        steps: ['recreate'],
      };
    },
  },
  'enable-aof': {
    // Servers that share a folder would append to one file.
    needs: ['separate-data'],
    plan: ({ context, servers }) =>
      sharesDataWithOtherGroup(context, servers) || needsSeparateAof(context)
        ? null
        : settingsRepair(context, settingOn(servers, 'appendonly', 'yes'), {
            cause: 'the AOF is off on {nodes}',
            steps: ['enable-aof'],
          }),
  },
  'output-limit': { plan: raiseOutputLimit, isTradeOff: true },
  backlog: { plan: raiseBacklog, isTradeOff: true },
  'add-sentinels': { plan: addSentinels },
  'majority-quorum': {
    needs: ['add-sentinels'],
    plan({ context, monitors, sentinels, group }) {
      const quorum = majority(sentinels.length);
      const present = monitors.find(({ master }) => master.quorum !== quorum)?.master.quorum;
      if (present === undefined || group === undefined || !areAllNodesKnown(context, 'sentinel')) return null;
      return settingsRepair(
        context,
        perMaster(monitors, 'monitor', ({ host, port }) => `${host} ${port} ${quorum}`),
        {
          text: `Set the quorum to ${quorum}`,
          cause: `the quorum is ${present} of ${sentinels.length}`,
        },
      );
    },
  },
  'down-after': timeoutRow('down-after-milliseconds', 'downAfterMs', DOWN_AFTER_MS),
  'failover-timeout': timeoutRow('failover-timeout', 'failoverTimeoutMs', FAILOVER_TIMEOUT_MS),
  'fixed-addresses': {
    plan(scope) {
      const plan = planAddresses(scope);
      if (plan === null || plan.addresses.size + plan.settings.length === 0) return null;
      return {
        text: 'Give the containers fixed IP addresses, and use them in the config',
        cause:
          scope.monitors.length > scope.group!.monitors.length
            ? 'Sentinel reaches no server at the address that it monitors'
            : 'a container loses its hostname and its IP address when it stops',
        at: scope.monitors[0]?.at ?? scope.servers[0]!.node.at,
        operations: [
          { do: 'fix-addresses', plan },
          { do: 'set', settings: plan.settings },
        ],
        steps: ['recreate', 'new-addresses'],
      };
    },
  },
  'announce-names': {
    plan({ context, group }) {
      const monitors = group === undefined ? [] : monitorsListingMasterTwice(context, group);
      if (group === undefined || monitors.length === 0) return null;
      const { host } = monitors[0]!.master;
      const announced = group.master.node.config.replicaAnnounceIp;
      const settings = [
        ...settingOn(
          monitors.map(({ sentinel }) => sentinel),
          'sentinel announce-hostnames',
          'yes',
        ),
        ...settingOn([group.master], 'replica-announce-ip', host),
      ];
      const isOwn = [
        '',
        host,
        context.compose?.origins.get(nameOf(group.master))?.container.address,
      ].includes(announced);
      const parts = missingSettings(context, settings).map(({ name }) =>
        name === 'replica-announce-ip'
          ? `${name} ${host} on the master`
          : 'announce-hostnames yes on every Sentinel',
      );
      return settingsRepair(context, settings, {
        text: `Set ${[...new Set(parts)].join(', and ')}`,
        cause: `after a failover, Sentinel lists ${nameOf(group.master)} twice, by hostname and by IP`,
        steps: isOwn ? [] : ['review-access'],
      });
    },
  },
  'min-replicas': {
    isTradeOff: true,
    needs: ['add-replica', 'announce-names'],
    plan({ context, servers }) {
      const nodes = servers.filter((each) => requiredReplicas(each) === 0);
      const settings = [
        ...settingOn(nodes, 'min-replicas-to-write', '1'),
        ...settingOn(nodes, 'min-replicas-max-lag', String(MAX_LAG_SEC)),
      ];
      return settingsRepair(context, settings, {
        cause: 'min-replicas-to-write is off on {nodes}',
      });
    },
  },
  'max-lag': {
    isTradeOff: true,
    plan({ context, servers }) {
      const nodes = servers.filter(
        (each) => requiredReplicas(each) > 0 && each.node.config.minReplicasMaxLagSec > MAX_LAG_SEC,
      );
      return settingsRepair(context, settingOn(nodes, 'min-replicas-max-lag', String(MAX_LAG_SEC)), {
        cause: 'min-replicas-max-lag lets a partitioned master accept writes for too long',
      });
    },
  },
  'sync-delay': {
    isTradeOff: true,
    plan({ context, servers }) {
      const nodes = servers.filter(
        (each) =>
          requiredReplicas(each) > 0 &&
          each.node.config.replDisklessSync &&
          each.node.config.replDisklessSyncDelaySec > 0,
      );
      return settingsRepair(context, settingOn(nodes, 'repl-diskless-sync-delay', '0'), {
        cause: 'repl-diskless-sync-delay holds back the resync of a replica that min-replicas-to-write needs',
      });
    },
  },
  'data-volumes': {
    plan({ context, servers }) {
      const nodes = servers.filter((each) => lacksDataVolume(context, each));
      const repair = keepInVolumes('data', nodes, 'the data is on no lasting volume');
      const folder = nodes[0] && podDataFolder(context, nodes[0]);
      if (repair === null || folder === undefined) return repair;
      const claim = `Mount a volume from volumeClaimTemplates at ${folder.path}`;
      return {
        ...repair,
        text: context.draft.chart === undefined ? claim : 'Set replica.persistence.enabled: true',
      };
    },
  },
  'sentinel-config-volumes': {
    plan({ context, sentinels }) {
      const shared = sharedSentinelIds(context);
      const nodes = sentinels.filter(
        (each) => shared.has(nameOf(each)) || configPersistenceOf(context, each).loss !== null,
      );
      return keepInVolumes(
        'config',
        nodes,
        'a Sentinel has no config file of its own in which to save its state',
      );
    },
  },
  'server-config-volumes': {
    needs: ['data-volumes'],
    plan({ context, servers }) {
      const nodes = servers.filter((each) => configPersistenceOf(context, each).loss !== null);
      return keepInVolumes('config', nodes, 'a server returns to its first role when it restarts');
    },
  },
  'lasting-config': {
    plan({ context, servers, sentinels }) {
      const nodes = [...servers, ...sentinels].filter(
        (each) =>
          each.node.lifecycle?.losesConfig === 'with-container' &&
          configPersistenceOf(context, each).loss === null,
      );
      return keepInVolumes('config', nodes, 'the config file that records a failover is in no named volume');
    },
  },
  'remove-saved-modules': {
    plan({ context, servers }) {
      const nodes = servers.filter((each) => whenModuleRepeats(context, each) !== null);
      if (nodes.length === 0) return null;
      return {
        text: 'Delete the saved loadmodule lines before each start of a server',
        cause: 'a failover saves the modules of the entry point in the config, and none can be loaded twice',
        at: nodes[0]!.node.at,
        operations: [{ do: 'remove-saved-modules', nodes: nodes.map(nameOf) }],
      };
    },
  },
  // Last, because another replica is the better repair.
  'lower-min-replicas': {
    isTradeOff: true,
    plan({ context, servers }) {
      const most = servers.length - 2;
      const nodes = servers.filter(({ node }) => most >= 0 && node.config.minReplicasToWrite > most);
      if (!areAllNodesKnown(context, 'redis')) return null;
      return settingsRepair(context, settingOn(nodes, 'min-replicas-to-write', String(most)), {
        cause: 'min-replicas-to-write leaves no replica to spare on {nodes}',
        steps: most === 0 ? ['review-durability'] : [],
      });
    },
  },
};

function candidateOf(id: RepairId, scopeName: string): RepairCandidate {
  const { plan, needs = [], enabledBy, isTradeOff = false } = REPAIRS[id];
  return {
    key: `${id} ${scopeName}`,
    needs: needs.map((each) => candidateOf(each, scopeName)),
    ...(enabledBy && { enabledBy: candidateOf(enabledBy, scopeName) }),
    isTradeOff,
    plan(context) {
      const scope = repairScopesOf(context).find(({ name }) => name === scopeName);
      return scope === undefined ? null : plan(scope);
    },
  };
}

/** In the table's order. By default, all repairs for all groups. */
export function tableRepairs(
  context: LintContext,
  ids?: readonly RepairId[],
  group?: ReplicationGroup,
): RepairCandidate[] {
  return (Object.keys(REPAIRS) as RepairId[])
    .filter((id) => ids?.includes(id) ?? true)
    .flatMap((id) =>
      repairScopesOf(context)
        .filter((scope) => group === undefined || (scope.group ?? group) === group)
        .map(({ name }) => candidateOf(id, name)),
    );
}
