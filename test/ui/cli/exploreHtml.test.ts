import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import type { Answer } from '../../../src/analysis/study/studyResult.ts';
import type { ExploreRequest } from '../../../src/ui/cli/arguments/exploreArguments.ts';
import { parseArguments } from '../../../src/ui/cli/arguments/parseArguments.ts';
import { exploreCommand } from '../../../src/ui/cli/commands/exploreCommand.ts';
import { embeddedLabLinks } from '../../../src/ui/cli/reportLabLinks.ts';
import { studyPage } from '../../../src/ui/report/study/studyPage.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const folder = temporaryFolder();
const labFolder = pathToFileURL(join(folder, 'lab/'));
mkdirSync(labFolder);
for (const name of ['index.html', 'libraries.js', 'typed.js', 'rules.js', 'files.js'])
  writeFileSync(new URL(name, labFolder), name);

/** Runs `explore` in this process and returns its stdout. */
async function runExplore(args: readonly string[]): Promise<string> {
  const printed: string[] = [];
  const silent = { isTTY: false, write: () => true, once: () => {} };
  const out = { ...silent, write: (text: string) => printed.push(text) > 0 };
  const request = parseArguments(['explore', ...args]) as ExploreRequest;
  const worker = pathToFileURL(join(folder, 'none.mjs'));
  const output = { out, err: silent, colour: false };
  await exploreCommand(request, worker, labFolder, output, new AbortController().signal);
  return printed.join('');
}

test('1 master, 2 replicas, 3 Sentinels: --html writes the printed result as a report, with the lab embedded for the worst run', async () => {
  const [page, faults] = [join(folder, 'report.html'), join(folder, 'faults.yaml')];
  const disabledFaults = [
    'crash',
    'reboot',
    'lost',
    'cut',
    'isolated',
    'zone',
    'loss',
    'upgrade',
    'disk',
    'all',
  ];
  writeFileSync(faults, disabledFaults.map((name) => `${name}: 0\n`).join(''));
  const vary = ['--vary', 'down-after-milliseconds=5s', '--runs', '8', '--workers', '1'];
  const outputArgs = ['--json', '--html', page, '--out', join(folder, 'found')];
  const printed = await runExplore(['examples/redis-ha', ...vary, '--faults', faults, ...outputArgs]);
  const answer: Answer = JSON.parse(printed);
  const { links, lab } = embeddedLabLinks(answer, labFolder);
  expect([...links]).toEqual([[answer.variants[0]!.worst!.file, '#lab=1']]);
  expect(readFileSync(page, 'utf8')).toBe(studyPage(answer, links, lab));
});
