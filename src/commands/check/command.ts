/**
 * `sentinelsim check`: lints a deployment, prints the findings, applies fixes, and lints again on changes
 * with `--watch`.
 */

import { basename, dirname, resolve } from 'node:path';
import type { CommandHost } from '../../cli/command.ts';
import { EXIT_FAILED, EXIT_INTERRUPTED, EXIT_OK, exitStatusOf } from '../../cli/exitStatus.ts';
import { announceManyNodes } from '../../cli/longWork.ts';
import {
  type Output,
  printAnnotations,
  printDiagnostics,
  printText,
  printToStderr,
} from '../../cli/printing.ts';
import { targetArgs } from '../../cli/suggestedCommand.ts';
import { watchInputs } from '../../cli/watchInputs.ts';
import { isAllowed, notCheckedId } from '../../domain/deployment/allowedRules.ts';
import { hasChangedSettings } from '../../domain/deployment/changes/serverChange.ts';
import { withChoice } from '../../domain/deployment/guesses.ts';
import type { StatedChoice } from '../../domain/deployment/loadOptions.ts';
import { shownChange } from '../../domain/scenario/shownOptions.ts';
import { type Verdict, verdictOfFindings } from '../../domain/verdict/verdict.ts';
import { confKindOf } from '../../input/conf/singleConfFile.ts';
import { fixFlagFor } from '../../lint/edit/writeOperation.ts';
import type { LintContext } from '../../lint/lintContext.ts';
import type { LintFinding, LintResult } from '../../lint/runRules.ts';
import { allowIdOf } from '../../lint/runRules.ts';
import { assertWritableFolder } from '../../util/files/folders.ts';
import { withFirstReads } from '../../util/firstReads.ts';
import { type Diagnostic, InputError } from '../../util/parsing/diagnostic.ts';
import { isPackageFile } from '../../util/parsing/examples.ts';
import { CHOICE_RULE, hasErrors, UNSUPPORTED_RULE } from '../../util/parsing/problems.ts';
import { pathKind } from '../../util/parsing/readFiles.ts';
import { createPaint } from '../../util/text/terminalColours.ts';
import { checkAssumptions } from '../../verdict/check/checkAssumptions.ts';
import { checkDeployment } from '../../verdict/check/findings.ts';
import { loadLintContext, workingContextOf } from '../../verdict/check/loadLintContext.ts';
import { timingDependenceOfFindings } from '../../verdict/check/simulateCost.ts';
import { checkSingleFile, type SingleFileScope } from '../../verdict/check/singleFile.ts';
import { notJudgedIn } from '../../verdict/check/snapshotRules.ts';
import { withApplicationFindings } from './applicationFindings.ts';
import type { CheckRequest } from './arguments.ts';
import { checkAnnotations, checkJson, checkJunit, checkSarif } from './report/checkFormats.ts';
import { type CheckReport, checkText } from './report/checkText.ts';
import type { TargetArgs } from './report/tradeOffText.ts';

interface LintedProject {
  readonly context: LintContext;
  readonly found: LintResult;
  /** Diagnostics for uninterpretable input that have not been printed yet. */
  readonly unsupported: readonly Diagnostic[];
  /** Only set if the target is a single config file. */
  readonly scope?: SingleFileScope;
  /** Set if the files do not work with one of our guesses. The findings are then those of this choice. */
  readonly workingChoice?: StatedChoice;
}

const isDefaultScreen = ({ format, notes, verbose }: CheckRequest) => format === 'text' && !notes && !verbose;
const isUnsupported = ({ rule, severity }: Diagnostic) => rule === UNSUPPORTED_RULE && severity === 'error';
const isOnGitHub = () => process.env.GITHUB_ACTIONS === 'true';

/** What was read. For pods, that includes warnings that no rule reports, such as a value that is not simulated. */
function choicesOf({ problems, draft }: LintContext): readonly Diagnostic[] {
  const isUnreported = ({ rule, severity, notChecked }: Diagnostic) =>
    rule === undefined && severity === 'warning' && notChecked === undefined;
  return problems.filter(
    (each) => each.rule === CHOICE_RULE || (draft.kubernetes !== undefined && isUnreported(each)),
  );
}

/**
 * Lints the target. Input that sentinelsim cannot interpret is printed as a diagnostic and is not a finding.
 */
function lint(request: CheckRequest, output: Output): LintedProject {
  const kind = confKindOf(request.target);
  const single = kind === null ? null : checkSingleFile(request.target, kind, request);
  const guessed = single?.context ?? loadLintContext(request.target, request);
  announceManyNodes(output, [[...guessed.draft.redis, ...guessed.draft.sentinels].map(({ node }) => node)]);
  const { context, workingChoice } = workingContextOf(guessed, request.target, request);
  const unknown = context.problems.filter(isUnsupported);
  if (unknown.length > 0 && context.groups.length === 0 && single === null) throw new InputError(unknown);
  // The default screen has a fixed height, so it summarizes these diagnostics itself.
  if (!isDefaultScreen(request)) printDiagnostics(output, [...choicesOf(context), ...unknown]);
  // It also lists findings of severity `note` by rule id only, but annotations on GitHub need their details.
  const areNotesCollapsed = isDefaultScreen(request) && !isOnGitHub();
  const isReported = ({ severity }: LintFinding) => !areNotesCollapsed || severity !== 'note';
  return {
    context,
    ...(single && { scope: single.scope }),
    ...(workingChoice && { workingChoice }),
    found: single?.found ?? withApplicationFindings(checkDeployment(context, isReported), context, request),
    unsupported: isDefaultScreen(request) ? unknown : [],
  };
}

