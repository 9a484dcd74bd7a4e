/** Verdicts as data, without the cost of a cause, a fix or a report. */

import { gatherEvidence } from '../../src/analysis/verdict/evidence.ts';
import { testDeployment } from '../../src/analysis/verdict/testDeployment.ts';
import { DEFAULT_TEST, testSetupOf } from '../../src/cli/testSetup.ts';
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
