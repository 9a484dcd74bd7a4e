import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { inject } from 'vitest';

/** A folder for all files of the slow tier. The first caller fills it, and those in other processes wait. */
export async function sharedFolder(name: string, fill: (folder: string) => unknown): Promise<string> {
  const folder = join(inject('sharedFolder'), name);
  const [errorFile, doneFile] = [join(folder, 'error'), join(folder, 'done')];
  const isFirst = mkdirSync(folder, { recursive: true }) !== undefined;
  if (isFirst) {
    try {
      await fill(folder);
    } catch (error) {
      writeFileSync(errorFile, String(error.stack));
    }
    writeFileSync(doneFile, '');
  }
  while (!existsSync(doneFile)) await sleep(200);
  if (existsSync(errorFile)) throw new Error(readFileSync(errorFile, 'utf8'));
  return folder;
}
