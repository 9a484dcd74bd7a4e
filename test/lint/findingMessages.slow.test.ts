/** Tests the messages, fixes and edge cases of findings that the table in rules.yaml does not cover. */
import { expect, test } from 'vitest';
import type { LintFinding } from '../../src/lint/runRules.ts';
import { checkDeployment } from '../../src/verdict/check/findings.ts';
import { loadLintContext } from '../../src/verdict/check/loadLintContext.ts';
import { writeFiles } from '../support/inputFiles.ts';

function findingFor(files: Readonly<Record<string, string>>, rule: string): LintFinding | undefined {
  const isWanted = (finding) => finding.rule.id === rule;
  return checkDeployment(loadLintContext(writeFiles(files), {}), isWanted).findings.find(isWanted);
}

const SENTINEL = 'sentinel monitor m 10.0.0.1 6379 1\n';

test('tls-one-sided: a Sentinel without TLS marks a healthy TLS-only master as down', () => {
  const tls = 'port 0\ntls-port 6379\n';
  const files = {
    'master.conf': tls,
    'replica.conf': `${tls}replicaof 10.0.0.1 6379\ntls-replication yes\n`,
    'sentinel.conf': SENTINEL,
  };
  expect(findingFor(files, 'tls-one-sided')).toMatchObject({
    severity: 'error',
    message: expect.stringContaining('sentinel lacks tls-replication yes, so sentinel cannot monitor master'),
  });
});

test('tls-one-sided: a TLS-only Sentinel marks a master without TLS as down', () => {
  const sentinel = `${SENTINEL}port 0\ntls-port 26379\ntls-replication yes\n`;
  const files = {
    'master.conf': 'port 6379\n',
    'replica.conf': 'replicaof 10.0.0.1 6379\n',
    'sentinel.conf': sentinel,
  };
  const { message } = findingFor(files, 'tls-one-sided')!;
  expect(message).toMatch(
    /^sentinel connects with TLS, but master does not use it on port 6379, so sentinel cannot monitor master/,
  );
});

test('Sentinels that announce 0.0.0.0 each reach themselves and may fail over alone', () => {
  const service = (n: number) =>
    `  s${n}: { image: "bitnami/redis-sentinel:7.4", environment: { REDIS_MASTER_HOST: r1, REDIS_SENTINEL_ANNOUNCE_IP: 0.0.0.0 } }\n`;
  const files = { 'compose.yaml': `services:\n  r1: { image: redis }\n${[1, 2, 3].map(service).join('')}` };
  expect(findingFor(files, 'sentinels-announce-wrong-address')!.message).toMatch(
    /^s1, s2 and s3 announce 0\.0\.0\.0\. .* may fail over alone\.$/,
  );
});

test('Sentinels that all announce the host port of the first one depend on that Sentinel', () => {
  const files = (host: string) => {
    const conf = (n: number) => ({
      [`s${n}.conf`]: `sentinel resolve-hostnames yes\nsentinel monitor m r1 6379 2\nsentinel announce-ip ${host}\nsentinel announce-port 26379\n`,
    });
    const service = (n: number) =>
      `  s${n}: { image: "redis:7.2", command: redis-sentinel /s${n}.conf, volumes: ["./s${n}.conf:/s${n}.conf"], ports: ["${26378 + n}:26379"] }\n`;
    return {
      'compose.yaml': `services:\n  r1: { image: "redis:7.2" }\n${[1, 2, 3].map(service).join('')}`,
      ...conf(1),
      ...conf(2),
      ...conf(3),
    };
  };
  expect(findingFor(files('192.168.7.20'), 'sentinels-announce-wrong-address')!.message).toBe(
    's1, s2 and s3 announce the same address, which reaches only s1. No failover happens while that Sentinel is down.',
  );
});

test('command-renamed: the fix maps a renamed command and notes that a disabled one has no name', () => {
  const renamed = 'rename-command CONFIG ""\nrename-command SLAVEOF follow\n';
  const files = {
    'master.conf': renamed,
    'replica.conf': `${renamed}replicaof 10.0.0.1 6379\n`,
    'sentinel.conf': SENTINEL,
  };
  const { fix } = findingFor(files, 'command-renamed')!;
  expect(fix).toContain('sentinel rename-command m SLAVEOF ******');
  expect(fix).toContain('Enable CONFIG on every server');
});

