/** People paste a few lines around an error, often without timestamps or the end of the incident. */
import { expect, test } from 'vitest';
import { looksLikeLog } from '../../../../../src/addons/incidents/logs/looksLikeLog.ts';
import { explainTexts, importTexts } from '../../../../support/pastedLogs.ts';

const [OWN, PEER, RIVAL] = ['a1', 'b2', 'c3'].map((digits) => digits.repeat(20));
const MASTER = 'master shop 10.1.0.1 6379';
const AT = '@ shop 10.1.0.1 6379';
const REPLICA = `slave 10.1.0.2:6379 10.1.0.2 6379 ${AT}`;

/** Each line is `<seconds> <message>`, or text without a timestamp. */
function logOf(role: string, ...lines: readonly string[]): string {
  const stamp = (seconds: string) =>
    `1:${role} ${new Date(Date.UTC(2025, 5, 7, 8) + Number(seconds) * 1000).toISOString()} # `;
  return lines.map((line) => line.replace(/^(\d+(?:\.\d+)?) /, (_, seconds) => stamp(seconds))).join('\n');
}

const findingsOf = (text: string) => explainTexts({ 'node.log': text }).findings;

test.each([
  ['Unable to AUTH to PRIMARY: -WRONGPASS invalid username-password pair', 'replica-password'],
  ["```\nCan't handle RDB format version 12\n```", 'rdb-version'],
  ["It says:\n<time> # Failed to resolve hostname 'cache-2'", 'name-not-resolved'],
  ["# Can't open the append-only file: Read-only file system", 'folder-not-writable'],
])('an error without a timestamp gives its cause: %s', (text, cause) => {
  expect(looksLikeLog(text)).toBe(true);
  expect(findingsOf(text)[0]!.causes).toEqual([cause]);
});

test('a full resync after a restart from the AOF is no loop, even without the first line of the start', () => {
  const resync = [
    'Connecting to MASTER 10.1.0.1:6379',
    'Partial resynchronization not possible (no cached master)',
    `Full resync from master: ${OWN}:0`,
    'MASTER <-> REPLICA sync: Finished with success',
  ];
  const lines = [
    ...resync,
    'User requested shutdown...',
    'DB loaded from append only file: 0.001 seconds',
    ...resync,
  ];
  const text = JSON.stringify(findingsOf(logOf('S', ...lines.map((line, index) => `${index} ${line}`))));
  expect(text).toContain('AOF');
  expect(text).not.toContain('repl-backlog-size');
});

test('a comment that quotes an error does not make a configuration a log', () => {
  expect(looksLikeLog("# Failed to resolve hostname 'cache-2'\nsentinel resolve-hostnames yes")).toBe(false);
});

const ATTEMPT = [`1 +try-failover ${MASTER}`, `1 +vote-for-leader ${OWN} 7`];

test('an excerpt that ends at the selection asks about that replica', () => {
  const [finding] = findingsOf(logOf('X', ...ATTEMPT, `1.2 +selected-slave ${REPLICA}`));
  expect(finding!.unknown[0]).toMatch(/redis-cli -h 10\.1\.0\.2 -p 6379 ROLE.*rename-command/);
});

test('votes for two candidates are told only if they are of one epoch', () => {
  const followsOf = (epoch: number) =>
    findingsOf(logOf('X', ...ATTEMPT, `1.1 ${PEER} voted for ${RIVAL} ${epoch}`))[0]!.follows;
  expect(followsOf(7)).toEqual(['the votes in epoch 7 went to node and sentinel-c3c3c3c3']);
  expect(followsOf(6)).toEqual([]);
});

const PAIR = logOf(
  'S',
  'cache-0:',
  '0 Connecting to MASTER 10.1.0.2:6379',
  'cache-1 (since its restart):',
  '1 Connecting to MASTER 10.1.0.1:6379',
);

test.each([
  'cache-0 = 10.1.0.1\ncache-1 = 10.1.0.2',
  '10.1.0.1 cache-0\n10.1.0.2 cache-1',
  'cache-0   2/2   Running   0   3d   10.1.0.1   worker-a\ncache-1   2/2   Running   4   3d   10.1.0.2   worker-b',
])('a list of addresses shows that two replicas follow each other: %s', (legend) => {
  const { findings, logs } = explainTexts({ 'report.txt': `${legend}\n${PAIR}` });
  expect(findings[0]!.title).toContain('followed each other');
  expect(logs!.assumptions).toContain('cache-0 is 10.1.0.1:6379 (the pasted text says so)');
});

