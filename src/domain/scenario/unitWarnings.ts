/** `100Mb/s` usually means bits, but is read as bytes, like `100mb` in redis.conf. */

import type { Position } from '../../util/parsing/diagnostic.ts';
import { addWarning, CHOICE_RULE, fileStart, type Problems } from '../../util/parsing/problems.ts';
import { entriesOf, itemsOf, type YamlNode } from '../../util/parsing/yamlTree.ts';
import type { Change } from '../deployment/loadOptions.ts';
import { WORKLOAD_SETTINGS, workloadSettingNamed } from './workloadSettings.ts';

export function warnIfMeantAsBits(text: string, at: Position, problems: Problems): void {
  const amount = /^([\d.]+ ?[KMGT]i?)b\/s$/.exec(text)?.[1];
  if (amount !== undefined)
    addWarning(
      problems,
      at,
      `${text} is read as bytes; write ${amount}bit/s for bits, or ${amount}B/s for bytes`,
      { rule: CHOICE_RULE },
    );
}

export function rateWarningsOf(changes: readonly Change[] = []): Problems {
  const problems: Problems = [];
  for (const { name, value } of changes)
    if (workloadSettingNamed(name))
      warnIfMeantAsBits(value, fileStart(`--change ${name}=${value}`), problems);
  return problems;
}

/** Covers the rates at any depth, such as those of a timeline. */
export function warnOfRatesIn(node: YamlNode | undefined, problems: Problems): void {
  if (node?.kind === 'scalar') return;
  if (node?.kind !== 'mapping') for (const item of itemsOf(node)) warnOfRatesIn(item, problems);
  for (const [key, { value }] of entriesOf(node)) {
    if (value.kind === 'scalar' && Object.hasOwn(WORKLOAD_SETTINGS, key))
      warnIfMeantAsBits(value.text, value.at, problems);
    // A deployment warns of its own changes.
    else if (key !== 'deployment') warnOfRatesIn(value, problems);
  }
}
