/** Loads a course: a folder of lessons, by their `order` and then their file names. */
import { join } from 'node:path';
import { addError, addWarning, fileStart, type Problems, throwIfErrors } from '../util/parsing/problems.ts';
import { listFolder, readText } from '../util/parsing/readFiles.ts';
import type { PageInput } from './labInput.ts';
import { splitFrontMatter } from './lesson.ts';

const withoutCodeBlocks = (markdown: string): string => markdown.replace(/^(```|~~~)[\s\S]*?^\1/gm, '');

/**
 * The Markdown files with front matter, or that cannot be read. Empty unless one of them names a scenario. A file that
 * names one elsewhere gets a warning.
 */
export function lessonFilesIn(folder: string, warnings: Problems = []): string[] {
  const names = listFolder(folder).filter((name) => /^[^.].*\.md$/i.test(name));
  const files = names.sort(new Intl.Collator('en', { numeric: true }).compare).flatMap((name) => {
    const file = join(folder, name);
    const opened = readText(file);
    const [head] = 'error' in opened ? [''] : splitFrontMatter(opened.text);
    if (
      head === undefined &&
      'text' in opened &&
      /^\W*scenario["']? *[:=]/im.test(withoutCodeBlocks(opened.text))
    )
      addWarning(
        warnings,
        fileStart(file),
        'this file is left out of the course, because it has no front matter',
        {
          expected: 'a line scenario: <path> between two --- lines, at the top of the file',
        },
      );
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
        shown: title,
        expected: 'a different title for each lesson of a course',
      });
  }
  throwIfErrors(problems);
  return lessons.sort(({ order: a = Infinity }, { order: b = Infinity }) => a - b || 0);
}
