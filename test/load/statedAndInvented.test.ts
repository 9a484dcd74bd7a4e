/** What the files state comes before a guess, and no error or Fix rests on a guess. */
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { assertTimersFit } from '../../src/domain/scenario/scenarioLimits.ts';
import { FILE_RULES } from '../../src/lint/allRules.ts';
import { findAll } from '../../src/lint/runRules.ts';
import { loadDeployment } from '../../src/load/loadDeployment.ts';
import { prepare } from '../../src/load/prepare.ts';
import { loadLintContext } from '../../src/verdict/check/loadLintContext.ts';
import { diagnosticsOf, namedProject, writeFiles } from '../support/inputFiles.ts';

const findingsOf = (files) => findAll(loadLintContext(namedProject(files), {}), FILE_RULES);
const errorsOf = (files) => findingsOf(files).filter(({ severity }) => severity === 'error');
const rulesOf = (findings) => findings.map(({ rule }) => rule.id);
const uncheckedIn = (files) =>
  loadLintContext(namedProject(files), {}).problems.flatMap(({ notChecked }) => notChecked ?? []);

function composeProject(monitorLines, { first = {}, each = {}, top = {}, file = 'compose.yaml' } = {}) {
  const service = (command, more = {}) => ({ image: 'redis:7.2', command, ...more, ...each });
  const services = {
    ...first,
    main: service('redis-server --appendonly yes'),
    copy: service('redis-server --appendonly yes --replicaof main 6379'),
  };
  const files = {};
  for (const name of ['s1', 's2', 's3']) {
    services[name] = service('redis-sentinel /data/s.conf', { volumes: [`./${name}:/data`] });
    files[`${name}/s.conf`] = `${monitorLines}\n`;
  }
  return { ...files, [file]: stringify({ services, ...top }, { aliasDuplicateObjects: false }) };
}

function hostFolders(names, master, { redis = '', sentinel = '' } = {}) {
  return Object.fromEntries(
    names.flatMap((name, index) => [
      [`${name}/redis.conf`, `protected-mode no\n${index === 0 ? '' : `replicaof ${master} 6379\n`}${redis}`],
      [`${name}/sentinel.conf`, `sentinel monitor m ${master} 6379 2\n${sentinel}`],
    ]),
  );
}

describe('an invented address or name', () => {
  // Containers that start earlier take the first addresses of the network.
  const OTHER_CHOICES = [1, 2].map((replicas) => ({
    first: { web: { image: 'nginx', deploy: { replicas } } },
  }));

  test.each([
    'sentinel monitor m 127.0.0.1 6379 2',
    'sentinel monitor m 127.0.0.1 6379 2\nsentinel known-replica m 172.23.0.2 6379\nsentinel known-replica m 172.23.0.3 6379',
    'sentinel monitor m 192.0.2.9 6379 2\nsentinel known-replica m 172.18.0.3 6379',
    'sentinel resolve-hostnames yes\nsentinel monitor m main 6380 2',
  ])('changes no Fix of the monitored address: %s', (lines) => {
    const fixesWith = (choice) =>
      findingsOf(composeProject(lines, choice))
        .filter(({ rule }) => rule.id === 'master-not-found')
        .map(({ severity, fix }) => [severity, fix]);
    const fixes = fixesWith({});
    expect(fixes[0][1]).toMatch(/\bmain 6379/);
    for (const choice of OTHER_CHOICES) expect(fixesWith(choice)).toEqual(fixes);
  });

  test('that a script has looked up becomes a placeholder', () => {
    const files = composeProject('sentinel resolve-hostnames yes\nsentinel monitor m main 6379 2');
    const script =
      'echo "sentinel monitor m $$(getent hosts main | cut -c1-10) 6380 2" > /tmp/s; redis-sentinel /tmp/s';
    const project = parse(files['compose.yaml']);
    project.services.s1.command = ['sh', '-c', script];
    const fixes = findingsOf({ ...files, 'compose.yaml': JSON.stringify(project) }).map(({ fix }) => fix);
    expect(fixes.join()).toContain('<address of main> 6379');
    expect(fixes.join()).not.toContain('172.18.');
  });

  const EXTERNAL = { top: { networks: { default: { external: true, name: 'lan' } } } };
  const BY_NAME = 'sentinel resolve-hostnames yes\nsentinel monitor m store-main-1 6379 2';

  test.each([
    ['an address on an external network', 'sentinel monitor m 10.9.0.7 6379 2', EXTERNAL],
    ['a container of a project without a name', BY_NAME, {}],
  ])('may be the reason why %s is not found, which is not checked', (_, lines, options) => {
    const files = composeProject(lines, options);
    expect(rulesOf(findingsOf(files))).not.toContain('master-not-found');
    expect(uncheckedIn(files)).toContain('address');
  });

  test.each([
    ['an address that Docker never assigns', 'sentinel monitor m 10.9.0.7 6379 2', {}],
    ['a container of a project with another name', BY_NAME, { top: { name: 'bank' } }],
  ])('does not excuse %s', (_, lines, options) => {
    expect(rulesOf(findingsOf(composeProject(lines, options)))).toContain('master-not-found');
  });
});

