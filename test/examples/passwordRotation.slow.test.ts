import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { sha256 } from '../../models/acl/sha256.ts';
import { counterexampleText } from '../../src/input/scenarioWriter/counterexampleFile.ts';
import { originOfRun } from '../../src/input/scenarioWriter/savedSource.ts';
import { withOnlyFaults } from '../../src/load/faultOptions.ts';
import { prepare } from '../../src/load/prepare.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';
import { parseOutput, runCli } from '../support/cli.ts';
import { writeFiles } from '../support/inputFiles.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';

const EXAMPLE = parse(readFileSync('examples/scenarios/password-rotation.yaml', 'utf8'));
const fileOf = (text: string) => join(writeFiles({ 'run.yaml': text }), 'run.yaml');

async function verdictOf(changes: object): Promise<string> {
  const file = fileOf(JSON.stringify({ ...EXAMPLE, ...changes }));
  return parseOutput(await runCli(['run', file, '--json'])).verdict;
}

const without = (entry: object) => EXAMPLE.timeline.filter((each) => each !== entry);
const loginIndex = EXAMPLE.timeline.findIndex((each) => 'login' in each);
const login = EXAMPLE.timeline[loginIndex];
const steps = EXAMPLE.timeline.slice(0, loginIndex + 1).filter((each) => !('crash' in each));
const removals = EXAMPLE.timeline.slice(loginIndex + 1);

describe('the example', () => {
  test('gets a PASS, also with a client library', async () => {
    expect(await verdictOf({})).toBe('PASS');
    expect(await verdictOf({ clients: [{ ...EXAMPLE.clients[0], like: 'ioredis' }] })).toBe('PASS');
  });

  test.each<object>(steps)('gets no PASS without %j', { tags: 'long' }, async (step) => {
    expect(await verdictOf({ timeline: without(step) })).toMatch(/WARN|FAIL/);
  });

  test.each(['password', 'sentinelPassword'])(
    'gets no PASS if the application keeps its %s',
    { tags: 'long' },
    async (key) => {
      const timeline = EXAMPLE.timeline.with(loginIndex, {
        ...login,
        login: { ...login.login, [key]: undefined },
      });
      expect(await verdictOf({ timeline })).toMatch(/WARN|FAIL/);
    },
  );

  test('gets no PASS if the servers never save', async () => {
    const timeline = EXAMPLE.timeline.filter(({ command, crash }) => !crash && !command?.includes('REWRITE'));
    expect(await verdictOf({ timeline })).toMatch(/WARN|FAIL/);
  });

  test.each<object>(removals)('does no harm without %j, which only retires an old password', async (step) => {
    expect(await verdictOf({ timeline: without(step) })).toBe('PASS');
  });
});

test('--change user= applies the line, or refuses it', async () => {
  const withUser = (line: string) =>
    runCli(['run', 'example:basic', '--change', `user=${line}`, '--require', 'downtime within 15s']);
  expect((await withUser('default on nopass ~* &* +@all')).status).toBe(0);
  expect((await withUser('default on nopass ~* &* +@all -slaveof -replicaof')).status).toBe(1);
  const refused = await withUser('app on >sunshine Maple55heron');
  expect(refused.status).toBe(2);
  expect(refused.err).not.toMatch(/sunshine|Maple55heron/);
});

describe('the passwords of a run', () => {
  const SECRETS = new RegExp(`sunshine|moonlight|starlight|Velvet92otter|${sha256('moonlight')}`);
  const change = 'app on >sunshine >Velvet92otter ~* &* +@all';
  const faults = [
    `command redis-1 ACL SETUSER app #${sha256('moonlight')} >starlight <sunshine at 1s`,
    `command redis-1 ACL SETUSER app !${sha256('starlight')} at 2s`,
    'command redis-1 ACL SETUSER app <starlight at 3s',
    'login: { client: app, user: app, password: moonlight } at 4s',
    'login: { client: app, password: starlight } at 8s',
  ];

  test('are in no output', async () => {
    const file = join(temporaryFolder(), 'run.jsonl');
    const options = ['--change', `user=${change}`, ...faults.flatMap((each) => ['--fault', each])];
    const { out, err } = await runCli(['run', 'example:basic', ...options, '--verbose', '--out', file]);
    expect(out).toContain('app gets a new login');
    expect(out + err + readFileSync(file, 'utf8')).not.toMatch(SECRETS);
  });

  test('are not in a saved scenario, which gives the same run', () => {
    const base = prepare('example:basic', { change: [{ name: 'user', value: change }] });
    const prepared = { ...base, scenario: withOnlyFaults(base.scenario, faults) };
    const metadata = { name: 'saved', about: '', expect: [], head: [] };
    const text = counterexampleText(prepared.scenario, originOfRun(prepared), '.', metadata);
    expect(text).not.toMatch(SECRETS);
    const [first, again] = [prepared, prepare(fileOf(text))].map((each) => simulate(each, 1).document);
    const repliesOf = ({ actions }) => actions.map(({ reply }) => reply === 'OK');
    expect(repliesOf(first!)).toEqual([true, true, false, false, false]);
    expect(first!.clients[0]!.gaps.map(([fromMs]) => Math.round(fromMs / 1000))).toEqual([8]);
    expect([repliesOf(again!), again!.clients]).toEqual([repliesOf(first!), first!.clients]);
  });
});
