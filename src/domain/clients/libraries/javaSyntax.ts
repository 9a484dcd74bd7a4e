/** Formats options as Java. */
import type { LibraryOptionValues } from '../libraryProfile.ts';

const JAVA_UNITS: Readonly<Record<string, string>> = { ms: 'Millis', s: 'Seconds', m: 'Minutes', h: 'Hours' };

function javaValue(value: unknown): string {
  const [, amount, unit] = /^(\d+)([a-z]+)$/.exec(String(value)) ?? [];
  return amount === undefined ? String(value) : `Duration.of${JAVA_UNITS[unit!]}(${amount})`;
}

/** Formats options as Java builder calls. Nested options are flattened. */
export function javaBuilderCalls(options: unknown): string[] {
  return Object.entries((options ?? {}) as LibraryOptionValues).flatMap(([name, value]) =>
    typeof value === 'object' ? javaBuilderCalls(value) : [`${name}(${javaValue(value)})`],
  );
}

export function javaSetterCalls(options: LibraryOptionValues): string[] {
  return Object.entries(options).map(
    ([name, value]) => `set${name[0]!.toUpperCase()}${name.slice(1)}(${javaValue(value)})`,
  );
}

/** Formats a Java method chain, one call per line. */
export const methodChain = (calls: readonly string[]) => calls.map((each) => `\n    .${each}`).join('');

/** Returns the group of Lettuce's options that `SocketOptions` takes. */
export function socketOptionsOf({ clientOptions }: LibraryOptionValues): LibraryOptionValues {
  return ((clientOptions as LibraryOptionValues | undefined)?.socketOptions ?? {}) as LibraryOptionValues;
}

/** Formats the calls on Lettuce's `SocketOptions.Builder`. */
export function socketOptionCalls({ keepAlive, ...others }: LibraryOptionValues): string[] {
  if (keepAlive === undefined) return javaBuilderCalls(others);
  const value =
    typeof keepAlive === 'object'
      ? ['SocketOptions.KeepAliveOptions.builder()', ...javaBuilderCalls(keepAlive), 'build()'].join('.')
      : keepAlive;
  return [...javaBuilderCalls(others), `keepAlive(${value})`];
}
