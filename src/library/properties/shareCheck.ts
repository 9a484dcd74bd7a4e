/** The option `holdsIn`: counts cases until a sequential test decides, and then names a failing one to shrink. */

import fc from 'fast-check';
import {
  casesNeeded,
  compareShare,
  SHARE_CONFIDENCE,
  shareIntervalOf,
} from '../../domain/metrics/shareTest.ts';
import { formatNumber, pluralize } from '../../util/text/format.ts';
import { DEFAULT_RUNS, DEFAULT_SKIPS_PER_RUN, MAX_FURTHER_RUNS } from '../furtherRuns.ts';
import { type AssertOptions, type Evidence, parametersOf } from './assertOptions.ts';

/** The default `maxRuns` expects this many of the rarer outcome. That mostly decides at half or twice its rate. */
const EXPECTED_RARE_CASES = 50;

const rarerRateOf = (share: number): number => Math.min(share, 1 - share);

/** The number makes equal values differ, so that no plug-in or setting of fast-check leaves one out. */
export interface NumberedCase {
  readonly index: number;
  readonly values: unknown;
}

const changedCasesError = (): Error =>
  new Error(
    'holdsIn cannot measure the share, because a plug-in of fast-check skips, repeats or replaces cases.\nFix: pass that plug-in only to the tests that need it, and do not install it globally.',
  );

export class ShareCheck {
  /** False once the verdict stands, so that shrinking does not count. */
  isCounting = true;
  readonly #options: AssertOptions;
  readonly #required: number;
  readonly #lacksEvidence: () => boolean;
  readonly #minRuns: number;
  readonly #maxRuns: number;
  readonly #sample = { held: 0, cases: 0 };
  /** All calls of the predicate, and those that `fc.pre` has not skipped. */
  #draws = 0;
  #runs = 0;
  #firstFailure: number | undefined;
  #seed = 0;

  /** Null without `holdsIn`, and for the replay of one case. */
  static of(options: AssertOptions, lacksEvidence: () => boolean): ShareCheck | null {
    if (options.holdsIn === undefined || options.path !== undefined) return null;
    return new ShareCheck(options, options.holdsIn, lacksEvidence);
  }

