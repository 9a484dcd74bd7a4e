import { causeAndFixRows } from '../../../cli/causeAndFix.ts';
import type { CommandHost } from '../../../cli/command.ts';
import { EXIT_INTERRUPTED, EXIT_OK, exitStatusOf, failsBuild } from '../../../cli/exitStatus.ts';
import { announceLongWork } from '../../../cli/longWork.ts';
import { clientArgs, requestedApplications } from '../../../cli/options/deploymentOptions.ts';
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
import { isAllowed } from '../../../domain/deployment/allowedRules.ts';
import { narrowId } from '../../../domain/deployment/ids.ts';
import { isRestartRequirement, SURVIVES_ROLLOUT } from '../../../domain/scenario/operations.ts';
import { hasTimeline, type PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import { shownFault } from '../../../domain/scenario/shownOptions.ts';
import { RUN_RULES } from '../../../domain/verdict/acceptance.ts';
import { scenarioNotesOf, startFailuresOf, unreadFilesOf } from '../../../domain/verdict/notChecked.ts';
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
import { InterruptedError } from '../../../util/environmentError.ts';
import { writeOutput } from '../../../util/files/outputFiles.ts';
import { interruptibly } from '../../../util/interruptibly.ts';
import { unlessInputError } from '../../../util/parsing/diagnostic.ts';
import { pluralize } from '../../../util/text/format.ts';
import { createPaint } from '../../../util/text/terminalColours.ts';
import type { JudgedTest } from '../../../verdict/testDeployment.ts';
import { testDeployment } from '../../../verdict/testDeployment.ts';
import type { TestRequest } from '../arguments.ts';
import { endsAsInterrupted } from '../explainTest.ts';
import { testJson } from '../report/ciOutputs.ts';
import { explainWithProgress } from '../report/progress.ts';
import { inconclusiveText } from '../report/reportLayout.ts';
import type { MissingBaseline } from '../report/withoutBaseline.ts';
import { acceptanceOf } from './acceptance.ts';
import { upgradeNotesOf, withUpgrades } from './chartUpgrade.ts';
import { isCutShort } from './compareTests.ts';
import { type BaselineDifference, isNew, isRegression, unknownInOneOf } from './differences.ts';
import { type ChangeUnderTest, changeOf, type JudgedChange, judgeChange } from './judgeChange.ts';
import { type Baseline, type LoadedTarget, loadTarget, withBaseline } from './loadBaseline.ts';
import {
  type BaselineResult,
  baselineAnnotations,
  baselineJunit,
  baselineMarkdown,
  baselineText,
  unchangedText,
} from './report.ts';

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
  differences: readonly BaselineDifference[],
  before: JudgedTest,
  after: JudgedTest,
): string {
  const { summary, knownFailures } = after;
  if (verdict === 'FAIL') return `Worse than the baseline. ${differences[0]!.text}`;
  if (unknownInOneOf(before, after).length > 0)
    return 'It may be worse than the baseline: a part of the input is unknown in one revision.';
  if (differences.some(isRegression))
    return `It may be worse than the baseline. ${knownFailures.find(({ mayRefute }) => mayRefute)!.text}`;
  if (verdict === 'INCONCLUSIVE')
    return (
      knownFailures.find(({ required }) => required === 'unexercised')?.text ?? inconclusiveText(summary)
    );
  if (isCutShort(before)) return 'Nothing was compared, because a node of the baseline does not start.';
  const countOf = (wanted: BaselineDifference['status']) =>
    differences.filter(({ status }) => status === wanted).length;
  if (countOf('accepted') > 0) return `This change is accepted. ${differences[0]!.text}`;
  const warnings = countOf('new-warning');
  if (warnings > 0 && differences[0]!.label === SURVIVES_ROLLOUT) return differences[0]!.text;
  if (warnings > 0) return `This change adds ${pluralize(warnings, 'warning')}. ${differences[0]!.text}`;
  const shared = countOf('still-fails');
  return `Nothing is worse than in the baseline.${shared === 0 ? '' : ` They have ${pluralize(shared, 'problem')} in common.`}`;
}

/** `testAlone` is `test` without `--baseline`. */
export async function baselineCommand(
  request: TestRequest,
  name: string,
  host: CommandHost,
  testAlone: (missing: MissingBaseline) => Promise<number>,
): Promise<number> {
  const target = await interruptibly(() => loadTarget(request));
  return withBaseline(request, name, target, (baseline) => {
    if ('old' in baseline) return compare(...withUpgrades(request, target, baseline), name, host);
    const unpaired = target.files.map((file) => [file, ''] as const);
    const acceptance = baseline.isFirstDeployment ? null : acceptanceOf(unpaired, [], request.accept);
    if (acceptance === null) return testAlone({ path: name, reason: baseline.reason, acceptance });
    const id = narrowId(RUN_RULES.noBaseline, acceptance.id);
    const isAccepted = acceptance.isAccepted || isAllowed(target.base.scenario.deployment, id);
    return testAlone({ path: name, reason: baseline.reason, acceptance: { ...acceptance, isAccepted } });
  });
}

const UNCHANGED = 'The deployment is the same as in the baseline';