test('open-to-network: plain config files are reported if protected mode is off and there is no password', () => {
  const files = (more: string) => ({
    'master.conf': `protected-mode no\n${more}`,
    'replica.conf': `replicaof 10.0.0.1 6379\n${more}`,
    'sentinel.conf': SENTINEL,
  });
  expect(findingFor(files(''), 'open-to-network')!.message).toContain('master is open to the network');
  expect(findingFor(files('bind 127.0.0.1\n'), 'open-to-network')).toBeUndefined();
});

const project = (variables: string) => ({
  'compose.yaml': `services:
  master: { image: "redis:7.2"${variables} }
  replica: { image: "redis:7.2", command: redis-server --replicaof master 6379 }
  s1: &s
    image: redis:7.2
    command: sh -c "echo 'sentinel resolve-hostnames yes' > /s.conf; echo 'sentinel monitor m master 6379 2' >> /s.conf; redis-sentinel /s.conf"
  s2: *s
  app: { image: "shop:1", environment: { REDIS_HOST: master, REDIS_SENTINELS: "s1:26379" } }
`,
});

test('client-not-following: names the only Sentinel of an application that is given the master and one of two Sentinels', () => {
  expect(findingFor(project(''), 'client-not-following')!.message).toContain(
    'app knows only one Sentinel, s1:26379',
  );
});

test('client-not-following: Sentinels in the config file of an application count as known', () => {
  const { 'compose.yaml': text } = project('');
  const withMountedConfig = (file: string) => ({
    'compose.yaml': text.replace('image: "shop:1"', 'image: "shop:1", volumes: ["./shop.cfg:/etc/shop.cfg"]'),
    'shop.cfg': file,
  });
  const broker = 'broker = sentinel://s1:26379/0;sentinel://s2:26379/0\n';
  expect(findingFor(withMountedConfig(broker), 'client-not-following')).toBeUndefined();
  expect(findingFor(withMountedConfig(`# ${broker}`), 'client-not-following')).toBeDefined();
  const built = {
    'compose.yaml': text.replace('image: "shop:1"', 'build: shop'),
    'shop/Dockerfile': 'FROM node:22\nCOPY config.ini /app/\n',
    'shop/config.ini': broker,
  };
  expect(findingFor(built, 'client-not-following')).toBeUndefined();
});

test('client-not-following: Sentinels in a Spring profile count only if the profile is active', () => {
  const shop = (profiles: string) => ({
    'compose.yaml': project('')['compose.yaml'].replace(
      'image: "shop:1", environment: { REDIS_HOST: master, REDIS_SENTINELS: "s1:26379" }',
      `build: shop, environment: { REDIS_HOST: master, SPRING_PROFILES_ACTIVE: "${profiles}" }`,
    ),
    'shop/Dockerfile': 'FROM eclipse-temurin:21\nCOPY --from=build /shop.jar /\n',
    'shop/src/main/resources/application-ha.yml': 'spring.data.redis.sentinel.nodes: s1:26379,s2:26379\n',
  });
  expect(findingFor(shop('db,ha'), 'client-not-following')).toBeUndefined();
  expect(findingFor(shop('db'), 'client-not-following')!.message).toContain(
    'app connects directly to master',
  );
});

test('client-not-following: ignores a variable that Python code using Sentinel never reads', () => {
  const files = (code: string) => ({
    'compose.yaml': project('')['compose.yaml'].replace(
      'image: "shop:1", environment: { REDIS_HOST: master, REDIS_SENTINELS: "s1:26379" }',
      'build: shop, environment: { REDIS_HOST: master }',
    ),
    'shop/Dockerfile': 'FROM python:3.12\nCOPY . .\n',
    'shop/shop.py': `import os\n${code}`,
  });
  const sentinelCode = 'Sentinel([("s1", 26379), ("s2", 26379)])\n';
  expect(findingFor(files(sentinelCode), 'client-not-following')).toBeUndefined();
  const codeUsingVariable = `${sentinelCode}Redis(os.environ["REDIS_HOST"])\n`;
  expect(findingFor(files(codeUsingVariable), 'client-not-following')!.message).toContain(
    'app connects directly to master',
  );
});

