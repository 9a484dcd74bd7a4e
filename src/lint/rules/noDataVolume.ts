import type { RedisDraft } from '../../domain/deployment/deploymentDraft.ts';
import { dataPathOf } from '../../input/compose/serverToNode.ts';
import { isInside, mountOf } from '../../platforms/containers/containerFiles.ts';
import { imageVolumesOf } from '../../platforms/containers/images/image.ts';
import { formatList } from '../../util/text/format.ts';
import { containerDataFolder, hasPersistence } from '../dataFolders.ts';
import type { FindingFault } from '../findingFault.ts';
import { type LintContext, nameOf, type ReplicationGroup, serversOf } from '../lintContext.ts';
import { podDataFolder } from '../podDetails.ts';
import type { SimulatedHit, SimulatedRule } from '../rule.ts';

function recreateFault(
  group: ReplicationGroup | undefined,
  withoutVolume: readonly RedisDraft[],
): FindingFault {
  const nodes = withoutVolume.map(nameOf);
  return { outage: 'container-recreated', group, nodes, nextMasterCandidates: nodes };
}

/** A master without any volume or persistence is left to `data-loss-on-restart`. */
function findEmptyDirs(context: LintContext, group: ReplicationGroup): readonly SimulatedHit[] {
  const folders = serversOf(group).map((server) =>
    hasPersistence(server) ? podDataFolder(context, server) : undefined,
  );
  if (!folders.every((folder) => folder?.kind === 'emptyDir')) return [];
  const { mount } = folders[0]!;
  const message = 'Every server keeps its data in an emptyDir.';
  const detail = 'All data is lost if all pods are replaced at once.';
  return [
    {
      at: mount!.at,
      message,
      detail,
      fault: null,
    },
  ];
}

export const noDataVolume: SimulatedRule = {
  id: 'no-data-volume',
  outcome: 'data-lost',
  severity: 'warning',
  when: 'A server has no volume for its data.',
  costs: 'docker compose down, or the replacement of all pods, loses the data.',
  fix: 'Give each server a named volume.',
  repairs: ['data-volumes'],
  source: 'VOLUME /data in the Dockerfile of the official image',
  find: (context) => [
    ...context.groups.flatMap((group) => findEmptyDirs(context, group)),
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
      const origin = compose!.origins.get(nameOf(first))!;
      const folder = dataPathOf(origin, first.node.config);
      const { files } = origin.server;
      const isAnonymous =
        mountOf(files, folder) ||
        imageVolumesOf(origin.image, files.mounts).some((each) => isInside(folder, each));
      const update =
        isAnonymous || origin.image.vendor !== 'official'
          ? ''
          : ' So does an update with up -d, because the image declares no volume there.';
      const message = isAll
        ? `${nameOf(group.master)} ${group.replicas.length === 0 ? 'has' : 'and its replicas have'} no data volume.`
        : `${formatList(withoutVolume.map(nameOf))} ${withoutVolume.length === 1 ? 'has' : 'have'} no data volume.`;
      const lost = isAll
        ? 'all data'
        : `the writes made while ${withoutVolume.length === 1 ? 'it' : 'one of them'} was the master`;
      return [
        {
          at: first.node.at,
          message,
          detail: `docker compose down loses ${lost}.${update}`,
          severity: isAll ? ('warning' as const) : ('note' as const),
          fault: recreateFault(group, withoutVolume),
        },
      ];
    }),
  ],
};