test('a node that is listed with two addresses stays unidentified', () => {
  const { nodes } = importTexts({ 'report.txt': `cache-0 = 10.1.0.1\ncache-0 = 10.1.0.9\n${PAIR}` });
  expect(nodes.find(({ name }) => name === 'cache-0')!.keys).toEqual([]);
});

const causesOf = (files: Record<string, string>) =>
  explainTexts(files).findings.flatMap(({ kind, causes }) => (kind === 'cause' ? causes!.join('|') : []));

test('a recovery counts although its line is cut off, unless it could be of another node', () => {
  const down = `0 +sdown sentinel ${PEER} 10.1.0.8 26379 ${AT}`;
  const titleOf = (end: string) => findingsOf(logOf('X', down, `3 -sdown ${end}`))[0]!.title;
  expect(titleOf(`sentinel ${PEER!.slice(0, 12)}`)).not.toContain('no recovery');
  expect(titleOf(`sentinel ${RIVAL!.slice(0, 12)}`)).toContain('no recovery');
});

test('a signature matches a last line that is cut off', () => {
  const peer = `sentinel ${PEER} 10.1.0.8 26379`;
  const [finding] = findingsOf(logOf('X', `0 +sentinel ${peer} ${AT}`, `5.05 +sdown ${peer} @ sh`));
  expect(finding!.causes).toContain('peer-password');
});

test('a master that Sentinel converts to its own replica is a cause, unless the addresses are masked', () => {
  const convert = (host: string) =>
    causesOf({ s: logOf('X', `0 +convert-to-slave slave ${host}:6379 ${host} 6379 @ shop ${host} 6379`) });
  expect(convert('10.1.0.1')).toEqual(['replication-cycle']);
  expect(convert('10.1.x.x')).toEqual([]);
});

test('a server that is told to replicate from its own address follows itself', () => {
  const told = (master: string) =>
    causesOf({
      r: logOf('S', `0 REPLICAOF ${master} enabled (user request from 'id=9 laddr=10.1.0.2:6379 fd=8')`),
    });
  expect(told('10.1.0.2:6379')).toEqual(['replication-cycle']);
  expect(told('10.1.0.1:6379')).toEqual([]);
});

test('a promotion is undone only by a conversion during the attempt', () => {
  const leader = logOf(
    'X',
    ...ATTEMPT,
    `1.2 +selected-slave ${REPLICA}`,
    `61 -failover-abort-slave-timeout ${MASTER}`,
  );
  const withConversionAt = (seconds: number) =>
    causesOf({ s1: leader, s2: logOf('X', `${seconds} +convert-to-slave ${REPLICA}`) });
  expect(withConversionAt(12)).toEqual(['promotion-undone']);
  expect(withConversionAt(90)).toEqual(['node-unreachable|renamed-command|sentinel-rights']);
});

test.each([
  [
    'sentinel monitor shop  6379 2',
    'Unrecognized sentinel configuration statement.',
    'address of the master',
  ],
  ['sentinel monitor shop 10.1.0.1 2', 'Unrecognized sentinel configuration statement.', 'value is missing'],
  ['sentinel known-replica shop db 6379', 'Duplicate hostname and port for replica.', 'this node twice'],
  ['sentinel monitor shop db 6379 2', 'Duplicate master name.', 'two sentinel monitor lines'],
  ['sentinel parallel-syncs shp 1', 'No such master with specified name.', 'No sentinel monitor line'],
  ['tls-port 6380', 'Bad directive or wrong number of arguments', 'without TLS'],
])('the fatal error for "%s" says what it means', (line, reason, meaning) => {
  const heading = '*** FATAL CONFIG FILE ERROR (Redis 7.0.15) ***\nReading the configuration file, at line 5';
  const [finding] = findingsOf(`${heading}\n>>> '${line}'\n${reason}`);
  expect(finding).toMatchObject({ causes: ['fatal-config'], follows: [expect.stringContaining(meaning)] });
  expect(finding!.toChange).toHaveLength(1);
});

test('a replica with an empty master host is told so', () => {
  const [finding] = findingsOf(logOf('S', '0 Connecting to MASTER :6379', '1 Connecting to MASTER :6379'));
  expect(finding!.follows).toEqual([expect.stringContaining('is empty')]);
});

