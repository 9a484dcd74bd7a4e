/** The row with which `test --watch` compares a test with the one before. */
import type { SearchFinding } from '../../../analysis/search/search.ts';
import { labelledRow } from '../../../cli/footer.ts';
import type { Verdict } from '../../../domain/verdict/verdict.ts';
import { asLowerBound } from '../../../util/text/format.ts';
import { displayOf } from './deploymentReport.ts';

export interface Tested {
  /** Null after an interruption. */
  readonly verdict: Verdict | null;
  readonly findings: readonly SearchFinding[];
}

const STATES = { held: 'passes', falsified: 'fails', 'not tested': 'not tested' } as const;

function figuresOf({ verdict, findings }: Tested): Map<string, string> {
  const figures = findings.map(({ check, worst, verdict: state }): [string, string] => {
    const { label, show } = displayOf(check);
    const isFigure = show !== null && worst !== null && check.requirement === null;
    return [label, isFigure ? asLowerBound(show(worst.value), worst.isOpen) : STATES[state]];
  });
  return new Map([['Verdict', String(verdict)], ...figures]);
}

export function movedFigureLines(previous: Tested, latest: Tested): string[] {
  const before = figuresOf(previous);
  const moved = [...figuresOf(latest)].flatMap(([label, text]) =>
    (before.get(label) ?? text) === text ? [] : `${label}: ${before.get(label)} → ${text}`,
  );
  return labelledRow(
    'Changed',
    moved.length > 0 ? moved : ['Nothing: the verdict and the worst figures are the same.'],
  );
}
