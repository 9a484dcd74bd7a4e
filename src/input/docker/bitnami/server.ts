/** What bitnami's images of servers make of their variables: redis.conf. */
import { entryOf, readFile, writeFile } from '../files.ts';
import { type App, isFrom, type Starting } from './apps.ts';
import { tlsLines, tlsOf, tlsRefusals } from './tls.ts';
import { emptyPassword, isYes, portError } from './variables.ts';

/** Who is to be followed, and with which password. */
interface Upstream {
  /** Empty: the container stands alone. */
  readonly mode: string;
  readonly host: string;
  readonly port: string;
  /** Empty: the image knows no users. */
  readonly user: string;
  readonly password: string;
}

function upstreamOf({ app, get, version }: Starting): Upstream {
  const { prefix, master, product } = app;
  const own = (name: string, otherwise?: string) => get(`${prefix}_${master}_${name}`, otherwise);
  const hasUsers = product === 'redis' && isFrom(version, 7, 2);
  const otherwise = hasUsers && own('USER') === '' ? get(`${prefix}_PASSWORD`) : '';
  return {
    mode: get(`${prefix}_REPLICATION_MODE`),
    host: own('HOST'),
    port: own('PORT_NUMBER', '6379'),
    user: hasUsers ? own('USER', get(`${prefix}_USER`, 'default')) : '',
    password: own('PASSWORD', otherwise),
  };
}

function isReplica({ product }: App, mode: string): boolean {
  return mode === 'replica' || (mode === 'slave' && product === 'redis');
}

/** What the image says of a replica's variables. */
function replicaRefusals({ app, get }: Starting, { port, password }: Upstream): readonly string[] {
  const name = `${app.prefix}_${app.master}`;
  const error = portError(port);
  return [
    ...(error === null
      ? []
      : [`An invalid port was specified in the environment variable ${name}_PORT_NUMBER: ${error}`]),
    ...(password === '' && !isYes(get('ALLOW_EMPTY_PASSWORD')) ? [emptyPassword(`${name}_PASSWORD`)] : []),
  ];
}

/** What keeps the container from starting, in its words. */
function refusals(starting: Starting, upstream: Upstream): readonly string[] {
  const { app, get } = starting;
  const password = `${app.prefix}_PASSWORD`;
  const refused = [
    ...(get(password) === '' && !isYes(get('ALLOW_EMPTY_PASSWORD')) ? [emptyPassword(password)] : []),
    ...tlsRefusals(starting, tlsOf(starting)),
  ];
  const { mode } = upstream;
  if (isReplica(app, mode)) return [...refused, ...replicaRefusals(starting, upstream)];
  const master = app.master.toLowerCase();
  if (mode === '' || mode === master) return refused;
  return [...refused, `Invalid replication mode. Available options are '${master}/replica'`];
}

/** A directive and its value; null takes the directive out. */
type Line = readonly [directive: string, value: string | null];

function given(directive: string, value: string): readonly Line[] {
  return value === '' ? [] : [[directive, value]];
}

function ownLines(starting: Starting): readonly Line[] {
  const { app, get } = starting;
  const own = (name: string, otherwise?: string) => get(`${app.prefix}_${name}`, otherwise);
  const isDefaultUser = app.product === 'valkey' || own('USER') === '';
  return [
    ...given('protected-mode', isYes(get('ALLOW_EMPTY_PASSWORD')) ? 'no' : ''),
    ...given('bind', isYes(own('ALLOW_REMOTE_CONNECTIONS', 'yes')) ? '0.0.0.0 ::' : ''),
    ['appendonly', own('AOF_ENABLED', 'yes')],
    ['port', own('PORT_NUMBER', '6379')],
    ...tlsLines(starting, tlsOf(starting)),
    ...given('io-threads-do-reads', own('IO_THREADS_DO_READS')),
    ...given('io-threads', own('IO_THREADS')),
    ['requirepass', own('REQUIREPASS', isDefaultUser ? own('PASSWORD') : '') || null],
    ...given('aclfile', own('ACLFILE')),
  ];
}

function replicationLines(starting: Starting, upstream: Upstream): readonly Line[] {
  const { app, get, address, version } = starting;
  const { mode, host, port, user, password } = upstream;
  if (mode === '') return [];
  const follows = isReplica(app, mode);
  const auth = follows || user !== '' ? password : get(`${app.prefix}_PASSWORD`);
  if (!isFrom(version, 5, 0))
    return [...given('masterauth', auth), ...given('slaveof', follows ? `${host} ${port}` : '')];
  return [
    ...given('tls-replication', tlsOf(starting) === null ? '' : 'yes'),
    ['replica-announce-ip', get(`${app.prefix}_REPLICA_IP`, address)],
    // The master's port, not its own: as the image does it.
    ['replica-announce-port', get(`${app.prefix}_REPLICA_PORT`, port)],
    ...given('masteruser', auth === '' ? '' : user),
    ...given('masterauth', auth),
    ...given('replicaof', follows ? `${host} ${port}` : ''),
  ];
}

/** Every line that has the directive is replaced, commented or not; none is added. */
function setLine(text: string, [directive, value]: Line): string {
  if (value === null) return text.replace(new RegExp(`^[ \\t]*${directive} .*\\n?`, 'gm'), '');
  return text.replace(new RegExp(`^#*[ \\t]*${directive} .*`, 'gm'), () => `${directive} ${value}`);
}

function wordsOf(text: string): readonly string[] {
  return text.split(/[,\s]+/).filter((word) => word !== '');
}

/** Directives that may stand there several times come at the end. */
function addedLines({ app, get, files }: Starting): readonly string[] {
  const { prefix, name } = app;
  const overrides = get(`${prefix}_OVERRIDES_FILE`, `/opt/bitnami/${name}/mounted-etc/overrides.conf`);
  return [
    ...wordsOf(get(`${prefix}_RDB_POLICY`)).map((point) => `save ${point.replace(/#/g, ' ')}`),
    ...wordsOf(get(`${prefix}_DISABLE_COMMANDS`)).map((command) => `rename-command ${command} ""`),
    ...(entryOf(files, overrides)?.kind === 'file' ? [`include ${overrides}`] : []),
  ];
}

function missingMaster({ app: { prefix, master }, get }: Starting): string {
  const name = `${prefix}_${master}_HOST`;
  return get(`${prefix}_SENTINEL_HOST`) === ''
    ? `timeout reached before the port went into state "inuse" (${name} is not set)`
    : `the simulation cannot ask ${prefix}_SENTINEL_HOST for the master: set ${name}`;
}

function configure(starting: Starting, upstream: Upstream): void {
  const { app, files } = starting;
  const lines = [...ownLines(starting), ...replicationLines(starting, upstream)];
  const text = lines.reduce(setLine, readFile(files, app.config).text);
  writeFile(files, app.config, [text.replace(/\n?$/, ''), ...addedLines(starting), ''].join('\n'));
}

/** Writes the configuration, or gives the words with which the container ends. */
export function setUpServer(starting: Starting): string | null {
  const { app, files } = starting;
  const upstream = upstreamOf(starting);
  const refused = refusals(starting, upstream);
  if (refused.length > 0) return refused.join('; ');
  const mounted = app.config.replace('/etc/', '/mounted-etc/');
  if (entryOf(files, mounted)?.kind === 'file') {
    const { text, origin } = readFile(files, mounted);
    writeFile(files, app.config, text, origin);
    return null;
  }
  if (isReplica(app, upstream.mode) && upstream.host === '') return missingMaster(starting);
  configure(starting, upstream);
  return null;
}
