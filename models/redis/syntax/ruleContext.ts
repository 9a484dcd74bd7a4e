/** What ACL rules may name on each version, in files and in ACL SETUSER alike. */
import type { AclContext } from '../../acl/rules.ts';
import type { ServerTraits } from '../../serverTraits.ts';
import { hasNewerCommand, isAtLeast } from './newerCommands.ts';
import { predatesCommand } from './olderVersions.ts';

/** Only a Sentinel has the SENTINEL command (R-NAME-1). */
export const suitsServer = (word: string): boolean => word.split('|')[0] !== 'sentinel';

export function ruleContextOf(
  traits: ServerTraits,
  hasAllChannels: boolean,
  suitsMode = suitsServer,
): AclContext {
  const predates = (series: string): boolean => !isAtLeast(traits, series);
  return {
    channels: hasAllChannels ? ['*'] : [],
    predates,
    knows(word) {
      if (!suitsMode(word)) return false;
      // Redis 7.0 removed three commands from its table, and added QUIT, which it had handled apart.
      if (/^(?:stralgo|host:|post)$/.test(word)) return predates('7.0');
      if (word === 'quit') return !predates('7.0');
      if (word === 'sentinel' || hasNewerCommand(traits, word)) return true;
      return predatesCommand(traits, word) ? false : null;
    },
  };
}
