/** What the page opens with: a run, what is asked of it, and where to look. */

import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { ExplainableRun } from '../../input/recordings/dialects.ts';
import type { Change } from './changes.ts';

/** What the reader may expect, before the run answers. */
export interface Prediction {
  readonly choices: readonly { readonly text: string; readonly isTrue: boolean }[];
  /** Said once one is chosen; of the run as it was. */
  readonly answer: string;
}

interface Framing {
  readonly title: string;
  /** Paragraphs; `{down-after}` stands for a value that can be changed there. */
  readonly ask: string;
  readonly prediction: Prediction | null;
  readonly seed: number;
  /** The span that is shown first, in ms after time zero; null: the first failover, or the whole run. */
  readonly view: readonly [number, number] | null;
  /** Where the reader is put, in ms after time zero; null: just before what is told begins. */
  readonly at: number | null;
  readonly changes: readonly Change[];
}

/** A run that the page plays. */
export interface PlayedExhibit extends Framing {
  readonly prepared: PreparedRun;
}

/** A run that happened elsewhere: nobody can play it again, or change it. */
export interface ToldExhibit extends Framing {
  readonly prepared: null;
  readonly told: ExplainableRun;
}

export type LabInput = PlayedExhibit | ToldExhibit;

/** An exhibit in the page's list, and the file that has it. */
export interface Listed {
  readonly title: string;
  readonly file: string;
}

/** What the page's list is of. */
export type ListedKind = 'Lesson' | 'Run';
