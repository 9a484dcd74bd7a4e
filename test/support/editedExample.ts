import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from './temporaryFolder.ts';

/** A copy of an example, with `edit` applied to its top-level config and Compose files. */
export function editedExample(name: string, edit: (text: string) => string): string {
  const folder = temporaryFolder();
  cpSync(join('examples', name), folder, { recursive: true });
  for (const file of readdirSync(folder).filter((each) => /\.(conf|ya?ml)$/.test(each)))
    writeFileSync(join(folder, file), edit(readFileSync(join(folder, file), 'utf8')));
  return folder;
}
