/** Generates redis.conf from environment variables, as Bitnami's server images do. */
import { IMAGE_LIMIT } from '../../container.ts';
import { entryOf, readFile, writeFile } from '../../containerFiles.ts';
import { emptyPasswordError, isYes, portError } from './environment.ts';
import { type BitnamiApp, isImageAtLeast, type SetupContext } from './imageVariants.ts';
import { tlsErrors, tlsLines, tlsSettingsOf } from './tlsSetup.ts';

/** The replication settings: the master to replicate from, and the credentials for it. */
interface Upstream {
  /** The value of `REPLICATION_MODE`; empty for a standalone server. */
  readonly mode: string;
  readonly host: string;
  readonly port: string;
  /** Empty if the image does not support ACL users. */
  readonly user: string;
  readonly password: string;
}

function upstreamOf({ app, get, version }: SetupContext): Upstream {
  const { prefix, master, product } = app;
  const masterVariable = (name: string, fallback?: string) => get(`${prefix}_${master}_${name}`, fallback);
  const hasUsers = product === 'redis' && isImageAtLeast(version, 7, 2);
  const fallback = hasUsers && masterVariable('USER') === '' ? get(`${prefix}_PASSWORD`) : '';
  return {
    mode: get(`${prefix}_REPLICATION_MODE`),
    host: masterVariable('HOST'),
    port: masterVariable('PORT_NUMBER', '6379'),
    user: hasUsers ? masterVariable('USER', get(`${prefix}_USER`, 'default')) : '',
    password: masterVariable('PASSWORD', fallback),
  };
}

function isReplica({ product }: BitnamiApp, mode: string): boolean {
  return mode === 'replica' || (mode === 'slave' && product === 'redis');
}

/** The image's error messages for invalid replica settings. */
function replicaErrors({ app, get }: SetupContext, { port, password }: Upstream): readonly string[] {
  const name = `${app.prefix}_${app.master}`;
  const error = portError(port);
  return [
    ...(error === null
      ? []
      : [`An invalid port was specified in the environment variable ${name}_PORT_NUMBER: ${error}`]),
    ...(password === '' && !isYes(get('ALLOW_EMPTY_PASSWORD'))
      ? [emptyPasswordError(`${name}_PASSWORD`)]
      : []),
  ];
}

/** The image's error messages for settings that prevent the container from starting. */
function validationErrors(setup: SetupContext, upstream: Upstream): readonly string[] {
  const { app, get } = setup;
  const password = `${app.prefix}_PASSWORD`;
  const errors = [
    ...(get(password) === '' && !isYes(get('ALLOW_EMPTY_PASSWORD')) ? [emptyPasswordError(password)] : []),
    ...tlsErrors(setup, tlsSettingsOf(setup)),
  ];
  const { mode } = upstream;
  if (isReplica(app, mode)) return [...errors, ...replicaErrors(setup, upstream)];
  const master = app.master.toLowerCase();
  if (mode === '' || mode === master) return errors;
  return [...errors, `Invalid replication mode. Available options are '${master}/replica'`];
}

/** A directive and its value; a null value removes the directive. */
type ServerConfLine = readonly [directive: string, value: string | null];

function lineIfSet(directive: string, value: string): readonly ServerConfLine[] {
  return value === '' ? [] : [[directive, value]];
}

function generalLines(setup: SetupContext): readonly ServerConfLine[] {
  const { app, get } = setup;
  const variable = (name: string, fallback?: string) => get(`${app.prefix}_${name}`, fallback);
  const isDefaultUser = app.product === 'valkey' || variable('USER') === '';
  return [
    ...lineIfSet('protected-mode', isYes(get('ALLOW_EMPTY_PASSWORD')) ? 'no' : ''),
    ...lineIfSet('bind', isYes(variable('ALLOW_REMOTE_CONNECTIONS', 'yes')) ? '0.0.0.0 ::' : ''),
    ['appendonly', variable('AOF_ENABLED', 'yes')],
    ['port', variable('PORT_NUMBER', '6379')],
    ...tlsLines(setup, tlsSettingsOf(setup)),
    ...lineIfSet('io-threads-do-reads', variable('IO_THREADS_DO_READS')),
    ...lineIfSet('io-threads', variable('IO_THREADS')),
    ['requirepass', variable('REQUIREPASS', isDefaultUser ? variable('PASSWORD') : '') || null],
    ...lineIfSet('aclfile', variable('ACLFILE')),
  ];
}

