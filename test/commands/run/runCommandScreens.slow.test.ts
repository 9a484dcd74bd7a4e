/** The default screen of `run` fits for every example and sample deployment. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { parse } from 'yaml';
import { shareOf } from '../../support/share.ts';
import { expectOneScreen, outcomeOf } from './runCommandOutcome.ts';

/**
 * These have one replica, so the search for a fix awaits many second failovers that never come, each for four times
 * the default failover-timeout. With a shorter one, their screens differ only in that time.
 */
const WITHOUT_SECOND_FAILOVER = `
  application-of-maven application-with-tools-of-its-own bound-before-redis-7 bound-to-its-own-address
  build-fills-in-a-template dockerfile-in-small-letters example-of-the-env-file image-built-by-a-makefile
  image-built-by-another-service image-built-by-hand image-built-with-arguments image-called-after-two-folders
  line-that-redis-8-ignores network-by-its-name network-called-host number-in-a-command one-on-each-machine
  others-that-would-not-start scaled-by-the-readme script-of-another-server script-on-the-standard-input
  script-writes-to-the-kernel scripts-found-by-name supervisor two-masters
`.match(/\S+/g);

const deployments = readdirSync('test/deployments').flatMap((name) => {
  const folder = join('test/deployments', name);
  const expected = parse(readFileSync(join(folder, 'expected.yaml'), 'utf8'));
  if (expected.error !== undefined) return [];
  const target = join(folder, expected.folder ?? '');
  return WITHOUT_SECOND_FAILOVER.includes(name) ? `${target} --change failover-timeout=10s` : target;
});

const scenarios = ['examples/scenarios', 'examples/surprises'].flatMap((folder) =>
  readdirSync(folder).map((name) => join(folder, name)),
);

test.each(shareOf([...deployments, ...scenarios], 12))('%s', async (target) => {
  expectOneScreen(await outcomeOf(target));
});
