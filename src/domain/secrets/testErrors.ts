/** The error of a user's test was written for us, but it may quote a password that the test got from the cluster. */

import { MASK } from '../../util/text/shownWords.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { secretsOf } from './secretFields.ts';

export function withoutPasswordsOf(scenarios: readonly Scenario[], message: string): string {
  // One password may be a part of another.
  const longestFirst: string[] = secretsOf(scenarios).sort((a, b) => b.length - a.length);
  return longestFirst.reduce((text, password) => text.replaceAll(password, MASK), message);
}
