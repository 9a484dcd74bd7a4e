/** What findings say, where a rule alone does not tell it. */
import { expect, test } from 'vitest';
import { findingsOf } from '../../../src/analysis/check/findings.ts';
import { inspect } from '../../../src/analysis/check/inspect.ts';
import type { Finding } from '../../../src/input/lint/find.ts';
import { writeFiles } from '../../support/workspace.ts';

function found(files: Readonly<Record<string, string>>, rule: string): Finding | undefined {
  return findingsOf(inspect(writeFiles(files), {})).findings.find((finding) => finding.rule.id === rule);
}

const SENTINEL = 'sentinel monitor m 10.0.0.1 6379 1\n';

test('master and replica with TLS alone, 1 Sentinel without: the port is found, and the Sentinel takes a healthy master for dead', () => {
  const tls = 'port 0\ntls-port 6379\n';
  const files = {
    'master.conf': tls,
    'replica.conf': `${tls}replicaof 10.0.0.1 6379\ntls-replication yes\n`,
    'sentinel.conf': SENTINEL,
  };
  expect(found(files, 'tls-one-sided')).toMatchObject({
    severity: 'error',
    message: expect.stringContaining('sentinel does not speak it: its Sentinels take it for dead'),
  });
});

test('Sentinels with TLS, and a master without: nobody takes over either', () => {
  const sentinel = `${SENTINEL}port 0\ntls-port 26379\ntls-replication yes\n`;
  const files = {
    'master.conf': 'port 6379\n',
    'replica.conf': 'replicaof 10.0.0.1 6379\n',
    'sentinel.conf': sentinel,
  };
  const { message } = found(files, 'tls-one-sided')!;
  expect(message).toMatch(/^sentinel speaks TLS only, and master does not: its Sentinels take it for dead/);
});

test('Sentinels that announce 0.0.0.0 do not miss one another: each answers itself', () => {
  const service = (n: number) =>
    `  s${n}: { image: "bitnami/redis-sentinel:7.4", environment: { REDIS_MASTER_HOST: r1, REDIS_SENTINEL_ANNOUNCE_IP: 0.0.0.0 } }\n`;
  const files = { 'compose.yaml': `services:\n  r1: { image: redis }\n${[1, 2, 3].map(service).join('')}` };
  expect(found(files, 'sentinels-announce-wrong-address')!.message).toMatch(
    /^s1, s2 and s3 announce 0\.0\.0\.0, .* may replace a master alone\.$/,
  );
});

test('Sentinels that all announce the port of the host that leads to the first hang on that one', () => {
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
  expect(found(files('192.168.7.20'), 'sentinels-announce-wrong-address')!.message).toBe(
    's1, s2 and s3 announce one address, and s1 alone answers there: while that one is down, nobody replaces a master.',
  );
});

test('master and replica without CONFIG: a Sentinel cannot be told a name that there is not', () => {
  const renamed = 'rename-command CONFIG ""\nrename-command SLAVEOF follow\n';
  const files = {
    'master.conf': renamed,
    'replica.conf': `${renamed}replicaof 10.0.0.1 6379\n`,
    'sentinel.conf': SENTINEL,
  };
  const { mend } = found(files, 'command-renamed')!;
  expect(mend).toContain('sentinel rename-command m SLAVEOF FOLLOW');
  expect(mend).toContain('CONFIG has no name at master');
});

