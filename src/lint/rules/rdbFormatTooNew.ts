import { canLoadRdb } from '../../../models/serverTraits.ts';
import { rdbVersion } from '../../domain/causes/replicationCauses.ts';
import type { RedisNode, SentinelNode } from '../../domain/deployment/deployment.ts';
import { assumedVersionNote } from '../../domain/deployment/versions/assumedVersion.ts';
import { formatVersion } from '../../domain/deployment/versions/serverVersion.ts';
import { rdbSupportOf, seriesOf } from '../../domain/deployment/versions/versions.ts';
import { effectOf, linksOf, type NodeLink, outcomeOf } from '../nodeLinks.ts';
import type { SimulatedRule } from '../rule.ts';

function isRejected({ from: { node: replica }, to: { node: master } }: NodeLink): boolean {
  return (
    replica.kind === 'redis' &&
    master.kind === 'redis' &&
    !canLoadRdb(rdbSupportOf(replica), rdbSupportOf(master)?.sends)
  );
}

const versionOf = ({ server }: RedisNode | SentinelNode): string => formatVersion(seriesOf(server!));

export const rdbFormatTooNew: SimulatedRule = {
  id: 'rdb-format-too-new',
  outcome: 'never-in-sync',
  severity: 'error',
  when: 'A server cannot load the RDB format of a server that is or may become its master.',
  costs: 'Every full resync fails, so the server never rejoins.',
  cause: rdbVersion,
  source: 'rdbLoadRio',
  find: (context) =>
    context.groups.flatMap((group) => {
      const broken = linksOf(context, group).filter(isRejected);
      const [first] = broken;
      if (first === undefined) return [];
      return {
        at: first.to.node.at,
        message: `${versionOf(first.from.node)} rejects the RDB format of ${versionOf(first.to.node)}, so ${effectOf(first)}.`,
        detail: assumedVersionNote(first.to.node, first.from.node),
        ...outcomeOf(broken, group),
      };
    }),
};