test('one change of a Sentinel’s address is a move, and two in a row are a conflict', () => {
  const changes = [8, 9].map(
    (host, index) =>
      `${2 * index} +sentinel-address-switch ${MASTER} ip 10.1.0.${host} port 26379 for ${PEER}`,
  );
  expect(causesOf({ s: logOf('X', changes[0]!) })).toEqual([]);
  expect(causesOf({ s: logOf('X', ...changes) })).toEqual(['duplicate-id|wrong-announced-address']);
});

test('a lost election says of how many Sentinels its votes are a majority', () => {
  const votes = [`1.1 ${PEER} voted for ${OWN} 7`, `1.1 ${RIVAL} voted for ${OWN} 6`];
  const [finding] = findingsOf(logOf('X', ...ATTEMPT, ...votes, `11 -failover-abort-not-elected ${MASTER}`));
  expect(finding!.follows).toEqual([expect.stringMatching(/2 votes .* up to 3 Sentinels/)]);
});

test('a Swarm task is named after its service and slot', () => {
  const text = `shop_sentinel.2.q8w3e5r7t9y1@worker-a    | ${logOf('X', `0 +sdown ${MASTER}`)}`;
  expect(importTexts({ 'node.log': text }).nodes.map(({ name }) => name)).toEqual(['shop_sentinel.2']);
});

test('lines that keep only their level or their program are a log', () => {
  const levels = 'The replica says:\n* MASTER MODE enabled\n# CONFIG REWRITE failed: Read-only file system';
  const journal = ['*** FATAL CONFIG FILE ERROR ***', ">>> 'prot 6379'", 'Bad directive']
    .map((text) => `valkey-server[77]: ${text}`)
    .join('\n');
  expect([levels, journal].map(looksLikeLog)).toEqual([true, true]);
  expect(causesOf({ levels })).toEqual(['server-config-not-writable']);
  expect(causesOf({ journal })).toEqual(['fatal-config']);
});

test('one reset connection is a lead only if the log ends before it could repeat', () => {
  const reset = [
    '0 Connecting to MASTER 10.1.0.1:6379',
    '0.1 Error condition on socket for SYNC: Connection reset by peer',
  ];
  expect(causesOf({ r: logOf('S', ...reset) })).toEqual([expect.stringContaining('tls-mismatch')]);
  expect(causesOf({ r: logOf('S', ...reset, '9 Connecting to MASTER 10.1.0.1:6379') })).toEqual([]);
});

test('a master that never answers is recognised although Sentinel started slowly', () => {
  const text = logOf('X', `0.09 +monitor ${MASTER} quorum 2`, `10.02 +sdown ${MASTER}`);
  expect(causesOf({ text })).toEqual([expect.stringContaining('sentinel-password')]);
});

test('a master at 0.0.0.0 has a wrong address', () => {
  expect(causesOf({ s: logOf('X', '0 +sdown master shop 0.0.0.0 6379') })).toEqual(['wrong-master-address']);
});

test('a stop during loading points to the probe', () => {
  const text = `${logOf('S', '0 Loading RDB produced by version 7.2.4')}\n1:signal-handler (1749283230) Received shutdown signal during loading, scheduling shutdown.`;
  expect(findingsOf(text)[0]!.toChange).toEqual([expect.stringContaining('liveness probe')]);
});

test('a postponed attempt is explained', () => {
  const delay = '0.1 Next failover delay: I will not start a failover before Sat Jun  7 08:05:00 2025';
  const [finding] = findingsOf(logOf('X', `0 +odown ${MASTER} #quorum 2/2`, delay));
  expect(finding!.follows).toEqual([expect.stringContaining('twice failover-timeout')]);
});

test.each([
  "`Can't handle RDB format version 12`",
  "The replica prints: ```# Can't handle RDB format version 12```",
])('an error as inline code gives its cause: %s', (text) => {
  expect(looksLikeLog(text)).toBe(true);
  expect(causesOf({ text })).toEqual(['rdb-version']);
});

test('a loading master is a cause until the replica syncs', () => {
  const refused = [
    '0 Connecting to MASTER 10.1.0.1:6379',
    '0.1 Master is currently unable to PSYNC but should be in the future: -LOADING Redis is loading the dataset in memory',
  ];
  const synced = '1.1 Successful partial resynchronization with master.';
  expect(causesOf({ r: logOf('S', ...refused) })).toEqual(['master-loading']);
  expect(causesOf({ r: logOf('S', ...refused, synced) })).toEqual([]);
});

