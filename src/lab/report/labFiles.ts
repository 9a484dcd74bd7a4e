/** Reads the files of the built lab. */

import { execFile } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { lookUp } from '../../../models/lookUp.ts';
import { type Output, printToStderr } from '../../cli/printing.ts';
import { distFile } from '../../util/distFile.ts';
import { EnvironmentError, InterruptedError } from '../../util/environmentError.ts';

/** The scripts that the package leaves out, because it has their code as `dist/BUNDLE.cjs`. */
export const SHARED_SCRIPTS = {
  'shell.js': { bundle: 'liveShell', globalName: 'sentinelsimShell' },
  'just-bash.js': { bundle: 'justBash', globalName: 'sentinelsimJustBash' },
} as const;

/** A script that gives the page the code as a string, to evaluate in a worker. */
export function codeScript(code: string): string {
  // Minified code is full of double quotes, whose escapes would add 1.5 kB to the first download.
  const literal = JSON.stringify(code).slice(1, -1).replaceAll('\\"', '"').replaceAll("'", "\\'");
  return `globalThis.sentinelsimScript = '${literal}';\n`;
}

const BUILD_SCRIPT = 'scripts/build/lab.ts';

/** A checkout builds the lab when it is first used. A package has it. */
export async function ensureLabIsBuilt(
  labFolder: URL,
  output: Output,
  interrupted?: AbortSignal,
): Promise<void> {
  const checkout = new URL('../../', labFolder);
  if (existsSync(new URL('index.html', labFolder)) || !existsSync(new URL(BUILD_SCRIPT, checkout))) return;
  printToStderr(output, 'Building the lab for its first use …');
  try {
    await promisify(execFile)(process.execPath, ['--import', 'tsx', BUILD_SCRIPT], {
      cwd: checkout,
      signal: interrupted,
    });
  } catch (error) {
    const { signal, stderr = '' } = error as { signal?: string; stderr?: string };
    if (interrupted?.aborted || signal === 'SIGINT') throw new InterruptedError('Interrupted.');
    const cause = /^\w*Error\b.*?: (.+)/m.exec(stderr)?.[1] ?? 'its build script failed';
    throw new EnvironmentError(
      `error: the lab cannot be built: ${cause}\nFix: Run npm ci and npm run build:package-lab in ${fileURLToPath(checkout)}, as a user who can write there.`,
    );
  }
}

export function readLabFile(labFolder: URL, name: string): string {
  const shared = lookUp(SHARED_SCRIPTS, name);
  if (shared === undefined) return readFileSync(new URL(name, labFolder), 'utf8');
  const code = readFileSync(distFile(`${shared.bundle}.cjs`), 'utf8');
  return codeScript(code.replace('module.exports', `globalThis.${shared.globalName}`));
}

/** The page for a file that travels alone. It holds the third-party notices, to which the built page only links. */
export function readStandalonePage(labFolder: URL): string {
  return readLabFile(labFolder, 'index.html').replace(
    /<link rel="license".*?>/,
    () =>
      `<script type="text/plain" id="third-party-notices">${readLabFile(labFolder, 'notices.txt')}</script>`,
  );
}
