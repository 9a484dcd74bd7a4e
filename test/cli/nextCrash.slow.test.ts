/** Every command that judges actions tells of a spoilt failover. */
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { simulate } from '../../src/index.ts';
import { prepare } from '../../src/input/load/prepare.ts';
import { parseOutput, runCli } from '../support/cli.ts';
import { writeFiles } from '../support/inputFiles.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';

const QUORUM_4 = 'command @sentinels SENTINEL SET mymaster quorum 4';
const SURVIVES = 'survives the next crash';
const jsonOf = async (...args) => parseOutput(await runCli([...args, '--json'], { cwd: temporaryFolder() }));
const codesOf = ({ knownFailures }) => knownFailures.map(({ code }) => code);

test.each([
  ['run', '--require', 'no failover'],
  ['run', '--require', 'no failover', '--runs', '2'],
  ['test', '--runs', '3'],
  ['explore', '--runs', '2', '--vary', 'sentinels=3,5'],
])('%s %s %s warns of it', async (command, ...flags) => {
  const result = await jsonOf(command, 'example:basic', '--fault', QUORUM_4, ...flags);
  expect(result.verdict).toBe('WARN');
  expect(codesOf(result)).toEqual(['survives-next-crash']);
  const tried = result.variants?.map(({ nextCrash }) => nextCrash) ?? [result.nextCrash];
  expect(tried.map(({ isSpoilt }) => isSpoilt)).toEqual(command === 'explore' ? [true, false] : [true]);
});

test('explain has it, and the Cause begins with the action', async () => {
  const { nextCrash, findings } = await jsonOf('explain', 'example:basic', '--fault', QUORUM_4);
  expect(nextCrash.isSpoilt).toBe(true);
  expect(findings.find(({ cause }) => cause).cause).toMatch(/SENTINEL SET.*quorum 4/);
});

test('allow accepts the warning', async () => {
  const flags = ['--require', 'no failover', '--set', 'allow=survives-next-crash'];
  expect((await jsonOf('run', 'example:basic', '--fault', QUORUM_4, ...flags)).verdict).toBe('PASS');
});

test('the library warns of it', () => {
  const prepared = prepare('example:basic', { fault: [QUORUM_4] });
  expect(codesOf(simulate(prepared, 1))).toContain('survives-next-crash');
});

test.each([
  ['failover', 'PASS'],
  ['crash sentinel-1', 'PASS'],
  ['crash sentinel-1,sentinel-2', 'FAIL'],
  ['crash @replicas', 'FAIL'],
])('the threshold after "%s" gives %s', async (fault, verdict) => {
  const args = ['example:basic', '--fault', fault, '--require', SURVIVES];
  expect((await jsonOf('run', ...args)).verdict).toBe(verdict);
  expect((await jsonOf('explore', ...args, '--runs', '2')).verdict).toBe(verdict);
});

test('a runbook is judged by what it leaves', async () => {
  const exclude = (node) => `docker compose exec ${node} redis-cli -a secret CONFIG SET replica-priority 0`;
  const rehearse = async (...commands) => {
    const steps = commands.map((text) => `\`\`\`sh\n${text}\n\`\`\`\n`).join('\n');
    const cwd = writeFiles({ '.env': 'REDIS_PASSWORD=secret\n', 'steps.md': steps });
    cpSync('examples/recommended', cwd, { recursive: true });
    return parseOutput(await runCli(['rehearse', join(cwd, 'steps.md'), '--json'], { cwd }));
  };
  expect(await rehearse(exclude('redis-2'))).toMatchObject({
    verdict: 'PASS',
    nextCrash: { survives: true },
  });
  expect(await rehearse('docker compose stop sentinel-1 sentinel-2')).toMatchObject({
    verdict: 'PASS',
    nextCrash: { survives: false },
  });
  const remove = (node) =>
    `docker compose exec ${node} redis-cli -p 26379 -a secret SENTINEL REMOVE mymaster`;
  expect(await rehearse([1, 2, 3].map((n) => remove(`sentinel-${n}`)).join('\n'))).toMatchObject({
    verdict: 'WARN',
    knownFailures: [{ cause: expect.stringMatching(/step 1.*no Sentinel monitors mymaster/) }],
  });
  expect(await rehearse(exclude('redis-2'), exclude('redis-3'))).toMatchObject({
    verdict: 'WARN',
    knownFailures: [
      { code: 'survives-next-crash', cause: expect.stringMatching(/step 2.*replica-priority 0/) },
    ],
  });
});
