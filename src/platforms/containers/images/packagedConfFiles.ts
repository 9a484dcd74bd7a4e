/**
 * The configuration files that distribution packages install, reduced to their settings and the commented-out
 * lines that users enable with sed.
 */
import { posix } from 'node:path';
import type { ServerVersion } from '../../../domain/deployment/versions/serverVersion.ts';
import { isVersionAtLeast } from '../../../domain/deployment/versions/versions.ts';
import type { FileEntry } from '../containerFiles.ts';
import { installsPackage } from './installedServer.ts';

/**
 * A line and the Redis versions that have it: from `from` up to but excluding `before`. An empty bound is
 * open.
 */
type VersionedLine = readonly [from: string, before: string, text: string];

/** Lines of the upstream redis.conf. */
const REDIS_LINES: readonly VersionedLine[] = [
  ['', '6.2', 'bind 127.0.0.1'],
  ['6.2', '', 'bind 127.0.0.1 -::1'],
  ['', '', 'protected-mode yes'],
  ['', '', 'port 6379'],
  ['', '', 'daemonize no'],
  ['', '', 'logfile ""'],
  ['', '6.2', 'save 900 1'],
  ['', '6.2', 'save 300 10'],
  ['', '6.2', 'save 60 10000'],
  ['', '', 'dir ./'],
  ['', '5.0', '# slaveof <masterip> <masterport>'],
  ['5.0', '', '# replicaof <masterip> <masterport>'],
  ['', '', '# masterauth <master-password>'],
  ['', '5.0', '# min-slaves-to-write 3'],
  ['5.0', '', '# min-replicas-to-write 3'],
  ['', '5.0', '# slave-announce-ip 5.5.5.5'],
  ['5.0', '', '# replica-announce-ip 5.5.5.5'],
  ['', '', '# requirepass foobared'],
  ['', '', '# maxmemory <bytes>'],
  ['', '', 'appendonly no'],
];

/** Lines of the upstream sentinel.conf. */
const SENTINEL_LINES: readonly VersionedLine[] = [
  ['', '7.0', '# bind 127.0.0.1 192.168.1.1'],
  ['', '7.0', '# protected-mode no'],
  ['7.0', '', 'protected-mode no'],
  ['', '', 'port 26379'],
  ['5.0', '', 'daemonize no'],
  ['5.0', '', 'logfile ""'],
  ['', '', '# sentinel announce-ip <ip>'],
  ['', '', '# sentinel announce-port <port>'],
  ['', '', 'dir /tmp'],
  ['', '', 'sentinel monitor mymaster 127.0.0.1 6379 2'],
  ['', '', '# sentinel auth-pass <master-name> <password>'],
  ['', '', 'sentinel down-after-milliseconds mymaster 30000'],
  ['6.0', '', '# requirepass <password>'],
  ['', '', 'sentinel parallel-syncs mymaster 1'],
  ['', '', 'sentinel failover-timeout mymaster 180000'],
  ['6.2', '', 'SENTINEL resolve-hostnames no'],
  ['6.2', '', 'SENTINEL announce-hostnames no'],
];

/** Debian's redis.conf also binds ::1. */
const DEBIAN_REDIS_LINES = REDIS_LINES.map(
  ([from, before, text]): VersionedLine => [from, before, text.replace(/^bind 127.0.0.1$/, '$& ::1')],
);

interface PackagedFile {
  /**
   * `manager` and `package` are regular expressions, as strings, for the package manager's command and the
   * package's name.
   */
  readonly manager: string;
  readonly package: string;
  readonly path: string;
  /** The file's path from Redis 6.0.9 on; the old path is then a symlink. */
  readonly movedTo?: string;
  readonly lines: readonly VersionedLine[];
  /** Directives that the distribution overrides. */
  readonly overrides: Readonly<Record<string, string>>;
}

const DATA_FOLDER = '/var/lib/redis';
const LOG_FOLDER = '/var/log/redis';
const APT = 'apt|apt-get|aptitude';
const YUM = 'yum|dnf|microdnf';