  private constructor(options: AssertOptions, required: number, lacksEvidence: () => boolean) {
    this.#options = options;
    this.#required = required;
    this.#lacksEvidence = lacksEvidence;
    this.#minRuns = options.numRuns ?? fc.readConfigureGlobal().numRuns ?? DEFAULT_RUNS;
    const byShare = Math.round(EXPECTED_RARE_CASES / rarerRateOf(required));
    const limit = options.maxRuns ?? Math.max(byShare, this.#minRuns + MAX_FURTHER_RUNS);
    this.#maxRuns = Math.max(limit, options.numRuns ?? 0);
  }

  /** The arguments of `fc.check` for the cases that count. `property` must call `count`, and never fail. */
  counting<Checked extends fc.IRawProperty<unknown>>(property: Checked): [Checked, Record<string, unknown>] {
    let drawn = 0;
    const generate = (random: fc.Random): fc.Value<NumberedCase> =>
      new fc.Value({ index: drawn++, values: property.generate(random).value_ }, undefined);
    const run = ({ index, values }: NumberedCase): unknown => {
      if (this.#isOver()) return new fc.PreconditionFailure(true);
      if (index !== this.#draws++) throw changedCasesError();
      return property.run(values);
    };
    const parameters = {
      ...parametersOf(this.#options),
      path: '',
      numRuns: this.#maxRuns,
      endOnFailure: true,
    };
    return [{ ...property, generate, run }, parameters];
  }

  /** A run that has not exercised the property is no case for or against it. */
  count(outcome: 'holds' | 'fails' | 'not-exercised'): void {
    this.#runs++;
    if (outcome === 'not-exercised') return;
    this.#sample.cases++;
    if (outcome === 'holds') this.#sample.held++;
    else this.#firstFailure ??= this.#draws - 1;
  }

  /** Returns the parameters that repeat and shrink the first failing case. Null unless the share is too low. */
  endCounting(seed: number): Record<string, unknown> | null {
    this.isCounting = false;
    this.#seed = seed;
    if (this.#verdict() !== 'below') return null;
    return { ...parametersOf(this.#options), seed, path: String(this.#firstFailure), numRuns: 1 };
  }

  /** Null unless the share is too low. */
  failureText(): string | null {
    if (this.#verdict() !== 'below') return null;
    return `The share is below the required ${this.#percent(this.#required)} %: ${this.#sampleText()}.`;
  }

  /** @throws Error if the share is too low. Call it if the repeated case has not failed. */
  assertNotBelow(): void {
    const failure = this.failureText();
    if (failure === null) return;
    throw new Error(
      `${failure}\nNo run is saved: a failing case held when it was repeated, so the check depends on more than its values.`,
    );
  }

  /** @throws Error unless the share is high enough. */
  evidence(): NonNullable<Evidence['share']> {
    const sample = this.#sample;
    if (this.#verdict() === 'above')
      return { cases: sample.cases, measured: sample.held / sample.cases, ...shareIntervalOf(sample) };
    throw new Error(
      `INCONCLUSIVE whether the share is at least ${this.#percent(this.#required)} %: ${this.#sampleText()}.\n${this.#adviceText()}`,
    );
  }

  #verdict(): ReturnType<typeof compareShare> {
    return compareShare(this.#sample, this.#required);
  }

  #hasSkippedTooMany(): boolean {
    const maxSkipsPerRun: number =
      this.#options.maxSkipsPerRun ?? fc.readConfigureGlobal().maxSkipsPerRun ?? DEFAULT_SKIPS_PER_RUN;
    return this.#draws - this.#runs >= maxSkipsPerRun * Math.max(this.#runs, this.#minRuns) + 1;
  }

  #isOver(): boolean {
    if (this.#hasSkippedTooMany()) return true;
    if (this.#runs < this.#minRuns) return false;
    const verdict = this.#verdict();
    if (verdict === 'below') return true;
    if (!this.#lacksEvidence()) return verdict === 'above';
    if (verdict === null && this.#sample.cases > 0) return false;
    return this.#runs >= (this.#options.maxRuns ?? this.#minRuns + MAX_FURTHER_RUNS);
  }

  #adviceText(): string {
    const { cases } = this.#sample;
    if (cases === 0 || this.#hasSkippedTooMany())
      return 'Fix: fc.pre has skipped too many cases. Draw values that meet it, or raise maxSkipsPerRun.';
    const needed = casesNeeded(this.#sample, this.#required);
    if (needed === null)
      return 'At this share, ten million cases would not decide.\nFix: require a share that lies outside the interval.';
    const runs = formatNumber(Math.ceil((needed * this.#runs) / cases));
    return `At this share, about ${runs} runs would decide.\nFix: raise maxRuns, or require a share that lies outside the interval.`;
  }

  /** With one digit more than the rarer outcome's rate needs. */
  #percent(share: number, round = Math.round): number {
    const scale = 10 ** Math.max(1, Math.ceil(-Math.log10(rarerRateOf(this.#required)) - 1e-9));
    return round(100 * share * scale) / scale;
  }

  #sampleText(): string {
    const { held, cases } = this.#sample;
    if (cases === 0) return `no case from seed ${this.#seed} counts`;
    const { low, high } = shareIntervalOf(this.#sample);
    const interval = `${this.#percent(low, Math.floor)} to ${this.#percent(high, Math.ceil)} %`;
    return (
      `the property holds in ${formatNumber(held)} of ${pluralize(cases, 'case')} from seed ${this.#seed}, ` +
      `or ${this.#percent(held / cases)} % (${100 * SHARE_CONFIDENCE} % interval: ${interval})`
    );
  }
}
