import { findLibrary } from '../../../../models/client/libraries/index.ts';
import { acceptSentences } from '../../../cli/acceptRow.ts';
import { causeAndFixTexts } from '../../../cli/causeAndFix.ts';
import { failsBuild } from '../../../cli/exitStatus.ts';
import { type JunitCase, junitXml } from '../../../cli/junit.ts';
import { adviceJson, causeAndFixOfFailure, causeAndFixOfTest } from '../../../cli/testAdvice.ts';
import type { FailureAdvice } from '../../../diagnosis/repair/adviseOnFailure.ts';
import { SURVIVES_RESTARTS } from '../../../domain/scenario/operations.ts';
import { entryValue } from '../../../domain/scenario/timelineSyntax.ts';
import { idsToAllow } from '../../../domain/verdict/acceptance.ts';
import { type KnownFailure, type Verdict, verdictFields } from '../../../domain/verdict/verdict.ts';
import { formatGitHubAnnotation } from '../../../util/text/escapes.ts';
import { pluralize } from '../../../util/text/format.ts';
import { shellCommand } from '../../../util/text/shellCommand.ts';
import { percentileText } from '../../../verdict/measuredValues.ts';
import { adviceOn, howToExercise } from '../../../verdict/search/checkAdvice.ts';
import type { SavedCounterexample } from '../../../verdict/search/saveCounterexamples.ts';
import { isRequested, type SearchFinding } from '../../../verdict/search/search.ts';
import { titleOf } from '../../../verdict/search/searchPlan.ts';
import type { TestRequest } from '../arguments.ts';
import type { ExplainedTest } from '../explainTest.ts';
import { operationFields } from './operationReport.ts';
import { inconclusiveText, untestedText } from './reportLayout.ts';

function findSaved(
  saved: readonly SavedCounterexample[],
  finding: SearchFinding,
): SavedCounterexample | undefined {
  return saved.find((each) => each.finding === finding);
}

/** The command that reproduces the violation, on one line. */
function commandText({ replayArgs }: SavedCounterexample): string {
  return shellCommand(replayArgs);
}

function tightestJson({ tally, check }: SearchFinding) {
  if (tally.tightest === null) return null;
  const { index, boundMs, observedMs } = tally.tightest;
  return { index, boundMs, observedMs, formula: check.property?.formula ?? null };
}

function findingJson(finding: SearchFinding, saved: SavedCounterexample | undefined) {
  const { check, verdict, tally, atPercentile, median, worst } = finding;
  const counterexample = saved?.counterexample;
  return {
    name: check.name,
    title: titleOf(check),
    kind: check.property !== null ? 'property' : check.requirement !== null ? 'requirement' : 'question',
    statement: check.statement,
    expectedToHold: check.property?.holds ?? true,
    verdict,
    witnesses: tally.witnesses,
    violations: tally.violations,
    tightest: tightestJson(finding),
    median,
    worst,
    percentile: atPercentile === null ? null : { percent: check.requirement!.percentile, ...atPercentile },
    counterexample:
      counterexample === undefined
        ? null
        : {
            file: saved!.file,
            seed: counterexample.seed,
            violation: counterexample.violation,
            shrinks: counterexample.shrinks,
            ...(counterexample.otherSeeds && { otherSeeds: counterexample.otherSeeds }),
            timeline: saved!.timeline.map(entryValue),
            replay: commandText(saved!),
          },
  };
}

/** One JSON document, without machine-dependent values such as timings. */
export function testJson(test: ExplainedTest, target: string): object {
  const {
    summary: search,
    verdict,
    saved,
    ownLibraries,
    knownFailures,
    splitVote,
    advice,
    operations,
  } = test;
  const { seed, space } = test.plan;
  const laws = search.findings.map((finding) => findingJson(finding, findSaved(saved, finding)));
  const libraries = ownLibraries.map(({ application, failedChecks }) => ({
    library: findLibrary(application.library.like)!.library,
    version: findLibrary(application.library.like)!.version,
    failedCheck: failedChecks[0] ?? null,
  }));
  return {
    schema: 'sentinelsim/test/1',
    target,
    seed,
    runs: search.runs,
    verdict,
    knownFailures,
    ...(space.kind === 'single' && { untriedMasters: space.untriedMasters }),
    ...(search.timingDependence && { timingDependence: search.timingDependence }),
    ...(search.figures.unbounded.includes('lostWrites') && { lostWritesGrow: true }),
    reached: search.reached,
    replication: {
      partialResyncs: search.figures.partialResyncs,
      fullResyncs: search.figures.fullResyncs,
      cause: search.figures.mainFullResync?.cause ?? null,
      lostLoad: search.figures.lostLoad,
    },
    ...(splitVote && { splitVote: { ...splitVote, run: undefined } }),
    ...test.afterRun(),
    ...(advice && { advice: adviceJson(advice) }),
    ...(operations && operationFields(operations)),
    laws,
    ownLibraries: libraries,
  };
}

