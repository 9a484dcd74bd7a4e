/** Builds the in-memory shell of containers. */
import { readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { type BuildOptions, build, type Plugin } from 'esbuild';

const INTERPRETER_CALL = /await (new \w+\(\w+,\w+\))\.executeScript\(/g;

/** Makes just-bash pass each new interpreter to the shell's `adapt` method (src/containers/shell/interpreter.ts). */
export const interpreterHook: Plugin = {
  name: 'interpreter-hook',
  setup({ onLoad }) {
    onLoad({ filter: /just-bash.dist.bundle.browser\.js$/ }, ({ path }) => {
      const source = readFileSync(path, 'utf8');
      if (source.match(INTERPRETER_CALL)?.length !== 1)
        throw new Error('just-bash has changed: update interpreterHook');
      return { contents: source.replace(INTERPRETER_CALL, 'await (this.adapt?.($1)??$1).executeScript(') };
    });
  },
};

/** The live shell reads no local files and has no compression or HTML commands. */
const withoutNode: Plugin = {
  name: 'without-node',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^node:(?:path|fs)$/ }, ({ path }) => ({
      path: resolve(`src/ui/lab/shims/${path.slice('node:'.length)}.ts`),
    }));
    onResolve({ filter: /^(?:node:zlib|turndown)$/ }, ({ path }) => ({ path, namespace: 'empty' }));
    onLoad({ filter: /./, namespace: 'empty' }, () => ({ contents: 'module.exports = {};' }));
  },
};

/** The live shell as a script that needs neither Node nor a browser. Its value is in `liveShell`. */
const LIVE_SHELL: BuildOptions = {
  entryPoints: ['src/containers/live/liveScript.ts'],
  bundle: true,
  minify: true,
  write: false,
  platform: 'browser',
  target: 'es2022',
  format: 'iife',
  globalName: 'liveShell',
  legalComments: 'eof',
  // Generators on promises of our own can be run to their end synchronously.
  supported: { 'async-await': false, 'async-generator': false, 'for-await': false },
  inject: ['src/containers/live/isolatedGlobals.ts'],
  plugins: [interpreterHook, withoutNode],
};

/** Returns an expression whose value is the module src/containers/live/liveScript.ts. */
export async function liveShellExpression(): Promise<string> {
  const { outputFiles } = await build(LIVE_SHELL);
  const prologue = '"use strict";let Promise;const replacePromise=(own)=>{Promise=own};';
  return `(function(){${prologue}\n${outputFiles![0]!.text}\nreturn liveShell})()`;
}

export function writeLiveShell(file: string, expression: string): void {
  writeFileSync(file, `module.exports = ${expression};\n`);
}
