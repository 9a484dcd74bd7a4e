/** `npm run accuracy`: replays a batch of `npm run differential` with the present code. Needs neither Redis nor root. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { Command, Option } from 'commander';
import { integerParser } from '../../src/cli/options/integerOptions.ts';
import { tuneV8ForManyRuns } from '../../src/cli/v8Flags.ts';
import { withSections } from './conformance/accuracySections.ts';
import { batchReport, FIGURE_PAGES, figureSections, nameOf } from './differential/figures.ts';
import {
  COMMITTED_BATCH,
  readBatch,
  replay,
  type StoredTrial,
  writeBatch,
} from './differential/storedBatch.ts';

const { batch, every, offset, write } = new Command('npm run accuracy --')
  .option('--batch <file>', 'the batch to replay', COMMITTED_BATCH)
  .option('--every <n>', 'replay only every n-th input', integerParser(1, 1000), 1)
  .option('--offset <n>', 'with --every, begin at this input', integerParser(0, Number.MAX_SAFE_INTEGER), 0)
  .addOption(
    new Option('--write', `save the results as ${COMMITTED_BATCH}, and update the figures`).conflicts(
      'every',
    ),
  )
  .exitOverride(({ exitCode }) => process.exit(exitCode && 2))
  .parse()
  .opts<{ batch: string; every: number; offset: number; write?: true }>();

const outcomeOf = ({ replayed }: StoredTrial): string => replayed.map(({ kind }) => kind).join();

tuneV8ForManyRuns();
const stored = existsSync(batch)
  ? readBatch(batch).filter((_, index) => index % every === offset % every)
  : [];
if (stored.length === 0) {
  process.stderr.write(`${batch} is missing or empty.\nFix: Record a batch with npm run differential.\n`);
  process.exit(2);
}
const trials: StoredTrial[] = [];
for (const trial of stored) trials.push(await replay(trial));
process.stdout.write(batchReport(trials));

const changed = trials.filter((trial, index) => outcomeOf(trial) !== outcomeOf(stored[index]!));
if (write) {
  writeBatch(COMMITTED_BATCH, trials);
  for (const page of FIGURE_PAGES)
    writeFileSync(page, withSections(readFileSync(page, 'utf8'), figureSections(trials)));
} else if (changed.length > 0) {
  process.stderr.write(
    `The result has changed for ${changed.map(nameOf).join(', ')}.\nFix: If that is intended, run npm run accuracy -- --write.\n`,
  );
  process.exitCode = 1;
}
