/** The text of a chart's templates, for questions that no rendering answers. */

import { basename, dirname, join, relative } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { ChartRelease } from '../../../domain/deployment/chartRelease.ts';
import { LIMITS } from '../../../util/limits.ts';
import type { Position } from '../../../util/parsing/diagnostic.ts';
import { readBytes } from '../../../util/parsing/readFiles.ts';
import { filesOf } from './chartFiles.ts';

const TAR_BLOCK_BYTES = 512;
const MAX_PACKED_DEPTH = 3;
const TEMPLATE = /(?:^|[\\/])templates[\\/]/;
const PACKED_CHART = /(?:^|[\\/])charts[\\/][^\\/]+\.tgz$/;
export const DEPENDENCY_VALUES = /(?:^|[\\/])charts[\\/][^\\/]+[\\/]values\.yaml$/;
const COMMENT = /\{\{-? ?\/\*[\s\S]*?\*\/ ?-?\}\}|^[ \t]*#(?!.*\{\{).*/gm;
/** It may name any definition, unless it names a file. */
const COMPUTED_INCLUDE = /\binclude +[$.(](?!.*\.BasePath)/;
const DEFINITION = /(?=\{\{-?\s*define\s)/;

/** A template without its comments, or one `define` of it. */
export interface Template {
  readonly file: string;
  readonly firstLine: number;
  readonly text: string;
}

export interface TemplateLine {
  readonly text: string;
  readonly at: Position;
}

export function bytesOf(file: string): Buffer {
  const opened = readBytes(file, LIMITS.resultFileBytes);
  return Buffer.from('bytes' in opened ? opened.bytes : []);
}

/** Empty if the archive is broken, which Helm reports. */
function tarOf(archive: Buffer): Buffer {
  try {
    return gunzipSync(archive, { maxOutputLength: LIMITS.resultFileBytes });
  } catch {
    return Buffer.alloc(0);
  }
}

/** A packed chart gives its files, and those of the charts that are packed in it. */
export function unpack(archive: string, content: Buffer, depth = 0): [file: string, content: Buffer][] {
  if (!PACKED_CHART.test(archive) || depth > MAX_PACKED_DEPTH) return [[archive, content]];
  const tar = tarOf(content);
  const files: [string, Buffer][] = [];
  for (let start = 0; start < tar.length; ) {
    const fieldAt = (from: number, to: number): string =>
      tar.toString('utf8', start + from, start + to).split('\0')[0]!;
    const size = Math.abs(Number.parseInt(fieldAt(124, 136), 8) || 0);
    const file = join(dirname(archive), fieldAt(345, 500), fieldAt(0, 100));
    start += TAR_BLOCK_BYTES;
    files.push(...unpack(file, tar.subarray(start, start + size), depth + 1));
    start += Math.ceil(size / TAR_BLOCK_BYTES) * TAR_BLOCK_BYTES;
  }
  return files;
}

function partsOf(file: string, content: Buffer): Template[] {
  const text = content.toString().replace(COMMENT, (comment) => comment.replace(/.+/g, ''));
  let line = 1;
  return text.split(DEFINITION).map((part) => {
    const firstLine = line;
    line += part.split('\n').length - 1;
    return { file, firstLine, text: part };
  });
}

const isOfTemplates = (path: string): boolean => TEMPLATE.test(path) || DEPENDENCY_VALUES.test(path);

const mayBeRendered = (file: string, content: Buffer): boolean =>
  !file.endsWith('.md') && content.includes('{{') && !content.includes(0);

/** With the defaults of the dependencies. Values and other files count too if `tpl` can render them. */
export function templatesOf({ chart, valuesFiles }: ChartRelease): Template[] {
  return [...filesOf(chart), ...valuesFiles]
    .flatMap((file) => unpack(file, bytesOf(file)))
    .filter(([file, content]) => isOfTemplates(relative(chart, file)) || mayBeRendered(file, content))
    .flatMap((each) => partsOf(...each));
}

export function linesMatching(templates: readonly Template[], pattern: RegExp): TemplateLine[] {
  return templates.flatMap(({ file, firstLine, text: whole }) =>
    whole
      .split('\n')
      .flatMap((text, index) =>
        pattern.test(text) ? { text: text.trim(), at: { file, line: firstLine + index, column: 1 } } : [],
      ),
  );
}

/** The templates of these files, and the definitions and files that they include. */
export function templatesUsedBy(
  users: readonly { readonly file: string }[],
  templates: readonly Template[],
): Template[] {
  const files = users.map(({ file }) => file);
  const used = new Set(templates.filter(({ file }) => files.includes(file)));
  // The files of a dependency with an alias have another path.
  if (files.some((each) => templates.every(({ file }) => file !== each))) return [...templates];
  for (const { text } of used) {
    const isComputed = COMPUTED_INCLUDE.test(text);
    for (const each of templates) {
      const [, name] = /^\{\{-?\s*define\s+("[^"]+")/.exec(each.text) ?? [];
      if (name !== undefined && (isComputed || text.includes(name))) used.add(each);
      if (text.includes('.Files.') && text.includes(`${basename(each.file)}"`)) used.add(each);
    }
  }
  return [...used];
}
