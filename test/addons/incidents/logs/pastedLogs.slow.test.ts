/** One log in the forms in which people paste it gives the same events. */
import { describe, expect, test } from 'vitest';
import { looksLikeLog } from '../../../../src/addons/incidents/logs/looksLikeLog.ts';
import { importTexts } from '../../../support/pastedLogs.ts';

const [OWN, PEER] = ['a', 'b'].map((digit) => `${digit}1`.repeat(20));
const AT = '@ shop 10.1.0.1 6379';
const MESSAGES = [
  `Sentinel ID is ${OWN}`,
  '+monitor master shop 10.1.0.1 6379 quorum 2',
  `+slave slave 10.1.0.2:6379 10.1.0.2 6379 ${AT}`,
  `+sentinel sentinel ${PEER} 10.1.0.8 26379 ${AT}`,
  '+sdown master shop 10.1.0.1 6379',
  '+odown master shop 10.1.0.1 6379 #quorum 2/2',
  '+new-epoch 12',
  '+try-failover master shop 10.1.0.1 6379',
  `+vote-for-leader ${OWN} 12`,
  `${PEER} voted for ${OWN} 12`,
  '+elected-leader master shop 10.1.0.1 6379',
  `+selected-slave slave 10.1.0.2:6379 10.1.0.2 6379 ${AT}`,
  `+promoted-slave slave 10.1.0.2:6379 10.1.0.2 6379 ${AT}`,
  '+switch-master shop 10.1.0.1 6379 10.1.0.2 6379',
];
const LINES = MESSAGES.map((message, index) => {
  const clock = `08:15:${10 + index}`;
  const ms = Date.parse(`2025-06-07T${clock}Z`);
  return {
    message,
    clock,
    ms,
    iso: `2025-06-07T${clock}.000Z`,
    raw: `1:X 07 Jun 2025 ${clock}.000 # ${message}`,
  };
});
type Line = (typeof LINES)[number];

const each = (format: (line: Line, index: number) => string, lines = LINES) => lines.map(format).join('\n');
const json = (format: (line: Line) => unknown) => each((line) => JSON.stringify(format(line)));
const PLAIN = each(({ raw }) => raw);
const NEWEST_FIRST = LINES.toReversed();

function eventsOf(text: string) {
  const { document, unrecognised } = importTexts({ 'watch.log': text });
  expect(unrecognised).toEqual([]);
  return document.events.map(({ t, node, event, message }) => `${t} ${node} ${event} ${message}`);
}