test('configuration files alone: servers are open to everybody when protected mode is off and there is no password', () => {
  const files = (more: string) => ({
    'master.conf': `protected-mode no\n${more}`,
    'replica.conf': `replicaof 10.0.0.1 6379\n${more}`,
    'sentinel.conf': SENTINEL,
  });
  expect(found(files(''), 'open-to-network')!.message).toContain('master is open to everybody');
  expect(found(files('bind 127.0.0.1\n'), 'open-to-network')).toBeUndefined();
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

test('an application that is given the master and one Sentinel of two: the Sentinel is named', () => {
  expect(found(project(''), 'client-not-following')!.message).toContain(
    'app knows one Sentinel only, s1:26379',
  );
});

test('an application with one Sentinel in a variable and all in its configuration file: it knows them all', () => {
  const { 'compose.yaml': text } = project('');
  const mounting = (file: string) => ({
    'compose.yaml': text.replace('image: "shop:1"', 'image: "shop:1", volumes: ["./shop.cfg:/etc/shop.cfg"]'),
    'shop.cfg': file,
  });
  const broker = 'broker = sentinel://s1:26379/0;sentinel://s2:26379/0\n';
  expect(found(mounting(broker), 'client-not-following')).toBeUndefined();
  expect(found(mounting(`# ${broker}`), 'client-not-following')).toBeDefined();
  const built = {
    'compose.yaml': text.replace('image: "shop:1"', 'build: shop'),
    'shop/Dockerfile': 'FROM node:22\nCOPY config.ini /app/\n',
    'shop/config.ini': broker,
  };
  expect(found(built, 'client-not-following')).toBeUndefined();
});

test('an application of Spring with one server in a variable: Sentinels in the file of an active profile count', () => {
  const shop = (profiles: string) => ({
    'compose.yaml': project('')['compose.yaml'].replace(
      'image: "shop:1", environment: { REDIS_HOST: master, REDIS_SENTINELS: "s1:26379" }',
      `build: shop, environment: { REDIS_HOST: master, SPRING_PROFILES_ACTIVE: "${profiles}" }`,
    ),
    'shop/Dockerfile': 'FROM eclipse-temurin:21\nCOPY --from=build /shop.jar /\n',
    'shop/src/main/resources/application-ha.yml': 'spring.data.redis.sentinel.nodes: s1:26379,s2:26379\n',
  });
  expect(found(shop('db,ha'), 'client-not-following')).toBeUndefined();
  expect(found(shop('db'), 'client-not-following')!.message).toContain('app knows only master');
});

test('Python code that asks Sentinels and never names the variable is told nothing by it', () => {
  const files = (code: string) => ({
    'compose.yaml': project('')['compose.yaml'].replace(
      'image: "shop:1", environment: { REDIS_HOST: master, REDIS_SENTINELS: "s1:26379" }',
      'build: shop, environment: { REDIS_HOST: master }',
    ),
    'shop/Dockerfile': 'FROM python:3.12\nCOPY . .\n',
    'shop/shop.py': `import os\n${code}`,
  });
  const asking = 'Sentinel([("s1", 26379), ("s2", 26379)])\n';
  expect(found(files(asking), 'client-not-following')).toBeUndefined();
  const reading = `${asking}Redis(os.environ["REDIS_HOST"])\n`;
  expect(found(files(reading), 'client-not-following')!.message).toContain('app knows only master');
});

test('where an empty variable cuts a line short, nothing is said of what it would have set', () => {
  const files = (command: string) => ({
    'compose.yaml': `services:
  master: { image: "redis:7.2", command: [redis-server, --protected-mode yes, "--requirepass \${PASSWORD}"], ports: ["6379:6379"] }
  replica: { image: "redis:7.2", command: [redis-server, "${command}"] }
`,
  });
  const rules = (command: string) =>
    findingsOf(inspect(writeFiles(files(command)), {})).findings.map(({ rule }) => rule.id);
  const cut = rules(`--replicaof \${MASTER} 6379`);
  expect(cut).toContain('bad-directive');
  expect(cut).not.toContain('no-replica');
  expect(cut).not.toContain('replica-unusable');
  expect(rules('--appendonly yes')).not.toContain('replica-unusable');
});

test('two applications that know the same server only are told of at once', () => {
  const text = project('')['compose.yaml'].replace(', REDIS_SENTINELS: "s1:26379"', '');
  const files = {
    'compose.yaml': `${text}  jobs: { image: "shop:1", environment: { REDIS_HOST: master } }\n`,
  };
  const { findings } = findingsOf(inspect(writeFiles(files), {}));
  const own = findings.filter(({ rule }) => rule.id === 'client-not-following');
  expect(own.map(({ message }) => message)).toEqual([
    'app and jobs know only master: when another Redis takes over, they go on asking that one.',
  ]);
});

test('a new volume at /data is the server’s own, though another folder is the working one', () => {
  const server = (more: string) =>
    `{ build: own, volumes: ["${more}:/data"], command: [redis-server, redis.conf] }`;
  const files = {
    'compose.yaml': `services: { r1: ${server('one')}, r2: ${server('two')} }\nvolumes: { one: , two: }\n`,
    'own/Dockerfile': 'FROM redis:7.2\nWORKDIR /own\nCOPY redis.conf ./\n',
    'own/redis.conf': 'dir /data\nappendonly yes\n',
  };
  expect(found(files, 'folder-not-writable')).toBeUndefined();
});

test('a variable that nothing reads matters less when it promises nothing', () => {
  const idle = (name: string) =>
    found(project(`, environment: { ${name}: "yes" }`), 'setting-without-effect')!;
  expect(idle('ALLOW_EMPTY_PASSWORD').severity).toBe('note');
  expect(idle('REDIS_APPENDONLY').severity).toBe('warning');
});

test('bitnami: the variable is shown and mended, or named where it is missing', () => {
  const files = project('');
  const compose = `${files['compose.yaml']}  s3:
    image: bitnami/redis-sentinel:7.2
    environment: [REDIS_MASTER_HOST=master, REDIS_SENTINEL_DOWN_AFTER_MILLISECONDS=45000, REDIS_MASTER_SET=other]
`;
  const slow = found({ 'compose.yaml': compose }, 'slow-detection')!;
  expect(slow.mend).toBe('sentinel down-after-milliseconds m 5000');
  const all = findingsOf(inspect(writeFiles({ 'compose.yaml': compose }), {})).findings;
  const mends = all.map(({ mend }) => mend);
  expect(mends).toContain('REDIS_SENTINEL_DOWN_AFTER_MILLISECONDS=5000');
  expect(mends).toContain('REDIS_SENTINEL_FAILOVER_TIMEOUT=20000');
});

test('a chart without volumes: its data does not outlive its pods', () => {
  const values = 'sentinel: { enabled: true }\nreplica:\n  persistence:\n    enabled: false\n';
  expect(found({ 'values.yaml': values }, 'no-data-volume')).toMatchObject({
    severity: 'warning',
    at: { line: 4 },
  });
});

test('a failover-timeout of less than the second between two questions is too short, and no other', () => {
  const files = (ms: number) => ({
    'master.conf': 'appendonly yes\n',
    'replica.conf': 'replicaof 10.0.0.1 6379\n',
    'sentinel.conf': `${SENTINEL}sentinel failover-timeout m ${ms}\n`,
  });
  expect(found(files(999), 'failover-timeout')!.message).toContain('After 999 ms the leader gives up');
  expect(found(files(1000), 'failover-timeout')).toBeUndefined();
});

test('a master that asks for all of its replicas: a failover stops writes only where the new master asks for as many', () => {
  const files = (ofReplica: string) => ({
    'master.conf': 'min-replicas-to-write 1\n',
    'replica.conf': `replicaof 10.0.0.1 6379\n${ofReplica}`,
    'sentinel.conf': SENTINEL,
  });
  const told = (ofReplica: string) => found(files(ofReplica), 'min-replicas-too-high')!.message;
  expect(told('')).toMatch(/one that is down stops all writes\.$/);
  expect(told('min-replicas-to-write 1\n')).toMatch(/stops all writes, and so does a failover\.$/);
});

const SERVICES = `services:
  master: { image: "redis:7.2", command: redis-server /data/redis.conf, volumes: ["./m:/data"] }
  replica: { image: "redis:7.2", command: redis-server --replicaof master 6379 }
`;
const SENTINEL_SERVICE = `  s1: { image: "redis:7.2", command: redis-sentinel /data/s.conf, volumes: ["./s:/data"], ports: ["26379:26379"] }
`;
const WATCHING = 'sentinel resolve-hostnames yes\nsentinel monitor m master 6379 1\n';
const withSentinel = (redis: string, sentinel: string, services = SERVICES) => ({
  'compose.yaml': services + SENTINEL_SERVICE,
  'm/redis.conf': redis,
  's/s.conf': sentinel,
});

test('a published Sentinel that is in protected mode is open to nobody', () => {
  const open = (more: string) =>
    found(withSentinel('appendonly yes\n', WATCHING + more), 'open-to-network')?.message;
  expect(open('')).toContain('forget the master: s1');
  expect(open('protected-mode yes\n')).toBeUndefined();
});

test('a monitor line that is refused is not said to be missing', () => {
  const files = (line: string) => withSentinel('appendonly yes\n', line);
  expect(found(files('sentinel monitor m 10.0.0.1 6379 no\n'), 'bad-directive')).toBeDefined();
  expect(found(files('sentinel monitor m 10.0.0.1 6379 no\n'), 'master-not-found')).toBeUndefined();
  expect(found(files('port 26379\n'), 'master-not-found')!.mend).toBe('add a sentinel monitor line');
});

test('a port on which the server listens is right, though it is one of the host, too', () => {
  const services = SERVICES.replace('["./m:/data"]', '["./m:/data"], ports: ["6380:6379"]');
  const told = (redis: string) =>
    findingsOf(inspect(writeFiles(withSentinel(redis, WATCHING, services.replace('r 6379', 'r 6380'))), {}))
      .findings.map(({ message }) => message)
      .join('\n');
  expect(told('appendonly yes\n')).toContain('replica asks master at port 6380, which is one of the host');
  expect(told('port 6380\n')).not.toContain('which is one of the host');
});

test.each([
  ['--tls --cert c --key k -p 6380', 'tls-port 6380', undefined],
  [
    '--tls -p 6380',
    'tls-port 6380',
    'asks port 6380 without --cert and --key, and master wants a certificate',
  ],
  ['--tls -p 6380', 'tls-port 6380\ntls-auth-clients optional', undefined],
  ['--tls -p 6381', 'tls-port 6380', 'asks port 6381, and master listens on 6379'],
  ['-p 6380', 'tls-port 6380', 'asks port 6380 without --tls, and master speaks only TLS there: it counts'],
  ['', 'port 0\ntls-port 6379', 'asks port 6379 without --tls'],
  ['', 'port 0\ntls-port 6380', 'asks port 6379, and master listens on 6380'],
  ['-a pw $$TLS_OPTIONS', 'port 0\ntls-port 6379', undefined],
  ['--tls', 'tls-port 6380', 'asks port 6379 with --tls, and master speaks no TLS there'],
])('a health check by redis-cli %s, where master has %j', (options, redis, message) => {
  const check = `healthcheck: { test: "redis-cli ${options} ping | grep PONG" }`;
  const services = SERVICES.replace('["./m:/data"]', (volumes) => `${volumes}, ${check}`);
  const finding = found(withSentinel(`${redis}\n`, WATCHING, services), 'healthcheck-wrong');
  if (message === undefined) expect(finding).toBeUndefined();
  else expect(finding?.message).toContain(message);
});

test('a health check of a Sentinel with TLS alone is wrong without --tls', () => {
  const watching = `port 0\ntls-port 26379\n${WATCHING}`;
  const checked = (options: string) => {
    const check = `healthcheck: { test: "redis-cli -p 26379 ${options} ping | grep PONG" }`;
    const files = withSentinel('', watching);
    const services = files['compose.yaml'].replace('["./s:/data"]', (volumes) => `${volumes}, ${check}`);
    return found({ ...files, 'compose.yaml': services }, 'healthcheck-wrong')?.message;
  };
  expect(checked('')).toContain('without --tls');
  expect(checked('--tls --cert c --key k')).toBeUndefined();
});

test('a finding about a renamed command is at the line that renames it', () => {
  const redis = 'rename-command KEYS ""\nrename-command config hidden\nrename-command DEBUG ""\n';
  expect(found(withSentinel(redis, WATCHING), 'command-renamed')!.at.line).toBe(2);
});

test('a redis.conf that includes itself: Docker starts the container, and Redis does not start', () => {
  const { message } = found(withSentinel('include /data/redis.conf\n', WATCHING), 'does-not-start')!;
  expect(message).toBe('Redis does not start: the files include each other in a circle.');
});

test('where no Sentinel runs, none is called the only one', () => {
  const files = {
    'compose.yaml': `${SERVICES}  s1: { image: "redis:7.2", command: sh -c "echo redis-sentinel > /etc/s.conf" }\n`,
    'm/redis.conf': 'appendonly yes\n',
  };
  expect(found(files, 'no-sentinel')).toBeDefined();
  expect(found(files, 'single-sentinel')).toBeUndefined();
});

test('2 servers and 2 Sentinels on one network name space whose files are missing: nobody knows their ports', () => {
  const files = {
    'compose.yaml': `services:
  r1: { image: "redis:7.2", ports: ["6379:6379", "6380:6380"] }
  r2: { image: "redis:7.2", network_mode: "service:r1", command: redis-server /r/r2.conf, volumes: ["./r:/r"] }
  s1: { image: "redis:7.2", network_mode: "service:r1", command: redis-sentinel /s/s1.conf, volumes: ["./s:/s"] }
  s2: { image: "redis:7.2", network_mode: "service:r1", command: redis-sentinel /s/s2.conf, volumes: ["./s:/s"] }
`,
  };
  const { findings } = findingsOf(inspect(writeFiles(files), {}));
  const messages = findings.map(({ message }) => message);
  expect(messages.filter((message) => message.includes("can't open config file"))).toHaveLength(3);
  expect(messages.filter((message) => /\bport \d|\bon \d/.test(message))).toEqual([]);
});

test('3 containers of a service that publishes one port of the host: Docker Compose starts the first', () => {
  const { 'compose.yaml': text } = project('');
  const scaled = text.replace('s2: *s', 's2: { <<: *s, scale: 3, ports: ["26379:26379"] }');
  const { severity, message, mend } = found({ 'compose.yaml': scaled }, 'does-not-start')!;
  expect({ severity, message }).toEqual({
    severity: 'warning',
    message:
      'docker compose up starts s2-1 alone: the others do not get port 26379 of the host, which it has.',
  });
  expect(mend).toContain('"26379-26381:26379"');
});

test('a replica told by the command whom to follow, with a file mounted alone: the command is named', () => {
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
  expect(found(files, 'roles-not-kept')!.message).toContain('The role stands in the command');
});

test('servers before Redis 5: lines that mend have the names that they know', () => {
  const files = (version: string) => ({
    'compose.yaml': `services:
  master: { image: "redis:${version}", command: redis-server /r.conf, volumes: ["./m.conf:/r.conf"] }
  replica-one: { image: "redis:${version}", command: redis-server --slaveof master 6379 }
`,
    'm.conf': 'appendonly yes\n',
  });
  const old = found(files('4.0.9'), 'no-write-fence')!;
  expect(old.mend).toBe('min-slaves-to-write 1 and min-slaves-max-lag 3, on all nodes');
  expect(old.edits[0]!.lines).toEqual(['appendonly yes', 'min-slaves-to-write 1', 'min-slaves-max-lag 3']);
  expect(found(files('5.0'), 'no-write-fence')!.mend).toContain('min-replicas-to-write 1');
});

test('bitnami’s servers with a folder that Docker makes for root: it is to belong to their user', () => {
  const text = `services:
  master:
    image: bitnami/redis:7.2
    environment: [ALLOW_EMPTY_PASSWORD=yes]
    volumes: ["./data:/bitnami/redis/data"]
`;
  expect(found({ 'compose.yaml': text }, 'folder-not-writable')!.mend).toContain('chown -R 1001');
});

test('a Sentinel of a network without a way in is published to nobody', () => {
  const { 'compose.yaml': text } = project(', ports: ["6379:6379"]');
  expect(found({ 'compose.yaml': text }, 'open-to-network')).toBeDefined();
  const inner = `${text}networks: { default: { internal: true } }\n`;
  expect(found({ 'compose.yaml': inner }, 'open-to-network')).toBeUndefined();
});

test('two masters and an application that names one Sentinel: it waits for the master that it asks for', () => {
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
  expect(found({ 'compose.yaml': text }, 'client-not-following')!.fault!.group!.master.node.name).toBe('b-1');
});

test('a Sentinel whose master has an unknown name: servers are named, by the names that people gave them', () => {
  const text = project('')['compose.yaml'].replaceAll('monitor m master', 'monitor m nobody-there');
  const { mend } = found({ 'compose.yaml': text }, 'master-not-found')!;
  expect(mend).toBe('one of master, replica');
});

test('an application in Python that names its server in the code: it stays with that one, unless it speaks of Sentinels', () => {
  const code = (line: string) => ({
    'compose.yaml': project('')['compose.yaml'].replace(/ {2}app: .*/, '  app: { build: app }'),
    'app/Dockerfile': 'FROM python:3.12\nCOPY . .\n',
    'app/requirements.txt': 'flask\nredis\n',
    'app/app.py': `from redis import Redis\n\ncache = ${line}\n`,
  });
  expect(found(code("Redis(host='master', port=6379)"), 'client-not-following')).toMatchObject({
    message: expect.stringContaining('app knows only master'),
    at: { line: 3 },
  });
  expect(found(code("Redis(host=os.environ['HOST'])"), 'client-not-following')).toBeUndefined();
  expect(
    found(code("Redis(host='master') if alone else sentinel.master_for('m')"), 'client-not-following'),
  ).toBeUndefined();
});

test('a file that nothing reads, and that Redis would refuse: the line comes first', () => {
  const files = (line: string) => ({
    'compose.yaml': project(', volumes: ["./redis.conf:/etc/redis.conf"]')['compose.yaml'],
    'redis.conf': `port 6379\n${line}\n`,
  });
  const mend = (line: string) => found(files(line), 'setting-without-effect')!.mend;
  expect(mend('appendonly yes')).toBe('add /etc/redis.conf to the command, after the name of the server');
  expect(mend('appendonly perhaps')).toContain('mend redis.conf:2, a line that the server refuses, then add');
});
