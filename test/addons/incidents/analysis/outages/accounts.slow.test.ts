import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { stepSentence } from '../../../../../src/explain/explanation.ts';
import { prepare } from '../../../../../src/load/prepare.ts';
import { writeFiles } from '../../../../support/inputFiles.ts';
import { simulateWithLogs } from '../causes/diagnoseLogs.ts';
import { explainPastes } from '../diagnosis/explainPastes.ts';

const WRITE_PERIOD_MS = 100;
const textOf = ({ title, steps, follows = [], toChange }) =>
  [title, ...steps.map((each) => `${stepSentence(each)}: ${each.because}`), ...follows, ...toChange].join(
    '\n',
  );

function explained(path, nodes = /./) {
  const { document, logs } = simulateWithLogs(prepare(path), 1);
  const { findings } = explainPastes(
    Object.fromEntries(Object.entries(logs).filter(([node]) => nodes.test(node))),
  );
  return { document, findings, text: textOf(findings[0]) };
}

const explainedTimeline = (...actions) => explained(scenarioWith(...actions));

function scenarioWith(...actions) {
  const [cluster] = readFileSync('examples/causes/stale-server-promoted.yaml', 'utf8').split('duration:');
  const timeline = actions.map((action) => `{ at: ${action} }`);
  const text = `${cluster}duration: 120s\nclients: [{ name: app, write: 100ms }]\ntimeline: [${timeline}]\n`;
  return `${writeFiles({ 's.yaml': text })}/s.yaml`;
}

test.each(['stale-server-promoted', 'old-master-kept-running', 'forced-failover-loss'])(
  '%s comes first, and its length is that of the lost writes, less at most the detection',
  (id) => {
    const { document, findings } = explained(`examples/causes/${id}.yaml`);
    expect(findings[0].causes).toEqual([id]);
    const untoldMs = document.clients[0].lost.count * WRITE_PERIOD_MS - findings[0].harm.lostMs;
    expect(untoldMs).toBeGreaterThan(-2 * WRITE_PERIOD_MS);
    expect(untoldMs).toBeLessThan(6500);
    expect(findings.filter(({ kind }) => kind === 'period')).toEqual([]);
  },
);

test('the Sentinels alone suggest a stale promotion', () => {
  expect(
    explained(scenarioWith('0s, crash: [r2, r3]', '20s, crash: r1', '30s, start: r2'), /^s/).text,
  ).toContain('probably missing on');
});

test('a restart from an old snapshot is certain', () => {
  expect(explained('examples/causes/master-restarted.yaml').findings[0].causes).toEqual(['master-restarted']);
});

test('a replica that was ahead of the new master is told', () => {
  expect(explained('examples/causes/forced-failover-loss.yaml').text).toMatch(
    /r[23] needs a full resync .*ahead of the new master.*had no replica for/s,
  );
});

test.each([
  [['0s, crash: r1', '30s, start: r1']],
  [['0s, shutdown: [r2, r3]', '10s, start: [r2, r3]', '30s, crash: r1']],
  [['0s, shutdown: r1', '1s, shutdown: [r2, r3]', '20s, start: [r2, r3]']],
])('no loss is claimed after %s', (actions) => {
  const { findings } = explainedTimeline(...actions);
  expect(findings.filter(({ harm }) => harm?.lostMs !== undefined)).toEqual([]);
  expect(findings.some(({ kind }) => kind === 'failover')).toBe(true);
});

test('a former master that is promoted again, after an attempt without a replica', () => {
  const { text, findings } = explainedTimeline(
    ...['0s, shutdown: r3', '0s, shutdown: r1', '30s, shutdown: r2', '45s, start: r1', '70s, start: r2'],
  );
  expect(text).toMatch(/^.*r1 replaced r2\. Any writes that r2 accepted during 2\d\.\d s are lost/);
  expect(text).toMatch(/no replica is eligible: it had marked .*r1.* 2 × failover-timeout/);
  expect(findings.flatMap(({ causes }) => causes)).not.toContain('master-restarted');
});

test('a changed down-after explains a missing quorum, and a password stays hidden', () => {
  const { findings } = explainedTimeline(
    ...['s2', 's3'].map(
      (node) => `0s, command: [${node}, SENTINEL, SET, mymaster, down-after-milliseconds, "900000"]`,
    ),
    '0s, command: [s3, SENTINEL, SET, mymaster, auth-pass, "48213977"]',
    '5s, crash: r1',
  );
  expect(findings[0].causes).toEqual(['down-after-differs']);
  expect(findings.map(textOf).join()).toMatch(/sets down-after-milliseconds to 900000 on s2 and s3/);
  expect(JSON.stringify(findings)).not.toContain('48213977');
});