const FORMS: Record<string, string> = {
  'Redis 2.8': each(({ clock, message }) => `[77] 07 Jun ${clock}.000 # ${message}`),
  'Redis 3': each(({ clock, message }) => `77:X 07 Jun ${clock}.000 # ${message}`),
  'Valkey, ISO 8601': each(({ clock, message }) => `1:X 2025-06-07T${clock}.000+02:00 # ${message}`),
  'Valkey, milliseconds': each(({ ms, message }) => `1:X ${ms} # ${message}`),
  'Valkey, logfmt': each(
    ({ iso, message }) => `pid=1 role=sentinel timestamp="${iso}" level=warning message="${message}"`,
  ),
  'Valkey, JSON in Compose': each(
    ({ ms, message }) =>
      `watch  | ${JSON.stringify({ pid: 1, role: 'sentinel', timestamp: `${ms}`, level: 'warning', message })}`,
  ),
  'syslog-enabled': each(({ clock, message }) => `Jun  7 ${clock} watch sentinel[5]: ${message}`),
  'syslog, RFC 5424': each(({ iso, message }) => `<28>1 ${iso} watch redis 5 - - ${message}`),
  'journalctl -o short-iso': each(
    ({ clock, raw }) => `2025-06-07T${clock}+0000 watch redis-sentinel[5]: ${raw}`,
  ),
  'journald with syslog and stdout': each(({ clock, raw, message }) =>
    [raw, message].map((text) => `Jun 07 ${clock} watch redis-sentinel[5]: ${text}`).join('\n'),
  ),
  'journalctl -o json': json(({ raw, ms }) => ({
    MESSAGE: raw,
    _HOSTNAME: 'watch',
    __REALTIME_TIMESTAMP: `${ms}000`,
  })),
  CRI: each(({ iso, raw }) => `${iso} stdout F ${raw}`),
  stern: each(({ raw }) => `watch-0 sentinel ${raw}`),
  'grep -n': each(({ raw }, index) => `watch.log:${index + 1}:${raw}`),
  'colour codes that lost their escape': each(({ raw }) => `[36mwatch  |[0m ${raw}`),
  quoted: each(({ raw }) => `> > ${raw}  `),
  'Markdown escapes and inline code': each(({ raw }) => `- \`${raw.replace(' # ', ' \\* ')}\``),
  'code fences with prose between': each(({ raw }, index) =>
    index === 4 ? `\`\`\`\nThen I stopped it.\n\`\`\`text\n${raw}` : raw,
  ),
  Portainer: each(({ raw }) => `${raw},`),
  'after prose that looks like a header': `hello, log\n${each(({ raw }) => `${raw},`)}`,
  'a gap': each(({ raw }, index) => (index === 4 ? `[...]\n${raw}` : raw)),
  'start-up lines of bitnami': `redis-sentinel 08:15:09.12 INFO  ==> ** Starting Redis sentinel **\n${PLAIN}`,
  'joined by spaces': PLAIN.replaceAll('\n', ' '),
  'joined without spaces': PLAIN.replaceAll('\n', ''),
  'joined with prefixes': LINES.map(({ raw }) => `watch  | ${raw}`).join(' '),
  'wrapped by a terminal': PLAIN.replace(/.{72}(?=.)/g, '$&\n'),
  'wrapped at spaces': PLAIN.replace(/(?=.{81})(.{1,80}) /g, '$1\n'),
  'the first line cut at its start': PLAIN.slice(4),
  'every line twice': each(({ raw }) => `${raw}\n${raw}`),
  'pasted twice': `${PLAIN}\n${PLAIN}`,
  'excerpts that overlap': `${each(({ raw }) => raw, LINES.slice(0, 9))}\n\nand then\n${each(({ raw }) => raw, LINES.slice(6))}`,
  'newest first': each(({ raw }) => raw, NEWEST_FIRST),
  'a Markdown table': `| Time | Line |\n|---|---|\n${each(({ iso, raw }) => `| ${iso} | ${raw} |`)}`,
  'Grafana, copied': each(({ clock, raw }) => `2025-06-07 ${clock}.000\t${raw}\t`, NEWEST_FIRST),
  'Kibana, copied': each(({ clock, raw }) => `Jun 7, 2025 @ ${clock}.000\t${raw}\twatch`, NEWEST_FIRST),
  'CSV with a header': `"@timestamp",message,"kubernetes.pod.name"\n${each(({ clock, raw }) => `"Jun 7, 2025 @ ${clock}.000","${raw}",watch`)}`,
  'CSV with the message first': `Line,Time\n${each(({ raw, iso }) => `${raw},${iso}`)}`,
  'CSV without a header': each(({ raw, iso }) => `${iso},"${raw}",stdout`),
  'CSV with parsed messages': `time;message\n${each(({ message, iso }) => `${iso};${message}`)}`,
  'logfmt of a collector': each(({ iso, raw }) => `ts=${iso} pod=watch msg="${raw}"`),
  logcli: each(({ iso, raw }) => `${iso} {pod="watch", stream="stdout"} ${raw}`, NEWEST_FIRST),
  'the API of Loki': JSON.stringify({
    data: {
      result: [{ stream: { pod: 'watch' }, values: NEWEST_FIRST.map(({ ms, raw }) => [`${ms}000000`, raw]) }],
    },
  }),
  'a download from Grafana': JSON.stringify(
    LINES.map(({ raw, ms }) => ({ line: raw, timestamp: `${ms}000000`, fields: { pod: 'watch' } })),
    null,
    2,
  ),
  'hits of Elasticsearch': JSON.stringify(
    {
      hits: {
        hits: LINES.map(({ raw, iso }) => ({
          _id: iso,
          _source: { '@timestamp': iso, message: raw, kubernetes: { pod: { name: 'watch' } } },
        })),
      },
    },
    null,
    2,
  ),
  'JSON that is cut off': JSON.stringify(
    LINES.map(({ raw }) => ({ log: `${raw}\n`, stream: 'stdout' })),
    null,
    2,
  ).slice(0, -9),
};

