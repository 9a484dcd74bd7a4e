/** Tries what a refused target may stand for, so that the refusal suggests only commands that get an answer. */

import { basename, dirname } from 'node:path';
import { sortBy, uniqBy } from 'es-toolkit';
import type { LoadOptions } from '../domain/deployment/loadOptions.ts';
import { loadOptionsToArgs } from '../domain/scenario/shownOptions.ts';
import { chartsOfValues, findDeployments } from '../load/findDeployments.ts';
import { listRepository } from '../load/repositoryFiles.ts';
import { withWayOut } from '../load/sentinelMentions.ts';
import { type Diagnostic, InputError, readOrError } from '../util/parsing/diagnostic.ts';
import { onIgnoredFlags } from '../util/parsing/ignoredFlags.ts';
import { addError, addNote, fileStart, type Problems, UNSUPPORTED_RULE } from '../util/parsing/problems.ts';
import { pathKind } from '../util/parsing/readFiles.ts';
import { isWithin } from '../util/paths.ts';
import { sentinelsimCommand } from '../util/text/shellCommand.ts';
import { loadLintContext } from '../verdict/check/loadLintContext.ts';

type TriedTarget = {
  readonly path: string;
  readonly overrides: readonly string[];
  readonly summary?: string;
};

/** Each try may run Helm or start containers. */
const TRIES_MAX = 24;
const REASONS_MAX = 3;
const UNLIKELY = /(?<![a-z])(?:tests?|testdata|e2e|ci|examples?|samples?|demos?)(?![a-z])/i;

/** Its deployments, then its charts, then those with each values file that fits them. Production comes first. */
function candidatesIn(folder: string, { at, code }: Diagnostic): TriedTarget[] {
  const { deployments, charts } = findDeployments(folder);
  const folders = listRepository(folder);
  const others = deployments.filter(
    ({ path, parts, isPartial }) =>
      code === 'several-deployments' ||
      !(isPartial || [path, ...parts].some((part) => isWithin(at.file, part))),
  );
  const unread = charts.filter((chart) => !deployments.some(({ path }) => dirname(path) === chart));
  const withValues = (charts.length === 0 ? [] : folders.flatMap(({ yamlFiles }) => yamlFiles))
    .filter(({ path, text }) => /values/.test(path) || /sentinel/i.test(text))
    .filter(({ path }) => basename(path) !== 'values.yaml' || !charts.includes(dirname(path)))
    .flatMap((file) => chartsOfValues(file, folders).map((path) => ({ path, overrides: [file.path] })))
    .filter(({ path }) => charts.includes(path));
  const nameOf = ({ path, overrides }: TriedTarget): string => [path, ...overrides].join();
  const rankOf = (each: TriedTarget): number =>
    UNLIKELY.test(nameOf(each)) ? 2 : Number(!/prod/i.test(nameOf(each)));
  const kinds: TriedTarget[][] = [others, unread.map((path) => ({ path, overrides: [] })), withValues];
  return uniqBy(
    kinds.flatMap((kind) => sortBy(kind, [rankOf])),
    nameOf,
  );
}

/** The errors with which `check` refuses the path, or none. Null if it has no Sentinel. */
function refusalOf(path: string, options: LoadOptions): readonly Diagnostic[] | null {
  const context = readOrError(() => loadLintContext(path, options));
  if (context instanceof InputError) return context.diagnostics;
  const errors = context.problems.filter(({ severity }) => severity === 'error');
  if (errors.some(({ rule }) => rule === 'no-sentinel')) return null;
  return context.groups.length > 0 ? [] : errors.filter(({ rule }) => rule === UNSUPPORTED_RULE);
}

const choicesOf = ({ choices = [] }: Diagnostic, { path, overrides }: TriedTarget): TriedTarget[] =>
  choices.map((file) => ({ path, overrides: [...overrides, file], summary: 'an Ansible project' }));

export function withTriedCandidates(
  error: InputError,
  targets: readonly string[],
  request: LoadOptions,
): InputError {
  const [first, target] = [error.diagnostics[0], targets[0]!];
  const isChoice = first?.code === 'several-deployments' || first?.choices !== undefined;
  if (targets.length !== 1 || !(isChoice || first?.rule === UNSUPPORTED_RULE))
    return withWayOut(error, targets);
  const { file = [], profile = [], set = [], hosts = new Map() } = request;
  const queue = choicesOf(first, { path: target, overrides: file });
  if (pathKind(target) === 'folder' && file.length === 0) queue.push(...candidatesIn(target, first));
  // The options may be meant for only one of the candidates.
  onIgnoredFlags(null);
  const notes: Problems = [];
  const refusals = isChoice ? [] : [error.diagnostics];
  for (let tries = 0; tries < TRIES_MAX && queue.length > 0; tries++) {
    const { path, overrides, summary = 'a Helm chart' } = queue.shift()!;
    const options = { file: overrides, profile, set, hosts };
    const refusal = refusalOf(path, options);
    const hint = sentinelsimCommand('check', [path, ...loadOptionsToArgs(options)]);
    if (refusal?.length === 0) addNote(notes, fileStart(overrides.at(-1) ?? path), summary, { hint });
    else if (refusal?.[0]?.choices) queue.unshift(...choicesOf(refusal[0], { path, overrides }));
    else if (refusal !== null) refusals.push(refusal);
  }
  const hasAnswer = notes.length > 0;
  if (hasAnswer && isChoice) addError(notes, fileStart(target), 'choose a deployment with Sentinels');
  const reasons = uniqBy(refusals, ([reason]) => reason!.message).slice(0, REASONS_MAX);
  if (!hasAnswer || !isChoice) notes.unshift(...(reasons.shift() ?? error.diagnostics));
  notes.push(...reasons.map(([reason]) => ({ ...reason!, severity: 'note' as const })));
  if (queue.length > 0) addNote(notes, fileStart(target), 'more candidates were not tried; pass a subfolder');
  return hasAnswer ? new InputError(notes) : withWayOut(new InputError(notes), targets);
}
