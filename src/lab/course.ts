/** Loads a course: a folder of lessons, by their `order` and then their file names. */
import { join } from 'node:path';
import { addError, addWarning, fileStart, type Problems, throwIfErrors } from '../util/parsing/problems.ts';
import { listFolder, readText } from '../util/parsing/readFiles.ts';
import type { PageInput } from './labInput.ts';
import { splitFrontMatter } from './lesson.ts';

const withoutCodeBlocks = (markdown: string): string => markdown.replace(/^(```|~~~)[\s\S]*?^\1/gm, '');

const MARKDOWN = /^[^.].*\.md$/i;
const MAX_DEPTH = 3;
const NAMES_SCENARIO = /^\W*scenario["']? *[:=]/im;
const ABOUT_COURSE = /(?:readme|licen[cs]e|changelog|contributing|notes)\.md$/i;

interface MarkdownFile {
  readonly file: string;
  /** Its front matter. Empty if it cannot be read, so that loading it says why. */
  readonly head: string | undefined;
  readonly text: string;
}

function markdownIn(folder: string): MarkdownFile[] {
  const names = listFolder(folder).filter((name) => MARKDOWN.test(name));
  return names.sort(new Intl.Collator('en', { numeric: true }).compare).map((name) => {
    const file = join(folder, name);
    const opened = readText(file);
    if ('error' in opened) return { file, head: '', text: '' };
    return { file, head: splitFrontMatter(opened.text)[0], text: withoutCodeBlocks(opened.text) };
  });
}

function markdownBelow(folder: string, depth = MAX_DEPTH): MarkdownFile[] {
  if (depth === 0) return [];
  return listFolder(folder)
    .filter((name) => !/^\.|^node_modules$/.test(name))
    .flatMap((name) => [...markdownIn(join(folder, name)), ...markdownBelow(join(folder, name), depth - 1)]);
}

const isLessonFile = ({ head = '' }: MarkdownFile): boolean => /\bscenario["']?:/.test(head);

/**
 * The Markdown files with front matter, or that cannot be read. Empty unless one of them names a scenario. Any other
 * file that may be a lesson gets a warning.
 */
export function lessonFilesIn(folder: string, warnings: Problems = []): string[] {
  const files = markdownIn(folder);
  const isCourse = files.some(isLessonFile);
  const warn = ({ file }: MarkdownFile, reason: string, expected: string): void =>
    addWarning(warnings, fileStart(file), `this file is left out of the course, because ${reason}`, {
      expected,
    });
  for (const each of files.filter(({ head }) => head === undefined))
    if (NAMES_SCENARIO.test(each.text) || (isCourse && !ABOUT_COURSE.test(each.file)))
      warn(
        each,
        'it has no front matter',
        'a line scenario: <path> between two --- lines, at the top of the file',
      );
  if (!isCourse) return [];
  for (const each of markdownBelow(folder).filter(isLessonFile))
    warn(each, 'it is in a subfolder', 'all lessons in one folder; the key chapter groups them');
  return files.flatMap(({ file, head }) => (head === undefined ? [] : file));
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
