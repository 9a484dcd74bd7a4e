/** Loads a course: a folder of lessons, by their `order` and then their file names. */
import { join } from 'node:path';
import { addError, fileStart, type Problems, throwIfErrors } from '../../util/parsing/problems.ts';
import { listFolder, readText } from '../../util/parsing/readFiles.ts';
import type { PageInput } from './labInput.ts';
import { splitFrontMatter } from './lesson.ts';

/** The Markdown files with front matter, or that cannot be read. Empty unless one of them names a scenario. */
export function lessonFilesIn(folder: string): string[] {
  const names = listFolder(folder).filter((name) => /^[^.].*\.md$/i.test(name));
  const files = names.sort(new Intl.Collator('en', { numeric: true }).compare).flatMap((name) => {
    const file = join(folder, name);
    const opened = readText(file);
    const [head] = 'error' in opened ? [''] : splitFrontMatter(opened.text);
    return head === undefined ? [] : { file, head };
  });
  return files.some(({ head }) => /\bscenario["']?:/.test(head)) ? files.map(({ file }) => file) : [];
}

export function loadCourse(files: readonly string[], load: (file: string) => PageInput): PageInput[] {
  const lessons = files.map(load);
  const problems: Problems = [];
  for (const [index, { title }] of lessons.entries()) {
    const first = lessons.findIndex((each) => each.title === title);
    if (first < index)
      addError(problems, fileStart(files[index]!), `the lesson has the same title as ${files[first]}`, {
        found: title,
        expected: 'a different title for each lesson of a course',
      });
  }
  throwIfErrors(problems);
  return lessons.sort(({ order: a = Infinity }, { order: b = Infinity }) => a - b || 0);
}
