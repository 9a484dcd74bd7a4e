/** Writes a test's input files to a temporary folder, and captures the diagnostics from reading them. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type Diagnostic, InputError } from '../../src/util/parsing/diagnostic.ts';
import { temporaryFolder } from './temporaryFolder.ts';

export type Files = Readonly<Record<string, string | Uint8Array>>;

/** Writes the files to a new temporary folder and returns its path. */
export function writeFiles(files: Files): string {
  const folder = temporaryFolder();
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  return folder;
}

/**
 * Returns the diagnostics of the InputError that `read` throws. Fails if `read` throws another error or none.
 */
export function diagnosticsOf(read: () => unknown): readonly Diagnostic[] {
  try {
    read();
  } catch (error) {
    if (error instanceof InputError) return error.diagnostics;
    throw error;
  }
  throw new Error('the input was accepted');
}

/** The folder has a fixed name, which screens show and from which Compose takes the project's name. */
export function namedProject(files: Readonly<Record<string, string>>): string {
  const entries = Object.entries(files).map(([path, text]) => [join('shop', path), text]);
  return join(writeFiles(Object.fromEntries(entries)), 'shop');
}
