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
  /** Whether the server is older than this series of Redis. */
  predates(series: string): boolean;
}

const USUAL: AclContext = { channels: [], knows: () => null, predates: (series) => series > '7.0' };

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

/** The subcommands of 7.0.15, and of later commands. Each command here has `help` too. */
const SUBCOMMANDS: Readonly<Record<string, string>> = {
  acl: 'cat deluser dryrun genpass getuser list load log save setuser users whoami',
  client: `caching getname getredir id info kill list no-evict pause reply setname tracking trackinginfo unblock
    unpause`,
  cluster: `addslots addslotsrange bumpepoch count-failure-reports countkeysinslot delslots delslotsrange failover
    flushslots forget getkeysinslot info keyslot links meet myid nodes replicas replicate reset saveconfig
    set-config-epoch setslot shards slaves slots`,
  command: 'count docs getkeys getkeysandflags info list',
  commandlog: 'get len reset',
  config: 'get resetstat rewrite set',
  function: 'delete dump flush kill list load restore stats',
  backup: 'abort cleanup list seal start status',
  bless: 'clear get scan set',
  himport: 'discard discardall prepare set',
  hotkeys: 'get reset start stop',
  latency: 'doctor graph histogram history latest reset',
  memory: 'doctor malloc-stats purge stats usage',
  module: 'list load loadex unload',
  object: 'encoding freq idletime refcount',
  pubsub: 'channels numpat numsub shardchannels shardnumsub',
  script: 'debug exists flush kill load',
  sentinel: `ckquorum config debug failover flushconfig get-master-addr-by-name info-cache is-master-down-by-addr master
    masters monitor myid pending-scripts remove replicas reset sentinels set simulate-failure slaves`,
  slowlog: 'get len reset',
  xgroup: 'create createconsumer delconsumer destroy setid',
  xinfo: 'consumers groups stream',
};

export function isSubcommand(name: string, sub: string): boolean {
  const known = lookUp(SUBCOMMANDS, name);
  return known !== undefined && (sub === 'help' || known.split(/\s+/).includes(sub));
}

/** Whether the server has what a rule names; any first argument may follow a command without subcommands. */
function isKnown(sign: string, target: string, { knows, predates }: AclContext): boolean {
  if (target.startsWith('@')) return knows(target) ?? isCategory(target.slice(1));
  const [name = '', sub, ...rest] = target.split('|');
  if (!(knows(name) ?? commandOf(new Map(), name) !== null)) return false;
  if (sub === undefined) return true;
  // Before 7.0 no command has subcommands.
  if (predates('7.0')) return sign === '+';
  if (rest.length > 0) return false;
  if (lookUp(SUBCOMMANDS, name) === undefined || sub === '') return knows(target) ?? sign === '+';
  return knows(target) ?? isSubcommand(name, sub);
}

function setCommand(before: Permissions, rule: string): RuleResult<Permissions> {
  if (rule.indexOf('|') === rule.length - 1) return SYNTAX;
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

/** The rules on channels and payloads, which came with Redis 6.2. */
export const RULE_SINCE_6_2 = /^(?:&|(?:all|reset)channels$|(?:skip-)?sanitize-payload$)/i;
/** Selectors, and keys that may only be read or written. */
const RULE_SINCE_7_0 = /^(?:[(%]|clearselectors$)/i;

/** Redis's error if the server lacks this kind of rule, or a command or category in it. */
function refusalOf(rule: string, around: AclContext): string | null {
  if (RULE_SINCE_6_2.test(rule) && around.predates('6.2')) return SYNTAX;
  if (RULE_SINCE_7_0.test(rule) && around.predates('7.0')) return SYNTAX;
  const parts = rule.startsWith('(') ? rule.slice(1, -1).split(/\s+/) : [rule];
  const commands = parts.filter((part) => /^[+-]/.test(part));
  return commands.every((part) => isKnown(part[0]!, part.slice(1).toLowerCase(), around))
    ? null
    : UNKNOWN_COMMAND;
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
  for (const { rule, word } of joinSelectors(rules, around.predates('7.2'))) {
    const next = refusalOf(rule, around) ?? setRule(user, rule, blank);
    if (typeof next === 'string') return { error: next, word };
    user = next;
  }
  return { ...user, rules };
}
