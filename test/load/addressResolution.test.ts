/**
 * Tests how a host and port in a topology resolve to a node, and the diagnostics for unreachable addresses.
 */
import { describe, expect, test } from 'vitest';
import { parseScenario } from '../../src/load/loadScenario.ts';
import { diagnosticsOf } from '../support/inputFiles.ts';

type Lines = Readonly<Record<string, readonly string[]>>;

const read = (redis: Lines, sentinels: Lines, wiring: object = {}) =>
  parseScenario(JSON.stringify({ topology: { redis, sentinels, wiring } }, null, 1), 's.yaml').deployment;
const notesOf = (...topology: Parameters<typeof read>) =>
  read(...topology).notes.map(({ severity, message, hint }) => `${severity}: ${message} | ${hint}`);
const monitorLines = (host: string, port = 6379) => [`sentinel monitor jobs ${host} ${port} 1`];

describe('valid addresses give no diagnostics (1 master, 1 replica, 1 Sentinel)', () => {
  const pair = (host: string) => ({ m: ['port 6379'], r: ['port 6380', `replicaof ${host} 6379`] });

  test('127.0.0.1 reaches the master if all nodes share a container', () => {
    const machines = { lab: ['m', 'r', 's'] };
    expect(notesOf(pair('127.0.0.1'), { s: monitorLines('127.0.0.1') }, { machines })).toEqual([]);
  });

  test('127.0.0.1 and the host address reach the master with host networking', () => {
    const wiring = { machines: { host: ['m', 'r', 's'] }, addresses: { m: '192.168.1.5' } };
    expect(notesOf(pair('127.0.0.1'), { s: monitorLines('192.168.1.5') }, wiring)).toEqual([]);
  });

  test('a published port resolves by the host port, not the port of the node', () => {
    const published = { '192.168.1.5:7000': 'm', '192.168.1.5:6379': 'r' };
    const redis = { m: [], r: ['replicaof 192.168.1.5 7000', 'replica-announce-ip 192.168.1.5'] };
    expect(notesOf(redis, { s: monitorLines('192.168.1.5', 7000) }, { published })).toEqual([]);
  });
});

describe('unreachable addresses', () => {
  test('a Sentinel that monitors 127.0.0.1 in its own container gets a warning with a corrected line', () => {
    const [warning, ...others] = read({ m: [] }, { s: monitorLines('127.0.0.1') }).notes;
    expect(others).toEqual([]);
    expect(warning).toMatchObject({
      severity: 'warning',
      at: { file: 's.yaml', line: 8 },
      message:
        "no Redis listens on port 6379 of 127.0.0.1 (s's own loopback address), so s cannot reach the master and never starts a failover",
      found: 'sentinel monitor jobs 127.0.0.1 6379 1',
      hint: 'use sentinel monitor jobs m 6379 1, with sentinel resolve-hostnames yes above it',
    });
  });

  test('nodes without a common network get a warning', () => {
    const wiring = { addresses: { m: '172.18.0.9' }, networks: { back: ['m'], front: ['s'] } };
    expect(notesOf({ m: [] }, { s: monitorLines('172.18.0.9') }, wiring)).toEqual([
      'warning: 172.18.0.9 and s share no network, so s cannot reach the master and never starts a failover | attach both to the same network',
    ]);
  });

  test('a replica that replicates from itself gets a warning', () => {
    const redis = { m: [], r: ['replicaof 127.0.0.1 6379'] };
    const notes = notesOf(redis, { s: ['sentinel resolve-hostnames yes', ...monitorLines('m')] });
    expect(notes).toEqual([
      expect.stringMatching(/^warning: 127\.0\.0\.1 6379 is r itself, so r never sync/),
    ]);
  });

  test('the second node with the same port on one machine does not start', () => {
    const problems = diagnosticsOf(() =>
      read(
        { m: [], r: ['replicaof 127.0.0.1 6379'] },
        { s: monitorLines('127.0.0.1') },
        { machines: { host: ['m', 'r', 's'] } },
      ),
    );
    expect(problems.map(({ message }) => message)).toContain(
      'r does not start: port 6379 is already used by m',
    );
  });
});

test('an unmonitored server and its replicas are excluded with a note', () => {
  const redis = { m: [], cache: [], copy: ['replicaof cache 6379'] };
  const sentinels = { s: ['sentinel resolve-hostnames yes', ...monitorLines('m')] };
  expect(notesOf(redis, sentinels)).toEqual([
    'note: no Sentinel monitors cache (replicated by copy), so they are not simulated | add a replicaof line to cache if it should be a replica',
  ]);
  expect(read(redis, sentinels).redis.map(({ name }) => name)).toEqual(['m']);
});
