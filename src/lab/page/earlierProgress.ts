/** Takes over the progress that releases up to 0.12.0 kept in one item, named after the first lesson of the course. */

import type { InputListEntry, LabInput, PageInput } from '../labInput.ts';
import type { ClusterLayout } from '../layout/clusterLayout.ts';
import { choiceTextOf } from '../lessonRun.ts';
import {
  courseKey,
  EDITOR_KEY,
  lessonKey,
  type PlaybackPosition,
  readItem,
  savePosition,
  updateWork,
  workOf,
} from './work.ts';

type EarlierLesson = PlaybackPosition &
  Partial<Pick<LabInput, 'seed' | 'changes' | 'quizChoice' | 'wasAnswerRight'>>;

interface EarlierProgress {
  readonly done: readonly string[];
  readonly place: {
    readonly title: string;
    readonly progress: EarlierLesson;
    readonly layouts: readonly (readonly [title: string, readonly ClusterLayout[]])[];
  } | null;
}

function takeOverLesson(lesson: LabInput, progress: EarlierLesson): void {
  const { seed = lesson.seed, changes = [], quizChoice, wasAnswerRight, ...position } = progress;
  const edits = seed === lesson.seed ? changes : [...changes, { kind: 'seed', seed } as const];
  const choice = choiceTextOf(lesson.prediction, quizChoice);
  updateWork(lessonKey(lesson), (own) => ({ edits, choice, wasAnswerRight, ...own }));
  savePosition(lessonKey(lesson), position);
}

/** Each lesson goes to the first course that has its title. The earlier item stays, for pages of its own release. */
export async function takeOverProgress(
  lessons: readonly InputListEntry[],
  load: (file: string) => Promise<PageInput>,
): Promise<void> {
  for (const { title: first } of lessons) {
    const { done, place = null } = readItem<EarlierProgress>(`sentinelsim course ${first}`) ?? {};
    if (!Array.isArray(done)) continue;
    const layoutsOf = new Map(place?.layouts);
    const built = layoutsOf.get('Build a cluster');
    if (built !== undefined) updateWork(EDITOR_KEY, (own) => ({ layouts: built, ...own }));
    const takenKey = `taken ${first}`;
    const { taken = [] } = workOf(takenKey);
    for (const entry of lessons.filter(({ title }) => !taken.includes(title))) {
      const layouts = layoutsOf.get(entry.title);
      if (done.includes(entry.title)) updateWork(lessonKey(entry), () => ({ isDone: true }));
      if (layouts !== undefined) updateWork(lessonKey(entry), (own) => ({ layouts, ...own }));
      if (place?.title !== entry.title) continue;
      updateWork(courseKey(entry.course), (own) => ({ place: entry.title, ...own }));
      const lesson = await load(entry.file);
      if (!('layout' in lesson)) takeOverLesson(lesson, place.progress);
    }
    updateWork(takenKey, () => ({ taken: [...new Set([...taken, ...lessons.map(({ title }) => title)])] }));
  }
}
