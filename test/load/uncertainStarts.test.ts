/** Lines with which real servers failed the drill of `npm run differential`. */

import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { configurations } from '../../scripts/measure/differential/configurations.ts';
import { prepare } from '../../src/load/prepare.ts';
import { writeFiles } from '../support/inputFiles.ts';
import { knownFailuresOf } from '../support/judging.ts';

test.each([
  ['redis:7.0', 's1', 'sentinel sentinel-pass "two words"', ['not-checked/sentinel-pass']],
  ['valkey:9.0.3', 's1', 'sentinel auth-pass main "two words"', ['not-checked/auth-pass']],
  ['valkey:9.2.2', 's1', 'sentinel auth-pass main "two words"', []],
  ['redis:8.8', 's1', 'sentinel auth-pass main "two words"', []],
  ['redis:8.8', 's1', 'sentinel auth-pass main ""', ['not-checked/auth-pass']],
  ['redis:7.0', 'r1', 'dir missing', ['not-checked/dir']],
  ['redis:7.0', 'r1', 'dir ./', []],
  ['redis:7.0', 's1', 'logfile missing/file', ['not-checked/logfile']],
  ['redis:7.0', 's1', 'logfile file', []],
  ['redis:7.0', 's1', 'tls-port 1000', ['not-checked/tls-port']],
  ['redis:7.0', 'r2', 'bind 10.77.9.9', ['not-checked/bind']],
  ['redis:7.0', 'r2', 'bind 10.77.1.2 127.0.0.1', []],
  [
    'redis:6.2',
    'r2',
    'client-output-buffer-limit normal 0 0 0 pubsub 0 0 0',
    ['not-checked/client-output-buffer-limit'],
  ],
  ['redis:6.2', 's1', 'bind 127.0.0.1 10.77.1.4', ['not-checked/bind']],
  ['redis:7.0', 's1', 'bind 127.0.0.1 10.77.1.4', []],
  ['redis:6.2', 'r2', 'bind 127.0.0.1 10.77.1.2', []],
  ['redis:8.8', 'r1', 'bind ""', ['replica-unusable']],
])('%s, %s: %s', (server, node, line, codes) => {
  const text = stringify(configurations.scenarioOf({ server, changes: [{ nodes: [node], line }] }));
  const prepared = prepare(`${writeFiles({ 's.yaml': text })}/s.yaml`);
  expect([...new Set(knownFailuresOf(prepared).map(({ code }) => code))]).toEqual(codes);
});