const FILES: readonly PackagedFile[] = [
  {
    manager: APT,
    package: 'redis|redis-server',
    path: '/etc/redis/redis.conf',
    lines: DEBIAN_REDIS_LINES,
    overrides: { daemonize: 'yes', logfile: `${LOG_FOLDER}/redis-server.log`, dir: DATA_FOLDER },
  },
  {
    manager: APT,
    package: 'redis-sentinel',
    path: '/etc/redis/sentinel.conf',
    lines: SENTINEL_LINES,
    overrides: { daemonize: 'yes', logfile: `${LOG_FOLDER}/redis-sentinel.log`, dir: DATA_FOLDER },
  },
  {
    manager: 'apk',
    package: 'redis',
    path: '/etc/redis.conf',
    lines: REDIS_LINES,
    overrides: { logfile: `${LOG_FOLDER}/redis.log`, dir: DATA_FOLDER },
  },
  {
    manager: 'apk',
    package: 'redis',
    path: '/etc/sentinel.conf',
    lines: SENTINEL_LINES,
    overrides: { logfile: `${LOG_FOLDER}/sentinel.log` },
  },
  {
    manager: YUM,
    package: 'redis',
    path: '/etc/redis.conf',
    movedTo: '/etc/redis/redis.conf',
    lines: REDIS_LINES,
    overrides: { logfile: `${LOG_FOLDER}/redis.log`, dir: DATA_FOLDER },
  },
  {
    manager: YUM,
    package: 'redis',
    path: '/etc/redis-sentinel.conf',
    movedTo: '/etc/redis/sentinel.conf',
    lines: SENTINEL_LINES,
    overrides: { logfile: `${LOG_FOLDER}/sentinel.log` },
  },
];

function textOf(
  { lines, overrides }: Pick<PackagedFile, 'lines' | 'overrides'>,
  server: ServerVersion | undefined,
): string {
  const present = lines
    .filter(
      ([from, before]) =>
        isVersionAtLeast(server, from || '0') && (before === '' || !isVersionAtLeast(server, before)),
    )
    .map(([, , text]) => {
      const [name = ''] = text.split(' ');
      return name in overrides ? `${name} ${overrides[name]}` : text;
    });
  const added = Object.entries(overrides).map(([name, value]) => `${name} ${value}`);
  return `${[...new Set([...present, ...added])].join('\n')}\n`;
}

/** The upstream redis.conf or sentinel.conf of a release. */
export function upstreamConfFile(
  name: 'redis.conf' | 'sentinel.conf',
  server: ServerVersion | undefined,
): string {
  return textOf({ lines: name === 'redis.conf' ? REDIS_LINES : SENTINEL_LINES, overrides: {} }, server);
}

const FOLDER: FileEntry = { kind: 'folder', isNew: false };

/**
 * The files and folders that the installed packages add. `installed` is the text of all RUN steps of the
 * image.
 */
export function packagedFiles(
  installed: string,
  server: ServerVersion | null,
): readonly (readonly [path: string, entry: FileEntry])[] {
  const installedFiles = FILES.filter((file) => installsPackage(installed, file.manager, file.package));
  const files = installedFiles.flatMap((file): (readonly [string, FileEntry])[] => {
    const text: FileEntry = {
      kind: 'file',
      text: textOf(file, server ?? undefined),
      executable: false,
      origin: null,
    };
    return file.movedTo === undefined || !isVersionAtLeast(server ?? undefined, '6.0.9')
      ? [[file.path, text]]
      : [
          [file.movedTo, text],
          [file.path, { kind: 'link', to: file.movedTo }],
        ];
  });
  const folders = files.map(([path]) => posix.dirname(path));
  return [
    ...(files.length === 0 ? [] : [DATA_FOLDER, LOG_FOLDER, ...folders]).map(
      (path) => [path, FOLDER] as const,
    ),
    ...files,
  ];
}
