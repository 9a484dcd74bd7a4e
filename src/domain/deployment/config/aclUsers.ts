/** Parses `user` lines and ACL files into a server's users, with Redis's error messages. */

import { posix } from 'node:path';
import { trim } from 'es-toolkit';
import { readUser, UNKNOWN_COMMAND } from '../../../../models/acl/rules.ts';
import { DEFAULT_USER, openUser, type User } from '../../../../models/acl/user.ts';
import type { RedisConfig } from '../../../../models/redis/config/config.ts';
import { commandSpecs } from '../../../../models/redis/syntax/commandSpecs.ts';
import { ruleContextOf, suitsServer } from '../../../../models/redis/syntax/ruleContext.ts';
import { suitsSentinel } from '../../../../models/sentinel/commands/names.ts';
import { addError, addLimit, addRefusal, type Problems } from '../../../util/parsing/problems.ts';
import type { FileReadResult } from '../../../util/parsing/readFiles.ts';
import { isShownValue, OMITTED } from '../../../util/text/shownWords.ts';
import { isRedisWord } from '../../shown/commandSyntax.ts';
import type { ServerVersion } from '../versions/serverVersion.ts';
import { mayHaveDirective, reportUnknownName } from '../versions/unknownNames.ts';
import { supportsName } from '../versions/versionSupport.ts';
import { isVersionAtLeast, traitsOf } from '../versions/versions.ts';
import type { ConfLine, ConfWord } from './confFile.ts';
import { warnOfLookalikeWords } from './confLookalikes.ts';
import { type AclSyntax, isRoleLine, mayAccept, simulatedRulesOf } from './newerAclRules.ts';
import { shownConfLine } from './shownConfLine.ts';

const USERS_AND_ACLFILE_ERROR =
  'Configuring Redis with users defined in redis.conf and at the same setting an ACL file path is invalid. This setup is very likely to lead to configuration errors and security holes, please define either an ACL file or declare users directly in your redis.conf, but not both.';
const MISSING_USER_KEYWORD_ERROR = 'should start with user keyword followed by the username.';

const ONE_SPACE_HINT = 'separate the words with one space each, not with tabs';

const HINTS: Readonly<Record<string, string>> = {
  [UNKNOWN_COMMAND]:
    'write commands as +get or +config|rewrite and categories as +@read (only a Sentinel accepts +sentinel, and it has few other commands)',
  'Syntax error': 'use rules such as on, off, nopass, >password, ~keys, &channels, +command and -command',
};

/** State shared while parsing the users of one server. */
interface AclParseContext extends AclSyntax, ServerKind {
  /** Maps `user <name>` to the line that declares the user. */
  readonly userLines: Map<string, ConfLine>;
}

/** One user declaration (`user <name> <rules>`) and Redis's error messages for it. */
interface UserDeclaration {
  readonly line: ConfLine;
  /** Formats Redis's error message for the rule at index `word`. */
  readonly formatError: (error: string, word: number) => string;
  readonly duplicateError: string;
}

const modeTestOf = (isSentinel: boolean) => (isSentinel ? suitsSentinel : suitsServer);

/** A version whose commands are not all known is taken to have those that the line names. */
function userOf(line: ConfLine, context: AclParseContext): ReturnType<typeof readUser> {
  const { ruleContext, problems, version, isSentinel } = context;
  const [name, rules] = [line.words[1]!.text, simulatedRulesOf(line, context)];
  const knows = (word: string): boolean | null => {
    const isVersioned = supportsName(version, 'acl', word) !== null && modeTestOf(isSentinel)(word);
    return isVersioned ? mayAccept('acl', word, line.at, context) : ruleContext.knows(word);
  };
  const user = readUser(name, rules, { ...ruleContext, knows });
  if (!('error' in user) || user.error !== UNKNOWN_COMMAND || !mayHaveDirective(version, 'user')) return user;
  const lenient = readUser(name, rules, { ...ruleContext, knows: (word) => knows(word) ?? true });
  const at = { ...line.at, column: line.words[user.word + 2]!.column };
  if (!('error' in lenient))
    reportUnknownName(problems, version, {
      at,
      item: 'user',
      subject: 'the command or category of this ACL rule',
    });
  return lenient;
}

function hintOf(rule: string, error: string, { words }: ConfLine, { ruleContext }: AclParseContext): string {
  if (rule.includes('\t')) return ONE_SPACE_HINT;
  if (rule.startsWith('role='))
    return 'a role needs Valkey 9.2, and a line that declares it: role NAME RULES';
  const isLater =
    ruleContext.predates('7.0') &&
    !(
      'error' in
      readUser(
        '',
        words.slice(2).map(({ text }) => text),
      )
    );
  return isLater ? 'remove the rule, or upgrade: Redis 7.0 accepts it' : (HINTS[error] ?? '');
}

