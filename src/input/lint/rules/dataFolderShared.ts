import { list } from '../../../util/text/numbers.ts';
import { dataFolderIn, saves } from '../dataFolders.ts';
import type { Fault } from '../fault.ts';
import type { PlayedRule } from '../rule.ts';
import { groupWith, nameOf } from '../site.ts';

export const dataFolderShared: PlayedRule = {
  id: 'data-folder-shared',
  severity: 'error',
  when: 'Two servers write into one data folder.',
  costs:
    'A replica deletes the append-only file of the master, and of snapshots the last one wins: a crash loses what came after.',
  mend: 'A volume or a folder for each server.',
  source: 'aofDelHistoryFiles, rdbSave',
  find: (site) => {
    const files = site.draft.redis.flatMap((server) => {
      const { store, at } = dataFolderIn(site, server);
      if (store === null || !saves(server)) return [];
      const { appendfilename = '', appenddirname = '', dbfilename = '' } = server.node.config.unmodelled;
      const names = server.node.config.appendonly ? [appenddirname, appendfilename] : [dbfilename];
      return [{ server, at: at!, key: [store, server.node.config.appendonly, ...names].join('\n') }];
    });
    const shared = files.filter(({ key }, place) =>
      files.some((other, at) => at !== place && other.key === key),
    );
    if (shared.length === 0) return [];
    // A snapshot is older than a crash, whoever has saved it.
    const { server } = shared.find((file) => file.server.node.config.replicaof === null) ?? shared[0]!;
    const others = shared.map((file) => nameOf(file.server)).filter((name) => name !== nameOf(server));
    const fault: Fault | null = server.node.config.appendonly
      ? { outage: 'shared-folder', group: groupWith(site, server), heirs: [nameOf(server)], nodes: others }
      : null;
    const who = list(shared.map(({ server }) => nameOf(server)));
    return [
      {
        at: shared[0]!.at,
        message: `${who} save into one folder: each overwrites what the others saved, and a crash loses it.`,
        fault,
      },
    ];
  },
};
