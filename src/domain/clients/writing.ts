/** Formats client library options as source code in the library's language. */
import type { LibraryPlan } from '../scenario/scenario.ts';

type Options = LibraryPlan['options'];

// --- JavaScript -------------------------------------------------------------------------------------------------

export function literal(value: unknown): string {
  if (typeof value === 'string') return `'${value}'`;
  if (typeof value !== 'object' || value === null) return String(value);
  return `{ ${properties(value as Options).join(', ')} }`;
}

export function properties(options: Options): string[] {
  return Object.entries(options).map(([name, value]) => `${name}: ${literal(value)}`);
}

// --- Python -----------------------------------------------------------------------------------------------------

const PYTHON_LITERALS: Readonly<Record<string, string>> = { true: 'True', false: 'False', null: 'None' };

export function keywords(options: unknown): string[] {
  return Object.entries((options ?? {}) as Options).map(([name, value]) => {
    const text = JSON.stringify(value);
    return `${name}=${PYTHON_LITERALS[text] ?? text}`;
  });
}

// --- Go ---------------------------------------------------------------------------------------------------------

const GO_UNITS: Readonly<Record<string, string>> = {
  us: 'time.Microsecond',
  ms: 'time.Millisecond',
  s: 'time.Second',
  m: 'time.Minute',
  h: 'time.Hour',
};

function goValue(value: unknown): string {
  const [, amount, unit] = /^([\d.]+)([a-z]+)$/.exec(String(value)) ?? [];
  if (amount === undefined) return String(value);
  return amount === '1' ? GO_UNITS[unit!]! : `${amount} * ${GO_UNITS[unit!]}`;
}

export function fields(options: Options): string[] {
  return Object.entries(options).map(([name, value]) => `${name}: ${goValue(value)}`);
}

// --- Java -------------------------------------------------------------------------------------------------------

const JAVA_UNITS: Readonly<Record<string, string>> = { ms: 'Millis', s: 'Seconds', m: 'Minutes', h: 'Hours' };

function javaValue(value: unknown): string {
  const [, amount, unit] = /^(\d+)([a-z]+)$/.exec(String(value)) ?? [];
  return amount === undefined ? String(value) : `Duration.of${JAVA_UNITS[unit!]}(${amount})`;
}

/** Formats options as Java builder calls. Nested options are flattened. */
export function builderCalls(options: unknown): string[] {
  return Object.entries((options ?? {}) as Options).flatMap(([name, value]) =>
    typeof value === 'object' ? builderCalls(value) : [`${name}(${javaValue(value)})`],
  );
}

export function setterCalls(options: Options): string[] {
  return Object.entries(options).map(
    ([name, value]) => `set${name[0]!.toUpperCase()}${name.slice(1)}(${javaValue(value)})`,
  );
}

// --- Libraries --------------------------------------------------------------------------------------------------

/** Formatters for the libraries whose options are not a JavaScript object. */
const FORMATTERS: Readonly<Record<string, (options: Options) => string[]>> = {
  'go-redis': fields,
  lettuce: ({ connect, ...others }) => [
    ...(connect === undefined ? [] : [`${connect}.connect`]),
    ...builderCalls(others),
  ],
  redisson: setterCalls,
  'redis-py': ({ sentinel, master_for }) => [...keywords(sentinel), ...keywords(master_for)],
  jedis: ({ clientConfig }) =>
    Object.entries((clientConfig ?? {}) as Options).map(([name, value]) => `${name}(${literal(value)})`),
};

/** Formats each option as a separate piece of source code. */
export function writtenOptions(library: string, options: Options): string[] {
  return (FORMATTERS[library] ?? properties)(options);
}
