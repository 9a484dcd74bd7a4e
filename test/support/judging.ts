/** Verdicts as data, without the cost of a cause, a fix or a report. */

import { gatherEvidence } from '../../src/analysis/verdict/evidence.ts';
import { testDeployment } from '../../src/analysis/verdict/testDeployment.ts';
import { DEFAULT_TEST, testSetupOf } from '../../src/cli/testSetup.ts';
import { createSurviveTaskHandler } from '../../src/commands/survive/failureTask.ts';
import { judgeSurvival } from '../../src/commands/survive/judgeSurvival.ts';
import { survivalVerdictOf } from '../../src/commands/survive/survive.ts';
import { Workers } from '../../src/experiment/pool/workers.ts';
import { NO_WORKER } from './cli.ts';

/** What stands against a PASS in the files alone. */
export const knownFailuresOf = (prepared) => gatherEvidence('alerts', { prepared });

/** `settings` are the options of `test`, and `options` those of its search. */
export function searchTest(prepared, settings = {}, options = {}) {
  const { signal } = new AbortController();
  const setup = testSetupOf({ ...DEFAULT_TEST, workers: 1, ...settings }, NO_WORKER, () => {}, signal);
  return testDeployment(prepared, setup, options);
}

export const judgeTest = async (...args) => (await searchTest(...args)).judge();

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
