/** State that belongs to the process rather than to one copy of this package. */
import { runInThisContext } from 'node:vm';
import { VERSION } from './version.ts';

/** Jest gives each test file a copy of `process`. This is the original. */
export const realProcess: NodeJS.Process = runInThisContext('process');

/**
 * A value of which the process has only one. Jest loads this package again for each test file, while Node's own
 * modules, which it patches, are shared by all.
 */
export function processWide<Value>(name: string, create: () => Value): Value {
  const key = Symbol.for(`sentinelsim ${VERSION} ${name}`);
  if (!(key in realProcess)) Object.defineProperty(realProcess, key, { value: create() });
  return Reflect.get(realProcess, key);
}
