/** Bundles the library, the command line, its worker process and its threads for Node. */
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { type BuildOptions, build } from 'esbuild';
import { LIBRARY_ENTRY_POINTS } from './entryPoints.ts';
import { collectPackages } from './notices.ts';
import { reduceSourceMap } from './sourceMaps.ts';

/** Users share fast-check with our properties. The others are optional peers, for studies on several hosts. */
const EXTERNAL = ['fast-check', 'bullmq', 'ioredis'];

const COMMON_OPTIONS: BuildOptions = {
  bundle: true,
  platform: 'node',
  target: 'node20',
  // The `main` of jsonc-parser loads its parts in a way that esbuild cannot follow.
  mainFields: ['module', 'main'],
  // Identifiers stay, so that a stack trace names functions even without the source map.
  minifySyntax: true,
  minifyWhitespace: true,
  // Node prints the whole line of an uncaught error.
  lineLimit: 160,
  sourcemap: true,
  sourcesContent: false,
  legalComments: 'none',
};

async function bundle(packages: Set<string>, options: BuildOptions): Promise<void> {
  const plugins = [collectPackages(packages)];
  const { metafile } = await build({ ...COMMON_OPTIONS, ...options, plugins, metafile: true });
  for (const file of Object.keys(metafile.outputs)) if (file.endsWith('.map')) reduceSourceMap(file);
}

/** CommonJS dependencies load Node's built-in modules with `require`. */
const REQUIRE_BANNER =
  "import { createRequire as createBundleRequire } from 'node:module';\nconst require = createBundleRequire(import.meta.url);";

/** Few chunks need the banner, and each one slows the start. Its lines stay, for the source map. */
function dropUnusedBanner(file: string): void {
  const code = readFileSync(file, 'utf8').replace(REQUIRE_BANNER, '\n');
  if (!/\brequire\b/.test(code)) writeFileSync(file, code);
}

export async function bundleModules(packages: Set<string>): Promise<void> {
  // A chunk's name is the hash of its content, so old chunks would pile up.
  rmSync('dist/chunks', { recursive: true, force: true });
  await bundle(packages, {
    entryPoints: {
      ...Object.fromEntries(LIBRARY_ENTRY_POINTS.map((path) => [path, `${path}.ts`])),
      cli: 'src/start.ts',
      worker: 'src/worker.ts',
      shell: 'src/platforms/containers/firstStart/thread.ts',
      rehearse: 'src/addons/runbooks/thread.ts',
    },
    outdir: 'dist',
    chunkNames: 'chunks/[hash]',
    splitting: true,
    format: 'esm',
    external: EXTERNAL,
    banner: { js: REQUIRE_BANNER },
  });
  for (const name of readdirSync('dist/chunks'))
    if (name.endsWith('.js')) dropUnusedBanner(`dist/chunks/${name}`);
}

/** The reader of Ansible projects loads the parser with `require`, when it first needs it. */
export async function bundleJinja(packages: Set<string>): Promise<void> {
  await bundle(packages, {
    stdin: { contents: "export { parse, tokenize } from '@huggingface/jinja';", resolveDir: '.' },
    outfile: 'dist/jinja.cjs',
    format: 'cjs',
    sourcemap: false,
  });
}

/** Builds `sentinelsim/testing` for `require`, because Jest cannot load ES modules by default. */
export async function bundleCommonJsTesting(packages: Set<string>): Promise<void> {
  await bundle(packages, {
    entryPoints: ['src/testing.ts'],
    outfile: 'dist/testing.cjs',
    format: 'cjs',
    // This is a second copy of most of the product, and Jest applies the source map by itself.
    minifyIdentifiers: true,
    define: { 'import.meta.url': 'bundleUrl' },
    banner: { js: `'use strict';\nconst bundleUrl = require('node:url').pathToFileURL(__filename).href;` },
  });
}
