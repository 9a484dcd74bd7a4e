/**
 * The input of the lab, the browser page that animates a run: the run, the text that introduces it, and the
 * initial view. Serialized into share links.
 */

import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import type { ExplainableRun } from '../input/runResults/explainableRun.ts';
import type { ClusterLayout } from './layout/clusterLayout.ts';
import type { Exercise } from './layout/exercise.ts';
import type { LessonCondition, LessonStep } from './lessonSteps.ts';
import type { RichText } from './richText.ts';
import type { ScenarioChange } from './scenarioChanges.ts';
import type { VisibleParts } from './visibleParts.ts';

export interface QuizOption {
  readonly text: RichText;
  /** The right answer in the lesson's own run. */
  readonly isTrue: boolean;
  /** It is right in every run of which all these are true. */
  readonly when?: readonly LessonCondition[];
  /** The explanation in such a run. */
  readonly answer?: RichText;
}

/** A multiple-choice question that the user answers before watching the run. */
export interface Prediction {
  readonly choices: readonly QuizOption[];
  /** Explanation shown after the user has chosen. It applies only while a choice with `isTrue` is right. */
  readonly answer: RichText;
}

/** The index of the chosen answer, or `skipped`. */
export type QuizChoice = number | 'skipped';

interface LabInputBase {
  readonly title: string;
  /** Of a lesson: the name of its folder, under which a browser keeps the progress. */
  readonly course?: string | undefined;
  /** Of a lesson in a course. Default: that of the previous lesson. */
  readonly chapter?: string;
  /** Lessons with an order come first in a course. */
  readonly order?: number;
  /** Introductory text. A placeholder such as `{down-after}` becomes a button that changes that parameter. */
  readonly ask: RichText;
  /** Set for a lesson, even if it has none. */
  readonly steps?: readonly LessonStep[];
  readonly stepIndex?: number;
  /** What a lesson without steps shows. */
  readonly parts?: VisibleParts;
  /** The reader has left the steps, to see the whole run. */
  readonly isExploring?: boolean;
  /** A sandbox, whose run grows while it plays. */
  readonly isLive?: boolean;
  /** Set in a link whose sender had paused the sandbox. */
  readonly isPaused?: boolean;
  /** Set in a link whose sender was looking at the run without the changes. */
  readonly showsOriginal?: boolean;
  readonly prediction: Prediction | null;
  /** Set in a link that was copied after the question was answered. */
  readonly quizChoice?: QuizChoice | null;
  /** The mark that the answer got when it was given. */
  readonly wasAnswerRight?: boolean | undefined;
  readonly seed: number;
  /**
   * Initial timeline range, in ms after time zero. Null shows the first failover, or the whole run if there
   * is none.
   */
  readonly view: readonly [number, number] | null;
  /**
   * Initial playback position, in ms after time zero. Null starts just before the first failover or fault.
   */
  readonly at: number | null;
  readonly changes: readonly ScenarioChange[];
}

/** A scenario that the page simulates. */
export interface SimulatedInput extends LabInputBase {
  /** Set in a page or link that was made with `--with-secrets`, which then says so. */
  readonly withSecrets?: true;
  readonly prepared: PreparedRun;
}

/** A run recorded elsewhere, held in `told`. It cannot be simulated again or changed. */
export interface RecordedInput extends LabInputBase {
  readonly prepared: null;
  readonly told: ExplainableRun;
}

export type LabInput = SimulatedInput | RecordedInput;

/** A layout for the editor. */
export interface LayoutInput extends Pick<LabInputBase, 'title' | 'ask' | 'course' | 'chapter' | 'order'> {
  readonly layout: ClusterLayout;
  readonly exercise: Exercise | null;
}

export type PageInput = LabInput | LayoutInput;

/** An entry in the page's list of lessons or runs. `file` is the script that holds the input. */
export interface InputListEntry {
  readonly title: string;
  readonly course?: string | undefined;
  readonly chapter?: string | undefined;
  readonly file: string;
}

/** Whether the page's list holds lessons or runs. */
export type InputListKind = 'Lesson' | 'Run';

export const isLesson = (input: PageInput): boolean => 'layout' in input || input.steps !== undefined;
