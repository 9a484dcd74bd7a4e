import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { distFile } from './distFile.ts';
import { pathKind } from './parsing/readFiles.ts';
import { isWithin } from './paths.ts';

/** The absolute path of the package's examples, with a separator at the end. */
export function examplesFolder(): string {
  return fileURLToPath(distFile('../examples/'));
}

/** No example comes with a `.env`. One that has it has become the user's deployment, with the user's password. */
export function isShippedFile(path: string): boolean {
  if (!isWithin(path, examplesFolder())) return false;
  return pathKind(join(pathKind(path) === 'folder' ? path : dirname(path), '.env')) === 'missing';
}
