import { formatList } from '../../../util/text/format.ts';
import { hasPersistence, serverDataFolder } from '../dataFolders.ts';
import type { FindingFault } from '../findingFault.ts';
import { groupOfServer, nameOf } from '../lintContext.ts';
import type { SimulatedRule } from '../rule.ts';

export const dataFolderShared: SimulatedRule = {
  id: 'data-folder-shared',
  severity: 'error',
  when: 'Two servers write into one data folder.',
  costs:
    'A replica deletes the append-only file of the master, and of snapshots the last one wins: a crash loses what came after.',
  fix: 'A volume or a folder for each server.',
  source: 'aofDelHistoryFiles, rdbSave',
  find: (context) => {
    const files = context.draft.redis.flatMap((server) => {
      const { store, at } = serverDataFolder(context, server);
      if (store === null || !hasPersistence(server)) return [];
      const { appendfilename = '', appenddirname = '', dbfilename = '' } = server.node.config.unmodelled;
      const names = server.node.config.appendonly ? [appenddirname, appendfilename] : [dbfilename];
      return [{ server, at: at!, key: [store, server.node.config.appendonly, ...names].join('\n') }];
    });
    const shared = files.filter(({ key }, index) =>
      files.some((other, at) => at !== index && other.key === key),
    );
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
        message: `${serverNames} save into one folder: each overwrites what the others saved, and a crash loses it.`,
        fault,
      },
    ];
  },
};