test('a line truncated by an empty variable causes no findings about the missing value', () => {
  const files = (command: string) => ({
    'compose.yaml': `services:
  master: { image: "redis:7.2", command: [redis-server, --protected-mode yes, "--requirepass \${PASSWORD}"], ports: ["6379:6379"] }
  replica: { image: "redis:7.2", command: [redis-server, "${command}"] }
`,
  });
  const rules = (command: string) =>
    checkDeployment(loadLintContext(writeFiles(files(command)), {})).findings.map(({ rule }) => rule.id);
  const truncated = rules(`--replicaof \${MASTER} 6379`);
  expect(truncated).toContain('bad-directive');
  expect(truncated).not.toContain('no-replica');
  expect(truncated).not.toContain('replica-unusable');
  expect(rules('--appendonly yes')).not.toContain('replica-unusable');
});

test('client-not-following: two applications pinned to the same server share one finding', () => {
  const text = project('')['compose.yaml'].replace(', REDIS_SENTINELS: "s1:26379"', '');
  const files = {
    'compose.yaml': `${text}  jobs: { image: "shop:1", environment: { REDIS_HOST: master } }\n`,
  };
  const { findings } = checkDeployment(loadLintContext(writeFiles(files), {}));
  const matching = findings.filter(({ rule }) => rule.id === 'client-not-following');
  expect(matching.map(({ message }) => message)).toEqual([
    'app and jobs connect directly to master. After a failover, they keep using that server instead of the new master.',
  ]);
});

test('folder-not-writable: a new volume at /data is writable even with another working folder', () => {
  const server = (more: string) =>
    `{ build: own, volumes: ["${more}:/data"], command: [redis-server, redis.conf] }`;
  const files = {
    'compose.yaml': `services: { r1: ${server('one')}, r2: ${server('two')} }\nvolumes: { one: , two: }\n`,
    'own/Dockerfile': 'FROM redis:7.2\nWORKDIR /own\nCOPY redis.conf ./\n',
    'own/redis.conf': 'dir /data\nappendonly yes\n',
  };
  expect(findingFor(files, 'folder-not-writable')).toBeUndefined();
});

test('setting-without-effect: an unused harmless variable is a note, any other a warning', () => {
  const findingForVariable = (name: string) =>
    findingFor(project(`, environment: { ${name}: "yes" }`), 'setting-without-effect')!;
  expect(findingForVariable('ALLOW_EMPTY_PASSWORD').severity).toBe('note');
  expect(findingForVariable('REDIS_APPENDONLY').severity).toBe('warning');
});

test('fixes for a Bitnami Sentinel use its environment variables, whether set or missing', () => {
  const files = project('');
  const compose = `${files['compose.yaml']}  s3:
    image: bitnami/redis-sentinel:7.2
    environment: [REDIS_MASTER_HOST=master, REDIS_SENTINEL_DOWN_AFTER_MILLISECONDS=45000, REDIS_MASTER_SET=other]
`;
  const slow = findingFor({ 'compose.yaml': compose }, 'slow-detection')!;
  expect(slow.fix).toContain('Set sentinel down-after-milliseconds m 5000 on s');
  const all = checkDeployment(loadLintContext(writeFiles({ 'compose.yaml': compose }), {})).findings;
  const fixes = all.map(({ fix }) => fix).join();
  expect(fixes).toContain('Set REDIS_SENTINEL_DOWN_AFTER_MILLISECONDS=5000 on s3.');
  expect(fixes).toContain('Set REDIS_SENTINEL_FAILOVER_TIMEOUT=20000 on s3.');
});

test('no-data-volume: reports a Helm chart with persistence disabled', () => {
  const values = 'sentinel: { enabled: true }\nreplica:\n  persistence:\n    enabled: false\n';
  expect(findingFor({ 'values.yaml': values }, 'no-data-volume')).toMatchObject({
    severity: 'warning',
    at: { line: 4 },
  });
});

test('failover-timeout: only values below the 1 s polling interval are too short', () => {
  const files = (ms: number) => ({
    'master.conf': 'appendonly yes\n',
    'replica.conf': 'replicaof 10.0.0.1 6379\n',
    'sentinel.conf': `${SENTINEL}sentinel failover-timeout m ${ms}\n`,
  });
  expect(findingFor(files(999), 'failover-timeout')!.message).toContain(
    'only 999 ms. The leader often aborts',
  );
  expect(findingFor(files(1000), 'failover-timeout')).toBeUndefined();
});

