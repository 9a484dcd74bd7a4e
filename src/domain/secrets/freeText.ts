/** Removes the values that a config or a client accepts without parsing them. No run depends on them. */

import { isSubcommand, joinSelectors } from '../../../models/acl/rules.ts';
import type { User } from '../../../models/acl/user.ts';
import { findLibrary } from '../../../models/client/libraries/index.ts';
import { isOption, type OptionTable } from '../../../models/client/libraries/options.ts';
import { lookUp } from '../../../models/lookUp.ts';
import { canonicalDirective } from '../../../models/redis/config/directives.ts';
import { UNMODELLED } from '../../../models/redis/config/directiveTableUnmodelled.ts';
import { isShownValue, OMITTED } from '../../util/text/shownWords.ts';
import type { RedisNode } from '../deployment/deployment.ts';
import { isListedAclName } from '../deployment/versions/versionSupport.ts';
import { isRedisWord } from '../shown/commandSyntax.ts';
import { shownSetting } from '../shown/shownSetting.ts';

type Options = Readonly<Record<string, unknown>>;

/** The words that the simulator reads in the directives of later versions, which have no type in our table. */
const LATER_KEYWORDS = ['yes', 'no', 'relaxed', 'strict'];

/** Whether it is the value of a directive that takes any text, and no name of a file or host. */
export function isFreeText(name: string, value: string): boolean {
  const directive = UNMODELLED.find((each) => each.name === canonicalDirective(name));
  if (directive === undefined) return canonicalDirective(name) === 'rename-command';
  return directive.value.type === 'string' && shownSetting(name, value) !== value;
}

/** A module keeps its path, and loses its arguments. */
const modulePathOf = (line: string): string => line.split(' ')[0]!;

function storedDirective([name, value]: [string, string]): [string, string][] {
  if (name === 'loadmodule') return [[name, value.split('\n').map(modulePathOf).join('\n')]];
  if (UNMODELLED.some((each) => each.name === name)) return isFreeText(name, value) ? [] : [[name, value]];
  return LATER_KEYWORDS.includes(value.toLowerCase()) || isShownValue(value) ? [[name, value]] : [];
}

function isKnownArgument(command: string, argument: string): boolean {
  if (isRedisWord(argument) || /^\d{1,3}$/.test(argument) || isSubcommand(command, argument)) return true;
  return isListedAclName(`${command}|${argument}`);
}

/** A rule such as `+select|0` takes any text for the first argument, and before Redis 7.0 so does every command. */
function storedRule(rule: string): string {
  const [, sign, command = '', argument, closing] = /^(\(?[+-])([^|]*)\|(?!\)$)(.+?)(\)?)$/s.exec(rule) ?? [];
  if (argument === undefined || isKnownArgument(command.toLowerCase(), argument.toLowerCase())) return rule;
  return `${sign}${command}|omitted${closing}`;
}

/** Drops a selector that is never closed: it has no effect, and may hold any text. */
function storedRules(words: readonly string[]): string[] {
  return joinSelectors(words, true).flatMap(({ rule, word }) => {
    if (!rule.startsWith('(')) return storedRule(rule);
    const selector: string = rule.replace(/\S+/g, storedRule);
    return words[word] === rule ? selector : selector.split(' ');
  });
}

export function usersWithoutFreeText(users: readonly User[]): User[] {
  return users.map((user) => ({
    ...user,
    rules: storedRules(user.rules),
    permissions: user.permissions.map((each) => ({ ...each, commands: each.commands.map(storedRule) })),
  }));
}

export function serverWithoutFreeText(node: RedisNode): RedisNode {
  const unmodelled = Object.fromEntries(Object.entries(node.config.unmodelled).flatMap(storedDirective));
  return {
    ...node,
    config: { ...node.config, unmodelled, users: usersWithoutFreeText(node.config.users) },
    ...(node.addedModules && { addedModules: node.addedModules.map(modulePathOf) }),
  };
}

function storedOption(value: unknown, entry: OptionTable[string] | undefined): unknown {
  if (value === null || (typeof value !== 'string' && typeof value !== 'object')) return value;
  if (entry === undefined) return OMITTED;
  if (!isOption(entry)) return optionsIn(entry, value as Options);
  const isParsed = entry.read(OMITTED)?.value !== null;
  return isParsed || entry.riskOf?.(value) === null ? value : OMITTED;
}

function optionsIn(table: OptionTable, options: Options): Options {
  const entries = Object.entries(options).map(([name, value]) => [
    name,
    storedOption(value, lookUp(table, name)),
  ]);
  return Object.fromEntries(entries);
}

export function optionsWithoutFreeText(library: string, options: Options): Options {
  return optionsIn(findLibrary(library)?.options ?? {}, options);
}
