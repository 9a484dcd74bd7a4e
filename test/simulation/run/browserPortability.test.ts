import { readdirSync, readFileSync } from 'node:fs';
import { createContext, runInContext } from 'node:vm';
import { build } from 'esbuild';
import { expect, test } from 'vitest';
import { nodeShims } from '../../../scripts/build/lab/build.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';

const PURE_FOLDERS = ['models', 'src/engine'];

function sourcesOf(folder: string): { file: string; text: string }[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts'))
    .map((file) => ({ file: `${folder}/${file}`, text: readFileSync(`${folder}/${file}`, 'utf8') }));
}

test('models/ and src/engine use no Node module, clock, random source or environment', () => {
  const sources = PURE_FOLDERS.flatMap(sourcesOf);
  expect(sources.length).toBeGreaterThan(60);
  const forbidden =
    /from 'node:|\bDate\b[.(]|Math\.random|Math\.(log|exp|pow|sin)\(|\bsetTimeout|\bsetInterval|\bperformance\.|\bprocess\.(env|argv|hrtime|nextTick)|\bconsole\./;
  // Client library options that are functions appear as string literals, which are parsed but never run.
  const codeOf = (text: string) => text.replaceAll(/'\(\w*\) =>.*'/g, "''");
  const offending = sources.filter(({ text }) => forbidden.test(codeOf(text))).map(({ file }) => file);
  expect(offending).toEqual([]);
});

test('a run in a bare JavaScript context gives the same result as in Node', async () => {
  const bundle = await build({
    entryPoints: ['src/simulation/run/simulation.ts'],
    bundle: true,
    platform: 'browser',
    format: 'iife',
    globalName: 'sentinelsim',
    write: false,
    // Containers use Node's paths, which the lab replaces.
    plugins: [nodeShims],
  });
  const prepared = prepare('examples/redis-ha');
  const context = createContext({ prepared: structuredClone(prepared) });
  runInContext(bundle.outputFiles[0]!.text, context);
  const sandboxResult = runInContext(
    'const sim = new sentinelsim.Simulation(prepared, 3); sim.runTo(); JSON.stringify(sim.document())',
    context,
  ) as string;
  expect(sandboxResult).toBe(JSON.stringify(simulate(prepared, 3).document));
});
