/** The first paragraph of a run report: PASS or FAIL, what happened, and what qualifies that result. */

import type { NoFailover } from '../../../analysis/explain/explanation.ts';
import { failoverTimeMs, promotionsOf } from '../../../domain/metrics/runMetrics.ts';
import type { RunDocument } from '../../../domain/runResult/runDocument.ts';
import type { MasterVerdict } from '../../../simulation/run/failoverTestVerdicts.ts';
import { capitalize, formatDowntime, pluralize } from '../../../util/text/format.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import { clampLines, VERDICT_WIDTH, verdictLines } from '../screen.ts';
import { everydayCautions, everydayFailureText } from './everydayFaultTexts.ts';
import { costTexts } from './keyFigures.ts';
import { fixText, hasFailed, type Outcome, pinnedApplicationTexts, testOutcomeOf } from './masterOutcome.ts';
import { proxyTexts } from './proxyOutcome.ts';
import type { ReportContext } from './reportContext.ts';
import { hangingLines, moreLineFor, RANK, type Section } from './screenLayout.ts';
import { cautionsOf } from './warnings.ts';

const MAX_HEADLINE_LINES = 5;

/** The failed expectations and test steps. A step that had nothing to check does not count as failed. */
export function failedChecksOf(
  document: RunDocument,
  tests: readonly MasterVerdict[],
): { readonly text: string; readonly observed: string }[] {
  return [
    ...document.expectations
      .filter(({ held }) => !held)
      .map(({ expect, observed }) => ({ text: expect, observed })),
    ...tests.flatMap(({ name, steps }) =>
      steps
        .filter(({ verdict }) => verdict === false)
        .map(({ text, detail }) => ({
          text: tests.length > 1 ? `${name}: ${text}` : text,
          observed: detail,
        })),
    ),
  ];
}

/** The verdict, followed by its details. Unless `isVerbose` is set, a very long verdict is shortened. */
export function verdictSection(
  headline: readonly string[],
  details: readonly string[],
  isVerbose: boolean,
): Section {
  return {
    entries: [
      {
        lines: isVerbose ? headline : clampLines(headline, MAX_HEADLINE_LINES, VERDICT_WIDTH),
        rank: RANK.always,
      },
      ...details.map((text, index) => ({
        lines: hangingLines(' '.repeat(VERDICT_WIDTH), text),
        rank: index < 2 ? RANK.failure : RANK.high,
      })),
    ],
    moreLine: moreLineFor('detail', VERDICT_WIDTH),
  };
}

export function runVerdictSection(
  document: RunDocument,
  { tests, noFailover, deployment, everydayFaults = [] }: ReportContext,
  paint: Paint,
  isVerbose: boolean,
  libraryNotes: readonly string[] = [],
): Section {
  const outcome = outcomeOf(document, tests, noFailover);
  const hasChecks = tests.length + document.expectations.length > 0;
  const podFailure = everydayFailureText(everydayFaults);
  const headline = hasChecks
    ? [
        ...expectationsText(document, tests),
        ...(podFailure === null ? [] : [capitalize(podFailure)]),
        outcome.text,
      ]
    : [outcome.text, ...costTexts(document)];
  const details = [
    ...outcome.details,
    ...everydayCautions(everydayFaults),
    ...libraryNotes,
    ...cautionsOf(deployment, tests),
    ...pinnedApplicationTexts(document, tests, deployment?.pinned ?? []),
    ...proxyTexts(document, tests, deployment?.proxies ?? []),
  ];
  const isPassed = hasChecks ? failedChecksOf(document, tests).length === 0 && podFailure === null : null;
  return verdictSection(verdictLines(isPassed, headline.join(' '), paint), details, isVerbose);
}

function expectationsText({ expectations }: RunDocument, tests: readonly MasterVerdict[]): string[] {
  const total = pluralize(expectations.length, 'expectation');
  const failed = expectations.filter(({ held }) => !held).length;
  if (failed > 0) return [`${failed} of ${total} failed.`];
  if (tests.length > 0) return [];
  return [`The run meets its ${expectations.length === 1 ? 'expectation' : total}.`];
}

function outcomeOf(
  document: RunDocument,
  tests: readonly MasterVerdict[],
  noFailover: readonly NoFailover[],
): Outcome {
  if (tests.length === 0) return scenarioOutcome(document, noFailover);
  if (tests.length === 1) return testOutcomeOf(document, tests[0]!, noFailover);
  const severity = (test: MasterVerdict) => Number(test.heir === null) + Number(hasFailed(test));
  const details = tests
    .toSorted((a, b) => severity(b) - severity(a))
    .map((test) => {
      const { text, details: fixes } = testOutcomeOf(document, test, noFailover);
      return [`${test.name}: ${text}`, ...fixes].join(' ');
    });
  const failed = tests.filter(hasFailed).length;
  const slowest = formatDowntime(Math.max(...tests.map(({ tookMs }) => tookMs ?? 0)));
  const text =
    failed > 0
      ? `${failed} of ${tests.length} masters failed the failover test.`
      : `${tests.length} of ${tests.length} masters passed the failover test. The slowest failover took ${slowest}.`;
  return { text, details };
}

/** The reason without the times of the outage, which the story and the verbose report have. */
function noFailoverText({ master, text, because }: NoFailover, showMaster: boolean): string {
  if (because === '' || text.startsWith(because)) return text;
  return `No failover${showMaster ? ` of ${master}` : ''}: ${because}.`;
}

function scenarioOutcome(document: RunDocument, noFailover: readonly NoFailover[]): Outcome {
  const promotions = promotionsOf(document);
  // Of several attempts for one master, the last one tells how the run ended.
  const reasons = [...new Map(noFailover.map((reason) => [reason.master, reason])).values()];
  const texts = reasons.flatMap((reason) => [
    noFailoverText(reason, reasons.length > 1),
    ...(reason.lasting ? [fixText(reason.lasting)] : []),
  ]);
  const [first] = promotions;
  if (first === undefined) return { text: texts[0] ?? 'No failover.', details: texts.slice(1) };
  const slowest = formatDowntime(Math.max(...promotions.map((each) => failoverTimeMs(each, document))));
  const text =
    promotions.length === 1
      ? `Failover in ${slowest}: ${first.to} replaced ${first.from}.`
      : `${promotions.length} failovers, the slowest in ${slowest}.`;
  return { text, details: texts };
}
