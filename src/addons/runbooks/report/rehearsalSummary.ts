/**
 * Parts shared by the report formats of a rehearsal (a runbook run against a simulated cluster): headline,
 * failed steps by severity, and status symbols.
 */

import { basename } from 'node:path';
import { acceptSentences } from '../../../cli/acceptRow.ts';
import { assumptionItems } from '../../../cli/footer.ts';
import { knownFailureTexts } from '../../../cli/screen.ts';
import { idsToAllow, unlessAllowed } from '../../../domain/verdict/acceptance.ts';
import {
  checkStatusOf,
  decideVerdict,
  type KnownFailure,
  type Verdict,
  verdictFields,
} from '../../../domain/verdict/verdict.ts';
import { formatList, formatNumber, pluralize } from '../../../util/text/format.ts';
import { COMMAND_EVIDENCE } from '../../../verdict/evidence.ts';
import { isNextCrashFailure } from '../../../verdict/followUpFailures.ts';
import type { CheckedStatement } from '../checklist/answerChecklist.ts';
import { FINDING_KINDS } from '../evaluation/errorFindings.ts';
import type { Heading, RehearsalReport, StepReport } from '../rehearse.ts';

const severityRankOf = ({ findings }: StepReport): number =>
  Math.min(...findings.map(({ kind }) => FINDING_KINDS.indexOf(kind)), FINDING_KINDS.length);

/** Returns the steps that do not do what the runbook says, most severe first. */
export function failedSteps({ steps }: RehearsalReport): readonly StepReport[] {
  const failed = steps.filter(({ verdict }) => verdict === 'wrong');
  return failed.sort((a, b) => severityRankOf(a) - severityRankOf(b) || a.n - b.n);
}

export function failedChecklistItems({ checklist }: RehearsalReport): readonly CheckedStatement[] {
  return checklist.filter(({ holds }) => holds === false);
}

/** Whether no step, checklist item or claim got a verdict. */
export function isUnjudged({ steps, checklist, claims }: RehearsalReport): boolean {
  return (
    steps.every(({ verdict }) => verdict === 'skip') &&
    checklist.every(({ holds }) => holds === null) &&
    claims.length === 0
  );
}

function stepCountText(report: RehearsalReport): string {
  const { steps } = report;
  const failed = failedSteps(report).length;
  const skipped = steps.filter(({ verdict }) => verdict === 'skip').length;
  const executed = steps.length - skipped;
  const skipNote = skipped === 0 ? '' : ` (${formatNumber(skipped)} skipped)`;
  if (executed === 0) return `No step was run${skipNote}`;
  const [count, outcome] = failed === 0 ? [executed, 'passed'] : [failed, 'failed'];
  return `${formatNumber(count)} of ${pluralize(executed, 'step')} ${outcome}${skipNote}`;
}

function statementFailureTexts(report: RehearsalReport): string[] {
  const { checklist, claims } = report;
  const failed = failedChecklistItems(report).length;
  return [
    ...(failed === 0
      ? []
      : [`${formatNumber(failed)} of ${pluralize(checklist.length, 'checklist item')} failed`]),
    ...(claims.length === 0 ? [] : [`${pluralize(claims.length, 'claim is', 'claims are')} false`]),
  ];
}

function reasonsOf(report: RehearsalReport): KnownFailure[] {
  const statements = [...failedChecklistItems(report), ...report.claims];
  const warnings = statements.map(({ text, line }) => COMMAND_EVIDENCE.falseStatement.warn(text, line));
  return [...unlessAllowed(report, warnings), ...report.knownFailures];
}

/** Only steps can fail a rehearsal. A false checklist item or claim is a failure outside that question. */
export function rehearsalVerdictOf(report: RehearsalReport): Verdict {
  const checks = report.steps.map(({ verdict }) => ({
    status: checkStatusOf(verdict === 'skip' ? null : verdict === 'ok'),
  }));
  return decideVerdict(checks, reasonsOf(report));
}

export const allowIdsOf = (report: RehearsalReport): string[] =>
  idsToAllow(rehearsalVerdictOf(report), reasonsOf(report));

