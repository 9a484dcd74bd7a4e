/** The check of a user's predicate, synchronous or not: the evidence that its runs give, and the report on its failure. */

import fc from 'fast-check';
import { sha256 } from '../../../models/acl/sha256.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import { withoutPasswordsOf } from '../../domain/secrets/testErrors.ts';
import { isDrawnRun } from '../../experiment/arbitraries/printableRun.ts';
import { failureSiteOf } from '../../experiment/shrinking/failureSite.ts';
import { DEFAULT_RUN_FOLDER } from '../../input/scenarioWriter/runFolder.ts';
import { failedRunLines } from '../failedRunLines.ts';
import type { StartedRuns } from '../startedRuns.ts';
import type { AssertOptions } from './assertOptions.ts';
import { isCheckError, isSkip } from './checkErrors.ts';
import { type DrawnFailure, drawnFailureOf, errorOf, type PredicateOutcome } from './drawnFailure.ts';
import { saveCounterexample } from './saveCounterexample.ts';
import { TestEvidence } from './testEvidence.ts';

const NOT_REPEATED =
  'The predicate starts its own runs, so only its arguments were shrunk, and no other seed was tried.';

/** A predicate may start many runs, and mostly fails for its last. */
const MAX_DESCRIBED_RUNS = 3;

/** What the predicate threw in runs of these scenarios. Empty if it threw nothing. */
export function thrownText(thrown: unknown, scenarios: readonly Scenario[]): string {
  return thrown === undefined || thrown === null ? '' : withoutPasswordsOf(scenarios, String(thrown));
}

export class PredicateCheck {
  readonly evidence: TestEvidence;
  readonly #options: AssertOptions;
  /** The values that each label of `coverBoth` has had. */
  readonly #sides = new Map<string, Set<boolean>>();
  #failedRuns: StartedRuns = { ofClusters: [], ofApplications: [], openSearches: 0 };
  #site: string | undefined;

  constructor(options: AssertOptions) {
    this.evidence = new TestEvidence(options, () => this.#oneSidedTexts());
    this.#options = options;
  }

  /** Notes one call of the predicate, and returns the outcome for fast-check. */
  record(outcome: PredicateOutcome, started: StartedRuns): PredicateOutcome {
    const error = errorOf(outcome);
    if (isCheckError(error)) throw error;
    for (const { end } of started.ofClusters) end();
    if (isSkip(outcome)) return outcome;
    const share = this.evidence.countedShare;
    if (outcome === null || share !== null) {
      this.#addEvidence(started);
      share?.count(outcome === null ? 'holds' : 'fails');
      return null;
    }
    this.#site ??= failureSiteOf(error);
    // While shrinking, ignore a failure at another place in the code: it would hide the one that was found.
    if (failureSiteOf(error) !== this.#site) return null;
    this.#failedRuns = started;
    return outcome;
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
    const accounts = [
      ...ofClusters.map(
        ({ replay, setUp, isOfMoment }) =>
          () =>
            failedRunLines(replay(), String(details.errorInstance), {
              setUp: setUp(),
              isOfMoment: isOfMoment(),
            }),
      ),
      ...ofApplications.map(({ accountLines }) => accountLines),
    ];
    // The files are named by hash: the property has no name, and the tests of a suite must not overwrite each
    // other's files.
    const saved = [
      ...ofClusters.map(({ replay, toScenario }) =>
        saveCounterexample(replay(), sha256(toScenario()).slice(0, 8), { about }, out),
      ),
      ...ofApplications.map(({ save }) => save(out)),
    ];
    const runs = [
      ...ofClusters.map(({ replay }) => replay()),
      ...[details.counterexample].flat().filter(isDrawnRun),
    ];
    const scenarios = [...runs.map(({ prepared }) => prepared), ...ofApplications].map(
      ({ scenario }) => scenario,
    );
    const isCut = saved.length > MAX_DESCRIBED_RUNS;
    const parts = [
      thrownText(details.errorInstance, scenarios),
      isCut ? `These are the last ${MAX_DESCRIBED_RUNS} of ${saved.length} runs, which are all saved.` : '',
      ...accounts.slice(-MAX_DESCRIBED_RUNS).map((linesOf) => linesOf().join('\n')),
      fc.defaultReportMessage(details) ?? '',
      ...(this.#hasOwnRuns() && !endOnFailure ? [NOT_REPEATED] : drawnLines),
      ...saved.slice(-MAX_DESCRIBED_RUNS),
    ];
    return this.evidence.errorOf(parts, details.errorInstance);
  }

  #oneSidedTexts(): string[] {
    return [...this.#sides]
      .filter(([, seen]) => seen.size === 1)
      .map(([label, seen]) => `"${label}" was ${seen.has(true)} in every run.`);
  }

  #hasOwnRuns(): boolean {
    return this.#failedRuns.ofClusters.length + this.#failedRuns.ofApplications.length > 0;
  }

  #addEvidence({ ofClusters, ofApplications }: StartedRuns): void {
    this.evidence.coverage.addCase([...ofClusters, ...ofApplications].map(({ coverage }) => coverage()));
    for (const [label, isTrue] of ofClusters.flatMap(({ covered }) => covered))
      this.#sides.set(label, (this.#sides.get(label) ?? new Set<boolean>()).add(isTrue));
  }
}
