/** The values of `--set`, `--change` and `--fault`, as an output may repeat them. */

import { canonicalDirective } from '../../../models/redis/config/directives.ts';
import { splitRedisArgs } from '../../util/text/redisCliQuoting.ts';
import { MASK, OMITTED } from '../../util/text/shownWords.ts';
import { isHiddenOption, shownClientText } from '../clients/shownClient.ts';
import { isSecretName } from '../secrets/redactCommands.ts';
import { shownCliArgs, shownCommand, shownLine } from '../secrets/shownCommand.ts';
import { shownSetting } from '../secrets/shownSetting.ts';
import { withoutScope } from './changeScope.ts';
import { WORKLOAD_KEYS } from './workloadKeys.ts';

type NamedValue = Readonly<Record<'name' | 'value', string>>;

/** The keys of `--set` whose values are names or typed settings. Any other is a variable, or has a command or options. */
const TYPED_KEYS: readonly string[] = [
  ...['allow', 'boxes', 'hosts', 'promise', 'require', 'siteLatency', 'sites', ...WORKLOAD_KEYS],
  ...['release', 'namespace', 'workload', 'api-versions', 'kube-version', 'upgrade'],
];

export function shownSetValue(key: string, value: string): string {
  const [section = ''] = key.split('.');
  return TYPED_KEYS.includes(section) || (section === 'run' && value === 'off') ? value : OMITTED;
}

/** For a change that has been accepted, so that the value of one of our own settings has its type. */
export function shownChangeValue({ name, value }: NamedValue): string {
  const setting = withoutScope(name);
  if (canonicalDirective(setting) === 'user')
    return shownLine(shownCommand(['ACL', 'SETUSER', ...(splitRedisArgs(value) ?? [OMITTED])]).slice(2));
  if (canonicalDirective(setting) !== null || isSecretName(setting)) return shownSetting(setting, value);
  return isHiddenOption(setting, value) ? OMITTED : shownClientText(value);
}

/** Whether it is a password, or other free text. */
export const isHiddenValue = (name: string, value: string): boolean =>
  /[^"']/.test(value) && [MASK, OMITTED].includes(shownChangeValue({ name, value }));

export const shownChange = (change: NamedValue): string => `${change.name}=${shownChangeValue(change)}`;

/** A word of a fault, in its short form or in YAML. */
export const FAULT_WORD = /"(?:\\.|[^"\\])*"|'(?:''|[^'])*'|[^\s,[\]{}]+/g;

/** For a fault that has been accepted, in which only a command can have free text. */
export function shownFault(fault: string): string {
  const text = fault.replace(/\s#[^"']*$/, '');
  const matches = [...text.matchAll(FAULT_WORD)];
  const words = matches.map(([word]) => word.replace(/^(["'])(.*)\1$/s, '$2'));
  const action = words.findIndex((word) => /^(?:command|redis-cli):?$/.test(word));
  if (action < 0) return text;
  const start = action + 2;
  const time = words.findIndex((word, index) => index > start && /^(?:at|for):?$/.test(word));
  const args = words.slice(start, time < 0 ? undefined : time);
  const shown = words[action]!.startsWith('command') ? shownCommand(args) : shownCliArgs(args);
  let index = -1;
  return text.replace(FAULT_WORD, (word) => {
    const place = ++index - start;
    return shown[place] === undefined || shown[place] === args[place] ? word : shown[place];
  });
}
