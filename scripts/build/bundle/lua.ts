/** Puts lua-redis-wasm into the package. As a dependency it would make npm warn on Node 20, where it also works. */
import { copyFileSync } from 'node:fs';
import { build } from 'esbuild';
import { collectPackages } from './notices.ts';

const LIBRARY = 'node_modules/lua-redis-wasm';

export async function bundleLua(folder: string, packages: Set<string>): Promise<void> {
  await build({
    // The browser build reads no files, and so needs no dynamic import, which Jest would refuse.
    entryPoints: [`${LIBRARY}/dist/index.browser.mjs`],
    outfile: `${folder}/engine.cjs`,
    bundle: true,
    minify: true,
    platform: 'node',
    target: 'node20',
    format: 'cjs',
    plugins: [collectPackages(packages)],
    // Keeps Emscripten's loader off its code for Node, and from printing when a script runs out of memory.
    define: {
      'globalThis.process': 'undefined',
      'import.meta.url': '"file:///"',
      'console.error': 'Boolean',
    },
  });
  copyFileSync(`${LIBRARY}/dist/redis_lua.wasm`, `${folder}/engine.wasm`);
}
