/** The random runs that the entries of one `protocolPropertiesOf` share. */
import fc from 'fast-check';
import { bitsOf } from '../../../models/random.ts';
import type { CheckerVerdict, Property } from '../../../properties/definition/property.ts';
import type { ArbitraryRun } from '../../experiment/arbitraries/printableRun.ts';
import { lazy } from '../../util/memoize.ts';
import { warnOfKnownFailures } from '../warnOfKnownFailures.ts';
import { evaluateRun } from './checkRun.ts';

export interface PooledRun {
  /** The run, with the context that shrinking needs. */
  readonly drawn: fc.Value<ArbitraryRun>;
  readonly verdicts: () => ReadonlyMap<Property, CheckerVerdict>;
}

/** A property counts as not applicable if none of this many runs exercises it. */
export const SEARCHED_RUNS = 150;
const MAX_POOLED_RUNS = 5000;

/** An arbitrary of random generators. fast-check has no other way to create a generator from a seed. */
class GeneratorArbitrary extends fc.Arbitrary<fc.Random> {
  generate = (random: fc.Random): fc.Value<fc.Random> => new fc.Value(random, undefined);
  canShrinkWithoutContext = (_: unknown): _ is fc.Random => false;
  shrink = (): fc.Stream<fc.Value<fc.Random>> => fc.Stream.nil();
}

export class RunPool {
  readonly #runs: fc.Arbitrary<ArbitraryRun>;
  readonly #properties: readonly Property[];
  readonly #bySeed = new Map<number, PooledRun>();
  /** By run number: the latest run, and the properties that were checked on it. */
  readonly #latest: { readonly run: PooledRun; readonly takers: Set<Property> }[] = [];
  readonly #witnesses = new Map<Property, PooledRun>();
  #searched = 0;

  constructor(runs: fc.Arbitrary<ArbitraryRun>, properties: readonly Property[]) {
    this.#runs = runs;
    this.#properties = properties;
  }

  /**
   * Returns a property's run with this number. Tests without a stated seed each have their own seed, so to
   * share runs, a property takes the one that another has drawn. It draws a new run only if it was already
   * checked on that.
   */
  take(property: Property, runId: number, random: fc.Random): PooledRun {
    // Identifies the generator by the same draws as `nextDouble`, which fast-check 5 lacks.
    const seed = random.nextInt(0, 2 ** 26 - 1) * 2 ** 27 + random.nextInt(0, 2 ** 27 - 1);
    const latest = this.#latest[runId];
    const run =
      this.#bySeed.get(seed) ??
      (latest && !latest.takers.has(property) ? latest.run : this.#draw(random, this.#properties));
    if (runId >= MAX_POOLED_RUNS) return run;
    if (this.#bySeed.size >= MAX_POOLED_RUNS) this.#bySeed.clear();
    this.#bySeed.set(seed, run);
    this.#latest[runId] = {
      run,
      takers: (run === latest?.run ? latest.takers : new Set<Property>()).add(property),
    };
    return run;
  }

  /** A run that exercises the property. The search is the same for every seed and number of runs. */
  witnessOf(property: Property): PooledRun | undefined {
    while (!this.#witnesses.has(property) && this.#searched < SEARCHED_RUNS) {
      const [random] = fc.sample(new GeneratorArbitrary(), {
        seed: bitsOf(this.#searched++, 'witness'),
        numRuns: 1,
      });
      const run = this.#draw(
        random!,
        this.#properties.filter((each) => !this.#witnesses.has(each)),
      );
      for (const [each, { witnessed, violation }] of run.verdicts())
        if (witnessed || violation !== null) this.#witnesses.set(each, run);
    }
    return this.#witnesses.get(property);
  }

  #draw(random: fc.Random, properties: readonly Property[]): PooledRun {
    const drawn = this.#runs.generate(random, undefined);
    const verdicts = lazy(() => {
      const { judgements, knownFailures = [] } = evaluateRun(
        drawn.value.prepared,
        drawn.value.seed,
        properties,
      );
      warnOfKnownFailures(knownFailures);
      return new Map(judgements.map(({ property, verdict }) => [property, verdict]));
    });
    return { drawn, verdicts };
  }
}
