/** The fields of parsed configs, clients and commands that hold a secret, and that a run compares with each other. */

import { passwordOfDigest } from '../../../models/acl/access.ts';
import type { BackendConfig, CheckStep } from '../../../models/haproxy/config.ts';
import { type CommandNames, commandNames, commandOf, type Renaming } from '../../../models/renaming.ts';
import { quoteRedisString, splitRedisArgs } from '../../util/text/redisCliQuoting.ts';
import { OMITTED } from '../../util/text/shownWords.ts';
import { parseCli } from '../redis-cli/cliOptions.ts';
import { redactCliArgs } from '../redis-cli/shownArgs.ts';
import { isRedisWord } from '../shown/commandSyntax.ts';
import {
  isSecretName,
  type Redact,
  redactAclRule,
  redactCommand,
  redactUserLine,
} from '../shown/redactCommands.ts';
import { isReplyWord } from '../shown/replyWords.ts';
import { shownCommand } from '../shown/shownCommand.ts';

type PlainRecord = Readonly<Record<string, unknown>>;

interface Redaction {
  readonly secret: Redact;
  readonly names: CommandNames;
  /** In lower case. The new name in `rename-command` protects the command as a password does. */
  readonly newNames: ReadonlySet<string>;
}

/** Whether every string nested under this object key is a secret. */
const isSecretKey = (key: string): boolean => isSecretName(key) || key === 'digests';
/** The setting that holds a `user` line, for all servers or for some. */
const USER_SETTING = /(?:^|\.)user$/i;
/** Their texts are not parsed, so they have no fields to replace. */
const UNPARSED_KEYS = ['containerSetup', 'kubernetes', 'notes', 'lines'];

const isString = (value: unknown): value is string => typeof value === 'string';
const isStringArray = (value: unknown): value is string[] => Array.isArray(value) && value.every(isString);

/** The `rename-command` lines of each server, and of each master of a Sentinel. */
function renamingsIn(value: unknown, key = ''): (readonly Renaming[])[] {
  if (typeof value !== 'object' || value === null || UNPARSED_KEYS.includes(key)) return [];
  if (key === 'renamedCommands') return [Array.isArray(value) ? value : Object.entries(value)];
  return Object.entries(value).flatMap(([name, each]) => renamingsIn(each, name));
}

function redactionOf(configs: unknown, secret: Redact): Redaction {
  const renamings = renamingsIn(configs);
  // A disabled command (null) may still exist on another server.
  const names = renamings
    .flatMap((lines) => [...commandNames(lines)])
    .filter(([, command]) => command !== null);
  const newNames = renamings
    .flat()
    .map(([, name]) => name.toLowerCase())
    .filter((name) => name !== '' && commandOf(new Map(), name) === null);
  return { secret, names: new Map(names), newNames: new Set(newNames) };
}

function redactNewName(word: string, { secret, newNames }: Redaction): string {
  return newNames.has(word.toLowerCase()) ? secret(word.toLowerCase()) : word;
}

/** The commands whose table has every word that the model reads. Others have data, which was written for the run. */
const ADMIN_COMMAND = /^(?:acl|config|module|replicaof|sentinel|slaveof)$/i;

/** Whether the word of a command is free text, which no reply of the model depends on. */
function isUnparsed(words: readonly string[], index: number, names: CommandNames): boolean {
  const command = names.get(words[0]!.toUpperCase()) ?? words[0]!;
  if (!isRedisWord(command)) return !isRedisWord(words[index]!);
  const isHidden = ADMIN_COMMAND.test(command) && shownCommand(words, names)[index] === OMITTED;
  return isHidden && !/^-?\d{1,5}$/.test(words[index]!);
}

/** `redacted` are the same words, with their passwords replaced. The command begins at `start`. */
function redactFreeWords(
  words: readonly string[],
  redacted: readonly string[],
  start: number,
  redaction: Redaction,
): string[] {
  return redacted.map((word, index) => {
    if (index < start || word !== words[index]) return word;
    if (redaction.newNames.has(word.toLowerCase())) return redactNewName(word, redaction);
    return isUnparsed(words.slice(start), index - start, redaction.names) ? redaction.secret(word) : word;
  });
}

function redactWords(action: unknown, words: readonly string[], redaction: Redaction): string[] {
  const { secret, names } = redaction;
  if (action === 'command') return redactFreeWords(words, redactCommand(words, secret, names), 0, redaction);
  const parsed = parseCli(words, undefined);
  const start = words.length - ('words' in parsed ? parsed.words.length : 0);
  return redactFreeWords(words, redactCliArgs(words, secret, names), start, redaction);
}

/** A line of redis-cli's input is a command, after an optional count. */
function redactLine(line: string, redaction: Redaction): string {
  const words = splitRedisArgs(line);
  if (words === null) {
    const redacted = redaction.secret(line);
    // Its quotes stay unbalanced.
    return redacted === line ? line : `"${redacted}`;
  }
  const start = /^\d+$/.test(words[0] ?? '') ? 1 : 0;
  const redacted = [...words.slice(0, start), ...redactWords('command', words.slice(start), redaction)];
  return words.every((word, index) => word === redacted[index])
    ? line
    : redacted.map(quoteRedisString).join(' ');
}

