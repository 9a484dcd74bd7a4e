/** What bitnami's images of Sentinels make of their variables: sentinel.conf. */
import { entryOf, makeLink, mountOf, readFile, realPath, remove, writeFile } from '../files.ts';
import { isFrom, type Starting } from './apps.ts';
import { tlsLines, tlsOf, tlsRefusals } from './tls.ts';
import { emptyPassword, isYes, portError } from './variables.ts';

const LOWEST_FREE_PORT = 1_024;

function isPositive(value: string): boolean {
  return /^\d+$/.test(value) && Number(value) > 0;
}

/** What the variables say, with the image's defaults. */
function settingsOf({ app, get }: Starting) {
  const { prefix, master, product } = app;
  const own = (name: string, otherwise?: string) => get(`${prefix}_SENTINEL_${name}`, otherwise);
  const ofMaster = (name: string, otherwise?: string) => get(`${prefix}_${master}_${name}`, otherwise);
  return {
    port: own('PORT_NUMBER', '26379'),
    quorum: own('QUORUM', '2'),
    downAfter: own('DOWN_AFTER_MILLISECONDS', '60000'),
    failoverTimeout: own('FAILOVER_TIMEOUT', '180000'),
    rebootDownAfter: own(`${master}_REBOOT_DOWN_AFTER_PERIOD`, '0'),
    resolveHostnames: own('RESOLVE_HOSTNAMES', 'yes'),
    announceHostnames: own('ANNOUNCE_HOSTNAMES', 'no'),
    announceIp: own('ANNOUNCE_IP'),
    announcePort: own('ANNOUNCE_PORT'),
    password: own('PASSWORD'),
    set: ofMaster('SET', `my${master.toLowerCase()}`),
    host: ofMaster('HOST', product),
    masterPort: ofMaster('PORT_NUMBER', '6379'),
    masterUser: ofMaster('USER'),
    masterPassword: ofMaster('PASSWORD'),
  };
}

type Settings = ReturnType<typeof settingsOf>;

/** Since then a Sentinel needs a password of its own, or leave to have none. */
function lacksPassword({ app, get, version }: Starting, { password }: Settings): boolean {
  const [isTold] = version;
  const isAsked = isTold !== undefined && app.product === 'redis' && isFrom(version, 8, 10);
  return isAsked && password === '' && !isYes(get('ALLOW_EMPTY_PASSWORD'));
}

/** What keeps the container from starting, in its words. */
function refusals(starting: Starting, settings: Settings): readonly string[] {
  const { app, files, isRoot } = starting;
  const tls = tlsOf(starting);
  const isClosed = tls !== null && settings.port === '0';
  const error = isClosed ? null : portError(settings.port, isRoot ? 0 : LOWEST_FREE_PORT);
  const isReadOnly = mountOf(files, realPath(files, app.config))?.readOnly === true;
  const notPositive = (value: string, name: string) =>
    isPositive(value) ? [] : [`Invalid ${name} value (only positive integers allowed)`];
  return [
    ...(lacksPassword(starting, settings) ? [emptyPassword(`${app.prefix}_SENTINEL_PASSWORD`)] : []),
    ...(isReadOnly ? [`The configuration file ${app.config} is not writable`] : []),
    ...notPositive(settings.quorum, 'quorum'),
    ...notPositive(settings.downAfter, 'down-after-milliseconds'),
    ...notPositive(settings.failoverTimeout, 'failover-timeout'),
    ...(error === null
      ? []
      : [
          `An invalid port was specified in the environment variable ${app.prefix}_SENTINEL_PORT_NUMBER: ${error}`,
        ]),
    ...tlsRefusals(starting, tls),
  ];
}

type Line = readonly [directive: string, value: string];

function linesOf(starting: Starting, settings: Settings): readonly Line[] {
  const { version } = starting;
  const { set } = settings;
  const tls = tlsOf(starting);
  const all: readonly Line[] = [
    ['requirepass', settings.password],
    ['sentinel monitor', `${set} ${settings.host} ${settings.masterPort} ${settings.quorum}`],
    ['sentinel down-after-milliseconds', `${set} ${settings.downAfter}`],
    ['sentinel failover-timeout', `${set} ${settings.failoverTimeout}`],
    ['sentinel parallel-syncs', `${set} 1`],
    ['sentinel auth-pass', settings.masterPassword && `${set} ${settings.masterPassword}`],
    ['sentinel auth-user', settings.masterUser && `${set} ${settings.masterUser}`],
    ['sentinel announce-ip', settings.announceIp],
    ['sentinel announce-port', settings.announcePort],
    ['sentinel resolve-hostnames', isFrom(version, 6, 2) ? settings.resolveHostnames : ''],
    ['sentinel announce-hostnames', isFrom(version, 6, 2) ? settings.announceHostnames : ''],
    [
      'sentinel master-reboot-down-after-period',
      isFrom(version, 7, 0) ? `${set} ${settings.rebootDownAfter}` : '',
    ],
    ['port', settings.port],
    ...tlsLines(starting, tls),
    ['tls-replication', tls === null ? '' : 'yes'],
  ];
  return all.filter(([, value]) => value !== '');
}

/** The line that has the directive is replaced; where there is none, one is added. */
function setLine(text: string, [directive, value]: Line): string {
  const pattern = new RegExp(`^[ \\t]*${directive} .*`, 'gm');
  const line = `${directive} ${value}`;
  return pattern.test(text) ? text.replace(pattern, () => line) : `${text}${line}\n`;
}

/**
 * Writes the configuration, or gives the words with which the container ends. It is kept in the volume: once it is there, the
 * variables count no more.
 */
export function setUpSentinel(starting: Starting): string | null {
  const { app, files } = starting;
  const settings = settingsOf(starting);
  const refused = refusals(starting, settings);
  if (refused.length > 0) return refused.join('; ');
  const kept = `/bitnami/${app.name}/conf`;
  const file = `${kept}/sentinel.conf`;
  if (entryOf(files, file) === null) {
    const text = linesOf(starting, settings).reduce(
      setLine,
      readFile(files, app.config).text.replace(/\n?$/, '\n'),
    );
    writeFile(files, file, text);
  }
  const folder = app.config.replace('/sentinel.conf', '');
  const mount = files.mounts.find(({ target }) => target === folder || target === app.config);
  if (mount !== undefined) return `rm: cannot remove '${mount.target}': Device or resource busy`;
  remove(files, folder);
  makeLink(files, kept, folder);
  return null;
}
