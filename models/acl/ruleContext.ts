/** What ACL rules may name on each version, in files and in ACL SETUSER alike. */
import { hasNewerCommand, isAtLeast } from '../redis/syntax/newerCommands.ts';
import { predatesCommand } from '../redis/syntax/olderVersions.ts';
import { SENTINEL_COMMANDS } from '../sentinel/commands/names.ts';
import type { ServerTraits } from '../serverTraits.ts';
import type { AclContext } from './rules.ts';

/** Only a Sentinel has the SENTINEL command, and it lacks most others (R-NAME-1). */
export function suitsMode(isSentinel: boolean, word: string): boolean {
  const command = word.split('|')[0]!.toUpperCase();
  if (!isSentinel) return command !== 'SENTINEL';
  if (/^client\|(?:no-touch|capa|import-source)$/.test(word)) return false;
  return word.startsWith('@') || SENTINEL_COMMANDS.includes(command);
}

export function ruleContextOf(traits: ServerTraits, hasAllChannels: boolean, isSentinel = false): AclContext {
  const predates = (series: string): boolean => !isAtLeast(traits, series);
  return {
    channels: hasAllChannels ? ['*'] : [],
    predates,
    knows(word) {
      if (!suitsMode(isSentinel, word)) return false;
      // Redis 7.0 removed three commands from its table, and added QUIT, which it had handled apart.
      if (/^(?:stralgo|host:|post)$/.test(word)) return predates('7.0');
      if (word === 'quit') return !predates('7.0');
      if (word === 'sentinel' || hasNewerCommand(traits, word)) return true;
      return predatesCommand(traits, word) ? false : null;
    },
  };
}
