import { masterRestartedEmpty } from '../../domain/causes/replicationCauses.ts';
import { DATA_LOSS_RULE, howToAllowDataLoss } from '../../domain/deployment/allowedRules.ts';
import { AOF_PRECAUTION } from '../../domain/deployment/changes/tradeOffs.ts';
import type { RedisDraft } from '../../domain/deployment/deploymentDraft.ts';
import { SEPARATE_AOF } from '../../domain/deployment/sharedAof.ts';
import { formatExactMs, formatList } from '../../util/text/format.ts';
import { ENABLE_AOF } from '../advice.ts';
import { hasRestartPolicy, restartPolicyPosition } from '../composeServices.ts';
import { configPersistenceOf } from '../configPersistence.ts';
import { hasPersistence, needsSeparateAof } from '../dataFolders.ts';
import { findEmptyPodMaster } from '../emptyMaster.ts';
import type { FindingFault } from '../findingFault.ts';
import {
  deploymentOf,
  directivePosition,
  type LintContext,
  nameOf,
  type ReplicationGroup,
} from '../lintContext.ts';
import type { SimulatedHit, SimulatedRule } from '../rule.ts';
import { possibleMastersOf } from '../writeObstacles.ts';

/** The owner of a mounted file depends on the host. */
function mayKeepRole(context: LintContext, server: RedisDraft): boolean {
  const { loss } = configPersistenceOf(context, server);
  return loss === null || (loss === 'not-owned' && server.node.configFile === 'writable');
}

function findServersWithoutAof(context: LintContext, group: ReplicationGroup): readonly SimulatedHit[] {
  const servers = possibleMastersOf(group).filter(
    (server) =>
      !server.node.config.appendonly &&
      !context.draft.unread?.includes(nameOf(server)) &&
      // A promoted replica that forgets its role comes back as a replica, so nothing resyncs from it.
      (server.node.config.replicaof === null || mayKeepRole(context, server)),
  );
  const [first, ...others] = servers;
  if (first === undefined || group.replicas.length === 0) return [];
  const name = nameOf(first);
  const service = context.compose?.origins.get(name)?.instance.service;
  const isAutomatic = service !== undefined && hasRestartPolicy(service);
  const oldestMs = 1000 * Math.max(0, ...first.node.config.save.map(({ seconds }) => seconds));
  const [loss, state] = hasPersistence(first)
    ? [`up to ${formatExactMs(oldestMs)} of writes are lost`, 'loads its last RDB snapshot']
    : ['all data is lost', 'has no persistence, so it comes back empty'];
  const event = isAutomatic ? 'crashes and Docker restarts it' : 'crashes and restarts before a failover';
  const also =
    others.length === 0
      ? ''
      : ` ${formatList(others.map(nameOf))} ${others.length === 1 ? 'has' : 'have'} no AOF either.`;
  const fault: FindingFault =
    first === group.master
      ? { outage: 'restart', group }
      : { outage: 'new-master-forgets', group, nextMasterCandidates: [name] };
  return [
    {
      at: isAutomatic ? restartPolicyPosition(service) : directivePosition(first, 'save', 'appendonly'),
      message: `If ${name} ${first === group.master ? '' : 'is promoted, '}${event}, ${loss}.`,
      detail: `It ${state}, and the replicas resync from it.${also}`,
      ...(needsSeparateAof(context) && {
        fix: `${SEPARATE_AOF} Then set appendonly yes on every server${AOF_PRECAUTION}.`,
      }),
      advice: [ENABLE_AOF],
      keepsSnapshot: servers.every(hasPersistence),
      fault,
    },
  ];
}

export const dataLossOnRestart: SimulatedRule = {
  id: DATA_LOSS_RULE,
  severity: 'error',
  when: 'A server that is or may become the master can restart without its data, such as without AOF.',
  costs: 'After a quick restart, the replicas resync from stale or empty data.',
  cause: masterRestartedEmpty,
  repairs: ['enable-aof'],
  source: 'loadDataFromDisk, masterTryPartialResynchronization; R-LOSS-6, R-LOSS-7',
  find: (context) => {
    const find = context.draft.kubernetes === undefined ? findServersWithoutAof : findEmptyPodMaster;
    return context.groups
      .flatMap((group) => find(context, group))
      .map((hit) => ({
        ...hit,
        consequence: 'loses-data',
        remark: howToAllowDataLoss(deploymentOf(context), context.draft.isTopology ?? false),
      }));
  },
};
