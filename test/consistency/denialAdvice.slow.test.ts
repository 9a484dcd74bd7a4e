/** A law: take away a right or break a login, apply the advice as it is printed, and the cluster fails over again. */
import { expect, test } from 'vitest';
import { parseOutput, runCli } from '../support/cli.ts';
import { writeFiles } from '../support/inputFiles.ts';

const SENTINEL_RIGHTS =
  '&__sentinel__:hello +multi +slaveof +ping +exec +subscribe +config|rewrite +publish +info +client|kill';
const REPLICA_RIGHTS = '+psync +replconf';
const PEER_RIGHTS = '+ping +sentinel|is-master-down-by-addr';
const HOSTS = ['db1', 'db2', 'db3'];
const RULES = ['command-renamed', 'passwords-differ', 'missing-auth-pass', 'master-without-masterauth'];

/** The directives of each node by name, so that a test can set and copy them. */
function clusterWith(server, sentinel) {
  return Object.fromEntries(
    HOSTS.flatMap((host, index) => [
      [`${host}-redis`, { ...server, ...(index > 0 && { replicaof: '10.7.0.1 6379' }) }],
      [`${host}-sentinel`, { ...sentinel }],
    ]),
  );
}

const COMMON = {
  server: { 'protected-mode': 'no', appendonly: 'yes' },
  sentinel: {
    'protected-mode': 'no',
    'sentinel monitor main': '10.7.0.1 6379 2',
    'sentinel down-after-milliseconds main': '2000',
    'sentinel failover-timeout main': '10000',
  },
};

const withUsers = () =>
  clusterWith(
    {
      ...COMMON.server,
      'user default': 'off',
      'user shop': 'on >Secret-shop ~* +@all -@admin',
      'user copy': `on >Secret-copy +ping ${REPLICA_RIGHTS}`,
      'user watch': `on >Secret-watch +client|setname ${SENTINEL_RIGHTS}`,
      masteruser: 'copy',
      masterauth: 'Secret-copy',
    },
    {
      ...COMMON.sentinel,
      'sentinel auth-user main': 'watch',
      'sentinel auth-pass main': 'Secret-watch',
      'user default': 'off',
      'user lookup': 'on >Secret-lookup +sentinel|get-master-addr-by-name',
      'user peer': `on >Secret-peer &* +publish ${PEER_RIGHTS}`,
      'sentinel sentinel-user': 'peer',
      'sentinel sentinel-pass': 'Secret-peer',
    },
  );

const withRequirepass = () =>
  clusterWith(
    { ...COMMON.server, requirepass: 'Secret-all', masterauth: 'Secret-all' },
    { ...COMMON.sentinel, 'sentinel auth-pass main': 'Secret-all', requirepass: 'Secret-peer' },
  );

function folderOf(cluster): string {
  const files = Object.entries(cluster).map(([name, directives]) => [
    `${name.replace('-', '/')}.conf`,
    Object.entries(directives as object)
      .map(([key, value]) => `${key} ${value}\n`)
      .join(''),
  ]);
  return writeFiles(Object.fromEntries(files));
}

function namesIn(text: string): string[] {
  if (text === 'every server') return HOSTS.map((host) => `${host}-redis`);
  if (text === 'every Sentinel') return HOSTS.map((host) => `${host}-sentinel`);
  return text.split(/, | and /);
}

function meantBy(cluster, text: string): string {
  if (text === "the servers' password") return cluster['db1-redis'].requirepass;
  if (text === "the Sentinels' password") return cluster['db1-sentinel'].requirepass;
  const owner = /^(\w+)'s password$/.exec(text)?.[1];
  if (owner === undefined) return text;
  const line = cluster['db1-redis'][`user ${owner}`] ?? cluster['db1-sentinel'][`user ${owner}`];
  return />(\S+)/.exec(line)![1]!;
}

/** What a reader does for each kind of sentence. */
const STEPS: [RegExp, (cluster, ...parts: string[]) => void][] = [
  [
    /^Add these ACL rules to the user (\w+) on ([^:]+): (.+)$/,
    (cluster, user, where, rules) => {
      for (const name of namesIn(where)) {
        const words = cluster[name][`user ${user}`].split(' ');
        expect(words.filter((word) => rules.split(' ').includes(word))).toEqual([]);
        cluster[name][`user ${user}`] += ` ${rules}`;
      }
    },
  ],
  [
    /^Copy (?:the )?(.+) from (\S+) to (.+)$/,
    (cluster, key, from, to) => {
      for (const name of namesIn(to)) cluster[name][key] = cluster[from][key];
    },
  ],
  [
    /^Set (.+) on (.+)$/,
    (cluster, settings, where) => {
      for (const [key, value] of settings.split(' and ').map((each) => each.split(' to ')))
        for (const name of namesIn(where)) cluster[name][key] = meantBy(cluster, value);
    },
  ],
  [
    /^Remove (.+) on (.+)$/,
    (cluster, keys, where) => {
      for (const name of namesIn(where)) for (const key of keys.split(' and ')) delete cluster[name][key];
    },
  ],
  [
    /^Create the user (\w+) on (.+), enabled and with the password sent by (.+)$/,
    (cluster, user, where, sender) => {
      const own = cluster[namesIn(sender)[0]!];
      const peerPassword = where === 'every Sentinel' ? own['sentinel sentinel-pass'] : undefined;
      const password = peerPassword ?? own.masterauth ?? own['sentinel auth-pass main'];
      for (const name of namesIn(where)) cluster[name][`user ${user}`] = `on >${password}`;
    },
  ],
];

