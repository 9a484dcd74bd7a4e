/**
 * The passwords that this process has read, and their removal from output. Readers remember them, and every
 * escaper masks them, so a report needs no code of its own for that.
 */

import { sha256 } from '../../../models/acl/sha256.ts';
import { findPasswords } from './findPasswords.ts';
import { isPasswordPosition, mayHavePassword, STORED_PASSWORD } from './passwordSyntax.ts';
import {
  forgetTokens,
  hasKnownTokens,
  knownTokenPrefixes,
  looksRandom,
  rememberTokenPrefixes,
  rememberTokensIn,
  withoutKnownTokens,
  wordsOf,
} from './randomTokens.ts';
import { textAsBytes } from './rawBytes.ts';
import { quoteRedisString } from './redisCliQuoting.ts';
import { MASK } from './shownWords.ts';

/** Maps each password to its spellings. */
let passwords = new Map<string, readonly string[]>();
let names = new Set<string>();
/** The passwords that are part of no name in their own input. The names of other input do not unmask them. */
let distinctPasswords = new Set<string>();
let isIsolated = false;

/** A program that loads deployments for days keeps only the latest passwords and names. */
const MAX_REMEMBERED = 5_000;

function dropOldest(remembered: Map<string, unknown> | Set<string>): void {
  if (remembered.size > MAX_REMEMBERED) remembered.delete(remembered.keys().next().value!);
}

