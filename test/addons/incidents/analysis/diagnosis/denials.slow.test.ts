/** The advice on ACL LOG grants what it lists, and nothing else. */
import { expect, test } from 'vitest';
import { explainPastes } from './explainPastes.ts';

const entry = (reason, object, name = 'sentinel-0123abcd-cmd', user = 'watch') =>
  `count\n1\nreason\n${reason}\ncontext\nmulti\nobject\n${object}\nusername\n${user}\nclient-info\nid=5 name=${name} age=1\n`;
const aclLog = (host, ...entries) => `10.0.0.${host}:6379> ACL LOG\n${entries.join('') || '(empty array)\n'}`;
const ABORTED = [
  '00.000 # +monitor master m 10.0.0.1 6379 quorum 2',
  '10.000 # +try-failover master m 10.0.0.1 6379',
  '10.100 # +elected-leader master m 10.0.0.1 6379',
  '10.200 # +selected-slave slave 10.0.0.2:6379 10.0.0.2 6379 @ m 10.0.0.1 6379',
  '25.300 # -failover-abort-slave-timeout master m 10.0.0.1 6379',
]
  .map((line) => `1:X 09 Mar 2026 14:00:${line}\n`)
  .join('');
const adviceOn = (files) => explainPastes(files).findings.flatMap(({ toChange }) => toChange);

test.each([
  [[entry('channel', '__sentinel__:hello')], 'watch on every server: &__sentinel__:hello'],
  [[entry('command', 'publish')], 'watch on every server: +publish'],
  [[entry('command', 'slaveof'), entry('command', 'exec')], 'watch on every server: +slaveof +exec'],
  [
    [entry('command', 'client|kill', ''), entry('command', 'client|setname', '')],
    'watch on every server: +client|kill',
  ],
  [[entry('command', 'psync', '', 'copy')], 'copy on every server: +psync'],
])('%j', (entries, advice) => {
  expect(adviceOn({ a: aclLog(1, ...entries) })).toEqual([`Add these ACL rules to the user ${advice}`]);
});

test('a denial on the master counts, although the selected replica has denied nothing', () => {
  const replies = aclLog(1, entry('command', 'client|pause')) + aclLog(2);
  const [first] = explainPastes({ log: ABORTED, replies }).findings;
  expect(first).toMatchObject({ causes: ['sentinel-rights'], diagnosis: { isConfirmed: true } });
  expect(first!.toChange).toEqual([
    expect.stringMatching(/\+client\|unpause.*every server: \+client\|pause$/),
  ]);
});

test('what is denied to an application is not granted to the Sentinels', () => {
  const replies = aclLog(1, entry('command', 'flushall', '', 'shop')) + aclLog(2);
  expect(adviceOn({ log: ABORTED, replies }).join()).not.toContain('flushall');
});

test('the log of a replica names the command', () => {
  const line =
    "Unexpected reply to PSYNC from master: -NOPERM User copy has no permissions to run the 'psync' command";
  expect(adviceOn({ log: `1:S 09 Mar 2026 14:00:00.000 # ${line}\n` })).toEqual([
    'Add these ACL rules to the user copy on every server: +psync',
  ]);
});
