/** The steps of a lesson, and their times in a run. */
import type { RunEvent } from '../../domain/runResult/runDocument.ts';
import type { RichText } from './richText.ts';
import type { VisibleParts } from './visibleParts.ts';

export interface LessonStep {
  /** Null for the step that shows the lesson's introduction and question. */
  readonly text: RichText | null;
  /** An event, or a time in ms after time zero. Null keeps the time of the previous step. */
  readonly at: { readonly event: string; readonly node: string | null } | number | null;
  readonly parts?: VisibleParts;
}

interface TimedStep extends LessonStep {
  readonly t: number;
  /** The node on which the step's event occurs. */
  readonly node?: string | undefined;
  /** The run has no such event or time after the previous step, whose time is used instead. */
  readonly isMissing: boolean;
}

export interface SteppedRun {
  readonly events: readonly RunEvent[];
  readonly durationMs: number;
}

/** Each step takes the first unused event of its kind from the previous step on. */
export function timeSteps(steps: readonly LessonStep[], { events, durationMs }: SteppedRun): TimedStep[] {
  const used = new Set<RunEvent | undefined>();
  let t = Number.NEGATIVE_INFINITY;
  return steps.map((step) => {
    const { at } = step;
    const found =
      at === null || typeof at === 'number'
        ? undefined
        : events.find(
            (each) =>
              each.t >= t &&
              each.event === at.event &&
              (at.node ?? each.node) === each.node &&
              !used.has(each),
          );
    used.add(found);
    const next = typeof at === 'number' && at >= t && at <= durationMs ? at : found?.t;
    t = next ?? t;
    return { ...step, t, node: found?.node, isMissing: at !== null && next === undefined };
  });
}
