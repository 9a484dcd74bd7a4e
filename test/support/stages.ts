/** Like `runCli`, but with only the stages of a command that a test asserts on. */
import { prepareDespiteFailedStarts } from '../../src/analysis/check/failedStarts.ts';
import { maxFailingEventsOf } from '../../src/analysis/search/eventLimits.ts';
import { buildSearchPlan } from '../../src/cli/testPlan.ts';
import { reportSurvive, runSurvive } from '../../src/commands/survive/command.ts';
import { reportTest, runTest } from '../../src/commands/test/command.ts';
import { explainWithProgress } from '../../src/commands/test/report/progress.ts';
import { parseArguments } from '../../src/main.ts';
import { runCli, withOutput } from './cli.ts';
import { judgeTest } from './judging.ts';

const STAGES = { test: [runTest, reportTest], survive: [runSurvive, reportSurvive] };

const withHost = (work, options) =>
  withOutput(
    ({ out, err, worker }) =>
      work({ output: { out, err, colour: false }, worker, interrupted: new AbortController().signal }),
    options,
  );

/** `explain` is what `test` does between judging and printing. Other commands run whole. */
const withExplanation =
  (explain) =>
  (args, options = {}) => {
    if (args[0] !== 'test') return runCli(args, options);
    const request = parseArguments(args);
    return withHost(async (host) => {
      const base = prepareDespiteFailedStarts(request.target, request);
      const plan = buildSearchPlan(request, base);
      const judged = await judgeTest(base, request, { plan, maxFailingEvents: maxFailingEventsOf(plan) });
      const test = await explain(base, judged, request, host);
      return reportTest({ ...test, warnings: [] }, request, host);
    }, options);
  };

/** `test` seeks the cause and the fix, but does not shrink, try other seeds or save a run. */
export const runWithoutReplay = withExplanation((...args) => explainWithProgress(...args, null));

/** `test` only judges and prints. */
export const runWithoutFix = withExplanation((_, judged) => ({ ...judged, saved: [] }));

/** One output for each list of flags in `formats`. A command with separate stages simulates only once. */
export async function runInFormats(args, formats, options = {}) {
  const calls = formats.map((flags) => [...args, ...flags]);
  if (!(args[0] in STAGES)) return Promise.all(calls.map((each) => runCli(each, options)));
  const [run, report] = STAGES[args[0]];
  const { status: result, err } = await withHost((host) => run(parseArguments(args), host), options);
  const outputs = calls.map((each) =>
    withHost((host) => report(result, parseArguments(each), host), options),
  );
  return (await Promise.all(outputs)).map((each) => ({ ...each, err: err + each.err }));
}
