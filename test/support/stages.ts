/** Like `runCli`, but with only the stages of a command that a test asserts on. */

import { runAlerts } from '../../src/addons/alerts/command.ts';
import { reportAlerts } from '../../src/addons/alerts/report/reportAlerts.ts';
import { reportRehearsal, runRehearsal } from '../../src/addons/runbooks/command.ts';
import { resolveTargets } from '../../src/cli/resolveTargets.ts';
import { buildSearchPlan } from '../../src/cli/testPlan.ts';
import { runExplore } from '../../src/commands/explore/command.ts';
import { reportExplore } from '../../src/commands/explore/report/reportExplore.ts';
import { reportSurvive, runSurvive } from '../../src/commands/survive/command.ts';
import { reportTest, runTest } from '../../src/commands/test/command.ts';
import { explainWithProgress } from '../../src/commands/test/report/progress.ts';
import { COMMANDS, parseArguments } from '../../src/main.ts';
import { prepareDespiteFailedStarts } from '../../src/verdict/check/failedStarts.ts';
import { maxFailingEventsOf } from '../../src/verdict/search/eventLimits.ts';
import { parseOutput, runCli, withHost, withOutputs } from './cli.ts';
import { commandHost } from './commandHost.ts';
import { judgeTest } from './judging.ts';

const STAGES = {
  test: [runTest, reportTest],
  survive: [runSurvive, reportSurvive],
  explore: [runExplore, reportExplore],
  alerts: [runAlerts, reportAlerts],
  rehearse: [runRehearsal, reportRehearsal],
};

const requestOf = (args, { output }) =>
  resolveTargets(
    COMMANDS.find(({ name }) => name === args[0]),
    parseArguments(args),
    output,
  );

/** `explain` is what `test` does between judging and printing. Other commands run whole. */
const withExplanation =
  (explain) =>
  (args, options = {}) => {
    if (args[0] !== 'test') return runCli(args, options);
    return withHost(async (host) => {
      const request = await requestOf(args, host);
      const base = prepareDespiteFailedStarts(request.target, request);
      const plan = buildSearchPlan(request, base);
      const judged = await judgeTest(base, request, { plan, maxFailingEvents: maxFailingEventsOf(plan) });
      const test = await explain(base, judged, request, host);
      return withOutputs(request, () => reportTest({ ...test, warnings: [] }, request, host));
    }, options);
  };

/** `test` seeks the cause and the fix, but does not shrink, try other seeds or save a run. */
export const runWithoutReplay = withExplanation((...args) => explainWithProgress(...args, { folder: null }));

/** The same as data. */
export const testResultOf = async (...args) =>
  parseOutput(await runWithoutReplay(['test', ...args, '--json']));

/** `test` only judges and prints. */
export const runWithoutFix = withExplanation((_, judged) => ({ ...judged, saved: [] }));

/**
 * One output for each list of flags in `formats`. A command with separate stages simulates once, with the first list.
 * So that list decides how its warnings are printed, and whether `explore` adds a year to a goal or a timeline.
 */
export async function runInFormats(args, formats, options = {}) {
  const calls = formats.map((flags) => [...args, ...flags]);
  if (!(args[0] in STAGES)) return Promise.all(calls.map((each) => runCli(each, options)));
  const [run, report] = STAGES[args[0]];
  const outputs = [];
  await withHost(async (host) => {
    const first = await requestOf(calls[0], host);
    let result = null;
    await withOutputs(first, async () => {
      result = await run(first, host);
    });
    for (const each of calls) {
      const { printed, ...ownHost } = commandHost();
      const request = await requestOf(each, ownHost);
      const status = await withOutputs(request, () => report(result, request, ownHost));
      outputs.push({ status, out: printed.out, err: host.printed.err + printed.err });
    }
  }, options);
  return outputs;
}
