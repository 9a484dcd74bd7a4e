/** Logs that nearly match a signature, and the limits of what a match claims. */
import { expect, test } from 'vitest';
import { formatLogTimestamp } from '../../../../../src/util/text/calendar.ts';
import { causeFindingsOf, causesIn } from './diagnoseLogs.ts';

type Line = readonly [seconds: number, text: string];

const START_MS = Date.UTC(2026, 2, 9, 14);
const log = (role: string, ...lines: readonly Line[]) =>
  lines
    .map(
      ([seconds, text]) => `1:${role} ${formatLogTimestamp(START_MS + Math.round(seconds * 1000))} # ${text}`,
    )
    .join('\n');

const MASTER = 'master m 10.0.0.1 6379';
const OF_MASTER = '@ m 10.0.0.1 6379';
const id = (digit: string) => digit.repeat(40);
const peer = (digit: string) => `sentinel ${id(digit)} 10.0.1.${digit} 26379 ${OF_MASTER}`;
const START: Line = [0, 'oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo'];
const NO_LINK =
  "Master is currently unable to PSYNC but should be in the future: -NOMASTERLINK Can't SYNC while not connected with my master";
const waitingFor = (address: string, from = 0) =>
  log(
    'S',
    ...[0, 1, 2].flatMap((second): Line[] => [
      [from + second, `Connecting to MASTER ${address}`],
      [from + second + 0.1, NO_LINK],
    ]),
  );

test('start-up warnings are no cause', () => {
  const text = log(
    'M',
    START,
    [
      0,
      'WARNING Memory overcommit must be enabled! Without it, a background save or replication may fail under low memory condition.',
    ],
    [
      0,
      'Warning: Could not create server TCP listening socket ::1:6379: bind: Cannot assign requested address',
    ],
    [0, "Server can't set maximum open files to 10032 because of OS error: Operation not permitted."],
    [0, 'Failed to write PID file: Permission denied'],
    [1, 'Ready to accept connections tcp'],
  );
  expect(causesIn({ text })).toEqual([]);
});

test('TILT is blamed on DNS only if it follows a lookup at once', () => {
  const lookup = "Failed to resolve hostname 'cache-0'";
  const tilt = '+tilt #tilt mode entered';
  expect(causesIn({ s: log('X', [0, lookup], [0.08, tilt]) })).toEqual(['slow-dns']);
  expect(causesIn({ s: log('X', [0, lookup], [9, tilt], [9.01, lookup]) })).toEqual([
    'name-not-resolved',
    'sentinel-stalled|slow-dns',
  ]);
});

test('a cycle is certain only with known addresses and at the same time', () => {
  const names = { '10.0.0.1:6379': 'a', '10.0.0.2:6379': 'b' };
  const logs = { a: waitingFor('10.0.0.2:6379'), b: waitingFor('10.0.0.1:6379') };
  expect(causesIn(logs, names)[0]).toBe('replication-cycle');
  expect(causesIn(logs)).toEqual(['master-is-replica|replication-cycle']);
  expect(causesIn({ ...logs, b: waitingFor('10.0.0.1:6379', 600) }, names)).toEqual([
    'master-is-replica|replication-cycle',
  ]);
});

test('a rejected login that a sync follows is reported as over', () => {
  const text = log(
    'S',
    [0, 'Unable to AUTH to MASTER: -WRONGPASS invalid username-password pair'],
    [9, 'MASTER <-> REPLICA sync: Finished with success'],
  );
  expect(causeFindingsOf({ text })).toMatchObject([
    { causes: ['replica-password'], isMinor: true, until: expect.any(Number) },
  ]);
});

test('a split vote is not blamed on missing Sentinels', () => {
  const election = (candidate: string) =>
    log(
      'X',
      [0, `+try-failover ${MASTER}`],
      [0, `+vote-for-leader ${id('1')} 3`],
      [0.1, `${id('2')} voted for ${id(candidate)} 3`],
      [10, `-failover-abort-not-elected ${MASTER}`],
    );
  expect(causesIn({ s: election('2') })).toEqual([]);
  expect(causesIn({ s: election('1') })).toEqual(['peer-password|stale-sentinels|majority-lost']);
});

