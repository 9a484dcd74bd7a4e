/** Reads the files of the built lab. */

import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { lookUp } from '../../../../models/lookUp.ts';
import { distFile } from '../../../util/distFile.ts';

/** The scripts that the package leaves out, because it has their code as `dist/BUNDLE.cjs`. */
export const SHARED_SCRIPTS = {
  'shell.js': { bundle: 'liveShell', globalName: 'sentinelsimShell' },
  'just-bash.js': { bundle: 'justBash', globalName: 'sentinelsimJustBash' },
} as const;

/** A script that gives the page the code as a string, to evaluate in a worker. */
export function codeScript(code: string): string {
  return `globalThis.sentinelsimScript = ${JSON.stringify(code)};\n`;
}

const BUILD_SCRIPT = 'scripts/build/lab.ts';

/** A checkout builds the lab when it is first used. A package has it. */
export function ensureLabIsBuilt(labFolder: URL): void {
  const checkout = new URL('../../', labFolder);
  if (existsSync(new URL('index.html', labFolder)) || !existsSync(new URL(BUILD_SCRIPT, checkout))) return;
  execFileSync(process.execPath, ['--import', 'tsx', BUILD_SCRIPT], { cwd: checkout });
}

export function readLabFile(labFolder: URL, name: string): string {
  ensureLabIsBuilt(labFolder);
  const shared = lookUp(SHARED_SCRIPTS, name);
  if (shared === undefined) return readFileSync(new URL(name, labFolder), 'utf8');
  const code = readFileSync(distFile(`${shared.bundle}.cjs`), 'utf8');
  return codeScript(code.replace('module.exports', `globalThis.${shared.globalName}`));
}
