import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { viewFacts } from '../../../../src/addons/incidents/analysis/diagnosis/viewFacts.ts';
import { looksLikeReplies, separateReplies } from '../../../../src/addons/incidents/replies/pastedReplies.ts';
import { replyFacts } from '../../../../src/explain/replies/diagnosis/replyFacts.ts';
import { stateFindings } from '../../../../src/explain/replies/liveState/stateFindings.ts';
import { hasProgram } from '../../../support/programs.ts';
import {
  type RealCluster,
  startCluster,
  startNode,
  stopAllNodes,
  until,
} from '../../../support/realNodes.ts';

const read = (text) => separateReplies([{ path: 'paste.txt', text }]);
const nodesIn = (text) => read(text).state.nodes;
const LOG_LINE = '1:X 23 Nov 2026 21:10:02.300 # +sdown master orders 10.0.0.1 6379';

const FORMS = [
  '--no-raw',
  '--raw',
  '--csv',
  '--json',
  '-2 --json',
  '--quoted-json',
  '-3 --no-raw',
  '-3 --raw',
  '-3 --csv',
];
const PASTES = {
  plain: (text) => text,
  CRLF: (text) => text.replaceAll(/\r?\n/g, '\r\n'),
  quoted: (text) => `> ${text.replaceAll('\n', '\n> ')}`,
  fenced: (text) => `It says:\n\n\`\`\`\n${text}\`\`\`\nThe master is fine, I think.\n`,
  'double-spaced': (text) => text.replaceAll('\n', '\n\n'),
  'between logs': (text) => `${LOG_LINE}\n${text}${LOG_LINE}\n`,
};

describe.skipIf(!hasProgram('redis-server', '7.0.15'))('the output of a real redis-cli', () => {
  let cluster: RealCluster;
  beforeAll(async () => {
    cluster = await startCluster();
  }, 120_000);
  afterAll(stopAllNodes);

  test.each(FORMS)('%s', (form) => {
    const { master, replicas, sentinels } = cluster;
    const ask = (node, commands) =>
      commands.map((command) => [command, node.cli(...`${form} ${command}`.split(' '))]);
    const commands = [
      'sentinel masters',
      'SENTINEL REPLICAS orders',
      'sentinel sentinels orders',
      'sentinel ckquorum orders',
      'info',
    ];
    const sessions = [
      ask(sentinels[0], commands),
      ask(master, ['role']),
      ask(replicas[0], ['role']),
      ask(replicas[1], ['info']),
    ];
    const prompts = [
      () => '',
      (command, host) => `10.0.0.${host}:6379> ${command}\n`,
      (command, host) => `$ redis-cli -h 10.0.0.${host} ${form} ${command}\n`,
    ];
    const portsOf = (entries) => entries.map(({ port }) => Number(port)).sort();
    for (const [name, paste] of Object.entries(PASTES))
      for (const prompt of prompts) {
        const text = sessions
          .flatMap((each, host) => each.map(([command, reply]) => prompt(command, host) + reply))
          .join('');
        const { state, logs } = read(paste(text));
        const [sentinel, first, ...others] = state.nodes;
        expect(logs.length, name).toBe(name === 'between logs' ? 1 : 0);
        expect(sentinel.masters, name).toMatchObject([
          {
            name: 'orders',
            isCutOff: false,
            master: { port: `${master.port}`, quorum: '2', flags: 'master' },
            quorumCheck: expect.stringMatching(/^OK 3 .*reached$/),
          },
        ]);
        expect(portsOf(sentinel.masters[0].replicas)).toEqual(portsOf(replicas));
        expect(portsOf(sentinel.masters[0].sentinels)).toEqual(portsOf(sentinels.slice(1)));
        expect(first.info).toMatchObject({ role: 'master', slave1: expect.stringContaining('ip=127.0.0.1') });
        // Without prompts, the ROLE and the INFO of the two replicas could be those of one.
        expect(others.length).toBe(prompt === prompts[0] ? 1 : 2);
        for (const { info } of others)
          expect(info).toMatchObject({
            role: 'slave',
            master_port: `${master.port}`,
            master_link_status: 'up',
          });
        expect(stateFindings(state)).toEqual([]);
      }
    const [{ errors }] = nodesIn(sentinels[0].cli(...form.split(' '), 'sentinel', 'master', 'other'));
    expect(errors).toEqual([{ command: '', text: 'ERR No such master with that name' }]);
  });

  test('a healthy reply that is cut off anywhere shows no problem', () => {
    for (const form of ['--no-raw', '--raw', '--json'])
      for (const command of ['master', 'replicas', 'sentinels']) {
        const text = cluster.sentinels[0].cli(form, 'sentinel', command, 'orders');
        for (let at = 0; at < text.length; at += 7)
          for (const part of [text.slice(0, at), text.slice(at)]) {
            const { state } = read(part);
            const findings = state === null ? [] : stateFindings(state);
            expect(
              findings.filter(({ severity }) => severity !== 'note'),
              part,
            ).toEqual([]);
          }
      }
  });

  test('a Sentinel without the password of its master', async () => {
    const master = await startNode('requirepass correct-horse-7');
    const { cli } = await startNode(
      `sentinel monitor orders 127.0.0.1 ${master.port} 2\nsentinel down-after-milliseconds orders 1000`,
    );
    const causes = () =>
      stateFindings(read(cli('sentinel', 'master', 'orders')).state).flatMap((each) => each.causes ?? []);
    await until(
      () => cli('sentinel', 'master', 'orders').includes('s_down') && causes().includes('sentinel-password'),
    );
    expect(causes().slice(0, 2)).toEqual(['sentinel-password', 'protected-mode']);
  }, 120_000);
});