function redactAction(action: PlainRecord, redaction: Redaction): PlainRecord {
  const { words, input } = action;
  return {
    ...action,
    ...(isStringArray(words) && { words: redactWords(action.do, words, redaction) }),
    ...(isString(input) && { input: input.replace(/.+/g, (line) => redactLine(line, redaction)) }),
  };
}

/** HAProxy sends and expects any text. What is no word of Redis, number or name of a server counts as a secret. */
function redactCheck({ check, servers }: BackendConfig, redaction: Redaction): CheckStep[] {
  const { secret, names } = redaction;
  const hosts = servers.flatMap(({ host }) => host.split(/[^a-z\d]+/i));
  const isKnown = (word: string): boolean =>
    /^[a-z]{0,2}\d{0,5}$/i.test(word) || isReplyWord(word.replace(/\d$/, '')) || hosts.includes(word);
  return check.map((step) => {
    if (step.do === 'expect')
      return step.text.split(/[^a-z\d]+/i).every(isKnown) ? step : { ...step, text: secret(step.text) };
    const shown = shownCommand(step.words, names).map((word) => word.toLowerCase());
    const hasSecret = redactCommand(step.words, () => '', names).map((word) => word === '');
    const words = step.words.map((word, index) => {
      if (hasSecret[index] || !shown.includes(word.toLowerCase())) return secret(word);
      return redactNewName(word, redaction);
    });
    return { ...step, words };
  });
}

/** Whether this is a `--change` option, such as `{ name: 'requirepass', value: … }`, and which key its value has. */
function keyOfValue({ name }: PlainRecord): string {
  if (!isString(name)) return 'value';
  return USER_SETTING.test(name) ? 'user' : name;
}

function redactString(text: string, key: string, isSecret: boolean, redaction: Redaction): string {
  if (key === 'rules') return redactAclRule(text, redaction.secret);
  if (USER_SETTING.test(key) && /\s/.test(text)) return redactUserLine(text, redaction.secret);
  return isSecret ? redaction.secret(text) : text;
}

function redactDeep(value: unknown, redaction: Redaction, key = '', isSecret = false): unknown {
  if (isString(value)) return redactString(value, key, isSecret, redaction);
  if (typeof value !== 'object' || value === null || UNPARSED_KEYS.includes(key)) return value;
  if (value instanceof Map)
    return new Map([...value].map(([name, each]) => [name, redactDeep(each, redaction, key, isSecret)]));
  if (key === 'renamedCommands') {
    // Sentinel takes any word as the command, so the two may be swapped.
    const lines = renamingsIn(value, key)[0]!.map(([command, name]) => [
      isRedisWord(command) ? command : redaction.secret(command),
      redactNewName(name, redaction),
    ]);
    return Array.isArray(value) ? lines : Object.fromEntries(lines);
  }
  if (Array.isArray(value)) return value.map((each) => redactDeep(each, redaction, key, isSecret));
  if (key === 'backends') return { ...value, check: redactCheck(value as BackendConfig, redaction) };
  const fields = value as PlainRecord;
  if (fields.do === 'command' || fields.do === 'redis-cli') return redactAction(fields, redaction);
  const entries = Object.entries(fields).map(([name, each]) => {
    const ownKey = name === 'value' ? keyOfValue(fields) : name;
    return [name, redactDeep(each, redaction, ownKey, isSecret || isSecretKey(ownKey))];
  });
  return Object.fromEntries(entries);
}

const DIGEST_PREFIX = passwordOfDigest('');

/**
 * The passwords, digests and new command names in plain data, in the order of their first appearance. `configs` holds
 * the `rename-command` lines by which its commands are understood.
 */
export function secretsOf(value: unknown, configs: unknown = value): string[] {
  const secrets = new Set<string>();
  const collect = (text: string): string => {
    if (text !== '') secrets.add(text.startsWith(DIGEST_PREFIX) ? text.slice(DIGEST_PREFIX.length) : text);
    return text;
  };
  redactDeep(value, redactionOf(configs, collect));
  return [...secrets];
}

/** Replaces the secrets that are keys of `replacements`. `configs` is as for {@link secretsOf}. */
export function replaceSecrets<Value>(
  value: Value,
  replacements: ReadonlyMap<string, string>,
  configs: unknown = value,
): Value {
  const replace = (text: string): string => replacements.get(text) ?? text;
  const secret = (text: string): string =>
    text.startsWith(DIGEST_PREFIX)
      ? passwordOfDigest(replace(text.slice(DIGEST_PREFIX.length)))
      : replace(text);
  return redactDeep(value, redactionOf(configs, secret)) as Value;
}
