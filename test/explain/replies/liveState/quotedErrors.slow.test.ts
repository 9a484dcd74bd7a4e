import { expect, test } from 'vitest';
import { importWithOptions } from '../../../../src/addons/incidents/import/importWithOptions.ts';
import { explainPastes } from '../../../addons/incidents/analysis/diagnosis/explainPastes.ts';

test.each([
  "redis.exceptions.ResponseError: unknown command 'AUTH', with args beginning with: 'tulip'",
  "redis.exceptions.ResponseError: unknown command 'HELLO', with args beginning with: '3' 'AUTH' 'app' 'tulip'",
  '(error) ERR unknown command `AUTH`, with args beginning with: `tulip`,',
  "ReplyError: WRONGPASS invalid username-password pair { args: [ 'app', 'tulip' ] }",
  "Command # 1 (SET session tulip) of pipeline caused error: You can't write against a read only replica.",
  'RedisTimeoutException: Command execution timeout, params: [tulip]',
])('no argument is quoted of: %s', (line) => {
  const explanation = explainPastes({ 'app.log': `${line}\n` });
  expect(explanation.findings).not.toEqual([]);
  expect(JSON.stringify(explanation)).not.toContain('tulip');
});

test('nor of the reply that a replica logs', () => {
  const text =
    "1:S 02 Mar 2026 10:00:00.000 # Unable to AUTH to MASTER: -ERR unknown command 'AUTH', with args beginning with: 'tulip'\n";
  const json = JSON.stringify(importWithOptions([{ path: 'r2.log', text }], {}).imported.document);
  expect(json).toContain('unknown command');
  expect(json).not.toContain('tulip');
});
