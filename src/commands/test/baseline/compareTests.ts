/**
 * What has become worse between two tests, for `--baseline` and `--watch`. Even a renamed node changes the random
 * draws, so the fault behind each difference is repeated on both sides with new seeds.
 */

import { uniqBy } from 'es-toolkit';
import { failedChecksOf } from '../../../diagnosis/repair/trials.ts';
import { compareFigure, PairedComparison } from '../../../domain/metrics/pairedComparison.ts';
import { situationsOf } from '../../../domain/metrics/situations.ts';
import { thresholdNamed } from '../../../domain/scenario/thresholdTable.ts';
import { type PropertyVerdict, upperBoundOf } from '../../../domain/verdict/propertyVerdict.ts';
import { isStartFailure } from '../../../domain/verdict/verdict.ts';
import { OUTAGE_CHECKS } from '../../../simulation/run/builtInChecks.ts';
import { groupBy } from '../../../util/sorted.ts';
import {
  caseOfRun,
  type RecordedVerdict,
  runsOfCheck,
  subjectOf,
  verdictOfCheck,
} from '../../../verdict/search/recordedSearch.ts';
import type { SearchFinding } from '../../../verdict/search/search.ts';
import type { Check, PropertyEvaluator } from '../../../verdict/search/searchPlan.ts';
import type { JudgedTest } from '../../../verdict/testDeployment.ts';
import { repeaterOf } from './repeatRun.ts';

export interface CheckChange {
  readonly finding: SearchFinding;
  readonly status: 'newly-fails' | 'worse' | 'still-fails' | 'fixed' | 'better' | 'same';
  /** The runs that were compared. Undefined if the check was not exercised. */
  readonly before: RecordedVerdict | undefined;
  readonly after: RecordedVerdict | undefined;
}

const MAX_REPEATS = 40;
/** If both sides were alike, the first six bad runs would all be on this one once in 64 times. */
const CONVINCING_RUNS = 6;
/** A failure that the baseline has too may be a race, which gets many chances to look more frequent. */
const CONVINCING_RUNS_IF_SHARED = 10;
/** A failure of the baseline counts as new only if it is this many times as frequent. */
const MIN_FAILURE_FACTOR = 3;
const MAX_SUSPECTS = 3;
const LOSSES = ['lost-writes', 'lostWrites', 'second-master'];

const hasFailed = ({ violation }: PropertyVerdict): boolean => violation !== null;
const suspectsAmong = (runs: readonly RecordedVerdict[]) => uniqBy(runs, ({ faultClass }) => faultClass);

/** If a node does not start, the test ends at its first failure, so its runs are too few to compare. */
export const isCutShort = (test: JudgedTest): boolean =>
  test.knownFailures.some(isStartFailure) && failedChecksOf(test).length > 0;

/** Tells apart the nodes of one class of faults. */
function targetOf({ plan }: JudgedTest, { index, faultClass }: RecordedVerdict): string {
  const faultCase = caseOfRun(plan, index);
  return `${faultClass} ${faultCase?.name} ${faultCase?.master}`;
}

export function exceeds(check: Check, before: PropertyVerdict, after: PropertyVerdict): boolean {
  return (
    compareFigure(
      upperBoundOf(before),
      upperBoundOf(after),
      subjectOf(check) === 'lost-writes' || thresholdNamed(subjectOf(check))?.noun ? 'count' : 'ms',
    ) === 'worse'
  );
}

class TestComparison {
  readonly #before: JudgedTest;
  readonly #after: JudgedTest;
  readonly #evaluateProperties: PropertyEvaluator;

  constructor(before: JudgedTest, after: JudgedTest, evaluateProperties: PropertyEvaluator) {
    this.#before = before;
    this.#after = after;
    this.#evaluateProperties = evaluateProperties;
  }

