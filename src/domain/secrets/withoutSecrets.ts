/**
 * Everything that is stored to be simulated again passes through here: saved scenarios, run results, lab pages and
 * links, and study jobs. Each distinct secret is replaced by its own stand-in, so that authentication succeeds and
 * fails exactly as before.
 */

import { passwordOfDigest } from '../../../models/acl/access.ts';
import { type CommandNames, commandNames, type Renaming } from '../../../models/renaming.ts';
import { stringifyWithMaps } from '../../util/text/jsonWithMaps.ts';
import {
  maskKnownSecrets,
  rememberNames,
  rememberPasswords,
  withIsolatedSecrets,
  withoutEchoedArguments,
} from '../../util/text/knownPasswords.ts';
import { rememberTokenPrefixes } from '../../util/text/randomTokens.ts';
import type { Deployment } from '../deployment/deployment.ts';
import type { Containers } from './containerTexts.ts';
import { moduleArgumentReplacer } from './moduleArguments.ts';
import { isUnrecognised } from './optionValues.ts';
import { settingTextsOf } from './publicWords.ts';
import {
  isSecretName,
  type Redact,
  redactAclRule,
  redactCliArgs,
  redactCliInput,
  redactCommand,
  redactReply,
  redactUserLine,
} from './redactCommands.ts';
import { commandNameReplacer } from './renamedCommands.ts';
import { reportStoredScripts } from './scriptNotice.ts';
import { standInsOf } from './standIns.ts';
import { type StoredContainers, storedContainersOf } from './storedContainers.ts';

/** Whether every string nested under this object key is a secret. */
const isSecretKey = (key: string) => isSecretName(key) || key === 'digests';
/** The key that holds the ACL rules of a user. */
const ACL_RULES_KEY = 'rules';
/** The setting that holds a `user` line, for all servers or for some. */
const USER_SETTING = /(?:^|\.)user$/i;
/** The key under which a diagnostic quotes a line of an input file. */
const QUOTED_LINE_KEY = 'found';

const isString = (value: unknown): value is string => typeof value === 'string';
const isStringArray = (value: unknown): value is string[] => Array.isArray(value) && value.every(isString);

/**
 * Collects the command names of all servers, after `rename-command`, from any configuration nested in
 * `value`.
 */
function collectCommandNames(value: unknown, names: CommandNames): CommandNames {
  if (typeof value !== 'object' || value === null) return names;
  const lines = 'renamedCommands' in value ? value.renamedCommands : null;
  if (Array.isArray(lines) && lines.every(isStringArray)) {
    // Skip disabled commands (null), because they may still exist on another server.
    for (const [name, command] of commandNames(lines as unknown as readonly Renaming[]))
      if (command !== null) names.set(name, command);
  }
  for (const each of value instanceof Map ? value.values() : Object.values(value))
    collectCommandNames(each, names);
  return names;
}

/** Redactors by action name, for commands in a timeline and in the actions of a run result. */
const ACTION_REDACTORS = { command: redactCommand, 'redis-cli': redactCliArgs } as const;

function redactAction(
  action: Readonly<Record<string, unknown>>,
  redact: Redact,
  names: CommandNames,
): Readonly<Record<string, unknown>> {
  const { do: actionName } = action;
  if (actionName !== 'command' && actionName !== 'redis-cli') return action;
  const redactArgs = (each: readonly string[]) => ACTION_REDACTORS[actionName](each, redact, names);
  const { words, input, args, reply } = action;
  return {
    ...action,
    ...(isStringArray(words) ? { words: redactArgs(words) } : {}),
    ...(isString(input) ? { input: redactCliInput(input, redact, names) } : {}),
    // The first argument is the target node; the rest is the command.
    ...(isStringArray(args) ? { args: [...args.slice(0, 1), ...redactArgs(args.slice(1))] } : {}),
    ...(isStringArray(reply) ? { reply: redactReply(reply, redact) } : {}),
    ...(isString(reply) ? { reply: withoutEchoedArguments(reply) } : {}),
  };
}

interface Redaction {
  readonly secret: Redact;
  /** For all other strings, which may quote a password. */
  readonly other: Redact;
  readonly names: CommandNames;
  /** By deployment. */
  readonly stored?: ReadonlyMap<Containers, StoredContainers>;
}

const hasContainers = (value: object): value is Containers =>
  'containerSetup' in value && value.containerSetup !== undefined;

function deploymentsWithContainers(value: unknown): Containers[] {
  if (typeof value !== 'object' || value === null) return [];
  return hasContainers(value) ? [value] : Object.values(value).flatMap(deploymentsWithContainers);
}

/** Whether this is a `--change` or `--set` option, such as `{ name: 'requirepass', value: … }`. */
function isSecretSetting({ name, key, value }: Readonly<Record<string, unknown>>, option: string): boolean {
  const setting = name ?? key;
  if (!isString(setting) || !isString(value)) return false;
  return isSecretName(setting) || (option === 'set' && isUnrecognised({ key: setting, value }));
}

