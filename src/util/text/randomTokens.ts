/**
 * Recognizes generated keys and tokens by their characters, whatever their names. Readers remember those of
 * variables and mounted files, and `maskKnownPasswords` masks them wherever a script or a diagnostic repeats them.
 */

/** A run of the characters of base64, base64url and UUIDs, without the letter of an escape such as `\n`. */
export const TOKEN = /(?<!\\)[\w+/-]{8,}/g;

/** The runs of letters and digits. */
export const wordsOf = (text: string): string[] => text.match(/(?<!\\)[\p{L}\d]+/gu) ?? [];

const MIN_LENGTH = 8;
const PART = /[A-Z]?[a-z]+|[A-Z]+(?![a-z])|\d+/g;
const NOT_LANGUAGE =
  /[a-z]{19}|[A-Z]{19}|\d{14}|^(?=.*[a-fA-F])[\da-fA-F]{12,}$|^(?=.{12}).*[b-df-hj-np-tv-xz]{6}/;

/** False for words, numbers and identifiers such as `sha256sum` and `getMasterAddress2`. */
export function looksRandom(word: string): boolean {
  if (word.length < MIN_LENGTH) return false;
  if (NOT_LANGUAGE.test(word)) return true;
  const parts = word.match(PART)?.length ?? 0;
  return parts >= 4 && (/\d\D/.test(word) || word.length < 3 * parts);
}

export const randomWordsIn = (text: string): string[] =>
  (text.match(/(?<!\\)[A-Za-z\d]{8,}/g) ?? []).filter(looksRandom);

/** The ids of Sentinels and Lua scripts, which are random but no secrets. */
export const PUBLIC_ID = /(?:myid|known-sentinel|evalsha)\b.{1,300}?\b[\da-f]{40}\b/gi;

/** Only the start of a word is kept, so that it is also found when shortened or joined to other text. */
let prefixes = new Set<string>();
const MAX_REMEMBERED = 100_000;

export function rememberTokenPrefixes(values: Iterable<string>): void {
  for (const prefix of values) {
    prefixes.delete(prefix);
    if (prefixes.add(prefix).size > MAX_REMEMBERED) prefixes.delete(prefixes.keys().next().value!);
  }
}

export function rememberTokensIn(text: string): void {
  rememberTokenPrefixes(randomWordsIn(text.replace(PUBLIC_ID, '')).map((word) => word.slice(0, MIN_LENGTH)));
}

/** For passing them from a worker thread to the thread that prints. */
export const knownTokenPrefixes = (): string[] => [...prefixes];

export const hasKnownTokens = (): boolean => prefixes.size > 0;

export const forgetTokens = (): void => prefixes.clear();

/** Runs `work` without the tokens known so far. */
export function withoutKnownTokens<Result>(work: () => Result): Result {
  const outer = prefixes;
  prefixes = new Set();
  try {
    return work();
  } finally {
    const added = prefixes;
    prefixes = outer;
    rememberTokenPrefixes(added);
  }
}

/** The known prefixes that occur in a text. */
export function knownTokenPrefixesIn(text: string): string[] {
  if (prefixes.size === 0) return [];
  return [...new Set([...new Set(randomWordsIn(text))].flatMap(knownPrefixesOf))].sort();
}

function knownPrefixesOf(word: string): string[] {
  const parts = Array.from({ length: word.length - MIN_LENGTH + 1 }, (_, at) =>
    word.slice(at, at + MIN_LENGTH),
  );
  return parts.filter((part) => prefixes.has(part));
}

export function maskKnownTokens(
  text: string,
  maskOf: (token: string) => string,
  isName: (word: string) => boolean,
): string {
  if (prefixes.size === 0) return text;
  return text.replace(TOKEN, (token) =>
    randomWordsIn(token).some((word) => knownPrefixesOf(word).length > 0 && !isName(word))
      ? maskOf(token)
      : token,
  );
}