  /** The verdicts of a fault with one new seed after another. Split votes are compared by themselves. */
  #repeat(
    { plan }: JudgedTest,
    source: JudgedTest,
    { index }: RecordedVerdict,
    { name }: Check,
    countsSplitVotes = false,
  ): (count: number) => PropertyVerdict[] {
    const repeat = repeaterOf({ ...plan, evaluateProperties: this.#evaluateProperties }, source.plan, index);
    return (count) => {
      const run = repeat?.(count);
      if (!run || (!countsSplitVotes && situationsOf(run.document).includes('split-vote'))) return [];
      return [verdictOfCheck(plan, run.verdicts, name) ?? []].flat();
    };
  }

  /** A failure is new unless the baseline has it about as often, or it is a split vote that does not recur. */
  #isNewFailure(check: Check, run: RecordedVerdict, isShared = false): boolean {
    const old = this.#repeat(this.#before, this.#after, run, check, run.hasSplitVote);
    const now = this.#repeat(this.#after, this.#after, run, check, true);
    const comparison = new PairedComparison(isShared ? CONVINCING_RUNS_IF_SHARED : CONVINCING_RUNS);
    let [before, after] = [0, 0];
    for (let count = 0; count < MAX_REPEATS; count++) {
      const [failed, fails] = [Number(old(count).some(hasFailed)), Number(now(count).some(hasFailed))];
      comparison.add(failed, fails);
      [before, after] = [before + failed, after + fails];
      if (comparison.result === 'worse' && after > MIN_FAILURE_FACTOR * before) return true;
      if (before > 1 && before >= after) return false;
    }
    const failsElsewhere = runsOfCheck(this.#before, check.name).some(hasFailed);
    return !isShared && before === 0 && (after > 1 || !(run.hasSplitVote || failsElsewhere));
  }

  /** A failure of a new class of faults, or else one that has spread to another node or become much more frequent. */
  #newFailureOf(
    check: Check,
    olds: readonly RecordedVerdict[],
    runs: readonly RecordedVerdict[],
  ): RecordedVerdict | undefined {
    const known = new Set(olds.filter(hasFailed).map(({ faultClass }) => faultClass));
    const failed = runs.filter(hasFailed);
    const oldsByTarget = groupBy(olds, (run) => targetOf(this.#before, run));
    const shared = failed.filter(({ faultClass }) => known.has(faultClass));
    // A renamed node has no counterpart.
    const spread = [...groupBy(shared, (run) => targetOf(this.#after, run))].flatMap(([target, alike]) =>
      alike.length > 2 * (oldsByTarget.get(target)?.filter(hasFailed).length ?? Infinity) ? alike[0]! : [],
    );
    return (
      suspectsAmong(failed.filter((run) => !shared.includes(run))).find((run) =>
        this.#isNewFailure(check, run),
      ) ?? spread.slice(0, MAX_SUSPECTS).find((run) => this.#isNewFailure(check, run, true))
    );
  }

  /** Whether the fault keeps exceeding all that the baseline shows, under that fault and under its own worst. */
  #isWorse(check: Check, worst: RecordedVerdict, run: RecordedVerdict): boolean {
    const olds = [
      this.#repeat(this.#before, this.#after, run, check),
      this.#repeat(this.#before, this.#before, worst, check),
    ];
    const now = this.#repeat(this.#after, this.#after, run, check);
    const before: PropertyVerdict[] = [worst];
    let beyond: PropertyVerdict[] = [run];
    for (
      let count = 0;
      count < MAX_REPEATS && beyond.length > 0 && beyond.length <= CONVINCING_RUNS;
      count++
    ) {
      before.push(...olds.flatMap((old) => old(count)));
      beyond = [...beyond, ...now(count)].filter((each) => before.every((old) => exceeds(check, old, each)));
    }
    return beyond.length > CONVINCING_RUNS / 2;
  }

  /** The measured runs of both sides, the worst first, without the faults from which the baseline does not recover. */
  #comparableRuns(check: Check): RecordedVerdict[][] {
    const isLoss = LOSSES.includes(subjectOf(check));
    const broken = new Set(
      [...OUTAGE_CHECKS, ...(isLoss ? ['keeps-data'] : []), ...(check.requirement ? [] : [check.name])]
        .flatMap((name) => runsOfCheck(this.#before, name).filter(hasFailed))
        .map(({ faultClass }) => faultClass),
    );
    return [this.#before, this.#after].map((side) =>
      runsOfCheck(side, check.name).filter(
        ({ value, faultClass, hasSplitVote }) =>
          value !== undefined && !hasSplitVote && !broken.has(faultClass),
      ),
    );
  }

  of(finding: SearchFinding): CheckChange {
    const { check, verdict, atPercentile } = finding;
    const old = this.#before.summary.findings.find((each) => each.check.name === check.name);
    const [olds, runs] = [runsOfCheck(this.#before, check.name), runsOfCheck(this.#after, check.name)];
    const changeOf = (status: CheckChange['status'], before = olds[0], after = runs[0]) => ({
      finding,
      status,
      before,
      after,
    });
    const [fails, failed] = [verdict === 'falsified', old?.verdict === 'falsified'];
    if (atPercentile !== null)
      return changeOf(
        fails ? (failed ? 'still-fails' : 'newly-fails') : failed ? 'fixed' : 'same',
        olds.find(({ index }) => index === old?.atPercentile?.index),
        runs.find(({ index }) => index === atPercentile.index),
      );
    if (isCutShort(this.#before))
      return changeOf(fails ? 'still-fails' : 'same', olds.find(hasFailed), runs.find(hasFailed));
    const failure = this.#newFailureOf(check, olds, runs);
    if (failure)
      return changeOf(
        'newly-fails',
        olds.find((run) => run.faultClass === failure.faultClass && !hasFailed(run)),
        failure,
      );
    const [[worst] = [], measured = []] = this.#comparableRuns(check);
    // A loss without a bound grows with the fault, whose length follows the timeouts.
    const isUnbounded =
      LOSSES.includes(subjectOf(check)) &&
      !check.requirement?.faults &&
      this.#before.summary.figures.unbounded.includes('lostWrites');
    // The built-in figures already cover the runs of such a threshold.
    const isRepeated = !check.requirement?.faults && ['downtime', 'lostWrites'].includes(subjectOf(check));
    const worse =
      worst &&
      !isUnbounded &&
      !isRepeated &&
      suspectsAmong(measured.filter((run) => exceeds(check, worst, run)))
        .slice(0, MAX_SUSPECTS)
        .find((run) => this.#isWorse(check, worst, run));
    if (worse) return changeOf('worse', worst, worse);
    if (fails || failed)
      return changeOf(
        fails ? 'still-fails' : verdict === 'held' ? 'fixed' : 'same',
        olds.find(hasFailed),
        runs.find(hasFailed),
      );
    return changeOf(
      worst && measured[0] && exceeds(check, measured[0], worst) ? 'better' : 'same',
      worst,
      measured[0],
    );
  }
}

export function compareChecks(
  before: JudgedTest,
  after: JudgedTest,
  evaluateProperties: PropertyEvaluator,
): CheckChange[] {
  const comparison = new TestComparison(before, after, evaluateProperties);
  return after.summary.findings.map((finding) => comparison.of(finding));
}
