/** Bundles the command line and its other processes, so that it starts in half the time: `tsx scripts/bundle.ts`. It needs nothing of `tsc`. */
import { spawnSync } from 'node:child_process';
import {
  chmodSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { basename } from 'node:path';
import { type BuildOptions, build, type Plugin } from 'esbuild';
import { buildLab } from './lab/build.ts';

const COMMON: BuildOptions = {
  outdir: 'dist',
  bundle: true,
  minifySyntax: true,
  minifyWhitespace: true,
  platform: 'node',
  target: 'node20',
  format: 'esm',
  legalComments: 'linked',
  banner: {
    // Dependencies in CommonJS ask for node's own modules by require.
    js: "import { createRequire } from 'node:module';\nconst require = createRequire(import.meta.url);",
  },
};

mkdirSync('dist', { recursive: true });
for (const name of readdirSync('dist')) if (/-[A-Z0-9]{8}\./.test(name)) rmSync(`dist/${name}`);

/** For those who want several machines. */
const external = ['bullmq', 'ioredis'];

/** The prompt needs the in-memory shell, which the others do not read: it stands in a file of its own. */
const CONSOLE = './console.js';
const consoleApart: Plugin = {
  name: 'console-apart',
  setup: ({ onResolve }) => {
    // src/util/text has a file of the same name.
    onResolve({ filter: /^\.\/shellCommand\.ts$/ }, ({ importer }) =>
      importer.endsWith('main.ts') ? { path: CONSOLE, external: true } : undefined,
    );
  },
};

const { outputFiles } = await build({
  ...COMMON,
  entryPoints: { main: 'src/ui/cli/main.ts' },
  entryNames: '[name]-[hash]',
  format: 'cjs',
  // A function of what src/ui/cli/start.ts gives it.
  banner: { js: '(function (require, module, moduleUrl, load) {' },
  footer: { js: '})' },
  define: { 'import.meta.url': 'moduleUrl' },
  // Commander would start programs with it, and is never asked to.
  alias: { 'node:child_process': 'node:events' },
  external,
  plugins: [consoleApart],
  write: false,
});
const main = outputFiles.find(({ path }) => path.endsWith('.js'))!;
const mainFile = `${basename(main.path, '.js')}.cjs`;
// Code that V8 has compiled before does not know any more where its imports lead.
const code = main.text.replaceAll(/\bimport\((?="(bullmq|ioredis|\.\/console\.js)")/g, 'load(');
if (/[^\0-\xff]/.test(code)) throw new Error(`${mainFile} has characters that are not in Latin-1`);
// V8 takes a byte for a character as it is; UTF-8 it would have to read.
writeFileSync(`dist/${mainFile}`, code, 'latin1');

await build({
  ...COMMON,
  banner: {},
  entryPoints: { cli: 'src/ui/cli/start.ts' },
  define: { MAIN_FILE: JSON.stringify(mainFile) },
});

await build({ ...COMMON, entryPoints: { worker: 'src/ui/cli/worker.ts' }, external });

/** Node loads its whole HTTP client when one of these is looked at, which the shell does for commands that nobody calls. */
const WEB = ['fetch', 'Headers', 'Request', 'Response', 'FormData', 'WebSocket'];

/** The in-memory shell, for the scripts of containers and for documents: whoever installs the package gets what is used of it. */
await build({
  ...COMMON,
  banner: {
    js: `${COMMON.banner!.js}\nfor (const name of ${JSON.stringify(WEB)}) Object.defineProperty(globalThis, name, { value: undefined, writable: true });`,
  },
  entryPoints: {
    shell: 'src/input/docker/shell/thread.ts',
    rehearse: 'src/analysis/rehearse/thread.ts',
    console: 'src/ui/cli/commands/shellCommand.ts',
  },
  // Compression that no such script needs.
  external: ['@mongodb-js/zstd', 'node-liblzma'],
});
copyFileSync('node_modules/just-bash/LICENSE', 'dist/shell.js.LICENSE.txt');

await buildLab('dist/lab');

// The first call keeps what V8 has compiled.
for (const command of ['run', 'check'])
  spawnSync(process.execPath, ['dist/cli.js', command, 'examples/redis-ha'], { stdio: 'ignore' });

/** Lets `npx sentinelsim` work in the checkout too: npm links the commands of dependencies only. */
const command = 'node_modules/.bin/sentinelsim';
if (existsSync('node_modules/.bin')) {
  chmodSync('dist/cli.js', 0o755);
  rmSync(command, { force: true });
  symlinkSync('../../dist/cli.js', command);
}