describe('a template', () => {
  const MONITOR = 'sentinel resolve-hostnames yes\nsentinel monitor m main 6379 2';
  const withoutNetwork = (file, script) => ({
    ...composeProject(MONITOR, { each: { networks: ['back'] }, file }),
    'up.sh': script,
  });

  test.each([
    ['compose.tmpl.yml', 'envsubst < compose.tmpl.yml > "$OUT"'],
    ['compose-base.yml', 'cat compose-base.yml > compose.yml\ncat networks.txt >> compose.yml'],
    ['compose-base.yml', 'cat compose-base.yml networks.txt > compose.yml'],
    ['compose-base.yml', 'cp compose-base.yml compose.yml\necho "networks: { back: }" >> compose.yml'],
  ])('lacks nothing: %s, %j', (file, script) => {
    expect(rulesOf(errorsOf(withoutNetwork(file, script)))).toEqual([]);
    expect(uncheckedIn(withoutNetwork(file, script))).toContain('placeholder');
  });

  test.each([
    'cp compose-base.yml /srv/compose.yml',
    'cat compose-base.yml > /srv/compose.yml',
    'yq .services compose-base.yml > services.txt',
    'docker compose -f compose-base.yml up > up.log',
  ])('is not what %j makes of a file', (script) => {
    expect(rulesOf(errorsOf(withoutNetwork('compose-base.yml', script)))).toContain('does-not-start');
  });

  test('by its name alone keeps the error of a line without a placeholder', () => {
    const files = composeProject('sentinel monitor m main 6379 2', { file: 'compose.tmpl.yml' });
    expect(rulesOf(errorsOf(files))).toContain('hostname-not-resolved');
    expect(rulesOf(errorsOf(withoutNetwork('compose.tmpl.yml', '')))).toContain('does-not-start');
  });

  test('that lacks its replicas hides no mistyped directive of another file', () => {
    const files = composeProject(`${MONITOR}\nsentinel paralel-syncs m 1`);
    const template = files['compose.yaml'].replace(' --replicaof main 6379', '');
    const script = 'cat compose.yaml replicas.txt > /srv/compose.yml';
    expect(rulesOf(errorsOf({ ...files, 'compose.yaml': template, 'up.sh': script }))).toContain(
      'bad-directive',
    );
  });

  test('keeps the error of a mistyped directive', () => {
    const files = hostFolders(['a', 'b', 'c'], '10.0.0.1', { redis: 'apendonly yes\n' });
    const script = 'sed s/6379/7000/ redis.conf > other.conf';
    expect(rulesOf(errorsOf({ ...files, 'a/fill.sh': script }))).toContain('bad-directive');
  });
});