function jsonOf(
  { before, after, verdict, differences, saved, rollout, acceptance }: JudgedChange,
  { base, isSame, changedLines }: ChangeUnderTest,
  name: string,
  target: string,
): object {
  const { differences: ofRollout, ...rest } = rollout;
  const baseline = {
    path: name,
    runs: isSame ? 0 : before.summary.runs,
    isUnchanged: isSame,
    changeId: acceptance?.id ?? null,
    differences: differences.map(
      ({ finding, failure: _, outcome: __, addedMs: ___, whoseLoss: ____, advice = {}, ...each }) => ({
        ...each,
        ...Object.fromEntries(
          causeAndFixRows({ ...advice, cause: advice.statedDefect ?? advice.cause }).map(
            ({ label, text }) => [label.toLowerCase(), text],
          ),
        ),
        file: saved.find((run) => run.finding === finding)?.file ?? null,
      }),
    ),
    changedLines: changedLines.map(({ text, at }) => ({ text, at })),
    rollout: {
      ...rest,
      notes: [...ofRollout.map(({ text }) => text), ...rest.notes, ...upgradeNotesOf(base)],
    },
  };
  const splitVote = after.splitVote && { ...after.splitVote, replay: null };
  return { ...testJson({ ...after, saved, splitVote }, target), verdict, baseline };
}

function resultOf(
  judged: JudgedChange,
  { base, isSame, changedLines }: ChangeUnderTest,
  request: TestRequest,
  note: string,
): BaselineResult {
  const { before, after, verdict, differences, unusedSettings, rollout, acceptance } = judged;
  const { plan } = after;
  const next =
    (startFailuresOf(base.scenario.deployment).length > 0
      ? suggestedCommand('check', request, [])
      : undefined) ??
    differences.find(({ replay, status }) => replay && status !== 'still-fails')?.replay ??
    suggestedCommand('test', request, [...clientArgs(request), ...requireArgs(request)]);
  return {
    verdict,
    result:
      (isSame && isAccepted(verdict) ? `${UNCHANGED}.` : resultText(verdict, differences, before, after)) +
      note,
    differences: differences.map(({ finding: _, ...each }) => each),
    changedLines,
    unusedSettings,
    rollout: [
      ...rollout.notes,
      ...(rollout.replay === null || rollout.replay === next ? [] : [`Replay: ${rollout.replay}`]),
    ],
    acceptance: acceptance?.isAccepted ? null : acceptance,
    assumptions: assumptionsOf(('base' in plan.space ? plan.space.base : base).scenario),
    method: `${pluralize(after.summary.runs, 'run')}, ${isSame ? '' : `and ${before.summary.runs} of the baseline, `}seed ${plan.seed}${request.fault ? `, only under ${request.fault.map(shownFault).join(' and ')}` : ''}`,
    next,
  };
}

async function compare(
  request: TestRequest,
  loaded: LoadedTarget,
  baseline: Baseline,
  name: string,
  host: CommandHost,
): Promise<number> {
  const { output } = host;
  const { target } = request;
  const { base } = loaded;
  if (hasTimeline(base) !== hasTimeline(baseline.old))
    throw new UsageError(
      'error: only one of the target and --baseline has a timeline\nFix: Compare two deployments, or two scenarios.',
    );
  const out = writableRunFolder(request.out);
  const notes = request.quiet ? [] : scenarioNotesOf(base.scenario, requestedApplications(request, base));
  const warnings = printConfigWarnings(output, notes, target, request.verbose, request);
  const change = await interruptibly(() => changeOf(loaded, baseline));
  // The user may have meant --change as the difference.
  const note =
    (change.changedLines.length === 0 && request.change?.length ? ' --change applies to both.' : '') +
    baseline.note +
    upgradeNotesOf(base)
      .concat(unreadFilesOf(base.scenario.deployment).map(({ text }) => text))
      .map((text) => ` ${text}`)
      .join('');
  const paint = createPaint(output.colour);
  const isSilent = request.quiet && unreadFilesOf(base.scenario.deployment).length === 0;
  if (change.isSame && !request.json && request.junit === undefined) {
    collectRequirements(
      withTestClients(base),
      request.require.filter((text) => !isRestartRequirement(text)),
    );
    const result = `${UNCHANGED}, so nothing was simulated.${note}`;
    if (!isSilent) printText(output, unchangedText(result, request.md === true, paint));
    return EXIT_OK;
  }
  const tests = await testBoth(request, base, change.isSame ? null : change.old, host);
  if (host.interrupted.aborted) {
    printToStderr(output, 'Interrupted before the comparison');
    return EXIT_INTERRUPTED;
  }
  const explain = async () => {
    const explained = await explainWithProgress(base, tests[1], request, host, { folder: null });
    if (endsAsInterrupted(explained)) throw new InterruptedError('Interrupted.');
    return explained;
  };
  const judged = await judgeChange(change, tests, request.accept ?? [], explain, out);
  if (host.interrupted.aborted) throw new InterruptedError('Interrupted.');
  const inRepository = <Value>(value: Value): Value =>
    JSON.parse(
      JSON.stringify(value, (_, each) =>
        typeof each === 'string' ? baseline.withoutTemporaryPath(each) : each,
      ),
    );
  const result = inRepository(resultOf(judged, change, request, note));
  if (request.junit !== undefined)
    writeOutput('--junit', baselineJunit(result, target, failsBuild('WARN', request)));
  if (process.env.GITHUB_ACTIONS === 'true') printAnnotations(output.err, baselineAnnotations(result));
  if (request.json) printText(output, JSON.stringify(inRepository(jsonOf(judged, change, name, target))));
  else if (request.md) printText(output, baselineMarkdown(result));
  else if (!isSilent || result.verdict !== 'PASS')
    printText(output, baselineText(result, paint, linesLeftAfter(warnings, request.verbose)));
  const isKnown = result.verdict === 'WARN' && !result.differences.some(isNew);
  return isKnown ? EXIT_OK : exitStatusOf(result.verdict, request);
}
