/** Reads dropped files and exports scenarios. The page loads this on demand, in `files.js`. */

import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import { counterexampleText } from '../input/scenarioWriter/counterexampleFile.ts';
import { prepare } from '../load/prepare.ts';
import { sentinelsimCommand } from '../util/text/shellCommand.ts';
import { createLabInput } from './createLabInput.ts';
import type { LabInput } from './labInput.ts';
import { isRunDocument, loadDocumentInput } from './runResultInput.ts';
import { mount } from './shims/fs.ts';
import { missingScriptOf } from './shims/lazyBundle.ts';

/** Matches the placeholders that `withoutSecrets` puts in place of passwords. */
const SECRET_PLACEHOLDER = /\bsecret[-_]\d+\b/;

/**
 * Formats the run as a self-contained scenario file: nodes with their configuration lines, faults and
 * clients.
 */
export function scenarioText({ scenario, isDeployment }: PreparedRun, seed: number): string {
  const { name, about } = scenario;
  const saved = isDeployment ? { ...scenario, failoverTest: true as const } : scenario;
  const command = sentinelsimCommand('run', [`${name}.yaml`, '--seed', String(seed)]);
  const text = (head: readonly string[]) =>
    counterexampleText(saved, { kind: 'arbitrary' }, '.', { name, about, expect: [], head, seed });
  const plain = text([command]);
  return SECRET_PLACEHOLDER.test(plain)
    ? text([
        command,
        'Passwords are replaced by placeholders such as secret-1. One in a script can be missed.',
      ])
    : plain;
}

/** Chooses the path to load: the only file, else the common top folder, else the root. */
function targetPathOf(paths: readonly string[]): string {
  if (paths.length === 1) return paths[0]!;
  const [top = ''] = paths[0]!.split('/');
  return paths.every((path) => path.startsWith(`${top}/`)) ? top : '.';
}

/**
 * Loads a lab input from file contents keyed by path. Returns an error message if that fails.
 * @throws MissingScriptError if it needs the shell for start scripts.
 */
export function read(files: ReadonlyMap<string, Uint8Array>): LabInput | string {
  mount(files);
  try {
    const target = targetPathOf([...files.keys()]);
    return isRunDocument(target) ? loadDocumentInput(target, null) : createLabInput(prepare(target));
  } catch (error) {
    if (missingScriptOf(error) !== null) throw error;
    return error instanceof Error ? error.message : String(error);
  }
}
