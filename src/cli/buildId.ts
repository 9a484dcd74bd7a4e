/**
 * Identifies this build of the simulator. Stored results of another build may differ, so they are not reused.
 */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';

/** Returns the SHA-256 of the bundled worker module, or `sources` if there is no bundle. */
export function buildIdOf(worker: URL): string {
  return existsSync(worker) ? createHash('sha256').update(readFileSync(worker)).digest('hex') : 'sources';
}
