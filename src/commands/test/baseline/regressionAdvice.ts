/** The cause and the fix of what has become worse in the changed deployment itself. */

import { evaluateProperties } from '../../../../properties/runner/evaluateProperties.ts';
import { unprovenFindingsOf } from '../../../analysis/check/findings.ts';
import { failedChecksOf } from '../../../analysis/repair/trials.ts';
import { verdictOfCheck } from '../../../analysis/search/recordedSearch.ts';
import type { SearchFinding } from '../../../analysis/search/search.ts';
import type { JudgedTest } from '../../../analysis/verdict/testDeployment.ts';
import { adviceRows, knownAdviceRows, placeText } from '../../../cli/adviceText.ts';
import { type NodeSetting, withNodeSettings } from '../../../domain/deployment/config/nodeSettings.ts';
import { PairedComparison } from '../../../domain/metrics/pairedComparison.ts';
import type { PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import type { PropertyVerdict } from '../../../domain/verdict/propertyVerdict.ts';
import { defectOf, fixWithoutRemark } from '../../../input/lint/runRules.ts';
import { interruptibly } from '../../../util/interruptibly.ts';
import { capitalizeWord } from '../../../util/text/format.ts';
import type { ExplainedTest } from '../explainTest.ts';
import { type ChangedLines, changedText, filesOf } from './changedLines.ts';
import { exceeds } from './compareTests.ts';
import type { AdviceRow, Difference } from './differences.ts';
import { repeaterOf } from './repeatRun.ts';

const MAX_REPEATS = 10;
/** Each costs `MAX_REPEATS` runs at most. */
const MAX_UNDONE_EDITS = 8;

/** Repeats the fault with and without one edit. */
function isCuredBy(
  undo: readonly NodeSetting[],
  { check, counterexample }: SearchFinding,
  { plan }: JudgedTest,
): boolean {
  if (!('base' in plan.space) || counterexample === null) return false;
  const { base } = plan.space;
  const { deployment } = base.scenario;
  const undone = {
    ...deployment,
    redis: deployment.redis.map((node) => withNodeSettings(node, undo)),
    sentinels: deployment.sentinels.map((node) => withNodeSettings(node, undo)),
  };
  const repeaters = [
    { ...plan.space, base: { ...base, scenario: { ...base.scenario, deployment: undone } } },
    plan.space,
  ].map((space) => repeaterOf({ ...plan, space, evaluateProperties }, plan, counterexample.index));
  const comparison = new PairedComparison();
  for (let count = 0; count < MAX_REPEATS && comparison.result !== 'worse'; count++) {
    const verdicts = repeaters.flatMap(
      (repeat) => (repeat && verdictOfCheck(plan, repeat(count).verdicts, check.name)) ?? [],
    );
    if (verdicts.length < 2) return false;
    const [without, now] = verdicts as [PropertyVerdict, PropertyVerdict];
    const isWorse = (one: PropertyVerdict, other: PropertyVerdict): number =>
      Number(other.violation === null && (one.violation !== null || exceeds(check, other, one)));
    comparison.add(isWorse(without, now), isWorse(now, without));
  }
  return comparison.result === 'worse';
}

function adviceByUndoing(
  { finding }: Difference,
  changedLines: readonly ChangedLines[],
  test: JudgedTest,
): AdviceRow[] {
  const edits = changedLines.filter(({ undo }) => undo?.length).slice(0, MAX_UNDONE_EDITS);
  const cause = finding && edits.find(({ undo }) => isCuredBy(undo!, finding, test));
  if (cause)
    return [
      ['Cause', `The edit of ${changedText(cause)}.`],
      ['Fix', 'Take that edit back. Tried: the same fault does less harm without it.'],
    ];
  return changedLines.length === 1 ? [['Cause', `The only change: ${changedText(changedLines[0]!)}.`]] : [];
}

function adviceOfLint({ label }: Difference, base: PreparedRun): AdviceRow[] {
  const context = filesOf(base);
  const finding = context && unprovenFindingsOf(context).find(({ rule }) => rule.id === label);
  return finding
    ? [
        ['Cause', `${capitalizeWord(defectOf(finding))}${placeText(finding.at)}.`],
        ['Fix', `${fixWithoutRemark(finding)} (Not tried.)`],
      ]
    : [];
}

interface Sides {
  readonly base: PreparedRun;
  readonly before: JudgedTest;
  readonly after: JudgedTest;
  readonly changedLines: readonly ChangedLines[];
}

/** `explain` is that stage of `test`. Its advice is left out if it may be about a failure that the baseline has too. */
export async function regressionAdviceOf(
  difference: Difference,
  { base, before, after, changedLines }: Sides,
  explain: () => Promise<ExplainedTest>,
): Promise<readonly AdviceRow[]> {
  if (difference.status === 'newly-fails' && failedChecksOf(before).length === 0) {
    const { advice, knownFailures } = await explain();
    if (advice?.repairs.length || advice?.suspect) return adviceRows(advice);
    const known = knownFailures.find(({ code, cause }) => cause && code === difference.label);
    if (known) return knownAdviceRows({ ...known, replay: undefined });
  }
  const ofLint = adviceOfLint(difference, base);
  return ofLint.length > 0 ? ofLint : interruptibly(() => adviceByUndoing(difference, changedLines, after));
}
