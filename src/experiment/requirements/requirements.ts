/** Reads `--require` options: conditions on every run, or on a percentile of the runs. */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import { SURVIVES_NEXT_CRASH } from '../../domain/runResult/nextCrash.ts';
import { isRestartRequirement } from '../../domain/scenario/operations.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { hasTimeline } from '../../domain/scenario/preparedRun.ts';
import { readExpectations } from '../../domain/scenario/readExpectations.ts';
import type { Expectation } from '../../domain/scenario/scenario.ts';
import { isThresholdName } from '../../domain/scenario/thresholdTable.ts';
import { isInputError, type Position } from '../../util/parsing/diagnostic.ts';
import {
  addError,
  fileStart,
  type Problems,
  throwIfErrors,
  toInputError,
} from '../../util/parsing/problems.ts';
import { requireText } from '../../util/parsing/readFiles.ts';
import { child, itemsOf, readYaml, toPlain } from '../../util/parsing/yamlTree.ts';
import { withTestClients } from '../faults/testClients.ts';
import { limitOf, type Requirement } from './evaluateRequirement.ts';
import { underNamedFaults, withoutFaultOptions } from './namedFaults.ts';
import { parseRequirement, requireOption } from './parseRequirement.ts';

/**
 * Reads requirements for a deployment.
 * @throws InputError whose position has the `--require` option in place of a file name.
 */
export function readRequirements(
  texts: readonly string[],
  deployment: Deployment,
  clients: readonly string[],
): Requirement[] {
  const problems: Problems = [];
  const requirements = texts.flatMap((text) => readRequirement(text, { deployment, clients }, problems));
  throwIfErrors(problems);
  return requirements;
}

/** With generic clients, a threshold on downtime can be one check for each. The verdict is the same for all spellings. */
function textsByClient(
  { text, expectation, percentile }: Requirement,
  { isDeployment, scenario: { clients, expect } }: PreparedRun,
): string[] {
  const isGeneric =
    isDeployment ||
    (expect.length === 0 && clients.some(({ isAdded, measuresLossOnly }) => isAdded && measuresLossOnly));
  if (!isGeneric || expectation.kind !== 'downtime' || expectation.client !== null) return [text];
  const { textFor, isNamedByClient } = parseRequirement(text)!;
  const texts = clients.flatMap(({ name, measuresLossOnly }) => (measuresLossOnly ? [] : textFor(name)));
  // In these two cases, a check of each client can differ from a check of the longest downtime.
  if (texts.length > 1 && expectation.atLeastUs !== null) return [text];
  if (texts.length > 1 && percentile !== null) return texts;
  return isNamedByClient ? texts : [text];
}

/** "no failover" is a count of zero, which has a figure and lets a run end early. */
function asCount(expectation: Expectation): Expectation {
  return expectation.kind === 'failover' && !expectation.happens
    ? { kind: 'failovers', text: expectation.text, atLeast: null, atMost: 0 }
    : expectation;
}

interface RequirementScope {
  /** True if each run has the scenario's own timeline, and no other fault. */
  readonly isOwnTimeline?: boolean;
  /** Without a file, the scenario's thresholds are checked too, but a printed counterexample lacks them. */
  readonly hasFile?: boolean;
  /** The thresholds of the project, if not those of `projectThresholdsOf`. */
  readonly stated?: readonly string[];
}

/** Under other faults than those for which they were written, only upper limits make sense. */
function expectedThresholds(
  { scenario, path }: PreparedRun,
  { isOwnTimeline, hasFile = path !== '' }: RequirementScope,
): Requirement[] {
  const root = hasFile && scenario.expect.length > 0 ? readYaml(requireText(path), path, []) : null;
  const items = itemsOf(child(root ?? undefined, 'expect')).map((item) => JSON.stringify(toPlain(item)));
  const applies = (expectation: Expectation): boolean => {
    if (expectation.kind === 'check')
      return isOwnTimeline === true && expectation.name === SURVIVES_NEXT_CRASH;
    return isOwnTimeline ? isThresholdName(expectation.kind) : limitOf(expectation) !== null;
  };
  return scenario.expect.flatMap((expectation, index) =>
    applies(expectation)
      ? {
          text: expectation.text,
          yaml: items[index] ?? '',
          expectation: asCount(expectation),
          percentile: null,
        }
      : [],
  );
}

