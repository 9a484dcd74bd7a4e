import type { RedisDraft } from '../../../domain/deployment/draft.ts';
import { list } from '../../../util/text/numbers.ts';
import { dataFolderOf, saves } from '../dataFolders.ts';
import type { Fault } from '../fault.ts';
import { saidOf } from '../reading.ts';
import type { PlayedRule } from '../rule.ts';
import { type Group, nameOf, serversOf } from '../site.ts';

function recreateFault(group: Group | undefined, withoutVolume: readonly RedisDraft[]): Fault {
  const nodes = withoutVolume.map(nameOf);
  return { outage: 'made-anew', group, nodes, nextMasterCandidates: nodes };
}

export const noDataVolume: PlayedRule = {
  id: 'no-data-volume',
  severity: 'warning',
  when: 'The data of a server lies in its container alone.',
  costs:
    'After docker compose down it is gone; where only the master has a volume, all that was written since a failover.',
  fix: 'A named volume for each server.',
  source: 'VOLUME /data in the Dockerfile of the official image',
  find: (context) => [
    ...saidOf(context, 'no-data-volume').map(({ at }) => ({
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
        return origin !== undefined && saves(server) && dataFolderOf(origin, server).store === null;
      });
      const [first] = withoutVolume;
      if (first === undefined) return [];
      const isAll = withoutVolume.length === serversOf(group).length;
      const message = isAll
        ? `No server of ${nameOf(group.master)} has a volume for its data: after docker compose down it is gone.`
        : `${list(withoutVolume.map(nameOf))} ${withoutVolume.length === 1 ? 'has' : 'have'} no volume for the data: after a failover and docker compose down, what was written since is gone.`;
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
