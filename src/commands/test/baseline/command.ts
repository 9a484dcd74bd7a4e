/** `sentinelsim test --baseline`: tests two deployments, and fails only on what has become worse. */

import { relative, sep } from 'node:path';
import { prepareDespiteFailedStarts } from '../../../analysis/check/failedStarts.ts';
import { recordSearch } from '../../../analysis/search/recordedSearch.ts';
import { saveCounterexamples } from '../../../analysis/search/saveCounterexamples.ts';
import type { SearchPlan } from '../../../analysis/search/searchPlan.ts';
import type { CommandHost } from '../../../cli/command.ts';
import { EXIT_INTERRUPTED, exitStatusOf } from '../../../cli/exitStatus.ts';
import { announceLongWork } from '../../../cli/longWork.ts';
import { clientArgs } from '../../../cli/options/deploymentOptions.ts';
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
import { qualifyResult, searchOptionsOf, testSetupOf, typicalScenarioOf } from '../../../cli/testSetup.ts';
import { UsageError } from '../../../cli/usageError.ts';
import { hasTimeline, type PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import { loadNotesOf, startFailuresOf } from '../../../domain/verdict/notChecked.ts';
import type { Verdict } from '../../../domain/verdict/verdict.ts';
import { assumptionsOf } from '../../../experiment/assumptions.ts';
import { withTestClients } from '../../../experiment/faults/testClients.ts';
import { parseRequirement } from '../../../experiment/requirements/parseRequirement.ts';
import {
  collectRequirements,
  isYearlyThreshold,
  projectThresholdsOf,
} from '../../../experiment/requirements/requirements.ts';
import { writableRunFolder } from '../../../input/scenarioWriter/runFolder.ts';
import { assertWritableFile, writeFile } from '../../../util/files/writeFiles.ts';
import { interruptibly } from '../../../util/interruptibly.ts';
import { unlessInputError } from '../../../util/parsing/diagnostic.ts';
import { observeReads, pathKind } from '../../../util/parsing/readFiles.ts';
import { pluralize } from '../../../util/text/format.ts';
import { shellCommand } from '../../../util/text/shellCommand.ts';
import { createPaint } from '../../../util/text/terminalColours.ts';
import type { TestRequest } from '../arguments.ts';
import { searchJson } from '../report/ciOutputs.ts';
import { inconclusiveText } from '../report/reportLayout.ts';
import { changedLinesOf, counterpartOf, folderOf } from './changedLines.ts';
import { isCutShort, type Tested } from './compareTests.ts';
import { type Difference, differencesOf, verdictOfDifferences } from './differences.ts';
import {
  type BaselineResult,
  baselineAnnotations,
  baselineJunit,
  baselineMarkdown,
  baselineText,
} from './report.ts';

async function runTest(
  request: TestRequest,
  base: PreparedRun,
  plan: SearchPlan,
  label: string,
  { worker, output, interrupted }: CommandHost,
): Promise<Tested> {
  const { runs, timeMs } = searchOptionsOf(request, plan, worker);
  const progress = startProgress(output, runs, timeMs);
  const setup = testSetupOf(
    request,
    worker,
    (done) => request.quiet || progress.update(done, label),
    interrupted,
  );
  const stopsAtFirstFailure = startFailuresOf(base.scenario.deployment).length > 0;
  try {
    const options = {
      ...setup.optionsOf(plan),
      stopsAtFirstFailure,
      skipsShrinking: true,
      omitsWorstRuns: true,
    };
    const test = await recordSearch(plan, options, interrupted);
    const { assessed, knownFailures, operations } = await qualifyResult(base, test, setup);
    return { ...test, knownFailures, splitVote: assessed, operations };
  } finally {
    progress.clear();
  }
}

/** Also lists the files that it reads. */
function loadTarget(request: TestRequest): { base: PreparedRun; files: string[] } {
  const files = new Set<string>();
  observeReads((path, access) => access === 'content' && files.add(path));
  try {
    return { base: prepareDespiteFailedStarts(request.target, request), files: [...files] };
  } finally {
    observeReads(null);
  }
}

/** It has its own copy of each `--file`, and no thresholds but those of the target. */
function loadBaseline(request: TestRequest, path: string): PreparedRun {
  const file = request.file?.flatMap((each) => {
    const own = counterpartOf(each, request.target, path);
    if (pathKind(own) !== 'missing') return own;
    // A file that only the target's folder has is part of the change.
    const isOutside = relative(folderOf(request.target), each).startsWith(`..${sep}`);
    return isOutside ? each : [];
  });
  const loaded = prepareDespiteFailedStarts(path, { ...request, ...(file && { file }) });
  const { require: _, ...deployment } = loaded.scenario.deployment;
  return { ...loaded, scenario: { ...loaded.scenario, deployment } };
}

function resultText(
  verdict: Verdict,
  differences: readonly Difference[],
  before: Tested,
  { summary, knownFailures }: Tested,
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

export async function baselineCommand(
  request: TestRequest,
  path: string,
  host: CommandHost,
): Promise<number> {
  const { output, interrupted } = host;
  const { target, time, ...untimed } = request;
  const { base, files } = await interruptibly(() => loadTarget(request));
  const old = await interruptibly(() => loadBaseline(request, path));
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
  const plan = await interruptibly(() => buildSearchPlan(request, base));
  if (time === undefined)
    announceLongWork(
      output,
      [old, base].map(typicalScenarioOf),
      2 * searchOptionsOf(request, plan, host.worker).runs,
      request.workers,
    );
  const after = await runTest(request, base, plan, '', host);
  // A threshold may name a node that the baseline lacks.
  const require = [...projectThresholdsOf(base), ...request.require].filter(
    (text) =>
      !isYearlyThreshold(text) &&
      (!parseRequirement(text)?.when ||
        unlessInputError(() => collectRequirements(withTestClients(old), [text]))),
  );
  const same = {
    ...untimed,
    target: path,
    require,
    ...(time !== undefined && { runs: after.summary.coveredRuns }),
  };
  const before = interrupted.aborted
    ? after
    : await runTest(same, old, await interruptibly(() => buildSearchPlan(same, old)), 'baseline', host);
  if (interrupted.aborted) {
    printToStderr(output, 'Interrupted before the comparison');
    return EXIT_INTERRUPTED;
  }
  const differences = await interruptibly(() => differencesOf(before, after));
  const verdict = verdictOfDifferences(differences, before, after);
  const saved =
    out === null
      ? []
      : saveCounterexamples(
          differences.flatMap(({ finding }) => finding ?? []),
          plan,
          out,
        );
  const changedLines = changedLinesOf(
    old.scenario.deployment,
    deployment,
    files.map((file) => [file, counterpartOf(file, target, path)]),
  );
  // The user may have meant --change as the difference.
  const note = changedLines.length === 0 && request.change?.length ? ' --change applies to both.' : '';
  const comparison: BaselineResult = {
    verdict,
    result: resultText(verdict, differences, before, after) + note,
    differences,
    changedLines,
    assumptions: assumptionsOf(('base' in plan.space ? plan.space.base : base).scenario),
    method: `${pluralize(after.summary.runs, 'run')}, and ${before.summary.runs} of the baseline, seed ${plan.seed}`,
    next: saved[0]
      ? shellCommand(saved[0].explainArgs)
      : suggestedCommand('test', request, [
          ...clientArgs(request),
          ...request.require.flatMap((text) => ['--require', text]),
        ]),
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
      path,
      runs: before.summary.runs,
      differences: differences.map(({ finding, ...each }) => ({
        ...each,
        file: saved.find((run) => run.finding === finding)?.file ?? null,
      })),
      changedLines,
    };
    const own = JSON.parse(
      searchJson(
        after.summary,
        saved,
        target,
        plan,
        [],
        after.knownFailures,
        after.splitVote && { ...after.splitVote, replay: null },
        undefined,
        after.operations,
      ),
    );
    printText(output, JSON.stringify({ ...own, verdict, baseline }));
  } else if (request.md) printText(output, baselineMarkdown(comparison));
  else if (!request.quiet || verdict !== 'PASS')
    printText(
      output,
      baselineText(comparison, createPaint(output.colour), linesLeftAfter(warnings, request.verbose)),
    );
  return status;
}
