/** The text of a chart's templates, for questions that no rendering answers. */

import { basename, dirname, join, relative } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { ChartRelease } from '../../../domain/deployment/chartRelease.ts';
import { LIMITS } from '../../../util/limits.ts';
import type { Position } from '../../../util/parsing/diagnostic.ts';
import { readBytes } from '../../../util/parsing/readFiles.ts';
import { filesOf } from './chartFiles.ts';

export const TAR_BLOCK_BYTES = 512;
const TEMPLATE = /(?:^|[\\/])(?:templates[\\/]|values\.yaml$)/;
const PACKED_CHART = /(?:^|[\\/])charts[\\/][^\\/]+\.tgz$/;
const COMMENT = /\{\{-? ?\/\*[\s\S]*?\*\/ ?-?\}\}|^[ \t]*#(?!.*\{\{).*/gm;
const DEFINITION = /(?=\{\{-?\s*define\s)/;

/** A template without its comments, or one `define` of it. */
export interface Template {
  readonly file: string;
  readonly firstLine: number;
  readonly text: string;
}

export function bytesOf(file: string): Buffer {
  const opened = readBytes(file, LIMITS.resultFileBytes);
  return Buffer.from('bytes' in opened ? opened.bytes : []);
}

/** Empty if the archive is broken, which Helm reports. */
export function tarOf(archive: string): Buffer {
  try {
    return gunzipSync(bytesOf(archive), { maxOutputLength: LIMITS.resultFileBytes });
  } catch {
    return Buffer.alloc(0);
  }
}

function unpack(archive: string): [file: string, content: Buffer][] {
  const tar = tarOf(archive);
  const files: [string, Buffer][] = [];
  for (let start = 0; start < tar.length; ) {
    const fieldAt = (from: number, to: number): string =>
      tar.toString('utf8', start + from, start + to).split('\0')[0]!;
    const size = Math.abs(Number.parseInt(fieldAt(124, 136), 8) || 0);
    const file = join(dirname(archive), fieldAt(345, 500), fieldAt(0, 100));
    start += TAR_BLOCK_BYTES;
    files.push([file, tar.subarray(start, start + size)]);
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

/** Values count too, because `tpl` renders them. */
export function templatesOf({ chart, valuesFiles }: ChartRelease): Template[] {
  const own = filesOf(chart).flatMap((file): [string, Buffer][] =>
    PACKED_CHART.test(file) ? unpack(file) : [[file, bytesOf(file)]],
  );
  return [
    ...own.filter(([file]) => TEMPLATE.test(relative(chart, file))).flatMap((each) => partsOf(...each)),
    ...valuesFiles.flatMap((file) => partsOf(file, bytesOf(file))),
  ];
}

/** Without the values, which may be secret. */
export function templateTextOf(release: ChartRelease): string {
  const templates = templatesOf({ ...release, valuesFiles: [] });
  return templates.flatMap(({ file, text }) => (basename(file) === 'values.yaml' ? [] : text)).join('\n');
}

export function linesMatching(
  templates: readonly Template[],
  pattern: RegExp,
): { readonly text: string; readonly at: Position }[] {
  return templates.flatMap(({ file, firstLine, text: whole }) =>
    whole
      .split('\n')
      .flatMap((text, index) =>
        pattern.test(text) ? { text: text.trim(), at: { file, line: firstLine + index, column: 1 } } : [],
      ),
  );
}

/** The templates of these files, and the definitions that they include. */
export function templatesUsedBy(files: readonly string[], templates: readonly Template[]): Template[] {
  const used = new Set(templates.filter(({ file }) => files.includes(file)));
  // The files of a dependency with an alias have another path.
  if (files.some((each) => templates.every(({ file }) => file !== each))) return [...templates];
  for (const { text } of used)
    for (const each of templates) {
      const [, name] = /^\{\{-?\s*define\s+("[^"]+")/.exec(each.text) ?? [];
      if (name !== undefined && text.includes(name)) used.add(each);
    }
  return [...used];
}