describe('what the files state', () => {
  test.each([[['10.7.0.1', '10.7.0.2', '10.7.0.3']], [['db-10.7.0.1', 'db-10.7.0.2', 'db-10.7.0.3']]])(
    'the folders %j give the addresses',
    (names) => {
      const { addresses } = loadDeployment(writeFiles(hostFolders(names, '10.7.0.1')));
      expect([...addresses.values()]).toEqual(['10.7.0.1', '10.7.0.2', '10.7.0.3']);
    },
  );

  test('a wrong port does not make the name of a shared machine unknown', () => {
    const files = composeProject('sentinel resolve-hostnames yes\nsentinel monitor m main 6380 2');
    const project = parse(files['compose.yaml']);
    project.services.s1.network_mode = 'service:main';
    const findings = findingsOf({ ...files, 'compose.yaml': JSON.stringify(project) });
    const { message, fix } = findings.find(({ rule }) => rule.id === 'master-not-found');
    expect(message).toContain('port 6380 of main');
    expect(fix).toContain('port 6379');
  });

  test('folders with addresses of another network give none', () => {
    const files = hostFolders(['192.0.2.1', '192.0.2.2', '192.0.2.3'], '10.7.0.1');
    expect([...loadDeployment(writeFiles(files)).addresses.values()]).toEqual(['10.7.0.1']);
  });

  test.each(['/etc/redis/conf.d/*.conf', 'conf.d/*.conf'])('include %s means that folder only', (pattern) => {
    const files = hostFolders(['a', 'b'], '10.0.0.1', { redis: `include ${pattern}\n` });
    const { redis, notes } = loadDeployment(writeFiles({ ...files, 'a/conf.d/x.conf': 'appendonly yes\n' }));
    expect(redis.map(({ config }) => config.appendonly)).toEqual([true, false]);
    expect(notes.filter(({ notChecked }) => notChecked === 'include')).toHaveLength(1);
  });

  test("a script on the host's network may assign the roles", () => {
    const service = (command) => ({ image: 'redis:7.2', network_mode: 'host', command });
    const services = {
      a: service('redis-server --port 7001'),
      b: service('redis-server --port 7002'),
      s: service(['sh', '-c', 'touch /tmp/s; redis-sentinel /tmp/s']),
    };
    const script =
      'redis-cli -p 7002 replicaof localhost 7001\nredis-cli -p 26379 sentinel monitor m 127.0.0.1 7001 1';
    const files = { 'compose.yaml': JSON.stringify({ services }), 'join.sh': script };
    expect(rulesOf(errorsOf(files))).toEqual([]);
    expect(uncheckedIn(files)).toContain('setup-file');
  });

  const subchart = (isOn) =>
    writeFiles({
      'Chart.yaml': 'apiVersion: v1\nname: shop\nversion: 1.0.0\n',
      'requirements.yaml':
        'dependencies: [{ name: redis, version: 20.3.0, repository: "oci://a.test/bitnami", condition: redis.wanted }]',
      'values.yaml': `redis: { wanted: ${isOn}, sentinel: { enabled: true } }`,
    });

  test('requirements.yaml gives the version, and its condition is no ignored value', () => {
    const { redis, notes } = loadDeployment(subchart(true));
    expect(redis[0].server).toMatchObject({ version: [7, 4, 1] });
    expect(notes.map(({ message }) => message).join()).not.toContain('wanted');
  });

  test('a subchart whose condition is false is not simulated', () => {
    const [{ message }] = diagnosticsOf(() => loadDeployment(join(subchart(false), 'values.yaml')));
    expect(message).toContain('redis.wanted is false');
  });
});

test('a down-after of a day is refused only if the timeline waits for it', () => {
  const monitor = ['sentinel monitor m 10.0.0.1 6379 1', 'sentinel down-after-milliseconds m 86400000'];
  const topology = {
    redis: { r1: [] },
    sentinels: { s1: monitor },
    wiring: { addresses: { r1: '10.0.0.1' } },
  };
  const scenarioOf = (more) => {
    const text = stringify({ topology, timeline: [{ at: '1s', crash: 'r1' }], ...more });
    return prepare(join(writeFiles({ 'day.yaml': text }), 'day.yaml')).scenario;
  };
  expect(() => assertTimersFit(scenarioOf({ duration: '60s' }))).not.toThrow();
  expect(diagnosticsOf(() => assertTimersFit(scenarioOf({})))[0].message).toContain('too long to simulate');
});

test('a day on one of three Sentinels is refused only if the run waits for it', () => {
  const change = [{ name: 'sentinel-1.down-after-milliseconds', value: '24h' }];
  const assertionWith = (options) => () =>
    assertTimersFit(prepare('example:basic', { change, ...options }).scenario);
  expect(assertionWith({})).not.toThrow();
  expect(assertionWith({ fault: ['crash @master'] })).toThrow('too long to simulate');
});

// As Sentinel 7.0.15, 8.8.0 and Valkey 9.1.0 read them.
describe('a number beyond 32 bits', () => {
  const filesWith = (line) => hostFolders(['a', 'b', 'c'], '10.0.0.1', { sentinel: `sentinel ${line}\n` });

  test.each([
    'failover-timeout m 2147483648',
    'down-after-milliseconds m 99999999999999999999',
    'master-reboot-down-after-period m 2147483648',
    'monitor other 10.0.0.1 6379 2147483648',
  ])('is refused if it wraps to less than 1: %s', (line) => {
    expect(rulesOf(errorsOf(filesWith(line)))).toContain('bad-directive');
  });

  test('wraps with a warning, unless it is an epoch', () => {
    const files = filesWith('down-after-milliseconds m 4294972296\nsentinel config-epoch m 4294972296');
    const [master] = loadDeployment(writeFiles(files)).sentinels[0].config.masters;
    expect(master).toMatchObject({ downAfterMs: 5000, configEpoch: 4294972296 });
    expect(rulesOf(findingsOf(files))).toContain('setting-without-effect');
  });

  test('is refused in a change', () => {
    const change = [{ name: 'failover-timeout', value: '4294972296' }];
    const folder = writeFiles(filesWith('parallel-syncs m 1'));
    expect(diagnosticsOf(() => loadDeployment(folder, { change }))[0].message).toContain('32 bits');
  });
});
