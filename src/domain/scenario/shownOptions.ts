/** The values of `--set`, `--change` and `--fault`, as an output may repeat them. */

import { range } from 'es-toolkit';
import { parseDuration } from '../../util/text/durations.ts';
import { MASK, OMITTED } from '../../util/text/shownWords.ts';
import { isHiddenOption, shownClientText } from '../clients/shownClient.ts';
import { withoutScope } from '../deployment/changeScope.ts';
import { shownSettingValue } from '../deployment/changes/shownChange.ts';
import type { Change, LoadOptions } from '../deployment/loadOptions.ts';
import { WORKLOAD_KEYS } from '../deployment/workloadKeys.ts';
import { shownCliArgs } from '../redis-cli/shownArgs.ts';
import { shownCommand } from '../shown/shownCommand.ts';

/** The keys of `--set` whose values are names or typed settings. Any other is a variable, or has a command or options. */
const TYPED_KEYS: readonly string[] = [
  ...['allow', 'boxes', 'hosts', 'promise', 'require', 'siteLatency', 'sites', ...WORKLOAD_KEYS],
  ...['release', 'namespace', 'workload', 'api-versions', 'kube-version', 'upgrade'],
];

export function shownSetValue(key: string, value: string): string {
  const [section = ''] = key.split('.');
  return TYPED_KEYS.includes(section) || (section === 'run' && value === 'off') ? value : OMITTED;
}

/** Also for the changes of a client. */
export function shownChangeValue(change: Change): string {
  const value = shownSettingValue(change);
  if (value !== change.value) return value;
  return isHiddenOption(withoutScope(change.name), value) ? OMITTED : shownClientText(value);
}

/** Whether it is a password, or other free text. */
export const isHiddenValue = (name: string, value: string): boolean =>
  /[^"']/.test(value) && [MASK, OMITTED].includes(shownChangeValue({ name, value }));

export const shownChange = (change: Change): string => `${change.name}=${shownChangeValue(change)}`;

/** A word of a fault, in its short form or in YAML. */
export const FAULT_WORD = /"(?:\\.|[^"\\])*"|'(?:''|[^'])*'|[^\s,[\]{}]+/g;

/** The action and the targets of a command, in the short form or in YAML. */
const BEFORE_COMMAND = /\b(command|redis-cli)(?::\s*\[\s*(?:\[[^\]]*\]|[^,]*)|:?\s+(?:\s*,\s*|\S)*)/;

/** For a fault that has been accepted, in which only a command or a login can have free text. */
export function shownFault(fault: string): string {
  const text = fault.replace(/\s#[^"']*$/, '');
  const head = BEFORE_COMMAND.exec(text);
  // The action `login` has a password, like a client's options.
  if (head === null) return shownClientText(text);
  const start = head.index + head[0].length;
  const words = (text.slice(start).match(FAULT_WORD) ?? []).map((word) =>
    word.replace(/^(["'])(.*)\1$/s, '$2'),
  );
  // As in `at 5s`, which may stand anywhere in the short form.
  const isTime = (index: number): boolean =>
    /^(?:at|for):?$/.test(words[index] ?? '') && parseDuration(words[index + 1] ?? '') !== null;
  const places = range(words.length).filter((index) => !isTime(index) && !isTime(index - 1));
  const args = places.map((index) => words[index]!);
  const shown = head[1] === 'command' ? shownCommand(args) : shownCliArgs(args);
  let index = -1;
  const rest = text.slice(start).replace(FAULT_WORD, (word) => {
    const place = places.indexOf(++index);
    return place < 0 || shown[place] === args[place] ? word : shown[place]!;
  });
  return text.slice(0, start) + rest;
}

/** Converts load options to command-line arguments, as an output may show them. */
export function loadOptionsToArgs({
  file = [],
  profile = [],
  set = [],
  hosts = new Map(),
  change = [],
  fault = [],
}: LoadOptions): readonly string[] {
  const hostList = [...hosts].map(([name, host]) => `${name}=${host}`).join(',');
  return [
    ...file.flatMap((each) => ['--file', each]),
    ...profile.flatMap((each) => ['--profile', each]),
    ...set.flatMap(({ key, value }) => ['--set', `${key}=${shownSetValue(key, value)}`]),
    ...(hostList === '' ? [] : ['--hosts', hostList]),
    ...change.flatMap((each) => ['--change', shownChange(each)]),
    ...fault.flatMap((each) => ['--fault', shownFault(each)]),
  ];
}
