/**
 * An empty array for objects or strings. V8 makes `[]` an array of small integers, and compiles the code that fills it
 * again when a new run brings another.
 */
export function objectList<Item>(): Item[] {
  const list: unknown[] = [null];
  list.pop();
  return list as Item[];
}
