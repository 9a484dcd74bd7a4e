import { resolve } from 'node:path';
import { type BuildOptions, build, type Plugin } from 'esbuild';
import { lazy } from '../../../src/util/memoize.ts';
import { collectPackages } from './notices.ts';

const withoutModule = (filter: RegExp): Plugin => ({
  name: 'without-module',
  setup({ onResolve, onLoad }) {
    onResolve({ filter }, ({ path }) => ({ path, namespace: 'empty' }));
    onLoad({ filter, namespace: 'empty' }, () => ({ contents: 'module.exports = {};' }));
  },
});

/** The bundle reads no files but those dropped on the lab. */
const withoutNode: Plugin = {
  name: 'without-node',
  setup({ onResolve }) {
    onResolve({ filter: /^node:(?:path|fs|net|os)$/ }, ({ path }) => ({
      path: resolve(`src/lab/shims/${path.slice('node:'.length)}.ts`),
    }));
  },
};

const shellPackages = new Set<string>();

/** A script that needs neither Node nor a browser. Its value is in `bundled`. */
async function bundleScript(options: BuildOptions): Promise<string> {
  const { outputFiles } = await build({
    bundle: true,
    minify: true,
    platform: 'browser',
    target: 'es2022',
    format: 'iife',
    globalName: 'bundled',
    legalComments: 'none',
    // Generators on promises of our own can be run to their end synchronously.
    supported: { 'async-await': false, 'async-generator': false, 'for-await': false },
    ...options,
    write: false,
    plugins: [...(options.plugins ?? []), collectPackages(shellPackages)],
  });
  return outputFiles[0]!.text;
}

/**
 * esbuild's helper for `async` gets a new generator function at each call. With one prototype for all of them,
 * V8 need not create one each time.
 */
function withSharedPrototype(code: string): string {
  const call = /\((\w)=\1\.apply\((\w,\w)\)\)\.next\(\)/g;
  if (code.match(call)?.length !== 1) throw new Error(`esbuild has changed: update ${call}`);
  const shared = code.replace(call, '($1.prototype=generatorPrototype,$1=$1.apply($2)).next()');
  return `const generatorPrototype=function*(){}.prototype;\n${shared}`;
}

const ISOLATED_GLOBALS = resolve('src/platforms/containers/live/isolatedGlobals.ts');

const isolatedLoader: Plugin = {
  name: 'isolated-loader',
  setup({ onResolve }) {
    onResolve({ filter: /\/loadJustBash\.ts$/ }, () => ({ path: ISOLATED_GLOBALS }));
  },
};

async function buildLiveShell(): Promise<string> {
  const code = await bundleScript({
    entryPoints: ['src/platforms/containers/live/shellBundle.ts'],
    inject: [ISOLATED_GLOBALS],
    plugins: [withoutNode, isolatedLoader],
  });
  const prologue = '"use strict";let Promise;const replacePromise=(own)=>{Promise=own};';
  return `(function(){${prologue}${withSharedPrototype(code)}\nreturn bundled})()`;
}

async function buildJustBash(): Promise<string> {
  const code = await bundleScript({
    stdin: { contents: "export { Bash } from 'just-bash/browser';", resolveDir: '.' },
    define: {
      'Date.now': 'shellGlobals.unixTimeMs',
      'performance.now': 'shellGlobals.elapsedMs',
      'Math.random': 'shellGlobals.random',
      'globalThis.crypto.subtle.digest': 'shellGlobals.digest',
      // Only the library's `curl` needs it, and reading it makes Node load its HTTP client.
      'globalThis.Headers': 'undefined',
    },
    // No tool that we call compresses, or converts HTML.
    plugins: [withoutModule(/^(?:node:zlib|turndown)$/)],
  });
  return `function(shellGlobals){"use strict";const{Promise}=shellGlobals;\n${code}\nreturn bundled}`;
}

const buildOnce = lazy(() => Promise.all([buildLiveShell(), buildJustBash()]));

/** Returns expressions for the module src/platforms/containers/live/shellBundle.ts, and for a `CreateJustBash`. */
export async function shellExpressions(
  packages: Set<string>,
): Promise<{ liveShell: string; justBash: string }> {
  const [liveShell, justBash] = await buildOnce();
  for (const folder of shellPackages) packages.add(folder);
  return { liveShell, justBash };
}
