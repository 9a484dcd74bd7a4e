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

const MESSAGE = 'WRONGPASS invalid username-password pair or user is disabled.';
const RECORDS = {
  'after the command': (args) => ({
    level: 'error',
    error: { command: { name: 'auth', args }, message: MESSAGE },
  }),
  'before the command': (args) => ({ level: 50, err: { message: MESSAGE, command: { name: 'auth', args } } }),
  'between two commands': (args) => ({
    command: { args },
    message: MESSAGE,
    previous: [{ args }],
    level: 'error',
  }),
  'without a level': (args) => ({ command: { name: 'auth', args }, message: MESSAGE }),
  'with flat keys': (args) => ({ 'command.args': args, 'error.message': MESSAGE }),
};
const LINES = {
  JSON: (record) => JSON.stringify(record),
  'JSON after a prefix': (record) => `app-1  | ${JSON.stringify(record)}`,
  "Docker's JSON": (record) => JSON.stringify({ log: `${JSON.stringify(record)}\n`, stream: 'stderr' }),
};
const ARGUMENTS = [
  [],
  ['tulip'],
  ['a"], tulip:6379 \\', "'] ECONNREFUSED redis tulip:6379"],
  [['tulip:6379'], { type: 'Buffer', data: [1, 2] }],
  ['tulip'.repeat(1000)],
  'tulip:6379',
  null,
];
const findingsOf = (line) => explainPastes({ 'app.log': `${line}\n` }).findings;

test.each(Object.keys(RECORDS).flatMap((record) => Object.keys(LINES).map((line) => [record, line])))(
  'arguments do not change an error %s in %s',
  (record, line) => {
    const findingsWith = (args) => findingsOf(LINES[line](RECORDS[record](args)));
    const expected = findingsWith(undefined);
    expect(JSON.stringify(expected)).toContain('WRONGPASS');
    for (const args of ARGUMENTS) expect(findingsWith(args)).toEqual(expected);
  },
);

test('nor an error that JavaScript has printed as an object', () => {
  const lineWith = (args) => `error: { command: { name: 'auth', ${args} }, message: '${MESSAGE}' }`;
  expect(findingsOf(lineWith("args: [ 'a ], tulip:6379', 2 ]"))).toEqual(findingsOf(lineWith('')));
});

test('nor does an argument of many megabytes', () => {
  const lineWith = (value) => `ReplyError: ${MESSAGE} { command: { name: 'set', args: [ '${value}' ] } }`;
  expect(findingsOf(lineWith('a'.repeat(12_000_000)))).toEqual(findingsOf(lineWith('a')));
});

test.each([
  JSON.stringify(RECORDS['after the command'](['tulip']), null, 2),
  `{'level': 'error', 'args': ('tulip',), 'message': '${MESSAGE}'}`,
])('an indented record, and one of Python, are explained: %s', (text) => {
  const json = JSON.stringify(explainPastes({ 'app.log': `${text}\n` }));
  expect(json).toContain('WRONGPASS');
  expect(json).not.toContain('tulip');
});
