/** Replays a run with the edit of the files that `check` gives for a defect. */

import { crashResultText } from '../../domain/runResult/nextCrashText.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { PermanentProblem } from '../explain/explanation.ts';
import {
  clearlyImproves,
  effectsOf,
  effectsText,
  FIGURE_NAMES,
  figuresOf,
  LOSS_FIGURES,
  sizeOf,
} from '../explain/figures.ts';
import { deploymentSource, Revision } from '../remedies/revision.ts';
import { filesOf } from '../verdict/filesOf.ts';
import type { Reload } from './fixes/fix.ts';
import { endDifferenceOf } from './fixes/runEnd.ts';
import { type Replay, replay } from './replay.ts';

/** Null if the run has no files. */
export function revisionOf(prepared: PreparedRun, reload: Reload): Revision | null {
  const context = filesOf(prepared);
  const source = {
    ...deploymentSource(prepared.path, prepared.reading ?? {}),
    prepare: () => reload([]),
    edits: 'memory',
  } as const;
  return context && new Revision(source, context, { loaded: () => prepared });
}

/** Null if the defect has no repair that can be applied. */
function withRepairedFiles(prepared: PreparedRun, { rule, at }: PermanentProblem, reload: Reload) {
  const base = revisionOf(prepared, reload);
  if (base === null) return null;
  const { context } = base;
  const findings = base.findings().filter((each) => each.rule.id === rule);
  const finding =
    findings.find((each) => each.at.file === at.file && each.at.line === at.line) ?? findings[0];
  const all = finding?.repairs ?? [];
  // Beside another repair, more nodes are only an alternative.
  const edits = all.filter(
    ({ plan }) => plan(context)?.steps?.includes('new-nodes') !== true && plan(context) !== null,
  );
  const revision = (edits.length > 0 ? edits : all).reduce((each, repair) => each.with(repair) ?? each, base);
  return revision === base ? null : revision.prepared();
}

/** Adds the effect of the fix, or that it was not simulated, as a sentence of its own. */
export function withReplayedFix<Problem extends PermanentProblem>(
  problem: Problem,
  original: Replay,
  reload: Reload,
): Problem {
  const prepared = withRepairedFiles(original.prepared, problem, reload);
  const withNote = (note: string) => ({ ...problem, fix: `${problem.fix.replace(/\.$/, '')}. ${note}.` });
  if (prepared === null) return withNote('Not simulated');
  const fixed = replay(prepared, original.document.seed);
  const [before, after] = [figuresOf(original), figuresOf(fixed)];
  const hasFailed =
    before.downtimeMs?.isOpen ||
    [...LOSS_FIGURES, 'failedSteps' as const].some((name) => sizeOf(before[name]) > 0);
  const helps = FIGURE_NAMES.some((name) => name !== 'fullResyncs' && clearlyImproves(name, before, after));
  const end = helps ? endDifferenceOf(original, fixed) : 'worse';
  if (end !== 'worse') {
    const limit = end === 'weaker' ? `. But ${crashResultText(fixed.nextCrash()!)}` : '';
    return {
      ...withNote(`Replayed: ${effectsText(effectsOf(before, after))}${limit}`),
      isFixConfirmed: true,
    };
  }
  // The defect may have shown in another run, such as a restart of a pod.
  return withNote(hasFailed ? 'In a replay, this alone is not enough' : 'This run does not show its effect');
}
