/** Every command that judges actions tells of a spoilt failover, a worse follow-up fault, and a command that was not simulated. */
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { defineCluster, simulate } from '../../src/index.ts';
import { prepare } from '../../src/load/prepare.ts';
import { parseOutput, runCli } from '../support/cli.ts';
import { writeFiles } from '../support/inputFiles.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';

const QUORUM_4 = 'command @sentinels SENTINEL SET mymaster quorum 4';
const NO_AOF = 'command redis-1 CONFIG SET appendonly no';
const UNSIMULATED = 'command redis-2 MODULE LOAD some.so';
const SURVIVES = 'survives the next crash';
const jsonOf = async (...args) => parseOutput(await runCli([...args, '--json'], { cwd: temporaryFolder() }));
const codesOf = ({ knownFailures }) => knownFailures.map(({ code }) => code);

const COMMANDS = [
  ['run', '--require', 'no failover'],
  ['run', '--require', 'no failover', '--runs', '2'],
  ['test', '--runs', '3'],
  ['explore', '--runs', '2', '--vary', 'sentinels=3,5'],
];

test.each(COMMANDS)('%s %s %s warns of it', async (command, ...flags) => {
  const result = await jsonOf(command, 'example:basic', '--fault', QUORUM_4, ...flags);
  expect(result.verdict).toBe('WARN');
  expect(codesOf(result)).toEqual(['survives-next-crash']);
  const tried = result.variants?.map(({ nextCrash }) => nextCrash) ?? [result.nextCrash];
  expect(tried.map(({ isSpoilt }) => isSpoilt)).toEqual(command === 'explore' ? [true, false] : [true]);
});

test.each(COMMANDS)('%s %s %s warns of a follow-up fault', async (command, ...flags) => {
  const result = await jsonOf(command, 'example:basic', '--fault', NO_AOF, ...flags);
  expect([result.verdict, ...codesOf(result)]).toEqual(['WARN', 'follow-up-faults']);
  expect(result.variants?.[0] ?? result).toMatchObject({
    nextCrash: { survives: true, isSpoilt: false },
    followUp: { name: 'quick-restart', reference: { lostWrites: 0 } },
  });
});

test.each(COMMANDS)('%s %s %s names a command that was not simulated', async (command, ...flags) => {
  const result = await jsonOf(
    command,
    'example:basic',
    '--fault',
    UNSIMULATED,
    '--fault',
    QUORUM_4,
    ...flags,
  );
  expect([result.verdict, ...codesOf(result)]).toEqual(['WARN', 'command-not-simulated']);
  expect(result.knownFailures[0].text).toContain('MODULE LOAD');
  expect((result.variants?.[0] ?? result).nextCrash).toMatchObject({
    isSpoilt: false,
    unsimulatedCommands: ['MODULE LOAD'],
  });
});

test.each(['run', 'explain'])('the screen of %s has each in its headline and in After', async (command) => {
  const paragraphsOf = async (fault) => {
    const { out } = await runCli([command, 'example:basic', '--fault', fault]);
    const paragraphs = out.split('\n\n').map((each) => each.replace(/\s+/g, ' '));
    return [paragraphs[0], paragraphs.find((each) => each.startsWith('After'))];
  };
  expect(await paragraphsOf(NO_AOF)).toEqual([
    expect.stringContaining('quick restart of redis-1'),
    expect.stringMatching(
      /lose \d+ writes; without your actions, none\. Try --fault 'crash redis-1 for 1s at/,
    ),
  ]);
  expect(await paragraphsOf(UNSIMULATED)).toEqual([
    expect.stringContaining('MODULE LOAD is not simulated'),
    expect.stringContaining('MODULE LOAD (not simulated)'),
  ]);
});

test('a command that was not simulated fails nothing, until it is allowed', async () => {
  const args = ['run', 'example:basic', '--fault', UNSIMULATED, '--fault', QUORUM_4, '--require', SURVIVES];
  const { verdict, knownFailures } = await jsonOf(...args);
  expect(verdict).toBe('INCONCLUSIVE');
  expect((await jsonOf(...args, '--set', `allow=${knownFailures[0].allow}`)).verdict).toBe('FAIL');
});

