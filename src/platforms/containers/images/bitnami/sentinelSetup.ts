/** Generates sentinel.conf from environment variables, as Bitnami's Sentinel images do. */
import {
  type ContainerFiles,
  entryOf,
  makeFolder,
  makeLink,
  mountOf,
  readFile,
  realPath,
  removePath,
  writeFile,
} from '../../containerFiles.ts';
import { emptyPasswordError, isYes, portError } from './environment.ts';
import { isImageAtLeast, type SetupContext } from './imageVariants.ts';
import { tlsErrors, tlsLines, tlsSettingsOf } from './tlsSetup.ts';

const MIN_UNPRIVILEGED_PORT = 1_024;

function isPositive(value: string): boolean {
  return /^\d+$/.test(value) && Number(value) > 0;
}

/** Reads the settings from the environment, with the image's defaults. */
function settingsOf({ app, get }: SetupContext) {
  const { prefix, master, product } = app;
  const sentinelVariable = (name: string, fallback?: string) => get(`${prefix}_SENTINEL_${name}`, fallback);
  const masterVariable = (name: string, fallback?: string) => get(`${prefix}_${master}_${name}`, fallback);
  return {
    port: sentinelVariable('PORT_NUMBER', '26379'),
    quorum: sentinelVariable('QUORUM', '2'),
    downAfter: sentinelVariable('DOWN_AFTER_MILLISECONDS', '60000'),
    failoverTimeout: sentinelVariable('FAILOVER_TIMEOUT', '180000'),
    rebootDownAfter: sentinelVariable(`${master}_REBOOT_DOWN_AFTER_PERIOD`, '0'),
    resolveHostnames: sentinelVariable('RESOLVE_HOSTNAMES', 'yes'),
    announceHostnames: sentinelVariable('ANNOUNCE_HOSTNAMES', 'no'),
    announceIp: sentinelVariable('ANNOUNCE_IP'),
    announcePort: sentinelVariable('ANNOUNCE_PORT'),
    password: sentinelVariable('PASSWORD'),
    set: masterVariable('SET', `my${master.toLowerCase()}`),
    host: masterVariable('HOST', product),
    masterPort: masterVariable('PORT_NUMBER', '6379'),
    masterUser: masterVariable('USER'),
    masterPassword: masterVariable('PASSWORD'),
  };
}

type BitnamiSentinelSettings = ReturnType<typeof settingsOf>;

/**
 * Whether a required password is missing. From Redis 8.10 the image needs a Sentinel password or
 * `ALLOW_EMPTY_PASSWORD`.
 */
function lacksPassword({ app, get, version }: SetupContext, { password }: BitnamiSentinelSettings): boolean {
  const [major] = version;
  const isRequired = major !== undefined && app.product === 'redis' && isImageAtLeast(version, 8, 10);
  return isRequired && password === '' && !isYes(get('ALLOW_EMPTY_PASSWORD'));
}

/** The image's error messages for settings that prevent the container from starting. */
function validationErrors(setup: SetupContext, settings: BitnamiSentinelSettings): readonly string[] {
  const { app, files, isRoot } = setup;
  const tls = tlsSettingsOf(setup);
  const isPlainPortOff = tls !== null && settings.port === '0';
  const error = isPlainPortOff ? null : portError(settings.port, isRoot ? 0 : MIN_UNPRIVILEGED_PORT);
  const isReadOnly = mountOf(files, realPath(files, app.config))?.readOnly === true;
  const notPositive = (value: string, name: string) =>
    isPositive(value) ? [] : [`Invalid ${name} value (only positive integers allowed)`];
  return [
    ...(lacksPassword(setup, settings) ? [emptyPasswordError(`${app.prefix}_SENTINEL_PASSWORD`)] : []),
    ...(isReadOnly ? [`The configuration file ${app.config} is not writable`] : []),
    ...notPositive(settings.quorum, 'quorum'),
    ...notPositive(settings.downAfter, 'down-after-milliseconds'),
    ...notPositive(settings.failoverTimeout, 'failover-timeout'),
    ...(error === null
      ? []
      : [
          `An invalid port was specified in the environment variable ${app.prefix}_SENTINEL_PORT_NUMBER: ${error}`,
        ]),
    ...tlsErrors(setup, tls),
  ];
}

type SentinelConfLine = readonly [directive: string, value: string];

function linesOf(setup: SetupContext, settings: BitnamiSentinelSettings): readonly SentinelConfLine[] {
  const { version } = setup;
  const { set } = settings;
  const tls = tlsSettingsOf(setup);
  const all: readonly SentinelConfLine[] = [
    ['requirepass', settings.password],
    ['sentinel monitor', `${set} ${settings.host} ${settings.masterPort} ${settings.quorum}`],
    ['sentinel down-after-milliseconds', `${set} ${settings.downAfter}`],
    ['sentinel failover-timeout', `${set} ${settings.failoverTimeout}`],
    ['sentinel parallel-syncs', `${set} 1`],
    ['sentinel auth-pass', settings.masterPassword && `${set} ${settings.masterPassword}`],
    ['sentinel auth-user', settings.masterUser && `${set} ${settings.masterUser}`],
    ['sentinel announce-ip', settings.announceIp],
    ['sentinel announce-port', settings.announcePort],
    ['sentinel resolve-hostnames', isImageAtLeast(version, 6, 2) ? settings.resolveHostnames : ''],
    ['sentinel announce-hostnames', isImageAtLeast(version, 6, 2) ? settings.announceHostnames : ''],
    [
      'sentinel master-reboot-down-after-period',
      isImageAtLeast(version, 7, 0) ? `${set} ${settings.rebootDownAfter}` : '',
    ],
    ['port', settings.port],
    ...tlsLines(setup, tls),
    ['tls-replication', tls === null ? '' : 'yes'],
  ];
  return all.filter(([, value]) => value !== '');
}

/** Replaces the lines that have the directive, or appends one if there is none. */
function setLine(text: string, [directive, value]: SentinelConfLine): string {
  const pattern = new RegExp(`^[ \\t]*${directive} .*`, 'gm');
  const line = `${directive} ${value}`;
  return pattern.test(text) ? text.replace(pattern, () => line) : `${text}${line}\n`;
}

/**
 * Writes sentinel.conf. Returns the error message with which the container exits, or null on success. The
 * file is kept in the volume; once it exists, the variables no longer affect it.
 */
export function setUpSentinel(setup: SetupContext): string | null {
  const { app, files } = setup;
  const settings = settingsOf(setup);
  const errors = validationErrors(setup, settings);
  if (errors.length > 0) return errors.join('; ');
  const volumeFolder = `/bitnami/${app.name}/conf`;
  const file = `${volumeFolder}/sentinel.conf`;
  if (entryOf(files, file) === null) {
    const text = linesOf(setup, settings).reduce(
      setLine,
      readFile(files, app.config).text.replace(/\n?$/, '\n'),
    );
    makeFolder(files, volumeFolder, true);
    writeFile(files, file, text);
  }
  const folder = app.config.replace('/sentinel.conf', '');
  const mount = files.mounts.find(({ target }) => target === folder || target === app.config);
  if (mount !== undefined) return `rm: cannot remove '${mount.target}': Device or resource busy`;
  removePath(files, folder);
  makeLink(files, volumeFolder, folder);
  return null;
}

/** Whether the setup of bitnami/redis-sentinel has run, which leaves a link in place of the config folder. */
export function isSentinelSetUp(files: ContainerFiles): boolean {
  const folder = '/opt/bitnami/redis-sentinel/etc';
  return realPath(files, folder) !== folder;
}
