import { describe, expect, test } from 'vitest';
import { readYaml, toPlain } from '../../../src/util/parsing/yamlTree.ts';
import {
  errorsOf,
  readFixture,
  readRedisService,
  readServicesFrom,
  readValidProject,
  rejectionErrors,
} from './composeFixtures.ts';

/**
 * Maps each mount target to its source or content, with `:ro` appended if read-only. Also returns the
 * service's errors.
 */
function mountsOf(lines: string, rest = '', files = {}) {
  const text = `services:\n  r:\n    image: redis\n${lines}${rest}`;
  const project = readValidProject({ 'compose.yaml': text, ...files });
  const [{ mounts, problems }] = project.services as [(typeof project.services)[0]];
  const shown = mounts.map(({ target, source, content, readOnly }) => {
    const from = source === null ? (content ?? null) : source.replace(project.folder, '.');
    return [target, readOnly ? `${from}:ro` : from];
  });
  return { mounts: Object.fromEntries(shown), problems: errorsOf(problems) };
}

describe('mounts', () => {
  test('bind, named and anonymous volumes are read in short and long syntax', () => {
    const lines = `    tmpfs: /run
    volumes:
      - ./conf/:/conf/:ro,z
      - conf\\r.conf:/r.conf
      - .\\win:/win
      - C:\\data:/c
      - /abs:/abs
      - data:/data
      - /anonymous
      - { type: bind, source: long, target: /long, read_only: true }
      - { type: volume, source: bound, target: /bound }
`;
    const rest = `volumes:
  "conf\\\\r.conf":
  data:
  bound: { driver_opts: { type: none, o: bind, device: "$PWD/made" } }
`;
    expect(mountsOf(lines, rest, { 'made/x': '' })).toEqual({
      mounts: {
        '/conf': './conf:ro',
        '/r.conf': null,
        '/win': './win',
        '/c': 'C:\\data',
        '/abs': '/abs',
        '/data': null,
        '/anonymous': null,
        '/long': './long:ro',
        '/bound': './made',
        '/run': null,
      },
      problems: [],
    });
  });

  test('named volumes are recorded by mount path, anonymous ones are not', () => {
    const rest = 'volumes: { data: }\n';
    const text = `services:\n  r: { image: redis, volumes: ["data:/data/", "/x"] }\n${rest}`;
    const [redis] = readValidProject({ 'compose.yaml': text }).services;
    expect(redis!.volumes).toEqual(new Map([['/data', 'data']]));
  });

  test('volumes_from inherits mounts whose target is still free', () => {
    const all = readServicesFrom(`  a: { image: x, volumes: ["./a:/a", "./b:/b"] }
  r: { image: redis, volumes_from: ["a:ro"], volumes: ["./c:/b"] }
`);
    const { mounts, dependsOn } = all.get('r')!;
    expect(mounts.map(({ target, source }) => [target, source!.at(-1)])).toEqual([
      ['/b', 'c'],
      ['/a', 'a'],
    ]);
    expect(dependsOn).toEqual(['a']);
  });

  test('file configs and secrets are read-only; inline content is copied', () => {
    const lines = `    configs: [a, { source: b, target: /etc/b.conf, mode: 0440 }, { source: b, target: c.conf }]
    secrets: [pw, { source: env, target: other }]
`;
    const rest = `configs:
  a: { file: a.conf }
  b: { content: "port $PORT\\n" }
secrets:
  pw: { file: ./pw.txt }
  env: { environment: PORT }
`;
    const files = { 'a.conf': '', 'pw.txt': '', '.env': 'PORT=7\n' };
    expect(mountsOf(lines, rest, files)).toEqual({
      mounts: {
        '/a': './a.conf:ro',
        '/etc/b.conf': 'port 7\n',
        '/c.conf': 'port 7\n',
        '/run/secrets/pw': './pw.txt:ro',
        '/run/secrets/other': '7',
      },
      problems: [],
    });
  });

  test('a missing secret is an error of the service, but an external one is not', () => {
    const rest = 'secrets:\n  a: { file: no.txt }\n  b: { external: true }\n';
    expect(mountsOf('    secrets: [a, b]\n', rest).problems).toEqual([
      '6:14 a cannot be mounted, because its file does not exist',
    ]);
  });
});

