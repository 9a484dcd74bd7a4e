/** Applies ACL rules in order, such as `on`, `>password`, `~keys` and `+command`. */

import { lookUp } from '../lookUp.ts';
import { commandOf } from '../renaming.ts';
import { isCategory } from './commands.ts';
import { sha256 } from './sha256.ts';
import { blankUser, type Permissions, type User } from './user.ts';

/** What depends on the server: its version, and `acl-pubsub-default`. */
export interface AclContext {
  /** The default for a new user. */
  readonly channels: readonly string[];
  /** Whether the server knows a command or category. Null for Redis 7.0.15. */
  knows(word: string): boolean | null;
}

const USUAL: AclContext = { channels: [], knows: () => null };

export const UNKNOWN_COMMAND = 'Unknown command or category name in ACL';
const SYNTAX = 'Syntax error';
const BAD_DIGEST =
  'The password hash must be exactly 64 characters and contain only lowercase hexadecimal characters';
const NO_SUCH_PASSWORD = 'The password you are trying to remove from the user does not exist';
const KEYS_AFTER_ALL =
  "Adding a pattern after the * pattern (or the 'allkeys' flag) is not valid and does not have any effect. Try 'resetkeys' to start with an empty list of patterns";
const CHANNELS_AFTER_ALL =
  "Adding a pattern after the * pattern (or the 'allchannels' flag) is not valid and does not have any effect. Try 'resetchannels' to start with an empty list of channels";

/** The result of applying a rule, or Redis's error text. */
type RuleResult<T> = T | string;

/** Aliases of other rules. */
const SAME: Readonly<Record<string, string>> = {
  allkeys: '~*',
  allchannels: '&*',
  allcommands: '+@all',
  nocommands: '-@all',
};

/** The commands of 7.0.15 that have subcommands; each of them has `help` too. */
const SUBCOMMANDS: Readonly<Record<string, string>> = {
  acl: 'cat deluser dryrun genpass getuser list load log save setuser users whoami',
  client: `caching getname getredir id info kill list no-evict pause reply setname tracking trackinginfo unblock
    unpause`,
  cluster: `addslots addslotsrange bumpepoch count-failure-reports countkeysinslot delslots delslotsrange failover
    flushslots forget getkeysinslot info keyslot links meet myid nodes replicas replicate reset saveconfig
    set-config-epoch setslot shards slaves slots`,
  command: 'count docs getkeys getkeysandflags info list',
  config: 'get resetstat rewrite set',
  function: 'delete dump flush kill list load restore stats',
  latency: 'doctor graph histogram history latest reset',
  memory: 'doctor malloc-stats purge stats usage',
  module: 'list load loadex unload',
  object: 'encoding freq idletime refcount',
  pubsub: 'channels numpat numsub shardchannels shardnumsub',
  script: 'debug exists flush kill load',
  slowlog: 'get len reset',
  xgroup: 'create createconsumer delconsumer destroy setid',
  xinfo: 'consumers groups stream',
};

/** Whether Redis 7.0.15 has what a rule names; any first argument may follow a command without subcommands. */
function isKnown(sign: string, target: string): boolean {
  if (target.startsWith('@')) return isCategory(target.slice(1));
  const [name = '', sub, ...rest] = target.split('|');
  if (rest.length > 0 || commandOf(new Map(), name) === null) return false;
  if (sub === undefined) return true;
  const known = lookUp(SUBCOMMANDS, name);
  return known === undefined ? sign === '+' : sub === 'help' || known.split(/\s+/).includes(sub);
}

function setCommand(before: Permissions, rule: string): Permissions {
  const word = rule.toLowerCase();
  const isWhole = word.slice(1) === '@all';
  return { ...before, commands: isWhole ? [word] : [...before.commands, word] };
}

/** Applies a key pattern, such as `~cal:*` or `%R~cal:*`. */
function addKeys(before: Permissions, written: string): RuleResult<Permissions> {
  // `%R` alone has the empty pattern.
  const rule = written.includes('~') ? written : `${written}~`;
  if (!/^(~|%(r|w|rw|wr)~)/i.test(rule)) return SYNTAX;
  if (before.keys.includes('~*')) return KEYS_AFTER_ALL;
  if (/\s/.test(rule)) return SYNTAX;
  return { ...before, keys: [...before.keys, rule] };
}

function addChannel(before: Permissions, rule: string): RuleResult<Permissions> {
  if (before.channels.includes('*')) return CHANNELS_AFTER_ALL;
  if (/\s/.test(rule)) return SYNTAX;
  return { ...before, channels: [...before.channels, rule.slice(1)] };
}