function folderOf({ draft }: LintContext): string {
  return pathKind(draft.file) === 'folder' ? draft.file : dirname(draft.file);
}

/** The arguments with which other commands load this deployment. Null if they would reject it. */
function targetArgsOf({ context, found, scope }: LintedProject, request: CheckRequest): TargetArgs {
  return scope !== undefined ||
    hasErrors([...context.problems]) ||
    found.findings.some((each) => each.preventsSimulation)
    ? null
    : targetArgs(request);
}

/** The id for all input that other commands refuse, and that `check` leaves out. */
const UNREAD_INPUT_ID = notCheckedId('unread-input');

function hasUnreadInput({ problems, draft }: LintContext): boolean {
  const allow = draft.allowed?.map(({ id }) => id) ?? [];
  return problems.some(isUnsupported) && !isAllowed({ allow }, UNREAD_INPUT_ID);
}

function verdictOf({ context, found, workingChoice }: LintedProject): Verdict {
  const verdict = verdictOfFindings(found.findings, hasUnreadInput(context));
  return workingChoice && verdict !== 'FAIL' ? 'INCONCLUSIVE' : verdict;
}

function allowIdsOf({ context, found }: LintedProject): string[] {
  const warnings = found.findings.filter(({ severity }) => severity === 'warning');
  const ids = new Set(warnings.flatMap((each) => allowIdOf(each).split(',')));
  if (hasUnreadInput(context)) ids.add(UNREAD_INPUT_ID);
  return [...ids];
}

function print(project: LintedProject, typed: CheckRequest, output: Output): void {
  const { context, found, unsupported, scope, workingChoice } = project;
  const request = withChoice(typed, workingChoice ?? {});
  const { findings } = found;
  const { target, format, change = [] } = request;
  const targetArgs = targetArgsOf(project, request);
  const verdict = verdictOf(project);
  const { snapshot } = context.draft;
  const coverage =
    snapshot === undefined ? scope : { notJudged: notJudgedIn(snapshot), isSnapshot: true as const };
  // These formats have no place for it.
  if (coverage && (format === 'sarif' || format === 'github'))
    printToStderr(
      output,
      `Not judged from ${snapshot ? 'a snapshot' : 'one file'}: ${coverage.notJudged.join(', ')}`,
    );
  if (format === 'json')
    printText(
      output,
      checkJson(
        target,
        verdict,
        folderOf(context),
        findings,
        targetArgs,
        coverage,
        timingDependenceOfFindings(context, findings),
      ),
    );
  else if (format === 'sarif') printText(output, checkSarif(findings, targetArgs));
  else if (format === 'junit') printText(output, checkJunit(target, findings, coverage));
  else if (format === 'github') printAnnotations(output.out, checkAnnotations(findings, targetArgs));
  else {
    const report: CheckReport = {
      ...found,
      name: basename(scope || context.draft.isTopology ? target : resolve(folderOf(context))),
      ...(scope && { scope }),
      ...(snapshot && { snapshotAssumptions: snapshot.assumptions }),
      verdict,
      allowIds: verdict === 'FAIL' || workingChoice ? [] : allowIdsOf(project),
      detail: request.verbose ? 'verbose' : request.notes ? 'notes' : 'default',
      fixFlags: new Map(
        (workingChoice || hasChangedSettings(request) || isPackageFile(context.draft.file)
          ? []
          : findings
        ).map((each) => [each, fixFlagFor(context, each.repairs)]),
      ),
      isFixing: request.fix === true,
      unsupported,
      choices: isDefaultScreen(request) ? choicesOf(context) : [],
      assumptions: scope ? null : checkAssumptions(context, findings),
      dependence: timingDependenceOfFindings(context, findings),
      changes: change.map(shownChange),
      targetArgs,
    };
    printText(output, checkText(report, createPaint(output.colour)));
    if (isOnGitHub()) printAnnotations(output.err, checkAnnotations(findings, targetArgs));
  }
}

function statusOf(project: LintedProject, { failOn }: CheckRequest): number {
  if (failOn === 'note' && project.found.findings.length > 0) return EXIT_FAILED;
  const verdict = verdictOf(project);
  // Input that cannot be read counts as a warning.
  return exitStatusOf(verdict === 'INCONCLUSIVE' && !project.workingChoice ? 'WARN' : verdict, {
    failOn: failOn === 'note' ? 'warning' : failOn,
  });
}

export async function checkCommand(
  request: CheckRequest,
  { worker, output, interrupted }: CommandHost,
): Promise<number> {
  if (request.watch) {
    await watchInputs({ output, interrupted }, request.target, [], () =>
      print(lint(request, output), request, output),
    );
    return EXIT_OK;
  }
  if (request.save !== undefined) assertWritableFolder(request.save, '--save', { mayLackParents: true });
  const { result, isFixed } = await withFirstReads(async () => {
    const result = lint(request, output);
    print(result, request, output);
    if (request.save !== undefined) {
      const { saveFindingScenarios } = await import('./saveFindingScenarios.ts');
      for (const command of saveFindingScenarios(result.found.findings, result.context, request.save))
        printToStderr(output, command);
    }
    const isFixed =
      request.fix === true &&
      result.workingChoice === undefined &&
      (await (
        await import('./report/offerFixes.ts')
      ).offerFixes(result.context, result.found.findings, request, worker, output, interrupted));
    return { result, isFixed };
  });
  if (interrupted.aborted) return EXIT_INTERRUPTED;
  return statusOf(isFixed ? lint(request, output) : result, request);
}
