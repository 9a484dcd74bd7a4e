import { join, relative } from 'node:path';
import { describe, expect, test } from 'vitest';
import { findDeployments } from '../../src/load/findDeployments.ts';
import { prepare } from '../../src/load/prepare.ts';
import { diagnosticsOf, type Files, writeFiles } from '../support/inputFiles.ts';

const MASTER = '  one: { image: "redis:7.2" }\n';
const REPLICA = '  two: { image: "redis:7.2", command: redis-server --replicaof one 6379 }\n';
const SENTINEL = '  watch: { image: "bitnami/redis-sentinel:7.2", environment: [REDIS_MASTER_HOST=one] }\n';
const PLAIN = `services:\n  cache: { image: "redis:7.2" }\n`;
const WHOLE = `services:\n${MASTER}${REPLICA}${SENTINEL}`;
const withProfile = (service: string, profiles: string) =>
  service.replace('{ ', `{ profiles: [${profiles}], `);

function hostFiles(folder: string): Files {
  const sentinel = 'sentinel monitor m 10.0.0.1 6379 2\n';
  return {
    [`${folder}/a/redis.conf`]: 'bind 10.0.0.1\n',
    [`${folder}/a/sentinel.conf`]: sentinel,
    [`${folder}/b/redis.conf`]: 'replicaof 10.0.0.1 6379\n',
    [`${folder}/b/sentinel.conf`]: sentinel,
  };
}

function found(files: Files): string[] {
  const root = writeFiles(files);
  return findDeployments(root).deployments.map(({ path, overrides }) =>
    [path, ...overrides].map((each) => relative(root, each)).join(' + '),
  );
}

function load(files: Files, path = '.') {
  const root = writeFiles(files);
  const prepared = prepare(join(root, path), { sentinelsOptional: true });
  const { redis, sentinels, notes } = prepared.scenario.deployment;
  const nodes = [...redis, ...sentinels].map(({ name }) => name);
  return {
    path: relative(root, prepared.path),
    reading: prepared.reading,
    nodes,
    notes: notes.map(({ message }) => message),
  };
}

describe('the search of a folder', () => {
  test.each<[string, Files, string[]]>([
    [
      'takes any file name and depth',
      { 'a/b/c/stack.yml': WHOLE, 'a/compose.yaml': PLAIN },
      ['a/b/c/stack.yml'],
    ],
    ['skips dependencies', { 'node_modules/x/compose.yaml': WHOLE, 'vendor/compose.yaml': WHOLE }, []],
    [
      'counts a file that does not load',
      { 'a/x.yml': `${WHOLE}nonsense: 1\n`, 'b/x.yml': WHOLE },
      ['a/x.yml', 'b/x.yml'],
    ],
    [
      'counts an included file once',
      { 'a/compose.yaml': 'include: [ha.yml]\n', 'a/ha.yml': WHOLE },
      ['a/compose.yaml'],
    ],
    [
      'adds the base of an override',
      {
        'a/compose.yaml': `services:\n${MASTER}`,
        'a/ha.yml': `services:\n  one: { restart: always }\n${REPLICA}${SENTINEL}`,
      },
      ['a/compose.yaml + a/ha.yml'],
    ],
    [
      'passes over another product called Sentinel',
      { 'a/compose.yaml': `${PLAIN}  sentinel-api: { image: sentinel-api, ports: ["80:80"] }\n` },
      [],
    ],
    [
      'counts an unknown image with the settings of a Sentinel',
      { 'a/compose.yaml': `${PLAIN}  sentinel-east: { image: sentinel-east, environment: [QUORUM=2] }\n` },
      ['a/compose.yaml'],
    ],
    [
      'finds Sentinels whose server has no file',
      {
        'a/b/sentinel-1.conf': 'sentinel monitor m 127.0.0.1 6379 1\n',
        'a/b/sentinel-2.conf': 'port 26380\nsentinel monitor m 127.0.0.1 6379 1\n',
      },
      ['a/b'],
    ],
    ['takes the hosts of config files as one', hostFiles('ops/site'), ['ops/site']],
    [
      'leaves out the config files of a project',
      { 'a/compose.yaml': WHOLE, ...hostFiles('a/conf') },
      ['a/compose.yaml'],
    ],
  ])('%s', (_, files, expected) => {
    expect(found(files)).toEqual(expected);
  });

  test('the only deployment with Sentinels wins over a default file, and is named', () => {
    const { path, nodes, notes } = load({ 'compose.yaml': PLAIN, 'compose-ha.yaml': WHOLE });
    expect({ path, nodes }).toEqual({ path: 'compose-ha.yaml', nodes: ['one', 'two', 'watch'] });
    expect(notes[0]).toMatch(/the only deployment with Sentinels/);
  });

  test('a file is not merged with a whole deployment beside it', () => {
    expect(load({ 'plain.yaml': PLAIN, 'ha.yaml': WHOLE }, 'plain.yaml').nodes).toEqual(['cache']);
  });

  test("a scenario keeps its folder's own deployment", () => {
    const files = { 'p/compose.yaml': PLAIN, 'p/x/y/compose.yaml': WHOLE, 's.yaml': 'deployment: p\n' };
    expect(load(files, 's.yaml').nodes).toEqual(['cache']);
  });

  test('several deployments are listed', () => {
    const root = writeFiles({ 'a/compose.yaml': WHOLE, 'b/compose.yaml': PLAIN, 'c/ha.yml': WHOLE });
    const [error, ...listed] = diagnosticsOf(() => prepare(root));
    expect(error!.message).toBe('the folder has 2 deployments with Sentinels');
    expect(listed.map(({ at }) => relative(root, at.file))).toEqual(['a/compose.yaml', 'c/ha.yml']);
  });
});

