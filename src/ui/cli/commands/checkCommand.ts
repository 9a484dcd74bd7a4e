/** The stage of `sentinelsim check`: look, print, mend, and look again when a file is saved. */
import { type FSWatcher, watch, writeFileSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import { createInterface } from 'node:readline/promises';
import { findingsOf } from '../../../analysis/check/findings.ts';
import { mended } from '../../../analysis/check/fix.ts';
import { inspect } from '../../../analysis/check/inspect.ts';
import { readingWords } from '../../../domain/deployment/loadOptions.ts';
import type { Found } from '../../../input/lint/find.ts';
import type { Severity } from '../../../input/lint/rule.ts';
import type { LintContext } from '../../../input/lint/site.ts';
import { InputError } from '../../../util/parsing/diagnostic.ts';
import { UNKNOWN } from '../../../util/parsing/problems.ts';
import { pathKind } from '../../../util/parsing/source.ts';
import { count } from '../../../util/text/numbers.ts';
import { createPaint } from '../../../util/text/paint.ts';
import { quoted } from '../../../util/text/shellCommand.ts';
import { checkAnnotations, checkJson, checkJunit, checkSarif } from '../../report/check/checkOutputs.ts';
import { checkText, differenceText } from '../../report/check/checkText.ts';
import type { CheckRequest } from '../arguments/checkArguments.ts';
import { type Output, printComplaint, printDiagnostics, printText } from '../printing.ts';
import { EXIT_FAILED, EXIT_HELD } from './runCommand.ts';

interface Looked {
  readonly site: LintContext;
  readonly found: Found;
}

const isOnGitHub = () => process.env.GITHUB_ACTIONS === 'true';

/** What cannot be followed is no finding; nothing is known of it. */
function look(request: CheckRequest, output: Output): Looked {
  const site = inspect(request.target, request);
  const unknown = site.problems.filter(({ rule, severity }) => rule === UNKNOWN && severity === 'error');
  if (unknown.length > 0 && site.groups.length === 0) throw new InputError(unknown);
  printDiagnostics(output, unknown);
  // Notes are named alone, and GitHub has annotations beside the text.
  const isFolded = request.format === 'text' && request.notes !== true && !isOnGitHub();
  return { site, found: findingsOf(site, ({ severity }) => !isFolded || severity !== 'note') };
}

function folderOf({ draft }: LintContext): string {
  return pathKind(draft.file) === 'folder' ? draft.file : dirname(draft.file);
}

function print({ site, found }: Looked, request: CheckRequest, output: Output): void {
  const { findings } = found;
  const { target, format } = request;
  if (format === 'json') printText(output, checkJson(target, folderOf(site), findings));
  else if (format === 'sarif') printText(output, checkSarif(findings));
  else if (format === 'junit') printText(output, checkJunit(target, findings));
  else if (format === 'github') for (const line of checkAnnotations(findings)) printText(output, line);
  else {
    const context = {
      name: basename(resolve(folderOf(site))),
      tellsNotes: request.notes === true,
      fixable: request.fix ? 0 : findings.filter((finding) => mended([finding]).length > 0).length,
      target: [target, ...readingWords(request)].map(quoted).join(' '),
    };
    printText(output, checkText(found, context, createPaint(output.colour)));
    if (isOnGitHub()) {
      for (const line of checkAnnotations(findings)) printComplaint(output, line);
    }
  }
}

async function isAgreed(question: string): Promise<boolean> {
  const reader = createInterface({ input: process.stdin, output: process.stderr });
  try {
    return /^y(es)?$/i.test((await reader.question(question)).trim());
  } finally {
    reader.close();
  }
}

/** Shows what would change, and writes it if that is wanted. */
async function fix({ found }: Looked, { yes }: CheckRequest, output: Output): Promise<boolean> {
  const files = mended(found.findings);
  if (files.length === 0) {
    printText(output, '\nThere is no line that --fix could write for these.');
    return false;
  }
  printText(output, `\n${differenceText(files, createPaint(output.colour))}`);
  const what = count(files.length, 'file');
  if (!yes && process.stdin.isTTY !== true) {
    printText(output, `\nNothing is written: --yes writes ${what}.`);
    return false;
  }
  if (!yes && !(await isAgreed(`\nWrite ${what}? [y/N] `))) return false;
  for (const { file, text } of files) writeFileSync(file, text);
  printText(output, `\n${what} written.`);
  return true;
}

const ORDER: readonly Severity[] = ['note', 'warning', 'error'];

function statusOf({ findings }: Found, { failOn }: CheckRequest): number {
  if (failOn === 'never') return EXIT_HELD;
  const isGrave = ({ severity }: { severity: Severity }) => ORDER.indexOf(severity) >= ORDER.indexOf(failOn);
  return findings.some(isGrave) ? EXIT_FAILED : EXIT_HELD;
}

/** Editors save in several steps. */
const QUIET_MS = 100;

/** Looks whenever something is saved beside a file that was read, until it is interrupted. */
function repeat(request: CheckRequest, output: Output, interrupted: AbortSignal): Promise<void> {
  let watchers: FSWatcher[] = [];
  let timer: NodeJS.Timeout | undefined;
  const soon = () => {
    clearTimeout(timer);
    timer = setTimeout(again, QUIET_MS);
  };
  const again = () => {
    for (const watcher of watchers) watcher.close();
    let files: readonly string[] = [request.target];
    if (output.out.isTTY) output.out.write('\x1b[2J\x1b[H');
    try {
      const looked = look(request, output);
      const { draft, compose } = looked.site;
      const lines = [...draft.redis, ...draft.sentinels].flatMap(({ places }) => [...places.values()]);
      files = [draft.file, ...(compose?.files ?? []), ...lines.map(({ at }) => at.file)];
      print(looked, request, output);
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      printDiagnostics(output, error.diagnostics);
    }
    const folders = new Set(files.map((file) => (pathKind(file) === 'folder' ? file : dirname(file))));
    watchers = [...folders]
      .filter((folder) => pathKind(folder) === 'folder')
      .map((folder) => watch(folder, soon));
  };
  again();
  return new Promise((done) => {
    interrupted.addEventListener('abort', () => {
      clearTimeout(timer);
      for (const watcher of watchers) watcher.close();
      done();
    });
  });
}

export async function checkCommand(
  request: CheckRequest,
  output: Output,
  interrupted: AbortSignal,
): Promise<number> {
  if (request.watch) {
    await repeat(request, output, interrupted);
    return EXIT_HELD;
  }
  const looked = look(request, output);
  print(looked, request, output);
  if (request.save !== undefined) {
    const { saveRuns } = await import('../savedRuns.ts');
    for (const again of saveRuns(looked.found.findings, request.save)) printComplaint(output, again);
  }
  const isMended = request.fix === true && (await fix(looked, request, output));
  return statusOf(isMended ? look(request, output).found : looked.found, request);
}