describe('networks', () => {
  test('aliases, addresses and subnets are read, and unused networks are omitted', () => {
    const project = readValidProject({
      'compose.yaml': `services:
  a: { image: x }
  b:
    image: x
    networks:
      back: { aliases: [db], ipv4_address: 10.0.0.5 }
      out:
  c: { image: x, network_mode: host }
  d: { image: x, networks: [local] }
networks:
  unused:
  back:
    ipam:
      config:
        - { subnet: "fd00::/64" }
        - { subnet: 10.0.0.0/24, gateway: 10.0.0.9, ip_range: 10.0.0.128/25 }
  out: { external: true, name: host }
  local: { driver: host }
`,
    });
    expect(project.services.map(({ networks, networkMode }) => networkMode ?? networks)).toEqual([
      [{ network: 'default', aliases: [], address: null }],
      [
        { network: 'back', aliases: ['db'], address: '10.0.0.5' },
        { network: 'out', aliases: [], address: null },
      ],
      'host',
      [{ network: 'local', aliases: [], address: null }],
    ]);
    const none = { subnet: null, gateway: null, range: null, isPhysical: false, isOverlay: false };
    expect([...project.networks.values()]).toEqual([
      {
        name: 'back',
        subnet: '10.0.0.0/24',
        gateway: '10.0.0.9',
        range: '10.0.0.128/25',
        isHost: false,
        isOverlay: false,
        isExternal: false,
        isPhysical: false,
      },
      { name: 'out', ...none, isHost: true, isExternal: true },
      { name: 'local', ...none, isHost: true, isExternal: false },
      { name: 'default', ...none, isHost: false, isExternal: false },
    ]);
  });

  test('a static address must be inside the subnet of its network', () => {
    const project = readValidProject({
      'compose.yaml': `services:
  a: { image: x, networks: { n: { ipv4_address: 10.0.1.255 } } }
  b: { image: x, networks: { n: { ipv4_address: 10.0.2.0 } } }
  c: { image: x, networks: { default: { ipv4_address: 10.0.0.1 } } }
  d: { image: x, networks: { e: { ipv4_address: 10.0.0.1 } } }
networks:
  n: { ipam: { config: [{ subnet: 10.0.0.0/23 }] } }
  e: { external: true }
`,
    });
    expect(project.services.flatMap(({ problems }) => errorsOf(problems))).toEqual([
      '3:49 the address is not in a subnet of the network n',
      '4:55 the address is not in a subnet of the network default',
    ]);
  });

  test('ports support addresses, ranges and long syntax; UDP ports are ignored', () => {
    const { ports } = readRedisService(`    ports:
      - 6379
      - "1:2"
      - 127.0.0.1:3:4/tcp
      - "127.0.0.1::5"
      - "[::1]:6:7"
      - 10-11:20-21
      - 9:9/udp
      - { target: 8, published: "88", host_ip: 10.0.0.1 }
`);
    expect(ports.map(({ address, published, target }) => `${address} ${published} ${target}`)).toEqual([
      'null null 6379',
      'null 1 2',
      '127.0.0.1 3 4',
      '127.0.0.1 null 5',
      '::1 6 7',
      'null 10 20',
      'null 11 21',
      '10.0.0.1 88 8',
    ]);
  });

  test('extra_hosts may be a list or a mapping, and links may have an alias', () => {
    const all = readServicesFrom(`  r: { image: redis }
  a:
    image: x
    extra_hosts: ["h1:10.0.0.1", "h2=10.0.0.2", "h3=[::1]"]
    links: [r, "r:master"]
  b: { image: x, extra_hosts: { h: 10.0.0.1 } }
`);
    expect(Object.fromEntries(all.get('a')!.extraHosts)).toEqual({
      h1: '10.0.0.1',
      h2: '10.0.0.2',
      h3: '::1',
    });
    expect(Object.fromEntries(all.get('a')!.links)).toEqual({ r: 'r', master: 'r' });
    expect(all.get('a')!.dependsOn).toEqual(['r']);
    expect(Object.fromEntries(all.get('b')!.extraHosts)).toEqual({ h: '10.0.0.1' });
  });
});