describe('profiles', () => {
  const compose = (...services: string[]) => ({ 'compose.yaml': `services:\n${services.join('')}` });
  const SMALL_OR_ALL = compose(
    withProfile(MASTER, 'small, all'),
    withProfile(REPLICA, 'all'),
    withProfile(SENTINEL, 'small, all'),
  );

  test('the one with a replica is chosen', () => {
    expect(load(SMALL_OR_ALL).reading?.profile).toEqual(['all']);
  });

  test('two are combined', () => {
    const files = compose(
      withProfile(MASTER, 'data'),
      withProfile(REPLICA, 'data'),
      withProfile(SENTINEL, 'ha'),
    );
    expect(load(files).reading?.profile).toEqual(['data', 'ha']);
  });

  test('a scenario takes the first with Sentinels, unless it names one', () => {
    const nodesOf = (deployment: string) =>
      load({ ...SMALL_OR_ALL, 's.yaml': `deployment: ${deployment}\n` }, 's.yaml').nodes;
    expect(nodesOf('.')).toEqual(['one', 'watch']);
    expect(nodesOf('{ path: ., profile: [all] }')).toEqual(['one', 'two', 'watch']);
  });
});

describe('a base and its overlay', () => {
  const files = {
    'compose.yaml': 'services:\n  one: { image: "redis:7.2", command: --hz 11 }\n',
    'compose.ha.yaml': `services:\n  one: { command: --hz 22 }\n${REPLICA}${SENTINEL}`,
  };

  test.each(['.', 'compose.yaml', 'compose.ha.yaml'])('the overlay wins for the target %s', (target) => {
    expect(prepare(join(writeFiles(files), target)).scenario.deployment.redis[0].config.hz).toBe(22);
  });

  test('they are one project, also in other folders or by a documented command', () => {
    expect(found({ 'a/compose.yaml': WHOLE, 'a/compose.override.yaml': WHOLE })).toEqual(['a/compose.yaml']);
    expect(
      found({ 'compose.yaml': files['compose.yaml'], 'ha/more.yaml': files['compose.ha.yaml'] }),
    ).toEqual(['compose.yaml + ha/more.yaml']);
    expect(
      found({ 'a.yaml': PLAIN, 'b.yaml': WHOLE, Makefile: 'up:\n\tdocker compose -f a.yaml -f b.yaml up\n' }),
    ).toEqual(['a.yaml + b.yaml']);
  });
});

