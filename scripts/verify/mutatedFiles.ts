/**
 * Feeds mutated files to every reader, and saves one input for each way in which a reader crashed.
 * Usage: npx tsx scripts/verify/mutatedFiles.ts [inputs = 1000000] [seed = 1] [pattern of reader names]
 */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import { mutatedFile } from '../../test/input/mutatedFiles/mutations.ts';
import { createReaders, feed } from '../../test/input/mutatedFiles/readers.ts';

const BATCH = 1_000;
const [total = '1000000', seed = '1', pattern = ''] = process.argv.slice(2);
const folder = mkdtempSync(join(tmpdir(), 'mutated-'));
const crashSites = new Set<string>();

const print = (line: string) => process.stdout.write(`${line}\n`);

function reportCrash(name: string, error: Error, bytes: Uint8Array): void {
  const frames = (error.stack ?? '').split('\n').filter((line) => /^ +at .*\/(?:src|models)\//.test(line));
  const site = `${name} ${frames[0] ?? error.name}`;
  if (crashSites.has(site)) return;
  const file = join(folder, `crash-${crashSites.add(site).size}`);
  writeFileSync(file, bytes);
  print([`${file}: ${name}: ${String(error).slice(0, 200)}`, ...frames.slice(0, 2)].join('\n'));
  process.exitCode = 1;
}

for (const reader of createReaders(folder).filter(({ name }) => new RegExp(pattern).test(name))) {
  const inputs = Math.ceil((reader.share * Number(total)) / 1_000_000);
  const counts = { accepted: 0, refused: 0, crashed: 0 };
  const start = process.cpuUsage();
  const files = mutatedFile(reader.samples);
  for (let done = 0; done < inputs; done += BATCH) {
    const batch = { numRuns: Math.min(BATCH, inputs - done), seed: Number(seed) * 1_000_000 + done };
    for (const bytes of fc.sample(files, batch)) {
      try {
        counts[feed(reader, bytes) ? 'accepted' : 'refused']++;
      } catch (error) {
        counts.crashed++;
        reportCrash(reader.name, error as Error, bytes);
      }
    }
  }
  const { user, system } = process.cpuUsage(start);
  print(
    `${reader.name}: ${inputs} inputs, ${JSON.stringify(counts)}, ${((user + system) / 1e6).toFixed(1)} s of CPU`,
  );
}
