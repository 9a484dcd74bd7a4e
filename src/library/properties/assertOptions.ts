/** The options and the result of `assertProperty` and `assertAsyncProperty`. */

import { SITUATION_NAMES, type Situation } from '../../domain/metrics/situations.ts';
import {
  aBoolean,
  aString,
  aWholeNumber,
  expecting,
  listOf,
  type OptionChecks,
  oneOf,
} from '../../util/parsing/options.ts';

export interface AssertOptions {
  /** Default: random. `fc.configureGlobal` sets the default only with fast-check 4. */
  readonly seed?: number;
  /** Default: 100. `fc.configureGlobal` sets the default only with fast-check 4. */
  readonly numRuns?: number;
  /** The share of the cases in which the property must hold, such as 0.99. Default: all. */
  readonly holdsIn?: number;
  /** Situations that some run must reach. Further runs are drawn until each is reached. */
  readonly mustReach?: readonly Situation[];
  /** The folder for a counterexample. Default: `found`. */
  readonly out?: string;
  /** The most runs to draw while evidence is missing. Default: `numRuns` + 200, or more for `holdsIn`. */
  readonly maxRuns?: number;
  /** With `seed`, replays the failure whose message printed both. */
  readonly path?: string;
  /** Reports the first failure without shrinking it. */
  readonly endOnFailure?: boolean;
  /** As in fast-check: the failure of a predicate lists all failing values, and with 2 all values. */
  readonly verbose?: boolean | 0 | 1 | 2;
  /** How often `fc.pre` may skip, on average, for each run. Default: 100. */
  readonly maxSkipsPerRun?: number;
}

export interface Evidence {
  readonly runs: number;
  /** The number of runs that exercised each property, by its name. */
  readonly exercised: Readonly<Record<string, number>>;
  /** The number of runs that reached each situation. */
  readonly reached: Readonly<Record<Situation, number>>;
  /** With `holdsIn`: the cases that counted, the share in which the property held, and its 95 % interval. */
  readonly share?: {
    readonly cases: number;
    readonly measured: number;
    readonly low: number;
    readonly high: number;
  };
}

/** Overrides what would distort a share: the bias towards the ends of each range, and the examples of `fc.configureGlobal`. */
const INDEPENDENT_DRAWS = { unbiased: true, examples: [] };

export const ASSERT_OPTIONS: OptionChecks<AssertOptions> = {
  seed: expecting('an integer', Number.isInteger),
  numRuns: aWholeNumber(1),
  holdsIn: expecting(
    'a share above 0 and below 1, such as 0.99',
    (value) => typeof value === 'number' && value > 0 && value < 1,
  ),
  mustReach: listOf(oneOf('situation', SITUATION_NAMES)),
  out: aString,
  maxRuns: aWholeNumber(1),
  path: expecting(
    'a path such as "3:1:0"',
    (value) => typeof value === 'string' && /^\d+(?::\d+)*$/.test(value),
  ),
  endOnFailure: aBoolean,
  verbose: expecting('true, false, 0, 1 or 2', (value) =>
    [true, false, 0, 1, 2].some((each) => each === value),
  ),
  maxSkipsPerRun: aWholeNumber(),
};

/** The options that fast-check takes. An undefined member would hide the value of `fc.configureGlobal`. */
export function parametersOf({
  mustReach: _,
  out: __,
  maxRuns: ___,
  holdsIn,
  ...options
}: AssertOptions): Record<string, unknown> {
  const given = Object.fromEntries(Object.entries(options).filter(([, value]) => value !== undefined));
  return holdsIn === undefined ? given : { ...given, ...INDEPENDENT_DRAWS };
}
