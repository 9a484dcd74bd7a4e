/** One condition for a write. */

import type { WriteFacts } from './writeFacts.ts';

export interface ConditionTimer {
  readonly name: string;
  /** A clause, which the name and value of the timer complete. */
  readonly text: string;
  applies(facts: WriteFacts): boolean;
}

export interface WriteCondition {
  readonly name: string;
  /** What holds while it is not met. */
  readonly text: string;
  /** The names, as `--change` takes them, that govern it. Reports give the value and line of the first. */
  readonly settings?: readonly string[];
  /** The timers that set its length only in some states. Reports give the first that applies, in place of a setting. */
  readonly timers?: readonly ConditionTimer[];
  /** Set if the first setting is a timer: when it applies, and the ms that each unit of it costs. */
  readonly cost?: { readonly when: string; readonly msPerUnit: number };
  /** Set if every failover spends time on it. */
  readonly isRoutine?: true;
  /** Set if the cluster would accept the write, and only the client's behaviour or place keeps it out. */
  readonly isOfClient?: true;
  isUnmet(facts: WriteFacts): boolean;
  /** Why it is not met. Default: `text`. `setting` cites the first of `settings`. */
  reason?(facts: WriteFacts, setting: string): string;
}
