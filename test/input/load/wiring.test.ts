/** Who is meant by a host and a port, and what is said of those that lead nowhere. */
import { describe, expect, test } from 'vitest';
import { parseScenario } from '../../../src/input/load/load.ts';
import { diagnosticsOf } from '../../support/workspace.ts';

type Lines = Readonly<Record<string, readonly string[]>>;

const read = (redis: Lines, sentinels: Lines, wiring: object = {}) =>
  parseScenario(JSON.stringify({ topology: { redis, sentinels, wiring } }, null, 1), 's.yaml').deployment;
const notesOf = (...topology: Parameters<typeof read>) =>
  read(...topology).notes.map(({ severity, message, hint }) => `${severity}: ${message} | ${hint}`);
const watching = (host: string, port = 6379) => [`sentinel monitor jobs ${host} ${port} 1`];

describe('1 master, 1 replica and 1 sentinel, no word is said of lines that are right', () => {
  const pair = (host: string) => ({ m: ['port 6379'], r: ['port 6380', `replicaof ${host} 6379`] });

  test('one container for all of them: 127.0.0.1 is the master', () => {
    const machines = { lab: ['m', 'r', 's'] };
    expect(notesOf(pair('127.0.0.1'), { s: watching('127.0.0.1') }, { machines })).toEqual([]);
  });

  test('the host’s network: 127.0.0.1 and the address of the host are the master', () => {
    const wiring = { machines: { host: ['m', 'r', 's'] }, addresses: { m: '192.168.1.5' } };
    expect(notesOf(pair('127.0.0.1'), { s: watching('192.168.1.5') }, wiring)).toEqual([]);
  });

  test('published ports: the port of the host counts, not the node’s own', () => {
    const published = { '192.168.1.5:7000': 'm', '192.168.1.5:6379': 'r' };
    const redis = { m: [], r: ['replicaof 192.168.1.5 7000', 'replica-announce-ip 192.168.1.5'] };
    expect(notesOf(redis, { s: watching('192.168.1.5', 7000) }, { published })).toEqual([]);
  });
});

describe('lines that lead nowhere', () => {
  test('a sentinel that watches 127.0.0.1 in a container of its own runs, and is told a line that works', () => {
    const [warning, ...others] = read({ m: [] }, { s: watching('127.0.0.1') }).notes;
    expect(others).toEqual([]);
    expect(warning).toMatchObject({
      severity: 'warning',
      at: { file: 's.yaml', line: 8 },
      message:
        "127.0.0.1 is s's own container, where no Redis listens on port 6379: s watches nothing, and never fails over",
      found: 'sentinel monitor jobs 127.0.0.1 6379 1',
      hint: 'sentinel monitor jobs m 6379 1, and above it: sentinel resolve-hostnames yes',
    });
  });

  test('two that have no network in common', () => {
    const wiring = { addresses: { m: '172.18.0.9' }, networks: { back: ['m'], front: ['s'] } };
    expect(notesOf({ m: [] }, { s: watching('172.18.0.9') }, wiring)).toEqual([
      'warning: 172.18.0.9 and s have no network in common: s watches nothing, and never fails over | put both on one network',
    ]);
  });

  test('a replica that follows its own container', () => {
    const redis = { m: [], r: ['replicaof 127.0.0.1 6379'] };
    const notes = notesOf(redis, { s: ['sentinel resolve-hostnames yes', ...watching('m')] });
    expect(notes).toEqual([expect.stringMatching(/^warning: 127\.0\.0\.1 6379 is r itself: r never sync/)]);
  });

  test('two nodes of one machine with one port: the second does not start', () => {
    const problems = diagnosticsOf(() =>
      read(
        { m: [], r: ['replicaof 127.0.0.1 6379'] },
        { s: watching('127.0.0.1') },
        { machines: { host: ['m', 'r', 's'] } },
      ),
    );
    expect(problems.map(({ message }) => message)).toContain('r does not start: port 6379 is taken by m');
  });
});

test('a Redis that no sentinel watches is left out with a note; its replicas go with it', () => {
  const redis = { m: [], cache: [], copy: ['replicaof cache 6379'] };
  const sentinels = { s: ['sentinel resolve-hostnames yes', ...watching('m')] };
  expect(notesOf(redis, sentinels)).toEqual([
    'note: no sentinel watches cache and its replicas copy: they are left out | give cache a replicaof line if it is to be a replica',
  ]);
  expect(read(redis, sentinels).redis.map(({ name }) => name)).toEqual(['m']);
});
