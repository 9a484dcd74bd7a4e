/** Compares text with a golden file. `UPDATE_GOLDEN=1` rewrites the file instead. */
import { expectGoldenFile } from '../../../support/golden.ts';

const FOLDER = new URL('./golden/', import.meta.url);

export function expectGolden(name: string, text: string, folder = FOLDER): void {
  expectGoldenFile(new URL(`${name}.txt`, folder), `${text}\n`);
}
