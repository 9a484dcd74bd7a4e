/** What a reader of a rehearsal sees first. */
import { basename } from 'node:path';
import { KINDS } from '../../../analysis/rehearse/judging/errors.ts';
import type { Block, Rehearsed } from '../../../analysis/rehearse/rehearse.ts';
import { count } from '../../../util/text/numbers.ts';

const rankOf = ({ findings }: Block): number =>
  Math.min(...findings.map(({ kind }) => KINDS.indexOf(kind)), KINDS.length);

/** The steps that do not do what the document says, the worst first. */
export function wrongSteps({ blocks }: Rehearsed): readonly Block[] {
  const wrong = blocks.filter(({ verdict }) => verdict === 'wrong');
  return wrong.sort((a, b) => rankOf(a) - rankOf(b) || a.n - b.n);
}

export function headline(rehearsed: Rehearsed): string {
  const { file, isUncalled } = rehearsed;
  const call = `${basename(file)} reads an argument, and was given none: write it behind --.`;
  return isUncalled ? `${call} ${countText(rehearsed)}` : countText(rehearsed);
}

function countText(rehearsed: Rehearsed): string {
  const wrong = wrongSteps(rehearsed).length;
  const played = rehearsed.blocks.filter(({ verdict }) => verdict !== 'skip').length;
  if (played === 0) return 'Nothing in this document is typed into Redis or its containers.';
  if (wrong === 0)
    return played === 1
      ? 'The one step does what the document says.'
      : `All ${count(played, 'step')} do what the document says.`;
  return `${wrong} of ${count(played, 'step')} ${wrong === 1 ? 'does' : 'do'} not do what the document says.`;
}

/** What a reader has to know of all that is said. */
export function condition({ isWatched }: Rehearsed): string {
  return isWatched
    ? 'Nothing real was run.'
    : 'No Sentinel is there: when a master dies, nobody takes over. Nothing real was run.';
}

/** The line of the document that shows a finding. */
export function quoteOf({ text }: Rehearsed, line: number): string {
  return (text.split('\n')[line - 1] ?? '').trim();
}

/** Different findings of a step, without those that say the same. */
export function distinctFindings({ findings }: Block): Block['findings'] {
  return findings.filter(
    (finding, index) => findings.findIndex(({ what }) => what === finding.what) === index,
  );
}

export const SIGNS = { ok: '✓', wrong: '✗', skip: '·' } as const;

export function signOf(isSo: boolean | null): string {
  if (isSo === null) return '?';
  return isSo ? SIGNS.ok : SIGNS.wrong;
}
