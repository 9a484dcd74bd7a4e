/**
 * Parts shared by the report formats of a rehearsal (a runbook run against a simulated cluster): headline,
 * failed steps by severity, and status symbols.
 */
import { basename } from 'node:path';
import { FINDING_KINDS } from '../../../analysis/rehearse/evaluation/errorFindings.ts';
import type { RehearsalReport, StepReport } from '../../../analysis/rehearse/rehearse.ts';
import { pluralize } from '../../../util/text/format.ts';

const severityRankOf = ({ findings }: StepReport): number =>
  Math.min(...findings.map(({ kind }) => FINDING_KINDS.indexOf(kind)), FINDING_KINDS.length);

/** Returns the steps that do not do what the runbook says, most severe first. */
export function failedSteps({ steps }: RehearsalReport): readonly StepReport[] {
  const failed = steps.filter(({ verdict }) => verdict === 'wrong');
  return failed.sort((a, b) => severityRankOf(a) - severityRankOf(b) || a.n - b.n);
}

export function headlineText(report: RehearsalReport): string {
  const { file, lacksArguments } = report;
  const argumentHint = `${basename(file)} reads an argument, and was given none: write it behind --.`;
  return lacksArguments ? `${argumentHint} ${countText(report)}` : countText(report);
}

function countText(report: RehearsalReport): string {
  const failed = failedSteps(report).length;
  const executed = report.steps.filter(({ verdict }) => verdict !== 'skip').length;
  if (executed === 0) return 'Nothing in this document is typed into Redis or its containers.';
  if (failed === 0)
    return executed === 1
      ? 'The one step does what the document says.'
      : `All ${pluralize(executed, 'step')} do what the document says.`;
  return `${failed} of ${pluralize(executed, 'step')} ${failed === 1 ? 'does' : 'do'} not do what the document says.`;
}

/** Returns the reminder that nothing real was run, with a warning if the deployment has no Sentinels. */
export function caveatText({ hasSentinels }: RehearsalReport): string {
  return hasSentinels
    ? 'Nothing real was run.'
    : 'No Sentinel is there: when a master dies, nobody takes over. Nothing real was run.';
}

/** Returns the trimmed text of a runbook line. */
export function runbookLineOf({ text }: RehearsalReport, line: number): string {
  return (text.split('\n')[line - 1] ?? '').trim();
}

/** Returns a step's findings without duplicate messages. */
export function distinctFindings({ findings }: StepReport): StepReport['findings'] {
  return findings.filter(
    (finding, index) => findings.findIndex(({ what }) => what === finding.what) === index,
  );
}

export const VERDICT_SYMBOLS = { ok: '✓', wrong: '✗', skip: '·' } as const;

export function symbolOf(isTrue: boolean | null): string {
  if (isTrue === null) return '?';
  return isTrue ? VERDICT_SYMBOLS.ok : VERDICT_SYMBOLS.wrong;
}
