/** What `run` and `explain` find out about a run, as data. Each function takes the arguments of `run`. */

import { prepareRun } from '../../src/commands/run/prepareRun.ts';
import { diagnoseRun } from '../../src/diagnosis/diagnoseRun.ts';
import { withFurtherChanges } from '../../src/load/furtherChanges.ts';
import { parseArguments } from '../../src/main.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';

export const preparedRunOf = (args) => prepareRun(parseArguments(['run', ...args])).prepared;

export function diagnosisOf(args) {
  const request = parseArguments(['run', ...args]);
  const { prepared } = prepareRun(request);
  const reload = (change) => prepareRun(withFurtherChanges(request, change)).prepared;
  return diagnoseRun(prepared, simulate(prepared, request.seed), reload);
}

/** `changes` are separated by spaces. */
export const diagnose = (faults, changes = '', ...more) =>
  diagnosisOf([
    'examples/basic',
    ...faults.flatMap((each) => ['--fault', each]),
    ...(changes.match(/\S+/g) ?? []).flatMap((each) => ['--change', each]),
    ...more,
  ]);
