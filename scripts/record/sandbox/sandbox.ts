/** Runs a recorder in the sandbox of `up.sh`, and stores its results. */
import { spawn } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { buildSync } from 'esbuild';

const FOLDER = import.meta.dirname;

export function buildPrograms(work: string, kind: 'kubernetes' | 'docker'): void {
  buildSync({
    entryPoints: {
      recordFault: join(FOLDER, '..', kind, 'recordFault.ts'),
      writer: join(FOLDER, 'writer.ts'),
    },
    outdir: join(work, 'programs'),
    outExtension: { '.js': '.mjs' },
    // The CommonJS build of yaml requires modules of Node.
    banner: { js: "const require = (await import('node:module')).createRequire(import.meta.url);" },
    bundle: true,
    format: 'esm',
    platform: 'node',
    mainFields: ['module', 'main'],
  });
}

/** Returns the recorder's output, which is empty if it has failed. `wrapper` precedes its command. */
export function recordInSandbox(
  work: string,
  plan: object,
  wrapper: readonly string[] = [],
): Promise<string> {
  const child = spawn(
    join(FOLDER, 'enter.sh'),
    [work, ...wrapper, 'node', '/cluster/programs/recordFault.mjs'],
    {
      stdio: ['pipe', 'pipe', 'inherit'],
    },
  );
  child.stdin.end(JSON.stringify(plan));
  return text(child.stdout);
}

/** Adds a run to a deployment's file, with one run on each line. */
export function storeRun(path: string, deployment: string, run: object): void {
  const { source, runs } = existsSync(path)
    ? JSON.parse(readFileSync(path, 'utf8'))
    : { source: deployment, runs: [] };
  const lines = [...runs, run].map((each) => JSON.stringify(each));
  writeFileSync(path, `{"source":${JSON.stringify(source)},"runs":[\n${lines.join(',\n')}\n]}\n`);
}
