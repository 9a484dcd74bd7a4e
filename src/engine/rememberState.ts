/**
 * Restores plain data to an earlier value in place. That allocates nothing, so it is several times faster
 * than `copyState` when many runs start from one state.
 */

type PlainObject = Record<string, unknown>;

interface RememberedObject {
  readonly object: PlainObject;
  readonly keys: readonly string[];
  readonly values: readonly unknown[];
}

/**
 * Remembers the content of all objects, arrays, Maps and Sets that `state` reaches. The returned function puts
 * that content back, and can be called any number of times.
 */
export function rememberState(state: object): () => void {
  const objects: RememberedObject[] = [];
  const arrays: { readonly array: unknown[]; readonly items: readonly unknown[] }[] = [];
  const maps: (readonly [Map<unknown, unknown>, ReadonlyMap<unknown, unknown>])[] = [];
  const sets: (readonly [Set<unknown>, ReadonlySet<unknown>])[] = [];
  const reached = new Set([state]);
  const reach = (values: Iterable<unknown>): void => {
    for (const value of values) if (typeof value === 'object' && value !== null) reached.add(value);
  };
  // The loop also visits what is added to the set meanwhile.
  for (const each of reached) {
    if (Array.isArray(each)) {
      arrays.push({ array: each, items: each.slice() });
      reach(each);
    } else if (each instanceof Map) {
      maps.push([each, new Map(each)]);
      reach(each.keys());
      reach(each.values());
    } else if (each instanceof Set) {
      sets.push([each, new Set(each)]);
      reach(each);
    } else {
      const values = Object.values(each);
      objects.push({ object: each as PlainObject, keys: Object.keys(each), values });
      reach(values);
    }
  }
  return () => {
    for (const remembered of objects) restoreObject(remembered);
    for (const { array, items } of arrays) restoreArray(array, items);
    for (const [map, entries] of maps) restoreMap(map, entries);
    for (const [set, items] of sets) restoreSet(set, items);
  };
}

/** Writes only what has changed, because the state also reaches frozen constants. */
function restoreObject(remembered: RememberedObject): void {
  const { object, keys, values } = remembered;
  let count = 0;
  for (const key in object) {
    if (key !== keys[count]) {
      rebuildObject(remembered);
      return;
    }
    if (!Object.is(object[key], values[count])) object[key] = values[count];
    count++;
  }
  if (count < keys.length) rebuildObject(remembered);
}

/**
 * Restores an object that has gained or lost keys. It recreates all keys, because their order is part of the
 * state.
 */
function rebuildObject({ object, keys, values }: RememberedObject): void {
  for (const key of Object.keys(object)) delete object[key];
  keys.forEach((key, index) => {
    Object.defineProperty(object, key, { ...ORDINARY_PROPERTY, value: values[index] });
  });
}

/** For `defineProperty`. An assignment would fail for the key `__proto__`, which users' names can produce. */
const ORDINARY_PROPERTY = { writable: true, enumerable: true, configurable: true };

function restoreArray(array: unknown[], items: readonly unknown[]): void {
  for (let i = 0; i < items.length; i++) if (!Object.is(array[i], items[i])) array[i] = items[i];
  if (array.length !== items.length) array.length = items.length;
}

function restoreMap(map: Map<unknown, unknown>, entries: ReadonlyMap<unknown, unknown>): void {
  if (map.size > 0) map.clear();
  entries.forEach((value, key) => {
    map.set(key, value);
  });
}

function restoreSet(set: Set<unknown>, items: ReadonlySet<unknown>): void {
  if (set.size > 0) set.clear();
  for (const item of items) set.add(item);
}
