import { notCheckedId } from '../../domain/deployment/allowedRules.ts';
import { hasPersistence, serverDataFolder } from '../dataFolders.ts';
import { type LintContext, nameOf, type ReplicationGroup } from '../lintContext.ts';
import type { Hit, StaticRule } from '../rule.ts';
import { shortageHits } from '../shortageHits.ts';
import { possibleMastersOf } from '../writeObstacles.ts';

function findTmpfs(context: LintContext, group: ReplicationGroup): Hit[] {
  const server = possibleMastersOf(group).find(
    (each) => each.node.dataFolder === 'tmpfs' && hasPersistence(each),
  );
  if (server === undefined) return [];
  return [
    {
      at: serverDataFolder(context, server).at ?? server.node.at,
      message: `${nameOf(server)} saves its data to a tmpfs, which every restart empties.`,
      detail: `If it returns as the master, the replicas copy its empty data set.`,
      fix: 'Mount a volume at the data folder instead.',
      consequence: 'loses-data',
      // Earlier releases reported a tmpfs under this id, which users' files still allow.
      allowId: notCheckedId('tmpfs'),
    },
  ];
}

export const diskLimit: StaticRule = {
  id: 'disk-limit',
  severity: 'warning',
  when: 'The snapshot and the AOF outgrow their volume, or are on a tmpfs.',
  costs: 'Refused writes, failed resyncs or lost data.',
  fix: 'Use a volume of about five times the snapshot, and keep AOF rewrites on.',
  source: 'R-RDB-2, R-RDB-3, R-AOF-5, R-AOF-9',
  notSimulated: 'depends-on-load',
  find: (context) =>
    context.groups.flatMap((group) => [
      ...shortageHits(context, group, 'disk-limit'),
      ...findTmpfs(context, group),
    ]),
};
