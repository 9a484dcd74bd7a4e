/**
 * The configuration files that packages of distributions bring: of each its settings, and the comments that people make
 * settings of with sed.
 */
import { posix } from 'node:path';
import type { ServerVersion } from '../../domain/deployment/serverVersion.ts';
import { isFrom } from '../../domain/deployment/versions.ts';
import type { Entry } from './files.ts';
import { installs } from './installedServer.ts';

/** The versions of Redis that have a line: from one on, and before another; empty: all. */
type Line = readonly [from: string, before: string, text: string];

/** As Redis' own redis.conf has them. */
const REDIS: readonly Line[] = [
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

/** As Redis' own sentinel.conf has them. */
const SENTINEL: readonly Line[] = [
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

/** Debian's listens on ::1, too. */
const DEBIAN_REDIS = REDIS.map(
  ([from, before, text]): Line => [from, before, text.replace(/^bind 127.0.0.1$/, '$& ::1')],
);

interface PackagedFile {
  /** Patterns. */
  readonly manager: string;
  readonly package: string;
  readonly path: string;
  /** Where it lies from Redis 6.0.9 on, with a link at the old place. */
  readonly movedTo?: string;
  readonly lines: readonly Line[];
  /** What the distribution sets otherwise. */
  readonly own: Readonly<Record<string, string>>;
}

const DATA = '/var/lib/redis';
const LOGS = '/var/log/redis';
const APT = 'apt|apt-get|aptitude';
const YUM = 'yum|dnf|microdnf';

const FILES: readonly PackagedFile[] = [
  {
    manager: APT,
    package: 'redis|redis-server',
    path: '/etc/redis/redis.conf',
    lines: DEBIAN_REDIS,
    own: { daemonize: 'yes', logfile: `${LOGS}/redis-server.log`, dir: DATA },
  },
  {
    manager: APT,
    package: 'redis-sentinel',
    path: '/etc/redis/sentinel.conf',
    lines: SENTINEL,
    own: { daemonize: 'yes', logfile: `${LOGS}/redis-sentinel.log`, dir: DATA },
  },
  {
    manager: 'apk',
    package: 'redis',
    path: '/etc/redis.conf',
    lines: REDIS,
    own: { logfile: `${LOGS}/redis.log`, dir: DATA },
  },
  {
    manager: 'apk',
    package: 'redis',
    path: '/etc/sentinel.conf',
    lines: SENTINEL,
    own: { logfile: `${LOGS}/sentinel.log` },
  },
  {
    manager: YUM,
    package: 'redis',
    path: '/etc/redis.conf',
    movedTo: '/etc/redis/redis.conf',
    lines: REDIS,
    own: { logfile: `${LOGS}/redis.log`, dir: DATA },
  },
  {
    manager: YUM,
    package: 'redis',
    path: '/etc/redis-sentinel.conf',
    movedTo: '/etc/redis/sentinel.conf',
    lines: SENTINEL,
    own: { logfile: `${LOGS}/sentinel.log` },
  },
];

function textOf(
  { lines, own }: Pick<PackagedFile, 'lines' | 'own'>,
  server: ServerVersion | undefined,
): string {
  const there = lines
    .filter(([from, before]) => isFrom(server, from || '0') && (before === '' || !isFrom(server, before)))
    .map(([, , text]) => {
      const [name = ''] = text.split(' ');
      return name in own ? `${name} ${own[name]}` : text;
    });
  const added = Object.entries(own).map(([name, value]) => `${name} ${value}`);
  return `${[...new Set([...there, ...added])].join('\n')}\n`;
}

/** Redis' own redis.conf or sentinel.conf, as a release of this version has it. */
export function releasedFile(
  name: 'redis.conf' | 'sentinel.conf',
  server: ServerVersion | undefined,
): string {
  return textOf({ lines: name === 'redis.conf' ? REDIS : SENTINEL, own: {} }, server);
}

const FOLDER: Entry = { kind: 'folder', isNew: false };

/** `installed`: what all RUN steps of an image say. */
export function packagedFiles(
  installed: string,
  server: ServerVersion | null,
): readonly (readonly [path: string, entry: Entry])[] {
  const brought = FILES.filter((file) => installs(installed, file.manager, file.package));
  const files = brought.flatMap((file): (readonly [string, Entry])[] => {
    const text: Entry = {
      kind: 'file',
      text: textOf(file, server ?? undefined),
      executable: false,
      origin: null,
    };
    return file.movedTo === undefined || !isFrom(server ?? undefined, '6.0.9')
      ? [[file.path, text]]
      : [
          [file.movedTo, text],
          [file.path, { kind: 'link', to: file.movedTo }],
        ];
  });
  const folders = files.map(([path]) => posix.dirname(path));
  return [
    ...(files.length === 0 ? [] : [DATA, LOGS, ...folders]).map((path) => [path, FOLDER] as const),
    ...files,
  ];
}
