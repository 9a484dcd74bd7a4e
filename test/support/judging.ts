/** Results as data, without the cost of the later stages. */

import { DEFAULT_TEST, testSetupOf } from '../../src/cli/testSetup.ts';
import { fixSummaryLines } from '../../src/commands/check/report/fixSummary.ts';
import { createSurviveTaskHandler } from '../../src/commands/survive/failureTask.ts';
import { judgeSurvival } from '../../src/commands/survive/judgeSurvival.ts';
import { survivalVerdictOf } from '../../src/commands/survive/survive.ts';
import { differencesOf, verdictOfDifferences } from '../../src/commands/test/baseline/differences.ts';
import { deploymentSource, Revision } from '../../src/diagnosis/remedies/revision.ts';
import { fixDeployment } from '../../src/diagnosis/repair/fixDeployment.ts';
import { Trials } from '../../src/diagnosis/repair/trials.ts';
import { Workers } from '../../src/experiment/pool/workers.ts';
import { gatherEvidence } from '../../src/verdict/evidence.ts';
import { testDeployment } from '../../src/verdict/testDeployment.ts';
import { NO_WORKER } from './commandHost.ts';

/** What stands against a PASS in the files alone. */
export const knownFailuresOf = (prepared) => gatherEvidence('alerts', { prepared });

export const setupOf = (settings = {}) =>
  testSetupOf(
    { ...DEFAULT_TEST, workers: 1, ...settings },
    NO_WORKER,
    () => {},
    new AbortController().signal,
  );

/** `settings` are the options of `test`, and `options` those of its search. */
export const searchTest = (prepared, settings = {}, options = {}) =>
  testDeployment(prepared, setupOf(settings), options);

/**
 * What `check --fix` would write, without the simulations of its findings. `settings` can shorten the test that
 * confirms each step.
 */
export async function chooseFixes(path, options = {}, settings = {}) {
  const source = deploymentSource(path, {});
  const base = new Revision(source, source.loadContext());
  const trials = new Trials(setupOf(settings), base);
  const outcome = await fixDeployment(base, options, trials);
  return {
    ...outcome,
    judge: () => trials.judged(outcome.revision),
    summary: async () => (await fixSummaryLines(base, outcome, trials)).join('\n'),
  };
}

export const judgeTest = async (...args) => (await searchTest(...args)).judge();

/** What `--baseline` finds between two judged tests, without the rollout and the search for causes. */
export function compareTests(before, after) {
  const differences = differencesOf(before, after);
  return { verdict: verdictOfDifferences(differences, before, after), differences };
}

export const surviveOptions = (runs = 1) => ({
  seed: 1,
  runs,
  workers: new Workers(createSurviveTaskHandler(), { name: 'survive', data: null }, NO_WORKER),
  stop: new AbortController().signal,
  progress() {},
});

/** `survive` without the double failures and the search for an improvement. */
export async function judgeSurvive(prepared, runs = 1) {
  const { stages, knownFailures } = await judgeSurvival(prepared, [], surviveOptions(runs));
  return { verdict: survivalVerdictOf(stages, knownFailures), knownFailures };
}