/** @throws InputError if a requirement limits a yearly figure. */
export function assertNotYearly(texts: readonly string[]): void {
  const problems: Problems = [];
  for (const text of texts.filter(isYearlyThreshold))
    addError(
      problems,
      fileStart(requireOption(text)),
      'no year is simulated by run, test or explain, nor by explore with a range or --fault',
      {
        expected: 'a threshold of test, such as downtime within 15s',
        hint: 'to compare yearly figures, give explore --vary a list of values, and leave out --fault',
      },
    );
  throwIfErrors(problems);
}

/** Calls `read`, and reports its errors at `at`. */
function reportingAt(at: Position, read: () => unknown): void {
  try {
    read();
  } catch (error) {
    throw isInputError(error) ? toInputError(error.diagnostics.map((each) => ({ ...each, at }))) : error;
  }
}

/** @throws InputError if a threshold or its fault is invalid. */
export function readRequirementsFor(base: PreparedRun, texts: readonly string[]): Requirement[] {
  const { deployment, clients } = base.scenario;
  const requirements = readRequirements(
    [...new Set(texts)],
    deployment,
    clients.map(({ name }) => name),
  );
  for (const text of texts) {
    const when = parseRequirement(text)?.when;
    if (when)
      reportingAt({ file: requireOption(text), line: 1, column: when.column }, () =>
        underNamedFaults(base, when.faults),
      );
  }
  return requirements;
}

/** Those of `x-sentinelsim.require`. They are meant for the faults of `test`, and not for any timeline. */
export function projectThresholdsOf(base: PreparedRun): string[] {
  const stated = hasTimeline(base) ? [] : (base.scenario.deployment.require ?? []);
  for (const { text, at } of stated)
    if (!isRestartRequirement(text))
      reportingAt(at, () => readRequirementsFor(withTestClients(base), [text]));
  return stated.map(({ text }) => text);
}

/** `test` also holds a deployment to them under `--fault`. `explore` adds its faults after loading, and does not. */
export const projectThresholdsOfTest = (base: PreparedRun): string[] =>
  projectThresholdsOf(base.reading?.fault?.length ? withoutFaultOptions(base) : base);

export const isYearlyThreshold = (text: string): boolean => parseRequirement(text)?.isYearly === true;

/** The thresholds from a scenario's `expect` list, then those of the project, then those in `texts`. */
export function collectRequirements(
  base: PreparedRun,
  texts: readonly string[],
  scope: RequirementScope = {},
): Requirement[] {
  assertNotYearly(texts);
  const all = [
    ...(scope.stated ?? projectThresholdsOf(base)).filter(
      (text) => !isYearlyThreshold(text) && !isRestartRequirement(text),
    ),
    ...texts,
  ];
  const requirements = [
    ...expectedThresholds(base, scope),
    ...readRequirementsFor(
      base,
      readRequirementsFor(base, all).flatMap((each) => textsByClient(each, base)),
    ),
  ];
  return scope.isOwnTimeline
    ? requirements.map((each) => ({ ...each, appliesToEveryRun: true }))
    : requirements;
}

interface RequirementContext {
  readonly deployment: Deployment;
  readonly clients: readonly string[];
}

function readRequirement(text: string, context: RequirementContext, problems: Problems): Requirement[] {
  const file = requireOption(text);
  const parsed = parseRequirement(text, problems);
  if (parsed === null) return [];
  const { yaml, percentile, isYearly, columnOf, when } = parsed;
  const yamlProblems: Problems = [];
  const root = readYaml(`[${yaml}]`, file, yamlProblems);
  const [expectation] =
    root === null ? [] : readExpectations(root, { ...context, problems: yamlProblems }).map(asCount);
  for (const problem of yamlProblems) {
    problems.push({ ...problem, at: { ...problem.at, column: columnOf(problem.at.column - 1) } });
  }
  if (expectation === undefined) return [];
  if (percentile !== null && limitOf(expectation) === null) {
    addError(problems, fileStart(file), 'a percentile needs a metric with an upper threshold', {
      shown: text,
      expected:
        'downtime, failover, lostWrites or failovers with a threshold, as in: p99 downtime within 15s',
    });
    return [];
  }
  return [
    { text: text.trim(), yaml, expectation, percentile, isYearly, ...(when && { faults: when.faults }) },
  ];
}
