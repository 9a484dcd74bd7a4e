/** Decides which deployment a folder stands for: its own, or else the only one with Sentinels below it. */

import { basename, resolve } from 'node:path';
import { checkStructure } from '../../domain/deployment/checkStructure.ts';
import type { DeploymentDraft } from '../../domain/deployment/deploymentDraft.ts';
import { type LoadOptions, loadOptionsToArgs } from '../../domain/deployment/loadOptions.ts';
import { InputError } from '../../util/parsing/diagnostic.ts';
import {
  addError,
  addNote,
  addWarning,
  CHOICE_RULE,
  fileStart,
  hasErrors,
  type Problems,
  toInputError,
} from '../../util/parsing/problems.ts';
import { formatList, formatNumber } from '../../util/text/format.ts';
import { definesSentinels } from '../compose/completeness.ts';
import { findNearbyComposeFiles } from '../compose/nearbyComposeFiles.ts';
import { findDefaultComposeFile } from '../compose/parser/findFiles.ts';
import type { ComposeDeployment } from '../compose/readNodes.ts';
import { findDeployments } from './findDeployments.ts';
import type { FoundDeployment } from './foundDeployment.ts';

const LISTED_MAX = 24;

/** What the choice needs to know of a deployment that was read. */
interface ReadFiles {
  readonly draft: DeploymentDraft;
  readonly containers: boolean;
  readonly compose?: ComposeDeployment;
}

type Read<Source> = (path: string, options: LoadOptions) => Source;

function argumentsOf({ path, overrides }: FoundDeployment): string {
  return [path, ...loadOptionsToArgs({ file: overrides })].join(' ');
}

function severalError(folder: string, deployments: readonly FoundDeployment[]): InputError {
  const problems: Problems = [];
  const unlisted = deployments.length > LISTED_MAX ? `. The first ${LISTED_MAX} follow` : '';
  const text = `the folder has ${formatNumber(deployments.length)} deployments with Sentinels${unlisted}`;
  addError(problems, fileStart(folder), text, {
    hint: `pass one of them, such as ${argumentsOf(deployments[0]!)}`,
  });
  for (const each of deployments.slice(0, LISTED_MAX)) {
    const overrides = each.overrides.map((file) => `, with --file ${file}`).join('');
    addNote(problems, fileStart(each.path), each.summary + overrides);
  }
  return new InputError(problems);
}

function unrenderedError(chart: string): InputError {
  const problems: Problems = [];
  addError(problems, fileStart(chart), 'this Helm chart has templates, which sentinelsim does not render', {
    hint: `run helm template ${basename(resolve(chart))} ${chart} > manifests.yaml, and pass that file`,
  });
  return toInputError(problems);
}

function isLoadable({ draft }: ReadFiles): boolean {
  const problems = [...draft.problems];
  checkStructure({ ...draft, problems }, true, false);
  return !hasErrors(problems);
}

/** Loose config files may belong to a Compose project elsewhere, so they count only if they fit together. */
function hasOwnSentinels(source: ReadFiles): boolean {
  if (source.compose !== undefined) return definesSentinels(source.compose);
  if (source.draft.kubernetes !== undefined && !isLoadable(source)) return false;
  return source.draft.sentinels.length > 0 && (source.containers || isLoadable(source));
}

/** A folder keeps its own servers, unless the Sentinels are in a variant right beside its Compose file. */
function keepsOwnServers(own: ReadFiles, deployments: readonly FoundDeployment[]): boolean {
  if (own.draft.redis.length === 0 || !isLoadable(own)) return false;
  const nearby = own.compose === undefined ? [] : findNearbyComposeFiles(own.compose.project.file);
  return !nearby.some((file) => deployments.some(({ parts }) => parts.includes(resolve(file))));
}

function readFound<Source extends ReadFiles>(
  found: FoundDeployment,
  folder: string,
  options: LoadOptions,
  read: Read<Source>,
): Source {
  const { path, overrides } = found;
  const source = read(path, { ...options, file: overrides });
  const notes: Problems = [];
  const subject = overrides.length === 0 ? 'this' : `this file with ${formatList([...overrides])}`;
  const text = `${subject} is used, as the only deployment with Sentinels in ${basename(resolve(folder))}`;
  addNote(notes, fileStart(path), text, { rule: CHOICE_RULE });
  source.draft.problems.unshift(...notes);
  return { ...source, found };
}

function readOrError<Source>(read: () => Source): Source | InputError {
  try {
    return read();
  } catch (error) {
    if (error instanceof InputError) return error;
    throw error;
  }
}

/**
 * Reads the deployment of a folder. If the folder's own files have no Sentinel, its subfolders and its other
 * files are searched.
 * @throws InputError if there are several deployments, with a note for each.
 */
export function readFolder<Source extends ReadFiles>(
  folder: string,
  options: LoadOptions,
  read: Read<Source>,
): Source {
  const own = readOrError(() => read(folder, options));
  const isRejected = own instanceof InputError;
  if (!isRejected && hasOwnSentinels(own)) return own;
  const { deployments, charts } = findDeployments(folder);
  const ownPaths = [folder, findDefaultComposeFile(folder) ?? folder].map((path) => resolve(path));
  const isOwn = ({ path, overrides }: FoundDeployment) =>
    overrides.length === 0 && ownPaths.includes(resolve(path));
  if (deployments.length === 0 && charts.length > 0 && (isRejected || !isLoadable(own)))
    throw unrenderedError(charts[0]!);
  if (deployments.length === 0 || deployments.some(isOwn)) {
    if (isRejected) throw own;
    return own;
  }
  if (!isRejected && keepsOwnServers(own, deployments)) {
    const text = `this has no Sentinel. To simulate a failover, pass ${deployments.slice(0, 3).map(argumentsOf).join(' or ')}`;
    addWarning(own.draft.problems, fileStart(own.draft.file), text, { rule: CHOICE_RULE });
    return own;
  }
  if (deployments.length > 1) throw severalError(folder, deployments);
  return readFound(deployments[0]!, folder, options, read);
}
