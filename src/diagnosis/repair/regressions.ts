/** Finds what repairs have made worse: in the findings of `check`, in its outages, and in the runs of `test`. */

import { NOT_CHECKED_RULE } from '../../domain/deployment/allowedRules.ts';
import { comparePaired, PairedComparison } from '../../domain/metrics/pairedComparison.ts';
import { OUTAGES } from '../../verdict/check/outages/allOutages.ts';
import {
  caseOfRun,
  faultClassOf,
  type RecordedSearch,
  runsOfCheck,
} from '../../verdict/search/recordedSearch.ts';
import { type SearchFinding, verdictOfSearch } from '../../verdict/search/search.ts';
import { titleOf } from '../../verdict/search/searchPlan.ts';
import type { Revision } from '../remedies/revision.ts';
import { type ComparedOutage, comparedOutages } from './comparedOutages.ts';
import { failedChecksOf, type Trials } from './trials.ts';

/** Something wrong with one revision, which can be looked for in others. */
export interface RevisionSymptom {
  /** Follows "because". */
  readonly text: string;
  readonly isIn: (revision: Revision) => Promise<boolean>;
}

/** A new error, new input that is not checked, or files that no longer load. */
export function findingRegression(before: Revision, after: Revision): RevisionSymptom | null {
  if (before.prepared() !== null && after.prepared() === null)
    return { text: 'the files could not be simulated', isIn: async (each) => each.prepared() === null };
  const idsOf = (each: Revision) =>
    each
      .findings()
      .flatMap(({ severity, rule, allowId }) =>
        severity === 'error' || rule.id === NOT_CHECKED_RULE ? (allowId ?? rule.id) : [],
      );
  const id = idsOf(after).find((each) => !idsOf(before).includes(each));
  return id === undefined
    ? null
    : { text: `check would report ${id}`, isIn: async (each) => idsOf(each).includes(id) };
}

const MAX_OUTAGE_SEEDS = 16;
const PROBED_SEEDS = 3;

/** Seeds with which the outage ended before and does not now. Empty unless they are more than chance explains. */
async function worseSeedsOf(
  outage: ComparedOutage,
  before: Revision,
  after: Revision,
  trials: Trials,
): Promise<number[]> {
  // An operation has several tries for each seed.
  const seeds = 'fault' in outage ? (OUTAGES[outage.fault.outage].seeds ?? 2) : 1;
  const changes = async (from: Revision, to: Revision, seed: number) =>
    (await trials.recovers(to, outage, seed)) === false &&
    (await trials.recovers(from, outage, seed)) === true;
  const worse: number[] = [];
  for (let seed = 1; seed <= (worse.length > 0 ? MAX_OUTAGE_SEEDS : seeds); seed++) {
    if (!(await changes(before, after, seed))) continue;
    worse.push(seed);
    const comparison = new PairedComparison();
    for (let each = 1; each <= seed; each++)
      comparison.add(Number(await changes(after, before, each)), Number(worse.includes(each)));
    if (comparison.result === 'worse') return worse;
  }
  return [];
}

export async function outageRegression(
  before: Revision,
  after: Revision,
  trials: Trials,
): Promise<RevisionSymptom | null> {
  for (const outage of before === after ? [] : comparedOutages(before, after)) {
    const seeds = (await worseSeedsOf(outage, before, after, trials)).slice(0, PROBED_SEEDS);
    if (seeds.length === 0) continue;
    return {
      text: `the cluster would not recover from ${outage.text}`,
      async isIn(revision) {
        for (const seed of seeds) if ((await trials.recovers(revision, outage, seed)) === false) return true;
        return false;
      },
    };
  }
  return null;
}

/** The failing runs, each by its class of faults and its round, which the tests of two deployments have in common. */
function failuresOf(test: RecordedSearch, check: string): Map<string, boolean> {
  // Only a side that is near its limit has variations, so they must not count for their planned run.
  const varied = test.outcomes.flatMap(({ index, isVariation }) => (isVariation ? index : []));
  const keyOf = (index: number) =>
    `${faultClassOf(test.plan, index)} ${caseOfRun(test.plan, index)?.round ?? index} ${varied.includes(index)}`;
  const failed = runsOfCheck(test, check).flatMap(({ violation, index }) =>
    violation === null ? [] : keyOf(index),
  );
  return new Map(test.outcomes.map(({ index }) => [keyOf(index), failed.includes(keyOf(index))]));
}

function changeOf({ check }: SearchFinding, before: RecordedSearch, after: RecordedSearch): string | null {
  if (check.property === null && !after.summary.exercised.includes(check.name))
    return 'would no longer be tested';
  const [old, now] = [failuresOf(before, check.name), failuresOf(after, check.name)];
  const shared = [...now.keys()].filter((key) => old.has(key));
  const figuresOf = (side: typeof old) => shared.map((key) => Number(side.get(key)));
  return comparePaired(figuresOf(old), figuresOf(now)) === 'worse' ? 'would fail more often' : null;
}

/** What only the whole test shows: a failed check that is hidden or fails more often, or a client that now fails. */
export async function testRegression(
  before: Revision,
  after: Revision,
  trials: Trials,
): Promise<RevisionSymptom | null> {
  const librariesOf = async (revision: Revision) =>
    (await trials.judged(revision))?.knownFailures.flatMap((each) =>
      each.source === 'library' ? each.code : [],
    ) ?? [];
  async function textOf(revision: Revision): Promise<string | null> {
    const result = await trials.test(revision);
    // Failing runs are slow, so all of them are compared only if some still fail.
    const first = result && (await trials.test(before, failedChecksOf(result).length === 0));
    if (first === null || result === null) return null;
    for (const finding of first.summary.findings) {
      const change = failedChecksOf(first).includes(finding.check.name) && changeOf(finding, first, result);
      if (change) return `"${titleOf(finding.check)}" ${change}`;
    }
    if (verdictOfSearch(first.summary, []) === 'PASS')
      for (const library of await librariesOf(revision))
        if (!(await librariesOf(before)).includes(library)) return `the test would fail with ${library}`;
    return null;
  }
  const text = await textOf(after);
  return text === null ? null : { text, isIn: async (each) => (await textOf(each)) === text };
}
