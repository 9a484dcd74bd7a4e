import { fileURLToPath } from 'node:url';
import { distFile } from './distFile.ts';
import { isWithin } from './paths.ts';

/** The absolute path of the package's examples, with a separator at the end. */
export function examplesFolder(): string {
  return fileURLToPath(distFile('../examples/'));
}

export const isShippedFile = (path: string): boolean => isWithin(path, examplesFolder());
