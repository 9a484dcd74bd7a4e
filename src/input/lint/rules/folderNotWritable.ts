import { posix } from 'node:path';
import type { RedisDraft } from '../../../domain/deployment/draft.ts';
import { list } from '../../../util/text/numbers.ts';
import { folderOf } from '../dataFolders.ts';
import { type Closed, closedFolder } from '../ownership.ts';
import type { PlayedHit, PlayedRule } from '../rule.ts';
import { type LintContext, nameOf } from '../site.ts';
import { missing } from '../starting.ts';

type Use = 'log' | 'append-only file' | 'snapshots';

/** Follows the names of the servers: of one, of several. */
const COSTS: Readonly<Record<Use, readonly [string, string]>> = {
  log: [
    'cannot open its log file, and exits at its start',
    'cannot open their log files, and exit at their start',
  ],
  'append-only file': [
    'cannot write its append-only file, and exits at its start',
    'cannot write their append-only files, and exit at their start',
  ],
  snapshots: [
    'can save no snapshot: a master refuses writes then, a replica gets no data',
    'can save no snapshots: a master refuses writes then, a replica gets no data',
  ],
};

interface Found extends Closed {
  readonly server: RedisDraft;
  readonly use: Use;
}

/** What a server meets first; the log is opened before the data. */
function closedTo({ compose }: LintContext, server: RedisDraft): readonly Found[] {
  const origin = compose?.origins.get(nameOf(server));
  if (origin === undefined) return [];
  const folder = folderOf(origin, server);
  const log = server.places.get('logfile')?.words[1]?.text ?? '';
  const logFolder = log === '' ? null : closedFolder(origin, posix.dirname(posix.resolve(folder, log)));
  // What fails on every machine is an error of the directive.
  if (logFolder?.mount.isRoots) return [];
  if (logFolder !== null) return [{ server, use: 'log', ...logFolder }];
  const data = closedFolder(origin, folder);
  const use = server.node.config.appendonly ? 'append-only file' : 'snapshots';
  return data === null ? [] : [{ server, use, ...data }];
}

/** Its user is 1001, for whom a new volume is made, and /data means nothing to it. */
const MEND_FOR_BITNAMI =
  'A named volume in place of the folder, or the folder given to the user of the image: chown -R 1001.';

export const folderNotWritable: PlayedRule = {
  id: 'folder-not-writable',
  severity: 'warning',
  when: 'On Linux a server may not write its log or its data: the folder belongs to another user, such as one that Docker makes because it is missing.',
  costs: 'The server exits at its start, or can save nothing.',
  mend: 'Keep data in /data, which the image gives to its user, and leave logfile out: docker logs has them.',
  source:
    'loadServerConfigFromString, aofOpenIfNeededOnServerStart; docker-entrypoint.sh of the official image',
  find: (site) => {
    const all = site.draft.redis.flatMap((server) => closedTo(site, server));
    return Object.entries(COSTS).flatMap(([use, [one, several]]): readonly PlayedHit[] => {
      const found = all.filter((each) => each.use === use);
      const [first] = found;
      if (first === undefined) return [];
      const names = found.map(({ server }) => nameOf(server));
      const whose = first.mount.isRoots
        ? `Docker makes the volume at ${first.mount.target} for root, and redis-server runs as another user`
        : first.isMissing
          ? `On Linux Docker makes the missing folder of ${first.mount.target} for root, and redis-server runs as another user`
          : `On Linux the folder of ${first.mount.target} belongs to another user than redis, as whom the image runs redis-server`;
      const message = `${whose}: ${list(names)} ${found.length === 1 ? one : several}.`;
      const fault = missing(site, names);
      const isBitnami = !first.mount.isRoots && first.mount.target.startsWith('/bitnami/');
      return [
        {
          at: first.mount.at,
          message,
          ...(isBitnami && { mend: MEND_FOR_BITNAMI }),
          fault: fault && { ...fault, useless: names },
        },
      ];
    });
  },
};
