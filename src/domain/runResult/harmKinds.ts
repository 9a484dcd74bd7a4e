/** The kinds of harm in which an id ends. An id accepts its kind at any size, and no other. */

import { uniq } from 'es-toolkit';
import type { CrashTrial, TrialHarm } from './nextCrash.ts';

/** Each follows "would". */
export const HARM_TEXTS = {
  'cannot-start': 'leave a node that does not start',
  'data-lost': 'lose earlier data',
  'lost-keys': 'lose keys',
  'writes-stop': 'stop writes',
  'no-master': 'end without a single master',
  'no-failover': 'leave a cluster that cannot fail over',
  'breaks-later': 'find that writes have failed already',
  'two-masters': 'leave two masters',
  'lost-writes': 'lose more writes',
  'never-in-sync': 'leave a node that does not rejoin',
  'out-of-sync': 'leave a node out of sync',
  downtime: 'stop writes for much longer',
  'false-failover': 'cause a false failover',
  'login-refused': 'be refused at its login',
} as const;

export type HarmKind = keyof typeof HARM_TEXTS;

function kindOf(harm: TrialHarm, trial: CrashTrial, reference: CrashTrial): HarmKind {
  if (trial.isUndetected && (harm === 'writes-stop' || harm === 'no-master')) return 'downtime';
  if (harm === 'out-of-sync' && trial.notStarted && !reference.notStarted) return 'cannot-start';
  return harm;
}

export const harmKindsOf = (
  harms: readonly TrialHarm[],
  trial: CrashTrial,
  reference: CrashTrial,
): HarmKind[] => uniq(harms.map((harm) => kindOf(harm, trial, reference)));
