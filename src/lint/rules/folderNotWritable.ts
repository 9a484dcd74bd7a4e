import { posix } from 'node:path';
import { folderNotWritable as folderNotWritableCause } from '../../domain/causes/processCauses.ts';
import type { RedisDraft } from '../../domain/deployment/deploymentDraft.ts';
import { dataPathOf } from '../../input/compose/serverToNode.ts';
import { formatList } from '../../util/text/format.ts';
import { findUnwritableFolder, type UnwritableFolder } from '../fileOwnership.ts';
import { type LintContext, nameOf } from '../lintContext.ts';
import type { SimulatedHit, SimulatedRule } from '../rule.ts';
import { faultForMissingNodes } from '../startupFailures.ts';
import { allLinksOf } from '../writeObstacles.ts';

type FileKind = 'log' | 'append-only file' | 'snapshots';

/**
 * The consequence for each kind of file, in singular and plural, to follow the server names in the message.
 */
const CONSEQUENCES: Readonly<Record<FileKind, readonly [string, string]>> = {
  log: ['cannot open its log file and exits at startup', 'cannot open their log files and exit at startup'],
  'append-only file': [
    'cannot write its AOF and exits at startup',
    'cannot write their AOFs and exit at startup',
  ],
  snapshots: [
    'cannot save RDB snapshots. A master then refuses writes, and a replica cannot sync',
    'cannot save RDB snapshots. A master then refuses writes, and a replica cannot sync',
  ],
};

interface WriteFailure extends UnwritableFolder {
  readonly server: RedisDraft;
  readonly use: FileKind;
}

/** Returns the first unwritable folder that a server would hit. Redis opens its log before its data files. */
function findWriteFailure({ compose }: LintContext, server: RedisDraft): readonly WriteFailure[] {
  const origin = compose?.origins.get(nameOf(server));
  if (origin === undefined) return [];
  const folder = dataPathOf(origin, server.node.config);
  const log = server.places.get('logfile')?.words[1]?.text ?? '';
  const logFolder =
    log === '' ? null : findUnwritableFolder(origin, posix.dirname(posix.resolve(folder, log)));
  // A log file in a root-owned volume fails whatever the host's permissions are. Loading already reports that
  // as an error in the `logfile` directive.
  if (logFolder?.mount.isRootOwned) return [];
  if (logFolder !== null) return [{ server, use: 'log', ...logFolder }];
  const data = findUnwritableFolder(origin, folder);
  const use = server.node.config.appendonly ? 'append-only file' : 'snapshots';
  return data === null ? [] : [{ server, use, ...data }];
}

/** Bitnami images run as user 1001, who owns a new named volume, and do not use /data. */
const BITNAMI_FIX = 'Use a named volume, or run chown -R 1001 on the directory.';

export const folderNotWritable: SimulatedRule = {
  id: 'folder-not-writable',
  severity: 'warning',
  when: 'On Linux, the log or data directory belongs to another user.',
  costs: 'The server exits at startup, or cannot save.',
  cause: folderNotWritableCause,
  source:
    'loadServerConfigFromString, aofOpenIfNeededOnServerStart; docker-entrypoint.sh of the official image',
  find: (context) => {
    const all = context.draft.redis.flatMap((server) => findWriteFailure(context, server));
    return Object.entries(CONSEQUENCES).flatMap(([use, [singular, plural]]): readonly SimulatedHit[] => {
      const failures = all.filter((each) => each.use === use);
      const [first] = failures;
      if (first === undefined) return [];
      const names = failures.map(({ server }) => nameOf(server));
      const cause = first.mount.isRootOwned
        ? `Docker creates the volume at ${first.mount.target} as root, but redis-server runs as another user`
        : first.isMissing
          ? `On Linux, Docker creates the missing host directory for ${first.mount.target} as root, but redis-server runs as another user`
          : `On Linux, the directory mounted at ${first.mount.target} does not belong to the user that runs redis-server`;
      const message = `${cause}.`;
      const detail = `${formatList(names)} ${failures.length === 1 ? singular : plural}.`;
      const fault = faultForMissingNodes(context, names);
      const isBitnami = !first.mount.isRootOwned && first.mount.target.startsWith('/bitnami/');
      return [
        {
          at: first.mount.at,
          message,
          detail,
          // Who owns a directory of the host depends on that host.
          ...(first.mount.isRootOwned && { consequence: { breaks: allLinksOf(names) } }),
          ...(isBitnami && { fix: BITNAMI_FIX }),
          fault: fault && { ...fault, unusableNodes: names },
        },
      ];
    });
  },
};
