/** What `test`, `propertiesOf` and `check --fix` make of a deployment, computed in this process. */
import fc from 'fast-check';
import { evaluateProperties } from '../../properties/evaluateProperties.ts';
import { propertiesOf } from '../../properties/index.ts';
import { checkDeployment } from '../../src/analysis/check/findings.ts';
import { loadLintContext } from '../../src/analysis/check/loadLintContext.ts';
import { search, verdictOfSearch } from '../../src/analysis/search/search.ts';
import { buildSearchPlan } from '../../src/cli/testPlan.ts';
import { prepare } from '../../src/input/load/prepare.ts';
import { parseArguments } from '../../src/main.ts';
import { runCli } from '../support/cli.ts';
import { onlyFaultsArgs } from '../support/fewFaults.ts';
import { writeFiles } from '../support/inputFiles.ts';

/** The default plan of `test`, up to its first failure. Aborting the search also skips the shrinking. */
export async function verdictOfTest(path: string, flags: string[] = []) {
  const request = parseArguments(['test', path, ...flags]);
  const plan = buildSearchPlan(request, prepare(path, request));
  const runs = plan.space.cases.length;
  const stop = new AbortController();
  const progress = (done, failures) => (failures !== '' || done === runs) && stop.abort();
  const options = {
    runs,
    isAdaptive: !flags.includes('--runs'),
    timeMs: null,
    processes: 1,
    inProcessMs: Number.POSITIVE_INFINITY,
    evaluateProperties,
    progress,
  };
  const summary = await search(plan, options, stop.signal);
  const failed = summary.findings.find(({ verdict }) => verdict === 'falsified');
  return {
    verdict: verdictOfSearch(summary, []),
    runs: summary.runs,
    violation: failed?.counterexample.violation,
  };
}

/** The first error of the properties, or null. One run of fast-check answers for all runs of `test`. */
export function errorOfProperties(path: string): string | null {
  for (const { property } of propertiesOf(path).toReversed()) {
    const { failed, errorInstance } = fc.check(property, { numRuns: 1 });
    if (failed) return errorInstance.message;
  }
  return null;
}

const findingsOf = (path: string) => checkDeployment(loadLintContext(path, {}), () => false).findings;
const isError = ({ severity }) => severity === 'error';

export const errorsOfCheck = (path: string) =>
  findingsOf(path)
    .filter(isError)
    .map(({ rule }) => rule.id);

/** The lines that `test` gives as the cause, and those of the errors and warnings of `check`. */
export async function placesOf(path: string) {
  const { out } = await runCli(['test', path, '--workers', '1', '--out', writeFiles({})]);
  const cause = /^Cause .*?(?=^Fix )/ms.exec(out)?.[0].replace(/\n +/g, '') ?? '';
  const placeOf = ({ at }) => `${at.file.split('/').slice(-2).join('/')}:${at.line}`;
  const findings = findingsOf(path).filter(({ severity }) => severity !== 'note');
  return {
    causes: [...cause.matchAll(/([\w.-]+\/[\w.-]+:\d+)\)/g)].map(([, place]) => place),
    // A broken link is only a warning if writes go on, but it fails the test.
    errors: findings.filter((each) => isError(each) || each.consequence?.breaks).map(placeOf),
    findings: findings.map(placeOf),
  };
}

/** The verdict with which `check --fix` has written its fixes. Undefined if it has none. */
export async function verdictAfterFix(path: string): Promise<string | undefined> {
  return /^After +(\w+)/m.exec((await runCli(['check', path, '--unsafe-fixes', '--yes'])).out)?.[1];
}

/** The verdicts of `survive`, and of a study whose requirement is easy to meet. */
export async function otherVerdictsOf(path: string): Promise<string[]> {
  const study = [
    '--vary',
    'hz=10',
    '--require',
    'lostWrites atMost 1000000 a year',
    '--runs',
    '20',
    '--workers',
    '1',
  ];
  const results = [
    await runCli(['survive', path, '--runs', '1', '--json']),
    await runCli(['explore', path, ...study, ...onlyFaultsArgs('crash'), '--out', writeFiles({}), '--json']),
  ];
  // Both refuse a deployment in which no write succeeds.
  return results.map(({ status, out, err }) =>
    status === 2 && /write/.test(err) ? 'refused' : JSON.parse(out).verdict,
  );
}