test.each(Object.entries(FORMS))('%s', (form, text) => {
  const expected = eventsOf(PLAIN);
  expect(expected).toHaveLength(MESSAGES.length - 1);
  expect(eventsOf(text)).toEqual(
    form === 'stern' ? expected.map((event) => event.replaceAll('watch', 'watch-0')) : expected,
  );
  expect(looksLikeLog(text)).toBe(true);
});

test('events without timestamps keep their order', () => {
  const { document } = importTexts({ 'watch.log': each(({ message }) => `# ${message}`) });
  expect(document.failovers).toMatchObject([{ outcome: 'completed', epoch: 12, to: '10.1.0.2' }]);
});

test('a configuration, a scenario and prose are no logs', () => {
  for (const text of [
    'sentinel monitor shop 10.1.0.1 6379 2',
    'timeline:\n  - 0s: kill master',
    'I saw +sdown and nothing else.',
  ])
    expect(looksLikeLog(text)).toBe(false);
});

test.each([70, 76, 80, 84, 90, 100])('lines cut at column %i give no false node and are counted', (width) => {
  const { document, absent } = importTexts({ 'watch.log': each(({ raw }) => raw.slice(0, width)) });
  expect(absent.filter((name) => !/^(10\.1\.0\.[128]|sentinel-b1b1b1b1)$/.test(name))).toEqual([]);
  expect(JSON.stringify(document.events)).not.toMatch(/NaN| 63?7?[ "]/);
  expect(document.logs!.assumptions.join()).toMatch(/\d+ lines? cut off/);
});

describe('several nodes in one text', () => {
  const line = (pid: number, second: number, message: string) =>
    `${pid}:X 07 Jun 2025 08:15:${second}.000 # ${message}`;
  const down = (pid: number, second: number) =>
    [line(pid, second, '+sdown master shop 10.1.0.1 6379'), line(pid, second + 5, '+new-epoch 3')].join('\n');
  const logsOf = (text: string) => importTexts({ 'all.log': text }).document.logs!;
  const namesOf = (text: string) =>
    logsOf(text).nodes.flatMap(({ name, log }) => (log === null ? [] : [name]));

  test.each([
    [
      'headings',
      `Sentinel 1:\n${down(1, 10)}\n\n**Log of sentinel-2**\n\`\`\`\n${down(1, 30)}`,
      ['sentinel-1', 'sentinel-2'],
    ],
    [
      'commands',
      `$ kubectl logs -n db kv-0 -c sentinel\n${down(1, 10)}\n$ docker logs --tail 9 kv-1\n${down(1, 30)}`,
      ['kv-0', 'kv-1'],
    ],
    ['times that overlap, all with pid 1', `${down(1, 12)}\n${down(1, 11)}`, ['all', 'all-2']],
    [
      'pids',
      `${down(700, 10)}\n${down(701, 11)}`
        .split('\n')
        .sort((a, b) => a.slice(4).localeCompare(b.slice(4)))
        .join('\n'),
      ['all', 'all-2'],
    ],
  ])('are told apart by %s', (_, text, names) => {
    expect(namesOf(text)).toEqual(names);
  });

  test('a sentence that mentions a node is no heading, and joining the excerpts is stated', () => {
    const text = `${down(1, 10)}\nAfter I killed redis-2:\n${line(1, 40, '-sdown master shop 10.1.0.1 6379')}`;
    expect(namesOf(text)).toEqual(['all']);
    expect(logsOf(text)).toMatchObject({
      assumptions: ['the excerpt at all.log:4 is also of all'],
      notUnderstood: 1,
    });
  });

  test('lines that nothing tells apart are not taken for one Sentinel', () => {
    const text = `${down(1, 10)}\n${down(1, 11)}`.split('\n').sort().join('\n');
    expect(logsOf(text).nodes[0]!.log).toMatchObject({ isMixed: true });
  });

  test('a log in another time zone is moved, and that is stated', () => {
    const { document } = importTexts({
      'a.log': down(1, 10),
      'b.log': down(1, 11).replaceAll(' 08:15', ' 13:45'),
    });
    expect(document.events.map(({ t }) => t)).toEqual([0, 1000, 5000, 6000]);
    expect(document.logs!.assumptions).toEqual(['b is in another time zone, moved by -5.5 h']);
  });
});

describe('identities', () => {
  const follower = [
    '1:X 07 Jun 2025 08:15:10.000 # +sdown master shop 10.1.0.1 6379',
    `1:X 07 Jun 2025 08:15:10.100 # +vote-for-leader ${PEER} 3`,
    `1:X 07 Jun 2025 08:15:11.100 # +config-update-from sentinel ${PEER!.slice(0, 20)}`,
    '1:X 07 Jun 2025 08:15:11.100 # +switch-master shop 10.1.0.1 6379 10.1.0.2 6379',
  ].join('\n');

  test('a Sentinel does not get the id that it votes for', () => {
    expect(importTexts({ 's.log': follower }).nodes[0]!.keys).toEqual([]);
  });

  test('a replica does not get the address that is left over', () => {
    const replica = [
      '1:M 07 Jun 2025 08:15:11.000 # Connection with master lost.',
      '1:S 07 Jun 2025 08:15:11.001 * Connecting to MASTER 10.1.0.2:6379',
    ];
    const { nodes, absent } = importTexts({ 's.log': follower, 'r.log': replica.join('\n') });
    expect([nodes[1]!.keys, absent]).toEqual([[], []]);
  });
});

test('a fatal configuration error alone is kept, without its password', () => {
  const text =
    "\n*** FATAL CONFIG FILE ERROR (Redis 7.2.4) ***\nReading the configuration file, at line 3\n>>> 'sentinel auth-pass shop hunter2x'\nNo such master with specified name.\n";
  const { lines } = importTexts({ 's.log': text }).document.logs!;
  expect(lines.map(({ node }) => node)).toEqual(['s', 's', 's', 's']);
  expect(JSON.stringify(lines)).not.toContain('hunter2x');
});

test('a long log keeps its failover and its rare lines, and counts the rest', () => {
  const flap = (from: number, count: number) =>
    Array.from(
      { length: count },
      (_, index) => `1:X ${from + index} # ${'+-'[index % 2]}sdown slave 10.1.0.3:6379 10.1.0.3 6379 ${AT}`,
    );
  const { ms } = LINES[0]!;
  const rare = `1:X ${ms - 40_000} # something rare`;
  const text = [
    ...flap(ms - 70_000, 25_000),
    rare,
    ...flap(ms - 30_000, 5000),
    FORMS['Valkey, milliseconds'],
    ...flap(ms + 60_000, 5000),
  ];
  const { document, unrecognised } = importTexts({ 'watch.log': text.join('\n') });
  expect(document.failovers).toMatchObject([{ outcome: 'completed' }]);
  expect(unrecognised.map(({ at }) => text[at.line - 1])).toEqual([
    expect.stringContaining('something rare'),
  ]);
  expect(document.events.length).toBeLessThan(22_000);
  expect(document.logs!.lines.reduce((sum, { count }) => sum + count, 0)).toBe(35_001 + MESSAGES.length);
});
