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
import { formatList } from '../util/text/format.ts';
import { sentinelsimCommand } from '../util/text/shellCommand.ts';
import { createLabInput } from './createLabInput.ts';
import { embedScenario, runResultJson } from './embeddedScenario.ts';
import type { LabInput } from './labInput.ts';
import { type ExplainLogs, isRunDocument, loadDocumentInput } from './runResultInput.ts';
import { missingPaths, mount } from './shims/fs.ts';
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

const MAX_NAMED_PATHS = 3;

const OPEN_FOLDER = 'Drop the folder that holds the whole project, or choose it with Open a project folder.';

/** A reader takes what the page was not given for a fault of the project. So an error about such a path is replaced. */
function failureText(message: string, paths: readonly string[]): string {
  if (paths.length === 0) return `error: the folder has no files\n  ${OPEN_FOLDER}`;
  const isFolder = paths[0]!.startsWith(`${targetPathOf(paths)}/`);
  const words = new Set(message.match(/[\w./-]*\w/g)?.map((word) => word.replace(/^(?:\.{0,2}\/)+/, '')));
  const outside = missingPaths()
    .map((path) => path.slice(1))
    .filter((path) => words.has(path) && !(isFolder && path.startsWith(`${targetPathOf(paths)}/`)));
  if (outside.length === 0)
    return isFolder ? message : `${message}\n\nIf these files need others: ${OPEN_FOLDER}`;
  const listed = [
    ...outside.slice(0, MAX_NAMED_PATHS),
    ...(outside.length > MAX_NAMED_PATHS ? ['more'] : []),
  ];
  return `error: the page sees only what you chose, and your files also need ${formatList(listed)}\n  ${OPEN_FOLDER}`;
}

/**
 * Loads a lab input from file contents keyed by path. Returns an error message if that fails.
 * @throws MissingScriptError if it needs the shell for start scripts.
 */
export function read(files: ReadonlyMap<string, Uint8Array>, explainLogs: ExplainLogs): LabInput | string {
  mount(files);
  try {
    const target = targetPathOf([...files.keys()]);
    if (isRunDocument(target)) return loadDocumentInput(target, null, { explainLogs });
    const { scenario, ...prepared } = prepare(target);
    // A deployment is named after its folder, which single files lack.
    return createLabInput({ ...prepared, scenario: { ...scenario, name: scenario.name || 'project' } });
  } catch (error) {
    if (missingScriptOf(error) !== null) throw error;
    return failureText(error instanceof Error ? error.message : String(error), [...files.keys()]);
  }
}
