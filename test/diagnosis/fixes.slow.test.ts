/** The fixes and the statements of `run` and `explain`, for incidents whose right answer is known. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runCli } from '../support/cli.ts';
import { writeFiles } from '../support/inputFiles.ts';

const basic = (changes: string[], ...faults: string[]) => [
  'example:basic',
  ...changes.flatMap((each) => ['--change', each]),
  ...faults.flatMap((each) => ['--fault', each]),
];
const fileOf = (scenario) =>
  join(writeFiles({ 'a.yaml': JSON.stringify({ deployment: 'example:basic', ...scenario }) }), 'a.yaml');
const screenOf = async (...args: string[]) => (await runCli(args)).out.replaceAll(/\s+/g, ' ');
const explained = async (...args: string[]) => JSON.parse((await runCli(['explain', ...args, '--json'])).out);
const textsOf = ({ fixes }) => fixes.map(({ text }) => text);

test('a stale server becomes the master: it is named, and the fix starts the last master first', async () => {
  const args = basic(
    ['replicas=1', 'min-replicas-to-write=0', 'failover-timeout=15s'],
    'crash redis-1 for 40s',
    'crash redis-2 at 20s',
  );
  const explanation = await explained(...args);
  expect(JSON.stringify(explanation)).toContain('redis-1 was down then, and became the master without them');
  expect(textsOf(explanation)).toContainEqual(
    expect.stringMatching(/^start redis-2, the last master, at 3\d s/),
  );
  expect(explanation.fixes.at(-1).isImmediate).toBe(true);
  for (const { effects } of explanation.fixes)
    expect(effects.find(({ figure }) => figure === 'lostWrites').after).toEqual({ value: 0 });
});

test('writes that a replica had: that replica is named, and WAIT 1 is no fix', async () => {
  const file = fileOf({
    clients: [{ name: 'app', write: '100ms' }],
    timeline: [
      { at: '0s', command: ['redis-2', 'CONFIG', 'SET', 'replica-priority', '0'] },
      { at: '2s', crash: 'redis-3', for: '28s' },
      { at: '12s', crash: 'redis-1' },
    ],
  });
  const screen = await screenOf('run', file, '--verbose');
  expect(screen).toMatch(/Lost 100 redis-1 accepted them while redis-3 was down/);
  expect(screen).toMatch(/(Fix|Now) .*lost writes \d+ → 0/);
  expect(screen).not.toContain('WAIT 1');
});

test('a master that restarts from its snapshot loses some writes, not the data set', async () => {
  const args = basic(['appendonly=no', 'data=2mb'], 'crash redis-1 for 2s');
  const screen = await screenOf('run', ...args);
  expect(screen).toMatch(/^FAIL Data is lost: .* \d+ acknowledged writes were lost/);
  expect(screen).toMatch(/appendonly yes.*lost writes \d+ → 0/);
  expect(textsOf(await explained(...args))).toContain(
    'start redis-1 at 15 s instead of 2 s, so that a failover comes first',
  );
});

test('a later restart is no fix where no failover can happen', async () => {
  const args = basic(['appendonly=no', 'replica-priority=0'], 'crash redis-1 for 2s');
  expect(textsOf(await explained(...args)).join()).not.toContain('instead of');
});

test('a fix that lowers a setting names its cost', async () => {
  const { fixes } = await explained(...basic(['quorum=3'], 'crash sentinel-1', 'crash redis-1'));
  expect(fixes.find(({ text }) => text.startsWith('lower the quorum')).tradeOff).toMatch(/false failovers/);
});

const fixFor = ({ fixes }, words: string) => fixes.find(({ text }) => text.includes(words));

test('a timer that prevents a loss only after a slow restart is no fix', async () => {
  const args = basic(['appendonly=no', 'down-after-milliseconds=15s'], 'crash redis-1 for 10s');
  expect(fixFor(await explained(...args), 'lower down-after')).toBeUndefined();
});

test('a fix after which a crash stops writes permanently is marked, and not on the default screen', async () => {
  const args = basic(['replicas=1', 'min-replicas-to-write=0'], 'partition host-1 for 9s');
  expect(fixFor(await explained(...args), 'WAIT 1')).toMatchObject({
    limit: expect.stringMatching(/^a crash of redis-1 would then stop writes for over/),
    stopsWrites: true,
  });
  expect(await screenOf('run', ...args)).not.toMatch(/Fix .*WAIT 1/);
});

test.each([
  [
    basic(['min-replicas-to-write=0'], 'partition redis-1 from @sentinels for 9s'),
    /Fix Raise down-after.* Cost .* would then stop writes for 1\d\.\d s; without the change, for \d\.\d s/,
  ],
  [
    basic([], 'crash redis-2', 'crash redis-1 at 10s'),
    /Fix Add a replica.* Cost A planned failover from redis-1 would then lose \d\d writes; without the change, \d\./,
  ],
  [
    basic(['replicas=1', 'sentinels=2', 'quorum=1', 'min-replicas-to-write=0'], 'down host-1 for 3m'),
    /Fix Run three Sentinels(?!.*Trade-off).* Cost A partition .* as no failover happens/,
  ],
])('the Cost of the Fix of %j is measured', async (args, rows) => {
  expect(await screenOf('run', ...args, '--verbose')).toMatch(rows);
});

test('servers that were restarted in turn are not told to take turns', async () => {
  const stops = [3, 2, 1].map((n, index) => `shutdown redis-${n},sentinel-${n} at ${30 * index}s for 20s`);
  expect(await screenOf('run', ...basic(['data=1gb', 'maxmemory=8gb'], ...stops))).not.toContain('at once (');
});

test('a fix starts from the loss of the whole run, although the cluster settles long before its end', async () => {
  const file = fileOf({
    clients: [{ name: 'export', write: '100ms', connect: 'redis-1' }],
    duration: '2m',
    timeline: [{ at: '0s', shutdown: 'redis-1', for: '30s' }],
  });
  const args = [file, '--change', 'replica-read-only=no', '--change', 'min-replicas-to-write=0'];
  const { clients } = JSON.parse((await runCli(['run', ...args, '--json'])).out);
  expect(clients[0].lost.count).toBeGreaterThan(500);
  expect(await screenOf('run', ...args)).toContain(`lost writes ${clients[0].lost.count} → 0`);
});

test('an unnecessary failover: the quorum is its cause and its fix', async () => {
  const args = basic(['quorum=1'], 'partition sentinel-3 from redis-1 for 20s');
  expect(await screenOf('explain', ...args)).toMatch(
    /Cause .* redis-1 was serving writes .* quorum 1.* Fix Raise the quorum from 1 to 2/,
  );
});

test('a changed password is the cause, and a replica that escapes the change is no fix', async () => {
  const rotation = [1, 2, 3].map((n) => `command: [redis-${n}, CONFIG, SET, requirepass, walnut]`);
  const screen = await screenOf('run', ...basic([], ...rotation, 'crash redis-1 at 5s'));
  expect(screen).toMatch(/Cause .* Without (either )?CONFIG SET requirepass at 0.0 s/);
  expect(screen).not.toMatch(/replicas=|walnut/);
});

test('an added replica shares a fault of all replicas', async () => {
  expect(fixFor(await explained(...basic([], 'crash redis-2,redis-3 for 20s')), 'add a')).toBeUndefined();
});

test('the AOF is advised with the step that keeps the data', async () => {
  expect(
    fixFor(await explained(...basic(['appendonly=no'], 'power-off redis-1 for 2s')), 'appendonly').text,
  ).toContain('CONFIG SET first');
});

test('loading is not blamed for an outage that is shorter than down-after', async () => {
  const { findings } = await explained(...basic(['data=60mb'], 'crash redis-1 for 1s'));
  expect(findings.find(({ kind }) => kind === 'no-failover').obstacle).toContain('down-after');
});

test('a run without harm gets no fix', async () => {
  const args = basic([], 'partition redis-1 from sentinel-3 for 15s');
  expect(await screenOf('explain', ...args)).not.toContain('Fix');
});

test('a master that stops during a planned failover needs no second one', async () => {
  const { findings } = await explained(...basic([], 'failover', 'crash redis-1 at 600ms'));
  expect(findings.map(({ kind }) => kind).filter((kind) => kind.endsWith('failover'))).toEqual(['failover']);
});

test('a partition is stated with both its sides', async () => {
  expect(
    await screenOf('explain', ...basic([], 'partition redis-1,sentinel-1,sentinel-2 for 15s'), '--verbose'),
  ).toContain('separates redis-1, sentinel-1 and sentinel-2 from all other nodes');
});

test('with two masters at the end, the fix is judged by the writes that only the old one has', async () => {
  const screen = await screenOf(
    'run',
    ...basic(['min-replicas-to-write=0'], 'partition redis-1'),
    '--verbose',
  );
  const [, count] = /The old master has (\d+) acknowledged writes/.exec(screen)!;
  expect(screen).toContain(
    `min-replicas-to-write 1 on every server: writes only on the old master ${count} → `,
  );
});

test('a subscriber that waits for a reply is told why, and gets a shorter timeout', async () => {
  const file = fileOf({
    clients: [{ name: 'worker', write: '100ms', timeout: '25s', subscribe: true }],
    timeline: [{ at: '1s', pause: 'redis-1' }],
  });
  for (const command of ['run', 'explain'])
    expect(await screenOf(command, file)).toMatch(
      /ignores \+switch-master while it is waiting.*Let worker use a 1 s reply timeout: write downtime 25\.\d → \d\.\d s/,
    );
});

const RETRIED = {
  clients: [{ name: 'app', write: '100ms' }],
  timeline: [
    { at: '1s', crash: ['redis-2', 'redis-3'], for: '15s' },
    { at: '1s', crash: 'redis-1' },
  ],
};

test('an open outage is followed through the retry, with the same figures in run and explain', async () => {
  const args = [fileOf(RETRIED), '--change', 'failover-timeout=50s'];
  const [headline] = /^Writes stopped .*? Failover in 10\d\.\d s\./.exec(await screenOf('run', ...args))!;
  expect(await screenOf('explain', ...args)).toContain(headline);
});

test('where a stated duration ends the outage, the report says when writes would resume', async () => {
  const args = [fileOf({ ...RETRIED, duration: '40s' }), '--change', 'failover-timeout=50s'];
  for (const command of [['run'], ['run', '--runs', '2'], ['explain']]) {
    const screen = await screenOf(...command, ...args);
    expect(screen).toMatch(/he stated duration of 40 s ends the run before writes resume at 1\d\d\.\d s/);
    expect(screen).not.toMatch(/writes do not resume/i);
  }
});

test('an outage that nothing can end does not lengthen the run', async () => {
  const { out } = await runCli(['run', ...basic([], 'crash @sentinels', 'crash redis-1'), '--json']);
  expect(JSON.parse(out).durationMs).toBe(65_000);
});

test.each([
  ['surprises/sentinels-start-late', /^run REPLICAOF NO ONE on r[23] /],
  ['surprises/ring-of-replicas', /^run SENTINEL FAILOVER mymaster on s1 /],
  ['causes/priority-zero', /^run CONFIG SET replica-priority 100 on r[23] /],
])('examples/%s gets a fix', async (name, fix) => {
  expect(textsOf(await explained(`examples/${name}.yaml`))).toContainEqual(expect.stringMatching(fix));
});

test('a backlog that is too small is raised, and the full resync is gone', async () => {
  const args = basic(['load=200kb/s', 'data=1mb', 'repl-backlog-size=1mb'], 'partition redis-3 for 70s');
  expect(await screenOf('explain', ...args)).toMatch(/Raise repl-backlog-size to \d+mb: full resyncs 1 → 0/);
});

test('the edit of a defective file is replayed', async () => {
  expect(await screenOf('run', 'examples/causes/too-few-sentinels.yaml')).toMatch(
    /Replayed: .*write downtime over /,
  );
});

test('the options of a fix can be added to a fault that names a role', async () => {
  const args = basic(['replicas=1'], 'crash @master at 5s for 90s');
  const { options } = (await explained(...args)).fixes.find(({ options }) => options[0] === '--fault');
  expect(await runCli(['run', ...args, ...options, '--json'])).toMatchObject({ status: 0 });
});

test('a client that hangs beyond the end of the run is not said to be down permanently', async () => {
  const screen = await screenOf('run', ...basic([], 'down host-1'), '--client', 'ioredis');
  expect(screen).toMatch(/^WARN Writes have not resumed when the run ends: app is still waiting/);
  expect(screen).toMatch(/Cause .*app still waits for redis-1.* Fix Let app use/);
});

test.each([
  [
    'run',
    basic(['sentinels=4', 'replicas=3', 'sites=2'], 'down site-1'),
    /Cause .*needs 3 votes.*only 2.*Fix .*three sites/,
  ],
  [
    'run',
    basic(['min-replicas-to-write=2'], 'shutdown redis-3 for 40s'),
    /Fix Set min-replicas-to-write 1.*Fix Add a replica/,
  ],
  [
    'explain',
    basic(['min-replicas-to-write=0'], 'partition host-1 for 40s'),
    /Fix Set min-replicas-to-write 1.*WAIT 1/,
  ],
  [
    'explain',
    basic(['down-after-milliseconds=3s'], 'pause @master for 4500ms'),
    /Fix Raise down-after.*lost writes 3 → 0/,
  ],
  ['explain', basic([], 'partition redis-2 for 20s'), /stale reads: up to .* redis-2/],
])('%s %s gives the answer of an operator', async (command, args, answer) => {
  expect(await screenOf(command, ...args, '--verbose')).toMatch(answer);
});

test('no action is advised for a second master that the Sentinels demote after the stated duration', async () => {
  const file = fileOf({
    clients: [{ name: 'app', write: '100ms' }],
    duration: '11s',
    timeline: [{ at: '0s', crash: 'redis-1', for: '10s' }],
  });
  const screen = await screenOf('run', file);
  expect(screen).toMatch(/there are 2 masters/);
  expect(screen).not.toMatch(/REPLICAOF| Now /);
});

test('a run that ends between a promotion and its confirmation does not deny the failover', async () => {
  const scenario = { clients: [{ name: 'app', write: '100ms' }], timeline: [{ at: '0s', crash: 'redis-1' }] };
  const { failovers } = JSON.parse((await runCli(['run', fileOf(scenario), '--json'])).out);
  const screen = await screenOf(
    'run',
    fileOf({ ...scenario, duration: `${Math.floor(failovers[0].promotedAt - 50)}ms` }),
  );
  expect(screen).toMatch(/No failover has finished\..* is promoted/);
});

test('a replica that never rejoins gets the cause, and not the time of the failover', async () => {
  const screen = await screenOf(
    'run',
    ...basic(
      [],
      'command: [redis-2, CONFIG, SET, masterauth, stale-text]',
      'command: [redis-2, CONFIG, SET, replica-priority, 200]',
      'crash redis-1 at 15s for 20s',
    ).concat('--change', 'min-replicas-to-write=0'),
  );
  expect(screen).toMatch(/Cause At 0.0 s, redis-2 receives CONFIG SET masterauth.*have not recovered 1 → 0/);
  expect(screen).not.toContain('Lower down-after');
});

test.each([
  [basic([], 'crash redis-1', 'crash redis-2 at 2s for 40s'), ''],
  [basic([], 'pause redis-2,redis-3 for 30s', 'crash @master at 60s'), ''],
  [basic(['min-replicas-to-write=2']), ' when crash redis-1 for 20s'],
])('the Cause and the Fix of a missed failover time concern the failover: %j%s', async (args, when) => {
  for (const command of ['run', 'explain'])
    expect(await screenOf(command, ...args, '--require', `failover within 5s${when}`)).toMatch(
      /Cause redis-1 is down .* Fix Lower down-after-milliseconds .* failover time \d\.\d → 4\.\d s/,
    );
});
