// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these are templates
import { appendFileSync, cpSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { loadDeployment } from '../../src/load/loadDeployment.ts';
import { prepare } from '../../src/load/prepare.ts';
import { UNSUPPORTED_RULE } from '../../src/util/parsing/problems.ts';
import { unprovenFindingsOf } from '../../src/verdict/check/findings.ts';
import { loadLintContext } from '../../src/verdict/check/loadLintContext.ts';
import { runCli } from '../support/cli.ts';
import { diagnosticsOf, writeFiles } from '../support/inputFiles.ts';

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

test.each(['${hz}', '$HZ', '{{ hz }}', '<%= @hz %>', '__HZ__', '@HZ@', '%HZ%', '<hz>', '{hz}'])(
  'the placeholder %s is not blamed on Redis',
  (placeholder) => {
    const [{ message, at }] = diagnosticsOf(() => rulesOf(hosts({ server: `hz ${placeholder}\n` })));
    expect([message, at.line]).toEqual([expect.stringContaining('template'), 2]);
  },
);

test('a name in capitals is a placeholder for the host of a master', () => {
  const files = { ...hosts(), 'h2/sentinel.conf': 'sentinel monitor m FIRST_HOST 6379 2\n' };
  expect(diagnosticsOf(() => prepare(writeFiles(files)))).toMatchObject([{ rule: UNSUPPORTED_RULE }]);
});

test('so is any word in capitals that a script replaces', () => {
  const files = hosts({ server: 'hz TICKS\n' });
  expect(rulesOf(files)).toContain('bad-directive');
  expect(rulesOf({ ...files, 'up.sh': 'sed -i s/MAX_TICKS/10/ */redis.conf\n' })).toContain('bad-directive');
  const folder = writeFiles({ ...files, 'up.sh': 'sed -i s/TICKS/10/ */redis.conf\n' });
  expect(diagnosticsOf(() => prepare(folder))[0]).toMatchObject({ rule: UNSUPPORTED_RULE });
});

test('a wrong value stays a finding, also beside a password that looks like a placeholder', () => {
  expect(rulesOf(hosts({ server: 'requirepass ${x}\nhz many\n' }))).toContain('bad-directive');
});

describe('a placeholder in a file that a container mounts', () => {
  const project = (line, more = {}, start = 'cp /s.conf /tmp/s.conf') => ({
    'compose.yaml': JSON.stringify({
      services: {
        kv: { image: 'redis:7.2' },
        watch: {
          image: 'redis:7.2',
          volumes: ['./s.conf:/s.conf'],
          command: ['sh', '-c', `${start}; redis-sentinel /tmp/s.conf`],
        },
      },
    }),
    's.conf': `${line}\n`,
    ...more,
  });
  const withQuorum = (quorum) => `sentinel resolve-hostnames yes\nsentinel monitor m kv 6379 ${quorum}`;
  const LIMIT = 'not-checked/placeholder';
  const BY_ADDRESS = 'sentinel monitor m KV_ADDRESS 6379 1';

  test.each([
    [withQuorum('{{ votes }}'), {}, LIMIT],
    [withQuorum('${VOTES}'), { 'up.sh': 'envsubst < s.conf | sponge s.conf\n' }, LIMIT],
    [withQuorum('${VOTES}'), { 'README.md': 'sed s/VOTES/1/\n' }, 'bad-directive'],
    [`${withQuorum('{{ votes }}')}\nport many`, {}, 'bad-directive'],
    [BY_ADDRESS, { Makefile: 'up:\n\tsed -i s/KV_ADDRESS/$(IP)/ *.conf\n' }, LIMIT],
    [withQuorum('{votes}'), { 'up.sh': 'sed -i s/{votes}/1/ s.conf\n' }, LIMIT],
    [BY_ADDRESS, { 'up.sh': 'envsubst < s.conf | sponge s.conf\n' }, 'hostname-not-resolved'],
    [BY_ADDRESS, {}, 'hostname-not-resolved'],
  ])('%j beside %j gets %s', (line, more, rule) => {
    const rules = rulesOf(project(line, more)).filter((id) => /placeholder|directive|hostname-not/.test(id));
    expect([...new Set(rules)]).toEqual([rule]);
  });

  test("is the user's error if the container's own script misses it", () => {
    const files = project(withQuorum('__VOTES__'), {}, 'sed s/_VOTES_/1/ /s.conf > /tmp/s.conf');
    expect(rulesOf(files)).toContain('bad-directive');
  });

  test('is a limit for a simulation, and so is a Compose file that is a template', () => {
    const template = { 'compose.yaml': 'services:\n  kv:\n    image: {{ image }}\n' };
    for (const files of [project(withQuorum('{{ votes }}')), template])
      expect(diagnosticsOf(() => prepare(writeFiles(files)))).toMatchObject([{ rule: UNSUPPORTED_RULE }]);
  });
});

test.each([
  [
    { 'h1/sentinel.conf': 'port 26379\n', 'join.py': 'watch.sentinel_monitor("m", ip, 6379, 2)\n' },
    'master-not-found',
  ],
  [{ 'third.sh': 'systemctl enable redis-sentinel\n' }, 'no-sentinel'],
])('Sentinel may be set up by %j, which refutes %s', (more, rule) => {
  const files = { 'h1/redis.conf': 'port 6379\n', ...more };
  expect(rulesOf(Object.fromEntries(Object.entries(files).slice(0, -1)))).toContain(rule);
  expect(rulesOf(files)).toContain('not-checked/setup-file');
  expect(rulesOf(files)).not.toContain(rule);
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
