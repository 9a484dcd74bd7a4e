/** The four Bitnami images (Redis or Valkey, server or Sentinel): their names, paths and default files. */
import type { ContainerFiles, FileEntry } from '../../containerFiles.ts';
import type { VariableReader } from './environment.ts';

export interface BitnamiApp {
  /** The name used in the image name and in its paths, such as `redis-sentinel`. */
  readonly name: string;
  readonly product: 'redis' | 'valkey';
  readonly isSentinel: boolean;
  /** The prefix of the image's environment variables. */
  readonly prefix: 'REDIS' | 'VALKEY';
  /** The word for a master in the image's environment variables. */
  readonly master: 'MASTER' | 'PRIMARY';
  readonly config: string;
}

/** The inputs from which a Bitnami image's scripts write a container's configuration. */
export interface SetupContext {
  readonly app: BitnamiApp;
  readonly get: VariableReader;
  readonly files: ContainerFiles;
  readonly address: string;
  readonly isRoot: boolean;
  /** The image's version; empty for the latest. */
  readonly version: readonly number[];
}

function appOf(product: BitnamiApp['product'], isSentinel: boolean): BitnamiApp {
  const name = isSentinel ? `${product}-sentinel` : product;
  const file = isSentinel ? 'sentinel.conf' : `${product}.conf`;
  const isRedis = product === 'redis';
  return {
    name,
    product,
    isSentinel,
    prefix: isRedis ? 'REDIS' : 'VALKEY',
    master: isRedis ? 'MASTER' : 'PRIMARY',
    config: `/opt/bitnami/${name}/etc/${file}`,
  };
}

const APPS: readonly BitnamiApp[] = [false, true].flatMap((isSentinel) => [
  appOf('redis', isSentinel),
  appOf('valkey', isSentinel),
]);

export function findBitnamiApp(name: string): BitnamiApp | undefined {
  return APPS.find((app) => app.name === name);
}

/**
 * Whether `version` is `major.minor` or later. A missing part counts as the latest, as in the image tag `7`.
 */
export function isImageAtLeast(version: readonly number[], major: number, minor: number): boolean {
  const [ownMajor = Number.POSITIVE_INFINITY, ownMinor = Number.POSITIVE_INFINITY] = version;
  return ownMajor > major || (ownMajor === major && ownMinor >= minor);
}

/**
 * The default redis.conf. Bitnami's scripts replace each line that has a directive, commented out or not, and
 * never add one, so every directive that they can set has a line here.
 */
const SERVER_CONFIG = [
  'bind 127.0.0.1 -::1',
  'protected-mode yes',
  'port 6379',
  'appendonly no',
  'save ""',
  ...['requirepass', 'aclfile', 'masteruser', 'masterauth', 'replicaof', 'replica-announce-ip'],
  ...['slaveof', 'replica-announce-port', 'io-threads', 'io-threads-do-reads'],
  ...['tls-port', 'tls-cert-file', 'tls-key-file', 'tls-ca-cert-file', 'tls-ca-cert-dir'],
  ...['tls-dh-params-file', 'tls-auth-clients', 'tls-replication'],
].map((line) => (line.includes(' ') ? line : `# ${line} `));

const SENTINEL_CONFIG = [
  'protected-mode no',
  'port 26379',
  'bind 0.0.0.0 ::',
  'sentinel monitor mymaster 127.0.0.1 6379 2',
  'sentinel down-after-milliseconds mymaster 30000',
  'sentinel parallel-syncs mymaster 1',
  'sentinel failover-timeout mymaster 180000',
];

export function defaultConfigOf({ isSentinel }: BitnamiApp): string {
  return `${(isSentinel ? SENTINEL_CONFIG : SERVER_CONFIG).join('\n')}\n`;
}

const SCRIPTS = ['entrypoint', 'setup', 'run'];
const FOLDER: FileEntry = { kind: 'folder', isNew: false };

function foldersOf({ name }: BitnamiApp): readonly string[] {
  const home = `/opt/bitnami/${name}`;
  const scripts = ['/opt/bitnami', '/opt/bitnami/scripts', `/opt/bitnami/scripts/${name}`];
  const volume = `/bitnami/${name}`;
  const inHome = ['etc', 'logs', 'tmp'].map((folder) => `${home}/${folder}`);
  return [...scripts, home, ...inHome, '/bitnami', volume, `${volume}/conf`, `${volume}/data`];
}

/**
 * The files of an image. Each script only calls `bitnami`, a program that exists only in the emulator and
 * does the script's work (see `runBitnamiScript`).
 */
export function imageFilesOf(app: BitnamiApp): readonly (readonly [path: string, entry: FileEntry])[] {
  const file = (text: string): FileEntry => ({ kind: 'file', text, executable: true, origin: null });
  const folder = `/opt/bitnami/scripts/${app.name}`;
  return [
    ...foldersOf(app).map((path) => [path, FOLDER] as const),
    [app.config, file(defaultConfigOf(app))],
    ...SCRIPTS.map(
      (name) =>
        [`${folder}/${name}.sh`, file(`#!/bin/bash\nexec bitnami ${app.name} ${name} "$@"\n`)] as const,
    ),
    ...['entrypoint', 'run'].map(
      (name) => [`/${name}.sh`, { kind: 'link', to: `${folder}/${name}.sh` }] as const,
    ),
  ];
}
