/** The steps of a lesson, and their times in a run. */

import { clamp } from 'es-toolkit';
import type { RunEvent } from '../domain/runResult/runDocument.ts';
import type { Expectation } from '../domain/scenario/scenario.ts';
import type { MessageTopic } from '../explain/trace/messageLabels.ts';
import type { RichText } from './richText.ts';
import type { VisibleParts } from './visibleParts.ts';

/** A threshold on a run, such as `no full resync`. */
export interface LessonCondition {
  readonly text: string;
  readonly expectation: Expectation;
  /** Written with a leading `not`. */
  readonly isNegated: boolean;
}

/** `held` has the texts of the conditions that are true of the run. */
export const allHold = (
  conditions: readonly LessonCondition[] | undefined,
  held: readonly string[],
): boolean => conditions?.every(({ text }) => held.includes(text)) ?? true;

/** An entry of `arrows`, such as `vote from {node}`. */
export interface MessageSelector {
  readonly topic: MessageTopic;
  readonly from?: readonly string[];
  readonly to?: readonly string[];
  /** Taken from a word of the step's text. */
  readonly isImplied?: boolean;
}

export interface LessonStep {
  /** Null for the step that shows the lesson's introduction and question. */
  readonly text: RichText | null;
  /** An event, or a time in ms after time zero. Null keeps the time of the previous step. */
  readonly at:
    | { readonly event: string; readonly node: string | null; readonly offsetMs?: number }
    | number
    | null;
  readonly parts?: VisibleParts;
  /** The messages that the step plays. */
  readonly arrows?: readonly MessageSelector[];
  /** The step is shown only in a run of which all these are true. */
  readonly when?: readonly LessonCondition[];
  /** What the reader should make true with an edit. */
  readonly goal?: readonly LessonCondition[];
}

export interface TimedStep extends LessonStep {
  /** Among all steps of the lesson. */
  readonly index: number;
  readonly t: number;
  /** The node on which the step's event occurs. */
  readonly node?: string | undefined;
}

export interface SteppedRun {
  readonly events: readonly RunEvent[];
  readonly durationMs: number;
}

type EventTime = Extract<LessonStep['at'], object>;

const isEventTime = (at: LessonStep['at']): at is EventTime => typeof at === 'object' && at !== null;

/**
 * The steps that apply to a run: their conditions hold, and the run has their event or time from the previous step on.
 * Once a step is at an event, only a step `after` it can refer to the same event. An edit may bring an event forward,
 * so unless `keepsTimes`, a step at a time gives way to the next event of the lesson.
 */
export function timeSteps(
  steps: readonly LessonStep[],
  { events, durationMs }: SteppedRun,
  held: readonly string[] = [],
  keepsTimes = false,
): TimedStep[] {
  const used = new Set<RunEvent>();
  const eventFrom = (from: number, { event, node, offsetMs = 0 }: EventTime): RunEvent | undefined =>
    events.find(
      (each) =>
        each.t >= from &&
        each.event === event &&
        (node ?? each.node) === each.node &&
        (offsetMs > 0 || !used.has(each)),
    );
  let t = Number.NEGATIVE_INFINITY;
  const beforeNextEvent = (ms: number, later: readonly LessonStep[]): number => {
    const next = later.flatMap(({ at, when }) => (isEventTime(at) && allHold(when, held) ? at : []))[0];
    if (keepsTimes || next === undefined || eventFrom(ms, next) !== undefined) return ms;
    const early = eventFrom(Math.max(0, t), next);
    return early === undefined ? ms : (Math.max(0, t) + early.t) / 2;
  };
  return steps.flatMap((step, index): TimedStep | [] => {
    const { at } = step;
    if (!allHold(step.when, held)) return [];
    if (!isEventTime(at)) {
      if (at !== null && (at < t || at > durationMs)) return [];
      if (at !== null) t = beforeNextEvent(at, steps.slice(index + 1));
      return { ...step, index, t };
    }
    const found = eventFrom(t, at);
    if (found === undefined) return [];
    const { offsetMs = 0 } = at;
    if (offsetMs === 0) used.add(found);
    t = clamp(found.t + offsetMs, t, durationMs);
    return { ...step, index, t, node: found.node };
  });
}

/** A step with neither a time nor messages of its own keeps the arrows of the step before it. */
export function withKeptArrows(steps: readonly TimedStep[], position: number): TimedStep {
  const source = steps
    .slice(0, position + 1)
    .findLast(({ at, arrows }) => at !== null || arrows !== undefined);
  return { ...steps[position]!, arrows: source?.arrows ?? [], node: source?.node };
}
