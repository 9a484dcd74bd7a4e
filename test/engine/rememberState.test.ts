import fc from 'fast-check';
import { expect, test } from 'vitest';
import { rememberState } from '../../src/engine/rememberState.ts';

const data = fc.anything({ withMap: true, withSet: true, maxDepth: 3 });

/** Adds, changes and removes something in every container that `value` reaches. */
function scramble(value, other) {
  if (typeof value !== 'object' || value === null) return;
  const isCollection = value instanceof Map || value instanceof Set;
  for (const item of isCollection ? [...value.values()] : Object.values(value)) scramble(item, other);
  if (Array.isArray(value)) value.splice(0, 1, other, other);
  else if (isCollection) {
    value.delete(value.keys().next().value);
    if (value instanceof Map) value.set('added', other);
    else value.add(other);
  } else {
    const [first, second] = Object.keys(value);
    if (second !== undefined) value[second] = other;
    if (typeof other === 'string') delete value[first];
    if (typeof other === 'number') value.added = other;
  }
}

test('changed data returns to the remembered content, again and again', () => {
  fc.assert(
    fc.property(data, fc.array(fc.oneof(fc.string(), fc.nat(), fc.boolean())), (value, others) => {
      const state = { value };
      const before = fc.stringify(state);
      const restore = rememberState(state);
      for (const other of others) {
        scramble(state, other);
        restore();
        expect(fc.stringify(state)).toBe(before);
      }
    }),
  );
});

test('objects keep their identity, also in cycles, and frozen ones are left alone', () => {
  const constant = Object.freeze({ words: Object.freeze(['PING']) });
  const end = { constant, peer: null, queue: [1, 2] };
  end.peer = end;
  const restore = rememberState(end);
  end.peer = { ...end };
  end.queue.length = 0;
  restore();
  expect(end.peer).toBe(end);
  expect(end.constant).toBe(constant);
  expect(end.queue).toEqual([1, 2]);
});
