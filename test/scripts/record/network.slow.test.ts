import { describe, expect, test } from 'vitest';
import { openLoopback } from '../../../scripts/record/loopbackNetwork.ts';
import { PartitionCounter } from '../../../scripts/record/network.ts';

const A = { from: 'a', to: 'b' };
const B = { from: 'b', to: 'a' };

describe('partitions between machines', () => {
  test('a path that is partitioned twice must be healed twice', () => {
    const partitions = new PartitionCounter();
    expect(partitions.change(['a'], ['b'], 1, true)).toEqual({ blocked: [A, B], opened: [] });
    expect(partitions.change(['a'], ['b'], 1, false)).toEqual({ blocked: [], opened: [] });
    expect(partitions.change(['a'], ['b'], -1, true)).toEqual({ blocked: [], opened: [B] });
    expect(partitions.change(['a'], ['b'], -1, false)).toEqual({ blocked: [], opened: [A] });
    expect(partitions.change(['a'], ['b'], -1, false)).toEqual({ blocked: [], opened: [] });
  });

  test('healing two groups, or everything, removes all partitions between them', () => {
    const partitions = new PartitionCounter();
    partitions.change(['a'], ['b', 'c'], 1, false);
    partitions.change(['a'], ['b'], 1, false);
    expect(partitions.clear(['b'], ['a'])).toEqual({ blocked: [], opened: [A] });
    expect(partitions.clearAll()).toEqual({ blocked: [], opened: [{ from: 'a', to: 'c' }] });
    expect(partitions.clearAll()).toEqual({ blocked: [], opened: [] });
  });

  test('a machine in both groups is not partitioned from itself', () => {
    expect(new PartitionCounter().change(['a', 'b'], ['b'], 1, false)).toEqual({ blocked: [A], opened: [] });
  });
});

describe('a network of loopback addresses', () => {
  const machines = Array.from({ length: 200 }, (_, index) => ({ name: `n${index}`, address: '' }));

  test('gives every machine of every parallel cluster a unique address', () => {
    const addresses = [0, 1, 63].flatMap((slot) => {
      const network = openLoopback(slot, machines);
      return machines.map(({ name }) => network.addressOf(name));
    });
    expect(new Set(addresses).size).toBe(600);
    for (const address of addresses)
      expect(address).toMatch(/^127\.(7\d|140)\.[01]\.([1-9]|[1-9]\d|1[01]\d|12[0-8])$/);
  });

  test('leaves commands unchanged and rejects partitions', async () => {
    const network = openLoopback(0, machines);
    expect(network.command('n0', 'redis-server', ['x'])).toEqual(['redis-server', ['x']]);
    await expect(network.isolate(['n0'])).rejects.toThrow(/network namespaces/);
  });
});
