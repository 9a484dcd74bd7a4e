/** Finds the properties that catch a mutant. */
import { spawn } from 'node:child_process';
import { mkdirSync, readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { build, type Plugin } from 'esbuild';
import { applyMutant, ROOT } from './applyMutant.ts';
import type { Mutant } from './mutant.ts';
import { NEVER_ENDS } from './outcome.ts';

const RUNNER = fileURLToPath(new URL('./propertyRunner.ts', import.meta.url));
/** Output folder for bundles. Inside the package, so that they find its dependencies and examples. */
const BUNDLE_FOLDER = `${ROOT}.cache/mutants`;
/** Maximum wait for the next run to finish. A run normally takes well under a second. */
const RUN_TIMEOUT_MS = 120_000;

function mutationPlugin(mutant: Mutant): Plugin {
  const mutatedPath = `${ROOT}${mutant.file}`;
  return {
    name: 'fault',
    setup({ onLoad }) {
      onLoad({ filter: /\.ts$/ }, ({ path }) =>
        path === mutatedPath
          ? { contents: applyMutant(mutant, readFileSync(path, 'utf8')), loader: 'ts' }
          : null,
      );
    },
  };
}

/** Bundles the property runner with the mutated models and returns the path of the bundle. */
async function bundle(mutant: Mutant | null): Promise<string> {
  mkdirSync(BUNDLE_FOLDER, { recursive: true });
  const outfile = `${BUNDLE_FOLDER}/${mutant?.id ?? 'none'}.mjs`;
  await build({
    entryPoints: [RUNNER],
    outfile,
    bundle: true,
    platform: 'node',
    target: 'node20',
    format: 'esm',
    packages: 'external',
    plugins: mutant === null ? [] : [mutationPlugin(mutant)],
  });
  return outfile;
}

/** Sorted names of the properties that catch the mutant. Pass null to run the unmodified models. */
export async function caughtByProperties(mutant: Mutant | null, defaultRuns = 0): Promise<string[]> {
  const child = spawn(process.execPath, [await bundle(mutant), String(defaultRuns)], {
    cwd: ROOT,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const names = new Set<string>();
  const onTimeout = () => {
    names.add(NEVER_ENDS);
    child.kill('SIGKILL');
  };
  let timer = setTimeout(onTimeout, RUN_TIMEOUT_MS);
  for await (const line of createInterface({ input: child.stdout })) {
    clearTimeout(timer);
    timer = setTimeout(onTimeout, RUN_TIMEOUT_MS);
    for (const name of line.split(' ')) if (name !== '') names.add(name);
  }
  clearTimeout(timer);
  return [...names].sort();
}
