import fc from 'fast-check';
import { expect, test } from 'vitest';
import { setExpiry } from '../../../models/redis/data/expiryQueue.ts';
import * as keys from '../../../models/redis/keyspace.ts';
import { pushRight } from '../../../models/redis/lists.ts';
import { copyState } from '../../../src/engine/copyState.ts';

function filled(count) {
  const keyspace = keys.createKeyspace();
  for (let index = 0; index < count; index++) keys.writeText(keyspace, `k${index}`, 'v');
  return keyspace;
}

const scannedMemory = (map) => [...map].reduce((sum, [key, value]) => sum + keys.memoryWith(key, value), 0);

test('R-FULL-4: each snapshot keeps its content and size through later changes, loads and a copy', () => {
  const step = fc.tuple(
    fc.constantFrom('set', 'del', 'expire', 'push', 'fork', 'load'),
    fc.nat(20),
    fc.string(),
  );
  fc.assert(
    fc.property(fc.array(step, { maxLength: 60, size: 'max' }), (steps) => {
      const keyspace = filled(12);
      const taken = [];
      for (const [action, index, text] of steps) {
        const key = `k${index}`;
        if (action === 'set') keys.writeText(keyspace, key, text);
        else if (action === 'del') keys.deleteKeys(keyspace, [key]);
        else if (action === 'expire') setExpiry(keyspace, key, BigInt(text.length));
        else if (action === 'push') pushRight(keyspace, { key, values: [text] });
        else if (action === 'fork')
          taken.push([keys.takeSnapshot(keyspace), structuredClone(keyspace.map), new Map(keyspace.expires)]);
        else if (index < taken.length) keys.loadSnapshot(keyspace, taken[index][0]);
        expect(keys.mappedKeysMemory(keyspace)).toBe(scannedMemory(keyspace.map));
      }
      for (const [snapshot, content, expires] of copyState(taken)) {
        expect(new Map(snapshot.expires)).toEqual(expires);
        expect(Object.fromEntries(snapshot.keys)).toEqual(Object.fromEntries(content));
        expect(keys.mappedKeysMemory(snapshot)).toBe(scannedMemory(content));
      }
    }),
  );
});

test('forks share the keys until half of them have changed', () => {
  const keyspace = filled(1000);
  const maps = new Set();
  for (let forks = 0; forks < 700; forks++) {
    keys.takeSnapshot(keyspace);
    keys.writeText(keyspace, 'k0', `${forks}`);
    maps.add(keyspace.map);
  }
  expect(maps.size).toBe(2);
});

test('DEBUG POPULATE creates each key under one name only', () => {
  const keyspace = keys.createKeyspace();
  keys.populate(keyspace, 3, 10, 10);
  const names = ['key:', 'key:0', 'key:01', 'key:1.0', 'key:-0', 'key:0x1', 'key:2', 'key:3'];
  expect(names.filter((name) => keys.readKey(keyspace, name) !== null)).toEqual(['key:0', 'key:2']);
});
