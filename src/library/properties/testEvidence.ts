/** What the cases of one check have shown, and whether that is enough for a pass. */

import type fc from 'fast-check';
import { SituationCoverage } from '../coverage.ts';
import { nextRunOf, sampleText, withNextRun } from '../furtherRuns.ts';
import { MAX_ERROR_LINES, shortMessage } from '../shortMessage.ts';
import { type AssertOptions, type Evidence, parametersOf } from './assertOptions.ts';
import { type NumberedCase, ShareCheck } from './shareCheck.ts';

type CheckDetails = fc.RunDetails<unknown>;

export class TestEvidence {
  readonly coverage: SituationCoverage;
  readonly #share: ShareCheck | null;
  readonly #options: AssertOptions;
  readonly #otherMissing: () => string[];

  /** @param otherMissing Sentences on the evidence that is missing, besides situations. */
  constructor(options: AssertOptions, otherMissing: () => string[]) {
    this.coverage = new SituationCoverage(options.mustReach);
    this.#share = ShareCheck.of(options, () => this.#isMissing());
    this.#options = options;
    this.#otherMissing = otherMissing;
  }

  /** Set while a failing case only counts against the share, and does not fail the check. */
  get countedShare(): ShareCheck | null {
    return this.#share?.isCounting ? this.#share : null;
  }

  /** Yields the arguments of each call of `fc.check`, which may be asynchronous, and takes its result. */
  *checks<Checked extends fc.IRawProperty<unknown>>(
    property: Checked,
  ): Generator<[Checked, fc.Parameters<unknown>], CheckDetails, CheckDetails> {
    if (this.#share !== null) {
      const counted = yield this.#share.counting(property);
      const replay = this.#share.endCounting(counted.seed);
      // A global `timeout` of fast-check fails a case that the share has not counted.
      if (counted.counterexample !== null)
        return {
          ...counted,
          counterexample: (counted.counterexample as NumberedCase).values,
        } as CheckDetails;
      return replay === null ? ({ ...counted, failed: false } as CheckDetails) : yield [property, replay];
    }
    const parameters = parametersOf(this.#options);
    let details = yield [property, parameters];
    while (this.#isMissing()) {
      const next = nextRunOf(details, this.#options.maxRuns);
      if (next === null) break;
      details = withNextRun(details, yield [property, { ...parameters, ...next }]);
    }
    return details;
  }

  /** For a check in which no case has failed. @throws Error if it has not shown enough. */
  conclude(details: CheckDetails, exercised: Evidence['exercised'] = {}): Evidence {
    this.#share?.assertNotBelow();
    this.coverage.assertComplete(sampleText(details), this.#otherMissing());
    const evidence = { runs: details.numRuns, exercised, reached: this.coverage.reached };
    return this.#share === null ? evidence : { ...evidence, share: this.#share.evidence() };
  }

  /** The error for a failed case. */
  errorOf(parts: readonly string[], cause: unknown): Error {
    const failure = this.#share?.failureText();
    const share = failure ? `${failure} One case that fails:` : '';
    const maxLines = this.#options.verbose ? Infinity : MAX_ERROR_LINES;
    return new Error(shortMessage([share, ...parts], maxLines), cause === undefined ? {} : { cause });
  }

  #isMissing(): boolean {
    return this.coverage.unreached.length + this.#otherMissing().length > 0;
  }
}