test('min-replicas-too-high: a failover stops writes only if the replicas have the same setting', () => {
  const files = (replicaConfig: string) => ({
    'master.conf': 'min-replicas-to-write 1\n',
    'replica.conf': `replicaof 10.0.0.1 6379\n${replicaConfig}`,
    'sentinel.conf': SENTINEL,
  });
  const messageFor = (replicaConfig: string) =>
    findingFor(files(replicaConfig), 'min-replicas-too-high')!.message;
  expect(messageFor('')).toMatch(/Writes are refused while that replica is down\.$/);
  expect(messageFor('min-replicas-to-write 1\n')).toMatch(
    /is down, and after a failover until the old master is back\.$/,
  );
});

const SERVICES = `services:
  master: { image: "redis:7.2", command: redis-server /data/redis.conf, volumes: ["./m:/data"] }
  replica: { image: "redis:7.2", command: redis-server --replicaof master 6379 }
`;
const SENTINEL_SERVICE = `  s1: { image: "redis:7.2", command: redis-sentinel /data/s.conf, volumes: ["./s:/data"], ports: ["26379:26379"] }
`;
const MONITOR_CONFIG = 'sentinel resolve-hostnames yes\nsentinel monitor m master 6379 1\n';
const withSentinel = (redis: string, sentinel: string, services = SERVICES) => ({
  'compose.yaml': services + SENTINEL_SERVICE,
  'm/redis.conf': redis,
  's/s.conf': sentinel,
});

test('open-to-network: a published Sentinel in protected mode is not reported', () => {
  const open = (more: string) =>
    findingFor(withSentinel('appendonly yes\n', MONITOR_CONFIG + more), 'open-to-network')?.message;
  expect(open('')).toMatch(/^s1 is published .* SENTINEL REMOVE/);
  expect(open('protected-mode yes\n')).toBeUndefined();
});

test('a rejected monitor line is not also reported as missing', () => {
  const files = (line: string) => withSentinel('appendonly yes\n', line);
  expect(findingFor(files('sentinel monitor m 10.0.0.1 6379 no\n'), 'bad-directive')).toBeDefined();
  expect(findingFor(files('sentinel monitor m 10.0.0.1 6379 no\n'), 'master-not-found')).toBeUndefined();
  expect(findingFor(files('port 26379\n'), 'master-not-found')!.fix).toBe('Add a sentinel monitor line');
});

test('a host port is not reported if the server also listens on that port', () => {
  const services = SERVICES.replace('["./m:/data"]', '["./m:/data"], ports: ["6380:6379"]');
  const messageFor = (redis: string) =>
    checkDeployment(
      loadLintContext(
        writeFiles(withSentinel(redis, MONITOR_CONFIG, services.replace('r 6379', 'r 6380'))),
        {},
      ),
    )
      .findings.map(({ message }) => message)
      .join('\n');
  expect(messageFor('appendonly yes\n')).toContain(
    'replica connects to master on port 6380, which is the published host port',
  );
  expect(messageFor('port 6380\n')).not.toContain('which is the published host port');
});

test.each([
  ['--tls --cert c --key k -p 6380', 'tls-port 6380', undefined],
  [
    '--tls -p 6380',
    'tls-port 6380',
    'connects to port 6380 without --cert and --key, but master requires a client certificate',
  ],
  ['--tls -p 6380', 'tls-port 6380\ntls-auth-clients optional', undefined],
  ['--tls -p 6381', 'tls-port 6380', 'connects to port 6381, but master listens on 6379'],
  [
    '-p 6380',
    'tls-port 6380',
    'connects to port 6380 without --tls, but master accepts only TLS on that port. The container',
  ],
  ['', 'port 0\ntls-port 6379', 'connects to port 6379 without --tls'],
  ['', 'port 0\ntls-port 6380', 'connects to port 6379, but master listens on 6380'],
  ['-a pw $$TLS_OPTIONS', 'port 0\ntls-port 6379', undefined],
  ['--tls', 'tls-port 6380', 'connects to port 6379 with --tls, but master does not use TLS on that port'],
])('healthcheck-wrong: checks redis-cli %s against a master with %j', (options, redis, message) => {
  const check = `healthcheck: { test: "redis-cli ${options} ping | grep PONG" }`;
  const services = SERVICES.replace('["./m:/data"]', (volumes) => `${volumes}, ${check}`);
  const finding = findingFor(withSentinel(`${redis}\n`, MONITOR_CONFIG, services), 'healthcheck-wrong');
  if (message === undefined) expect(finding).toBeUndefined();
  else expect(finding?.message).toContain(message);
});

