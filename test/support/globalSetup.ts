import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Provides a folder that the worker processes of one run share. With `TEST_SHARED_FOLDER`, several runs share it. */
export function setup(project) {
  const { TEST_SHARED_FOLDER } = process.env;
  if (TEST_SHARED_FOLDER) return project.provide('sharedFolder', TEST_SHARED_FOLDER);
  const folder = mkdtempSync(join(tmpdir(), 'sentinelsim-tests-'));
  project.provide('sharedFolder', folder);
  return () => rmSync(folder, { recursive: true, force: true });
}
