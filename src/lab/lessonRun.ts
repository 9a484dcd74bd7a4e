/** What a lesson says about one run: its accepted answer, its steps and its figures. */

import { countResyncs } from '../domain/metrics/resyncs.ts';
import { failoverTimeMs, lostWritesOf, promotionsOf } from '../domain/metrics/runMetrics.ts';
import { writeDowntimeOf } from '../domain/metrics/writeOutage.ts';
import type { RunDocument } from '../domain/runResult/runDocument.ts';
import { formatRoughTime, pluralize } from '../util/text/format.ts';
import type { LabInput, Prediction, QuizChoice } from './labInput.ts';
import { allHold, type LessonCondition } from './lessonSteps.ts';
import { PLACEHOLDER, plainTextOf } from './richText.ts';

export function conditionsOf({ prediction, steps = [] }: LabInput): LessonCondition[] {
  return [
    ...(prediction?.choices ?? []).flatMap(({ when = [] }) => when),
    ...steps.flatMap(({ when = [], goal = [] }) => [...when, ...goal]),
  ];
}

/** True if the author has said which answer is right in an edited run. */
export const hasConditionalAnswer = ({ choices }: Prediction): boolean =>
  choices.some(({ when }) => when !== undefined);

/** The indexes of the right choices. A mark without a condition holds only for the lesson's own run. */
export function acceptedChoices(
  { choices }: Prediction,
  held: readonly string[],
  isOriginal: boolean,
): number[] {
  return choices.flatMap(({ when, isTrue }, index) =>
    (when === undefined ? isTrue && isOriginal : allHold(when, held)) ? index : [],
  );
}

/** An answer as the page stores it: by its text, so that it outlasts a change of the other choices. */
export function choiceTextOf(prediction: Prediction | null, choice: QuizChoice | null = null): string | null {
  return choice === 'skipped' ? null : plainTextOf(prediction?.choices[choice ?? -1]?.text ?? '');
}

/** The event or time of the step whose text is shown. */
export interface Moment {
  readonly t?: number;
  readonly node?: string | undefined;
}

/** The placeholders that quote a run. Undefined if the run has no such figure. */
export const FIGURES = {
  downtime(run) {
    const downtime = writeDowntimeOf(run);
    return downtime === null ? undefined : `${downtime.isOpen ? 'over ' : ''}${formatRoughTime(downtime.ms)}`;
  },
  'lost-writes'({ clients }) {
    const count = lostWritesOf(clients);
    return count === null ? undefined : pluralize(count, 'write');
  },
  'full-resyncs': (run) => pluralize(countResyncs(run).full, 'full resync'),
  'failover-time': (run) => promotionsOf(run).map((each) => formatRoughTime(failoverTimeMs(each, run)))[0],
  leader: (run) => promotionsOf(run)[0]?.leader,
  'new-master': (run) => promotionsOf(run)[0]?.to ?? undefined,
  node: (_, { node }) => node,
  time: (_, { t }) => (t === undefined ? undefined : formatRoughTime(t)),
} satisfies Record<string, (run: RunDocument, moment: Moment) => string | undefined>;

export const isFigureName = (name: string): name is keyof typeof FIGURES => Object.hasOwn(FIGURES, name);

export const NO_VALUE = '(none in this run)';

/** Leaves the placeholders of settings in place. */
export function withFigures(text: string, run: RunDocument, moment: Moment = {}): string {
  return text.replaceAll(PLACEHOLDER, (placeholder, name: string) =>
    isFigureName(name) ? (FIGURES[name](run, moment) ?? NO_VALUE) : placeholder,
  );
}
