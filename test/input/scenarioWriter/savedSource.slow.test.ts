import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import type { PreparedRun } from '../../../src/domain/scenario/preparedRun.ts';
import {
  counterexampleText,
  scenarioTextWithSecrets,
} from '../../../src/input/scenarioWriter/counterexampleFile.ts';
import { originOfRun, savedRunCommand } from '../../../src/input/scenarioWriter/savedSource.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { composeProject, manifests } from '../../platforms/runtime/clusters.ts';
import { runCli } from '../../support/cli.ts';
import { copyOf } from '../../support/editedExamples.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const METADATA = { name: 'saved', about: '', expect: [], head: [] };
const fault = ['crash @master for 8s'];

const scriptedProject = (): string =>
  composeProject({
    r3: { image: 'redis:7.0', command: 'sh -c "echo tulip; exec redis-server --replicaof r1 6379"' },
  });

function save(prepared: PreparedRun): { file: string; text: string; command: string } {
  const folder = temporaryFolder();
  const file = join(folder, 'saved.yaml');
  const text = counterexampleText(prepared.scenario, originOfRun(prepared), folder, METADATA);
  writeFileSync(file, text);
  return { file, text, command: savedRunCommand(file, 1, prepared.scenario, originOfRun(prepared)) };
}

const eventsOf = (prepared: PreparedRun) => simulate(prepared, 1).document.events;

test.each([
  ['--set', () => 'example:ansible', { set: [{ key: 'backup_token', value: 'rosebud' }] }],
  ['--change', scriptedProject, { change: [{ name: 'masterauth', value: 'rosebud' }] }],
])('a replay asks again for the value of %s', async (flag, target, options) => {
  const prepared = prepare(target(), { ...options, fault });
  const { file, text, command } = save(prepared);
  expect(text + command).not.toContain('rosebud');
  expect(command).toContain(flag);
  expect(() => prepare(file)).toThrow(flag);
  expect(eventsOf(prepare(file, options))).toEqual(eventsOf(prepared));
  const [given] = Object.values(options).flat();
  const { status, err } = await runCli(['run', file, flag, `${given.key ?? given.name}=rosebud`]);
  expect(status, err).toBeLessThan(2);
  expect(err).not.toContain('on a scenario');
});

test('a run of a topology with scripts refers to the file of that topology', () => {
  const file = join(temporaryFolder(), 'whole.yaml');
  writeFileSync(
    file,
    scenarioTextWithSecrets(prepare(scriptedProject(), { fault: ['crash r3 for 2s'] }).scenario, METADATA),
  );
  const saved = save(prepare(file));
  expect(readFileSync(file, 'utf8')).toMatch(/^# Contains secrets.*tulip/s);
  expect(saved.text).not.toContain('tulip');
  expect(eventsOf(prepare(saved.file))).toEqual(eventsOf(prepare(file)));
});

test('a run that was saved from standard input reads that again', () => {
  const prepared = prepare(manifests(), { fault });
  const input = readFileSync(prepared.scenario.deployment.redis[0].at.file, 'utf8');
  const origin = { kind: 'deployment', path: '-' } as const;
  const file = join(temporaryFolder(), 'saved.yaml');
  writeFileSync(file, counterexampleText(prepared.scenario, origin, '.', METADATA));
  expect(savedRunCommand(file, 1, prepared.scenario, origin)).toBe(`… | sentinelsim run ${file} --seed 1`);
  const { stdout } = spawnSync(process.execPath, [resolve('dist/cli.js'), 'run', file, '--json'], {
    input,
    encoding: 'utf8',
  });
  expect(JSON.parse(stdout).events).toEqual(eventsOf(prepared));
});

test('a rollout of scripts refers to the commit of its baseline', async () => {
  const cwd = copyOf('ci', [['appendonly yes', 'appendonly no']]);
  const git = (...args: string[]) =>
    execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.com', ...args], {
      cwd,
      encoding: 'utf8',
    });
  git('init', '-q');
  git('add', '.');
  git('commit', '-qm', 'old');
  const compose = join(cwd, 'docker-compose.yml');
  writeFileSync(
    compose,
    readFileSync(compose, 'utf8').replaceAll('/data/redis.conf"', '/data/redis.conf --appendonly yes"'),
  );
  const { out } = await runCli(['test', '.', '--baseline', 'HEAD', '--runs', '1', '--workers', '1'], { cwd });
  const [file] = /found\/\S*rollout\S*\.yaml/.exec(out)!;
  expect(parse(readFileSync(join(cwd, file), 'utf8'))).toMatchObject({
    deployment: { path: '..', commit: git('rev-parse', 'HEAD').trim() },
    nextDeployment: '..',
  });
  const replayed = await runCli(['run', file], { cwd });
  expect(replayed.out + replayed.err).toMatch(/data set is lost/);
});
