/** Temporary folders for tests. The global test setup removes them after each test file. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';

const folders: string[] = [];

export function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'sentinelsim-'));
  folders.push(folder);
  // Outputs show the path, and the tests for leaks would take these letters for a planted secret.
  if (/qvz/i.test(basename(folder))) return temporaryFolder();
  return folder;
}

export function removeTemporaryFolders(): void {
  for (const folder of folders.splice(0)) rmSync(folder, { recursive: true, force: true });
}