/** Deep-copies plain data, passing every string through the redaction. */
function redactDeep(value: unknown, redaction: Redaction, key = '', isSecret = false): unknown {
  const { secret, other, names } = redaction;
  if (isString(value)) {
    if (key === ACL_RULES_KEY) return redactAclRule(value, secret);
    if (USER_SETTING.test(key) && /\s/.test(value)) return redactUserLine(value, secret);
    return isSecret ? secret(value) : other(value);
  }
  if (value instanceof Map)
    return new Map([...value].map(([name, each]) => [name, redactDeep(each, redaction, key, isSecret)]));
  if (Array.isArray(value)) return value.map((each) => redactDeep(each, redaction, key, isSecret));
  if (typeof value !== 'object' || value === null) return value;
  if (hasContainers(value)) {
    const rest = redactDeep({ ...value, containerSetup: undefined, kubernetes: undefined }, redaction);
    return { ...(rest as object), ...redaction.stored?.get(value)?.containers };
  }
  const fields = redactAction(value as Record<string, unknown>, secret, names);
  const holdsSecret = (name: string) =>
    isSecret || isSecretKey(name) || (name === 'value' && isSecretSetting(fields, key));
  const setsUser = isString(fields.name) && USER_SETTING.test(fields.name);
  const keyOf = (name: string) => (name === 'value' && setsUser ? 'user' : name);
  const entries = Object.entries(fields)
    .filter(([name]) => name !== 'valuesToMask')
    .map(([name, each]) => [
      name,
      name === QUOTED_LINE_KEY ? '' : redactDeep(each, redaction, keyOf(name), holdsSecret(name)),
    ]);
  return Object.fromEntries(entries);
}

const DIGEST_PREFIX = passwordOfDigest('');

/**
 * The passwords and password digests in plain data, in the order of their first appearance. `configs` holds the
 * `rename-command` lines by which its commands are understood.
 */
export function secretsOf(value: unknown, configs = value): string[] {
  const names = collectCommandNames(configs, new Map());
  const secrets = new Set<string>();
  const collect = (text: string) => {
    if (text !== '') secrets.add(text.startsWith(DIGEST_PREFIX) ? text.slice(DIGEST_PREFIX.length) : text);
    return text;
  };
  redactDeep(value, { secret: collect, other: (text) => text, names });
  return [...secrets];
}

function replacerOf(replacements: ReadonlyMap<string, string>): Redact {
  const replace = (text: string) => replacements.get(text) ?? text;
  return (text) =>
    text.startsWith(DIGEST_PREFIX)
      ? passwordOfDigest(replace(text.slice(DIGEST_PREFIX.length)))
      : replace(text);
}

/** Replaces the keys of `replacements` in clients and commands. `configs` is as for {@link secretsOf}. */
export function replaceSecrets<Value>(
  value: Value,
  replacements: ReadonlyMap<string, string>,
  configs: unknown,
): Value {
  const names = collectCommandNames(configs, new Map());
  return redactDeep(value, { secret: replacerOf(replacements), other: (text) => text, names }) as Value;
}

function deploymentsIn(value: unknown): Deployment[] {
  if (typeof value !== 'object' || value === null) return [];
  if ('wiring' in value && 'redis' in value) return [value as Deployment];
  return Object.values(value).flatMap(deploymentsIn);
}

/**
 * Runs `save` with the secrets and names of `value` and its deployments, and with no others. A value without a
 * deployment, such as an imported log, needs all that the process has read.
 */
export function withSecretsOf<Result>(value: unknown, save: () => Result): Result {
  const deployments = deploymentsIn(value);
  if (deployments.length === 0) return save();
  return withIsolatedSecrets(() => {
    for (const { name, aliases, redis, sentinels, valuesToMask } of deployments) {
      const nodes = [...redis, ...sentinels];
      rememberNames([name, ...nodes.map(({ at }) => at.file), ...aliases.keys(), ...settingTextsOf(nodes)]);
      rememberPasswords(valuesToMask?.passwords ?? []);
      rememberTokenPrefixes(valuesToMask?.tokenPrefixes ?? []);
    }
    rememberPasswords(secretsOf(value));
    return save();
  });
}

export function withoutSecrets<Value>(value: Value, { isSaved = true } = {}): Value {
  if (isSaved) deploymentsWithContainers(value).forEach(reportStoredScripts);
  return withSecretsOf(value, () => withStandIns(value));
}

function withStandIns<Value>(value: Value): Value {
  const deployments = deploymentsWithContainers(value);
  const standIns = standInsOf(secretsOf(value), stringifyWithMaps(deployments));
  const replaceCommandNames = commandNameReplacer(value, standIns);
  const replaceArguments = moduleArgumentReplacer(value, standIns);
  const replaceNames = (text: string) => replaceArguments(replaceCommandNames(text));
  const stored = new Map(deployments.map((each) => [each, storedContainersOf(each, standIns, replaceNames)]));
  const replacers = [...stored.values()].map(({ replaceValues }) => replaceValues);
  const standInOf = (token: string) => {
    standIns.add(token, '_');
    return standIns.replacements.get(token)!;
  };
  return redactDeep(value, {
    secret: replacerOf(standIns.replacements),
    other: (text) =>
      maskKnownSecrets(
        replacers.reduce((result, replace) => replace(result), replaceNames(text)),
        standInOf,
      ),
    names: collectCommandNames(value, new Map()),
    stored,
  }) as Value;
}
