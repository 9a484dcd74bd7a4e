/** A correct manifest, and variants of it. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeFiles } from '../../support/inputFiles.ts';

export const MANIFEST = readFileSync('test/input/kubernetes/redis.yaml', 'utf8');
export const PASSWORD = 'Quince-4711-jam';

export type Edits = Readonly<Record<string, string>>;

/** Replaces each key by its value. */
export function edited(edits: Edits, text = MANIFEST): string {
  return Object.entries(edits).reduce((result, [before, after]) => {
    if (!result.includes(before)) throw new Error(`the manifest has no ${before}`);
    return result.replaceAll(before, () => after);
  }, text);
}

export function manifestFile(text: string): string {
  return join(writeFiles({ 'redis.yaml': text }), 'redis.yaml');
}

export function lineOf(part: string, text = MANIFEST): number {
  return text.split('\n').findIndex((line) => line.includes(part)) + 1;
}
