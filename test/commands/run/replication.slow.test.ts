import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { defineCluster } from '../../../src/index.ts';
import { runCli } from '../../support/cli.ts';
import { runWithoutReplay } from '../../support/stages.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

async function report(command, changes, ...args) {
  const { status, out } = await runWithoutReplay([
    command,
    'example:basic',
    ...changes.flatMap((each) => ['--change', each]),
    ...args,
  ]);
  return `${status} ${out.replaceAll(/\s+/g, ' ')}`;
}
const FEW_RUNS = ['--runs', '3'];

async function runScenario(change, fault, expectation, duration = undefined) {
  const file = join(temporaryFolder(), 'scenario.yaml');
  const deployment = { path: 'example:basic', change };
  writeFileSync(
    file,
    JSON.stringify({ deployment, duration, timeline: [{ at: '0s', ...fault }], expect: [expectation] }),
  );
  const { out, err } = await runCli(['run', file]);
  return (out + err).replaceAll(/\s+/g, ' ');
}

test('no full resync holds exactly if the backlog covers the partition', async () => {
  const withBacklog = (size) =>
    runScenario(
      { load: '1mb/s', 'repl-backlog-size': size },
      { partition: 'redis-2', for: '90s' },
      { fullResyncs: { atMost: 0 } },
    );
  expect(await withBacklog('64mb')).toMatch(
    /^FAIL.*1 full resync \(redis-2: it missed more than repl-backlog-size/,
  );
  expect(await withBacklog('128mb')).toMatch(/^PASS.*1 partial resync and no full resync/);
});

test('in sync within includes catching up, and needs a fault that ends', async () => {
  // 20 MB are missed, and the link has 1 MB/s to spare.
  const inSync = (within, end = { for: '10s' }) =>
    runScenario({ load: '2mb/s', bandwidth: '3mb/s' }, { pause: 'redis-2', ...end }, { inSync: { within } });
  expect(await inSync('10s')).toMatch(/^FAIL/);
  expect(await inSync('25s')).toMatch(/^PASS/);
  expect(await inSync('25s', {})).toMatch(/^INCONCLUSIVE/);
});

test('no full resync is undecided until the old master has rejoined', async () => {
  const until = (duration) =>
    runScenario({}, { partition: 'redis-1', for: '30s' }, { fullResyncs: { atMost: 0 } }, duration);
  expect(await until('32s')).toMatch(/^INCONCLUSIVE.*a run that ends in sync/);
  expect(await until('90s')).toMatch(/^FAIL/);
});

test('in sync within fails before its deadline if a resync starts over', async () => {
  const change = { maxmemory: 0, data: '300mb', load: '50mb/s' };
  expect(await runScenario(change, { crash: 'redis-2', for: '10s' }, { inSync: { within: '20m' } })).toMatch(
    /^FAIL.*starts over for ever/,
  );
});

test('the lost load is given in bytes and seconds', async () => {
  expect(await report('run', ['load=1mb/s'], '--fault', 'partition @master for 30s')).toMatch(
    /Lost load [345](\.\d+)? MB, the writes of [345]\.\d s/,
  );
});

test('a resync that starts over fails the test, with its cause and a tried fix', async () => {
  const changes = ['maxmemory=0', 'data=300mb', 'load=50mb/s'];
  expect(await report('test', changes, ...FEW_RUNS)).toMatch(
    /^1 FAIL.*starts over for ever.*exceeded client-output-buffer-limit.*Set client-output-buffer-limit replica/,
  );
});

test.each(['test', 'run'])(
  '%s waits for a server that needs minutes to load',
  { tags: 'long' },
  async (command) => {
    expect(
      await report(
        command,
        ['maxmemory=0', 'data=12gb'],
        ...(command === 'test' ? FEW_RUNS : []),
        '--verbose',
      ),
    ).toMatch(/^0 .*data 12 GB.*no other load.*loaded at/);
  },
);

test('look shows the replication IDs and the backlog of a promoted replica', () => {
  const run = defineCluster({ load: '1mb/s' }).start();
  const [before] = run.look('redis-1');
  run.inject({ crash: '@master' });
  run.advance('30s');
  const [after] = run.look(run.look('sentinel-1')[0].master);
  expect(after).toMatchObject({ role: 'master', replId2: before.replId });
  expect(after.backlog.firstOffset + after.backlog.bytes - 1).toBe(after.offset);
  expect(() => run.look('redis-9')).toThrow(/redis-9/);
});
