/** A document that tells people what to type, as a sequence of steps with the words around them. */

/** A sentence of the document, as it is written; code in it stands between backticks. */
export interface Sentence {
  readonly text: string;
  readonly line: number;
  /** It stands between two steps, and may speak of either. */
  readonly isShared?: true;
}

/** A line that is typed, and where it stands in the document. */
export interface TypedLine {
  readonly text: string;
  readonly line: number;
}

export interface Step {
  readonly n: number;
  /** Its first line, counted from 1. */
  readonly line: number;
  readonly lines: readonly TypedLine[];
  /** What is said before it, and behind it. */
  readonly before: readonly Sentence[];
  readonly after: readonly Sentence[];
  /** What the document shows as the answer. */
  readonly shown: readonly string[];
  /** Why there is nothing to type; null: there is. */
  readonly skipped: string | null;
  /** The heading that it stands under. */
  readonly title: string;
}

/** `- [ ] Failover test passed (<10s)` */
export interface ChecklistItem {
  readonly text: string;
  readonly line: number;
}

export interface Runbook {
  readonly file: string;
  readonly kind: 'markdown' | 'script';
  readonly text: string;
  readonly steps: readonly Step[];
  readonly checklist: readonly ChecklistItem[];
  /** Sentences that are not about a step. */
  readonly prose: readonly Sentence[];
  /** Functions of a script whose lines are steps. */
  readonly stepFunctions: ReadonlySet<string>;
}

/** A text → its sentences. Dots in code, numbers and addresses end nothing. */
export function sentencesIn(text: string, line: number): Sentence[] {
  const ends = [
    ...text.matchAll(/`[^`]*`|(?<!(?:^|\n)\W*\d{1,2})[.!?]+[)*_"'»]*(?=\s|$)|\n\s*[-*] /g),
  ].filter(([end]) => !end.startsWith('`'));
  const cuts = [
    0,
    ...ends.map((end) => end.index + (end[0].startsWith('\n') ? 0 : end[0].length)),
    text.length,
  ];
  return cuts.slice(1).flatMap((to, index) => {
    const from = cuts[index]!;
    const part = text.slice(from, to);
    const plain = part.replace(/\s+/g, ' ').trim();
    const startsAt = from + part.search(/\S|$/);
    return plain === ''
      ? []
      : [{ text: plain, line: line + (text.slice(0, startsAt).match(/\n/g)?.length ?? 0) }];
  });
}
