/** The built-in course, and the terms that it introduces in bold. */
import { lessonFilesIn, loadCourse } from '../../src/lab/course.ts';
import { loadLesson } from '../../src/lab/lesson.ts';
import { plainTextOf } from '../../src/lab/richText.ts';
import { prepare } from '../../src/load/prepare.ts';

export const course = loadCourse(lessonFilesIn('examples/lessons'), (file) => loadLesson(file, prepare));

/** In the order of reading. */
export function textOf({ ask, prediction, steps, exercise }) {
  if (exercise) return [ask, exercise.solution];
  const question = [
    ask,
    prediction.choices.map(({ text }) => [text, ' ']),
    prediction.answer,
    prediction.choices.map(({ answer = '' }) => answer),
  ];
  return steps.map(({ text }) => [text ?? question, ' ']);
}

const boldTermsOf = (text) =>
  typeof text === 'string'
    ? []
    : text.tag === 'b'
      ? [plainTextOf(text)]
      : (text.tag ? [text.content] : text).flatMap(boldTermsOf);

/** The terms in `text` that only the lessons after this one introduce. */
export function laterTermsIn(text, title) {
  return course
    .slice(course.findIndex((each) => each.title === title) + 1)
    .flatMap((lesson) => boldTermsOf(textOf(lesson)))
    .filter((term) => new RegExp(`(?<![\\w-])${term.replace('+', '.')}s?(?![\\w-])`).test(text));
}
