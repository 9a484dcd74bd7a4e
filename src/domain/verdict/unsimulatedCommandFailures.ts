/** A command that was not simulated may change anything that follows it, so the run neither passes nor fails. */

import { escapeLine } from '../../util/text/escapes.ts';
import { formatList } from '../../util/text/format.ts';
import { notCheckedId } from '../deployment/allowedRules.ts';
import { notCheckedItemOf } from '../runResult/actions/unsimulatedCommands.ts';
import type { KnownFailure } from './verdict.ts';

export function unsimulatedCommandFailures(names: readonly string[]): KnownFailure[] {
  if (names.length === 0) return [];
  const verbs =
    names.length === 1
      ? 'is not simulated, so the result lacks its'
      : 'are not simulated, so the result lacks their';
  const text = escapeLine(`Not checked: ${formatList(names)} ${verbs} effect.`);
  const allow = names.map((name) => notCheckedId(notCheckedItemOf(name))).join(',');
  return [{ source: 'run', code: 'command-not-simulated', text, allow, mayRefute: 'any' }];
}