/** One line that explains why a check failed. */
function failureMessage(finding: SearchFinding): string {
  return finding.atPercentile === null ? (finding.counterexample!.violation ?? '') : percentileText(finding);
}

const adviceTexts = (advice?: FailureAdvice): string[] => causeAndFixTexts(causeAndFixOfTest(advice));

const detailsOf = (failure: KnownFailure, verdict: Verdict): string[] => [
  ...causeAndFixTexts(causeAndFixOfFailure(failure)),
  ...acceptSentences(idsToAllow(verdict, [failure])),
];

function testCase(
  finding: SearchFinding,
  saved: SavedCounterexample | undefined,
  advice?: FailureAdvice,
): JunitCase {
  const { check } = finding;
  const name = check.requirement === null ? `${titleOf(check)} (${check.name})` : check.name;
  if (finding.verdict === 'held') return { name, status: 'passed' };
  if (finding.verdict === 'not tested') {
    const message = finding.tally.witnesses === 0 ? 'no run exercised this check' : untestedText(finding);
    return isRequested(check)
      ? { name, status: 'failed', message, details: howToExercise(check) }
      : { name, status: 'skipped', message };
  }
  const details =
    saved === undefined
      ? ''
      : [
          commandText(saved),
          ...adviceTexts(advice),
          ...(advice?.hasOtherCause ? [] : adviceOn(check, saved.counterexample.prepared.scenario)),
        ].join('\n');
  return { name, status: 'failed', message: failureMessage(finding), details };
}

/** A check that has held so far could fail in a run that was left out. */
function asInterrupted(cases: readonly JunitCase[], runs: number): JunitCase[] {
  const message = `interrupted after ${pluralize(runs, 'run')}`;
  return [
    ...cases.map(
      (each): JunitCase => (each.status === 'passed' ? { ...each, status: 'skipped', message } : each),
    ),
    { name: 'the test runs to its end', status: 'failed', message, details: '' },
  ];
}

/** A JUnit report with one test case per check, and one for each reason of a WARN. */
export function testJunit(
  { summary: search, verdict, saved, knownFailures, advice, operations }: ExplainedTest,
  request: TestRequest,
): string {
  const cases = search.findings.map((finding) => testCase(finding, findSaved(saved, finding), advice));
  const warnings = verdictFields(verdict, knownFailures).knownFailures.map(
    (each): JunitCase =>
      verdict !== 'WARN' || failsBuild(verdict, request)
        ? {
            name: each.code,
            status: 'failed',
            message: each.text,
            details: detailsOf(each, verdict).join('\n'),
          }
        : { name: each.code, status: 'skipped', message: each.text },
  );
  if (operations?.results.every(({ runs, failure }) => runs > 0 && failure === null))
    cases.push({ name: SURVIVES_RESTARTS, status: 'passed' });
  const isIncomplete = Boolean(search.unfinishedPart ?? search.missedSelection);
  if (search.areFaultsTooShort || isIncomplete)
    cases.push({
      name: isIncomplete ? 'the timeline runs to its end' : 'a fault of the master is detected',
      status: 'failed',
      message: inconclusiveText(search),
      details: '',
    });
  const all = [...cases, ...warnings];
  return junitXml(
    'sentinelsim test',
    request.target,
    search.interrupted ? asInterrupted(all, search.runs) : all,
  );
}

/** One `::error` line for GitHub Actions per failed check, or one `::warning` for each reason of a WARN. */
export function testAnnotations(test: ExplainedTest): string[] {
  const { verdict: overall, knownFailures } = test;
  const decisive = verdictFields(overall, knownFailures).knownFailures;
  const known = decisive.map(({ code, text, at }, index) =>
    formatGitHubAnnotation(
      overall === 'WARN' ? 'warning' : 'error',
      { ...(at && { file: at.file, line: at.line }), title: `sentinelsim test: ${code}` },
      [text, ...detailsOf(decisive[index]!, overall)].join('\n'),
    ),
  );
  if (overall === 'WARN' || decisive.some(({ isUnreadFile }) => !isUnreadFile)) return known;
  return [...checkAnnotations(test), ...known];
}

function checkAnnotations({ summary: search, verdict: overall, saved, advice }: ExplainedTest): string[] {
  if (overall === 'INCONCLUSIVE')
    return [
      formatGitHubAnnotation('error', { title: 'sentinelsim test: inconclusive' }, inconclusiveText(search)),
    ];
  return search.findings
    .filter(({ verdict }) => verdict === 'falsified')
    .map((finding) => {
      const counterexample = findSaved(saved, finding);
      const file = counterexample?.file ?? null;
      const location = file === null ? {} : { file, line: 1 };
      const replay = counterexample === undefined ? '' : `\nReplay: ${commandText(counterexample)}`;
      const title = `sentinelsim test: ${finding.check.name}`;
      return formatGitHubAnnotation(
        'error',
        { ...location, title },
        [failureMessage(finding) + replay, ...adviceTexts(advice)].join('\n'),
      );
    });
}
