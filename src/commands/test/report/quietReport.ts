/** The report of `sentinelsim test --quiet`, which has only the failures. */

import { acceptRow } from '../../../cli/acceptRow.ts';
import { causeAndFixLines } from '../../../cli/causeAndFix.ts';
import { headlineOf, noteLines } from '../../../cli/screen.ts';
import { causeRowOf, fixRowsOf, knownAdviceLines } from '../../../cli/testAdvice.ts';
import { idsToAllow } from '../../../domain/verdict/acceptance.ts';
import { verdictFields } from '../../../domain/verdict/verdict.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import type { ExplainedTest } from '../explainTest.ts';
import { counterexampleLines } from './counterexampleBlock.ts';
import { hintLines } from './hints.ts';
import { earlyKnownAdviceLines, inconclusiveSentences, type TestReport } from './reportLayout.ts';

export function quietReport(test: ExplainedTest, paint: Paint): TestReport {
  const { plan, summary, verdict, saved, knownFailures, operations, diagnosis, advice } = test;
  const result = verdict === 'INCONCLUSIVE' ? inconclusiveSentences(summary) : '';
  const headline = headlineOf({ verdict, result, knownFailures }, paint);
  const hasHeadline =
    verdict === 'INCONCLUSIVE' || verdictFields(verdict, knownFailures).knownFailures.length > 0;
  const failed = saved.filter(({ finding }) => finding.verdict === 'falsified');
  const upToCause = [
    ...(hasHeadline ? [...headline.lines, ...knownAdviceLines(test), ...noteLines(headline.rest)] : []),
    ...failed.flatMap((each) => counterexampleLines(each, plan, paint, diagnosis)),
    ...causeAndFixLines(causeRowOf(diagnosis)),
  ];
  return {
    start: () =>
      hasHeadline && operations?.failure ? [...headline.lines, ...earlyKnownAdviceLines(test)] : upToCause,
    rest: (startLines) => [
      ...upToCause.slice(startLines),
      ...causeAndFixLines(fixRowsOf(advice)),
      ...hintLines(failed, test),
      ...acceptRow(idsToAllow(verdict, knownFailures)),
    ],
  };
}