test.each([
  ['redis-1 CONFIG SET port 7000', ['CONFIG SET port']],
  [
    'redis-1 CONFIG SET loglevel debug propagation-error-behavior panic',
    ['CONFIG SET propagation-error-behavior'],
  ],
  ['redis-1 CONFIG SET loglevel debug', undefined],
  ['redis-1 CONFIG SET port 6379', undefined],
  ['redis-1 CONFIG SET port seven', undefined],
  ['sentinel-1 CLIENT PAUSE 100', ['CLIENT PAUSE']],
  ['redis-1 CLIENT PAUSE 100', undefined],
])('of "%s", %j is not simulated', (command, names) => {
  const { document } = simulate(prepare('example:basic', { fault: [`command ${command}`] }), 1);
  expect(document.unsimulatedCommands).toEqual(names);
});

test('explain has it, and the Cause begins with the action', async () => {
  const { nextCrash, findings } = await jsonOf('explain', 'example:basic', '--fault', QUORUM_4);
  expect(nextCrash.isSpoilt).toBe(true);
  expect(findings.find(({ cause }) => cause).cause).toMatch(/SENTINEL SET.*quorum 4/);
});

test.each([
  [QUORUM_4, 'survives-next-crash'],
  [NO_AOF, 'follow-up-faults'],
])('allow accepts the warning after "%s"', async (fault, id) => {
  const flags = ['--require', 'no failover', '--set', `allow=${id}`];
  expect((await jsonOf('run', 'example:basic', '--fault', fault, ...flags)).verdict).toBe('PASS');
});

test.each([
  [QUORUM_4, 'survives-next-crash'],
  [NO_AOF, 'follow-up-faults'],
  [UNSIMULATED, 'command-not-simulated'],
])('the library warns of "%s"', (fault, code) => {
  expect(codesOf(simulate(prepare('example:basic', { fault: [fault] }), 1))).toContain(code);
});

test('a run of the library knows of a command that was not simulated', () => {
  const run = defineCluster().start();
  run.inject({ command: ['@master', 'MODULE', 'LOAD', 'some.so'] });
  expect(() => run.advance('1s')).toThrow('not-checked/module-load');
  expect(codesOf(run)).toContain('command-not-simulated');
  expect(run.nextCrash().unsimulatedCommands).toEqual(['MODULE LOAD']);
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

test('a runbook is judged by what it leaves', { tags: 'long' }, async () => {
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
    verdict: 'WARN',
    nextCrash: { survives: false },
  });
  const onSentinel = (node, command) => `docker compose exec ${node} redis-cli -p 26379 -a secret ${command}`;
  const mute = (node) => onSentinel(node, 'SENTINEL SET mymaster down-after-milliseconds 700000');
  expect(await rehearse(mute('sentinel-3'))).toMatchObject({
    verdict: 'WARN',
    followUp: { name: 'host-loss' },
  });
  expect(await rehearse(mute('sentinel-1'), mute('sentinel-3'))).toMatchObject({
    knownFailures: [{ cause: expect.stringMatching(/step 2.*down-after-milliseconds 700000/) }],
  });
  expect(
    await rehearse(exclude('redis-2'), 'docker compose exec redis-1 redis-cli -a secret MODULE LOAD a.so'),
  ).toMatchObject({
    verdict: 'WARN',
    knownFailures: [{ code: 'command-not-simulated' }],
  });
  expect(await rehearse(mute('sentinel-3'), './missing.sh')).toMatchObject({
    verdict: 'WARN',
    knownFailures: [{ code: 'runbook-step', text: expect.stringContaining('missing.sh') }],
    followUp: { name: 'host-loss' },
  });
  const remove = (node) => onSentinel(node, 'SENTINEL REMOVE mymaster');
  const removed = await rehearse([1, 2, 3].map((n) => remove(`sentinel-${n}`)).join('\n'));
  expect(removed.verdict).toBe('WARN');
  expect(removed.knownFailures[0].cause).toMatch(/step 1.*no Sentinel monitors mymaster/);
  const excluded = await rehearse(exclude('redis-2'), exclude('redis-3'));
  expect(excluded.verdict).toBe('WARN');
  expect(excluded.knownFailures[0]).toMatchObject({
    code: 'survives-next-crash',
    cause: expect.stringMatching(/step 2.*replica-priority 0/),
  });
});
