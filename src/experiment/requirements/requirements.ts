/** `--require`: what a user demands of every run, or of a percentile of the runs. */
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { RunDocument } from '../../domain/document/runDocument.ts';
import { failoverTimeMs, lostWritesOf, promotionsOf } from '../../domain/metrics/figures.ts';
import { downtimeMs } from '../../domain/metrics/outage.ts';
import { readExpectations } from '../../domain/scenario/expectations.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { Expectation } from '../../domain/scenario/scenario.ts';
import { addError, type Problems, startOf, throwErrors } from '../../util/parsing/problems.ts';
import { readYaml } from '../../util/parsing/yamlTree.ts';
import type { PropertyVerdict } from './propertyVerdict.ts';
import { readSentence } from './requirementText.ts';

export interface Requirement {
  /** As the user wrote it. */
  readonly text: string;
  /** The same as an entry of a scenario's `expect`, in YAML. */
  readonly yaml: string;
  readonly expectation: Expectation;
  /** Null: every run has to meet it. */
  readonly percentile: number | null;
}

/**
 * Reads requirements for a deployment.
 * @throws InputError, with `--require` in place of a file and the number of the requirement in place of the line.
 */
export function readRequirements(
  texts: readonly string[],
  deployment: Deployment,
  clients: readonly string[],
): Requirement[] {
  const problems: Problems = [];
  const requirements = texts.flatMap((text) => readRequirement(text, { deployment, clients }, problems));
  throwErrors(problems);
  return requirements;
}

/** Of a deployment, the time without writes is that of an application that no fault hits itself. */
function ofTheApp(text: string, { isDeployment, scenario }: PreparedRun): string {
  const isOpen = isDeployment && /^(p\S+ +)?downtime +\S+ +\S+$/.test(text.trim());
  return isOpen ? `${text.trim()} of ${scenario.clients[0]!.name}` : text;
}

/** What is required of a deployment or a scenario, and the limits that a scenario expects to be kept. */
export function limitsFor(base: PreparedRun, texts: readonly string[]): Requirement[] {
  const { scenario, isDeployment, path } = base;
  const { deployment, clients, expect } = scenario;
  const items: readonly unknown[] = isDeployment ? [] : (parse(readFileSync(path, 'utf8')).expect ?? []);
  const expected = items.flatMap((item, place): Requirement[] => {
    const expectation = expect[place]!;
    if (limitOf(expectation) === null) return [];
    return [{ text: expectation.text, yaml: JSON.stringify(item), expectation, percentile: null }];
  });
  const required = [...new Set(texts)].map((text) => ofTheApp(text, base));
  return [
    ...expected,
    ...readRequirements(
      required,
      deployment,
      clients.map(({ name }) => name),
    ),
  ];
}

interface Known {
  readonly deployment: Deployment;
  readonly clients: readonly string[];
}

function readRequirement(text: string, known: Known, problems: Problems): Requirement[] {
  const file = `--require "${text}"`;
  const sentence = readSentence(text, file, problems);
  if (sentence === null) return [];
  const { yaml, percentile, columnOf } = sentence;
  const found: Problems = [];
  const root = readYaml(`[${yaml}]`, file, found);
  const [expectation] = root === null ? [] : readExpectations(root, { ...known, problems: found });
  for (const problem of found) {
    problems.push({ ...problem, at: { ...problem.at, column: columnOf(problem.at.column - 1) } });
  }
  if (expectation === undefined) return [];
  if (percentile !== null && limitOf(expectation) === null) {
    addError(problems, startOf(file), 'a percentile needs an upper limit of something measured', {
      found: text,
      expected: 'p99 of downtime, failover, lostWrites or failovers, and a limit: p99 downtime within 15s',
    });
    return [];
  }
  return [{ text: text.trim(), yaml, expectation, percentile }];
}

/** The upper limit of a requirement, in the unit of {@link measured}: milliseconds, or a count. */
export function limitOf(expectation: Expectation): number | null {
  switch (expectation.kind) {
    case 'failover':
      return expectation.withinUs === null ? null : expectation.withinUs / 1000;
    case 'downtime':
      return expectation.atMostUs === null ? null : expectation.atMostUs / 1000;
    case 'lostWrites':
    case 'failovers':
      return expectation.atMost;
    default:
      return null;
  }
}

/** True when the run can tell: a failover was due, and there is a master to compare acknowledged writes with. */
function isDecided(expectation: Expectation, run: RunDocument): boolean {
  if (expectation.kind === 'failover' && expectation.happens) {
    return run.failovers.length > 0 || run.events.some(({ event }) => event === '+odown');
  }
  if (expectation.kind === 'lostWrites')
    return clientsOf(run, expectation.client).every(({ lost }) => lost !== null);
  return true;
}

function clientsOf(run: RunDocument, client: string | null) {
  return run.clients.filter(({ name }) => client === null || name === client);
}

/** What is measured in one run: milliseconds, or a count; infinite for a failover that did not succeed. */
function measured(expectation: Expectation, run: RunDocument): number {
  switch (expectation.kind) {
    case 'downtime':
      return downtimeMs(clientsOf(run, expectation.client));
    case 'lostWrites':
      return lostWritesOf(clientsOf(run, expectation.client)) ?? 0;
    case 'failovers':
      return promotionsOf(run).length;
    default: {
      const [completed] = promotionsOf(run);
      return completed === undefined ? Number.POSITIVE_INFINITY : failoverTimeMs(completed, run);
    }
  }
}

/** Judges one run, whose scenario expects exactly the requirements; `place` is this one's number among them. */
export function judgeRequirement(requirement: Requirement, run: RunDocument, place: number): PropertyVerdict {
  const { expectation, percentile } = requirement;
  if (!isDecided(expectation, run)) return { violation: null, witnessed: false };
  const value = limitOf(expectation) === null ? {} : { value: measured(expectation, run) };
  if (percentile !== null) return { violation: null, witnessed: true, ...value };
  const { held, observed } = run.expectations[place]!;
  return { violation: held ? null : `observed ${observed}`, witnessed: true, ...value };
}
