/** `check --fix`: chooses and tests the repairs, shows them, and writes them if the user confirms. */

import { dirname, isAbsolute, relative } from 'node:path';
import { createInterface } from 'node:readline/promises';
import { type Output, printText, startProgress } from '../../../cli/printing.ts';
import { DEFAULT_TEST, setupWith } from '../../../cli/testSetup.ts';
import { UsageError } from '../../../cli/usageError.ts';
import { deploymentSource, Revision, type RevisionSource } from '../../../diagnosis/remedies/revision.ts';
import { fixDeployment } from '../../../diagnosis/repair/fixDeployment.ts';
import { MAX_REPAIR_RUNS, Trials } from '../../../diagnosis/repair/trials.ts';
import { confKindOf } from '../../../input/conf/singleConfFile.ts';
import type { LintContext } from '../../../lint/lintContext.ts';
import { instructionsFor, OWN_CONFIG_CAVEAT } from '../../../lint/repairs/steps.ts';
import type { LintFinding } from '../../../lint/runRules.ts';
import { replaceFiles } from '../../../util/files/writeFiles.ts';
import { normalizeText } from '../../../util/parsing/decodeText.ts';
import { lineText } from '../../../util/parsing/diagnostic.ts';
import { isPackageFile } from '../../../util/parsing/examples.ts';
import { pathKind, readForEditing } from '../../../util/parsing/readFiles.ts';
import { pluralize } from '../../../util/text/format.ts';
import { encodeVerbatim } from '../../../util/text/rawBytes.ts';
import { shellCommand } from '../../../util/text/shellCommand.ts';
import { createPaint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, withLabelColumn, wrap } from '../../../util/text/wrap.ts';
import { checkSingleFile } from '../../../verdict/check/singleFile.ts';
import type { CheckRequest } from '../arguments.ts';
import { diffText } from './diffText.ts';
import { fixSummaryLines, startErrorLines } from './fixSummary.ts';

async function confirm(question: string): Promise<boolean> {
  const reader = createInterface({ input: process.stdin, output: process.stderr });
  try {
    // Ctrl-C and Ctrl-D close the reader, and mean no.
    const closed = new Promise<string>((resolve) => reader.once('close', () => resolve('')));
    const answer = await Promise.race([reader.question(question).catch(() => ''), closed]);
    return /^y(es)?$/i.test(answer.trim());
  } finally {
    reader.close();
  }
}

const listLines = (marker: string, text: string): string[] =>
  withLabelColumn(marker, wrap(text, PAGE_WIDTH - 5), 5);

function instructionLines({ context }: Revision, { context: repaired, repairs }: Revision): string[] {
  const instructions = instructionsFor(
    context,
    repaired,
    repairs.flatMap(({ steps = [] }) => steps),
  );
  return [
    'If the cluster is running, do this in order after the files are written:',
    ...instructions.flatMap(({ text, commands = [] }, index) => [
      ...listLines(`  ${index + 1}.`, text),
      ...commands.map((each) => `       ${each}`),
    ]),
    ...wrap(`Note: ${OWN_CONFIG_CAVEAT}`, PAGE_WIDTH),
  ];
}

function sourceOf(request: CheckRequest): RevisionSource {
  const { target } = request;
  const kind = confKindOf(target);
  if (kind === null) return deploymentSource(target, request);
  const check = () => checkSingleFile(target, kind, request);
  return {
    edits: 'files',
    loadContext: () => check().context,
    prepare: () => null,
    lint: () => check().found.findings,
  };
}

/** Returns whether files were written. */
export async function offerFixes(
  context: LintContext,
  findings: readonly LintFinding[],
  request: CheckRequest,
  worker: URL,
  output: Output,
  interrupted: AbortSignal,
): Promise<boolean> {
  const { file: main, snapshot, renderedBy } = context.draft;
  const print = (lines: readonly string[]) => lines.length > 0 && printText(output, `\n${lines.join('\n')}`);
  if (renderedBy !== undefined) {
    const place = renderedBy === 'Helm' ? 'values' : 'variables';
    const changes = findings
      .filter(({ repairs, severity }) => severity === 'error' || (repairs.length > 0 && !request.errorsOnly))
      .flatMap((finding) => listLines('  -', `${lineText(finding.at)}: ${finding.fixWithoutRemark}`));
    print([`--fix edits nothing that ${renderedBy} renders.`]);
    if (changes.length > 0)
      print([`Change these in the templates or their ${place}, and check again:`, ...changes]);
    return false;
  }
  if (snapshot !== undefined) print(['These files are a snapshot. Fixing them does not change the cluster.']);
  const progress = startProgress(output, MAX_REPAIR_RUNS, null, 'up to ');
  const setup = setupWith(progress, 'testing fixes', DEFAULT_TEST, { worker, interrupted });
  const base = new Revision(sourceOf(request), context);
  const trials = new Trials(setup, base);
  const outcome = await fixDeployment(base, request, trials).finally(progress.clear);
  const summary = await fixSummaryLines(base, outcome, trials).finally(progress.clear);
  if (interrupted.aborted) return false;
  const { revision, withheld, hasMoreIfUnsafe } = outcome;
  print(startErrorLines(revision));
  const files = [...revision.files]
    .map(([path, text]) => {
      const [before, after] = [base, revision].map((each) =>
        each.read(() => normalizeText(readForEditing(path)?.text ?? '')),
      );
      return {
        path,
        file: isAbsolute(main) ? path : relative('', path),
        content: encodeVerbatim(text),
        before: before!,
        after: after!,
      };
    })
    .filter(({ before, after }) => before !== after);
  const masters = context.draft.sentinels.flatMap(({ node }) => node.config.masters.map(({ name }) => name));
  print(
    files.length === 0
      ? [
          withheld.length > 0
            ? 'No fix is left to write.'
            : `No ${request.errorsOnly ? 'error' : 'finding'} has an automatic fix.`,
        ]
      : [diffText(files, masters, createPaint(output.colour))],
  );
  print(summary);
  if (hasMoreIfUnsafe)
    print(['Add --unsafe-fixes for more fixes. They need steps on a running cluster, which it prints.']);
  if (files.length === 0) return false;
  if (files.some(({ path }) => isPackageFile(path))) {
    const copy = shellCommand([
      'cp',
      '-R',
      relative('', pathKind(main) === 'folder' ? main : dirname(main)),
      '.',
    ]);
    throw new UsageError(
      `error: --fix does not change a built-in example\nFix: Copy it, and check the copy: ${copy}`,
    );
  }
  print(instructionLines(base, revision));
  const fileCount = pluralize(files.length, 'file');
  if (!request.yes && process.stdin.isTTY !== true) {
    const how = startErrorLines(revision).length > 0 ? 'Confirm in a terminal' : 'Add --yes';
    print([`No files were changed. ${how} to write ${fileCount}.`]);
    return false;
  }
  if (!request.yes && !(await confirm(`\nWrite ${fileCount}? [y/N] `))) return false;
  replaceFiles(files.map(({ file, content }) => ({ path: file, content })));
  print([`${fileCount} written.`]);
  return true;
}
