import { expect, test } from 'vitest';
import { explainPastes } from './explainPastes.ts';

const INFO =
  '# Sentinel\nsentinel_masters:1\nmaster0:name=m,status=ok,address=10.0.0.1:6379,slaves=2,sentinels=3\n';
const UNREACHABLE = 'Error: All sentinels are unreachable. Retrying from scratch after 10ms.';
const SDOWN = `1:X 09 Apr 2026 03:00:00.000 # +monitor master m 10.0.0.1 6379 quorum 2
1:X 09 Apr 2026 03:00:05.000 # +sdown master m 10.0.0.1 6379`;
const replicaLine = (second, text) => `1:S 09 Apr 2026 03:00:0${second}.000 * ${text}\n`;
const REFUSED = [1, 2, 3]
  .flatMap((second) =>
    ['Connecting to MASTER 10.0.0.1:6379', 'Error condition on socket for SYNC: Connection refused'].map(
      (text) => replicaLine(second, text),
    ),
  )
  .join('');

test.each([
  'RedisConnectionException: Cannot provide redisAddress using sentinel for masterId shop',
  `new Redis({\n  sentinels: [{ host: 's', port: 26379 }],\n  name: 'shop',\n});\n${UNREACHABLE}`,
  `MasterName: "shop",\n${UNREACHABLE}`,
])('another master name is the only cause: %s', (text) => {
  const [first] = explainPastes({ 'app.txt': text, 'info.txt': INFO }).findings;
  expect(first!.causes).toEqual(['client-master-name']);
  expect(first!.follows).toHaveLength(1);
});

test.each([
  ['the log of a replica', REFUSED, false],
  ['telnet', '$ telnet 10.0.0.1 6379\ntelnet: Unable to connect to remote host: Connection refused', false],
  ['nc to another node', 'nc: connect to 10.0.0.2 port 6379 (tcp) failed: Connection refused', true],
  [
    'nc that succeeds in the end',
    'nc: connect to 10.0.0.1 port 6379 (tcp) failed: Connection refused\nConnection to 10.0.0.1 6379 port [tcp/*] succeeded!',
    true,
  ],
  [
    'a replica that got through',
    REFUSED + replicaLine(4, 'Non blocking connect for SYNC fired the event.'),
    true,
  ],
])('only a lasting failure to connect to the master drops protected mode: %s', (_, text, remains) => {
  const { findings } = explainPastes({ 's.log': SDOWN, 'other.txt': text });
  const { causes } = findings.find(({ diagnosis }) => diagnosis?.symptom === 'master-silent')!;
  expect(causes!.includes('protected-mode')).toBe(remains);
});

test('a Sentinel that refuses is no evidence if another accepts', () => {
  const refused = '$ nc -zv s1 26379\nnc: connect to s1 port 26379 (tcp) failed: Connection refused';
  const causesWith = (text) => explainPastes({ 'a.txt': `${UNREACHABLE}\n${text}` }).findings[0]!.causes;
  expect(causesWith(refused)).not.toEqual(causesWith(''));
  expect(causesWith(`${refused}\n$ telnet s2 26379\nConnected to s2.`)).toEqual(causesWith(''));
  for (const elsewhere of [
    '$ telnet s2 26379\nConnected to s2.\n$ telnet s2 26379\ntelnet: connect: Connection refused',
    '$ telnet localhost 26379\nConnected to localhost.',
    'me@s1:~$ telnet s1 26379\nConnected to s1.',
  ])
    expect(causesWith(`${refused}\n${elsewhere}`)).toEqual(causesWith(refused));
});
