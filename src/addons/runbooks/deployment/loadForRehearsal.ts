/** Loads as much of a deployment as can be simulated, so that a failed start does not end a rehearsal. */
import { basename, resolve } from 'node:path';
import type { LoadOptions } from '../../../domain/deployment/loadOptions.ts';
import type { PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import { findProjectFiles } from '../../../input/compose/parser/findFiles.ts';
import { readDeploymentSource } from '../../../load/loadDeployment.ts';
import { prepare } from '../../../load/prepare.ts';
import {
  type Diagnostic,
  InputError,
  readOrError,
  unlessInputError,
} from '../../../util/parsing/diagnostic.ts';
import { UNSUPPORTED_RULE } from '../../../util/parsing/problems.ts';
import {
  currentFileOverrides,
  pathKind,
  readText,
  withFileOverrides,
} from '../../../util/parsing/readFiles.ts';
import { formatList } from '../../../util/text/format.ts';
import type { DeploymentChoice } from './findDeployment.ts';

export interface StartProblem {
  /** What prevents the start, one entry for each cause. */
  readonly causes: readonly string[];
  /** True if the causes are limits of the simulator, and the real deployment may well start. */
  readonly isLimit: boolean;
  /** True if the only cause is Compose file format 1, which `docker-compose` 1 reads. */
  readonly isOldFormat: boolean;
}

export interface LoadedDeployment {
  /** Null if no part can be simulated. */
  readonly prepared: PreparedRun | null;
  /** Null if the deployment starts as written. */
  readonly startProblem: StartProblem | null;
  /** The services that are left out, because they do not start. */
  readonly leftOut: readonly string[];
  readonly fileOverrides: ReadonlyMap<string, string>;
}

const CAUSES_MAX = 3;

function startProblemOf(errors: readonly Diagnostic[], moreCauses: readonly string[]): StartProblem | null {
  const real = errors.filter(({ rule }) => rule !== UNSUPPORTED_RULE);
  const isLimit = real.length === 0 && moreCauses.length === 0;
  // Containers that fail in the same way give one cause.
  const distinct = (isLimit ? errors : real).filter(
    (error, index, all) =>
      all.findIndex(({ rule, at }) =>
        rule === undefined ? at.line === error.at.line : rule === error.rule,
      ) === index,
  );
  const causes = distinct.map(({ message, at }) => `${basename(at.file)}:${at.line}: ${message}`);
  const all = [...causes.slice(0, CAUSES_MAX), ...moreCauses];
  return all.length === 0
    ? null
    : { causes: all, isLimit, isOldFormat: all.length === 1 && real[0]?.code === 'compose-format-1' };
}

/** A Sentinel with a read-only file exits in the simulation too. Returns the run with such files writable. */
function withWritableFiles(prepared: PreparedRun): { prepared: PreparedRun; readOnly: readonly string[] } {
  const { scenario } = prepared;
  const readOnly = scenario.deployment.sentinels.filter(({ configFile }) => configFile === 'read-only');
  const sentinels = scenario.deployment.sentinels.map((node) =>
    readOnly.includes(node) ? { ...node, configFile: 'writable' as const } : node,
  );
  const deployment = { ...scenario.deployment, sentinels };
  return {
    prepared: { ...prepared, scenario: { ...scenario, deployment } },
    readOnly: readOnly.map(({ name }) => name),
  };
}

/** Returns the file of a Compose format 1 error in today's format. */
function inCurrentFormat(errors: readonly Diagnostic[]): [string, string][] {
  const file = errors.find(({ code }) => code === 'compose-format-1')?.at.file;
  const opened = file === undefined ? null : readText(file);
  if (opened === null || !('text' in opened)) return [];
  return [[resolve(file!), `services:\n${opened.text.replace(/^---\s*$/m, '').replace(/^(?=.)/gm, '  ')}`]];
}

/** Lists sets of services to leave out, smallest first: those that fail, then the Sentinels too. */
function servicesToLeaveOut(path: string, options: LoadOptions): string[][] {
  const nodes = unlessInputError(() => readDeploymentSource(path, options))?.compose?.nodes;
  if (nodes === undefined) return [];
  const sentinels = nodes.sentinels.flatMap(
    ({ node }) => nodes.origins.get(node.name)?.instance.service.name ?? [],
  );
  return [[...new Set(nodes.failed)], [...new Set([...nodes.failed, ...sentinels])]].filter(
    ({ length }) => length > 0,
  );
}

function loadMended(path: string, options: LoadOptions): Pick<LoadedDeployment, 'prepared' | 'leftOut'> {
  const assumingFixes = { ...options, asIfMended: true } as const;
  const attempt = (leftOut: readonly string[]) => {
    const set = [...(options.set ?? []), ...leftOut.map((name) => ({ key: `run.${name}`, value: 'off' }))];
    return (
      unlessInputError(() => prepare(path, { ...assumingFixes, set, keepsUnmonitored: true })) ??
      unlessInputError(() => prepare(path, { ...assumingFixes, set }))
    );
  };
  const whole = attempt([]);
  for (const leftOut of whole === null ? servicesToLeaveOut(path, assumingFixes) : []) {
    const prepared = attempt(leftOut);
    if (prepared !== null) return { prepared, leftOut };
  }
  return { prepared: whole, leftOut: [] };
}

function isComposeProject(path: string): boolean {
  const opened = readText(findProjectFiles([path], []).files[0] ?? path);
  return 'text' in opened && /^\s*(?:image|build):/m.test(opened.text);
}

/** @throws InputError if there is no deployment at the path, or an option is invalid. */
export function loadForRehearsal(
  { path, options: given }: DeploymentChoice,
  ownFiles: ReadonlyMap<string, string>,
): LoadedDeployment {
  const files = new Map([...currentFileOverrides(), ...ownFiles]);
  const options = { ...given, sentinelsOptional: true } as const;
  const first = withFileOverrides(files, () => {
    const all = readOrError(() => prepare(path, { ...options, keepsUnmonitored: true }));
    return all instanceof InputError ? readOrError(() => prepare(path, options)) : all;
  });
  const errors =
    first instanceof InputError ? first.diagnostics.filter(({ severity }) => severity === 'error') : [];
  const fileOverrides = new Map([...files, ...inCurrentFormat(errors)]);
  if (fileOverrides.size > files.size) {
    const converted = loadForRehearsal({ path, options: given }, fileOverrides);
    return { ...converted, startProblem: converted.startProblem ?? startProblemOf(errors, []) };
  }
  const loaded =
    first instanceof InputError
      ? withFileOverrides(fileOverrides, () => loadMended(path, options))
      : { prepared: first, leftOut: [] };
  if (loaded.prepared === null) {
    if (!isComposeProject(path) || errors.some(({ at }) => pathKind(at.file) !== 'file')) throw first;
    return { ...loaded, startProblem: startProblemOf(errors, []), fileOverrides };
  }
  const { prepared, readOnly } = withWritableFiles(loaded.prepared);
  const moreCauses = readOnly.length === 0 ? [] : [`the config file of ${formatList(readOnly)} is read-only`];
  return {
    prepared,
    leftOut: loaded.leftOut,
    startProblem: startProblemOf(errors, moreCauses),
    fileOverrides,
  };
}