test('the severity that a log viewer puts between lines is no gap', () => {
  const gapsAround = (line) => {
    const text = logOf('X', `0 +sdown ${MASTER}`, line, `1 -sdown ${MASTER}`);
    return importTexts({ text }).document.logs.nodes.flatMap(({ log }) => log?.gaps ?? []);
  };
  expect(gapsAround('Info')).toEqual([]);
  expect(gapsAround('...')).toHaveLength(1);
});

test('a conflict of addresses is found although the ID is wrapped at different places', () => {
  const duplicate = (seconds: number, length: number) =>
    `${seconds} -dup-sentinel ${MASTER} #duplicate of 10.1.0.8:26379 or ${PEER!.slice(0, length)}\n${PEER!.slice(length)}`;
  expect(causesOf({ s: logOf('X', duplicate(0, 30), duplicate(1, 21)) })).toEqual([
    'duplicate-id|wrong-announced-address',
  ]);
});

const followsIn = (text: string) =>
  findingsOf(text)
    .flatMap(({ follows = [] }) => follows)
    .join('\n');

test('one Sentinel that is down costs the majority of two, but not of three', () => {
  const [first, second] = [PEER, RIVAL].map((id, index) => `sentinel ${id} 10.1.1.${index + 1} 26379 ${AT}`);
  const followsOf = (...before: string[]) =>
    followsIn(
      logOf('X', `0 +monitor ${MASTER} quorum 1`, ...before, `1 +sentinel ${first}`, `77.5 +sdown ${first}`),
    );
  expect(followsOf()).toContain('lead no failover');
  expect(followsOf(`0 +sentinel ${second}`)).not.toContain('lead no failover');
  expect(followsIn(logOf('X', `0 +sdown ${first}`))).not.toContain('lead no failover');
});

test.each([
  ['+sdown', 'only a master gets +odown'],
  ['+reboot', 'Sentinel itself restarts no server'],
])('%s of a replica is explained', (event, meaning) => {
  expect(followsIn(logOf('X', `0 ${event} ${REPLICA}`))).toContain(meaning);
});

test('a replica that cannot sync from a loopback address is told that it is its own host', () => {
  const followsOf = (host: string) =>
    followsIn(
      logOf(
        'S',
        `0 Connecting to MASTER ${host}:6379`,
        "0.1 Master is currently unable to PSYNC but should be in the future: -NOMASTERLINK Can't SYNC while not connected with my master",
      ),
    );
  expect(followsOf('127.0.0.1')).toContain('own host');
  expect(followsOf('10.1.0.1')).not.toContain('own host');
});

test('plain text from a loopback address points to probes and scripts', () => {
  const fixesOf = (host: string) =>
    findingsOf(
      logOf(
        'M',
        `0 Error accepting a client connection: error:0A00010B:SSL routines::wrong version number (addr=${host}:50112 laddr=127.0.0.1:6380)`,
      ),
    )[0]!.toChange;
  expect(fixesOf('127.0.0.1')).toEqual([expect.stringContaining('--tls')]);
  expect(fixesOf('10.1.0.2')).toEqual([expect.not.stringContaining('--tls')]);
});

test('a link-local master address is suspect only without an interface', () => {
  const causesAt = (host: string) => causesOf({ s: logOf('X', `0 +sdown master shop ${host} 6379`) });
  expect(causesAt('fe80::1:2')).toEqual(['wrong-master-address']);
  expect(causesAt('fe80::1:2%eth0')).toEqual([]);
});

test('a listening address that does not resolve stops the start', () => {
  const text = logOf('X', '0 Creating Server TCP listening socket cache:26379: Name or service not known');
  expect(causesOf({ text })).toEqual(['cannot-listen']);
});

const serverLogOf = (...parts: readonly string[][]) =>
  parts.map(([role, ...lines]) => logOf(role!, ...lines)).join('\n');
const reportOf = (files) =>
  explainTexts(files)
    .findings.flatMap(({ title, follows = [] }) => [title, ...follows])
    .join('\n');
const peerOf = (id, host) => `sentinel ${id} 10.1.0.${host} 26379 ${AT}`;
const START = [`0 +monitor ${MASTER} quorum 2`, `0 +slave ${REPLICA}`];

