/** Reads dropped files and exports scenarios. The page loads this on demand, in `files.js`. */

import type { RunDocument } from '../domain/runResult/runDocument.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import { counterexampleText, scenarioTextWithSecrets } from '../input/scenarioWriter/counterexampleFile.ts';
import {
  type CounterexampleOrigin,
  savedRunCommand,
  savedSourcesOf,
} from '../input/scenarioWriter/savedSource.ts';
import { prepare } from '../load/prepare.ts';
import { sentinelsimCommand } from '../util/text/shellCommand.ts';
import { createLabInput } from './createLabInput.ts';
import { embedScenario, runResultJson } from './embeddedScenario.ts';
import type { LabInput } from './labInput.ts';
import { isRunDocument, loadDocumentInput } from './runResultInput.ts';
import { mount } from './shims/fs.ts';
import { missingScriptOf } from './shims/lazyBundle.ts';

interface ScenarioExport {
  readonly withSecrets?: boolean;
  /** Whether the reader has changed a node, which a file that refers to the deployment cannot say. */
  readonly hasEditedNodes?: boolean;
}

const REFERS_TO_FILES =
  'Your scripts are not stored. The paths under deployment must lead from this file to them.';
const LOST_EDITS = 'The nodes are those of the files, without your edits in the lab.';

/** Formats the run as a scenario file: nodes with their configuration lines, faults and clients. */
export function scenarioText(
  { scenario, isDeployment }: PreparedRun,
  seed: number,
  { withSecrets, hasEditedNodes }: ScenarioExport = {},
): string {
  const { name, about } = scenario;
  const saved = isDeployment ? { ...scenario, failoverTest: true as const } : scenario;
  const file = `${name}.yaml`;
  const metadata = { name, about, expect: [], seed };
  if (withSecrets)
    return scenarioTextWithSecrets(saved, {
      ...metadata,
      head: [sentinelsimCommand('run', [file, '--seed', String(seed)])],
    });
  const origin: CounterexampleOrigin = { kind: 'arbitrary' };
  const head = [savedRunCommand(file, seed, saved, origin)];
  if (savedSourcesOf(saved, origin).length > 0)
    head.push(REFERS_TO_FILES, ...(hasEditedNodes ? [LOST_EDITS] : []));
  return counterexampleText(saved, origin, '.', { ...metadata, head });
}

/** The run result, as `sentinelsim run --json` prints it. */
export function runResultText(run: RunDocument, prepared: PreparedRun, withSecrets: boolean): string {
  return runResultJson(run, embedScenario(prepared, withSecrets));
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
