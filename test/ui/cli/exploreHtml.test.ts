import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import type { Answer } from '../../../src/analysis/study/answer.ts';
import { readArguments } from '../../../src/ui/cli/arguments/arguments.ts';
import type { ExploreRequest } from '../../../src/ui/cli/arguments/exploreArguments.ts';
import { exploreCommand } from '../../../src/ui/cli/commands/exploreCommand.ts';
import { within } from '../../../src/ui/cli/reportLab.ts';
import { studyPage } from '../../../src/ui/report/study/studyPage.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const folder = temporaryFolder();
const pages = pathToFileURL(join(folder, 'lab/'));
mkdirSync(pages);
for (const name of ['index.html', 'libraries.js', 'typed.js', 'rules.js', 'files.js'])
  writeFileSync(new URL(name, pages), name);

/** In this process. */
async function explored(words: readonly string[]): Promise<string> {
  const printed: string[] = [];
  const silent = { isTTY: false, write: () => true, once: () => {} };
  const out = { ...silent, write: (text: string) => printed.push(text) > 0 };
  const request = readArguments(['explore', ...words]) as ExploreRequest;
  const worker = pathToFileURL(join(folder, 'none.mjs'));
  const output = { out, err: silent, colour: false };
  await exploreCommand(request, worker, pages, output, new AbortController().signal);
  return printed.join('');
}

test('1 master, 2 replicas, 3 Sentinels: --html writes the answer that is printed as a page, with the lab for its worst run', async () => {
  const [page, faults] = [join(folder, 'report.html'), join(folder, 'faults.yaml')];
  const none = ['crash', 'reboot', 'lost', 'cut', 'isolated', 'zone', 'loss', 'upgrade', 'disk', 'all'];
  writeFileSync(faults, none.map((name) => `${name}: 0\n`).join(''));
  const vary = ['--vary', 'down-after-milliseconds=5s', '--runs', '8', '--workers', '1'];
  const written = ['--json', '--html', page, '--out', join(folder, 'found')];
  const printed = await explored(['examples/redis-ha', ...vary, '--faults', faults, ...written]);
  const answer: Answer = JSON.parse(printed);
  const { links, lab } = within(answer, pages);
  expect([...links]).toEqual([[answer.variants[0]!.worst!.file, '#lab=1']]);
  expect(readFileSync(page, 'utf8')).toBe(studyPage(answer, links, lab));
});
