/**
 * Passwords of a deployment never reach a page, nor its links: each distinct one gets a name, so that whoever could log in still can,
 * and nobody else.
 */
import { sha256 } from '../../../models/acl/sha256.ts';
import { type CommandNames, commandNames, type Renaming } from '../../../models/renaming.ts';
import {
  cliWithout,
  commandWithout,
  inputWithout,
  isSecretName,
  type Rename,
  replyWithout,
  ruleWithout,
} from './secretWords.ts';

/** Below these keys every text is one. */
const isSecretKey = (key: string) => isSecretName(key) || key === 'digests';
/** Of a user, as written. */
const RULES = 'rules';
/** The line of a file that a note quotes. */
const QUOTED = 'found';

const isText = (value: unknown): value is string => typeof value === 'string';
const areTexts = (value: unknown): value is string[] => Array.isArray(value) && value.every(isText);

/** Adds what the servers call their commands, wherever their configurations stand in plain data. */
function addNames(value: unknown, names: CommandNames): CommandNames {
  if (typeof value !== 'object' || value === null) return names;
  const lines = 'renamedCommands' in value ? value.renamedCommands : null;
  if (Array.isArray(lines) && lines.every(areTexts)) {
    // What one server has disabled, another knows.
    for (const [name, command] of commandNames(lines as unknown as readonly Renaming[]))
      if (command !== null) names.set(name, command);
  }
  for (const each of value instanceof Map ? value.values() : Object.values(value)) addNames(each, names);
  return names;
}

/** What was typed, in a timeline and in what a run document tells of it, by what was done. */
const TYPED = { command: commandWithout, 'redis-cli': cliWithout } as const;

/** Redis quotes the words of a command that it does not know. */
const QUOTED_WORDS = /(?<=^ERR unknown command .*, with args beginning with: ).+/s;

function typedWithout(
  typed: Readonly<Record<string, unknown>>,
  rename: Rename,
  names: CommandNames,
): Readonly<Record<string, unknown>> {
  const { do: verb } = typed;
  if (verb !== 'command' && verb !== 'redis-cli') return typed;
  const without = (each: readonly string[]) => TYPED[verb](each, rename, names);
  const { words, input, args, reply } = typed;
  return {
    ...typed,
    ...(areTexts(words) ? { words: without(words) } : {}),
    ...(isText(input) ? { input: inputWithout(input, rename, names) } : {}),
    // A node, then what it was sent.
    ...(areTexts(args) ? { args: [...args.slice(0, 1), ...without(args.slice(1))] } : {}),
    ...(areTexts(reply) ? { reply: replyWithout(reply, rename) } : {}),
    ...(isText(reply) ? { reply: reply.replace(QUOTED_WORDS, '...') } : {}),
  };
}

/** Carries plain data over, with another text for each secret one. */
function carried(value: unknown, rename: Rename, names: CommandNames, key = '', isSecret = false): unknown {
  if (isText(value)) {
    if (key === RULES) return ruleWithout(value, rename);
    return isSecret ? rename(value) : value;
  }
  if (value instanceof Map)
    return new Map([...value].map(([name, each]) => [name, carried(each, rename, names, key, isSecret)]));
  if (Array.isArray(value)) return value.map((each) => carried(each, rename, names, key, isSecret));
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(typedWithout(value as Record<string, unknown>, rename, names)).map(
    ([name, each]) => [
      name,
      name === QUOTED ? '' : carried(each, rename, names, name, isSecret || isSecretKey(name)),
    ],
  );
  return Object.fromEntries(entries);
}

const DIGEST = /^[0-9a-f]{64}$/;

export function withoutSecrets<Value>(value: Value): Value {
  const secrets = new Map([['', '']]);
  const note = (text: string) => {
    if (secrets.has(text)) return text;
    const name = `secret-${secrets.size}`;
    secrets.set(text, DIGEST.test(text) ? sha256(name) : name);
    if (!DIGEST.test(text)) secrets.set(sha256(text), sha256(name));
    return text;
  };
  const names = addNames(value, new Map());
  carried(value, note, names);
  return carried(value, (text) => secrets.get(text)!, names) as Value;
}
