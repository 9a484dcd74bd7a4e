/** The untried advice that the events of failing runs suggest, for the checks that have no Fix. */

import { labelledText } from '../../../cli/screen.ts';
import type { FailureAdvice } from '../../../diagnosis/repair/adviseOnFailure.ts';
import { failedChecksOf } from '../../../diagnosis/repair/trials.ts';
import type { Finding as Cause } from '../../../explain/explanation.ts';
import { capitalizeAdvice } from '../../../util/text/format.ts';
import { adviceOn } from '../../../verdict/search/checkAdvice.ts';
import type { SavedCounterexample } from '../../../verdict/search/saveCounterexamples.ts';
import type { ExplainedTest } from '../explainTest.ts';
import { explainSaved, mainCauseOf } from './counterexampleBlock.ts';

type HintContext = Pick<ExplainedTest, 'plan' | 'diagnosis' | 'advice'>;

/** Only the search for a Fix shows whether a hint is needed. */
function needsHint({ finding }: SavedCounterexample, { diagnosis, advice }: HintContext): boolean {
  if (advice === undefined) return diagnosis === undefined;
  if (advice.result && !failedChecksOf(advice.result).includes(finding.check.name)) return false;
  return !(advice.suspect && advice.hasOtherCause);
}

/** Advice on the placement replaces that of the causes, which know only the events. */
function hintsOf(
  { finding: { check }, counterexample }: SavedCounterexample,
  causes: readonly Cause[],
  tried: FailureAdvice | undefined,
): string[] {
  const advice = adviceOn(check, counterexample.prepared.scenario);
  // Hints from the events would contradict a known cause.
  const hints = tried?.suspect ? [] : causes.flatMap(({ lasting, toChange }) => lasting?.fix ?? toChange);
  const fixes = [...new Set(hints.map(capitalizeAdvice))];
  return advice.length > 0 && check.name !== 'keeps-data' ? advice : [...fixes, ...advice];
}

/** A row for each hint of these runs. */
export function hintLines(runs: readonly SavedCounterexample[], context: HintContext): string[] {
  const hints = runs
    .filter((each) => needsHint(each, context))
    .flatMap((each) => hintsOf(each, explainSaved(each, context.plan).causes, context.advice));
  return [...new Set(hints)].flatMap((text) => labelledText('Hint', text));
}

/** At most one row, and none with the advice that the Fix or the Note states. */
export function briefHintLines(run: SavedCounterexample | undefined, context: HintContext): string[] {
  if (run === undefined || !needsHint(run, context)) return [];
  // A hint for any other cause of the run would not cure this failure.
  const main = mainCauseOf(explainSaved(run, context.plan).causes);
  const stated = adviceOn(run.finding.check, run.counterexample.prepared.scenario);
  const hint = hintsOf(run, main ? [main] : [], context.advice).find((text) => !stated.includes(text));
  return hint === undefined ? [] : labelledText('Hint', hint);
}
