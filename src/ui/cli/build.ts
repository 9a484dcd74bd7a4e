/** Which build of the simulator this is: results of another one differ, and are played anew. */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';

/** `worker`: the module of its other processes. */
export function buildOf(worker: URL): string {
  return existsSync(worker) ? createHash('sha256').update(readFileSync(worker)).digest('hex') : 'sources';
}