function addUser(
  users: Map<string, User>,
  { line, formatError, duplicateError }: UserDeclaration,
  context: AclParseContext,
): void {
  const { userLines, problems, ruleContext } = context;
  const name = line.words[1]!.text;
  if (/\s/.test(name)) {
    addRefusal(problems, line.at, 'Redis refuses the line:', 'Spaces not allowed in ACL usernames', {});
    return;
  }
  const user = userOf(line, context);
  // Before 7.0 a repeated user replaces the earlier one.
  if (!('error' in user) && (!users.has(name) || ruleContext.predates('7.0'))) {
    users.set(name, { ...user, rules: user.rules.filter(Boolean) });
    userLines.set(`user ${name}`, line);
    return;
  }
  const wordIndex = 'error' in user ? user.word + 2 : 1;
  const error = 'error' in user ? formatError(user.error, user.word) : duplicateError;
  addRefusal(
    problems,
    { ...line.at, column: line.words[wordIndex]!.column },
    'Redis refuses the line:',
    error,
    {
      code: 'refused-user',
      found: line.words[wordIndex]!.text,
      expected: 'error' in user ? 'an ACL rule' : 'one line for each user',
      hint:
        'error' in user
          ? hintOf(line.words[wordIndex]!.text, user.error, line, context)
          : 'merge the rules into one line',
    },
  );
}

/** A password that has lost its `>` may look like a rule for an unknown command. */
function quotedRule(rule: string): string {
  const [, name] = /^[+-](.*)/.exec(rule) ?? [];
  if (name === undefined) return isRedisWord(rule) ? rule : OMITTED;
  const isKnown =
    supportsName(undefined, 'acl', name.toLowerCase()) !== null || name.split('|').every(isRedisWord);
  return isKnown || isShownValue(name, [...commandSpecs().keys()]) ? rule : OMITTED;
}

/**
 * A declaration in redis.conf. For a syntax error Redis quotes the word two positions before the offending
 * one, and this reproduces that, without a password.
 */
function configDeclaration(line: ConfLine): UserDeclaration {
  const words = line.words.map(({ text }) => text);
  return {
    line,
    formatError: (error, word) =>
      error === UNKNOWN_COMMAND
        ? `Error loading ACL rule '${quotedRule(words[word + 2]!)}' for the user named '${words[1]}': ${error}`
        : `Error in user declaration '${word === 1 ? words[1] : quotedRule(words[word]!)}': ${error}`,
    duplicateError: `Error in user declaration '${words[1]}': Duplicate user found. A user can only be defined once in config files`,
  };
}

/** Splits an ACL file line at spaces, but not at tabs. ACL files have no quotes. */
function splitAclLine(text: string): readonly ConfWord[] {
  const start = text.search(/[^ \t\r]/);
  if (start < 0) return [];
  let end = text.length;
  while (' \t\r'.includes(text[end - 1]!)) end--;
  const words = [...text.slice(start, end).matchAll(/[^ ]+/g)];
  // Redis trims each rule, but not the keyword or the name.
  return words.map(({ 0: word, index }, at) => ({
    text: at < 2 ? word : trim(word, ['\t', '\r']),
    column: start + index + 1,
  }));
}

/** Redis refuses a line whose name is not exactly one space after `user`, or has a tab in it. */
function misplacedBlank([keyword, name]: readonly ConfWord[]): string | null {
  if (name!.column > keyword!.column + 'user '.length) return 'two spaces after user';
  return /[\t\v\f\r]/.test(name!.text) ? 'white space in the user name' : null;
}

function aclFileDeclaration(path: string, number: number, line: ConfLine): UserDeclaration {
  return {
    line,
    formatError: (error, word) =>
      error === UNKNOWN_COMMAND
        ? `${path}:${number}: Error in applying operation '${quotedRule(line.words[word + 2]!.text)}': ${error}`
        : `${path}:${number}: ${error}`,
    duplicateError: `WARNING: Duplicate user '${line.words[1]!.text}' found on line ${number}`,
  };
}

/** The lines that are not blank, by their number. */
function aclFileLines(opened: Exclude<FileReadResult, { readonly error: string }>): Map<number, ConfLine> {
  const lines = new Map<number, ConfLine>();
  const texts = opened.text.replace(/\0[^\n]*\n?/g, '').split('\n');
  for (const [index, text] of texts.entries()) {
    const words = splitAclLine(text);
    if (words.length === 0) continue;
    const at = opened.placeOf?.(text) ?? { file: opened.file, line: index + 1, column: words[0]!.column };
    lines.set(index + 1, { at, text: words.map((word) => word.text).join(' '), words });
  }
  return lines;
}

