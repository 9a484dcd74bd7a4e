/**
 * Emulates Bitnami's images, which are configured by environment variables. Their entry point writes the
 * configuration file only if the command calls `run.sh`; any other command gets the image's default file.
 */

import type { Container, Invocation, StartFailure } from '../../container.ts';
import { IMAGE_LIMIT } from '../../container.ts';
import { entryOf, type FileEntry, FileError, writeFile } from '../../containerFiles.ts';
import type { Image } from '../image.ts';
import { createVariableReader } from './environment.ts';
import {
  type BitnamiApp,
  defaultConfigOf,
  findBitnamiApp,
  imageFilesOf,
  type SetupContext,
} from './imageVariants.ts';
import { setUpSentinel } from './sentinelSetup.ts';
import { setUpServer } from './serverSetup.ts';
import { shellLibrariesOf } from './shellLibraries.ts';

const IMAGE_NAME = /(?:^|\/)bitnami[a-z]*\/((?:redis|valkey)(?:-sentinel)?)(?::([^@]*))?(?:@.*)?$/;

/**
 * Describes a Bitnami image as pulled from its registry. Null if the name is not a Bitnami Redis or Valkey
 * image.
 */
export function bitnamiImage(name: string): Image | null {
  const [, appName, tag = ''] = IMAGE_NAME.exec(name) ?? [];
  const app = appName === undefined ? undefined : findBitnamiApp(appName);
  if (app === undefined) return null;
  const version = /^\d+(\.\d+)*/.exec(tag)?.[0] ?? '';
  const scripts = `/opt/bitnami/scripts/${app.name}`;
  return {
    name,
    vendor: 'bitnami',
    server: { product: app.product, version: version === '' ? [] : version.split('.').map(Number) },
    isAlpine: false,
    environment: new Map([
      ['APP_VERSION', version],
      ['BITNAMI_APP_NAME', app.name],
    ]),
    workingFolder: '/',
    user: '1001',
    entrypoint: [`${scripts}/entrypoint.sh`],
    command: [`${scripts}/run.sh`],
    steps: [],
  };
}

/** Matches a server image's variable names without their prefix. Valkey images use `PRIMARY` for `MASTER`. */
const SERVER_VARIABLES =
  /^(?:PASSWORD|USER|REQUIREPASS|ACLFILE|DATABASE|DISABLE_COMMANDS|AOF_ENABLED|RDB_POLICY(?:_DISABLED)?|PORT_NUMBER|ALLOW_REMOTE_CONNECTIONS|EXTRA_FLAGS|OVERRIDES_FILE|REPLICATION_MODE|REPLICA_(?:IP|PORT)|IO_THREADS(?:_DO_READS)?|TLS_\w+|\w+_(?:DIR|CONF|LOG)|MASTER_(?:HOST|PORT_NUMBER|USER|PASSWORD)|SENTINEL_(?:HOST|PORT_NUMBER|MASTER_NAME))$/;
const SENTINEL_VARIABLES =
  /^(?:MASTER_(?:HOST|PORT_NUMBER|USER|PASSWORD|SET)|SENTINEL_(?:HOST|MASTER_NAME|PORT_NUMBER|QUORUM|DOWN_AFTER_MILLISECONDS|FAILOVER_TIMEOUT|MASTER_REBOOT_DOWN_AFTER_PERIOD|RESOLVE_HOSTNAMES|PASSWORD|DATABASE|AOF_ENABLED|DISABLE_COMMANDS|ANNOUNCE_\w+|TLS_\w+|\w+_DIR))$/;

/** Whether an image's scripts read a variable. */
function isKnownVariable({ prefix, master, isSentinel }: BitnamiApp, name: string): boolean {
  const baseName = name.replace(/_FILE$/, '');
  if (baseName === 'ALLOW_EMPTY_PASSWORD') return true;
  if (!baseName.startsWith(`${prefix}_`)) return false;
  const suffix = baseName.slice(prefix.length + 1).replace(master, 'MASTER');
  return (isSentinel ? SENTINEL_VARIABLES : SERVER_VARIABLES).test(suffix);
}

/** Whether the scripts of a Bitnami image, or of an image built on one, read an environment variable. */
export function isBitnamiVariable({ environment }: Image, variable: string): boolean {
  const app = findBitnamiApp(environment.get('BITNAMI_APP_NAME') ?? '');
  return app !== undefined && isKnownVariable(app, variable);
}

/** The files that a Bitnami image ships with. */
export function bitnamiFiles({ name }: Image): readonly (readonly [path: string, entry: FileEntry])[] {
  const app = findBitnamiApp(IMAGE_NAME.exec(name)?.[1] ?? '');
  return app === undefined ? [] : [...imageFilesOf(app), ...shellLibrariesOf(app)];
}

function setupContextOf(app: BitnamiApp, call: Invocation, { files, address }: Container): SetupContext {
  const { environment, isRoot } = call;
  const version = (environment.get('APP_VERSION') || null)?.split('.').map(Number) ?? [];
  return { app, get: createVariableReader(call, files), files, address, isRoot, version };
}

function exitFailure(status: number, message: string): StartFailure {
  return { why: 'ended', status, message };
}

/** Writes the configuration file. Returns the failure, or null on success. */
function setUp(setup: SetupContext): StartFailure | null {
  try {
    const message = setup.app.isSentinel ? setUpSentinel(setup) : setUpServer(setup);
    return message === null ? null : exitFailure(1, message);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return exitFailure(
      1,
      error.code === 'EROFS' ? error.problem : `${IMAGE_LIMIT} run the image's setup (${error.message})`,
    );
  }
}

type SetupScript = (
  setup: SetupContext,
  args: readonly string[],
  call: Invocation,
) => Invocation | StartFailure;

const entrypoint: SetupScript = (setup, words, call) => {
  const { app, files } = setup;
  // A folder mounted over the configuration folder receives the image's default file.
  if (entryOf(files, app.config) === null) writeFile(files, app.config, defaultConfigOf(app));
  const runScriptPath = app.isSentinel ? `/opt/bitnami/scripts/${app.name}/run.sh` : '/run.sh';
  const failure = words.join(' ').includes(runScriptPath) ? setUp(setup) : null;
  return failure ?? { ...call, words };
};

const run: SetupScript = ({ app, get }, args, call) => {
  const extra = app.isSentinel ? '' : get(`${app.prefix}_EXTRA_FLAGS`);
  const server = `${app.product}-${app.isSentinel ? 'sentinel' : 'server'}`;
  const flags = extra.split(/\s+/).filter((word) => word !== '');
  return { ...call, words: [server, app.config, '--daemonize', 'no', ...flags, ...args] };
};

const SCRIPTS: ReadonlyMap<string, SetupScript> = new Map([
  ['entrypoint', entrypoint],
  ['setup', (setup) => setUp(setup) ?? exitFailure(0, '')],
  ['run', run],
]);

/**
 * Emulates an image's script, invoked as `bitnami <image> <script> <arguments>`. Returns the next command or
 * a failure.
 */
export function runBitnamiScript(call: Invocation, container: Container): Invocation | StartFailure {
  const [, appName = '', scriptName = '', ...args] = call.words;
  const app = findBitnamiApp(appName);
  const script = SCRIPTS.get(scriptName);
  if (app === undefined || script === undefined)
    return exitFailure(127, `${call.words.join(' ')}: not found`);
  return script(setupContextOf(app, call, container), args, call);
}
