/** What `test`, `propertiesOf` and `check --fix` make of a deployment, computed in this process. */
import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { SETTINGS } from '../../src/domain/deployment/changes/settingTable.ts';
import { prepare } from '../../src/load/prepare.ts';
import { parseArguments } from '../../src/main.ts';
import { propertiesOf } from '../../src/properties.ts';
import { checkDeployment } from '../../src/verdict/check/findings.ts';
import { loadLintContext } from '../../src/verdict/check/loadLintContext.ts';
import { verdictOfSearch } from '../../src/verdict/search/search.ts';
import { runCli } from '../support/cli.ts';
import { diagnosisOf } from '../support/diagnosis.ts';
import { onlyFaultsArgs } from '../support/fewFaults.ts';
import { writeFiles } from '../support/inputFiles.ts';
import { judgeSurvive, searchTest } from '../support/judging.ts';
import { runWithoutReplay } from '../support/stages.ts';

/** The default plan of `test`, up to its first failure. */
export async function verdictOfTest(path: string, flags: string[] = []) {
  const request = parseArguments(['test', path, ...flags]);
  const { summary } = await searchTest(prepare(path, request), request, { stopsAtFirstFailure: true });
  const failed = summary.findings.find(({ verdict }) => verdict === 'falsified');
  return {
    verdict: verdictOfSearch(summary, []),
    check: failed?.check.name,
    violation: failed?.counterexample.violation,
  };
}

/** The first error of the checks, or null. One run of fast-check answers for all runs of `test`. */
export function errorOfProperties(path: string, failedCheck?: string): string | null {
  const all = propertiesOf(path).filter(({ name }) => name !== 'no-known-failure');
  // A property that passes takes all runs, so the one that should fail comes first.
  for (const { property } of new Set([all.find(({ name }) => name === failedCheck) ?? all[0], ...all])) {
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

/** Lines wrap anywhere in a long path, and the commands end their sentences differently. */
const squeezed = (text: string) => text.replace(/[\s.]/g, '').toLowerCase();

/** The Cause, and each Fix after it. */
const CAUSE_AND_FIX = /^Cause .*?^Fix .*?\n(?! |Fix )/ms;

const CITED_SETTING = new RegExp(
  String.raw`(${Object.keys(SETTINGS).join('|')}) ?([\w-]+) ?\(([^()]+):(\d+)\)`,
  'g',
);

const placeOf = (file: string, line: number | string) => `${file.split('/').slice(-2).join('/')}:${line}`;

/** The places that follow a setting and its value, and whose line has both. */
function settingPlacesIn(text: string): string[] {
  const lettersOf = (words: string) => words.toLowerCase().replace(/[^a-z]/g, '');
  return [...text.matchAll(CITED_SETTING)].flatMap(([, name, value, file, line]) => {
    const written = readFileSync(file, 'utf8').split('\n')[line - 1].replace('monitor', 'quorum');
    const isTrue = lettersOf(written).includes(lettersOf(name)) && written.split(/[^\w.-]/).includes(value);
    return isTrue ? placeOf(file, line) : [];
  });
}

const editsOf = ({ plan, needs }, context) => [
  ...needs.flatMap((each) => editsOf(each, context)),
  ...(plan(context) ? [squeezed(plan(context).text)] : []),
];

/** The lines and fixes that `test`, `run` and `explain` give for the cause, and the errors and warnings of `check`. */
export async function adviceOf(path: string) {
  const read = async (pattern: RegExp, ...args: string[]) => {
    const text = pattern.exec((await runWithoutReplay(args)).out)?.[0].replace(/\n */g, '') ?? '';
    return {
      places: [...text.matchAll(/([\w.-]+\/[\w.-]+:\d+)\)/g)].map(([, place]) => place),
      settingPlaces: settingPlacesIn(text),
      // This label stands between a fix and its remark, and is no part of either.
      text: squeezed(text).replaceAll('(notsimulated)', ''),
    };
  };
  // Another Cause gives the line of a timer or limit, for which `check` may have no finding.
  const { problem } = diagnosisOf([path]).cause();
  const context = loadLintContext(path, {});
  return {
    test: await read(CAUSE_AND_FIX, 'test', path),
    ...(problem && {
      run: await read(CAUSE_AND_FIX, 'run', path),
      explain: await read(CAUSE_AND_FIX, 'explain', path),
    }),
    findings: findingsOf(path)
      .filter(({ severity }) => severity !== 'note')
      // This finding says that no rule knows the cause, so it has no line or fix to compare.
      .filter(({ rule }) => rule.id !== 'failover-test-fails')
      .map((each) => ({
        place: placeOf(each.at.file, each.at.line),
        // A broken link is only a warning if writes go on, but it fails the test.
        isFatal: isError(each) || each.consequence?.breaks !== undefined,
        edits: each.repairs.flatMap((repair) => editsOf(repair, context)),
        alternatives: each.fix
          .replace(/ If this Redis is a cache.*/, '')
          .split(/ (?:Or|Better:) /)
          .map((fix) => squeezed(fix)),
      })),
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
  const { status, out, err } = await runCli([
    'explore',
    path,
    ...study,
    ...onlyFaultsArgs('crash'),
    '--out',
    writeFiles({}),
    '--json',
  ]);
  // A study refuses a deployment in which no write succeeds.
  return [
    (await judgeSurvive(prepare(path))).verdict,
    status === 2 && /write/.test(err) ? 'refused' : JSON.parse(out).verdict,
  ];
}
