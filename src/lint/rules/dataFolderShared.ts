import { formatList } from '../../util/text/format.ts';
import { serversSharingData } from '../dataFolders.ts';
import type { FindingFault } from '../findingFault.ts';
import { groupOfServer, nameOf } from '../lintContext.ts';
import type { SimulatedRule } from '../rule.ts';

export const dataFolderShared: SimulatedRule = {
  id: 'data-folder-shared',
  severity: 'warning',
  when: 'Servers share a data directory.',
  costs: "They overwrite each other's RDB or AOF files, so a crash loses writes.",
  fix: 'Give each server its own volume or directory.',
  repairs: ['separate-data'],
  source: 'aofDelHistoryFiles, rdbSave',
  find: (context) => {
    const shared = serversSharingData(context);
    if (shared.length === 0) return [];
    // The fault is simulated only with AOF. An RDB snapshot lacks the latest writes anyway, whichever server
    // saved it.
    const { server } = shared.find((file) => file.server.node.config.replicaof === null) ?? shared[0]!;
    const others = shared.map((file) => nameOf(file.server)).filter((name) => name !== nameOf(server));
    const fault: FindingFault | null = server.node.config.appendonly
      ? {
          outage: 'shared-folder',
          group: groupOfServer(context, server),
          nextMasterCandidates: [nameOf(server)],
          nodes: others,
        }
      : null;
    const serverNames = formatList(shared.map(({ server }) => nameOf(server)));
    return [
      {
        at: shared[0]!.at,
        message: `${serverNames} share a data directory and overwrite each other's files.`,
        detail: `A crash can then lose writes.`,
        consequence: 'loses-data',
        fault,
      },
    ];
  },
};
