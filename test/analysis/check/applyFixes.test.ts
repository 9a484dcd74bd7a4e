/** Tests that `--fix` changes only the value when a setting is in a Compose file. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { applyFixes } from '../../../src/analysis/check/applyFixes.ts';
import { checkDeployment } from '../../../src/analysis/check/findings.ts';
import { loadLintContext } from '../../../src/analysis/check/loadLintContext.ts';
import { writeFiles } from '../../support/inputFiles.ts';

function fixedLines(text: string): readonly string[] {
  const folder = writeFiles({ 'compose.yaml': text });
  const [file] = applyFixes(checkDeployment(loadLintContext(folder, {})).findings);
  const old = readFileSync(join(folder, 'compose.yaml'), 'utf8').split('\n');
  return (file?.text ?? text).split('\n').filter((line, index) => line !== old[index]);
}

const SERVERS = `services:
  master:
    image: redis:7.2
    command: ["redis-server", "--min-replicas-to-write", "1", "--min-replicas-max-lag", "30"] # a list
  replica:
    image: redis:7.2
    command: redis-server --replicaof master 6379 --min-replicas-to-write 1 --min-replicas-max-lag 30
`;

const sentinel = (variables: string) => `${SERVERS}  sentinel:
    image: bitnami/redis-sentinel:7.2
    environment:
      REDIS_MASTER_HOST: master
      REDIS_SENTINEL_QUORUM: 1
${variables}`;

test('changes the variables of a Bitnami Sentinel and keeps comments and quotes', () => {
  const lines = fixedLines(
    sentinel(`      REDIS_SENTINEL_DOWN_AFTER_MILLISECONDS: "60000" # slow
      REDIS_SENTINEL_FAILOVER_TIMEOUT: 180000
`),
  );
  expect(lines).toEqual([
    '      REDIS_SENTINEL_DOWN_AFTER_MILLISECONDS: "5000" # slow',
    '      REDIS_SENTINEL_FAILOVER_TIMEOUT: 20000',
  ]);
});

test('changes command arguments in both list and string form', () => {
  const lines = fixedLines(
    sentinel(`      REDIS_SENTINEL_DOWN_AFTER_MILLISECONDS: 5000
      REDIS_SENTINEL_FAILOVER_TIMEOUT: 20000
`),
  );
  expect(lines).toEqual([
    '    command: ["redis-server", "--min-replicas-to-write", "1", "--min-replicas-max-lag", "3"] # a list',
    '    command: redis-server --replicaof master 6379 --min-replicas-to-write 1 --min-replicas-max-lag 3',
  ]);
});

test('does not add a variable for a Bitnami default that is not in the file', () => {
  const lines = fixedLines(`${SERVERS}  sentinel:
    image: bitnami/redis-sentinel:7.2
    environment: [REDIS_MASTER_HOST=master, REDIS_SENTINEL_QUORUM=1]
`);
  expect(lines.join()).not.toContain('SENTINEL');
});
