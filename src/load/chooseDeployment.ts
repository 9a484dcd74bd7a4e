/** Decides which deployment a folder stands for: its own, or else the only one with Sentinels below it. */

import { basename, dirname, resolve } from 'node:path';
import type { LoadOptions } from '../domain/deployment/loadOptions.ts';
import { checkStructure } from '../domain/deployment/validation/checkStructure.ts';
import { loadOptionsToArgs } from '../domain/scenario/shownOptions.ts';
import { definesSentinels, monitorsAnyServer } from '../input/compose/completeness.ts';
import { findDefaultComposeFile } from '../input/compose/parser/findFiles.ts';
import { findManifests } from '../input/kubernetes/manifestFiles.ts';
import { type Diagnostic, InputError, readOrError } from '../util/parsing/diagnostic.ts';
import {
  addError,
  addNote,
  CHOICE_RULE,
  fileStart,
  hasErrors,
  type Problems,
  toInputError,
} from '../util/parsing/problems.ts';
import { listFolder, pathKind } from '../util/parsing/readFiles.ts';
import { isWithin } from '../util/paths.ts';
import { formatList, formatNumber } from '../util/text/format.ts';
import { shellCommand } from '../util/text/shellCommand.ts';
import type { SourcedDeployment } from './deploymentSource.ts';
import { findDeployments, HELM_VALUES } from './findDeployments.ts';
import type { FoundDeployment } from './foundDeployment.ts';
import { listRepository } from './repositoryFiles.ts';
import { rejectSetupFiles, setupFilesIn } from './setupFiles.ts';

const LISTED_MAX = 24;
const NAMED_MAX = 3;

type DeploymentReader = (path: string, options: LoadOptions) => SourcedDeployment;

function argumentsOf({ path, overrides }: FoundDeployment): string {
  return [path, ...loadOptionsToArgs({ file: overrides })].join(' ');
}

export function severalError(folder: string, deployments: readonly FoundDeployment[]): InputError {
  const problems: Problems = [];
  const unlisted = deployments.length > LISTED_MAX ? `. The first ${LISTED_MAX} follow` : '';
  const text = `the folder has ${formatNumber(deployments.length)} deployments with Sentinels${unlisted}`;
  addError(problems, fileStart(folder), text, {
    hint: 'pass one of them',
    code: 'several-deployments',
  });
  for (const { path, overrides, summary } of deployments.slice(0, LISTED_MAX))
    addNote(problems, fileStart(path), [summary, ...overrides].join(', with '));
  return new InputError(problems);
}

function unrenderedError(chart: string): InputError {
  const problems: Problems = [];
  addError(
    problems,
    fileStart(chart),
    'this Helm chart has templates, which only the command line and the library render',
    {
      hint: `run ${shellCommand(['helm', 'template', basename(resolve(chart)), chart])} > manifests.yaml, and pass that file`,
    },
  );
  return toInputError(problems);
}

export function isLoadable({ draft }: SourcedDeployment): boolean {
  const problems = [...draft.problems];
  checkStructure({ ...draft, problems }, true, false);
  return !hasErrors(problems);
}

/** Loose config files may belong to a Compose project elsewhere, so they count only if they fit together. */
function hasOwnSentinels(source: SourcedDeployment): boolean {
  if (source.compose !== undefined) return definesSentinels(source.compose);
  if (source.draft.kubernetes !== undefined && !isLoadable(source)) return false;
  return source.draft.sentinels.length > 0 && (source.containers || isLoadable(source));
}

function withNote(source: SourcedDeployment, file: string, text: string): SourcedDeployment {
  const notes: Problems = [];
  addNote(notes, fileStart(file), text, { rule: CHOICE_RULE });
  source.draft.problems.unshift(...notes);
  return source;
}

function readFound(
  found: FoundDeployment,
  chart: string | undefined,
  folder: string,
  options: LoadOptions,
  read: DeploymentReader,
): SourcedDeployment {
  const { path, overrides } = found;
  const subject = overrides.length === 0 ? '' : ` with ${formatList([...overrides])}`;
  const text =
    chart === undefined
      ? `using this${subject}, the only deployment with Sentinels in ${basename(resolve(folder))}`
      : `using this${subject}. To use the chart ${chart}, pass its path`;
  const isSingleFile = overrides.length === 0 && pathKind(path) === 'file';
  const source = isSingleFile
    ? readFileWithBase(path, options, read)
    : read(path, { ...options, file: overrides });
  return { ...withNote(source, path, text), found: (isSingleFile && source.found) || found };
}

