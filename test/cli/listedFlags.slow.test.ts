/**
 * Runs every command with each shared flag that its `--help` lists. Such a flag is defined once, so a command
 * can list it without handling it. listedFlagsParse.slow.test.ts parses every flag.
 */
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runCli } from '../support/cli.ts';
import { onlyFaultsArgs } from '../support/fewFaults.ts';
import { writeFiles } from '../support/inputFiles.ts';
import { runShareOfTests } from '../support/share.ts';
import { DEPLOYMENT, INPUT_FILES, LISTED_FLAGS } from './listedFlags.ts';

runShareOfTests(12);

const SHARED_FLAGS = ['--file', '--set', '--hosts', '--change', '--client'];

// `lab` and `serve` are left out, because they run until they are stopped.
test.each(
  LISTED_FLAGS.filter(
    ({ command, flag }) => SHARED_FLAGS.includes(flag) && !['lab', 'serve'].includes(command),
  ),
)('$command runs with $flag', async ({ command, args }) => {
  const faults = command === 'explore' ? onlyFaultsArgs('crash') : [];
  const cwd = writeFiles(INPUT_FILES);
  cpSync('examples/redis-ha', join(cwd, DEPLOYMENT), { recursive: true });
  const { status, err } = await runCli([...args, ...faults], { cwd });
  expect([0, 1], err).toContain(status);
});
