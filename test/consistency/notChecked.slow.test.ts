import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { prepare, simulate } from '../../src/index.ts';
import { FORMS } from '../mutations/forms.ts';
import { set, soundLayout } from '../mutations/layout.ts';
import { runCli } from '../support/cli.ts';
import { onlyFaultsArgs } from '../support/fewFaults.ts';
import { writeFiles } from '../support/inputFiles.ts';
import { judgeSurvive } from '../support/judging.ts';
import { soundProject } from '../support/soundProject.ts';
import { runInFormats } from '../support/stages.ts';

const cwd = soundProject({
  servers: ['min-replicas-to-write 1'],
  replica: ['loadmodule /data/own.so'],
  // The mounted config files belong to the user of the test, which is a second reason for a WARN.
  edit: (compose) => Object.assign(compose['x-sentinelsim'], { allow: ['roles-not-kept'] }),
});
const ALLOW = ['--set', 'allow=not-checked/loadmodule,roles-not-kept'];
const flat = ({ out }) => out.replace(/\s+/g, ' ');
const STUDY = ['--runs', '20', '--workers', '1', ...onlyFaultsArgs('crash'), '--out', writeFiles({})];

test.each([['run'], ['test', '--runs', '2'], ['survive', '--runs', '1']])(
  '%s names the line, and obeys --fail-on and allow',
  { tags: 'long' },
  async (command, ...flags) => {
    const args = [command, '.', ...flags];
    const [warned, strict] = await runInFormats(args, [['--fail-on', 'error'], ['--json']], { cwd });
    expect(warned.status).toBe(0);
    expect(flat(warned)).toMatch(/^WARN .*Not checked \(redis-1.redis.conf:9\): loadmodule/);
    expect(strict.status).toBe(1);
    expect(JSON.parse(strict.out).knownFailures).toMatchObject([
      { allow: 'not-checked/loadmodule', at: { line: 9 } },
    ]);
    expect(await runCli([...args, ...ALLOW], { cwd })).toMatchObject({
      status: 0,
      out: expect.stringMatching(/^PASS/),
    });
  },
);

test('check exits with 1 for what it cannot check', async () => {
  const call = (...more) =>
    runCli(['check', 'example:recommended', '--change', 'aof-load-truncated=no', ...more]);
  expect(await call()).toMatchObject({ status: 1, out: expect.stringMatching(/^WARN.*Not checked/s) });
  expect((await call('--fail-on', 'error')).status).toBe(0);
  expect((await call('--set', 'allow=not-checked/aof-load-truncated')).status).toBe(0);
});

test('explore and rehearse warn too', async () => {
  const script = join(
    writeFiles({ 'ping.sh': 'docker compose exec sentinel-0 redis-cli -p 26379 PING\n' }),
    'ping.sh',
  );
  const expected = { verdict: 'WARN', knownFailures: [{ code: 'not-checked/loadmodule' }] };
  for (const args of [
    ['explore', '.', '--vary', 'hz=10', ...STUDY],
    ['rehearse', script, '.'],
  ])
    expect(JSON.parse((await runCli([...args, '--json'], { cwd })).out)).toMatchObject(expected);
});

test('explore judges the variant that it recommends, not the files', { tags: 'long' }, async () => {
  const twoSentinels = FORMS.topology(soundLayout({ sentinels: 2 }));
  const judge = async (path, ...more) =>
    JSON.parse((await runCli(['explore', path, ...more, ...STUDY, '--json'])).out).knownFailures;
  expect(await judge(twoSentinels, '--vary', 'hz=10')).toMatchObject([
    { code: 'test-fails', cause: expect.stringContaining('Sentinels') },
    { code: 'quorum-needs-all' },
  ]);
  const repaired = FORMS.topology(soundLayout({ quorum: 4 }));
  expect(await judge(repaired, '--vary', 'quorum=2,4', '--require', 'p50 downtime within 20s')).toEqual([]);
});

test('run and survive fail if a replica stays on the old master', async () => {
  const layout = soundLayout();
  set(layout.servers[2], 'requirepass', 'another-password');
  const path = FORMS.Compose(layout);
  expect((await runCli(['run', path])).status).toBe(1);
  expect((await judgeSurvive(prepare(path))).verdict).toBe('FAIL');
});

test('a rolling update is complete at the partition of its StatefulSet', () => {
  const manifest = readFileSync('examples/kubernetes/redis.yaml', 'utf8').replace(
    /^ {2}serviceName: redis$/m,
    '$&\n  updateStrategy: { rollingUpdate: { partition: 1 } }',
  );
  const scenario =
    'deployment: redis.yaml\ntimeline: [{ at: 0s, rollout: redis-0 }]\nduration: 5m\nexpect: [{ check: comes-back }]';
  const { document, verdict } = simulate(
    prepare(join(writeFiles({ 'redis.yaml': manifest, 's.yaml': scenario }), 's.yaml')),
    1,
  );
  expect(document.events.filter(({ event }) => event === 'pod-created').map(({ node }) => node)).toEqual([
    'redis-2',
    'redis-1',
  ]);
  expect(verdict).toBe('PASS');
});