/** Config files in the subfolders of a repository may be one of its several deployments. */
function withOthersNamed(own: SourcedDeployment, folder: string): SourcedDeployment {
  const { containers, compose, draft } = own;
  if (containers || compose !== undefined || listFolder(folder).some((name) => name.endsWith('.conf')))
    return own;
  const others = findDeployments(folder).deployments.filter(({ isConfFolder }) => !isConfFolder);
  if (others.length === 0) return own;
  const folders = [...new Set(draft.sentinels.map(({ node }) => dirname(node.at.file)))];
  const names = formatList(others.slice(0, NAMED_MAX).map(argumentsOf));
  return withNote(
    own,
    folder,
    `using the config files in ${formatList(folders)}. To use ${names}, pass its path`,
  );
}

/**
 * Reads the deployment of a folder. If the folder's own files have no Sentinel, its subfolders and its other
 * files are searched.
 * @throws InputError if there are several deployments, with a note for each.
 */
export function readFolder(folder: string, options: LoadOptions, read: DeploymentReader): SourcedDeployment {
  const own = readOrError(() => read(folder, options));
  const isRejected = own instanceof InputError;
  if (!isRejected && hasOwnSentinels(own) && (options.isStored || own.dockerfile === undefined))
    return options.isStored ? own : withOthersNamed(own, folder);
  if (!isRejected && options.isStored && options.sentinelsOptional && isLoadable(own)) return own;
  const { deployments, charts } = findDeployments(folder);
  const ownPaths = [folder, findDefaultComposeFile(folder) ?? folder].map((path) => resolve(path));
  const isOwn = ({ path, overrides }: FoundDeployment) =>
    overrides.length === 0 && ownPaths.includes(resolve(path));
  if (deployments.length === 0 && charts.length > 0 && (isRejected || !isLoadable(own)))
    throw unrenderedError(charts[0]!);
  const hasOwnProject = findDefaultComposeFile(folder) !== undefined || findManifests(folder).length > 0;
  if (deployments.length === 0 && !hasOwnProject && (isRejected || !isLoadable(own)))
    rejectSetupFiles(setupFilesIn(listRepository(folder)));
  if (deployments.length === 0 || deployments.some(isOwn)) {
    if (isRejected) throw own;
    return own;
  }
  // Stray templates of Sentinel files are no reason to pass over servers that run.
  if (!isRejected && deployments.every(({ isPartial }) => isPartial) && isLoadable(own)) return own;
  if (deployments.length > 1) throw severalError(folder, deployments);
  const found = deployments[0]!;
  const chart =
    found.summary === HELM_VALUES ? undefined : charts.find((each) => !isWithin(found.path, each));
  return readFound(found, chart, folder, options, read);
}

function problemsOf(read: SourcedDeployment | InputError): readonly Diagnostic[] {
  return read instanceof InputError ? read.diagnostics : read.draft.problems;
}

function errorCountOf(read: SourcedDeployment | InputError): number {
  return problemsOf(read).filter(({ severity, rule }) => severity === 'error' || rule === 'does-not-start')
    .length;
}

/**
 * Reads a file. A Compose file that is incomplete alone is read as an override of the default file of its
 * folder, if that supplies what it lacks.
 */
export function readFileWithBase(
  file: string,
  options: LoadOptions,
  read: DeploymentReader,
): SourcedDeployment {
  const own = readOrError(() => read(file, options));
  const base = findDefaultComposeFile(dirname(file));
  const isRejected = own instanceof InputError;
  const needsBase = problemsOf(own).some(({ code }) => code === 'undefined-reference');
  if (needsBase && base !== undefined && resolve(base) !== resolve(file)) {
    const both = readOrError(() => read(base, { ...options, file: [file] }));
    const isBetter = !(both instanceof InputError) && errorCountOf(both) < errorCountOf(own);
    if (isBetter && both.compose !== undefined && monitorsAnyServer(both.compose)) {
      const text = `this file is incomplete alone, so it is read as an override of ${basename(base)}`;
      return { ...withNote(both, file, text), found: { path: base, overrides: [file] } };
    }
  }
  if (isRejected) throw own;
  return own;
}