function readAclFile(aclfile: ConfLine, folder: string, context: AclParseContext): User[] {
  const { problems } = context;
  const word = aclfile.words[1]!;
  const path = posix.join(word.text.startsWith('/') ? '' : folder, word.text);
  const opened: FileReadResult = aclfile.files?.open(path) ?? {
    error: 'No such file or directory',
    hint: '',
  };
  if ('error' in opened && opened.isUnknown) {
    addLimit(problems, { ...aclfile.at, column: word.column }, 'the ACL users', opened.error, opened);
    return [];
  }
  if ('error' in opened) {
    const reason = `Error loading ACLs, opening file '${path}': ${opened.error}`;
    addRefusal(problems, { ...aclfile.at, column: word.column }, 'Redis does not start:', reason, {
      shown: word.text,
      expected: 'an ACL file with one line for each user',
      hint: opened.hint,
    });
    return [];
  }
  const users = new Map<string, User>();
  const lines = aclFileLines(opened);
  const withRoles = { ...context, roles: [...context.roles, ...[...lines.values()].filter(isRoleLine)] };
  for (const [number, line] of lines) {
    const { words } = line;
    if (line.text.startsWith('#') && mayAccept('acl-rule', '#', line.at, context)) continue;
    if (isRoleLine(line) && mayAccept('acl-rule', 'role', line.at, context)) continue;
    if (words[0]!.text === 'user' && words.length > 1) {
      const blank = misplacedBlank(words);
      if (blank === null) addUser(users, aclFileDeclaration(path, number, line), withRoles);
      else addError(problems, line.at, `Redis refuses the line: it has ${blank}`, { hint: ONE_SPACE_HINT });
      warnOfLookalikeWords([line], problems);
    } else {
      addRefusal(
        problems,
        line.at,
        'Redis refuses the line:',
        `${path}:${number} ${MISSING_USER_KEYWORD_ERROR}`,
        {
          found: line.text,
          expected: 'user <name> <rules> (only Redis 8.8 and later allow comments)',
          hint: line.text.startsWith('user\t') ? ONE_SPACE_HINT : 'remove the line',
        },
      );
    }
  }
  // If the ACL file does not declare the default user, that user has all permissions and no password,
  // regardless of `requirepass`.
  return [...users.values(), ...(users.has(DEFAULT_USER) ? [] : [openUser(DEFAULT_USER)])];
}

/** The version and mode of the server that reads the configuration. */
export interface ServerKind {
  readonly version: ServerVersion | undefined;
  readonly isSentinel: boolean;
}

/**
 * Sets `config.users` and returns each user's line under `user <name>`. Call it after all other lines are
 * applied, because `dir` decides where the ACL file is.
 */
export function applyUsers(
  config: RedisConfig,
  lines: readonly ConfLine[],
  aclfile: ConfLine | undefined,
  problems: Problems,
  serverKind: ServerKind,
  roles: readonly ConfLine[] = [],
): ReadonlyMap<string, ConfLine> {
  const { version, isSentinel } = serverKind;
  // An older Sentinel accepts the lines, but loads no users.
  if (isSentinel && !isVersionAtLeast(version, '6.2')) return new Map();
  const allowsAllChannels = config.unmodelled['acl-pubsub-default'] === 'allchannels';
  const context: AclParseContext = {
    ruleContext: ruleContextOf(traitsOf(version), allowsAllChannels, modeTestOf(isSentinel)),
    userLines: new Map(),
    problems,
    ...serverKind,
    roles,
  };
  const hasFile = aclfile !== undefined && config.unmodelled.aclfile !== '';
  if (hasFile && lines.length > 0) {
    addRefusal(problems, lines[0]!.at, 'Redis does not start:', USERS_AND_ACLFILE_ERROR, {
      shown: shownConfLine(lines[0]!),
      expected: 'either user lines or an aclfile',
      hint: `remove the aclfile line, or move the user lines to ${config.unmodelled.aclfile}`,
    });
  } else if (hasFile) {
    const { dir = '', aclfile: path = '' } = config.unmodelled;
    config.aclFile =
      aclfile.files?.mountOf?.(posix.join(path.startsWith('/') ? '' : dir, path)) ?? 'writable';
    config.users = readAclFile(aclfile, config.unmodelled.dir ?? '', context);
  } else {
    const users = new Map<string, User>();
    for (const line of lines) addUser(users, configDeclaration(line), context);
    config.users = [...users.values()];
  }
  return context.userLines;
}