function replicationLines(setup: SetupContext, upstream: Upstream): readonly ServerConfLine[] {
  const { app, get, address, version } = setup;
  const { mode, host, port, user, password } = upstream;
  if (mode === '') return [];
  const replicates = isReplica(app, mode);
  const auth = replicates || user !== '' ? password : get(`${app.prefix}_PASSWORD`);
  if (!isImageAtLeast(version, 5, 0))
    return [...lineIfSet('masterauth', auth), ...lineIfSet('slaveof', replicates ? `${host} ${port}` : '')];
  return [
    ...lineIfSet('tls-replication', tlsSettingsOf(setup) === null ? '' : 'yes'),
    ['replica-announce-ip', get(`${app.prefix}_REPLICA_IP`, address)],
    // Defaults to the master's port rather than the server's own, as the real image does.
    ['replica-announce-port', get(`${app.prefix}_REPLICA_PORT`, port)],
    ...lineIfSet('masteruser', auth === '' ? '' : user),
    ...lineIfSet('masterauth', auth),
    ...lineIfSet('replicaof', replicates ? `${host} ${port}` : ''),
  ];
}

/** Replaces every line that has the directive, commented out or not. Never adds a line. */
function setLine(text: string, [directive, value]: ServerConfLine): string {
  if (value === null) return text.replace(new RegExp(`^[ \\t]*${directive} .*\\n?`, 'gm'), '');
  return text.replace(new RegExp(`^#*[ \\t]*${directive} .*`, 'gm'), () => `${directive} ${value}`);
}

function splitList(text: string): readonly string[] {
  return text.split(/[,\s]+/).filter((word) => word !== '');
}

/** Lines for repeatable directives, which are appended to the file. */
function appendedLines({ app, get, files }: SetupContext, text: string): readonly string[] {
  const { prefix, name } = app;
  const overrides = get(`${prefix}_OVERRIDES_FILE`, `/opt/bitnami/${name}/mounted-etc/overrides.conf`);
  // The image skips a command that is already disabled, as it is after a restart.
  const renames = splitList(get(`${prefix}_DISABLE_COMMANDS`)).map(
    (command) => `rename-command ${command} ""`,
  );
  return [
    ...splitList(get(`${prefix}_RDB_POLICY`)).map((point) => `save ${point.replace(/#/g, ' ')}`),
    ...[...new Set(renames)].filter((line) => !text.split('\n').includes(line)),
    ...(entryOf(files, overrides)?.kind === 'file' ? [`include ${overrides}`] : []),
  ];
}

function missingMasterError({ app: { prefix, master }, get }: SetupContext): string {
  const name = `${prefix}_${master}_HOST`;
  return get(`${prefix}_SENTINEL_HOST`) === ''
    ? `timeout reached before the port went into state "inuse" (${name} is not set)`
    : `${IMAGE_LIMIT} look up the master through ${prefix}_SENTINEL_HOST. Set ${name}`;
}

function configure(setup: SetupContext, upstream: Upstream): void {
  const { app, files } = setup;
  const lines = [...generalLines(setup), ...replicationLines(setup, upstream)];
  const text = lines.reduce(setLine, readFile(files, app.config).text);
  writeFile(files, app.config, [text.replace(/\n?$/, ''), ...appendedLines(setup, text), ''].join('\n'));
}

/** Writes redis.conf. Returns the error message with which the container exits, or null on success. */
export function setUpServer(setup: SetupContext): string | null {
  const { app, files } = setup;
  const upstream = upstreamOf(setup);
  const errors = validationErrors(setup, upstream);
  if (errors.length > 0) return errors.join('; ');
  const mounted = app.config.replace('/etc/', '/mounted-etc/');
  if (entryOf(files, mounted)?.kind === 'file') {
    const { text, origin } = readFile(files, mounted);
    writeFile(files, app.config, text, origin);
    return null;
  }
  if (isReplica(app, upstream.mode) && upstream.host === '') return missingMasterError(setup);
  configure(setup, upstream);
  return null;
}
