/** Whose fault a failure is: the user's, the emulation's, or that of a service that does not matter. */
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { loadDeployment } from '../../../src/load/loadDeployment.ts';
import { checkDeployment } from '../../../src/verdict/check/findings.ts';
import { loadLintContext } from '../../../src/verdict/check/loadLintContext.ts';
import { diagnosticsOf, type Files, writeFiles } from '../../support/inputFiles.ts';

const CONF = 'sentinel resolve-hostnames yes\nsentinel monitor m one 6379 2\n';
const SERVERS = `  one: { image: "redis:7.2" }
  two: { image: "redis:7.2", command: redis-server --replicaof one 6379 }
`;
const sentinel = (name: string, command = 'redis-sentinel /c/s.conf', more = '') =>
  `  ${name}: { image: "redis:7.2", command: ${command}, volumes: ["./${name}:/c"]${more} }\n`;
const project = (services: string, files: Files = {}) =>
  writeFiles({
    'compose.yaml': `services:\n${SERVERS}${services}`,
    'w/s.conf': CONF,
    'x/s.conf': CONF,
    ...files,
  });
const errorOf = (folder: string) => diagnosticsOf(() => loadDeployment(folder))[0]!.message;
const rulesOf = (folder: string) =>
  checkDeployment(loadLintContext(folder, {}), () => false).findings.map(({ rule }) => rule.id);

test.each(['echo "port $PORT"', 'echo port "$PORT"', "printf 'port %s\\n' $PORT", 'echo port `echo $PORT`'])(
  'a refused line is placed where a script writes it with %s',
  (line) => {
    const folder = project(sentinel('w', 'sh /c/go.sh', ', environment: { PORT: none }'), {
      'w/go.sh': `: tls-port $PORT\ncp /c/s.conf /tmp\n${line} >> /tmp/s.conf\nexec redis-sentinel /tmp/s.conf\n`,
    });
    const [{ at }] = diagnosticsOf(() => loadDeployment(folder));
    expect(at).toMatchObject({ file: join(folder, 'w/go.sh'), line: 3 });
  },
);

describe('limits of the emulation', () => {
  const script = (line: string) =>
    project(sentinel('w', 'sh /c/go.sh'), { 'w/go.sh': `set -e\n${line}\nexec redis-sentinel /c/s.conf\n` });
  const build = (line: string) =>
    project('  w: { build: w }\n', {
      'w/Dockerfile': `FROM redis:7.2\n${line}\nCMD ["redis-sentinel", "/etc/s.conf"]\n`,
    });

  test.each([
    ['perl -e 1 > /c/s.conf', /^could not simulate w: .*perl/],
    ['curl example.com', /^w exits with status 127/],
  ])('a script with %s', (line, message) => {
    expect(errorOf(script(line))).toMatch(message);
  });

  test('a line that is wrong because a tool lacks an option is not blamed on the user', () => {
    const lines =
      'N=$(echo 5000 | sort --parallel=2 || true)\necho "sentinel down-after-milliseconds m $N" >> /c/s.conf';
    expect(errorOf(script(lines))).toMatch(/^could not simulate w: it uses sort with the option/);
  });

  test('a file is missing only if the whole build was read', () => {
    expect(errorOf(build('COPY --from=acme/conf /s.conf /etc/'))).toMatch(/^could not simulate/);
    expect(errorOf(build('COPY s.conf /data/'))).toMatch(/^Redis does not start/);
  });

  test('a job passes its files on through a volume', () => {
    const folder =
      project(`  w: { image: "redis:7.2", command: redis-sentinel /in/s.conf, volumes: ["conf:/in"], depends_on: [job] }
  job: { image: alpine, command: [sh, -c, "cp /c/s.conf /out && echo sentinel.conf"], volumes: ["conf:/out", "./w:/c"] }
volumes: { conf: {} }
`);
    expect(loadDeployment(folder).sentinels[0]!.config.masters[0]!.host).toBe('one');
  });

  test.each([
    [
      '{ image: "bitnami/redis:7.2", environment: [ALLOW_EMPTY_PASSWORD=yes, "REDIS_DISABLE_COMMANDS=KEYS,KEYS"] }',
    ],
    ['{ image: "redis:7.4", command: redis-server --rename-command HEXPIRE "" }'],
    ['{ image: "redis:7.2", working_dir: /srv/a/b, command: redis-server --dir /srv/a }'],
  ])('the master %s starts', (master) => {
    const compose = `services:\n${SERVERS.replace('{ image: "redis:7.2" }', master)}${sentinel('w')}`;
    expect(loadDeployment(writeFiles({ 'compose.yaml': compose, 'w/s.conf': CONF })).redis).toHaveLength(2);
  });

  test('config files are read as the first version that has their directives', () => {
    const folder = writeFiles({
      'redis.conf': 'locale-collate ""\n',
      'sentinel.conf': 'sentinel monitor m 127.0.0.1 6379 1\n',
    });
    expect(loadDeployment(folder).redis[0]!.server?.version).toEqual([7, 2]);
  });
});