function setPermission(before: Permissions, rule: string): RuleResult<Permissions> {
  switch (rule.toLowerCase()) {
    case '~*':
      return { ...before, keys: ['~*'] };
    case '&*':
      return { ...before, channels: ['*'] };
    case 'resetkeys':
      return { ...before, keys: [] };
    case 'resetchannels':
      return { ...before, channels: [] };
  }
  switch (rule[0]) {
    case '+':
    case '-':
      return setCommand(before, rule);
    case '~':
    case '%':
      return addKeys(before, rule);
    case '&':
      return addChannel(before, rule);
    default:
      return SYNTAX;
  }
}

/** Applies a selector, such as `(+get ~cal:*)`. */
function addSelector(user: User, rule: string, blank: User): RuleResult<User> {
  let selector: RuleResult<Permissions> = blank.permissions[0]!;
  for (const part of rule.slice(1, -1).split(/\s+/).filter(Boolean)) {
    selector = setPermission(selector, lookUp(SAME, part.toLowerCase()) ?? part);
    if (typeof selector === 'string') return selector;
  }
  return { ...user, permissions: [...user.permissions, selector] };
}

/** Redis keeps only digests, so a password and its digest remove each other. */
function without(user: User, digest: string): RuleResult<User> {
  const passwords = user.passwords.filter((password) => sha256(password) !== digest);
  const digests = user.digests.filter((known) => known !== digest);
  if (passwords.length === user.passwords.length && digests.length === user.digests.length)
    return NO_SUCH_PASSWORD;
  return { ...user, passwords, digests };
}

/** Adds or removes a password or digest. Null for any other rule. */
function setPassword(user: User, rule: string): RuleResult<User> | null {
  const word = rule.slice(1);
  switch (rule[0]) {
    case '>':
      return { ...user, isOpen: false, passwords: [...user.passwords, word] };
    case '<':
      return without(user, sha256(word));
    case '#':
      if (!/^[0-9a-f]{64}$/.test(word)) return BAD_DIGEST;
      return { ...user, isOpen: false, digests: [...user.digests, word] };
    case '!':
      return /^[0-9a-f]{64}$/.test(word) ? without(user, word) : BAD_DIGEST;
    default:
      return null;
  }
}

function setRule(user: User, written: string, blank: User): RuleResult<User> {
  const rule = lookUp(SAME, written.toLowerCase()) ?? written;
  switch (rule.toLowerCase()) {
    case '':
    case 'sanitize-payload':
    case 'skip-sanitize-payload':
      return user;
    case 'on':
      return { ...user, isOn: true };
    case 'off':
      return { ...user, isOn: false };
    case 'nopass':
      return { ...user, isOpen: true, passwords: [], digests: [] };
    case 'resetpass':
      return { ...user, isOpen: false, passwords: [], digests: [] };
    case 'reset':
      return blank;
    case 'clearselectors':
      return { ...user, permissions: user.permissions.slice(0, 1) };
  }
  if (rule.startsWith('(') && rule.endsWith(')')) return addSelector(user, rule, blank);
  const withPassword = setPassword(user, rule);
  if (withPassword !== null) return withPassword;
  const [own, ...selectors] = user.permissions;
  const permissions = setPermission(own!, rule);
  return typeof permissions === 'string'
    ? permissions
    : { ...user, permissions: [permissions, ...selectors] };
}

export const isOpenSelector = (rule: string): boolean => rule.startsWith('(') && !rule.endsWith(')');

/** A selector may be written in several words. With `dropsUnclosed`, one that is open when the next begins is ignored. */
export function joinSelectors(
  words: readonly string[],
  dropsUnclosed = false,
): { readonly rule: string; readonly word: number }[] {
  const rules: { rule: string; word: number }[] = [];
  for (const [word, rule] of words.entries()) {
    const last = rules.at(-1);
    if (last === undefined || !isOpenSelector(last.rule)) rules.push({ rule, word });
    else if (dropsUnclosed && isOpenSelector(rule)) Object.assign(last, { rule, word });
    else last.rule += ` ${rule}`;
  }
  return rules;
}

/** True if every command and category in the rule exists. */
function isUnderstood(rule: string, { knows }: AclContext): boolean {
  const parts = rule.startsWith('(') ? rule.slice(1, -1).split(/\s+/) : [rule];
  return parts
    .map((part) => part.toLowerCase())
    .filter((part) => /^[+-]/.test(part))
    .every((part) => knows(part.slice(1)) ?? isKnown(part[0]!, part.slice(1)));
}

/** Builds a user from its rules, or applies them to `before`. Returns Redis's error and the index of the rule if one is invalid. */
export function readUser(
  name: string,
  rules: readonly string[],
  around: AclContext = USUAL,
  before?: User,
): User | { readonly error: string; readonly word: number } {
  const blank = blankUser(name, around.channels);
  let user = before ?? blank;
  for (const { rule, word } of joinSelectors(rules)) {
    const next = isUnderstood(rule, around) ? setRule(user, rule, blank) : UNKNOWN_COMMAND;
    if (typeof next === 'string') return { error: next, word };
    user = next;
  }
  return { ...user, rules };
}