test.each([
  [
    'raw, without the empty line of runid',
    'name\nm\nip\n10.0.0.1\nport\n6379\nrunid\nflags\ns_down,master\n',
  ],
  [
    'on one line',
    '1) "name" 2) "m" 3) "ip" 4) "10.0.0.1" 5) "port" 6) "6379" 7) "runid" 8) "" 9) "flags" 10) "s_down,master"',
  ],
  [
    'as a Markdown list',
    '1. “name”\n2. “m”\n3. “ip”\n4. “10.0.0.1”\n5. “runid”\n6. “”\n7. “flags”\n8. “s_down,master”',
  ],
  ['through xargs', 'name m ip 10.0.0.1 port 6379 runid flags s_down,master'],
  [
    'through telnet',
    '*8\n$4\nname\n$1\nm\n$2\nip\n$8\n10.0.0.1\n$5\nrunid\n$0\n\n$5\nflags\n$13\ns_down,master\n',
  ],
  [
    'through jq',
    '[\n  {\n    "name": "m",\n    "ip": "10.0.0.1",\n    "runid": "",\n    "flags": "s_down,master"\n  }\n]',
  ],
  [
    'from redis-py',
    "{'name': 'm', 'ip': '10.0.0.1', 'port': 6379, 'runid': '', 'flags': 's_down,master', 'is_master': True}",
  ],
  [
    'from pprint',
    "Out[2]:\n{'m': {'flags': 's_down,master',\n  'ip': '10.0.0.1',\n  'is_master': True,\n  'name': 'm',\n  'port': 6379,\n  'runid': ''}}",
  ],
  [
    'from Node.js',
    "[\n  {\n    name: 'm',\n    ip: '10.0.0.1',\n    runid: '',\n    flags: 's_down,master',\n    'link-refcount': '1'\n  }\n]",
  ],
  ['from Ruby', '=> {"name"=>"m", "ip"=>"10.0.0.1", "runid"=>"", "flags"=>"s_down,master"}'],
  ['in the words of Valkey', 'name\nm\nip\n10.0.0.1\nrunid\n\nflags\ns_down,primary\n'],
])('an entry %s', (_, text) => {
  expect(nodesIn(text)[0].masters).toMatchObject([
    { master: { name: 'm', ip: '10.0.0.1', runid: '', flags: 's_down,master' } },
  ]);
});

test.each([
  'port 6379\nsentinel monitor m 10.0.0.1 6379 2\nrequirepass abc\n',
  'name: app\nservices:\n  redis:\n    command: redis-cli ping\n',
  'The master\nmaster\nslave\nname\nflags are odd\n',
  'sentinel:\n  name: "m"\n  port: 26379\n  quorum: 2\n',
  '{"name":"app","port":80,"quorum":2}',
  LOG_LINE,
])('other text is no reply: %j', (text) => {
  expect(looksLikeReplies(text)).toBe(false);
});

test('a repeated command, another pod or a heading begins another node', () => {
  const reply = 'role:master\nconnected_slaves:0\n';
  const text = `127.0.0.1:6379> info\n${reply}127.0.0.1:6379> info\n${reply}$ kubectl exec -n db redis-1 -- redis-cli info\n${reply}On node-2:\n${reply}`;
  expect(nodesIn(text).map(({ name }) => name)).toEqual([
    '127.0.0.1:6379 (paste.txt:2)',
    '127.0.0.1:6379 (paste.txt:5)',
    'redis-1',
    'node-2',
  ]);
});

test('too many replies are refused with their position', () => {
  expect(() => read('role:master\n'.repeat(3000))).toThrow(/paste.txt:2001.*more than 2,000 replies/);
});

test('a Sentinel that was asked twice counts once', () => {
  const reply = ([host, flags]) =>
    `$ redis-cli -h ${host} -p 26379 SENTINEL MASTER m\nname\nm\nip\n10.0.0.1\nport\n6379\nflags\n${flags}\nlast-ok-ping-reply\n100\ndown-after-milliseconds\n5000\nquorum\n2\n`;
  const asked = [
    ['10.0.1.1', 'master,s_down'],
    ['10.0.1.2', 'master,s_down'],
    ['10.0.1.1', 'master,s_down'],
  ];
  const { state } = read(asked.map(reply).join(''));
  expect(state.nodes).toHaveLength(3);
  expect(viewFacts(replyFacts(state).memberEntries)[0].text).toContain('2 of 2 Sentinels');
});
