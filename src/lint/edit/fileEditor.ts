/** Edits files in memory. */

import { resolve } from 'node:path';
import { diffArrays } from 'diff';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { readForEditing } from '../../util/parsing/readFiles.ts';
import { decodeVerbatim } from '../../util/text/rawBytes.ts';
import type { TextRange, YamlPath } from './yamlEdits.ts';
import { appendYaml, replaceRange, setYaml, yamlPathAt, yamlRangeAt, yamlValueAt } from './yamlEdits.ts';

/** Where a setting is written: a whole file, or one value of a YAML file. */
export interface TextPlace {
  readonly file: string;
  readonly path: YamlPath | null;
}

/** Lines that stay keep their own ending, since a file may mix them. */
function withEndingsOf(original: string, text: string): string {
  if (!original.includes('\r\n')) return text;
  const linesOf = (each: string) => each.split(/(?<=\n)/);
  const ending = /\r?\n/.exec(original)?.[0] ?? '\n';
  const comparator = (own: string, other: string) => own === other.replace('\r\n', '\n');
  return diffArrays(linesOf(text), linesOf(original), { comparator })
    .flatMap(({ added, removed, value }) =>
      added ? [] : removed ? value.map((line) => line.replace('\n', ending)) : value,
    )
    .join('');
}

export class FileEditor {
  readonly #texts = new Map<string, string>();

  #original(file: string): string {
    return readForEditing(file)?.text.replaceAll('\r\n', '\n') ?? '';
  }

  text(file: string): string {
    return this.#texts.get(resolve(file)) ?? this.#original(file);
  }

  /** `at` refers to the file as it was loaded. Null for a place that cannot be edited. */
  placeOf({ file, line, column }: Position): TextPlace | null {
    const text = this.#original(file);
    if (!/\.(?:ya?ml|json)$/.test(file)) return text === '' ? null : { file, path: null };
    const offset = text.split('\n', line - 1).reduce((sum, { length }) => sum + length + 1, column - 1);
    const path = yamlPathAt(text, offset);
    return path && { file, path };
  }

  #rangeOf({ file, path }: TextPlace): TextRange {
    return path === null ? [0, this.text(file).length] : (yamlRangeAt(this.text(file), path) ?? [0, 0]);
  }

  read(place: TextPlace): string {
    return this.text(place.file).slice(...this.#rangeOf(place));
  }

  value({ file, path }: TextPlace): unknown {
    return path === null ? undefined : yamlValueAt(this.text(file), path);
  }

  /** Returns false, and changes nothing, if `part` is null. */
  write(place: TextPlace, part: string | null): boolean {
    return (
      part !== null &&
      this.#update(place.file, replaceRange(this.text(place.file), this.#rangeOf(place), part))
    );
  }

  set({ file, path }: TextPlace, value: unknown): boolean {
    return path !== null && this.#update(file, setYaml(this.text(file), path, value));
  }

  append({ file, path }: TextPlace, items: readonly string[]): boolean {
    return path !== null && this.#update(file, appendYaml(this.text(file), path, items));
  }

  #update(file: string, text: string): true {
    this.#texts.set(resolve(file), text);
    return true;
  }

  /** The edited files in their own encodings, for `withFileOverrides`. */
  overrides(): [string, string][] {
    return [...this.#texts].map(([file, text]) => {
      const original = readForEditing(file)!;
      return [file, decodeVerbatim(original.encode(withEndingsOf(original.text, text)))];
    });
  }
}

export const placeBelow = ({ file, path }: TextPlace, ...keys: (string | number)[]): TextPlace => ({
  file,
  path: path && [...path, ...keys],
});
