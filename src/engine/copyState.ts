/** A deep copy for plain data that preserves V8's hidden classes. */

/**
 * Copies objects, arrays, Maps, Sets and primitives, preserving shared and cyclic references. Unlike
 * `structuredClone`, it creates objects with the same V8 hidden classes as the original literals. That
 * matters because once the simulator has run on objects with other hidden classes, it stays about 25 %
 * slower.
 */
export function copyState<State>(state: State): State {
  return copyOf(state, new Map()) as State;
}

/**
 * Limits the size of the `shapes` cache, because every object that is used as a dictionary of names adds an
 * entry.
 */
const MAX_SHAPES = 1000;

type Copies = Map<object, object>;

function copyOf(value: unknown, copies: Copies): unknown {
  if (typeof value !== 'object' || value === null) return value;
  const known = copies.get(value);
  if (known !== undefined) return known;
  if (Array.isArray(value)) return copyArray(value, copies);
  if (value instanceof Map) return copyMap(value, copies);
  if (value instanceof Set) return copySet(value, copies);
  return copyObject(value as Record<string, unknown>, copies);
}

/** Uses only built-in functions, which preserve V8's elements kind. An indexed access would widen it. */
function copyArray(array: readonly unknown[], copies: Copies): unknown[] {
  const copy = array.slice();
  copies.set(array, copy);
  array.forEach((item, index) => {
    if (typeof item === 'object' && item !== null) Reflect.set(copy, index, copyOf(item, copies));
  });
  return copy;
}

function copyMap(map: ReadonlyMap<unknown, unknown>, copies: Copies): Map<unknown, unknown> {
  const copy = new Map<unknown, unknown>();
  copies.set(map, copy);
  for (const [key, item] of map) copy.set(copyOf(key, copies), copyOf(item, copies));
  return copy;
}

function copySet(set: ReadonlySet<unknown>, copies: Copies): Set<unknown> {
  const copy = new Set<unknown>();
  copies.set(set, copy);
  for (const item of set) copy.add(copyOf(item, copies));
  return copy;
}

/** Cache from an ordered key list to a JSON template of an object with those keys. */
const shapes = new Map<string, string>();

/**
 * Creates the object with `JSON.parse`, which yields the same hidden class as a literal, then fills in the
 * values.
 */
function copyObject(object: Record<string, unknown>, copies: Copies): Record<string, unknown> {
  const keys = Object.keys(object);
  const copy = JSON.parse(shapeOf(keys)) as Record<string, unknown>;
  copies.set(object, copy);
  for (let i = 0; i < keys.length; i++) {
    const key = keys[i]!;
    const value = object[key];
    copy[key] = typeof value === 'object' && value !== null ? copyOf(value, copies) : value;
  }
  // A prototype holds the getter of a computed field.
  const prototype = Object.getPrototypeOf(object);
  return prototype === Object.prototype ? copy : Object.setPrototypeOf(copy, prototype);
}

function shapeOf(keys: readonly string[]): string {
  const name = keys.join('\0');
  let shape = shapes.get(name);
  if (shape === undefined) {
    shape = `{${keys.map((key) => `${JSON.stringify(key)}:0`).join()}}`;
    if (shapes.size < MAX_SHAPES) shapes.set(name, shape);
  }
  return shape;
}
