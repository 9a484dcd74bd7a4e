/** Parts shared by the rehearsal report formats: headline, failed steps by severity, and status symbols. */
import { basename } from 'node:path';
import { KINDS } from '../../../analysis/rehearse/judging/errors.ts';
import type { Block, Rehearsed } from '../../../analysis/rehearse/rehearse.ts';
import { count } from '../../../util/text/numbers.ts';

const severityRankOf = ({ findings }: Block): number =>
  Math.min(...findings.map(({ kind }) => KINDS.indexOf(kind)), KINDS.length);

/** Returns the steps that do not do what the runbook says, most severe first. */
export function wrongSteps({ steps }: Rehearsed): readonly Block[] {
  const failed = steps.filter(({ verdict }) => verdict === 'wrong');
  return failed.sort((a, b) => severityRankOf(a) - severityRankOf(b) || a.n - b.n);
}

export function headline(report: Rehearsed): string {
  const { file, lacksArguments } = report;
  const argumentHint = `${basename(file)} reads an argument, and was given none: write it behind --.`;
  return lacksArguments ? `${argumentHint} ${countText(report)}` : countText(report);
}

function countText(report: Rehearsed): string {
  const failed = wrongSteps(report).length;
  const executed = report.steps.filter(({ verdict }) => verdict !== 'skip').length;
  if (executed === 0) return 'Nothing in this document is typed into Redis or its containers.';
  if (failed === 0)
    return executed === 1
      ? 'The one step does what the document says.'
      : `All ${count(executed, 'step')} do what the document says.`;
  return `${failed} of ${count(executed, 'step')} ${failed === 1 ? 'does' : 'do'} not do what the document says.`;
}

/** Returns the caveat that applies to the whole report. */
export function condition({ hasSentinels }: Rehearsed): string {
  return hasSentinels
    ? 'Nothing real was run.'
    : 'No Sentinel is there: when a master dies, nobody takes over. Nothing real was run.';
}

/** Returns the trimmed text of a runbook line. */
export function quoteOf({ text }: Rehearsed, line: number): string {
  return (text.split('\n')[line - 1] ?? '').trim();
}

/** Returns a step's findings without duplicate messages. */
export function distinctFindings({ findings }: Block): Block['findings'] {
  return findings.filter(
    (finding, index) => findings.findIndex(({ what }) => what === finding.what) === index,
  );
}

export const SIGNS = { ok: '✓', wrong: '✗', skip: '·' } as const;

export function signOf(isTrue: boolean | null): string {
  if (isTrue === null) return '?';
  return isTrue ? SIGNS.ok : SIGNS.wrong;
}
