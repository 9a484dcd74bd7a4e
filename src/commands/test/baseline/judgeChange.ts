/** Compares the tests of both versions, tries the rollout between them, and explains what is new. */

import type { Verdict } from '../../../domain/verdict/verdict.ts';
import { conditionsGovernedBy } from '../../../simulation/conditions/writeConditions.ts';
import { interruptibly } from '../../../util/interruptibly.ts';
import { lazy } from '../../../util/memoize.ts';
import { shellCommand } from '../../../util/text/shellCommand.ts';
import { filesOf } from '../../../verdict/filesOf.ts';
import {
  type SavedCounterexample,
  saveCounterexamples,
} from '../../../verdict/search/saveCounterexamples.ts';
import { unusedSettingText, worstPartsOf } from '../../../verdict/search/worstOutage.ts';
import type { JudgedTest } from '../../../verdict/testDeployment.ts';
import type { ExplainedTest } from '../explainTest.ts';
import { type Acceptance, acceptanceOf } from './acceptance.ts';
import { type ChangedLines, changedLinesOf, withSourceEdits } from './changedLines.ts';
import {
  type BaselineDifference,
  differencesOf,
  isNew,
  isRegression,
  verdictOfDifferences,
} from './differences.ts';
import type { Baseline, LoadedTarget } from './loadBaseline.ts';
import { regressionAdviceOf } from './regressionAdvice.ts';
import { checkRollout, type Rollout, UNNEEDED_ROLLOUT } from './rollout/checkRollout.ts';
import type { Version } from './rollout/versions.ts';
import { sourceEditsOf } from './sourceEdits.ts';
import { isUnchanged } from './unchanged.ts';

export interface ChangeUnderTest {
  readonly old: Version;
  readonly base: Version;
  /** Pairs each file that the target has read with that of the baseline. */
  readonly files: readonly (readonly [string, string])[];
  readonly isSame: boolean;
  /** They identify the change, for `--accept`. */
  readonly edits: readonly ChangedLines[];
  /** As the report names them. */
  readonly changedLines: readonly ChangedLines[];
}

export interface JudgedChange {
  readonly before: JudgedTest;
  readonly after: JudgedTest;
  readonly rollout: Rollout;
  readonly differences: readonly BaselineDifference[];
  /** A sentence for each edited setting whose effect the figures do not show. */
  readonly unusedSettings: readonly string[];
  readonly verdict: Verdict;
  readonly saved: readonly SavedCounterexample[];
  /** Null if there is nothing to accept. */
  readonly acceptance: Acceptance | null;
}

export function changeOf(target: LoadedTarget, baseline: Baseline): ChangeUnderTest {
  const { roots, formerPathOf } = baseline;
  const old = roots ? { ...baseline.old, root: roots[0] } : baseline.old;
  const base = roots ? { ...target.base, root: roots[1] } : target.base;
  const files = target.files.map((file) => [file, formerPathOf(file)] as const);
  const edits = changedLinesOf(old.scenario.deployment, base.scenario.deployment, files);
  const isSame = isUnchanged(old, base, edits, { files });
  if (isSame) return { old, base, files, isSame, edits: [], changedLines: [] };
  if (filesOf(base)?.draft.renderedBy === undefined)
    return { old, base, files, isSame, edits, changedLines: edits };
  const changedLines = withSourceEdits(edits, sourceEditsOf(files, baseline.files));
  return { old, base, files, isSame, edits, changedLines };
}

function unusedSettingTexts(
  { old, base, changedLines }: ChangeUnderTest,
  before: JudgedTest,
  after: JudgedTest,
): string[] {
  const words = changedLines.flatMap(({ undo = [] }) => undo.flatMap(({ name }) => name.split(' ', 2)));
  const names = [...new Set(words)].filter((word) => conditionsGovernedBy(word).length > 0);
  if (names.length === 0) return [];
  const outages = [
    { scenario: old.scenario, parts: worstPartsOf(before) },
    { scenario: base.scenario, parts: worstPartsOf(after) },
  ];
  return names.flatMap((name) => unusedSettingText(name, outages) ?? []);
}

/** `explain` is that stage of the target's test. Saves the runs of what is worse in `out`, unless that is null. */
export async function judgeChange(
  change: ChangeUnderTest,
  [before, after]: readonly [JudgedTest, JudgedTest],
  accepted: readonly string[],
  explain: () => Promise<ExplainedTest>,
  out: string | null,
): Promise<JudgedChange> {
  const { old, base, files, isSame, changedLines } = change;
  const options = { seed: after.plan.seed, failovers: before.operations?.failovers, changedLines, files };
  const rollout = isSame
    ? UNNEEDED_ROLLOUT
    : await interruptibly(() => checkRollout(old, base, options, out));
  const found = await interruptibly(() => differencesOf(before, after, rollout.differences));
  const acceptance = found.some(isNew) ? acceptanceOf(files, change.edits, accepted) : null;
  const findings = found.flatMap(({ finding }) => finding ?? []);
  const saved = out === null ? [] : saveCounterexamples(findings, after.plan, out);
  const differences = found.map((each): BaselineDifference => {
    const run = saved.find(({ finding }) => finding === each.finding);
    return {
      ...each,
      ...(run && { replay: shellCommand(run.explainArgs) }),
      ...(acceptance?.isAccepted && isNew(each) && { status: 'accepted' }),
    };
  });
  const explainOnce = lazy(explain);
  for (const [index, each] of differences.entries()) {
    if (!isNew(each) || each.advice?.cause) continue;
    const advice = await regressionAdviceOf(each, { ...change, before, after }, explainOnce);
    differences[index] = { ...each, advice };
  }
  const hasMoved = found.some((each) => isRegression(each) || ['better', 'fixed'].includes(each.status));
  return {
    before,
    after,
    rollout,
    differences,
    unusedSettings: hasMoved ? [] : unusedSettingTexts(change, before, after),
    saved,
    acceptance,
    verdict: verdictOfDifferences(differences, before, after),
  };
}
