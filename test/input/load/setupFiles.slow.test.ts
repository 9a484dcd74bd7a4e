// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these are templates
import { appendFileSync, cpSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { checkDeployment, unprovenFindingsOf } from '../../../src/analysis/check/findings.ts';
import { loadLintContext } from '../../../src/analysis/check/loadLintContext.ts';
import { loadDeployment } from '../../../src/input/load/loadDeployment.ts';
import { prepare } from '../../../src/input/load/prepare.ts';
import { runCli } from '../../support/cli.ts';
import { diagnosticsOf, writeFiles } from '../../support/inputFiles.ts';

const MONITOR = 'sentinel monitor m 10.0.0.1 6379 2\n';

function hosts({
  server = 'protected-mode no\n',
  replica = 'replicaof 10.0.0.1 6379\n',
  sentinel = '',
} = {}) {
  return Object.fromEntries(
    [1, 2, 3].flatMap((n) => [
      [`h${n}/redis.conf`, `bind 10.0.0.${n}\n${server}${n > 1 ? replica : ''}`],
      [`h${n}/sentinel.conf`, MONITOR + sentinel],
    ]),
  );
}

const rulesOf = (files) =>
  unprovenFindingsOf(loadLintContext(writeFiles(files), {})).map(({ rule, allowId }) => allowId ?? rule.id);
const findingsOf = (files) => checkDeployment(loadLintContext(writeFiles(files), {}), () => false).findings;

test.each([
  ['salt/sentinel.conf.jinja', 'sentinel monitor m {{ master }} 6379 2\n', /Jinja/],
  ['hosts/a/gitlab.rb', "roles ['redis_sentinel_role']\n", /gitlab\.rb/],
  ['install.sh', 'echo "sentinel monitor m $1 6379 2" > /etc/sentinel.conf\n', /script/],
  ['files/watch.tftpl', 'sentinel monitor m ${first} 6379 2\n', /Terraform/],
  [
    'a.yaml',
    'apiVersion: databases.spotahome.com/v1\nkind: RedisFailover\nmetadata: { name: a }\n',
    /operator/,
  ],
])('the refusal of %s names it, and a way to test this cluster', (name, text, message) => {
  const folder = writeFiles({ [name]: text });
  const file = join(folder, name);
  const hint = expect.stringMatching(/^(?!.*example:).*snapshot/);
  for (const path of [folder, file])
    expect(diagnosticsOf(() => prepare(path))).toMatchObject([
      { at: { file }, message: expect.stringMatching(message), hint },
    ]);
});

test.each(['${hz}', '$HZ', '{{ hz }}', '<%= @hz %>', '__HZ__', '@HZ@', '%HZ%', '<hz>'])(
  'the placeholder %s is not blamed on Redis',
  (placeholder) => {
    const [{ message, at }] = diagnosticsOf(() => rulesOf(hosts({ server: `hz ${placeholder}\n` })));
    expect([message, at.line]).toEqual([expect.stringContaining('template'), 2]);
  },
);

test('a wrong value stays a finding, also beside a password that looks like a placeholder', () => {
  expect(rulesOf(hosts({ server: 'requirepass ${x}\nhz many\n' }))).toContain('bad-directive');
});

describe.each([
  ['haproxy.cfg', 'listen a\n  server one HOST:6379 check\n', 'proxy'],
  ['lb/nutcracker.yml', 'a:\n  redis: true\n  servers: [HOST:6379:1]\n', 'proxy'],
  ['watch.sh', 'redis-cli -p 26379 sentinel monitor b HOST 6379 1\n', 'setup-file'],
])('the unread file %s', (name, text, item) => {
  test.each([
    ['10.0.0.1', [item]],
    ['10.9.9.9', []],
  ])('is named, and with the server %s leaves %j unchecked', (host, items) => {
    const { notes } = loadDeployment(writeFiles({ ...hosts(), [name]: text.replace('HOST', host) }));
    expect(notes.flatMap(({ notChecked }) => notChecked ?? [])).toEqual(items);
    expect(notes.map(({ message }) => message).join()).toContain(name.split('/').at(-1));
  });
});

test('a script that may add the replicas refutes their absence', () => {
  const files = hosts({ replica: '' });
  expect(rulesOf({ ...files, 'other.sh': 'redis-cli replicaof 10.9.9.9 6379\n' })).toContain('no-replica');
  const rules = rulesOf({ ...files, 'join.sh': 'redis-cli -h "$1" replicaof "$2" 6379\n' });
  expect(rules).toContain('not-checked/setup-file');
  expect(rules).not.toContain('no-replica');
});

test('run, test and survive claim no failure that such a script may refute', async () => {
  const sentinel = 'sentinel down-after-milliseconds m 1000\nsentinel failover-timeout m 3000\n';
  const files = Object.entries(hosts({ sentinel })).slice(0, 2);
  const cwd = writeFiles({ ...Object.fromEntries(files), 'join.sh': 'redis-cli replicaof "$1" 6379\n' });
  for (const command of ['run', 'test', 'survive']) {
    const { status, out } = await runCli([command, '.', '--runs', '1'], { cwd });
    expect([status, out]).toEqual([1, expect.stringMatching(/^INCONCLUSIVE .*join\.sh/s)]);
  }
});

describe.each([
  [
    'Compose',
    (image, name, port) => ({
      'compose.yaml': { services: { kv: { image, environment: { [name]: 'a' }, ports: [port] } } },
    }),
  ],
  [
    'manifests',
    (image, name, containerPort) => ({
      'kv.json': {
        apiVersion: 'apps/v1',
        kind: 'Deployment',
        metadata: { name: 'kv' },
        spec: {
          selector: { matchLabels: { app: 'kv' } },
          template: {
            metadata: { labels: { app: 'kv' } },
            spec: {
              containers: [{ name: 'kv', image, env: [{ name, value: 'a' }], ports: [{ containerPort }] }],
            },
          },
        },
      },
    }),
  ],
])('an image in %s', (_, filesOf) => {
  test.each([
    ['redis:7.2', 'SENTINEL_QUORUM', 26379, 'no-sentinel'],
    ['images.test/redis:7.2', 'TZ', 6379, 'no-sentinel'],
    ['images.test/redis:7.2', 'SENTINEL_QUORUM', 6379, 'not-checked/image'],
    ['images.test/redis:7.2', 'TZ', 26379, 'not-checked/image'],
  ])('%s with %s and port %d gets %s', (image, variable, port, rule) => {
    const [[name, content]] = Object.entries(filesOf(image, variable, port));
    const rules = rulesOf({ [name]: JSON.stringify(content) });
    expect(rules.filter((id) => ['no-sentinel', 'not-checked/image'].includes(id))).toEqual([rule]);
  });
});

test('a hostname that Redis 6.0 would resolve is an error only for the assumed version', () => {
  const [{ rule, message }] = findingsOf({
    ...hosts(),
    'h2/sentinel.conf': 'sentinel monitor m h1 6379 2\n',
  });
  expect([rule.id, message]).toEqual(['hostname-not-resolved', expect.stringContaining('server=redis:6.0')]);
});

function podsWith({ hook = 'true', job = 'true' }) {
  const object = (apiVersion, kind, name, rest) =>
    JSON.stringify({ apiVersion, kind, metadata: { name }, ...rest });
  const labels = { app: 'kv' };
  const lifecycle = { postStart: { exec: { command: ['sh', '-c', hook] } } };
  const server = { name: 'kv', image: 'redis:7.2', lifecycle };
  const client = { name: 'join', image: 'redis:7.2', command: job.split(' ') };
  const watch = `echo "sentinel monitor m $(hostname -i) 6379 1" >/data/s.conf; redis-sentinel /data/s.conf`;
  const sentinels = hook.includes('sentinel')
    ? []
    : [{ name: 's', image: 'redis:7.2', command: ['sh', '-c', watch] }];
  return {
    'kv.json': object('apps/v1', 'Deployment', 'kv', {
      spec: {
        selector: { matchLabels: labels },
        template: { metadata: { labels }, spec: { containers: [server, ...sentinels] } },
      },
    }),
    'job.json': object('batch/v1', 'Job', 'join', { spec: { template: { spec: { containers: [client] } } } }),
    'scripts.json': object('v1', 'ConfigMap', 'scripts', {
      data: { 'join.sh': 'redis-cli replicaof kv 6379' },
    }),
  };
}

test.each([
  [{ hook: 'echo sentinel' }, 'no-sentinel,no-replica'],
  [{ hook: 'redis-sentinel /data/s.conf &' }, 'not-checked/postStart'],
  [{}, 'no-replica'],
  [{ hook: 'redis-cli replicaof kv 6379' }, 'not-checked/postStart'],
  [{ hook: '/scripts/join.sh' }, 'not-checked/postStart'],
  [{ job: 'redis-cli -h other replicaof kv 6379' }, 'not-checked/Job'],
])('pods with %j get %s', (commands, rule) => {
  const rules = rulesOf(podsWith(commands));
  expect(rules.filter((id) => /^no-(?:sentinel|replica)$|postStart|Job/.test(id)).join()).toBe(rule);
});

test.each(['.', 'plays/redis.yml'])(
  'a proxy that Ansible sets up is not checked, for the target %s',
  (target) => {
    const folder = writeFiles({
      'plays/redis.yml': '- import_playbook: ../site.yml\n',
      'roles/redis/templates/haproxy.cfg.j2': 'listen a\n  server one {{ redis_master }}:{{ redis_port }}\n',
    });
    cpSync('examples/ansible', folder, { recursive: true });
    appendFileSync(
      join(folder, 'roles/redis/tasks/main.yml'),
      '- template: src=haproxy.cfg.j2 dest=/etc/haproxy/haproxy.cfg\n',
    );
    const { notes } = loadDeployment(join(folder, target));
    expect(notes.flatMap(({ notChecked }) => notChecked ?? [])).toEqual(['proxy']);
  },
);

test('only a finding that another version lacks says that it assumes one', () => {
  const marked = findingsOf(hosts({ server: '' })).filter(({ message }) =>
    message.includes('assumes Redis 7.0'),
  );
  expect(marked.map(({ rule }) => rule.id)).toEqual(['replica-unusable']);
});

test.each([
  [{ sentinel: 'sentinel failover-timeout m 400\n' }, 'failover-timeout'],
  [{ sentinel: 'sentinel down-after-milliseconds m 90000\n' }, 'slow-detection'],
  [
    {
      server: 'requirepass Tulip1971\nsave ""\n',
      replica: 'replicaof 10.0.0.1 6379\nmasterauth Tulip1971\n',
      sentinel: 'sentinel auth-pass m Tulip1971\n',
    },
    'master-without-masterauth',
  ],
])('with %j, %s comes before the error that most deployments have', async (lines, id) => {
  const { out } = await runCli(['check', '.'], { cwd: writeFiles(hosts(lines)) });
  const ids = [...out.matchAll(/ {2}(?:error|warning) {2}(\S+)/g)].map(([, rule]) => rule);
  expect(ids.slice(0, 2)).toEqual([id, 'data-loss-on-restart']);
});
