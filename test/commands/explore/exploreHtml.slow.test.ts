import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import type { ExploreRequest } from '../../../src/commands/explore/arguments.ts';
import { exploreCommand } from '../../../src/commands/explore/command.ts';
import type { Answer } from '../../../src/commands/explore/shared/studyResult.ts';
import { worstRunInputs } from '../../../src/commands/explore/yearly/labInputs.ts';
import { studyPage } from '../../../src/commands/explore/yearly/report/studyPage.ts';
import { PRESETS } from '../../../src/experiment/faults/yearlyRates.ts';
import { embeddedLabLinks } from '../../../src/lab/report/labLinks.ts';
import { sharedInput } from '../../../src/lab/sharedInput.ts';
import { parseArguments } from '../../../src/main.ts';
import { withOutputs } from '../../support/cli.ts';
import { commandHost } from '../../support/commandHost.ts';
import { onlyFaults } from '../../support/fewFaults.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const folder = temporaryFolder();
const labFolder = pathToFileURL(join(folder, 'lab/'));
mkdirSync(labFolder);
for (const name of [
  'index.html',
  'simulator.js',
  'libraries.js',
  'typed.js',
  'live.js',
  'sandbox.js',
  'changes.js',
  'rules.js',
  'files.js',
])
  writeFileSync(new URL(name, labFolder), name);

/** Runs `explore` in this process and returns its stdout. */
async function runExplore(args: readonly string[]): Promise<string> {
  const host = commandHost();
  const request = parseArguments(['explore', ...args]) as ExploreRequest;
  await withOutputs(request, () => exploreCommand(request, { ...host, labFolder }));
  return host.printed.out;
}

test('1 master, 2 replicas, 3 Sentinels: --html writes the printed result as a report, with the lab embedded for the worst run', {
  tags: 'long',
}, async () => {
  const [page, faults] = [join(folder, 'report.html'), join(folder, 'faults.yaml')];
  writeFileSync(faults, JSON.stringify(onlyFaults('stall')));
  const vary = ['--vary', 'down-after-milliseconds=5s', '--runs', '8', '--workers', '1'];
  const outputArgs = ['--json', '--html', page, '--out', join(folder, 'found')];
  const printed = await runExplore(['examples/redis-ha', ...vary, '--faults', faults, ...outputArgs]);
  const answer: Answer = JSON.parse(printed);
  const inputs = [...worstRunInputs(answer)].map(([file, input]) => [file, sharedInput(input)] as const);
  const { links, lab } = embeddedLabLinks(new Map(inputs), labFolder);
  expect([...links]).toEqual([[answer.variants[0]!.worst!.file, '#lab=1']]);
  expect(readFileSync(page, 'utf8')).toBe(studyPage(answer, links, lab).replaceAll(`${folder}/`, ''));
});

test('two deployments keep their own worst runs and cached results in one --out folder', {
  tags: 'long',
}, async () => {
  const [other, out, faults] = [join(folder, 'other'), join(folder, 'shared'), join(folder, 'pauses.yaml')];
  cpSync('examples/redis-ha', other, { recursive: true });
  const disabled = PRESETS['cloud-vm']!.filter(({ name }) => name !== 'stall').map(
    ({ name }) => `${name}: 0\n`,
  );
  writeFileSync(faults, `${disabled.join('')}pause: { length: 3s }\n`);
  const worstFileOf = async (...target: string[]) => {
    const options = ['--vary', 'quorum=2', '--faults', faults, '--time', '1m', '--runs', '1'];
    const { variants }: Answer = JSON.parse(
      await runExplore([...target, ...options, '--json', '--out', out]),
    );
    return variants[0]!.worst!.file!;
  };
  const first = await worstFileOf('examples/redis-ha');
  const [saved, cached] = [first, join(out, 'results.jsonl')].map((file) => readFileSync(file, 'utf8'));
  expect(first).toBe(join(out, 'worst-2.yaml'));
  expect(await worstFileOf(other, '--change', 'parallel-syncs=2')).toBe(join(out, 'worst-2-other.yaml'));
  expect(readFileSync(first, 'utf8')).toBe(saved);
  expect(readFileSync(join(out, 'results.jsonl'), 'utf8').startsWith(cached!)).toBe(true);
  expect(await worstFileOf('examples/redis-ha')).toBe(first);
});
