/** The check of a user's predicate, synchronous or not: the evidence that its runs give, and the report on its failure. */

import fc from 'fast-check';
import { sha256 } from '../../models/acl/sha256.ts';
import { zeroSituationCounts } from '../../src/domain/metrics/situations.ts';
import type { Scenario } from '../../src/domain/scenario/scenario.ts';
import { withoutPasswordsOf } from '../../src/domain/secrets/testErrors.ts';
import { isDrawnRun } from '../../src/experiment/arbitraries/printableRun.ts';
import { failureSiteOf } from '../../src/experiment/shrinking/failureSite.ts';
import { DEFAULT_RUN_FOLDER } from '../../src/input/scenarioWriter/runFolder.ts';
import { failedRunLines } from '../../src/library/failedRunLines.ts';
import { sampleText, unreachedTexts } from '../../src/library/furtherRuns.ts';
import type { StartedRuns } from '../../src/library/startedRuns.ts';
import { escapeLine } from '../../src/util/text/escapes.ts';
import type { AssertOptions, Evidence } from './assertOptions.ts';
import { isCheckError, isSkip } from './checkErrors.ts';
import { type DrawnFailure, drawnFailureOf, errorOf, type PredicateOutcome } from './drawnFailure.ts';
import { saveCounterexample } from './saveCounterexample.ts';

const NOT_REPEATED =
  'The predicate starts its own runs, so only its arguments were shrunk, and no other seed was tried.';

/** An error whose message has what the predicate threw in runs of these scenarios, if anything, and then these lines. */
export function failureError(
  thrown: unknown,
  scenarios: readonly Scenario[],
  lines: readonly unknown[],
): Error {
  const own = thrown === undefined || thrown === null ? [] : [withoutPasswordsOf(scenarios, String(thrown))];
  return new Error([...own, ...lines].join('\n'), { cause: thrown });
}

export class PredicateCheck {
  readonly #options: AssertOptions;
  readonly #reached = zeroSituationCounts();
  /** The values that each label of `coverBoth` has had. */
  readonly #sides = new Map<string, Set<boolean>>();
  #failedRuns: StartedRuns = { ofClusters: [], ofApplications: [], openSearches: 0 };
  #site: string | undefined;

  constructor(options: AssertOptions) {
    this.#options = options;
  }

  /** Notes one call of the predicate, and returns the outcome for fast-check. */
  record(outcome: PredicateOutcome, started: StartedRuns): PredicateOutcome {
    const error = errorOf(outcome);
    if (isCheckError(error)) throw error;
    for (const { end } of started.ofClusters) end();
    if (isSkip(outcome)) return outcome;
    if (outcome === null) {
      this.#addEvidence(started);
      return null;
    }
    this.#site ??= failureSiteOf(error);
    // While shrinking, ignore a failure at another place in the code: it would hide the one that was found.
    if (failureSiteOf(error) !== this.#site) return null;
    this.#failedRuns = started;
    return outcome;
  }

  missingEvidence(): string[] {
    return [
      ...unreachedTexts(this.#options, this.#reached),
      ...[...this.#sides]
        .filter(([, seen]) => seen.size === 1)
        .map(([label, seen]) => escapeLine(`"${label}" was ${seen.has(true)} in every run.`)),
    ];
  }

  /** @throws Error if evidence is missing. */
  evidenceOf(details: fc.RunDetails<unknown>): Evidence {
    const missing = this.missingEvidence();
    if (missing.length > 0)
      throw new Error(
        `INCONCLUSIVE after ${sampleText(details)}. ${missing.join(' ')}\nFix: raise numRuns, draw other values, inject other faults, or advance further.`,
      );
    return { runs: details.numRuns, exercised: {}, reached: this.#reached };
  }

  /** Undefined unless the failure is that of a drawn run, which can be shrunk further. */
  drawnFailureOf(
    property: fc.IRawProperty<unknown>,
    details: fc.RunDetails<unknown>,
  ): DrawnFailure | undefined {
    if (this.#options.endOnFailure || this.#hasOwnRuns()) return undefined;
    return drawnFailureOf(property, details, this.#options.out);
  }

  /** Saves the runs that the failed predicate has started. `drawnLines` report on a drawn run instead. */
  errorOf(details: fc.RunDetails<unknown>, drawnLines: readonly string[] = []): Error {
    const { out = DEFAULT_RUN_FOLDER, endOnFailure } = this.#options;
    const { ofClusters, ofApplications } = this.#failedRuns;
    const about = `fails for ${fc.stringify(details.counterexample)}`;
    const lines = [
      ...ofClusters.flatMap(({ replay, setUp, isOfMoment }) =>
        failedRunLines(replay(), String(details.errorInstance), { setUp: setUp(), isOfMoment: isOfMoment() }),
      ),
      ...ofApplications.flatMap(({ accountLines }) => accountLines()),
      fc.defaultReportMessage(details),
    ];
    const runs = [
      ...ofClusters.map(({ replay }) => replay()),
      ...[details.counterexample].flat().filter(isDrawnRun),
    ];
    const scenarios = [...runs.map(({ prepared }) => prepared), ...ofApplications].map(
      ({ scenario }) => scenario,
    );
    return failureError(details.errorInstance, scenarios, [
      ...lines,
      ...(this.#hasOwnRuns() && !endOnFailure ? [NOT_REPEATED] : drawnLines),
      // The files are named by hash: the property has no name, and the tests of a suite must not overwrite each
      // other's files.
      ...ofClusters.map(({ replay, toScenario }) =>
        saveCounterexample(replay(), sha256(toScenario()).slice(0, 8), { about }, out),
      ),
      ...ofApplications.map(({ save }) => save(out)),
    ]);
  }

  #hasOwnRuns(): boolean {
    return this.#failedRuns.ofClusters.length + this.#failedRuns.ofApplications.length > 0;
  }

  #addEvidence({ ofClusters, ofApplications }: StartedRuns): void {
    const situations = [...ofClusters, ...ofApplications].flatMap(({ reached }) => reached());
    for (const name of new Set(situations)) this.#reached[name]++;
    for (const [label, isTrue] of ofClusters.flatMap(({ covered }) => covered))
      this.#sides.set(label, (this.#sides.get(label) ?? new Set<boolean>()).add(isTrue));
  }
}
