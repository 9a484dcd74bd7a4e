/**
 * Runs a composite GitHub action locally, as a GitHub runner would: `npx tsx scripts/verify/action.ts <action
 * folder> target=examples/redis-ha`. Supports only the features that this repository's action.yml uses, and
 * rejects all others.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parse } from 'yaml';
import * as z from 'zod';

const stepSchema = z.strictObject({
  name: z.string(),
  shell: z.literal('bash'),
  'working-directory': z.string().optional(),
  env: z.record(z.string(), z.string()).default({}),
  run: z.string(),
});
const actionSchema = z.object({
  inputs: z.record(z.string(), z.strictObject({ description: z.string(), default: z.string() })),
  runs: z.strictObject({ using: z.literal('composite'), steps: z.array(stepSchema) }),
});

const [folder = '.', ...inputArgs] = process.argv.slice(2);
const path = resolve(folder);
const { inputs, runs } = actionSchema.parse(parse(readFileSync(join(path, 'action.yml'), 'utf8')));

const context = new Map([
  ['github.action_path', path],
  ...Object.entries(inputs).map(([name, input]) => [`inputs.${name}`, input.default] as const),
]);

function contextValue(name: string): string {
  const value = context.get(name);
  if (value === undefined) throw new Error(`${name} is unknown; there are ${[...context.keys()].join(', ')}`);
  return value;
}

for (const arg of inputArgs) {
  const [name = '', ...value] = arg.split('=');
  contextValue(`inputs.${name}`);
  context.set(`inputs.${name}`, value.join('='));
}

const interpolate = (text: string) =>
  text.replace(/\$\{\{\s*(.*?)\s*\}\}/g, (_, name: string) => contextValue(name));

const tempFolder = mkdtempSync(join(tmpdir(), 'action-'));
const summaryFile = join(tempFolder, 'summary.md');
writeFileSync(summaryFile, '');

function runStep({ name, run, env, 'working-directory': cwd = '.' }: z.infer<typeof stepSchema>): number {
  process.stdout.write(`-- ${name}\n`);
  const script = join(tempFolder, 'step.sh');
  writeFileSync(script, interpolate(run));
  const { status } = spawnSync('bash', ['--noprofile', '--norc', '-eo', 'pipefail', script], {
    cwd: interpolate(cwd),
    env: {
      ...process.env,
      GITHUB_ACTIONS: 'true',
      GITHUB_STEP_SUMMARY: summaryFile,
      ...Object.fromEntries(Object.entries(env).map(([key, value]) => [key, interpolate(value)])),
    },
    stdio: 'inherit',
  });
  return status ?? 1;
}

for (const each of runs.steps) {
  process.exitCode = runStep(each);
  if (process.exitCode !== 0) break;
}
if (!readFileSync(summaryFile, 'utf8').startsWith('```text\n'))
  throw new Error('the action wrote no summary');
