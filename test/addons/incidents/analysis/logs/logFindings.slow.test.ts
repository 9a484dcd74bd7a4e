import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { explainScreen } from '../../../../../src/commands/explain/report/explainScreen.ts';
import { createPaint } from '../../../../../src/util/text/terminalColours.ts';
import { explainTexts } from '../../../../support/pastedLogs.ts';

const PEER = 'b2'.repeat(20);
const MASTER = 'master shop 10.1.0.1 6379';
const AT = '@ shop 10.1.0.1 6379';
const REPLICA = `slave 10.1.0.2:6379 10.1.0.2 6379 ${AT}`;
const SWITCH = '+switch-master shop 10.1.0.1 6379 10.1.0.2 6379';

/** Each line is `<seconds> <message>`, or text without a timestamp. */
function logOf(lines: readonly string[], role = 'X'): string {
  const stamp = (seconds: string) =>
    `1:${role} ${new Date(Date.UTC(2025, 5, 7, 8) + Number(seconds) * 1000).toISOString()} # `;
  return lines.map((line) => line.replace(/^([\d.]+) /, (_, seconds) => stamp(seconds))).join('\n');
}

const ownFindings = (files: Record<string, string>) =>
  explainTexts(files).findings.filter(({ kind }) => kind !== 'cause');
const findingOf = (...lines: string[]) => ownFindings({ 's1.log': logOf(lines) })[0]!;

const FOLLOWER = [
  `0 +sdown ${MASTER}`,
  `0.1 +vote-for-leader ${PEER} 4`,
  `1.2 +config-update-from sentinel ${PEER} 10.1.0.8 26379 ${AT}`,
  `1.2 ${SWITCH}`,
];

test('the log of a follower shows a failover that another Sentinel led', () => {
  const { kind, title, unknown } = findingOf(...FOLLOWER);
  expect([kind, title]).toEqual([
    'failover',
    'Failover of shop 1.2 s after SDOWN: 10.1.0.2 replaced 10.1.0.1, led by another Sentinel',
  ]);
  expect(unknown[1]).toContain('Probably 10.1.0.8');
});

test('a Sentinel that starts with an outdated address learns of a failover that may be old, or its own', () => {
  const { title, follows } = findingOf(
    `0 +monitor ${MASTER} quorum 2`,
    '1.2 +new-epoch 4',
    ...FOLLOWER.slice(2),
  );
  expect(title).toBe('Failover of shop: 10.1.0.2 replaced 10.1.0.1, learned from another Sentinel');
  expect(follows).toEqual([expect.stringContaining('may be much older')]);
});

test('a switch alone does not say who led', () => {
  expect(findingOf(`0 ${SWITCH}`).title).toBe('Failover of shop: 10.1.0.2 replaced 10.1.0.1');
});

test('an excerpt that begins in the middle of a failover is not taken for a forced one', () => {
  const { title, follows } = findingOf(
    `0 +try-failover ${MASTER}`,
    `1 +promoted-slave ${REPLICA}`,
    `2 ${SWITCH}`,
  );
  expect([title, follows]).toEqual(['Failover of shop: 10.1.0.2 replaced 10.1.0.1, led by s1', []]);
});

test.each([
  ['+sdown', [`0 +sdown ${MASTER}`], 'master-down'],
  ['a vote', FOLLOWER.slice(0, 2), 'master-down'],
  [
    'an attempt',
    [`0 +odown ${MASTER} #quorum 2/2`, `0 +try-failover ${MASTER}`, `1 +selected-slave ${REPLICA}`],
    'attempt',
  ],
])('a log that ends with %s leaves the outcome open, and names what settles it', (_, lines, kind) => {
  const finding = findingOf(...lines);
  expect(finding.kind).toBe(kind);
  expect(finding.unknown).toContainEqual(expect.stringContaining('the logs of all Sentinels of shop'));
});

test('a missing +odown counts only where the log is whole', () => {
  const [down, up] = [`0 +sdown ${MASTER}`, `24 -sdown ${MASTER}`];
  expect(findingOf(down, up).follows).toEqual([
    expect.stringContaining('did not reach the quorum in the 24.0 s'),
  ]);
  expect(findingOf(down, '...', up)).toMatchObject({ follows: [], title: expect.not.stringContaining('24') });
});

test('of several aborted attempts, the one that got furthest is told', () => {
  const attempt = (at: number, end: string) => [
    `${at} +try-failover ${MASTER}`,
    `${at + 1} -failover-abort-${end} ${MASTER}`,
  ];
  const { title } = findingOf(
    `0 +sdown ${MASTER}`,
    ...attempt(1, 'no-good-slave'),
    ...attempt(400, 'not-elected'),
  );
  expect(title).toBe(
    'The logs show 2 aborted attempts for shop and no failover: s1 found no eligible replica',
  );
});

test('several masters and several incidents get a finding each', () => {
  const back = '+switch-master shop 10.1.0.2 6379 10.1.0.1 6379';
  const lines = [...FOLLOWER, '5 +sdown master cart fd00::7 6380', `900 ${back}`, `1000 ${SWITCH}`];
  expect(ownFindings({ 's1.log': logOf(lines) }).map(({ kind, subject }) => `${kind} ${subject}`)).toEqual([
    'repeated-failovers shop',
    'failover shop',
    'master-down cart',
    'failover shop',
    'failover shop',
  ]);
});

test('the log of a server alone shows its promotion by a Sentinel', () => {
  const line =
    "0 MASTER MODE enabled (user request from 'id=4 addr=10.1.0.8:5000 fd=9 name=sentinel-b2b2b2b2-cmd age=9')";
  expect(ownFindings({ 'r.log': logOf([line], 'M') })).toMatchObject([
    { kind: 'failover', title: 'A Sentinel promoted r to master' },
  ]);
});

test('the start of a server that then crashed is not told as its last event', () => {
  const lines = ['0 Ready to accept connections', '9 Redis 7.2.4 crashed by signal: 11, si_code: 1'];
  expect(explainTexts({ 'r.log': logOf(lines, 'M') }).findings.map(({ kind }) => kind)).toEqual(['cause']);
});

test('the logs of all Sentinels keep the detailed story', () => {
  const folder = 'test/addons/incidents/logs/fixtures/three-hosts/';
  const files = Object.fromEntries(
    readdirSync(folder).map((name) => [name, readFileSync(folder + name, 'utf8')]),
  );
  const failovers = ownFindings(files).filter(({ kind }) => kind === 'failover');
  expect(failovers.map(({ title }) => title)).toEqual([
    'Failover of mymaster 1.1 s after a manual command: redis-1 replaced redis-2. Any writes that redis-2 accepted during 11.0 s are lost',
    'Failover of mymaster 1.1 s after the first SDOWN: redis-2 replaced redis-1',
  ]);
});

test('the screen has the times of the log, and says what was not understood', () => {
  const explanation = explainTexts({ 's1.log': logOf([...FOLLOWER, '2 a line that nobody knows']) });
  const screen = explainScreen(explanation, { runCount: 1 }, { isVerbose: false, paint: createPaint(false) });
  expect(screen).toContain('08:00:01.200  s1 switches from 10.1.0.1 to 10.1.0.2');
  expect(screen).toContain('Logs     07 Jun 08:00:00 to 08:00:02 · 1 line not understood · s1');
});
