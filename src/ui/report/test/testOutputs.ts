/** What `sentinelsim test` writes for machines: JSON, JUnit, annotations of GitHub. */

import type { SavedCounterexample } from '../../../analysis/test/counterexamples.ts';
import type { Finding, Search } from '../../../analysis/test/search.ts';
import { entryValue } from '../../../domain/scenario/timeline.ts';
import { annotation } from '../../../util/text/escapes.ts';
import { quoted } from '../../../util/text/shellCommand.ts';
import { type JunitCase, junitXml } from '../junit.ts';
import { rankedText } from './rankedText.ts';

function savedOf(saved: readonly SavedCounterexample[], finding: Finding): SavedCounterexample | undefined {
  return saved.find((each) => each.finding === finding);
}

/** The command that shows the violation again, on one line. */
function commandText({ again }: SavedCounterexample): string {
  return again.map(quoted).join(' ');
}

function tightestValue({ tally, law }: Finding) {
  if (tally.tightest === null) return null;
  const { index, boundMs, observedMs } = tally.tightest;
  return { index, boundMs, observedMs, formula: law.property?.formula ?? null };
}

function findingValue(finding: Finding, saved: SavedCounterexample | undefined) {
  const { law, verdict, tally, ranked, median, worst } = finding;
  const found = saved?.found;
  return {
    name: law.name,
    kind: law.property !== null ? 'property' : law.requirement !== null ? 'requirement' : 'question',
    statement: law.statement,
    expectedToHold: law.property?.holds ?? true,
    verdict,
    witnesses: tally.witnesses,
    violations: tally.violations,
    tightest: tightestValue(finding),
    median,
    worst,
    percentile: ranked === null ? null : { percent: law.requirement!.percentile, ...ranked },
    counterexample:
      found === undefined
        ? null
        : {
            file: saved!.file,
            seed: found.seed,
            violation: found.violation,
            shrinks: found.shrinks,
            timeline: found.prepared.scenario.timeline.map(entryValue),
            replay: commandText(saved!),
          },
  };
}

/** One document without anything that depends on the machine. */
export function searchJson(
  search: Search,
  saved: readonly SavedCounterexample[],
  target: string,
  seed: number,
): string {
  const laws = search.findings.map((finding) => findingValue(finding, savedOf(saved, finding)));
  return JSON.stringify({ schema: 'sentinelsim/test/1', target, seed, runs: search.runs, laws });
}

/** Why a finding is falsified, in one line. */
function reasonOf(finding: Finding): string {
  return finding.ranked === null ? (finding.counterexample!.violation ?? '') : rankedText(finding);
}

function testCase(finding: Finding, saved: SavedCounterexample | undefined): JunitCase {
  const { name } = finding.law;
  if (finding.verdict === 'held') return { name, status: 'passed' };
  if (finding.verdict === 'not tested')
    return { name, status: 'skipped', message: 'no run put it to the test' };
  const details = saved === undefined ? '' : commandText(saved);
  return { name, status: 'failed', message: reasonOf(finding), details };
}

/** A JUnit report, one test case a law. */
export function searchJunit(search: Search, saved: readonly SavedCounterexample[], target: string): string {
  const cases = search.findings.map((finding) => testCase(finding, savedOf(saved, finding)));
  return junitXml('sentinelsim test', target, cases);
}

/** An `::error` line of a GitHub workflow for each falsified law. */
export function annotations(search: Search, saved: readonly SavedCounterexample[]): string[] {
  return search.findings
    .filter(({ verdict }) => verdict === 'falsified')
    .map((finding) => {
      const counterexample = savedOf(saved, finding);
      const file = counterexample?.file ?? null;
      const place = file === null ? {} : { file, line: 1 };
      const replay = counterexample === undefined ? '' : `\nagain: ${commandText(counterexample)}`;
      const title = `sentinelsim test: ${finding.law.name}`;
      return annotation('error', { ...place, title }, `${reasonOf(finding)}${replay}`);
    });
}
