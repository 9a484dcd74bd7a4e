import type { RedisDraft } from '../../../domain/deployment/deploymentDraft.ts';
import { formatList } from '../../../util/text/format.ts';
import { containerDataFolder, hasPersistence } from '../dataFolders.ts';
import type { FindingFault } from '../findingFault.ts';
import { hitsFromDiagnostics } from '../hits.ts';
import { nameOf, type ReplicationGroup, serversOf } from '../lintContext.ts';
import type { SimulatedRule } from '../rule.ts';

function recreateFault(
  group: ReplicationGroup | undefined,
  withoutVolume: readonly RedisDraft[],
): FindingFault {
  const nodes = withoutVolume.map(nameOf);
  return { outage: 'made-anew', group, nodes, nextMasterCandidates: nodes };
}

export const noDataVolume: SimulatedRule = {
  id: 'no-data-volume',
  severity: 'warning',
  when: 'The data of a server lies in its container alone.',
  costs:
    'After docker compose down it is gone; where only the master has a volume, all that was written since a failover.',
  fix: 'A named volume for each server.',
  source: 'VOLUME /data in the Dockerfile of the official image',
  find: (context) => [
    ...hitsFromDiagnostics(context, 'no-data-volume').map(({ at }) => ({
      at,
      message:
        'No pod has a volume for its data: when all are made anew, as by an upgrade of the cluster, it is gone.',
      severity: 'warning' as const,
      fault: recreateFault(context.groups[0], context.draft.redis),
      fix: 'replica.persistence.enabled: true',
    })),
    ...context.groups.flatMap((group) => {
      const { compose } = context;
      const withoutVolume = serversOf(group).filter((server) => {
        const origin = compose?.origins.get(nameOf(server));
        return (
          origin !== undefined && hasPersistence(server) && containerDataFolder(origin, server).store === null
        );
      });
      const [first] = withoutVolume;
      if (first === undefined) return [];
      const isAll = withoutVolume.length === serversOf(group).length;
      const message = isAll
        ? `No server of ${nameOf(group.master)} has a volume for its data: after docker compose down it is gone.`
        : `${formatList(withoutVolume.map(nameOf))} ${withoutVolume.length === 1 ? 'has' : 'have'} no volume for the data: after a failover and docker compose down, what was written since is gone.`;
      return [
        {
          at: first.node.at,
          message,
          severity: isAll ? ('warning' as const) : ('note' as const),
          fault: recreateFault(group, withoutVolume),
        },
      ];
    }),
  ],
};
