/** Loads the two sides of `--baseline`: the target, and a folder, file or git revision. */

import { basename, relative, resolve, sep } from 'node:path';
import { prepareDespiteFailedStarts } from '../../../analysis/check/failedStarts.ts';
import { UsageError } from '../../../cli/usageError.ts';
import type { PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import { isInputError } from '../../../util/parsing/diagnostic.ts';
import { resolveExample } from '../../../util/parsing/examples.ts';
import {
  currentFileOverrides,
  observeReads,
  pathKind,
  readText,
  setFileOverrides,
} from '../../../util/parsing/readFiles.ts';
import type { TestRequest } from '../arguments.ts';
import { counterpartOf, folderOf } from './changedLines.ts';
import { checkOutMergeBase } from './gitRevision.ts';

export interface LoadedTarget {
  readonly base: PreparedRun;
  /** The files that were read. */
  readonly files: readonly string[];
}

export interface Baseline {
  /** It has its own copy of each `--file`, and no thresholds. */
  readonly old: PreparedRun;
  readonly path: string;
  /** A sentence about how it was found, or nothing. */
  readonly note: string;
  /** Replaces the temporary folder of a revision in a path or message. */
  readonly withoutTemporaryPath: (text: string) => string;
}

export function loadTarget(request: TestRequest): LoadedTarget {
  const files = new Set<string>();
  const load = (path: string, options: PreparedRun['reading']): PreparedRun => {
    files.clear();
    observeReads((file, access) => access === 'content' && files.add(file));
    try {
      return prepareDespiteFailedStarts(path, options ?? {});
    } finally {
      observeReads(null);
    }
  };
  const base = load(request.target, request);
  // The search for the deployment also reads files that are no part of it.
  if (base.path !== resolveExample(request.target)) load(base.path, base.reading);
  return { base, files: [...files].filter((file) => !/\.md$|(?:^|[\\/])README[^\\/]*$/i.test(file)) };
}

/** Returns the reason if it does not load. */
function load(request: TestRequest, path: string): PreparedRun | string {
  const file = request.file?.flatMap((each) => {
    const own = counterpartOf(each, request.target, path);
    if (pathKind(own) !== 'missing') return own;
    // A file that only the target's folder has is part of the change.
    const isOutside = relative(folderOf(request.target), each).startsWith(`..${sep}`);
    return isOutside ? each : [];
  });
  try {
    const loaded = prepareDespiteFailedStarts(path, { ...request, ...(file && { file }) });
    const { require: _, ...deployment } = loaded.scenario.deployment;
    return { ...loaded, scenario: { ...loaded.scenario, deployment } };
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

/** Calls `use` with the baseline, or with the reason why there is none. Its files last until `use` has ended. */
export async function withBaseline<Result>(
  request: TestRequest,
  name: string,
  target: LoadedTarget,
  use: (baseline: Baseline | string) => Promise<Result>,
): Promise<Result> {
  const overrides = currentFileOverrides();
  if (pathKind(resolveExample(name)) !== 'missing') {
    const path = resolveExample(name);
    setFileOverrides(new Map([...overrides, ...missingEnvFiles(target, request.target, path)]));
    try {
      const old = load(request, path);
      return await use(typeof old === 'string' ? old : { old, path, note: '', withoutTemporaryPath: String });
    } finally {
      setFileOverrides(overrides);
    }
  }
  const own = resolve(resolveExample(request.target));
  const checkout = pathKind(own) === 'missing' ? null : checkOutMergeBase(folderOf(own), name);
  if (checkout === null)
    throw new UsageError(
      `error: --baseline ${name} is no file or folder, and no git revision of the target's repository\nFix: Correct the name, or fetch the revision first.`,
    );
  try {
    const path = checkout.pathOf(own);
    const withoutTemporaryPath = (text: string): string =>
      text.replaceAll(checkout.root + sep, `${name}:`).replaceAll(checkout.root, name);
    const { redis, sentinels } = target.base.scenario.deployment;
    // Taken from the target, generated files would make both sides equal.
    if ([...redis, ...sentinels].every(({ at }) => checkout.isIgnored(resolve(at.file))))
      return await use('git ignores the files of the deployment');
    const old = pathKind(path) === 'missing' ? 'it lacks the target' : load(request, path);
    const note =
      checkout.isMergeBase || /^[\da-f]{40}$/.test(name)
        ? ''
        : ` This clone lacks the merge base, so the baseline is ${name} itself.`;
    return await use(
      typeof old === 'string' ? withoutTemporaryPath(old) : { old, path, note, withoutTemporaryPath },
    );
  } finally {
    checkout.remove();
  }
}
