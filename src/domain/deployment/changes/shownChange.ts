/** A change of a node's setting, as an output may show it. */

import { canonicalDirective } from '../../../../models/redis/config/directives.ts';
import type { Position } from '../../../util/parsing/diagnostic.ts';
import { fileStart } from '../../../util/parsing/problems.ts';
import { splitRedisArgs } from '../../../util/text/redisCliQuoting.ts';
import { OMITTED } from '../../../util/text/shownWords.ts';
import { isSecretName } from '../../shown/redactCommands.ts';
import { shownCommand, shownLine } from '../../shown/shownCommand.ts';
import { shownSetting } from '../../shown/shownSetting.ts';
import { withoutScope } from '../changeScope.ts';
import type { Change } from '../loadOptions.ts';

/** For a change that has been accepted, so that the value of one of our own settings has its type. */
export function shownSettingValue({ name, value }: Change): string {
  const setting = withoutScope(name);
  if (canonicalDirective(setting) === 'user')
    return shownLine(shownCommand(['ACL', 'SETUSER', ...(splitRedisArgs(value) ?? [OMITTED])]).slice(2));
  return canonicalDirective(setting) !== null || isSecretName(setting) ? shownSetting(setting, value) : value;
}

export function placeOfChange(change: Change): Position {
  // The options of a client are no setting of a node.
  return fileStart(`--change ${change.name}=${shownSettingValue(change).replace(/\s*\{.*/s, '')}`);
}
