/** The options of client libraries, by their own names: what each may be, and what it is when nobody says. */

export interface Option<T> {
  readonly fallback: T;
  /** What is expected, for people. */
  readonly expected: string;
  /** Null: this is no value for it. */
  read(written: unknown): { readonly value: T } | null;
}

/** Options, some of them in groups. */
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
    read(written) {
      if (written === null && fallback === null) return { value: fallback };
      if (typeof written !== 'number' || !(written >= 0)) return null;
      return { value: Math.round(written * unitUs) };
    },
  });
}

/** Kept in microseconds. */
export const milliseconds = numeric(1000, 'a number of milliseconds');
/** Kept in microseconds. */
export const seconds = numeric(1_000_000, 'a number of seconds');
export const count = numeric(1, 'a number');

export const wholeWithin = (least: number, most: number, option: Option<number>): Option<number> => ({
  ...option,
  expected: `a whole number from ${least} to ${most}`,
  read: (written) =>
    Number.isInteger(written) && Number(written) >= least && Number(written) <= most
      ? option.read(written)
      : null,
});

/** `none` is how the library is told that there shall be none. */
export const countOrNone = (fallback: number, none: number): Option<number> => ({
  fallback,
  expected: `a number, or ${none} for none`,
  read: (written) => (written === none ? { value: 0 } : count(fallback).read(written)),
});

/** Null is how the library is told that there shall be no limit. */
export const orNull = <T>(option: Option<T>): Option<T | null> => ({
  ...option,
  expected: `${option.expected}, or null`,
  read: (written) => (written === null ? { value: null } : option.read(written)),
});

const UNITS_US: Readonly<Record<string, number>> = {
  us: 1,
  ms: 1000,
  s: 1_000_000,
  m: 60_000_000,
  h: 3_600_000_000,
};

/** Kept in microseconds. `none` is how the library is told not to wait for an end. */
export function duration(fallback: string | null, none: string | number): Option<number | null> {
  const read = (written: unknown): { readonly value: number | null } | null => {
    if (written === none) return { value: null };
    const [, amount, unit = ''] = /^(\d+(?:\.\d+)?)(us|ms|s|m|h)$/.exec(String(written)) ?? [];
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
    read: (written) => (typeof written === 'boolean' ? { value: written } : null),
  };
}

/** Some of these words. */
export function words(known: readonly string[]): Option<readonly string[]> {
  return {
    fallback: [],
    expected: `a list of ${known.join(', ')}`,
    read: (written) =>
      Array.isArray(written) && written.every((word) => known.includes(word)) ? { value: written } : null,
  };
}

/** One of these words, the first when nobody says. */
export function oneOf<Word extends string>(known: readonly [Word, ...Word[]]): Option<Word> {
  return {
    fallback: known[0],
    expected: known.join(' or '),
    read(written) {
      const word = known.find((each) => each === written);
      return word === undefined ? null : { value: word };
    },
  };
}

/** What changes nothing of an outage. */
export const inert: Option<null> = {
  fallback: null,
  expected: 'anything',
  read: () => ({ value: null }),
};

/** The options as they are in force: what is written, and the defaults. */
export function optionsInForce<Table extends OptionTable>(table: Table, written: unknown): OptionsOf<Table> {
  const given = (written ?? {}) as Readonly<Record<string, unknown>>;
  const values = Object.entries(table).map(([name, entry]) => {
    if (!isOption(entry)) return [name, optionsInForce(entry, given[name])] as const;
    const read = name in given ? entry.read(given[name]) : null;
    return [name, read === null ? entry.fallback : read.value] as const;
  });
  return Object.fromEntries(values) as OptionsOf<Table>;
}
