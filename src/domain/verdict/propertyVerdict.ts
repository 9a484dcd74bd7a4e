import type { Clauses } from '../../util/text/clauses.ts';
import type { BadOutcome } from './outcomes.ts';

/** The result of checking one property on one run. `witnessed` is true if the run exercised the property. */
export interface PropertyVerdict {
  /** Description of the violation. Null if the property holds or was not exercised. */
  readonly violation: string | null;
  /** The parts of `violation`, for a built-in check. */
  readonly clauses?: Clauses;
  /** When a protocol property was violated, in ms after time zero. */
  readonly violatedAtMs?: number;
  /** Set if this violation is worse than others of its check, so that a report prefers it. */
  readonly outcome?: BadOutcome;
  readonly witnessed: boolean;
  /** For a limit on lost writes that holds: the old master whose lost writes no client has measured. */
  readonly unmeasuredMaster?: string;
  /**
   * For a timing property: its limit, and the observed time that came closest to the limit or exceeded it the
   * most, in ms.
   */
  readonly observed?: {
    readonly bound: number;
    readonly tightest: number;
    readonly isMinimum?: true;
  };
  /** The measured value, used to compute percentiles and to find the worst run. */
  readonly value?: number;
  /** Set if `value` is that of an outage that has not ended. */
  readonly isOpen?: true;
}

type MeasuredValue = Pick<PropertyVerdict, 'value' | 'isOpen'>;

/** The value to compare with an upper limit. */
export function upperBoundOf({ value = 0, isOpen }: MeasuredValue): number {
  return isOpen ? Number.POSITIVE_INFINITY : value;
}

/** Orders measured values, with the outages that have not ended last. */
export function compareMeasured(a: MeasuredValue, b: MeasuredValue): number {
  return upperBoundOf(a) - upperBoundOf(b) || a.value! - b.value! || 0;
}
