/**
 * Replaces the passwords in containers' commands, variables and files by the placeholders that the nodes'
 * configurations get, so that scripts still log in.
 */
import { replaceKnownPasswords } from '../../util/text/knownPasswords.ts';
import type { Redact } from './redactCommands.ts';

/** The keys of a deployment that hold scripts. */
export const SCRIPT_KEYS = ['containerSetup', 'kubernetes'];

/** A variable or file whose whole value may be a password that is also an ordinary word. */
const HOLDS_PASSWORD = /(?:pass(?:word)?|pwd?|auth|secret|token)[^/]*$/i;

/** `before` is the text in front of it, which may show that an ordinary word is a password. */
function redactText(text: string, before: string, secret: Redact): string {
  const lead = replaceKnownPasswords(before, secret);
  return replaceKnownPasswords(`${lead}${text}\n`, secret).slice(lead.length, -1);
}

function redactValue(name: string, text: string, secret: Redact): string {
  return redactText(text, HOLDS_PASSWORD.test(name) ? 'password=' : '', secret);
}

function redactWords(words: readonly string[], secret: Redact): readonly string[] {
  return words.map((word, index) =>
    redactText(word, `${words.slice(Math.max(0, index - 3), index).join(' ')} `, secret),
  );
}

function mapValues<Value>(record: object, map: (key: string, value: Value) => unknown): object {
  return Object.fromEntries(Object.entries(record).map(([key, value]) => [key, map(key, value)]));
}

/** Deep-copies the value of one of the {@link SCRIPT_KEYS}. Names, images and paths stay as they are. */
export function redactScripts(value: unknown, secret: Redact, key = ''): unknown {
  if (key === 'input') return redactText(value as string, '', secret);
  if (typeof value !== 'object' || value === null) return value;
  if (key === 'command' || key === 'words') return redactWords(value as string[], secret);
  if (key === 'environment') return mapValues<string>(value, (name, text) => redactValue(name, text, secret));
  if (key === 'files' || key === 'written')
    return mapValues<{ text: string }>(value, (path, file) => ({
      ...file,
      text: redactValue(path, file.text, secret),
    }));
  if (Array.isArray(value)) return value.map((each) => redactScripts(each, secret));
  return mapValues(value, (name, each) => redactScripts(each, secret, name));
}