function apply(cluster, advice: string): void {
  expect(advice).not.toContain('Secret-');
  for (const sentence of advice.replace(/\.$/, '').split('. ')) {
    const step = STEPS.find(([pattern]) => pattern.test(sentence));
    expect(step, sentence).toBeDefined();
    step![1](cluster, ...step![0].exec(sentence)!.slice(1));
  }
}

const json = async (cluster, ...args: string[]) =>
  parseOutput(await runCli([...args, '.', '--json'], { cwd: folderOf(cluster) }));

async function adviceOn(cluster): Promise<string[]> {
  const { findings } = await json(cluster, 'check');
  return findings.filter(({ rule }) => RULES.includes(rule)).map(({ mend }) => mend);
}

const without = (right: string) => (rules: string) =>
  rules
    .split(' ')
    .filter((each) => each !== right)
    .join(' ');

type Defect = [name: string, base: typeof withUsers, nodes: string, key: string, change: (old) => unknown];

const rightDefects = (user: string, rights: string, places: string[]): Defect[] =>
  rights
    .split(' ')
    .flatMap((right) =>
      places.map((nodes): Defect => [`lacks ${right}`, withUsers, nodes, `user ${user}`, without(right)]),
    );

const loginDefects = (base, key: string, places: string[]): Defect[] =>
  places.flatMap((nodes): Defect[] => [
    ['is missing', base, nodes, key, () => undefined],
    ['differs', base, nodes, key, (old) => old.replace(/Secret-\w+|^\w+$/, 'other')],
  ]);

const SERVERS = ['every server', 'db2-redis and db3-redis', 'db1-redis'];
const SENTINELS = ['every Sentinel', 'db2-sentinel and db3-sentinel'];
const switchedOff = (key: string, nodes: string): Defect => [
  'is off',
  withUsers,
  nodes,
  key,
  (old) => old.replace('on', 'off'),
];

const DEFECTS: Defect[] = [
  ...rightDefects('watch', SENTINEL_RIGHTS, SERVERS.slice(0, 2)),
  ...rightDefects('copy', REPLICA_RIGHTS, SERVERS),
  ...rightDefects('peer', PEER_RIGHTS, SENTINELS),
  ...['user watch', 'user copy', 'masteruser', 'masterauth'].flatMap((key) =>
    loginDefects(withUsers, key, SERVERS),
  ),
  ...['auth-user main', 'auth-pass main', 'sentinel-user', 'sentinel-pass'].flatMap((key) =>
    loginDefects(withUsers, `sentinel ${key}`, SENTINELS),
  ),
  ...loginDefects(withUsers, 'user peer', SENTINELS),
  ...SERVERS.flatMap((nodes) => [switchedOff('user watch', nodes), switchedOff('user copy', nodes)]),
  ...SENTINELS.map((nodes) => switchedOff('user peer', nodes)),
  ...['requirepass', 'masterauth'].flatMap((key) => loginDefects(withRequirepass, key, SERVERS)),
  ...loginDefects(withRequirepass, 'sentinel auth-pass main', SENTINELS),
  ...loginDefects(withRequirepass, 'requirepass', SENTINELS.slice(1)),
];

test.each(
  DEFECTS.map((defect) => [`${defect[3]} ${defect[0]} on ${defect[2]} (${defect[1].name})`, defect] as const),
)('the advice of check removes the defect that %s', async (_, [, base, nodes, key, change]) => {
  const cluster = base();
  for (const name of namesIn(nodes)) {
    cluster[name][key] = change(cluster[name][key]);
    if (cluster[name][key] === undefined) delete cluster[name][key];
  }
  const advice = new Set(await adviceOn(cluster));
  expect(advice.size).toBeGreaterThan(0);
  for (const each of advice) apply(cluster, each);
  expect(await adviceOn(cluster)).toEqual([]);
  const { out } = await runCli(['run', '.'], { cwd: folderOf(cluster) });
  expect(out).toMatch(
    /^(?:PASS {2})?Failover in .*\n[\s\S]*with 2 replicas in sync\. Another crash would stop writes for/,
  );
});

test.each([
  ['user watch', without('+slaveof')],
  ['user watch', without('&__sentinel__:hello')],
  ['user copy', without('+psync')],
  ['user watch', (rules) => rules.replace('Secret-watch', 'other')],
  ['user copy', (rules) => rules.replace('on', 'off')],
])('run gives the advice of check on a defect in %s (%#)', async (key, change) => {
  const cluster = withUsers();
  for (const name of namesIn('every server')) cluster[name][key] = change(cluster[name][key]);
  const [advice] = await adviceOn(cluster);
  const { out } = await runCli(['run', '.'], { cwd: folderOf(cluster) });
  expect(out.replaceAll(/\s+/g, ' ')).toContain(`Fix ${advice!.replace(/\.$/, '')}`);
});

test('a right that a command takes away is not told as a change of passwords', async () => {
  const faults = ['db2-redis', 'db3-redis'].flatMap((node) => [
    '--fault',
    `command ${node} ACL SETUSER watch -slaveof`,
  ]);
  const cluster = withUsers();
  for (const name of namesIn('every server')) cluster[name]['user ops'] = 'on >Secret-ops ~* &* +@all';
  const { out } = await runCli(['run', '.', ...faults, '--fault', 'crash @master at 5s'], {
    cwd: folderOf(cluster),
  });
  expect(out).toMatch(/Fix +Leave out ACL SETUSER at/);
});