test('a later overlay counts if every documented command has it', () => {
  const files = { 'a.yaml': PLAIN, 'b.yaml': WHOLE, 'c.yaml': 'services: { one: { command: --hz 22 } }' };
  const [short, long] = ['', ' -f c.yaml'].map((more) => `docker compose -f a.yaml -f b.yaml${more} up\n`);
  expect(found({ ...files, README: long })).toEqual(['a.yaml + b.yaml + c.yaml']);
  expect(found({ ...files, README: long + short })).toEqual(['a.yaml + b.yaml']);
});

describe('files that are not what their folder suggests', () => {
  const refusalOf = (files) => diagnosticsOf(() => load(files))[0].message;
  const DOCKERFILE = 'FROM redis:7.2\nCOPY *.conf /etc/\n';

  test('build folders yield to the project that runs their images', () => {
    const files = { ...hostFiles('.'), 'a/Dockerfile': DOCKERFILE, 'run/prod/compose.yaml': WHOLE };
    expect(load(files).nodes).toEqual(['one', 'two', 'watch']);
  });

  test('build folders alone load only if their files are complete', () => {
    const files = { ...hostFiles('.'), 'a/Dockerfile': DOCKERFILE };
    expect(load(files).notes.join()).toContain('go into this image');
    expect(refusalOf({ ...files, './b/redis.conf': 'port 6379\n' })).toContain('go into this image');
  });

  test('a line that Redis would refuse is no finding if the image edits the file', () => {
    const files = { ...hostFiles('.'), './a/redis.conf': 'bind 10.0.0.1\nport THE_PORT\n' };
    const image = { 'a/Dockerfile': `${DOCKERFILE}COPY start.sh /\n`, 'a/start.sh': '# no sed here\n' };
    expect(refusalOf({ ...files, ...image })).toContain('Redis refuses the line');
    const script = { 'a/start.sh': 'sed -i s/THE_PORT/$PORT/ /etc/redis.conf\n' };
    expect(refusalOf({ ...files, ...image, ...script })).toContain('go into this image');
  });

  test.each([
    ['the package mirror', `${DOCKERFILE}RUN sed -i "s/debian.org/$MIRROR/" /etc/apt/sources.list\n`],
    ['sysctl.conf', `${DOCKERFILE}RUN sed -i s/a/b/ /etc/sysctl.conf\n`],
    ['nothing', `${DOCKERFILE}RUN apt-get install perl curl && chmod 600 /etc/redis.conf\n`],
    ['only in a README', 'FROM redis:7.2\nCOPY . /etc/\n'],
    ['another file', 'FROM redis:7.2\nCOPY sentinel.conf /\nRUN sed -i s/a/b/ /sentinel.conf\n'],
  ])('a typo is a finding if the image edits %s', (_, dockerfile) => {
    const image = { 'a/Dockerfile': dockerfile, 'a/README.md': 'sed -i s/a/b/ redis.conf\n' };
    const files = { ...hostFiles('.'), './a/redis.conf': 'bind 10.0.0.1\nmaxmemroy 1gb\n', ...image };
    expect(refusalOf(files)).toContain('Redis refuses the line');
  });

  test('a copy of a Bitnami chart is found beside the manifests of its client', () => {
    const container =
      '{ name: shop, image: shop-redis-client, env: [{ name: NODES, value: "cache:26379" }] }';
    const spec = `{ selector: { matchLabels: { a: b } }, template: { metadata: { labels: { a: b } }, spec: { containers: [${container}] } } }`;
    const files = {
      'app/shop.yaml': `apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: shop }\nspec: ${spec}\n`,
      'cache/Chart.yaml': 'name: redis\nhome: https://bitnami.com\n',
      'cache/templates/nodes.yaml': 'command: redis-server --sentinel\n',
      'cache/values.yaml': 'sentinel:\n  enabled: true\n',
    };
    expect(found(files)).toEqual(['cache/values.yaml']);
    expect(load(files).notes.join()).toContain('templates are not read');
    expect(found({ ...files, 'cache/Chart.yaml': 'name: redis\n' })).toEqual([]);
    expect(found({ ...files, 'dev/compose.yaml': WHOLE })).toEqual(['dev/compose.yaml']);
    const own = {
      'own/Chart.yaml': 'name: own\n',
      'own/templates/a.yaml': 'command: redis-server --sentinel\n',
    };
    expect(found({ ...files, ...own })).toEqual([]);
  });

  test('only the setup of a Bitnami Sentinel asks for a password after the next pull', () => {
    const notesWith = (fields: string) =>
      load({
        'compose.yaml': `services:\n${MASTER}${REPLICA}  watch: { image: bitnami/redis-sentinel, ${fields} }\n`,
      }).notes.join();
    const script =
      'echo sentinel resolve-hostnames yes >/tmp/s; echo sentinel monitor m one 6379 1 >>/tmp/s; redis-sentinel /tmp/s';
    expect(notesWith('environment: [REDIS_MASTER_HOST=one]')).toContain('next image pull');
    expect(notesWith(`entrypoint: [sh, -c, "${script}"]`)).not.toContain('next image pull');
  });

  const resource = (apiVersion, kind, spec) => ({
    'a/compose.yaml': PLAIN,
    'b/compose.yaml': PLAIN,
    'k/r.yaml': `apiVersion: ${apiVersion}/v1\nkind: ${kind}\nmetadata: { name: q }\nspec: ${spec}\n`,
  });

  test.each([
    ['apps.kubeblocks.io', 'Cluster', '{ componentSpecs: [{ name: redis-sentinel, replicas: 3 }] }'],
    ['kubedb.com', 'Redis', '{ mode: Sentinel }'],
    ['cache.example.com', 'Valkey', '{ sentinel: { enabled: true } }'],
    ['db.example.com', 'Store', '{ sentinel: { size: 3 } }'],
    ['databases.spotahome.com', 'RedisFailover', '{}'],
  ])('the resource of %s is named', (...parts) => {
    expect(refusalOf(resource(...parts))).toContain(`the ${parts[1]} q is a custom resource`);
  });

  test.each([
    ['cache.example.com', 'Valkey', '{ sentinel: { enabled: false } }'],
    ['app.example.com', 'Shop', '{ sentinel: { host: s, port: 26379 } }'],
    ['monitoring.coreos.com', 'ServiceMonitor', '{ endpoints: [{ port: sentinel }] }'],
  ])('the resource of %s runs no Sentinel', (...parts) => {
    expect(found(resource(...parts))).toEqual([]);
  });

  test('Chart.lock decides the version of a range', () => {
    const chart = (version) => `dependencies: [{ name: redis, repository: bitnami, version: ${version} }]`;
    const files = { 'Chart.yaml': chart('20.x.x'), 'values.yaml': 'redis: { sentinel: { enabled: true } }' };
    expect(load(files, 'values.yaml').notes.join()).not.toContain('pod IP');
    expect(load({ ...files, 'Chart.lock': chart('20.11.3') }, 'values.yaml').notes.join()).toContain(
      'pod IP',
    );
  });

  test('values belong to the chart beside them only if it reads them', () => {
    const files = (value) => ({
      'Chart.yaml': 'name: shop\ndescription: Needs Redis\n',
      'templates/a.yaml': `x: {{ .Values.${value} }}\n`,
      'store.yaml': 'architecture: replication\nsentinel: { enabled: true }\n',
    });
    expect(load(files('greeting'), 'store.yaml').nodes).toHaveLength(6);
    expect(() => load(files('sentinel.enabled'), 'store.yaml')).toThrow("not Bitnami's");
  });
});