test('healthcheck-wrong: a TLS-only Sentinel needs --tls', () => {
  const sentinelConfig = `port 0\ntls-port 26379\n${MONITOR_CONFIG}`;
  const messageWith = (options: string) => {
    const check = `healthcheck: { test: "redis-cli -p 26379 ${options} ping | grep PONG" }`;
    const files = withSentinel('', sentinelConfig);
    const services = files['compose.yaml'].replace('["./s:/data"]', (volumes) => `${volumes}, ${check}`);
    return findingFor({ ...files, 'compose.yaml': services }, 'healthcheck-wrong')?.message;
  };
  expect(messageWith('')).toContain('without --tls');
  expect(messageWith('--tls --cert c --key k')).toBeUndefined();
});

test('command-renamed: points at the line that renames the command', () => {
  const redis = 'rename-command KEYS ""\nrename-command config hidden\nrename-command DEBUG ""\n';
  expect(findingFor(withSentinel(redis, MONITOR_CONFIG), 'command-renamed')!.at.line).toBe(2);
});

test('does-not-start: a redis.conf that includes itself is blamed on Redis, not on Docker', () => {
  const { message } = findingFor(
    withSentinel('include /data/redis.conf\n', MONITOR_CONFIG),
    'does-not-start',
  )!;
  expect(message).toBe('Redis does not start: the include lines form a cycle.');
});

test('single-sentinel is not reported if no Sentinel runs', () => {
  const files = {
    'compose.yaml': `${SERVICES}  s1: { image: "redis:7.2", command: sh -c "echo redis-sentinel > /etc/s.conf" }\n`,
    'm/redis.conf': 'appendonly yes\n',
  };
  expect(findingFor(files, 'no-sentinel')).toBeDefined();
  expect(findingFor(files, 'single-sentinel')).toBeUndefined();
});

test('no port findings for nodes that share a network namespace and whose config files are missing', () => {
  const files = {
    'compose.yaml': `services:
  r1: { image: "redis:7.2", ports: ["6379:6379", "6380:6380"] }
  r2: { image: "redis:7.2", network_mode: "service:r1", command: redis-server /r/r2.conf, volumes: ["./r:/r"] }
  s1: { image: "redis:7.2", network_mode: "service:r1", command: redis-sentinel /s/s1.conf, volumes: ["./s:/s"] }
  s2: { image: "redis:7.2", network_mode: "service:r1", command: redis-sentinel /s/s2.conf, volumes: ["./s:/s"] }
`,
  };
  const { findings } = checkDeployment(loadLintContext(writeFiles(files), {}));
  const messages = findings.map(({ message }) => message);
  expect(messages.filter((message) => message.includes("can't open config file"))).toHaveLength(3);
  expect(messages.filter((message) => /\bport \d|\bon \d/.test(message))).toEqual([]);
});

test('does-not-start: only the first of 3 containers that publish the same host port starts', () => {
  const { 'compose.yaml': text } = project('');
  const scaled = text.replace('s2: *s', 's2: { <<: *s, scale: 3, ports: ["26379:26379"] }');
  const { severity, message, fix } = findingFor({ 'compose.yaml': scaled }, 'does-not-start')!;
  expect({ severity, message }).toEqual({
    severity: 'warning',
    message: 'docker compose up starts only s2-1, because only one container can use host port 26379.',
  });
  expect(fix).toContain('"26379-26381:26379"');
});

test('roles-not-kept: blames --replicaof on the command line rather than the single-file mount', () => {
  const files = {
    'compose.yaml': `services:
  master: { image: "redis:7.2" }
  replica:
    image: redis:7.2
    command: redis-server /r.conf --replicaof master 6379
    volumes: ["./r.conf:/r.conf"]
  s1:
    image: redis:7.2
    command: sh -c "printf 'sentinel resolve-hostnames yes\\nsentinel monitor m master 6379 1' > /s.conf; redis-sentinel /s.conf"
`,
    'r.conf': 'appendonly yes\n',
  };
  expect(findingFor(files, 'roles-not-kept')!.message).toContain('The role is set on the command line');
});

