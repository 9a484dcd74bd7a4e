/** `user` lines and the ACL file → the users of a server, with Redis's own refusals. */
import { posix } from 'node:path';
import { readUser, type Surroundings, UNKNOWN_COMMAND } from '../../../models/acl/rules.ts';
import { DEFAULT_USER, openUser, type User } from '../../../models/acl/user.ts';
import type { RedisConfig } from '../../../models/redis/config.ts';
import { SENTINEL_COMMANDS } from '../../../models/sentinel/commands/receiveRequest.ts';
import { addError, type Problems } from '../../util/parsing/problems.ts';
import type { ConfLine, ConfWord } from './confFile.ts';
import type { ServerVersion } from './serverVersion.ts';
import { knows } from './versionWords.ts';

const BOTH =
  'Configuring Redis with users defined in redis.conf and at the same setting an ACL file path is invalid. This setup is very likely to lead to configuration errors and security holes, please define either an ACL file or declare users directly in your redis.conf, but not both.';
const NO_NAME = 'should start with user keyword followed by the username.';

const HINTS: Readonly<Record<string, string>> = {
  [UNKNOWN_COMMAND]:
    'write commands as +get or +config|rewrite, categories as +@read; +sentinel is for Sentinels alone, which know few others',
  'Syntax error': 'rules are on, off, nopass, >password, ~keys, &channels, +command and -command',
};

/** What the lines of one server have in common. */
interface Reading {
  readonly around: Surroundings;
  /** `user <name>` → its line. */
  readonly places: Map<string, ConfLine>;
  readonly problems: Problems;
}

/** One user: `user`, its name, and its rules. */
interface Declared {
  readonly line: ConfLine;
  /** How Redis tells the refusal of rule number `word`. */
  readonly tell: (error: string, word: number) => string;
  readonly duplicate: string;
}

function addUser(
  users: User[],
  { line, tell, duplicate }: Declared,
  { around, places, problems }: Reading,
): void {
  const [, name, ...rules] = line.words.map(({ text }) => text);
  const user = readUser(name!, rules, around);
  const isKnown = users.some((known) => known.name === name);
  if (!('error' in user) && !isKnown) {
    users.push(user);
    places.set(`user ${name}`, line);
    return;
  }
  const place = 'error' in user ? user.word + 2 : 1;
  const error = 'error' in user ? tell(user.error, user.word) : duplicate;
  addError(
    problems,
    { ...line.at, column: line.words[place]!.column },
    `Redis refuses the line: '${error}'`,
    {
      found: line.words[place]!.text,
      expected: 'error' in user ? 'a rule of an ACL' : 'one line for each user',
      hint: 'error' in user ? (HINTS[user.error] ?? '') : 'join the rules in one line',
    },
  );
}

/** Redis names a word two places before the one that it means. */
function declaredInConfig(line: ConfLine): Declared {
  const words = line.words.map(({ text }) => text);
  return {
    line,
    tell: (error, word) =>
      error === UNKNOWN_COMMAND
        ? `Error loading ACL rule '${words[word + 2]}' for the user named '${words[1]}': ${error}`
        : `Error in user declaration '${words[word]}': ${error}`,
    duplicate: `Error in user declaration '${words[1]}': Duplicate user found. A user can only be defined once in config files`,
  };
}

/** An ACL file has blanks between its words, but neither quotes nor comments. */
function wordsOf(text: string): readonly ConfWord[] {
  return [...text.matchAll(/[^ \t\r]+/g)].map((found) => ({ text: found[0], column: found.index + 1 }));
}

function declaredInFile(path: string, number: number, line: ConfLine): Declared {
  return {
    line,
    tell: (error, word) =>
      error === UNKNOWN_COMMAND
        ? `${path}:${number}: Error in applying operation '${line.words[word + 2]!.text}': ${error}`
        : `${path}:${number}: ${error}`,
    duplicate: `WARNING: Duplicate user '${line.words[1]!.text}' found on line ${number}`,
  };
}

function readAclFile(aclfile: ConfLine, folder: string, reading: Reading): User[] {
  const { problems } = reading;
  const word = aclfile.words[1]!;
  const path = posix.join(word.text.startsWith('/') ? '' : folder, word.text);
  const opened = aclfile.files?.open(path) ?? { error: 'No such file or directory', hint: '' };
  if ('error' in opened) {
    const reason = `Error loading ACLs, opening file '${path}': ${opened.error}`;
    addError(problems, { ...aclfile.at, column: word.column }, `Redis does not start: '${reason}'`, {
      found: word.text,
      expected: 'a file with a line for each user',
      hint: opened.hint,
    });
    return [];
  }
  const users: User[] = [];
  for (const [index, text] of opened.text.split('\n').entries()) {
    const words = wordsOf(text);
    if (words.length === 0) continue;
    const at = { file: opened.file, line: index + 1, column: words[0]!.column };
    const line: ConfLine = { at: opened.placeOf?.(text) ?? at, text: text.trim(), words };
    if (words[0]!.text === 'user' && words.length > 1) {
      addUser(users, declaredInFile(path, index + 1, line), reading);
    } else {
      addError(problems, line.at, `Redis refuses the line: '${path}:${index + 1} ${NO_NAME}'`, {
        found: line.text,
        expected: 'user <name> <rules>; an ACL file has no comments',
        hint: 'remove the line',
      });
    }
  }
  // Without a line for it the default user may do everything, whatever `requirepass` says.
  return users.some(({ name }) => name === DEFAULT_USER) ? users : [...users, openUser(DEFAULT_USER)];
}

/** Who reads the lines. */
export interface Reader {
  readonly version: ServerVersion | undefined;
  readonly isSentinel: boolean;
}

/** Only a Sentinel has SENTINEL, and it has little else (R-NAME-1). */
function hasCommand({ version, isSentinel }: Reader, word: string): boolean | null {
  const command = word.split('|')[0]!.toUpperCase();
  if (command === 'SENTINEL') return isSentinel;
  if (isSentinel && !word.startsWith('@') && !SENTINEL_COMMANDS.includes(command)) return false;
  return knows(version, 'acl', word);
}

/** Gives the line of each user, under `user <name>`. Once all other lines are applied: some of them say where the file of the `aclfile` line is. */
export function applyUsers(
  config: RedisConfig,
  lines: readonly ConfLine[],
  aclfile: ConfLine | undefined,
  problems: Problems,
  reader: Reader,
): ReadonlyMap<string, ConfLine> {
  const isOpen = config.unmodelled['acl-pubsub-default'] === 'allchannels';
  const reading: Reading = {
    around: { channels: isOpen ? ['*'] : [], knows: (word) => hasCommand(reader, word) },
    places: new Map(),
    problems,
  };
  const hasFile = aclfile !== undefined && config.unmodelled.aclfile !== '';
  if (hasFile && lines.length > 0) {
    addError(problems, lines[0]!.at, `Redis does not start: '${BOTH}'`, {
      found: lines[0]!.text,
      expected: 'users in one place',
      hint: `remove the aclfile line, or put the user lines into ${config.unmodelled.aclfile}`,
    });
  } else if (hasFile) {
    config.users = readAclFile(aclfile, config.unmodelled.dir ?? '', reading);
  } else {
    const users: User[] = [];
    for (const line of lines) addUser(users, declaredInConfig(line), reading);
    config.users = users;
  }
  return reading.places;
}
