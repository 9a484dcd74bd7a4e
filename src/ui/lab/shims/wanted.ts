/** What few runs need comes to the page when one does: whoever meets it first says which script has it. */

/** Ends a run that cannot go on without this script. */
export class Wanted extends Error {
  readonly script: string;

  constructor(script: string) {
    super(`this needs ${script}`);
    this.script = script;
  }
}

/** What `script` leaves under a global `name`. */
export function wanted<Value>(name: string, script: string): Value {
  const value = (globalThis as unknown as Record<string, Value | undefined>)[name];
  if (value === undefined) throw new Wanted(script);
  return value;
}

/** A table that is there when somebody looks into it. */
export function wantedTable<Table extends object>(table: () => Table): Table {
  return new Proxy({} as Table, {
    get: (_none, key) => Reflect.get(table(), key),
    ownKeys: () => Reflect.ownKeys(table()),
    getOwnPropertyDescriptor: (_none, key) => Reflect.getOwnPropertyDescriptor(table(), key),
  });
}
