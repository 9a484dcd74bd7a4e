/** The reply of a simulated server as an output may show it: what describes the server, and no stored value. */

import type { CommandNames } from '../../../models/renaming.ts';
import { OMITTED } from '../../util/text/shownWords.ts';
import type { Resp2Value } from '../resp/respValue.ts';
import { shownCommand } from './shownCommand.ts';
import { RUNS_SCRIPT, shownError } from './shownError.ts';
import { shownSetting } from './shownSetting.ts';

const READS_SETTINGS = /^(?:sentinel )?config get\b/i;
/** Their replies have only the server's own words, figures and names. */
const DESCRIBES_SERVER =
  /^(?:info|role|sentinel|hello|time|command|keys|scan|p?(?:un)?subscribe|client|acl (?:whoami|users))\b/i;
/** Their number is a value that a command has given, and no count. */
const RETURNS_VALUE = /^(?:\w*(?:incr|decr|ttl|expiretime)\w*|bitfield\w*)\b/i;
const LISTS_USERS = /^acl list$/i;
const PLAIN_STATUS = /^(?:OK|PONG|QUEUED)$/;

function shownUserLine(line: string): string {
  const [, , ...user] = shownCommand(['ACL', 'SETUSER', ...line.split(' ').slice(1)]);
  return ['user', ...user].join(' ');
}

/** `words` are the command that got the reply. */
export function shownReply(
  reply: Resp2Value,
  words: readonly string[],
  names: CommandNames = new Map(),
): Resp2Value {
  const command: string = shownCommand(words, names).join(' ');

  function shown(value: Resp2Value, before?: Resp2Value): Resp2Value {
    if (value.kind === 'null') return value;
    if (value.kind === 'array') {
      const { items } = value;
      return {
        ...value,
        items: items.map((item, index) => shown(item, items[index % 2 === 1 ? index - 1 : -1])),
      };
    }
    if (value.kind === 'error') return { ...value, text: shownError(value.text, words, names) };
    if (READS_SETTINGS.test(command))
      return before?.kind === 'bulk' ? { ...value, text: shownSetting(before.text, value.text) } : value;
    if (LISTS_USERS.test(command)) return { ...value, text: shownUserLine(value.text) };
    if (DESCRIBES_SERVER.test(command) || (value.kind === 'status' && PLAIN_STATUS.test(value.text)))
      return value;
    const isValue: boolean =
      value.kind === 'bulk' || RUNS_SCRIPT.test(command) || RETURNS_VALUE.test(command);
    return isValue ? { kind: 'bulk', text: OMITTED } : value;
  }

  return shown(reply);
}