test.each([
  [
    'redis: sentinel.go:700: sentinel: new master="m" addr="10.5.0.9:7000"',
    'get: dial tcp 10.5.0.9:7000: i/o timeout',
  ],
  [
    'ioredis:SentinelConnector resolved: 10.5.0.9:7000 from sentinel 127.0.0.1:26379',
    '[ioredis] Unhandled error event: Error: connect ETIMEDOUT',
  ],
  [
    'INFO JedisSentinelPool - Redis master running at 10.5.0.9:7000',
    'JedisConnectionException: Failed to connect to 10.5.0.9:7000.',
  ],
])('an unreachable address from Sentinel: %s', (...lines) => {
  const [finding] = explainPastes({ 'app.log': lines.join('\n') }).findings;
  expect(finding.title).toContain('10.5.0.9:7000, which Sentinel gave');
  expect(finding.causes[0]).toBe('master-address-private');
});

test.each(['REDIS_MASTER_ADDR=10.5.0.9:6379', 'redis host resolved: 10.5.0.9:6379'])(
  '%s is no answer of Sentinel',
  (line) => {
    const { findings } = explainPastes({ 'app.log': `${line}\nError: connect ECONNREFUSED 10.5.0.9:6379` });
    expect(findings[0].title).toContain('cannot connect to 10.5.0.9:6379');
  },
);

const MASTER = 'master m 10.0.0.1 6379';
const [A, B, C] = ['a', 'b', 'c'].map((letter) => `${letter}1`.repeat(20));
/** Each line begins with its minute and second. */
const findingsIn = (...lines) =>
  explainPastes({
    s: lines.map((line) => `1:X 02 Mar 2026 10:${line.slice(0, 5)}.000 #${line.slice(5)}\n`).join(''),
  }).findings;
const downAt = (time) => [`${time} +sdown ${MASTER}`, `${time} +odown ${MASTER} #quorum 2/2`];
const FAILOVER = [
  '06:01 +new-epoch 2',
  `06:01 +vote-for-leader ${C} 2`,
  '06:02 +switch-master m 10.0.0.1 6379 10.0.0.2 6379',
];

test('the wait after a vote in an earlier outage comes before a restart that shows no harm', () => {
  const findings = findingsIn(
    ...downAt('00:00'),
    '00:01 +new-epoch 1',
    `00:01 +vote-for-leader ${B} 1`,
    '00:01 Next failover delay: I will not start a failover before Mon Mar  2 10:06:01 2026',
    `00:09 +reboot ${MASTER}`,
    `00:09 -sdown ${MASTER}`,
    ...downAt('05:00'),
    ...FAILOVER,
  );
  expect(textOf(findings[0])).toMatch(/spent 61.0 s waiting to retry.*epoch 1.*Lower failover-timeout/s);
  expect(findings.map(textOf).join()).not.toContain('backup');
});

test('a late quorum is not blamed on failover-timeout', () => {
  const [{ follows, toChange }] = findingsIn(`05:30 +sdown ${MASTER}`, ...FAILOVER);
  expect([follows[0], toChange]).toEqual(['s spent 31.0 s without the quorum', []]);
});

test.each([
  ['won epoch 1 with 2 votes, unless there are more than 3 Sentinels', [`00:01 ${C} voted for ${B} 1`]],
  ['in epoch 1 were split', [`00:01 ${C} voted for ${C} 1`]],
  ['in epoch 1 went to', []],
])('the third vote decides an election: %s', (text, third) => {
  const [finding] = findingsIn(
    ...downAt('00:00'),
    '00:00 +new-epoch 1',
    `00:00 +try-failover ${MASTER}`,
    `00:00 +vote-for-leader ${A} 1`,
    `00:01 ${B} voted for ${B} 1`,
    ...third,
    `00:11 -failover-abort-not-elected ${MASTER}`,
  );
  expect(textOf(finding)).toContain(text);
});

test('a replica under a second name is no second cluster', () => {
  const findings = findingsIn(
    `00:00 +monitor ${MASTER} quorum 2`,
    '00:00 +monitor master copy 10.0.0.2 6379 quorum 2',
    '00:01 +slave slave 10.0.0.2:6379 10.0.0.2 6379 @ m 10.0.0.1 6379',
    '00:25 +sdown master copy 10.0.0.2 6379',
  );
  expect(findings[0].causes).toEqual(['replica-monitored']);
  expect(findings[0].toChange[0]).toContain('SENTINEL REMOVE copy');
});

test('a restart from an AOF is the reason for a full resync', () => {
  const replica = [
    'DB loaded from append only file: 0.001 seconds',
    'Connecting to MASTER 10.0.0.1:6379',
    'Partial resynchronization not possible (no cached master)',
    `Full resync from master: ${'a'.repeat(40)}:100`,
    'MASTER <-> REPLICA sync: Finished with success',
  ];
  const log = [...replica.slice(1), 'oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo', ...replica]
    .map((text, index) => `1:S 01 Jan 2024 10:00:0${index}.000 * ${text}\n`)
    .join('');
  expect(explainPastes({ 'r2.log': log }).findings.map(textOf).join()).toContain('restarted with its AOF on');
});
