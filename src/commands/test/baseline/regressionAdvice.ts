/** The cause and the fix of what has become worse in the changed deployment itself. */

import { resolve } from 'node:path';
import type { CauseAndFix } from '../../../cli/causeAndFix.ts';
import { linesText, placeText } from '../../../cli/positionText.ts';
import { causeAndFixOfFailure, causeAndFixOfTest } from '../../../cli/testAdvice.ts';
import { diagnoseCause } from '../../../diagnosis/cause.ts';
import { causeText } from '../../../diagnosis/causeText.ts';
import { defectsFixText, defectsText } from '../../../diagnosis/defects/defect.ts';
import { harmOfMissed } from '../../../diagnosis/harms.ts';
import { failedChecksOf } from '../../../diagnosis/repair/trials.ts';
import { type ReplayedRun, replay } from '../../../diagnosis/replay.ts';
import { type NodeSetting, withNodeSettings } from '../../../domain/deployment/config/nodeSettings.ts';
import { PairedComparison } from '../../../domain/metrics/pairedComparison.ts';
import type { PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import type { PropertyVerdict } from '../../../domain/verdict/propertyVerdict.ts';
import { notSimulated } from '../../../explain/fixText.ts';
import { evaluateProperties } from '../../../library/properties/evaluateProperties.ts';
import { defectOf } from '../../../lint/runRules.ts';
import { mainPartOf, partText } from '../../../simulation/conditions/breakdown.ts';
import { mostGrownPartOf } from '../../../simulation/conditions/compareParts.ts';
import { interruptibly } from '../../../util/interruptibly.ts';
import type { Position } from '../../../util/parsing/diagnostic.ts';
import { formatDowntime, joinSentences, withoutFullStop } from '../../../util/text/format.ts';
import { unprovenFindingsOf } from '../../../verdict/check/findings.ts';
import { filesOf } from '../../../verdict/filesOf.ts';
import { figureOfCheck } from '../../../verdict/search/checkAdvice.ts';
import { verdictOfCheck } from '../../../verdict/search/recordedSearch.ts';
import type { SearchFinding } from '../../../verdict/search/search.ts';
import type { JudgedTest } from '../../../verdict/testDeployment.ts';
import type { ExplainedTest } from '../explainTest.ts';
import { type ChangedLines, changedText } from './changedLines.ts';
import { exceeds } from './compareTests.ts';
import type { BaselineDifference } from './differences.ts';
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

function editText(edit: ChangedLines, changedLines: readonly ChangedLines[]): string {
  const source = changedLines.find(({ isOnlySource }) => isOnlySource);
  if (source === undefined || source === edit) return `The edit of ${changedText(edit)}`;
  return `The edit at ${linesText(source.at)}, which changes ${edit.text}`;
}

function adviceByUndoing(
  finding: SearchFinding,
  { changedLines, after }: RegressionSides,
): CauseAndFix | undefined {
  const edits = changedLines.filter(({ undo }) => undo?.length).slice(0, MAX_UNDONE_EDITS);
  const edit = edits.find(({ undo }) => isCuredBy(undo!, finding, after));
  return (
    edit && {
      cause: editText(edit, changedLines),
      fixes: [{ text: 'Take that edit back. Tried: the same fault does less harm without it.' }],
    }
  );
}

const isSamePlace = (a: Position, b: Position): boolean =>
  a.line === b.line && resolve(a.file) === resolve(b.file);

function onlyChangeOf({ changedLines }: RegressionSides): CauseAndFix {
  const only = changedLines.find(({ isOnlySource }) => isOnlySource || changedLines.length === 1);
  return only === undefined ? {} : { cause: `The only change: ${changedText(only)}` };
}

/** Compares the downtime of run `index` with that of the baseline under the same fault. */
function grownPartText(
  run: ReplayedRun,
  index: number,
  { before, after }: RegressionSides,
): string | undefined {
  const old = repeaterOf({ ...before.plan, evaluateProperties }, after.plan, index)?.(0).run;
  const breakdown = run.breakdown();
  if (!old || !breakdown || breakdown.isOpen) return undefined;
  const grown = mostGrownPartOf(replay(old.prepared, old.seed).breakdown()?.parts ?? [], breakdown.parts);
  if (grown === undefined) return undefined;
  const former = grown.beforeMs === 0 ? 'never' : formatDowntime(grown.beforeMs);
  const time = `${formatDowntime(grown.part.ms)} (baseline: ${former})`;
  if (grown.part === mainPartOf(breakdown)) return `That takes ${time}`;
  return `For ${time}, ${partText(grown.part)}`;
}

/** The edit that is to blame, and the Cause of the run. A defect that the baseline has too is not the answer. */
function adviceOnCheck(finding: SearchFinding, sides: RegressionSides): CauseAndFix {
  const undone = adviceByUndoing(finding, sides);
  const missed = figureOfCheck(finding.check);
  if (missed === undefined || finding.counterexample === null) return undone ?? onlyChangeOf(sides);
  const { prepared, seed, index } = finding.counterexample;
  const run = replay(prepared, seed);
  const cause = diagnoseCause(run, { missed: [missed] });
  const lines = sides.changedLines.flatMap(({ at }) => at);
  const isEdited = cause.defects.some(({ at }) => at && lines.some((each) => isSamePlace(each, at)));
  const own = { fixes: [{ text: defectsFixText(cause) }] };
  const advice: CauseAndFix = undone ?? (isEdited ? own : { ...own, ...onlyChangeOf(sides) });
  const grown = harmOfMissed(missed, run) === 'downtimeMs' ? grownPartText(run, index, sides) : undefined;
  return {
    ...advice,
    defect: advice.cause ?? (defectsText(cause) || undefined),
    cause: joinSentences([causeText(cause), grown, advice.cause]),
  };
}

/** The text of the difference states the defect, so the cause is the edit behind it. */
function adviceOfLint(
  { label, failure }: BaselineDifference,
  sides: RegressionSides,
): CauseAndFix | undefined {
  const context = filesOf(sides.base);
  const findings = context ? unprovenFindingsOf(context).filter(({ rule }) => rule.id === label) : [];
  const finding = findings.find(({ at }) => failure?.at && isSamePlace(at, failure.at)) ?? findings[0];
  if (!finding) return undefined;
  const edit = sides.changedLines.find(({ at }) => at.some((each) => isSamePlace(each, finding.at)));
  return {
    ...(edit ? { cause: editText(edit, sides.changedLines) } : onlyChangeOf(sides)),
    statedDefect: defectOf(finding) + placeText(finding.at),
    fixes: [{ text: notSimulated(withoutFullStop(finding.fixWithoutRemark)) }],
  };
}

interface RegressionSides {
  readonly base: PreparedRun;
  readonly before: JudgedTest;
  readonly after: JudgedTest;
  readonly changedLines: readonly ChangedLines[];
}

/** `explain` is that stage of `test`. Its advice is left out if it may be about a failure that the baseline has too. */
export async function regressionAdviceOf(
  difference: BaselineDifference,
  sides: RegressionSides,
  explain: () => Promise<ExplainedTest>,
): Promise<CauseAndFix> {
  const { status, label, finding, failure } = difference;
  if (status === 'new-warning') return failure ? causeAndFixOfFailure(failure) : {};
  if (status === 'newly-fails' && (finding || failure) && failedChecksOf(sides.before).length === 0) {
    const { advice, knownFailures } = await explain();
    const known = knownFailures.find(({ code, cause }) => cause && code === label);
    if (known) return causeAndFixOfFailure({ ...known, replay: undefined });
    // The advice of `test` is about its failed checks, and not about a warning that is required.
    if (finding && (advice?.repairs.length || advice?.suspect)) return causeAndFixOfTest(advice);
  }
  if (finding) return interruptibly(() => adviceOnCheck(finding, sides));
  return (
    adviceOfLint(difference, sides) ?? {
      ...(failure && causeAndFixOfFailure(failure)),
      ...onlyChangeOf(sides),
    }
  );
}
