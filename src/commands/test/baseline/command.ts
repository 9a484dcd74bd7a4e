/** `sentinelsim test --baseline`: tests two deployments, and fails only on what has become worse. */

import { saveCounterexamples } from '../../../analysis/search/saveCounterexamples.ts';
import { type JudgedTest, testDeployment } from '../../../analysis/verdict/testDeployment.ts';
import type { CommandHost } from '../../../cli/command.ts';
import { EXIT_INTERRUPTED, EXIT_OK, exitStatusOf } from '../../../cli/exitStatus.ts';
import { announceLongWork } from '../../../cli/longWork.ts';
import { clientArgs } from '../../../cli/options/deploymentOptions.ts';
import { requireArgs } from '../../../cli/options/questionOptions.ts';
import {
  printAnnotations,
  printConfigWarnings,
  printText,
  printToStderr,
  startProgress,
} from '../../../cli/printing.ts';
import { linesLeftAfter } from '../../../cli/reportLength.ts';
import { suggestedCommand } from '../../../cli/suggestedCommand.ts';
import { buildSearchPlan } from '../../../cli/testPlan.ts';
import { searchOptionsOf, setupWith, typicalScenarioOf } from '../../../cli/testSetup.ts';
import { UsageError } from '../../../cli/usageError.ts';
import { isRestartRequirement } from '../../../domain/scenario/operations.ts';
import { hasTimeline, type PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import { loadNotesOf, startFailuresOf } from '../../../domain/verdict/notChecked.ts';
import { isAccepted, type Verdict } from '../../../domain/verdict/verdict.ts';
import { assumptionsOf } from '../../../experiment/assumptions.ts';
import { withTestClients } from '../../../experiment/faults/testClients.ts';
import { parseRequirement } from '../../../experiment/requirements/parseRequirement.ts';
import {
  collectRequirements,
  isYearlyThreshold,
  projectThresholdsOfTest,
} from '../../../experiment/requirements/requirements.ts';
import { writableRunFolder } from '../../../input/scenarioWriter/runFolder.ts';
import { assertWritableFile, writeFile } from '../../../util/files/writeFiles.ts';
import { interruptibly } from '../../../util/interruptibly.ts';
import { unlessInputError } from '../../../util/parsing/diagnostic.ts';
import { resolveExample } from '../../../util/parsing/examples.ts';
import { pluralize } from '../../../util/text/format.ts';
import { shellCommand } from '../../../util/text/shellCommand.ts';
import { createPaint } from '../../../util/text/terminalColours.ts';
import type { TestRequest } from '../arguments.ts';
import { testJson } from '../report/ciOutputs.ts';
import { inconclusiveText } from '../report/reportLayout.ts';
import { type TestAlone, withoutBaseline } from '../report/withoutBaseline.ts';
import { changedLinesOf, counterpartOf } from './changedLines.ts';
import { isCutShort } from './compareTests.ts';
import { type Difference, differencesOf, verdictOfDifferences } from './differences.ts';
import { type Baseline, type LoadedTarget, loadTarget, withBaseline } from './loadBaseline.ts';
import {
  type BaselineResult,
  baselineAnnotations,
  baselineJunit,
  baselineMarkdown,
  baselineText,
  unchangedText,
} from './report.ts';
import { checkRollout } from './rollout/checkRollout.ts';
import { isUnchanged } from './unchanged.ts';

/** `old` is null if it is the same as `base`. */
async function testBoth(
  request: TestRequest,
  base: PreparedRun,
  old: PreparedRun | null,
  host: CommandHost,
): Promise<[before: JudgedTest, after: JudgedTest]> {
  const { time, ...untimed } = request;
  const runTest = async (settings: TestRequest, prepared: PreparedRun): Promise<JudgedTest> => {
    const plan = await interruptibly(() => buildSearchPlan(settings, prepared));
    const { runs, timeMs } = searchOptionsOf(settings, plan, host.worker);
    const scenarios = [old ?? [], base].flat().map(typicalScenarioOf);
    if (time === undefined && prepared === base)
      announceLongWork(host.output, scenarios, scenarios.length * runs, request.workers);
    const progress = startProgress(host.output, runs, timeMs);
    const setup = setupWith(progress, prepared === base ? '' : 'baseline', settings, host);
    return testDeployment(prepared, setup, { plan })
      .then(({ judge }) => judge())
      .finally(progress.clear);
  };
  const after = await runTest(request, base);
  if (old === null || host.interrupted.aborted) return [after, after];
  // A threshold may name a node that the baseline lacks.
  const require = [...projectThresholdsOfTest(base), ...request.require].filter(
    (text) =>
      !isYearlyThreshold(text) &&
      (!parseRequirement(text)?.when ||
        unlessInputError(() => collectRequirements(withTestClients(old), [text]))),
  );
  const same = { ...untimed, require, ...(time !== undefined && { runs: after.summary.coveredRuns }) };
  return [await runTest(same, old), after];
}

function resultText(
  verdict: Verdict,
  differences: readonly Difference[],
  before: JudgedTest,
  { summary, knownFailures }: JudgedTest,
): string {
  if (verdict === 'FAIL') return `Worse than the baseline. ${differences[0]!.text}`;
  if (verdict === 'INCONCLUSIVE')
    return (
      knownFailures.find(({ required }) => required === 'unexercised')?.text ?? inconclusiveText(summary)
    );
  if (isCutShort(before)) return 'Nothing was compared, because a node of the baseline does not start.';
  const countOf = (wanted: Difference['status']) =>
    differences.filter(({ status }) => status === wanted).length;
  if (countOf('new-warning') > 0)
    return `No check or figure is worse than in the baseline, but this adds ${pluralize(countOf('new-warning'), 'warning')}.`;
  const shared = countOf('still-fails');
  return `Nothing is worse than in the baseline.${shared === 0 ? '' : ` They have ${pluralize(shared, 'problem')} in common.`}`;
}

/** `testAlone` is `test` without `--baseline`. */
export async function baselineCommand(
  request: TestRequest,
  name: string,
  host: CommandHost,
  testAlone: TestAlone,
): Promise<number> {
  const target = await interruptibly(() => loadTarget(request));
  return withBaseline(request, name, target, (baseline) =>
    typeof baseline === 'string'
      ? withoutBaseline(request, name, baseline, host, testAlone)
      : compare(request, name, target, baseline, host),
  );
}

const UNCHANGED = 'The deployment is the same as in the baseline';

async function compare(
  request: TestRequest,
  name: string,
  { base, files }: LoadedTarget,
  { old, path, note: ofBaseline, withoutTemporaryPath }: Baseline,
  host: CommandHost,
): Promise<number> {
  const { output, interrupted } = host;
  const { target } = request;
  if (hasTimeline(base) !== hasTimeline(old))
    throw new UsageError(
      'error: only one of the target and --baseline has a timeline\nFix: Compare two deployments, or two scenarios.',
    );
  const out = writableRunFolder(request.out);
  assertWritableFile(request.junit, '--junit');
  const { deployment } = base.scenario;
  const warnings = printConfigWarnings(
    output,
    request.quiet ? [] : loadNotesOf(deployment),
    target,
    request.verbose,
    request,
  );
  const edits = changedLinesOf(
    old.scenario.deployment,
    deployment,
    files.map((file) => [file, counterpartOf(file, resolveExample(target), path)]),
  );
  const isSame = await interruptibly(() => isUnchanged(old, base, edits));
  const changedLines = (isSame ? [] : edits).map(({ text, at }) => ({
    text,
    at: at.map((each) => ({ ...each, file: withoutTemporaryPath(each.file) })),
  }));
  // The user may have meant --change as the difference.
  const note =
    (changedLines.length === 0 && request.change?.length ? ' --change applies to both.' : '') + ofBaseline;
  if (isSame && !request.json && request.junit === undefined) {
    collectRequirements(
      withTestClients(base),
      request.require.filter((text) => !isRestartRequirement(text)),
    );
    const result = `${UNCHANGED}, so nothing was simulated.${note}`;
    if (!request.quiet)
      printText(output, unchangedText(result, request.md === true, createPaint(output.colour)));
    return EXIT_OK;
  }
  const [before, after] = await testBoth(request, base, isSame ? null : old, host);
  if (interrupted.aborted) {
    printToStderr(output, 'Interrupted before the comparison');
    return EXIT_INTERRUPTED;
  }
  const { plan } = after;
  const { difference, ...rollout } = await interruptibly(() =>
    checkRollout(old, base, { seed: plan.seed, failovers: before.operations?.failovers }, out),
  );
  const differences = await interruptibly(() => differencesOf(before, after, difference));
  const verdict = verdictOfDifferences(differences, before, after);
  const findings = differences.flatMap(({ finding }) => finding ?? []);
  const saved = out === null ? [] : saveCounterexamples(findings, plan, out);
  const comparison: BaselineResult = {
    verdict,
    result:
      (isSame && isAccepted(verdict) ? `${UNCHANGED}.` : resultText(verdict, differences, before, after)) +
      note,
    differences,
    changedLines,
    rollout: [
      ...rollout.notes,
      ...(rollout.replay === null || difference ? [] : [`Replay: ${rollout.replay}`]),
    ],
    assumptions: assumptionsOf(('base' in plan.space ? plan.space.base : base).scenario),
    method: `${pluralize(after.summary.runs, 'run')}, ${isSame ? '' : `and ${before.summary.runs} of the baseline, `}seed ${plan.seed}${request.fault ? `, only under ${request.fault.join(' and ')}` : ''}`,
    next:
      (startFailuresOf(deployment).length > 0 ? suggestedCommand('check', request, []) : undefined) ??
      (saved[0] && shellCommand(saved[0].explainArgs)) ??
      (difference && rollout.replay) ??
      suggestedCommand('test', request, [...clientArgs(request), ...requireArgs(request)]),
  };
  if (request.junit !== undefined)
    writeFile(request.junit, baselineJunit(comparison, target, request.failOn === 'warning'), '--junit');
  if (process.env.GITHUB_ACTIONS === 'true') printAnnotations(output.err, baselineAnnotations(comparison));
  const status = exitStatusOf(
    verdict,
    differences.some((each) => each.status === 'new-warning') ? request : {},
  );
  if (request.json) {
    const baseline = {
      path: name,
      runs: isSame ? 0 : before.summary.runs,
      isUnchanged: isSame,
      differences: differences.map(({ finding, ...each }) => ({
        ...each,
        file: saved.find((run) => run.finding === finding)?.file ?? null,
      })),
      changedLines,
      rollout,
    };
    const splitVote = after.splitVote && { ...after.splitVote, replay: null };
    const own = testJson({ ...after, saved, splitVote }, target);
    printText(output, JSON.stringify({ ...own, verdict, baseline }));
  } else if (request.md) printText(output, baselineMarkdown(comparison));
  else if (!request.quiet || verdict !== 'PASS')
    printText(
      output,
      baselineText(comparison, createPaint(output.colour), linesLeftAfter(warnings, request.verbose)),
    );
  return status;
}
