/**
 * Replaces the passwords in Redis commands and redis-cli arguments, as they appear in a scenario's timeline.
 */
import { canonicalDirective } from '../../../models/redis/config/directives.ts';
import { type CommandNames, commandOf as knownCommand } from '../../../models/renaming.ts';
import { quoteRedisString, splitRedisArgs } from '../../util/text/redisCliQuoting.ts';

/** Maps a password to its replacement. */
export type Redact = (text: string) => string;
type Args = readonly string[];

/** Whether a directive or option of this name holds a password. */
export const isSecretName = (name: string) => /pass(?:word)?s?$|auth$/i.test(name);

/** Matches the ACL rules that hold a secret, such as `>password` and `#digest`. */
const SECRET_ACL_RULE = /^([><#!])(.+)$/s;

export function redactAclRule(rule: string, redact: Redact): string {
  const [, sign = '', secret] = SECRET_ACL_RULE.exec(rule) ?? [];
  return secret === undefined ? rule : sign + redact(secret);
}

const redactAt = (words: Args, indexes: readonly number[], redact: Redact) =>
  words.map((word, index) => (indexes.includes(index) ? redact(word) : word));

/** Redacts the secret values in name-value pairs that begin at index `start`. */
function redactPairs(start: number, words: Args, redact: Redact): string[] {
  return words.map((word, index) =>
    index > start && (index - start) % 2 === 1 && isSecretName(words[index - 1]!) ? redact(word) : word,
  );
}

const isSettingName = (word: string): boolean =>
  /^[a-z]+(?:-[a-z]+)+$|^quorum$/i.test(word) || canonicalDirective(word) !== null;

/** Redacts the settings of CONFIG SET or SENTINEL SET. If they are malformed, any word after a secret name may be secret. */
function redactSettings(start: number, words: Args, redact: Redact): string[] {
  const names = words.slice(start).filter((_, index) => index % 2 === 0);
  if ((words.length - start) % 2 === 0 && names.every(isSettingName))
    return redactPairs(start, words, redact);
  const secretName = words.findIndex(isSecretName);
  return words.map((word, index) => (secretName >= 0 && index > secretName ? redact(word) : word));
}

/** Any other word of ACL SETUSER may be a password without its `>`. */
const ACL_RULE =
  /^\(?(?:[><#!~%&].*|[+-]@?[a-z|._-]+|on|off|nopass|nocommands|clearselectors|(?:reset|all)(?:pass|keys|channels|commands|dbs|roles)?|(?:skip-)?sanitize-payload|(?:db|role)=.*|)\)?$/is;

function redactAcl(args: Args, redact: Redact): string[] {
  const isSetUser = /^setuser$/i.test(args[0] ?? '');
  return args.map((word, index) =>
    isSetUser && index > 1 && !ACL_RULE.test(word) ? redact(word) : redactAclRule(word, redact),
  );
}

/**
 * Redacts passwords in options such as `AUTH user password`. `options` maps an option to the password's
 * offset from it.
 */
function redactAfterOption(words: Args, options: Readonly<Record<string, number>>, redact: Redact): string[] {
  const indexes = words.flatMap((word, index) => {
    const offset = options[word.toUpperCase()];
    return offset === undefined ? [] : [index + offset];
  });
  return redactAt(words, indexes, redact);
}

/** Redactors by command name. Each receives the arguments after the name. */
const REDACTORS: Readonly<Record<string, (args: Args, redact: Redact) => readonly string[]>> = {
  AUTH: (args, redact) => args.map((word, index) => (index === 0 && args.length === 2 ? word : redact(word))),
  HELLO: (args, redact) => redactAfterOption(args, { AUTH: 2 }, redact),
  MIGRATE: (args, redact) => redactAfterOption(args, { AUTH: 1, AUTH2: 2 }, redact),
  CONFIG: (args, redact) => (/^get$/i.test(args[0] ?? '') ? args : redactSettings(1, args, redact)),
  SENTINEL: (args, redact) =>
    /^(?:set|config|auth-pass)$/i.test(args[0] ?? '') ? redactSettings(2, args, redact) : args,
  ACL: redactAcl,
};

/**
 * Returns the key in `REDACTORS` for a command, or '' if there is none. An unknown name may come from a
 * `rename-command` in another configuration, so the command is then guessed from its arguments.
 */
function identifyCommand(name: string, args: Args, names: CommandNames): string {
  const command = knownCommand(names, name) ?? name.toUpperCase();
  if (Object.hasOwn(REDACTORS, command)) return command;
  if (knownCommand(names, name) !== null) return '';
  if (/^setuser$/i.test(args[0] ?? '')) return 'ACL';
  if (/^set$/i.test(args[0] ?? '')) return 'CONFIG';
  return args.length === 1 || args.length === 2 ? 'AUTH' : '';
}

/**
 * Redacts one command. `names` holds the command names of the deployment's servers, after any
 * `rename-command`.
 */
export function redactCommand([name, ...args]: Args, redact: Redact, names: CommandNames): string[] {
  if (name === undefined) return [];
  const command = identifyCommand(name, args, names);
  return [name, ...(command === '' ? args : REDACTORS[command]!(args, redact))];
}

/** Redacts the value of `--change user=`, which is a name with its rules. */
export function redactUserLine(value: string, redact: Redact): string {
  const words = splitRedisArgs(value);
  if (words === null) return redact(value);
  const [, ...redacted] = redactAcl(['SETUSER', ...words], redact);
  return words.every((word, index) => word === redacted[index])
    ? value
    : redacted.map(quoteRedisString).join(' ');
}
