/** Runs the search for a fix beside a progress line. */

import type { CommandHost } from '../../../cli/command.ts';
import { startProgress } from '../../../cli/printing.ts';
import { setupWith } from '../../../cli/testSetup.ts';
import { MAX_REPAIR_RUNS } from '../../../diagnosis/repair/trials.ts';
import type { PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import type { JudgedTest } from '../../../verdict/testDeployment.ts';
import type { TestRequest } from '../arguments.ts';
import { type ExplainedTest, type ExplainOptions, explainTest } from '../explainTest.ts';

export function explainWithProgress(
  base: PreparedRun,
  judged: JudgedTest,
  request: TestRequest,
  host: CommandHost,
  options: ExplainOptions,
): Promise<ExplainedTest> {
  const { time, ...untimed } = request;
  const fixing = startProgress(host.output, MAX_REPAIR_RUNS, null, 'up to ');
  const sameExtent = time === undefined ? request : { ...untimed, runs: judged.summary.runs };
  const setup = setupWith(fixing, 'trying fixes', sameExtent, host);
  return explainTest(base, judged, setup, request, options).finally(fixing.clear);
}
