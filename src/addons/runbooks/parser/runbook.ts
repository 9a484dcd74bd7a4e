/** Types of a parsed runbook (steps, surrounding sentences and checklist), and the sentence splitter. */

/** A sentence of the runbook as written, with inline code still in backticks. */
export interface RunbookSentence {
  readonly text: string;
  readonly line: number;
  /** Set if the sentence is between two steps and may refer to either. */
  readonly isShared?: true;
}

/** A command line and its line number in the runbook. */
export interface CommandLine {
  /** What the runbook has, if the shell runs something else. Empty for a command that was added. */
  readonly written?: string;
  readonly text: string;
  readonly line: number;
}

export interface RunbookStep {
  /** Step number, starting at 1. */
  readonly n: number;
  /** Number of the step's first line in the runbook, starting at 1. */
  readonly line: number;
  readonly lines: readonly CommandLine[];
  /** The sentences before and after the step. */
  readonly before: readonly RunbookSentence[];
  readonly after: readonly RunbookSentence[];
  /** Lines of the sample output that the runbook shows for the step. */
  readonly sampleOutput: readonly string[];
  /** Why the step cannot be run. Null if it can. */
  readonly skipReason: string | null;
  /** True if the step is skipped although it has commands, because a value has to be filled in. */
  readonly hasPlaceholder?: boolean;
  /** The heading above the step; in a script, its first comment or printed message. */
  readonly title: string;
  /** The line of that heading. Only Markdown has sections. */
  readonly section?: number;
}

/** A task list item, such as `- [ ] Failover test passed (<10s)`. */
export interface ChecklistItem {
  readonly text: string;
  readonly line: number;
}

export interface Runbook {
  readonly file: string;
  readonly kind: 'markdown' | 'script' | 'makefile';
  readonly text: string;
  readonly steps: readonly RunbookStep[];
  readonly checklist: readonly ChecklistItem[];
  /** Sentences that belong to no step. */
  readonly prose: readonly RunbookSentence[];
  /** Names of the script's functions whose bodies count as steps. */
  readonly stepFunctions: ReadonlySet<string>;
}

/**
 * Splits a text that starts at `line` into sentences. Dots in code, numbers and addresses do not end a
 * sentence.
 */
export function splitSentences(text: string, line: number): RunbookSentence[] {
  const ends = [
    ...text.matchAll(/`[^`]*`|(?<!(?:^|\n)\W*\d{1,2})[.!?]+[)*_"'»]*(?=\s|$)|\n\s*[-*] /g),
  ].filter(([end]) => !end.startsWith('`'));
  const offsets = [
    0,
    ...ends.map((end) => end.index + (end[0].startsWith('\n') ? 0 : end[0].length)),
    text.length,
  ];
  return offsets.slice(1).flatMap((to, index) => {
    const from = offsets[index]!;
    const part = text.slice(from, to);
    const plain = part.replace(/\s+/g, ' ').trim();
    const startsAt = from + part.search(/\S|$/);
    return plain === ''
      ? []
      : [{ text: plain, line: line + (text.slice(0, startsAt).match(/\n/g)?.length ?? 0) }];
  });
}