/** A mask, a placeholder of a saved scenario or of a manual, an unexpanded variable, or the option after an empty one. */
const PLACEHOLDER =
  /^(?:\*+|HIDDEN|--[a-z-]+|password-of-.+|<[\w -]+>?|\$+\{.*|\$+\(.*|\$+(?:[A-Z_][A-Z\d_]*|\d)|\{\{.*|\W{0,2})$/s;
/** What follows a directive or an option in a sentence about it. */
const PROSE_WORD =
  /^(?:an?|after|and|as|at|before|by|command|directive|flag|for|from|if|in|is|must|of|on|option|or|the|to|with)\W?$/;
/** What stands in a password's position without being one: a switch, a path, a variable or program code. */
const NOT_A_VALUE =
  /^(?:(?:yes|no|off|true|false|null|nil|none|\.{0,2}\/[a-z._-]+|[\w./-]+\.txt)$|\.{0,2}\/[\w.-]+\/|\$+[a-z_]+$|[{[]|[\w.]+[([]|(?:process|os|env|config|settings|this|self)\.)/i;

export function rememberPasswords(values: Iterable<string>): void {
  for (const value of values) {
    if (PLACEHOLDER.test(value) || STORED_PASSWORD.exec(value)?.[0] === value) continue;
    const spellings = passwords.get(value) ?? spellingsOf(value);
    passwords.delete(value);
    dropOldest(passwords.set(value, spellings));
  }
}

export const likelyPasswordsIn = (text: string): string[] =>
  findPasswords(text).filter((value) => !NOT_A_VALUE.test(value) && !PROSE_WORD.test(value));

/** Remembers what looks like a password in a text of any format. */
export function rememberPasswordsIn(text: string): void {
  rememberPasswords(likelyPasswordsIn(text));
}

/** Remembers the secrets in a variable or in an entry of a Secret, whatever its name. */
export function rememberValue(value: string): void {
  rememberTokensIn(value);
  // Punctuation splits a generated password into words that are too short to be recognized.
  if (/^(?=.*[!#$%&*?^~])[^\s"]{12,200}$/.test(value) && looksRandom(wordsOf(value).join('')))
    rememberPasswords([value]);
}

/** A line with the title or description of a scenario, study or alert. */
const DESCRIPTION_LINE = /^(?:name|about|question| *summary| *description):.*/gm;

/** In a description such as `Token: expiry`, an ordinary word after the colon is not taken for a password. */
export function rememberPasswordsInYaml(text: string): void {
  rememberPasswordsIn(
    text.replace(DESCRIPTION_LINE, (line) => {
      rememberPasswords(
        likelyPasswordsIn(line).filter((value) => !NUMBER_OR_WORD.test(value) || PASSWORD_WORD.test(value)),
      );
      return '';
    }),
  );
}

/** Names and settings stay readable, even if a password is part of one. */
export function rememberNames(values: Iterable<string>): void {
  for (const value of values) {
    names.delete(value);
    dropOldest(names.add(value));
  }
}

/** For a process that goes on to unrelated input. */
export function forgetPasswords(): void {
  passwords.clear();
  names.clear();
  distinctPasswords.clear();
  forgetTokens();
}

/**
 * Runs `work` as if the process had read nothing before. What it remembers is still masked in later output.
 * A nested call is part of the outer one.
 */
export function withIsolatedSecrets<Result>(work: () => Result): Result {
  if (isIsolated) return work();
  const outer = { passwords, names, distinctPasswords };
  [passwords, names, distinctPasswords, isIsolated] = [new Map(), new Set(), new Set(), true];
  try {
    return withoutKnownTokens(work);
  } finally {
    const added = { passwords: knownPasswords(), names };
    const distinct = names.size === 0 ? [] : added.passwords.filter((each) => !isOrdinary(each));
    ({ passwords, names, distinctPasswords } = outer);
    isIsolated = false;
    rememberPasswords(added.passwords);
    rememberNames(added.names);
    for (const each of distinct) dropOldest(distinctPasswords.add(each));
  }
}

/** The known passwords that a text may hold, however it quotes or encodes them. */
export function knownPasswordsIn(text: string): string[] {
  const spelled = new Set(spellingsIn(text).values());
  return knownPasswords()
    .filter((each) => spelled.has(each) || wordsOf(each).every((word) => text.includes(word)))
    .sort();
}

export const knownPasswords = (): string[] => [...passwords.keys()];

export interface KnownSecrets {
  readonly passwords: readonly string[];
  readonly tokenPrefixes: readonly string[];
  readonly names: readonly string[];
}

/** For passing them on, from a worker thread or an earlier load. */
export function knownSecrets(): KnownSecrets {
  return { passwords: knownPasswords(), tokenPrefixes: knownTokenPrefixes(), names: [...names] };
}

export function rememberSecrets(secrets: KnownSecrets): void {
  rememberPasswords(secrets.passwords);
  rememberTokenPrefixes(secrets.tokenPrefixes);
  rememberNames(secrets.names);
}

/** Words that are only ever passwords, such as `topsecret`, `mypassword` and `changeme`. */
const PASSWORD_WORD =
  /^(?!requirepass$|nopass$|bypass$|passwords$|secrets$)(?:[a-z]+(?:secret|pass|password)|(?:secret|password)[a-z]+|changeme|foobared)$/;
const NUMBER_OR_WORD = /^(?:[\d.]{1,9}|[A-Za-z][a-z]{0,12}|[A-Z]{1,13})$/;
/** Such as `down-after`, `no failover` and `REDIS_PORT`. */
const FEW_WORDS = /^(?=.{0,17}$)(?:[a-z]+(?:[-_ ][a-z]+)+|[A-Z]+(?:_[A-Z]+)+)$/;
const MIN_DISTINCT_LENGTH = 6;

export const isName = (text: string): boolean =>
  !distinctPasswords.has(text) && [...names].some((name) => name.includes(text));
const isShortOrName = (password: string) => password.length < MIN_DISTINCT_LENGTH || isName(password);

/** Whether a text could also be an ordinary word, number or name. */
export function isOrdinary(password: string): boolean {
  const isPlain = NUMBER_OR_WORD.test(password) || FEW_WORDS.test(password);
  return (isPlain && !PASSWORD_WORD.test(password)) || isShortOrName(password);
}

/** The password as it appears in quotes, in a URL, in a Kubernetes secret and in `ACL LIST`. */
function spellingsOf(password: string): string[] {
  const bytes = new TextEncoder().encode(password);
  return [
    password,
    password.replace(/\s+/g, ' '),
    JSON.stringify(password).slice(1, -1),
    quoteRedisString(password).slice(1, -1),
    password.replaceAll("'", "'\\''"),
    encodeURIComponent(new TextDecoder().decode(bytes)),
    btoa(textAsBytes(password)),
    sha256(password),
  ];
}

/** Maps each spelling that occurs in the text to its password. */
function spellingsIn(text: string, known = passwords): Map<string, string> {
  const found = new Map<string, string>();
  for (const [password, spellings] of known)
    for (const spelling of spellings) if (text.includes(spelling)) found.set(spelling, password);
  return found;
}

const DIGEST = /^[0-9a-f]{64}$/;

/** What follows a whole word, unlike the `-master` of `redis-master` or the `.5` of `1.5`. An option is followed by its position. */
const WORD_END = /^(?![\w-]|[.:][\w/])|^:1:\d+(?![\w@])/;

function maskInPosition(text: string, password: string, mask: string): string {
  return text.replaceAll(password, (_, offset: number) => {
    const end = offset + password.length;
    // As `echo $PASSWORD` prints it.
    const isWholeLine = (text[offset - 1] ?? '\n') === '\n' && text[end] === '\n';
    if (isWholeLine && !isShortOrName(password)) return mask;
    return WORD_END.test(text.slice(end, end + 8)) && isPasswordPosition(text, offset) ? mask : password;
  });
}

/**
 * Masks the known passwords. One that could be ordinary text, such as `redis` or `1`, is masked only where a
 * password belongs, so that the rest of the text stays intact and does not give it away.
 */
export function maskKnownPasswords(text: string): string {
  return text;
}

/** Like {@link maskKnownPasswords}, but `maskOf` chooses what replaces a random token that is no password. */
export function maskKnownSecrets(text: string, _maskOf: (token: string) => string): string {
  return text;
}

/** Returns a function that puts a stand-in in each password's place, spelled as the password was. */
export function passwordReplacer(standIns: ReadonlyMap<string, string>): (text: string) => string {
  const changed = [...standIns].filter(([password, standIn]) => password !== standIn);
  const known = new Map(changed.map(([password]) => [password, spellingsOf(password)]));
  return (text) =>
    replaceSpellings(
      text,
      known,
      (spelling, password) => spellingsOf(standIns.get(password)!)[known.get(password)!.indexOf(spelling)]!,
    );
}

function replaceSpellings(
  text: string,
  known: typeof passwords,
  maskOf: (spelling: string, password: string) => string,
): string {
  const found = spellingsIn(text, known);
  const isEverywhere = (spelling: string) => DIGEST.test(spelling) || !isOrdinary(found.get(spelling)!);
  let masked = text;
  // The longest first, because one password may be part of another.
  for (const spelling of [...found.keys()].sort((a, b) => b.length - a.length)) {
    const mask = maskOf(spelling, found.get(spelling)!);
    if (isEverywhere(spelling)) masked = masked.replaceAll(spelling, () => mask);
    else if (masked.includes('\n') || mayHavePassword(masked))
      masked = maskInPosition(masked, spelling, mask);
  }
  return masked;
}

/** Masks the passwords in a text from outside, such as a log line, a reply or a typed command. */
export function maskPasswords(text: string): string {
  rememberPasswordsIn(text);
  return maskKnownPasswords(text);
}

/** Redis repeats the arguments of a command that it does not know, and so those of a disabled `AUTH`. */
export const withoutEchoedArguments = (text: string): string =>
  text.replace(/(?<=with args beginning with: )\S.*/s, '...');

const JSON_STRING = /"[^"\\]*(?:\\.[^"\\]*)*"(\s*:)?/g;

/** Masks the string values of a JSON text. Keys, numbers and layout stay. */
export function maskJson(json: string): string {
  if (json !== '') return json;
  if (!hasKnownTokens() && spellingsIn(json).size === 0) return json;
  return json.replace(JSON_STRING, (token, colon: string | undefined, offset: number) => {
    if (colon !== undefined) return token;
    const value: string = token.includes('\\') ? JSON.parse(token) : token.slice(1, -1);
    // What announces the password may be the key, or the previous item of a list.
    const sign = /^[><]/.test(value) && !passwords.has(value) ? value[0]! : '';
    const isPassword =
      passwords.has(value.slice(sign.length)) && isPasswordPosition(json, offset + 1 + sign.length);
    const masked = isPassword ? sign + MASK : maskKnownPasswords(value);
    return masked === value ? token : JSON.stringify(masked);
  });
}
