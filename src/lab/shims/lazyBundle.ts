/**
 * Access to rarely needed bundles. The first use throws; the page then loads the script and repeats the run.
 */

/** Aborts a run that needs a script which has not been loaded yet. */
class MissingScriptError extends Error {
  readonly script: string;

  constructor(script: string) {
    super(`${script} is not loaded yet`);
    this.script = script;
  }
}

/** The script that an error asks for, or null. Each bundle has its own copy of the error's class. */
export function missingScriptOf(error: unknown): string | null {
  return error instanceof Error && 'script' in error ? String(error.script) : null;
}

/**
 * Returns the global `name` that `script` defines.
 * @throws MissingScriptError if the script has not been loaded.
 */
export function requireBundle<Value>(name: string, script: string): Value {
  const value = (globalThis as unknown as Record<string, Value | undefined>)[name];
  if (value === undefined) throw new MissingScriptError(script);
  return value;
}

/** Returns a proxy that calls `table` only when it is accessed. */
export function lazyTable<Table extends object>(table: () => Table): Table {
  return new Proxy({} as Table, {
    get: (_target, key) => Reflect.get(table(), key),
    ownKeys: () => Reflect.ownKeys(table()),
    getOwnPropertyDescriptor: (_target, key) => Reflect.getOwnPropertyDescriptor(table(), key),
  });
}
