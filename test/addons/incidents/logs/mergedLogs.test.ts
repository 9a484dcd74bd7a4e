import { expect, test } from 'vitest';
import { explainTexts, importTexts } from '../../../support/pastedLogs.ts';

const request = (host) => `(user request from 'id=5 laddr=${host}:6379 name=sentinel-7a4073e6-cmd cmd=exec')`;
const LINES = [
  [1, 'M', '# Connection with master lost.'],
  [1, 'M', `* MASTER MODE enabled ${request('10.0.0.1')}`],
  [0, 'M', '# Connection with replica 10.0.0.1:6379 lost.'],
  [2, 'M', '# Connection with master lost.'],
  [2, 'S', '* Connecting to MASTER 10.0.0.1:6379'],
  [2, 'S', `* REPLICAOF 10.0.0.1:6379 enabled ${request('10.0.0.2')}`],
  [0, 'M', '# Connection with replica 10.0.0.2:6379 lost.'],
  [2, 'S', '* MASTER <-> REPLICA sync started'],
  [1, 'M', '* Replica 10.0.0.2:6379 asks for synchronization'],
  [2, 'S', '* Successful partial resynchronization with master.'],
].map(([node, role, text], index) => ({
  name: `kv-${node}`,
  index,
  level: `${text}`.startsWith('#') ? 'warn' : 'info',
  iso: `2026-04-09T03:03:58.${index}00Z`,
  raw: `1:${role} 09 Apr 2026 03:03:58.${index}00 ${text}`,
}));
type Format = (line: (typeof LINES)[number]) => string;

const filesOf = (format: Format, header = '') => ({ 'all.log': [header, ...LINES.map(format)].join('\n') });
const namesOf = (files) => importTexts(files).nodes.map(({ name }) => name);

test.each<[string, Format, string?]>([
  ['a name alone', ({ name, raw }) => `${name}: ${raw}`],
  ['brackets', ({ name, raw, level }) => `09/04/26 05:03 +0200 CEST [${level}] [${name}] ${raw}`],
  ['a level first', ({ name, raw, level }) => `[${level}] <${name}> ${raw}`],
  ['a counter first', ({ name, raw, index }) => `${index} | ${name} ${raw}`],
  ['IDs of lines', ({ name, raw, index }) => `req-${index} [12.${index}] source=${name} ${raw}`],
  ['stern', ({ name, raw, iso }) => `prod-eu ${name} redis ${iso} ${raw}`],
  ['containers of one pod', ({ name, raw }) => `[pod/all/${name}] ${raw}`],
  ['syslog tags of one host', ({ name, raw }) => `Apr  9 03:03:58 box ${name}[812]: ${raw}`],
  ['grep in deep folders', ({ name, raw, index }) => `${name}/var/log/redis.log:${index}:${raw}`],
  ['Heroku', ({ name, raw, iso }) => `${iso} app[${name}]: ${raw}`],
  ['labels', ({ name, raw, iso }) => `${iso} {job="db", unit="${name}"} ${raw}`],
  ['JSON', ({ name, raw, index }) => JSON.stringify({ id: `x${index}y`, task: name, text: raw })],
  ['CSV', ({ name, raw, iso }) => `${iso},box,${name},"${raw}"`, 'date,host,service,message'],
  ['a row', ({ name, raw, iso }) => `${iso}\teu-west-1\t${name}\t${raw}`],
])('what differs names the source: %s', (_, format, header) => {
  expect(namesOf(filesOf(format, header))).toEqual(['kv-1', 'kv-0', 'kv-2']);
});

test.each<[string, Format]>([
  ['no prefix', ({ raw }) => raw],
  [
    'times, counters and levels',
    ({ raw, index, level, iso }) => `#${index} ${iso} +${index}ms ${level} ${raw}`,
  ],
  ['a slow counter', ({ raw, index }) => `${Math.floor(index / 4)} ${raw}`],
  ['prose', ({ raw, index }) => `${{ 0: 'First: ', 4: 'Later: ' }[index] ?? ''}${raw}`],
  ['one name for all', ({ raw }) => `all | ${raw}`],
])('servers that cannot be told apart get no cause and no advice: %s', (_, format) => {
  const { findings } = explainTexts(filesOf(format));
  expect(namesOf(filesOf(format))).toEqual(['all']);
  expect(findings[0]!.title).toContain('cannot be told apart');
  expect(findings.flatMap(({ toChange, causes = [] }) => [...toChange, ...causes])).toEqual([]);
});

test('next to such a log, no finding advises a change of role', () => {
  const monitors = (host) => `1:X 09 Apr 2026 03:00:00.000 # +monitor master shop ${host} 6379 quorum 2`;
  const sentinels = { 's1.log': monitors('10.0.0.1'), 's2.log': monitors('10.0.0.2') };
  const fixesIn = (files) => explainTexts(files).findings.find(({ subject }) => subject === 'shop')!.toChange;
  expect(fixesIn(sentinels)).toEqual([expect.stringContaining('SENTINEL MONITOR shop')]);
  expect(fixesIn({ ...sentinels, ...filesOf(({ raw }) => `all | ${raw}`) })).toEqual([]);
});

test.each([
  ['redis-master', 'redis-master redis', 'redis-master redis'],
  ['redis-0', 'ip-10-0-1-5 redis-0', 'ip-10-0-2-7 redis-0'],
])('%s is the one source of "%s" and later "%s"', (name, first, later) => {
  const lines = [first, first, later, later].map(
    (prefix, index) => `${prefix} 1:M 09 Apr 2026 03:0${index}:00.000 * DB saved on disk`,
  );
  expect(namesOf({ 'all.log': lines.join('\n') })).toEqual([name]);
});
