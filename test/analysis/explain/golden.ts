/** Compares an explanation's text with its golden file. `UPDATE_GOLDEN=1` rewrites the file. */
import { readFileSync, writeFileSync } from 'node:fs';
import { expect } from 'vitest';

export function expectGolden(name: string, text: string): void {
  const url = new URL(`./golden/${name}.txt`, import.meta.url);
  if (process.env.UPDATE_GOLDEN === '1') writeFileSync(url, `${text}\n`);
  expect(`${text}\n`).toBe(readFileSync(url, 'utf8'));
}