describe('other service settings', () => {
  test('build may be a folder or a full mapping', () => {
    const project = readValidProject({
      'compose.yaml': `services:
  a: { build: ./a }
  b:
    build:
      context: b
      dockerfile: Dockerfile.prod
      args: [X=1, TAG]
      target: stage
      additional_contexts: { conf: ../conf, img: "docker-image://x" }
  c: { build: { dockerfile_inline: "FROM redis" } }
`,
      '.env': 'TAG=7\n',
    });
    const { folder } = project;
    expect(project.services.map(({ build }) => build)).toMatchObject([
      { context: `${folder}/a`, dockerfile: { file: `${folder}/a/Dockerfile` }, target: null },
      {
        context: `${folder}/b`,
        dockerfile: { file: `${folder}/b/Dockerfile.prod` },
        args: new Map(Object.entries({ X: '1', TAG: '7' })),
        target: 'stage',
        contexts: new Map([
          ['conf', expect.stringMatching(/\/conf$/)],
          ['img', 'docker-image://x'],
        ]),
      },
      { context: folder, dockerfile: { text: 'FROM redis', at: { line: 10, column: 36 } } },
    ]);
  });

  test('the container count and stop grace period are read', () => {
    expect(readRedisService('    scale: 3\n    stop_grace_period: 1m30.5s\n')).toMatchObject({
      count: 3,
      stopGraceMs: 90_500,
    });
    expect(readRedisService('    deploy: { replicas: "0" }\n')).toMatchObject({
      count: 0,
      stopGraceMs: 10_000,
    });
  });

  test('anchors, merge keys and extensions are supported', () => {
    const project = readValidProject({
      'compose.yaml': `x-redis: &redis
  image: redis
  environment: &env { A: 1 }
x-sentinelsim: { seed: 7 }
services:
  r:
    <<: *redis
    environment: { <<: *env, B: 2 }
    x-note: any
`,
    });
    expect(Object.fromEntries(project.services[0]!.environment)).toEqual({ A: '1', B: '2' });
    const again = readYaml('[&a one, &b [&a two], &a three, *b, *a]', 'x.yaml', []);
    expect(toPlain(again!)).toEqual(['one', ['two'], 'three', ['two'], 'three']);
    expect(project.extension).toMatchObject({ kind: 'mapping', at: { line: 4, column: 16 } });
  });
});

describe('input that Docker Compose rejects', () => {
  test.each([
    ['an unknown key', 'comand: x', '4:5 unknown key comand in the service r'],
    ['a value of the wrong type', 'ports: { a: b }', '4:12 ports cannot be a mapping'],
    ['an unknown dependency', 'depends_on: [x]', '4:18 unknown service x'],
    [
      'a volume that is not declared',
      'volumes: ["data:/data"]',
      '4:15 data is not defined in the top-level volumes section',
    ],
    [
      'a network that is not declared',
      'networks: [back]',
      '4:16 the network back is not defined in the top-level networks section',
    ],
    [
      'a secret that is not declared',
      'secrets: [pw]',
      '4:15 pw is not defined in the top-level secrets section',
    ],
    [
      'a space after the colon of a volume',
      'volumes: [./a: /b]',
      '4:15 a mapping is not allowed in this list',
    ],
    [
      'a mapping in an environment list',
      'environment: [{ A: 1 }]',
      '4:19 a mapping is not allowed in this list',
    ],
    ['a service that depends on itself', 'links: [r]', '2:3 the depends_on entries form a cycle'],
    ['an invalid port', 'ports: ["a:b"]', '4:13 invalid port'],
    ['an invalid volume', 'volumes: ["./a:/b:ro:x"]', '4:15 invalid volume specification'],
    ['a duration without a unit', 'stop_grace_period: 30', '4:24 stop_grace_period is not a duration'],
  ])('rejects %s', (_, line, error) => {
    expect(rejectionErrors({ 'compose.yaml': `services:\n  r:\n    image: redis\n    ${line}\n` })).toEqual([
      error,
    ]);
  });

  test('a dependency cycle through links and network_mode is rejected', () => {
    const text = `services:
  a: { image: x, depends_on: [b] }
  b: { image: x, links: [c] }
  c: { image: x, network_mode: "service:b" }
`;
    const { project, problems } = readFixture({ 'compose.yaml': text });
    expect(project).toBeNull();
    expect(problems).toMatchObject([{ at: { line: 3 }, found: 'b -> c -> b' }]);
  });

  test('a service without an image, a version 1 file, an unrelated file and an empty file are rejected', () => {
    expect(rejectionErrors({ 'compose.yaml': 'services:\n  r: { command: x }\n' })).toEqual([
      '2:3 the service r has neither image nor build',
    ]);
    expect(rejectionErrors({ 'compose.yaml': 'redis:\n  image: redis\n' })).toEqual([
      expect.stringMatching('^1:1 this file uses Compose file format 1'),
    ]);
    expect(rejectionErrors({ 'compose.yaml': 'kind: Pod\n' })).toEqual(['1:1 the file has no services']);
    expect(rejectionErrors({ 'compose.yaml': '' })).toEqual(['1:1 the file has no services']);
  });

  test('an optional dependency may be inactive, and syntax that older versions accepted only warns', () => {
    const text = `services:
  r:
    image: redis
    healthcheck: { test: [redis-cli, ping] }
    environment:
    depends_on: { x: { condition: service_started, required: false } }
  x: { image: x, profiles: [p] }
`;
    const { project, problems } = readFixture({ 'compose.yaml': text });
    expect(project!.services[0]!.dependsOn).toEqual([]);
    expect(problems).toMatchObject([
      { severity: 'warning', hint: 'remove the line environment:' },
      { severity: 'warning', message: expect.stringContaining('2.16') },
    ]);
  });
});
