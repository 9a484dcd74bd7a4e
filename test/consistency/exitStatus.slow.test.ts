/** The exit status is 0 only if nothing stands that is not accepted, and each WARN prints the line that accepts it. */
import { readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { DEFECTS } from '../mutations/mutations.ts';
import { runCli } from '../support/cli.ts';
import { onlyFaultsArgs } from '../support/fewFaults.ts';
import { writeFiles } from '../support/inputFiles.ts';
import { shareOf } from '../support/share.ts';
import { WARNINGS, writeDeployment } from './laws.ts';

const RUNBOOK = join(
  writeFiles({ 'RUNBOOK.md': '```sh\necho ready\n```\n\n- [ ] Failover completes in under 1 second\n' }),
  'RUNBOOK.md',
);
const ONE_WORKER = ['--workers', '1'];
const VARY = ['--vary', 'down-after-milliseconds=2s,4s', ...ONE_WORKER];

const COMMANDS = {
  check: (path) => ['check', path],
  run: (path) => ['run', path],
  'run --runs': (path) => ['run', path, '--runs', '3'],
  'run, an outage': (path) => ['run', path, '--fault', 'crash @replicas', '--fault', 'crash @master at 20s'],
  'run, an action': (path) => ['run', path, '--fault', 'command @replicas CONFIG SET replica-priority 0'],
  test: (path) => ['test', path, ...ONE_WORKER],
  'test --fault': (path) => ['test', path, '--fault', 'partition @master', '--runs', '4', ...ONE_WORKER],
  survive: (path) => ['survive', path],
  'explore --fault': (path) => ['explore', path, ...VARY, '--fault', 'crash @master for 30s', '--runs', '3'],
  'explore, a goal': (path) => ['explore', path, '--require', 'downtime within 10m', ...ONE_WORKER],
  'explore, a year': (path) => ['explore', path, ...VARY, ...onlyFaultsArgs('crash'), '--runs', '20'],
  alerts: (path) => ['alerts', resolve('examples/alerts/redis-sentinel.yml'), path, '--runs', '1'],
  rehearse: (path) => ['rehearse', RUNBOOK, path],
};

const acceptLinesOf = (text) =>
  [...text.matchAll(/^Accept {3}(--set) (allow=\S+)$/gm)].map((match) => match.slice(1));

async function expectStatusToFollowVerdict(args, skip) {
  const cwd = writeFiles({});
  const run = (...more) => runCli([...args, ...more], { cwd });
  const json = await run('--json');
  skip(json.status === 2, 'the command refuses this input');
  const { verdict = null, knownFailures = [], findings = [] } = JSON.parse(json.out);
  expect(json.status, verdict).toBe(verdict === 'PASS' || verdict === null ? 0 : 1);
  if (json.status === 0) {
    expect(knownFailures).toEqual([]);
    expect(findings.filter(({ severity }) => ['error', 'warning'].includes(severity))).toEqual([]);
  }
  if (verdict !== 'WARN') return;
  const screen = await run('--fail-on', 'error');
  expect(screen.status).toBe(0);
  const lines = acceptLinesOf(screen.out);
  expect(lines, screen.out).toHaveLength(1);
  const pasted = await run(...lines[0]);
  expect(pasted.status, `${lines[0]}\n${pasted.out}${pasted.err}`).toBe(0);
  expect(acceptLinesOf(pasted.out)).toEqual([]);
}

const withEachCommand = (names) =>
  names.flatMap((name) => Object.keys(COMMANDS).map((command) => [command, name]));

const DEPLOYMENTS = 'ansible basic ci defaults kubernetes recommended redis-ha redis-ha-as-written'.split(
  ' ',
);

test.for(shareOf(withEachCommand(DEPLOYMENTS), 37))('%s on examples/%s', ([command, name], { skip }) =>
  expectStatusToFollowVerdict(COMMANDS[command](resolve('examples', name)), skip),
);

const SCENARIOS = ['causes', 'kubernetes-incidents', 'lessons', 'scenarios', 'surprises'].flatMap((folder) =>
  readdirSync(join('examples', folder)).flatMap((file) => (file.endsWith('.yaml') ? join(folder, file) : [])),
);

test.for(shareOf(SCENARIOS, 20))('run on examples/%s', { tags: 'long' }, (file, { skip }) =>
  expectStatusToFollowVerdict(['run', resolve('examples', file)], skip),
);

const planted = (change) => writeDeployment({ change, form: 'Compose', turn: 1, downAfterMs: 2000 });

test.for(shareOf(withEachCommand(Object.keys(WARNINGS)), 14))('%s with %s', ([command, name], { skip }) =>
  expectStatusToFollowVerdict(COMMANDS[command](planted(name)), skip),
);

// The runs that explain a result simulate all of down-after, so a day takes too long.
const FATAL = Object.keys(DEFECTS).filter((name) => !name.includes('of a day'));

test.for(shareOf(withEachCommand(FATAL), 150))('%s with %s', { tags: 'long' }, ([command, name], { skip }) =>
  expectStatusToFollowVerdict(COMMANDS[command](planted(name)), skip),
);

test.for(shareOf(Object.keys(WARNINGS), 5))(
  'against a baseline, only a new warning fails: %s',
  async (name) => {
    const [sound, warned, edited] = [[], [name], [name, 'FLUSHALL and KEYS disabled']].map((change) =>
      writeDeployment({
        change: ['an AOF without snapshots on one server', ...change],
        form: 'Compose',
        turn: 1,
        downAfterMs: 2000,
      }),
    );
    const compare = (target, baseline, ...more) =>
      runCli(['test', target, '--baseline', baseline, ...ONE_WORKER, ...more], { cwd: writeFiles({}) });
    const added = await compare(warned, sound);
    expect(added.status, added.out).toBe(1);
    expect((await compare(warned, sound, .../(--accept) (\w+)/.exec(added.out).slice(1))).status).toBe(0);
    const shared = await compare(edited, warned);
    expect(shared.status, shared.out).toBe(0);
  },
);

const SOUND = ['recommended', 'kubernetes', 'ansible'].flatMap((name) =>
  ['run', 'check', 'test', 'survive'].map((command) => [command, name]),
);

test.for(shareOf(SOUND, 5))(
  '%s passes example:%s, which allows nothing',
  { tags: 'long' },
  async ([command, name]) => {
    const { status, out } = await runCli([command, `example:${name}`], { cwd: writeFiles({}) });
    expect(status, out).toBe(0);
    expect(out).not.toContain('allowed');
  },
);

test.each([
  ['warning', [0, 1, 1]],
  ['error', [0, 0, 1]],
  ['never', [0, 0, 0]],
])('--fail-on %s', async (level, statuses) => {
  const faults = ['pause @master for 1s', 'crash @replicas', 'crash @master for 0.5s'];
  for (const [index, fault] of faults.entries()) {
    const { status } = await runCli([
      'run',
      'example:defaults',
      '--change',
      'min-replicas-to-write=1',
      '--fault',
      fault,
      '--fail-on',
      level,
      '--quiet',
    ]);
    expect(status, fault).toBe(statuses[index]);
  }
});
