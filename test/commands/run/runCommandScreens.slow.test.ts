/** The default screen of `run` fits for every example and sample deployment. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { parse } from 'yaml';
import { shareOf } from '../../support/share.ts';
import { expectOneScreen, outcomeOf } from './runCommandOutcome.ts';

const deployments = readdirSync('test/deployments').flatMap((name) => {
  const folder = join('test/deployments', name);
  const expected = parse(readFileSync(join(folder, 'expected.yaml'), 'utf8'));
  return expected.error === undefined ? [join(folder, expected.folder ?? '')] : [];
});

const scenarios = ['examples/scenarios', 'examples/surprises'].flatMap((folder) =>
  readdirSync(folder).map((name) => join(folder, name)),
);

test.each(shareOf([...deployments, ...scenarios], 3))('%s', async (target) => {
  expectOneScreen(await outcomeOf(target));
});
