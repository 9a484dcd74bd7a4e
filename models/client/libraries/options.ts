/** Parsers and defaults for the options of client libraries, which keep the libraries' own option names. */

export interface Option<T> {
  readonly fallback: T;
  /** A description of the valid values, for error messages. */
  readonly expected: string;
  /** Parses a value from a scenario. Null if the value is invalid. */
  read(input: unknown): { readonly value: T } | null;
  /** Set if the model leaves the option out: why no value of it changes an outage. */
  readonly irrelevance?: string;
  /** What the model misses with this value, which is then reported as not checked. Null if nothing. */
  riskOf?(input: unknown): string | null;
}

/** A library's options by name, possibly in nested groups. */
export interface OptionTable {
  readonly [name: string]: Option<unknown> | OptionTable;
}

export type OptionsOf<Table> = {
  readonly [Name in keyof Table]: Table[Name] extends Option<infer T> ? T : OptionsOf<Table[Name]>;
};

export function isOption(entry: Option<unknown> | OptionTable): entry is Option<unknown> {
  return typeof entry.read === 'function';
}

function numeric(unitUs: number, expected: string) {
  return <T extends number | null>(fallback: T): Option<T | number> => ({
    fallback: fallback === null ? fallback : fallback * unitUs,
    expected: fallback === null ? `${expected}, or null` : expected,
    read(input) {
      if (input === null && fallback === null) return { value: fallback };
      if (typeof input !== 'number' || !(input >= 0)) return null;
      return { value: Math.round(input * unitUs) };
    },
  });
}

/** An option written in milliseconds and stored in microseconds. */
export const milliseconds = numeric(1000, 'a number of milliseconds');
/** An option written in seconds and stored in microseconds. */
export const seconds = numeric(1_000_000, 'a number of seconds');
export const count = numeric(1, 'a number');

export const integerInRange = (min: number, max: number, option: Option<number>): Option<number> => ({
  ...option,
  expected: `a whole number from ${min} to ${max}`,
  read: (input) =>
    Number.isInteger(input) && Number(input) >= min && Number(input) <= max ? option.read(input) : null,
});

/** A count option for which the library writes zero as a special number, given as `none` (such as -1). */
export const countOrNone = (fallback: number, none: number): Option<number> => ({
  fallback,
  expected: `a number, or ${none} for none`,
  read: (input) => (input === none ? { value: 0 } : count(fallback).read(input)),
});

/** Wraps an option so that it also accepts null, which means no limit. */
export const orNull = <T>(option: Option<T>): Option<T | null> => ({
  ...option,
  expected: `${option.expected}, or null`,
  read: (input) => (input === null ? { value: null } : option.read(input)),
});

const UNITS_US: Readonly<Record<string, number>> = {
  us: 1,
  ms: 1000,
  s: 1_000_000,
  m: 60_000_000,
  h: 3_600_000_000,
};

/**
 * An option written like `500ms` and stored in microseconds. The special value `none` is stored as null, for
 * example to disable a timeout.
 */
export function duration(fallback: string | null, none: string | number): Option<number | null> {
  const read = (input: unknown): { readonly value: number | null } | null => {
    if (input === none) return { value: null };
    const [, amount, unit = ''] = /^(\d+(?:\.\d+)?)(us|ms|s|m|h)$/.exec(String(input)) ?? [];
    return amount === undefined ? null : { value: Math.round(Number(amount) * UNITS_US[unit]!) };
  };
  return {
    fallback: fallback === null ? null : read(fallback)!.value,
    expected: `a duration like 500ms or 3s, or ${none} for none`,
    read,
  };
}

export function flag(fallback: boolean): Option<boolean> {
  return {
    fallback,
    expected: 'true or false',
    read: (input) => (typeof input === 'boolean' ? { value: input } : null),
  };
}

/** An option that takes a list of values from `known`. The default is the empty list. */
export function listOf(known: readonly string[]): Option<readonly string[]> {
  return {
    fallback: [],
    expected: `a list of ${known.join(', ')}`,
    read: (input) =>
      Array.isArray(input) && input.every((word) => known.includes(word)) ? { value: input } : null,
  };
}

/** An option that takes one of the values in `known`. The first is the default. */
export function oneOf<Word extends string>(known: readonly [Word, ...Word[]]): Option<Word> {
  return {
    fallback: known[0],
    expected: known.join(' or '),
    read(input) {
      const word = known.find((each) => each === input);
      return word === undefined ? null : { value: word };
    },
  };
}

const ANY_VALUE: Option<null> = { fallback: null, expected: 'anything', read: () => ({ value: null }) };

export const irrelevant = (irrelevance: string): Option<null> => ({ ...ANY_VALUE, irrelevance });

/** An option that may matter, and has no model. With one of `modelledValues`, the library does what the model does. */
export const notChecked = (risk: string, ...modelledValues: unknown[]): Option<null> => ({
  ...ANY_VALUE,
  riskOf: (input) => (input === null || modelledValues.includes(input) ? null : risk),
});

export const LABEL = irrelevant('it only labels the connection');
export const DATABASE = irrelevant('all databases and keys fail over together');
export const ENCODING = irrelevant('it only changes the form of values and replies');
export const BUFFERING = irrelevant('it only changes how commands and replies are buffered');
export const WRITE_TIMEOUT = irrelevant(
  'a small command fits the socket buffer, so sending it does not wait',
);
export const FIRST_CONNECTION = irrelevant(
  'it concerns only the first connection, which the application repeats until it succeeds',
);

export const SENTINEL_DATABASE = notChecked('a Sentinel rejects SELECT, so the client may find no master', 0);

export const POOL_RISK = 'the pool may run out, or keep dead connections';
export const ROUTING_RISK = 'the model sends everything to the master';

/** Returns the effective options: the given values, completed with the defaults. */
export function resolveOptions<Table extends OptionTable>(table: Table, input: unknown): OptionsOf<Table> {
  const given = (input ?? {}) as Readonly<Record<string, unknown>>;
  const values = Object.entries(table).map(([name, entry]) => {
    if (!isOption(entry)) return [name, resolveOptions(entry, given[name])] as const;
    const read = name in given ? entry.read(given[name]) : null;
    return [name, read === null ? entry.fallback : read.value] as const;
  });
  return Object.fromEntries(values) as OptionsOf<Table>;
}
