import { expect, test } from 'vitest';
import { revertRepairs } from '../../src/lint/repairs/reverts.ts';
import { loadLintContext } from '../../src/verdict/check/loadLintContext.ts';
import { FORMS } from '../mutations/forms.ts';
import { set, soundLayout, targetsOf } from '../mutations/layout.ts';
import { DEFECTS } from '../mutations/mutations.ts';
import { writeFiles } from '../support/inputFiles.ts';
import { runWithoutReplay } from '../support/stages.ts';

function withDefects(...names) {
  const layout = soundLayout();
  for (const name of names) DEFECTS[name].plant(targetsOf(layout, 0));
  return FORMS.Compose(layout);
}

const textOf = async (...args) => (await runWithoutReplay(args)).out.replace(/\s+/g, ' ');

test.each([
  ['no masterauth on the first master', "Set masterauth to the servers' password on redis-0", []],
  ['failover-timeout given in seconds', 'Set sentinel failover-timeout main 20000 on every Sentinel', []],
  ['another master name on one Sentinel', 'Use one name in every sentinel monitor line', []],
  ['replicas without replicaof', 'add a replicaof line to redis-1', ['--verbose']],
  ['no persistence on one server', 'Set appendonly yes on redis-0', ['--fault', 'crash @master for 1s']],
])('check, run and explain give one fix for: %s', async (defect, fix, flags) => {
  const path = withDefects(defect);
  expect(await textOf('check', path)).toContain(fix);
  for (const command of ['run', 'explain']) expect(await textOf(command, path, ...flags)).toContain(fix);
});

test.each([
  [['wait=2'], 'Add 1 replica, or lower wait to 1'],
  [['load=2mb/s', 'bandwidth=1mb/s'], 'Raise the bandwidth well above the load'],
])('check, run and explain give one fix for the workload %j', async (changes, fix) => {
  const args = ['example:basic', ...changes.flatMap((each) => ['--change', each])];
  expect(await textOf('check', ...args)).toMatch(new RegExp(`^FAIL .*${fix}`));
  for (const command of ['run', 'explain']) expect(await textOf(command, ...args)).toContain(fix);
});

const FAST_LINK = '{ between: [redis-1, redis-2], bandwidth: 100mb/s }';

test.each([
  ['wait: 3', [], /^FAIL .*s\.yaml:2:7 error wait-too-high .* No write is ever confirmed/],
  ['wait: 2', ['--change', 'client=ioredis'], /^WARN .* warning wait-too-high/],
  ['load: 200mb/s', [], /^FAIL .*s\.yaml:2:7 error load-too-high .* is assumed to carry/],
  [
    `load: 2mb/s\nnetwork: { bandwidth: 1mb/s, overrides: [${FAST_LINK}] }`,
    [],
    /^WARN .* slowest link carries only 1 MB/,
  ],
  [`load: 110mb/s\nnetwork: { overrides: [${FAST_LINK}] }`, [], /^WARN .* slowest link carries only 100 MB/],
])('check judges the workload of a scenario: %s %j', async (workload, flags, expected) => {
  const folder = writeFiles({ 's.yaml': `deployment: example:basic\n${workload}\n` });
  expect(await textOf('check', `${folder}/s.yaml`, ...flags)).toMatch(expected);
});

test('test names only the defect that blocks every failover as the cause', { tags: 'long' }, async () => {
  const text = await textOf('test', withDefects('replicas without replicaof'), '--runs', '12');
  expect(text).toMatch(/Cause redis-0 has no replica to promote .* there is none\. Fix /);
});

test.each(['no persistence on one server', 'failover-timeout given in seconds'])(
  'a rejected login is not blamed on: %s',
  async (other) => {
    const path = withDefects(other, 'no masterauth on the first master');
    expect(await textOf('run', path)).toMatch(
      /Cause .*redis-0 has no masterauth \(\S+redis-0\/redis.conf:\d+\)/,
    );
  },
);

test.each([2000, 30_000])(
  'with down-after-milliseconds %i, the fix of a rejected login is replayed',
  async (downAfterMs) => {
    const layout = soundLayout();
    DEFECTS['no masterauth on the first master'].plant(targetsOf(layout, 0));
    set(layout.sentinels, 'sentinel down-after-milliseconds main', String(downAfterMs));
    const text = await textOf('run', FORMS.Compose(layout));
    expect(text).toContain("Set masterauth to the servers' password on redis-0. Replayed: ");
    expect(text).not.toContain('not confirmed by a replay');
  },
);

