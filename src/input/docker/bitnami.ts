/**
 * Images of bitnami's that are configured by variables: their entry point writes the configuration file, if it is to call their
 * `run.sh`. Any other command finds the file that the image comes with.
 */
import { type App, appNamed, comesWith, filesOf, type Starting } from './bitnami/apps.ts';
import { isRead } from './bitnami/readVariables.ts';
import { setUpSentinel } from './bitnami/sentinel.ts';
import { setUpServer } from './bitnami/server.ts';
import { variablesOf } from './bitnami/variables.ts';
import type { Call, Container, Failure } from './container.ts';
import { type Entry, entryOf, FileError, writeFile } from './files.ts';
import type { Image } from './image.ts';

const NAME = /(?:^|\/)bitnami[a-z]*\/((?:redis|valkey)(?:-sentinel)?)(?::([^@]*))?(?:@.*)?$/;

/** An image as its registry has it; null: none of these. */
export function bitnamiImage(name: string): Image | null {
  const [, appName, tag = ''] = NAME.exec(name) ?? [];
  const app = appName === undefined ? undefined : appNamed(appName);
  if (app === undefined) return null;
  const version = /^\d+(\.\d+)*/.exec(tag)?.[0] ?? '';
  const scripts = `/opt/bitnami/scripts/${app.name}`;
  return {
    name,
    flavour: 'bitnami',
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

/** Whether a variable says something to the scripts of such an image, or of one that is built on it. */
export function isReadBy({ environment }: Image, variable: string): boolean {
  const app = appNamed(environment.get('BITNAMI_APP_NAME') ?? '');
  return app !== undefined && isRead(app, variable);
}

/** The files of such an image. */
export function bitnamiFiles({ name }: Image): readonly (readonly [path: string, entry: Entry])[] {
  const app = appNamed(NAME.exec(name)?.[1] ?? '');
  return app === undefined ? [] : filesOf(app);
}

function startingOf(app: App, call: Call, { files, address }: Container): Starting {
  const { environment, isRoot } = call;
  const version = (environment.get('APP_VERSION') || null)?.split('.').map(Number) ?? [];
  return { app, get: variablesOf(call, files), files, address, isRoot, version };
}

function ended(status: number, message: string): Failure {
  return { why: 'ended', status, message };
}

/** Null: the configuration is written. */
function setUp(starting: Starting): Failure | null {
  try {
    const message = starting.app.isSentinel ? setUpSentinel(starting) : setUpServer(starting);
    return message === null ? null : ended(1, message);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return ended(1, error.message);
  }
}

type Script = (starting: Starting, args: readonly string[], call: Call) => Call | Failure;

const entrypoint: Script = (starting, words, call) => {
  const { app, files } = starting;
  // A folder that is mounted there gets the file that the image comes with.
  if (entryOf(files, app.config) === null) writeFile(files, app.config, comesWith(app));
  const runs = app.isSentinel ? `/opt/bitnami/scripts/${app.name}/run.sh` : '/run.sh';
  const stopped = words.join(' ').includes(runs) ? setUp(starting) : null;
  return stopped ?? { ...call, words };
};

const run: Script = ({ app, get }, args, call) => {
  const extra = app.isSentinel ? '' : get(`${app.prefix}_EXTRA_FLAGS`);
  const server = `${app.product}-${app.isSentinel ? 'sentinel' : 'server'}`;
  const flags = extra.split(/\s+/).filter((word) => word !== '');
  return { ...call, words: [server, app.config, '--daemonize', 'no', ...flags, ...args] };
};

const SCRIPTS: ReadonlyMap<string, Script> = new Map([
  ['entrypoint', entrypoint],
  ['setup', (starting) => setUp(starting) ?? ended(0, '')],
  ['run', run],
]);

/** `bitnami <image> <script> <arguments>` does what the script of the image does. */
export function bitnami(call: Call, container: Container): Call | Failure {
  const [, appName = '', scriptName = '', ...args] = call.words;
  const app = appNamed(appName);
  const script = SCRIPTS.get(scriptName);
  if (app === undefined || script === undefined) return ended(127, `${call.words.join(' ')}: not found`);
  return script(startingOf(app, call, container), args, call);
}