describe('services outside the monitored group', () => {
  test.each([
    '  cache: { image: "redis:7", command: redis-server /etc/none.conf }\n',
    '  ka: { image: eqalpha/keydb, command: keydb-server }\n  kb: { image: eqalpha/keydb, command: keydb-server --replicaof ka 6379 }\n',
    '  shop: { image: shop, depends_on: [none] }\n',
  ])('%s is no reason to refuse', (service) => {
    expect(loadDeployment(project(sentinel('w') + service)).redis).toHaveLength(2);
  });

  test('a server that may be a replica still is', () => {
    const keydb = '  kb: { image: eqalpha/keydb, command: keydb-server --replicaof one 6379 }\n';
    expect(errorOf(project(sentinel('w') + keydb))).toContain('KeyDB');
  });

  test('they are not judged', () => {
    expect(rulesOf(project(`${sentinel('w')}  cache: { image: redis }\n`))).not.toContain(
      'version-not-pinned',
    );
  });

  test('a shared variable makes a client only with evidence', () => {
    const rulesWith = (more: string) =>
      rulesOf(
        project(
          `${sentinel('w')}  mail: { image: mailer, env_file: e }\n  shop: { image: shop, env_file: e${more} }\n`,
          {
            e: 'REDIS_URL=redis://one:6379\n',
          },
        ),
      );
    expect(rulesWith('')).not.toContain('client-not-following');
    expect(rulesWith(', depends_on: [one]')).toContain('client-not-following');
  });
});

describe('a start failure hides no other finding', () => {
  const PAIR = sentinel('w') + sentinel('x');
  const both = (text: string) => ({ 'w/s.conf': text, 'x/s.conf': text });

  test.each<[string, string, Files]>([
    ['a trailing comment', PAIR, both(`${CONF.trim()} # two\n`)],
    ['joined lines', PAIR, both(CONF.replace('\n', ' '))],
    ['daemonize', PAIR, both(`daemonize yes\n${CONF}`)],
    [
      'a missing password',
      `${PAIR}  three: { image: "redis:7.2", command: "--masterauth $\{PASSWORD:?}" }\n`,
      {},
    ],
  ])('%s', (_, services, files) => {
    expect(rulesOf(project(services, files))).toEqual(
      expect.arrayContaining(['quorum-needs-all', 'slow-detection']),
    );
  });

  test('in a folder of config files', () => {
    const folder = writeFiles({
      'redis.conf': 'nonsense 1\n',
      'sentinel.conf': 'sentinel monitor m 127.0.0.1 6379 1\n',
    });
    expect(rulesOf(folder)).toEqual(
      expect.arrayContaining(['bad-directive', 'single-sentinel', 'no-replica']),
    );
  });
});

test('an empty config file is named as such', () => {
  expect(errorOf(join(writeFiles({ 'redis.conf': '# none\n' }), 'redis.conf'))).toMatch(/^the file is empty/);
});

test('Sentinels of different masters are not compared', () => {
  const other = `requirepass other\n${CONF.replace('one 6379 2', 'three 6379 1')}`;
  const rules = rulesOf(
    project(`${sentinel('w')}${sentinel('x')}  three: { image: "redis:7.2" }\n`, { 'x/s.conf': other }),
  );
  expect(rules).toContain('single-sentinel');
  expect(rules).not.toContain('passwords-differ');
});

test('equal service names on different hosts are different containers', () => {
  const host = (image: string, variables: string) =>
    `services:\n  node: { image: "bitnami/${image}:7.2", network_mode: host, environment: [ALLOW_EMPTY_PASSWORD=yes, ${variables}] }\n`;
  const watcher = host('redis-sentinel', 'REDIS_MASTER_HOST=10.1.0.1');
  const folder = writeFiles({
    'a/compose.yaml': host('redis', 'REDIS_REPLICATION_MODE=master'),
    'b/compose.yaml': host('redis', 'REDIS_REPLICATION_MODE=slave, REDIS_MASTER_HOST=10.1.0.1'),
    'c/compose.yaml': watcher,
    'd/compose.yaml': watcher,
  });
  expect(rulesOf(folder).filter((id) => /config-shared|does-not-start|no-replica/.test(id))).toEqual([]);
});

test('a container name in depends_on is traced to its service', () => {
  const services =
    sentinel('w', undefined, ', depends_on: [first]') + sentinel('x', undefined, ', container_name: first');
  expect(errorOf(project(services))).toContain('container_name of x, but depends_on takes service names');
});

test('a Bitnami Sentinel starts with a missing host folder at /bitnami', () => {
  const service =
    '  w: { image: "bitnami/redis-sentinel:7.2", environment: [REDIS_MASTER_HOST=one], volumes: ["./absent:/bitnami"] }\n';
  expect(loadDeployment(project(service)).sentinels).toHaveLength(1);
});