test('fixes use the old directive names for servers before Redis 5', () => {
  const files = (version: string) => ({
    'compose.yaml': `services:
  master: { image: "redis:${version}", command: redis-server /r.conf, volumes: ["./m.conf:/r.conf"] }
  replica-one: { image: "redis:${version}", command: redis-server --slaveof master 6379 }
  replica-two: { image: "redis:${version}", command: redis-server --slaveof master 6379 }
`,
    'm.conf': 'appendonly yes\n',
  });
  const old = findingFor(files('4.0.9'), 'no-write-fence')!;
  expect(old.fix).toBe('Set min-slaves-to-write 1 and min-slaves-max-lag 3 on every server.');
  expect(findingFor(files('5.0'), 'no-write-fence')!.fix).toContain('min-replicas-to-write 1');
});

test('folder-not-writable: suggests chown to user 1001 for a Bitnami server', () => {
  const text = `services:
  master:
    image: bitnami/redis:7.2
    environment: [ALLOW_EMPTY_PASSWORD=yes]
    volumes: ["./data:/bitnami/redis/data"]
`;
  expect(findingFor({ 'compose.yaml': text }, 'folder-not-writable')!.fix).toContain('chown -R 1001');
});

test('open-to-network: ports published on an internal network are not reported', () => {
  const { 'compose.yaml': text } = project(', ports: ["6379:6379"]');
  expect(findingFor({ 'compose.yaml': text }, 'open-to-network')).toBeDefined();
  const inner = `${text}networks: { default: { internal: true } }\n`;
  expect(findingFor({ 'compose.yaml': inner }, 'open-to-network')).toBeUndefined();
});

test('client-not-following: with two masters, the fault targets the one that the application names', () => {
  const monitor = (name: string) => `echo 'sentinel monitor ${name} ${name}-1 6379 2' >> /s.conf`;
  const text = `services:
  a-1: { image: "redis:7.2" }
  a-2: { image: "redis:7.2", command: redis-server --replicaof a-1 6379 }
  b-1: { image: "redis:7.2" }
  b-2: { image: "redis:7.2", command: redis-server --replicaof b-1 6379 }
  s1: &s
    image: redis:7.2
    command: sh -c "echo 'sentinel resolve-hostnames yes' > /s.conf; ${monitor('a')}; ${monitor('b')}; redis-sentinel /s.conf"
  s2: *s
  s3: *s
  app: { image: "shop:1", environment: { SENTINEL_HOST: s1, SENTINEL_MASTER: b } }
`;
  expect(findingFor({ 'compose.yaml': text }, 'client-not-following')!.fault!.group!.master.node.name).toBe(
    'b-1',
  );
});

test('master-not-found: the fix lists the servers by their service names', () => {
  const text = project('')['compose.yaml'].replaceAll('monitor m master', 'monitor m nobody-there');
  const { fix } = findingFor({ 'compose.yaml': text }, 'master-not-found')!;
  expect(fix).toBe('Use one of master, replica');
});

test('client-not-following: reports a host hard-coded in Python, unless the code mentions Sentinel', () => {
  const code = (line: string) => ({
    'compose.yaml': project('')['compose.yaml'].replace(/ {2}app: .*/, '  app: { build: app }'),
    'app/Dockerfile': 'FROM python:3.12\nCOPY . .\n',
    'app/requirements.txt': 'flask\nredis\n',
    'app/app.py': `from redis import Redis\n\ncache = ${line}\n`,
  });
  expect(findingFor(code("Redis(host='master', port=6379)"), 'client-not-following')).toMatchObject({
    message: expect.stringContaining('app connects directly to master'),
    at: { line: 3 },
  });
  expect(findingFor(code("Redis(host=os.environ['HOST'])"), 'client-not-following')).toBeUndefined();
  expect(
    findingFor(code("Redis(host='master') if alone else sentinel.master_for('m')"), 'client-not-following'),
  ).toBeUndefined();
});

test('setting-without-effect: for an unread config file with an invalid line, the fix corrects that line first', () => {
  const files = (line: string) => ({
    'compose.yaml': project(', volumes: ["./redis.conf:/etc/redis.conf"]')['compose.yaml'],
    'redis.conf': `port 6379\n${line}\n`,
  });
  const fix = (line: string) => findingFor(files(line), 'setting-without-effect')!.fix;
  expect(fix('appendonly yes')).toBe("Pass /etc/redis.conf as the server's first argument in the command.");
  expect(fix('appendonly perhaps')).toContain(
    'Correct redis.conf:2 first, because the server rejects that line. Pass',
  );
});
