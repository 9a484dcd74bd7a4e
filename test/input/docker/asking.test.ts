/** Start scripts that ask the servers of other containers. */
import { expect, test } from 'vitest';
import type { Container, Site, Start } from '../../../src/input/docker/container.ts';
import { readFile } from '../../../src/input/docker/files.ts';
import { buildImage } from '../../../src/input/docker/imageLayer.ts';
import { imageNamed } from '../../../src/input/docker/knownImages.ts';
import { startContainers } from '../../../src/input/docker/start.ts';
import { ALONE } from './site.ts';

/** Name → its script, or more about it. They get addresses in their order. */
type Given = Readonly<Record<string, string | ({ readonly script: string } & Partial<Site>)>>;

function startAll(given: Given): Readonly<Record<string, Start>> {
  const names = Object.keys(given);
  const addresses = new Map(names.map((name, at) => [name, [`172.18.0.${at + 2}`]]));
  const containers = names.map((name): Container => {
    const entry = given[name]!;
    const { script, ...site } = typeof entry === 'string' ? { script: entry } : entry;
    const [address] = addresses.get(name)!;
    return {
      site: { ...ALONE, name, service: name, machine: name, addresses: [address!], ...site },
      hostname: name,
      address: address!,
      fullName: `lab-${name}-1.default`,
      hosts: addresses,
      isAlpine: true,
      installed: '',
      files: {
        image: buildImage(imageNamed('redis:7.2-alpine')).layer,
        mounts: [],
        written: new Map(),
        read: new Set(),
      },
      build: [],
      call: { words: ['sh', '-c', script], environment: new Map(), folder: '/data', isRoot: true, input: '' },
    };
  });
  const starts = startContainers(containers);
  return Object.fromEntries(names.map((name, at) => [name, starts[at]!]));
}

/** What a script has written to /told before its server started. */
function told({ servers, failure }: Start): string {
  expect(failure).toBe(null);
  return readFile(servers[0]!.files, '/told').text;
}

const SENTINEL = `printf 'sentinel resolve-hostnames yes\\nsentinel monitor cache r1 6379 2\\n' > /s.conf; redis-sentinel /s.conf`;
const ask = (question: string) => `redis-cli ${question} > /told 2>&1; redis-server`;

test('a master without replicas says so, and has one as soon as one follows it', () => {
  const { early, late } = startAll({
    r1: 'redis-server',
    early: ask('-h r1 role'),
    r2: 'sleep 5; redis-server --replicaof r1 6379',
    late: `sleep 9; ${ask('-h r1 info replication | grep -E "role|connected_slaves" | tr -d "\\r"')}`,
  });
  expect(told(early!)).toBe('master\n0\n\n');
  expect(told(late!)).toBe('role:master\nconnected_slaves:1\n');
});

test('a Sentinel names its master by address, knows the others after a while, and no other master', () => {
  const { who, nobody, quorum, early } = startAll({
    r1: 'redis-server',
    s1: SENTINEL,
    s2: SENTINEL,
    who: ask('-h s1 -p 26379 sentinel get-master-addr-by-name cache'),
    nobody: ask('-h s1 -p 26379 sentinel get-master-addr-by-name other'),
    early: ask('-h s1 -p 26379 sentinel ckquorum cache'),
    quorum: `sleep 4; ${ask('-h s1 -p 26379 sentinel ckquorum cache')}`,
  });
  expect(told(who!)).toBe('172.18.0.2\n6379\n');
  expect(told(nobody!)).toBe('\n');
  expect(told(early!)).toMatch(/^NOQUORUM 1 usable/);
  expect(told(quorum!)).toMatch(/^OK 2 usable/);
});

test('a server with a password answers nobody without it', () => {
  const { none, wrong, right } = startAll({
    r1: 'redis-server --requirepass secret',
    none: ask('-h r1 ping'),
    wrong: ask('-h r1 -a other --no-auth-warning ping'),
    right: ask('-h r1 -a secret --no-auth-warning ping'),
  });
  expect(told(none!)).toBe('NOAUTH Authentication required.\n\n');
  expect(told(wrong!)).toMatch(/AUTH failed: WRONGPASS/);
  expect(told(right!)).toBe('PONG\n');
});

test('who starts later is not there yet', () => {
  const { first, second } = startAll({
    first: ask('-h second ping'),
    second: {
      script: `nc -z first 6379 && echo open > /told; redis-server`,
      needs: [{ service: 'first', until: 'started' }],
    },
  });
  expect(told(first!)).toBe('Could not connect to Redis at second:6379: Name or service not known\n');
  expect(told(second!)).toBe('open\n');
});

test('Docker starts a container again that ended as nobody answered', () => {
  const script = 'redis-cli -h r1 ping || exit 1; redis-server';
  const { again, once } = startAll({
    again: { script, isRestarted: true },
    once: script,
    r1: 'sleep 3; redis-server',
  });
  expect(again!.servers).toHaveLength(1);
  expect(once!.failure).toMatchObject({ why: 'ended', status: 1, awaited: { host: 'r1', port: 6379 } });
});

test('what runs beside a server that it starts finds it', () => {
  const { r1 } = startAll({
    r1: '(until redis-cli ping; do sleep 1; done; echo up > /told) & exec redis-server',
  });
  expect(told(r1!)).toBe('up\n');
});

test('a loop beside a server that never ends holds nobody up', () => {
  const { r1 } = startAll({
    r1: '(while true; do sleep 10; redis-cli ping > /told; done) & exec redis-server',
  });
  expect(told(r1!)).toBe('PONG\n');
});

test('whose script heeds what a Sentinel says finds the new master at each start', () => {
  const master = '$(redis-cli -h s1 -p 26379 sentinel get-master-addr-by-name cache)';
  const { asks, waits } = startAll({
    r1: 'redis-server',
    s1: SENTINEL,
    asks: `sleep 1; redis-server --replicaof ${master}`,
    waits: 'until redis-cli -h s1 -p 26379 ping; do sleep 1; done; redis-server --replicaof r1 6379',
  });
  expect([asks!.findsMaster, waits!.findsMaster]).toEqual([true, undefined]);
});