const faultsOf = (...faults) => faults.flatMap((each) => ['--fault', each]);

test('a placement is the Cause if exactly the nodes that its finding counts are down', async () => {
  const text = await textOf('run', withDefects('all servers on one host'), ...faultsOf('down host-0'));
  expect(text).toMatch(/ Cause If the host host-0 goes down.* Fix Run a replica /);
});

test('a finding that no replay can try is counted, and not named as the Cause', async () => {
  const args = [withDefects('all servers on one host'), ...faultsOf('down host-0', 'crash sentinel-2')];
  expect(await textOf('run', ...args)).not.toContain('Untried');
  const text = await textOf('run', ...args, '--verbose');
  const [, cause, untried] = / Cause (.*) Untried (.*)/.exec(text);
  expect(cause).toContain('No replica can take over');
  expect(cause).not.toContain('if the host');
  expect(untried).toMatch(
    /^1 finding of sentinelsim check could not be replayed: .*if the host host-0 goes down/,
  );
});

test.each([
  ['a warning', 1, 2, ['kill @master', 'kill sentinel-2']],
  ['an error that hides another of its rule', 3, 3, ['kill @master']],
])(
  'the lines of retired Sentinels are removed in a replay, if they are %s',
  async (_, count, quorum, faults) => {
    const layout = soundLayout();
    const lines = [1, 2, 3].map(
      (n) => `sentinel known-sentinel main 172.28.0.9${n} 26379 ${`${n}`.repeat(40)}`,
    );
    for (const sentinel of targetsOf(layout, 0).sentinels)
      sentinel.lines = [
        ...sentinel.lines.map((line) => line.replace(/ 6379 2$/, ` 6379 ${quorum}`)),
        ...lines.slice(0, count),
      ];
    expect(await textOf('run', FORMS.Compose(layout), ...faultsOf(...faults))).toMatch(
      /Fix Remove sentinel known-sentinel .* Replayed: /,
    );
  },
);

test("a broken link in a scenario's own topology gets the fix of check", async () => {
  const layout = soundLayout();
  DEFECTS['no masterauth on the first master'].plant(targetsOf(layout, 0));
  expect(await textOf('run', FORMS.topology(layout), ...faultsOf('kill redis-0 for 30s'))).toContain(
    "Fix Set masterauth to the servers' password on redis-0",
  );
});

test('the test of a topology gives the line of a lack of persistence', async () => {
  const layout = soundLayout();
  DEFECTS['only hourly snapshots on one server'].plant(targetsOf(layout, 0));
  expect(await textOf('test', FORMS.topology(layout), '--runs', '12')).toMatch(
    /Cause [^.]*(AOF|snapshot)[^.]* \(\S+cluster\.yaml:6\)/,
  );
});

test('lost data is not blamed on a server that was never the master', async () => {
  const layout = soundLayout();
  DEFECTS['no persistence on one server'].plant(targetsOf(layout, 2));
  const text = await textOf(
    'explain',
    FORMS['config folder'](layout),
    '--fault',
    'down @master for 1s',
    '--fault',
    'crash redis-2 for 20s',
  );
  expect(text).toContain('appendfsync always');
  expect(text).not.toContain('no AOF');
});

test('the fix for Helm values replaces a line that would override a new one', async () => {
  const folder = writeFiles({
    'values.yaml': 'sentinel: { enabled: true }\ncommonConfiguration: |\n  appendonly no\n',
  });
  expect(await textOf('check', `${folder}/values.yaml`)).toContain(
    'Replace the present appendonly with appendonly yes',
  );
});

test('a fix that names the nodes of one master also refers to the others', async () => {
  expect(await textOf('check', 'test/deployments/two-masters', '--verbose')).toContain(
    'Do likewise at the other places.',
  );
});

test('run does not take a server without free connections for unreachable', async () => {
  const path = withDefects('maxclients below the connections of Sentinels and replicas');
  expect(await textOf('run', path)).toMatch(/maxclients of redis-0 is below the 8 .* Remove maxclients/i);
});

test('no repair lets the Sentinels log in as the default user', () => {
  const context = loadLintContext(withDefects('an ACL user of Sentinel without channels'), {});
  const texts = revertRepairs(context)
    .map(({ plan }) => plan(context)?.text)
    .join();
  expect(texts).toContain('Remove sentinel auth-pass');
  expect(texts).not.toContain('auth-user');
});