test('a peer that goes down long after its discovery, or comes back, did answer', () => {
  const found: Line = [0, `+sentinel ${peer('2')}`];
  expect(causesIn({ s: log('X', found, [5.05, `+sdown ${peer('2')}`]) })).toEqual([
    expect.stringContaining('peer-password'),
  ]);
  expect(causesIn({ s: log('X', found, [900.05, `+sdown ${peer('2')}`]) })).toEqual([]);
  expect(causesIn({ s: log('X', found, [5.05, `+sdown ${peer('2')}`], [8, `-sdown ${peer('2')}`]) })).toEqual(
    [],
  );
});

test('an ID that alternates between two addresses', () => {
  const switches = [1, 2, 3, 4].map(
    (second): Line => [
      second,
      `+sentinel-address-switch ${MASTER} ip 10.0.1.${second % 2} port 26379 for ${id('2')}`,
    ],
  );
  expect(causesIn({ s: log('X', ...switches) })).toEqual(['duplicate-id|wrong-announced-address']);
  expect(causesIn({ s: log('X', switches[0]!) })).toEqual([]);
});

test('an empty start is certain only if the log shows the master running before', () => {
  const restart: Line[] = [
    START,
    [0.1, 'Ready to accept connections'],
    [1, 'Partial resynchronization not accepted: Replication ID mismatch (Replica asked for x)'],
    [7, 'Synchronization with replica 10.0.0.2:6379 succeeded'],
  ];
  const [open] = causeFindingsOf({ m: log('M', ...restart) });
  expect(open).toMatchObject({
    title: expect.stringMatching(/^Possible cause/),
    unknown: [expect.any(String)],
  });
  const [certain] = causeFindingsOf({
    m: log('M', [-5, 'Redis is now ready to exit, bye bye...'], ...restart),
  });
  expect(certain).toMatchObject({ causes: ['master-restarted-empty'], unknown: [] });
});

test('a full disk on one server does not explain a failed save on another', () => {
  const full = log(
    'M',
    [0, 'Write error saving DB on disk: No space left on device'],
    [0.1, 'Background saving error'],
  );
  expect(causesIn({ a: full })).toEqual(['disk-full']);
  expect(causesIn({ a: full, b: log('S', [1, 'Background saving error']) })).toEqual([
    'disk-full',
    'disk-full|folder-not-writable|fork-failed',
  ]);
});

test('a fatal error gives the line and the directive, but not its arguments', () => {
  const text =
    "*** FATAL CONFIG FILE ERROR (Redis 7.2.4) ***\nReading the configuration file, at line 7\n>>> 'masterauth open sesame'\nwrong number of arguments";
  const json = JSON.stringify(causeFindingsOf({ text }));
  expect(json).toContain('line 7 of the configuration (masterauth)');
  expect(json).not.toContain('sesame');
});

test('a rejected word of an ACL rule is not quoted', () => {
  const text = log('M', [
    0,
    "Aborting Redis startup because of ACL errors: users.acl:1: Error in applying operation 'sesame77': Syntax error",
  ]);
  expect(causesIn({ text })).toEqual(['fatal-config']);
  expect(JSON.stringify(causeFindingsOf({ text }))).not.toContain('sesame');
});

test('a master that has served a replica since its start did not restart', () => {
  const text = log(
    'M',
    START,
    [6, 'Synchronization with replica 10.0.0.2:6379 succeeded'],
    [40, 'Partial resynchronization not accepted: Replication ID mismatch (Replica asked for x)'],
    [46, 'Synchronization with replica 10.0.0.2:6379 succeeded'],
  );
  expect(causesIn({ text })).toEqual([]);
});
