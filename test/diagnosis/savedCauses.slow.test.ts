/** The Cause and the Fix of each file of examples/causes. Read every difference before you update one. */
import { readdirSync } from 'node:fs';
import { test } from 'vitest';
import { causeAndFixLines } from '../../src/cli/causeAndFix.ts';
import { causeAndFixOfRun } from '../../src/cli/runScreen/adviceRows.ts';
import { diagnosisOf } from '../support/diagnosis.ts';
import { expectGoldenFile } from '../support/golden.ts';
import { shareOf } from '../support/share.ts';

test.each(shareOf(readdirSync('examples/causes'), 4))('%s', (file) => {
  const lines = causeAndFixLines(causeAndFixOfRun(diagnosisOf([`examples/causes/${file}`]).advice(), false));
  expectGoldenFile(
    new URL(`savedCauses/${file.replace('.yaml', '.txt')}`, import.meta.url),
    `${lines.join('\n')}\n`,
  );
});
