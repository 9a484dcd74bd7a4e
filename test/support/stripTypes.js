/** A module hook for releases of Node that cannot load TypeScript. tsx takes longer, and slows closures by naming each. */
import { readFileSync } from 'node:fs';
import { transform } from 'esbuild';

// With Go's default of 100, esbuild would collect its small heap after every few files.
process.env.GOGC ??= '1000';

export async function load(url, context, nextLoad) {
  if (!url.endsWith('.ts')) return nextLoad(url, context);
  const { code } = await transform(readFileSync(new URL(url)), {
    loader: 'ts',
    sourcefile: url,
    sourcemap: 'inline',
    sourcesContent: false,
    tsconfigRaw: { compilerOptions: { verbatimModuleSyntax: true } },
  });
  return { format: 'module', source: code, shortCircuit: true };
}
