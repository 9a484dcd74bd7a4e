/** Compares an explanation's text with its golden file. `UPDATE_GOLDEN=1` rewrites the file. */
import { expectGoldenFile } from '../support/golden.ts';

export function expectGolden(name: string, text: string): void {
  expectGoldenFile(new URL(`./golden/${name}.txt`, import.meta.url), `${text}\n`);
}
