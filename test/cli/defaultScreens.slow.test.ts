/** What a reader must find on a default screen. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { notCheckedOf } from '../../src/domain/verdict/notChecked.ts';
import { prepare } from '../../src/load/prepare.ts';
import { FORMS } from '../mutations/forms.ts';
import { add, remove, soundLayout, targetsOf } from '../mutations/layout.ts';
import { runCli } from '../support/cli.ts';
import { writeFiles } from '../support/inputFiles.ts';
import { expectScreen } from './savedOutput.ts';

async function screenOf(command, path, ...flags) {
  const own = command === 'test' ? ['--runs', '12', '--workers', '1', '--out', writeFiles({})] : [];
  const { out } = await runCli([command, path, ...own, ...flags]);
  if (command !== 'explain') expect(out.split('\n').indexOf(''), out).toBeLessThanOrEqual(2);
  return out.replace(/\s+/g, ' ');
}

function folderWith(plant, size) {
  const layout = soundLayout(size);
  plant(targetsOf(layout, 0));
  return FORMS['config folder'](layout);
}

test('a passing test has at most 16 lines and 140 words', () => {
  // test/docs/manual.slow.test.ts keeps this screen current.
  const [, screen] = /^\$ npx sentinelsim test [^\n]*\n(PASS .*?\nNext [^\n]*)/ms.exec(
    readFileSync('README.md', 'utf8'),
  );
  expect(screen.split('\n').length, screen).toBeLessThanOrEqual(16);
  expect(screen.split(/\s+/).length, screen).toBeLessThanOrEqual(140);
});

test('a failing test says what fails, why, the fix and the replay, with one row for what passes', async () => {
  const args = ['test', 'example:basic', '--change', 'quorum=3', '--runs', '12'];
  expectScreen('test-quorum', args, await runCli(args, { cwd: writeFiles({}) }));
});

test('run and test show the downtime of each client', async () => {
  const clients = ['shop', 'mail', 'jobs'].map((name, index) => ({ name, write: `${index + 1}00ms` }));
  const scenario = { deployment: 'example:basic', clients, timeline: [{ at: '0s', kill: 'redis-1' }] };
  const path = `${writeFiles({ 'three.yaml': JSON.stringify(scenario) })}/three.yaml`;
  for (const command of ['run', 'test']) {
    const [, row] = /Write downtime (.*?) (?:Lost writes|Downtime)/.exec(await screenOf(command, path));
    for (const { name } of clients) expect(row).toContain(name);
  }
});

test('the likely cause of lost data names the server that restarted', async () => {
  const faults = ['crash redis-1 for 20s', 'pause redis-2 for 20s', 'crash redis-3 at 60s for 500ms'].flatMap(
    (each) => ['--fault', each],
  );
  const screen = await screenOf('run', 'example:basic', '--change', 'appendonly=no', ...faults);
  expect(screen).toMatch(/Cause .*With appendonly no .* redis-3 restarted .*the crash of redis-3 at 60.0 s/);
});

test('run says where the time goes if a limit on the downtime is missed', async () => {
  const flags = ['--fault', 'partition @master for 40s', '--require', 'downtime within 3s'];
  expect(await screenOf('run', 'example:basic', ...flags)).toMatch(
    /Cause .*down-after-milliseconds 5000.* Fix Lower down-after/,
  );
});

test('all four commands give one line and one fix', async () => {
  const path = folderWith(({ sentinels }) => remove(sentinels, 'sentinel auth-pass'));
  for (const command of ['check', 'test', 'run', 'explain']) {
    const screen = await screenOf(command, path);
    expect(screen).toContain('sentinel-0.conf:3');
    expect(screen).toContain("Set sentinel auth-pass main to the servers' password on every Sentinel");
  }
});

test('check shows each error with its fix, and first the one that blocks every failover', async () => {
  const path = folderWith(
    ({ master, sentinels, servers, replica }) => {
      remove(master, 'masterauth');
      add(replica, 'replica-announce-port 16379');
      add(servers, 'appendonly no', 'min-replicas-to-write 2');
      add(sentinels, 'sentinel announce-port 36379');
    },
    { quorum: 3 },
  );
  const [verdict, ...errors] = (await screenOf('check', path)).split(/:\d+ error /);
  expect(errors.length).toBeGreaterThan(3);
  expect(verdict).toContain(`FAIL ${errors.length} errors`);
  expect(errors[0]).toMatch(/^sentinels-announce-wrong-address/);
  for (const error of errors) expect(error).toContain('Fix:');
});

test.each([
  [['down-after-milliseconds=40000'], /^PASS .* for 4\d\.\d s of it, .*down-after-milliseconds 40000/],
  [
    ['wait=2'],
    /Cause WAIT 2 needs 2 replicas, but the loss of a server leaves 1 \(--change wait=2\)\. At 0\.0 s, redis-1 crashes\. Replayed without WAIT: .* Fix Add 1 replica/,
  ],
  [
    ['load=20mb/s', 'bandwidth=10mb/s'],
    /Cause The load is 20 MB.s, but the link to a replica carries only 10 MB/,
  ],
])('test gives the reason with %j, and no unrelated advice', { tags: 'long' }, async (changes, reason) => {
  const screen = await screenOf('test', 'example:basic', ...changes.flatMap((each) => ['--change', each]));
  expect(screen).toMatch(reason);
  expect(screen).not.toMatch(/NOREPLICAS|Hint|Replay .* sentinelsim run .* sentinelsim run /);
});

test.each([
  ['pause @master', 'redis-1 still down or paused at the end'],
  ['partition @master', '2 masters at the end'],
])('run does not say "in sync" after a lasting %s', async (fault, end) => {
  expect(await screenOf('run', 'example:basic', '--fault', fault, '--verbose')).toContain(`resync; ${end}`);
});

test.each([
  ['redis:8.2', 'rejson', false],
  ['redis:8.2', 'redisbloom', true],
  ['redis:7.4', 'rejson', true],
])('with %s, rejson on the master and %s on the replica is not checked: %s', (image, module, isReported) => {
  const service = (name, ...flags) => ({
    image,
    entrypoint: ['redis-server', ...flags, '--loadmodule', `/usr/local/lib/redis/modules/${name}.so`],
  });
  const sentinel = { image, command: 'redis-sentinel /s/s.conf', volumes: ['./s:/s'] };
  const files = { 's/s.conf': 'sentinel resolve-hostnames yes\nsentinel monitor m r1 6379 1' };
  const services = { sentinel, r1: service('rejson'), r2: service(module, '--replicaof', 'r1', '6379') };
  const { deployment } = prepare(
    writeFiles({ ...files, 'compose.yaml': JSON.stringify({ services }) }),
  ).scenario;
  expect(notCheckedOf(deployment).some(({ code }) => code === 'not-checked/loadmodule')).toBe(isReported);
});
