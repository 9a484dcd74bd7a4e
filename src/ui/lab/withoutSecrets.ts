/**
 * Keeps passwords out of the lab page and its links. Each distinct password is replaced by its own
 * placeholder, so that authentication succeeds and fails exactly as before.
 */
import { sha256 } from '../../../models/acl/sha256.ts';
import { type CommandNames, commandNames, type Renaming } from '../../../models/renaming.ts';
import {
  isSecretName,
  type Redact,
  redactAclRule,
  redactCliArgs,
  redactCliInput,
  redactCommand,
  redactReply,
} from './redactCommands.ts';

/** Whether every string nested under this object key is a secret. */
const isSecretKey = (key: string) => isSecretName(key) || key === 'digests';
/** The key that holds the ACL rules of a user. */
const ACL_RULES_KEY = 'rules';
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

/** Redis echoes the arguments of an unknown command in its error reply. */
const ECHOED_ARGS = /(?<=^ERR unknown command .*, with args beginning with: ).+/s;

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
    ...(isString(reply) ? { reply: reply.replace(ECHOED_ARGS, '...') } : {}),
  };
}

/** Deep-copies plain data, passing every secret string through `redact`. */
function redactDeep(
  value: unknown,
  redact: Redact,
  names: CommandNames,
  key = '',
  isSecret = false,
): unknown {
  if (isString(value)) {
    if (key === ACL_RULES_KEY) return redactAclRule(value, redact);
    return isSecret ? redact(value) : value;
  }
  if (value instanceof Map)
    return new Map([...value].map(([name, each]) => [name, redactDeep(each, redact, names, key, isSecret)]));
  if (Array.isArray(value)) return value.map((each) => redactDeep(each, redact, names, key, isSecret));
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(redactAction(value as Record<string, unknown>, redact, names)).map(
    ([name, each]) => [
      name,
      name === QUOTED_LINE_KEY ? '' : redactDeep(each, redact, names, name, isSecret || isSecretKey(name)),
    ],
  );
  return Object.fromEntries(entries);
}

const DIGEST = /^[0-9a-f]{64}$/;

export function withoutSecrets<Value>(value: Value): Value {
  const secrets = new Map([['', '']]);
  const registerSecret = (text: string) => {
    if (secrets.has(text)) return text;
    const name = `secret-${secrets.size}`;
    secrets.set(text, DIGEST.test(text) ? sha256(name) : name);
    if (!DIGEST.test(text)) secrets.set(sha256(text), sha256(name));
    return text;
  };
  const names = collectCommandNames(value, new Map());
  redactDeep(value, registerSecret, names);
  return redactDeep(value, (text) => secrets.get(text)!, names) as Value;
}