test('the quorum is the one that was set last, also in a period that has ended', () => {
  const s = logOf(
    'X',
    ...START,
    `1 +sentinel ${peerOf(PEER, 2)}`,
    `1 +sentinel ${peerOf(RIVAL, 3)}`,
    `9 +set ${MASTER} quorum 5`,
    `21.5 +sdown ${MASTER}`,
    `39 +set ${MASTER} quorum 2`,
  );
  expect(reportOf({ s })).toMatch(/^s could not reach its quorum of 5 for shop for at least 30.0 s/);
});

test('Sentinels that mark each other as down are partitioned if they also disagree about a server', () => {
  const side = (id, peer, ...more) =>
    logOf('X', `0 Sentinel ID is ${id}`, `10 +sdown ${peer}`, ...more, `30 -sdown ${peer}`);
  const a = side(OWN, peerOf(PEER, 2));
  expect(reportOf({ a, b: side(PEER, peerOf(OWN, 1), `10 +sdown ${MASTER}`) })).toMatch(
    /^Likely a network partition.* 20.0 s.*are lost/s,
  );
  expect(reportOf({ a, b: side(PEER, peerOf(OWN, 1)) })).toMatch(/^\[a\] and \[b\] marked each other/);
});

test.each([
  ['MASTER <-> REPLICA sync: Finished with success', 'were lost'],
  ['Successful partial resynchronization with master.', 'discarded no writes'],
])('two masters, then "%s"', (sync, loss) => {
  const report = reportOf({
    '10.1.0.1.log': serverLogOf(
      ['M', '0 Ready to accept connections'],
      ['S', '25 Connecting to MASTER 10.1.0.2:6379', `26 ${sync}`],
    ),
    '10.1.0.2.log': serverLogOf(
      ['S', '0 Connecting to MASTER 10.1.0.1:6379'],
      ['M', '10 MASTER MODE enabled', '26 DB saved on disk'],
    ),
  });
  expect(report).toMatch(new RegExp(`Two masters.* 15.0 s\\n.*${loss}`));
});

test('a master that restarts as a replica leaves a cycle and no master', () => {
  const report = reportOf({
    s: logOf('X', ...START, `12 +reboot ${MASTER}`),
    '10.1.0.1.log': serverLogOf(
      ['M', '0 Ready to accept connections'],
      ['C', '10 oO0OoO0OoO0Oo Redis is starting'],
      ['S', '10 Connecting to MASTER 10.1.0.2:6379', '41 Connecting to MASTER 10.1.0.2:6379'],
    ),
    '10.1.0.2.log': serverLogOf(
      ['S', '0 Connecting to MASTER 10.1.0.1:6379'],
      ['M', '40 MASTER MODE enabled'],
    ),
  });
  expect(report).toMatch(/^Cause: a cycle.*restarted as a replica.*no running master for at least 30.0 s/s);
  expect(report).not.toContain('no failover had replaced it');
});

test.each(['10.1.0.1', 'primary'])(
  'a replica of %s that restarts at its address is not taken for it',
  (host) => {
    const request = "(user request from 'id=5 addr=10.1.1.1:4000 laddr=10.1.0.1:6379 fd=9')";
    const report = reportOf({
      s: logOf('X', ...START, `15 +sdown ${MASTER}`, '16 +switch-master shop 10.1.0.1 6379 10.1.0.2 6379'),
      copy: logOf(
        'S',
        `0 Connecting to MASTER ${host}:6379`,
        '5 MASTER <-> REPLICA sync: Finished with success',
        '30 oO0OoO0OoO0Oo Redis is starting',
        '30 Ready to accept connections',
        `40 REPLICAOF 10.1.0.2:6379 enabled ${request}`,
      ),
    });
    expect(report).toContain('10.1.0.2 replaced 10.1.0.1');
    expect(report).not.toContain('cycle');
  },
);

test('a Sentinel that returns at another address is no longer down', () => {
  const down = [...START, `10 +sdown ${peerOf(PEER, 2)}`];
  const moved = `20 +sentinel-address-switch ${MASTER} ip 10.1.0.9 port 26379 for ${PEER}`;
  expect(reportOf({ s: logOf('X', ...down) })).toContain('no recovery');
  expect(reportOf({ s: logOf('X', ...down, moved) })).not.toContain('no recovery');
});