export function headlineSentence(report: RehearsalReport): string {
  const steps = stepCountText(report);
  const statements = statementFailureTexts(report);
  return failedSteps(report).length === 0 && statements.length > 0
    ? `${steps}, but ${formatList(statements)}.`
    : `${formatList([steps, ...statements])}.`;
}

/** The headline for Markdown and HTML. */
export function headlineText(report: RehearsalReport): string {
  const verdict = rehearsalVerdictOf(report);
  const failures = knownFailureTexts(verdictFields(verdict, report.knownFailures).knownFailures);
  return [`${verdict}:`, headlineSentence(report), ...failures].join(' ');
}

/** The rows `After`, `Cause` and `Accept`, for Markdown and HTML. */
export function endSentences(report: RehearsalReport): string[] {
  const { after, knownFailures } = report;
  const accept = acceptSentences(allowIdsOf(report));
  if (after === '') return accept;
  const cause = knownFailures.find(isNextCrashFailure)?.cause;
  return [`After: ${after}`, ...(cause === undefined ? [] : [`Cause: ${cause}`]), ...accept];
}

/** Sentences that a reader needs to interpret the headline, most important first. */
export function headlineNotes(report: RehearsalReport): string[] {
  const { file, steps, lacksArguments, hasSentinels } = report;
  return [
    ...(steps.length === 0 ? ['The document contains no shell or redis-cli commands.'] : []),
    ...(lacksArguments ? [`${basename(file)} reads arguments, but got none. Pass them after "--".`] : []),
    ...(hasSentinels ? [] : ['The deployment has no Sentinel, so no automatic failover can happen.']),
    ...(isUnjudged(report) ? ['Nothing was judged, so the exit status is 2.'] : []),
  ];
}

/** What a rehearsal assumes besides the common assumptions. */
export function rehearsalAssumptions({ seed, needsFastDns }: RehearsalReport): string[] {
  return [`seed ${seed}`, ...(needsFastDns ? ['DNS lookups fail fast'] : [])];
}

/** The `Assumes` row as a sentence, for Markdown and HTML. */
export function assumptionsSentence(report: RehearsalReport): string {
  if (report.assumptions === null) return 'No command was run.';
  const items = [...assumptionItems(report.assumptions), ...rehearsalAssumptions(report)];
  return `All commands ran in a simulation. Assumes: ${items.join(' · ')}.`;
}

function sectionText({ line, number }: Heading): string {
  return number === null ? `the section at line ${line}` : `section ${number} at line ${line}`;
}

export function placeOfStep({ line, heading }: StepReport): string {
  return heading === null ? `line ${line}` : `line ${line}, in ${sectionText(heading)}`;
}

/** The checklist item or claim as the user wrote it, for `--with-secrets`. */
export function writtenStatement({ source }: RehearsalReport, { line }: CheckedStatement): string {
  return source.text
    .split('\n')
    [line - 1]!.replace(/^\s*(?:[-*+]|\d+[.)])\s+(?:\[[ xX]\]\s+)?|\*\*|`/g, '')
    .trim();
}

/** Returns a step's findings without duplicate messages. */
export function distinctFindings({ findings }: StepReport): StepReport['findings'] {
  return findings.filter(
    (finding, index) => findings.findIndex(({ what }) => what === finding.what) === index,
  );
}

/** Describes everything that went wrong in a step, or else what it did, or why it was skipped. */
export function stepResultText(step: StepReport): string {
  if (step.verdict === 'skip') return `skipped: ${step.what}`;
  const findings = distinctFindings(step).map(({ line, what }) => `line ${line}: ${what}`);
  return (findings.length > 0 ? findings : [step.what]).join('; ');
}

export const VERDICT_SYMBOLS = { ok: '✓', wrong: '✗', skip: '·' } as const;

export function symbolOf(isTrue: boolean | null): string {
  if (isTrue === null) return '?';
  return isTrue ? VERDICT_SYMBOLS.ok : VERDICT_SYMBOLS.wrong;
}
