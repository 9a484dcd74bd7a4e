/** Loads the two sides of `--baseline`: the target, and a folder, file or git revision. */

import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { difference } from 'es-toolkit';
import { UsageError } from '../../../cli/usageError.ts';
import type { LoadOptions } from '../../../domain/deployment/loadOptions.ts';
import type { PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import { committedSourceOf } from '../../../load/committedFiles.ts';
import { findDeployments } from '../../../load/findDeployments.ts';
import { type Checkout, checkOutMergeBase } from '../../../util/files/gitRevision.ts';
import { isInputError } from '../../../util/parsing/diagnostic.ts';
import { resolveExample } from '../../../util/parsing/examples.ts';
import {
  currentFileOverrides,
  folderOf,
  pathKind,
  readText,
  setFileOverrides,
  startRecordingPaths,
} from '../../../util/parsing/readFiles.ts';
import { pluralize } from '../../../util/text/format.ts';
import { prepareDespiteFailedStarts } from '../../../verdict/check/failedStarts.ts';
import type { TestRequest } from '../arguments.ts';
import { counterpartOf } from './changedLines.ts';

export interface LoadedTarget {
  readonly base: PreparedRun;
  /** The files that were read. */
  readonly files: readonly string[];
}

export interface Baseline {
  /** It has its own copy of each `--file`, and no thresholds. */
  readonly old: PreparedRun;
  /** The files that were read for it. */
  readonly files: readonly string[];
  /** The baseline's version of a file of the target. */
  readonly formerPathOf: (file: string) => string;
  /** Those of the baseline and the target, if the deployment has moved to another folder within them. */
  readonly roots?: readonly [string, string];
  /** Sentences about how it was found and about its thresholds, or nothing. */
  readonly note: string;
  /** Replaces the temporary folder of a revision in a path or message. */
  readonly withoutTemporaryPath: (text: string) => string;
}

interface NoBaseline {
  /** A clause. */
  readonly reason: string;
  /** False if there may be a running cluster, whose files were not found or do not load. */
  readonly isFirstDeployment: boolean;
}

function loadWithFiles(target: string, reading: LoadOptions): LoadedTarget {
  const files = new Set<string>();
  const load = (path: string, options: PreparedRun['reading']): PreparedRun => {
    files.clear();
    const endRecording = startRecordingPaths();
    try {
      return prepareDespiteFailedStarts(path, options ?? {});
    } finally {
      for (const {
        name,
        args: [file, , isTracked],
      } of endRecording())
        if (name === 'content' && isTracked) files.add(String(file));
    }
  };
  const base = load(target, reading);
  // The search for the deployment also reads files that are no part of it.
  if (base.path !== resolveExample(target)) load(base.path, base.reading);
  return { base, files: [...files].filter((file) => !/\.md$|(?:^|[\\/])README[^\\/]*$/i.test(file)) };
}

export const loadTarget = (request: TestRequest): LoadedTarget => loadWithFiles(request.target, request);

export function withoutThresholds(loaded: PreparedRun): PreparedRun {
  const { require: _, ...deployment } = loaded.scenario.deployment;
  return { ...loaded, scenario: { ...loaded.scenario, deployment } };
}

/** Only the target's thresholds are checked. Those of the baseline are not parsed, so they may hold a password. */
function removedThresholdsNote(old: PreparedRun, target: PreparedRun): string {
  const textsOf = ({ scenario }: PreparedRun): string[] =>
    (scenario.deployment.require ?? []).map(({ text }) => text);
  const removed = difference(textsOf(old), textsOf(target));
  if (removed.length === 0) return '';
  return ` The change removes or edits ${pluralize(removed.length, 'threshold')}.`;
}

/** A saved rollout refers to the commit, because the checkout does not last. */
function withCommit(loaded: PreparedRun, checkout: Checkout | undefined): PreparedRun {
  const { deployment } = loaded.scenario;
  if (checkout === undefined || deployment.source === undefined) return loaded;
  const source = committedSourceOf(deployment.source, checkout);
  return { ...loaded, scenario: { ...loaded.scenario, deployment: { ...deployment, source } } };
}

/** Returns the reason if it does not load. */
function load(
  request: TestRequest,
  path: string,
  formerPathOf: Baseline['formerPathOf'],
): LoadedTarget | string {
  if (pathKind(path) === 'missing') return 'it lacks the target';
  const file = request.file?.flatMap((each) => {
    const own = formerPathOf(each);
    if (pathKind(own) !== 'missing') return own;
    // A file that only the target's folder has is part of the change.
    const isOutside = relative(folderOf(request.target), each).startsWith(`..${sep}`);
    return isOutside ? each : [];
  });
  try {
    return loadWithFiles(path, { ...request, ...(file && { file }) });
  } catch (error) {
    if (!isInputError(error)) throw error;
    return `it does not load (${error.diagnostics[0]!.message})`;
  }
}

/** A checkout of another branch lacks `.env`, because git ignores it. */
function missingEnvFiles({ files }: LoadedTarget, target: string, path: string): [string, string][] {
  return files.flatMap((file): [string, string][] => {
    const own = resolve(counterpartOf(file, target, path));
    const opened = basename(file) === '.env' && pathKind(own) === 'missing' ? readText(file) : null;
    return opened !== null && 'text' in opened ? [[own, opened.text]] : [];
  });
}

/** Whether the file belongs to a dependency that its chart lists, and that may be packed or not yet fetched. */
function isOfListedDependency(file: string): boolean {
  const [, chart, name] = /^(.*[\\/]|)charts[\\/]([^\\/]+)[\\/]/.exec(file) ?? [];
  if (name === undefined) return false;
  const opened = readText(join(chart!, 'Chart.yaml'));
  return 'text' in opened && opened.text.split(/[^\w.-]+/).includes(name);
}

/** Also true of files that are too broken for the search to recognize. */
function hasDeployment(path: string, formerFiles: readonly string[]): boolean {
  const runsRedis = (file: string): boolean => {
    const opened = readText(file);
    return (
      'text' in opened &&
      /^[^#\n]*(?:sentinel(?!sim)|(?:redis|valkey)-server|image:.*(?:redis|valkey))/im.test(opened.text)
    );
  };
  if (formerFiles.some(isOfListedDependency)) return true;
  const folder = pathKind(path) === 'folder' ? findDeployments(path) : null;
  return (
    [path, ...formerFiles].some(runsRedis) || Boolean(folder?.deployments.length || folder?.charts.length)
  );
}

const nodeFilesOf = ({
  base: {
    scenario: { deployment },
  },
}: LoadedTarget): string[] =>
  [...deployment.redis, ...deployment.sentinels].map(({ at }) => resolve(at.file));

function baselineAt(
  request: TestRequest,
  target: LoadedTarget,
  path: string,
  checkout?: Checkout,
): Baseline | NoBaseline {
  const own = resolveExample(request.target);
  setFileOverrides(new Map([...currentFileOverrides(), ...missingEnvFiles(target, own, path)]));
  const formerPathOf = (file: string): string => {
    // Git may pair files of similar contents crosswise, so a file of the same name comes first.
    const same = counterpartOf(file, own, path);
    return checkout && 'error' in readText(same) ? checkout.pathOf(resolve(file)) : same;
  };
  const loaded = load(request, path, formerPathOf);
  if (typeof loaded === 'string')
    return { reason: loaded, isFirstDeployment: !hasDeployment(path, nodeFilesOf(target).map(formerPathOf)) };
  const old = withCommit(withoutThresholds(loaded.base), checkout);
  const roots = checkout
    ? ([checkout.root, checkout.top] as const)
    : ([folderOf(path), folderOf(own)] as const);
  const folder = resolve(folderOf(target.base.path));
  const [before, after] = [
    relative(roots[0], folderOf(old.path)),
    checkout ? relative(roots[0], checkout.pathOf(folder)) : relative(roots[1], folder),
  ];
  // Of two given folders, one may be a repository and the other the deployment itself.
  const hasMoved = before !== after && (checkout !== undefined || (before !== '' && after !== ''));
  return {
    old,
    files: loaded.files,
    formerPathOf,
    ...(hasMoved && { roots }),
    note: removedThresholdsNote(loaded.base, target.base),
    withoutTemporaryPath: String,
  };
}

/** Whether the revision has a deployment that the working tree lacks, so that the target may be its successor. */
function hasLostDeployment({ root, top }: Checkout): boolean {
  const { deployments, charts } = findDeployments(root);
  if (charts.some((chart) => pathKind(join(top, relative(root, chart), 'Chart.yaml')) === 'missing'))
    return true;
  if (deployments.length === 0) return false;
  const after = findDeployments(top).deployments.map(({ path }) => relative(top, path));
  return deployments.some(({ path }) => !after.includes(relative(root, path)));
}

function baselineIn(checkout: Checkout, request: TestRequest, target: LoadedTarget): Baseline | NoBaseline {
  const lost = (reason: string): NoBaseline => ({ reason, isFirstDeployment: false });
  const nodeFiles = nodeFilesOf(target);
  // Taken from the target, generated files would make both sides equal.
  if (nodeFiles.every(checkout.isIgnored)) return lost('git ignores the files of the deployment');
  if (target.files.some((file) => checkout.isInMissingSubmodule(resolve(file))))
    return lost('this clone lacks the former commit of a submodule');
  const own = resolve(resolveExample(request.target));
  // Git knows no folders, so the former one follows from that of a renamed file.
  const renamed = nodeFiles
    .map(checkout.pathOf)
    .flatMap((former, index) =>
      pathKind(own) === 'folder' && pathKind(former) === 'file'
        ? join(dirname(former), relative(dirname(nodeFiles[index]!), own))
        : [],
    );
  const found = baselineAt(request, target, checkout.pathOf(own), checkout);
  if ('old' in found) return found;
  const [moved] = renamed.filter((path) => path !== checkout.pathOf(own) && path.startsWith(checkout.root));
  if (moved !== undefined) return baselineAt(request, target, moved, checkout);
  return found.isFirstDeployment && hasLostDeployment(checkout)
    ? lost('it has its deployment in another place')
    : found;
}

/** Calls `use` with the baseline, or with the reason why there is none. Its files last until `use` has ended. */
export async function withBaseline<Result>(
  request: TestRequest,
  name: string,
  target: LoadedTarget,
  use: (baseline: Baseline | NoBaseline) => Promise<Result>,
): Promise<Result> {
  const overrides = currentFileOverrides();
  const own = resolve(resolveExample(request.target));
  const isPath = pathKind(resolveExample(name)) !== 'missing';
  const checkout = isPath || pathKind(own) === 'missing' ? null : checkOutMergeBase(folderOf(own), name);
  if (!isPath && checkout === null)
    throw new UsageError(
      `error: --baseline ${name} is no file or folder, and no git revision of the target's repository\nFix: Correct the name, or fetch the revision first.`,
    );
  try {
    if (checkout === null) return await use(baselineAt(request, target, resolveExample(name)));
    const withoutTemporaryPath = (text: string): string =>
      text.replaceAll(checkout.root + sep, `${name}:`).replaceAll(checkout.root, name);
    const found = baselineIn(checkout, request, target);
    const note =
      checkout.isMergeBase || /^[\da-f]{40}$/.test(name)
        ? ''
        : ` This clone lacks the merge base, so the baseline is ${name} itself.`;
    return await use(
      'old' in found
        ? { ...found, note: found.note + note, withoutTemporaryPath }
        : { ...found, reason: withoutTemporaryPath(found.reason) },
    );
  } finally {
    setFileOverrides(overrides);
    checkout?.remove();
  }
}
