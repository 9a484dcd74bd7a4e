/** One small call of the main commands of the built command line. */

import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { writeFiles } from '../support/inputFiles.ts';

test.each([
  ['run example:basic', 0, /^PASS +Failover in/],
  ['check example:basic --change quorum=4', 1, /^FAIL .*quorum-unreachable/s],
  ['test example:basic --faults crash --max-faults 1 --runs 3 --workers 1', 0, /^PASS /],
])('%s', (line, expectedStatus, expected) => {
  const options = { cwd: writeFiles({}), encoding: 'utf8', env: { NO_COLOR: '1' } };
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [resolve('dist/cli.js'), ...line.split(' ')],
    options,
  );
  expect([status, stdout], stderr).toEqual([expectedStatus, expect.stringMatching(expected)]);
});
