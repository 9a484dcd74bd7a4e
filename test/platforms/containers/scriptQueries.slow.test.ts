/** Tests start scripts that query the servers of other containers. */
import { expect, test } from 'vitest';
import type {
  Container,
  ContainerPlacement,
  StartResult,
} from '../../../src/platforms/containers/container.ts';
import { readFile } from '../../../src/platforms/containers/containerFiles.ts';
import { buildImage } from '../../../src/platforms/containers/images/imageLayer.ts';
import { imageFromName } from '../../../src/platforms/containers/images/knownImages.ts';
import { startContainers } from '../../../src/platforms/containers/start.ts';
import { STANDALONE_PLACEMENT } from './standalonePlacement.ts';

/**
 * Maps a container name to its script, optionally with placement overrides. Addresses are assigned in order.
 */
type ScriptsByName = Readonly<
  Record<string, string | ({ readonly script: string } & Partial<ContainerPlacement>)>
>;

function startAll(scripts: ScriptsByName): Readonly<Record<string, StartResult>> {
  const names = Object.keys(scripts);
  const addresses = new Map(names.map((name, index) => [name, [`172.18.0.${index + 2}`]]));
  const containers = names.map((name): Container => {
    const entry = scripts[name]!;
    const { script, ...overrides } = typeof entry === 'string' ? { script: entry } : entry;
    const [address] = addresses.get(name)!;
    return {
      placement: {
        ...STANDALONE_PLACEMENT,
        name,
        service: name,
        machine: name,
        addresses: [address!],
        ...overrides,
      },
      hostname: name,
      address: address!,
      fullName: `lab-${name}-1.default`,
      hosts: addresses,
      isAlpine: true,
      installed: '',
      files: {
        image: buildImage(imageFromName('redis:7.2-alpine')).layer,
        mounts: [],
        written: new Map(),
        read: new Set(),
      },
      build: [],
      call: { words: ['sh', '-c', script], environment: new Map(), folder: '/data', isRoot: true, input: '' },
    };
  });
  const starts = startContainers(containers);
  return Object.fromEntries(names.map((name, index) => [name, starts[index]!]));
}

/** The text that a script wrote to /told before its server started. */
function scriptOutput({ servers, failure }: StartResult): string {
  expect(failure).toBe(null);
  return readFile(servers[0]!.files, '/told').text;
}

const SENTINEL_SCRIPT = `printf 'sentinel resolve-hostnames yes\\nsentinel monitor cache r1 6379 2\\n' > /s.conf; redis-sentinel /s.conf`;
const queryScript = (args: string) => `redis-cli ${args} > /told 2>&1; redis-server`;

test('a master reports no replicas at first, and one after a replica has started', () => {
  const { early, late } = startAll({
    r1: 'redis-server',
    early: queryScript('-h r1 role'),
    r2: 'sleep 5; redis-server --replicaof r1 6379',
    late: `sleep 9; ${queryScript('-h r1 info replication | grep -E "role|connected_slaves" | tr -d "\\r"')}`,
  });
  expect(scriptOutput(early!)).toBe('master\n0\n\n');
  expect(scriptOutput(late!)).toBe('role:master\nconnected_slaves:1\n');
});

test('a Sentinel returns its master by address, discovers its peers after a delay, and returns nothing for an unknown master', () => {
  const { known, unknown, quorum, early } = startAll({
    r1: 'redis-server',
    s1: SENTINEL_SCRIPT,
    s2: SENTINEL_SCRIPT,
    known: queryScript('-h s1 -p 26379 sentinel get-master-addr-by-name cache'),
    unknown: queryScript('-h s1 -p 26379 sentinel get-master-addr-by-name other'),
    early: queryScript('-h s1 -p 26379 sentinel ckquorum cache'),
    quorum: `sleep 4; ${queryScript('-h s1 -p 26379 sentinel ckquorum cache')}`,
  });
  expect(scriptOutput(known!)).toBe('172.18.0.2\n6379\n');
  expect(scriptOutput(unknown!)).toBe('\n');
  expect(scriptOutput(early!)).toMatch(/^NOQUORUM 1 usable/);
  expect(scriptOutput(quorum!)).toMatch(/^OK 2 usable/);
});

test('a server with a password rejects clients without the correct one', () => {
  const { none, wrong, right } = startAll({
    r1: 'redis-server --requirepass secret',
    none: queryScript('-h r1 ping'),
    wrong: queryScript('-h r1 -a other --no-auth-warning ping'),
    right: queryScript('-h r1 -a secret --no-auth-warning ping'),
  });
  expect(scriptOutput(none!)).toBe('NOAUTH Authentication required.\n\n');
  expect(scriptOutput(wrong!)).toMatch(/AUTH failed: WRONGPASS/);
  expect(scriptOutput(right!)).toBe('PONG\n');
});

test('a container that starts later cannot be resolved yet', () => {
  const { first, second } = startAll({
    first: queryScript('-h second ping'),
    second: {
      script: `nc -z first 6379 && echo open > /told; redis-server`,
      needs: [{ service: 'first', until: 'started' }],
    },
  });
  expect(scriptOutput(first!)).toBe('Could not connect to Redis at second:6379: Name or service not known\n');
  expect(scriptOutput(second!)).toBe('open\n');
});

test('a restart policy restarts a container that exited because a server was unreachable', () => {
  const script = 'redis-cli -h r1 ping || exit 1; redis-server';
  const { again, once } = startAll({
    again: { script, isRestarted: true },
    once: script,
    r1: 'sleep 3; redis-server',
  });
  expect(again!.servers).toHaveLength(1);
  expect(once!.failure).toMatchObject({ why: 'ended', status: 1, awaited: { host: 'r1', port: 6379 } });
});

test('an endless background loop runs beside the script, and does not keep the server from starting', () => {
  const { r2 } = startAll({
    r1: 'redis-server',
    r2: '(while true; do sleep 10; redis-cli -h r1 ping >> /told; done) & sleep 25; exec redis-server',
  });
  expect(scriptOutput(r2!)).toBe('PONG\nPONG\n');
});

test('only a script that uses the reply of a Sentinel counts as finding the new master', () => {
  const master = '$(redis-cli -h s1 -p 26379 sentinel get-master-addr-by-name cache)';
  const { asks, waits } = startAll({
    r1: 'redis-server',
    s1: SENTINEL_SCRIPT,
    asks: `sleep 1; redis-server --replicaof ${master}`,
    waits: 'until redis-cli -h s1 -p 26379 ping; do sleep 1; done; redis-server --replicaof r1 6379',
  });
  expect([asks!.findsMaster, waits!.findsMaster]).toEqual([true, undefined]);
});
