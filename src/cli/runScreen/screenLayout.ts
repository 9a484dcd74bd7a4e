/** Fits the sections of a report on one screen, by leaving out the least important entries. */
import { withExampleNames } from '../../util/text/exampleNames.ts';
import { PAGE_WIDTH, withLabelColumn, wrapKeepingUnits } from '../../util/text/wrap.ts';

/** How important an entry is. `always` entries are shown even if the screen overflows, and `verbose` ones only counted. */
export const RANK = {
  always: 0,
  failure: 1,
  mainStep: 2,
  step: 3,
  high: 4,
  medium: 5,
  low: 6,
  verbose: 7,
} as const;

/** Lines that are shown or left out together. */
export interface ScreenEntry {
  readonly lines: readonly string[];
  readonly rank: number;
}

export interface ScreenSection {
  readonly heading?: readonly string[];
  readonly entries: readonly ScreenEntry[];
  /** Returns the line that counts the entries that were left out. */
  readonly moreLine?: (count: number, isAnyShown: boolean) => string;
}

/** A section that is always shown in full. */
export function fixedSection(lines: readonly string[]): ScreenSection {
  return { entries: lines.length === 0 ? [] : [{ lines, rank: RANK.always }] };
}

/** Returns a `moreLine` such as `2 more warnings (--verbose)`. */
export function moreLineFor(noun: string, indent = 2): NonNullable<ScreenSection['moreLine']> {
  return (count, isAnyShown) =>
    `${' '.repeat(indent)}… ${count} ${isAnyShown ? 'more ' : ''}${noun}${count === 1 ? '' : 's'} (--verbose)`;
}

/** Wraps text after a prefix, with the following lines indented to match. */
export function hangingLines(prefix: string, text: string): string[] {
  const lines = wrapKeepingUnits(withExampleNames(text), PAGE_WIDTH - prefix.length);
  return withLabelColumn(prefix, lines, prefix.length);
}

export function sectionLines(
  { heading = [], entries, moreLine }: ScreenSection,
  isShown: (entry: ScreenEntry) => boolean = () => true,
): string[] {
  if (entries.length === 0) return [];
  const shown = entries.filter(isShown);
  const hidden = entries.length - shown.length;
  const more = hidden > 0 && moreLine !== undefined ? [moreLine(hidden, shown.length > 0)] : [];
  return [...(shown.length === 0 ? [] : heading), ...shown.flatMap(({ lines }) => lines), ...more];
}

/** Leaves out the last `joinedCount` blank lines between sections, but never the first. */
function pageLines(
  sections: readonly ScreenSection[],
  isShown: (entry: ScreenEntry) => boolean,
  joinedCount = 0,
): string[] {
  const blocks = sections.map((section) => sectionLines(section, isShown)).filter(({ length }) => length > 0);
  const firstJoined = Math.max(2, blocks.length - joinedCount);
  return blocks.flatMap((lines, index) => (index === 0 || index >= firstJoined ? lines : ['', ...lines]));
}

/**
 * Joins the sections with blank lines. Entries are added by rank for as long as they fit in `maxLines`. Blank lines are
 * left out if that makes room for all failures.
 */
export function fitSections(sections: readonly ScreenSection[], maxLines: number): string {
  const whole = pageLines(sections, ({ rank }) => rank < RANK.verbose);
  if (whole.length <= maxLines) return whole.join('\n');
  const isEssential = ({ rank }: ScreenEntry): boolean => rank <= RANK.failure;
  const excess = pageLines(sections, isEssential).length - maxLines;
  const joined = pageLines(sections, isEssential, excess);
  if (excess > 0 && joined.length <= maxLines) return joined.join('\n');
  const ranked = sections
    .flatMap((section) => section.entries.map((entry) => ({ entry, section })))
    .sort((a, b) => a.entry.rank - b.entry.rank);
  const shown = new Set<ScreenEntry>();
  const isShown = (entry: ScreenEntry) => shown.has(entry);
  // Once an entry does not fit, a shorter and less important one of its section must not take its place.
  const firstHiddenRank = new Map<ScreenSection, number>();
  for (const { entry, section } of ranked) {
    if (entry.rank > (firstHiddenRank.get(section) ?? RANK.low)) continue;
    shown.add(entry);
    if (entry.rank === RANK.always || pageLines(sections, isShown).length <= maxLines) continue;
    shown.delete(entry);
    firstHiddenRank.set(section, entry.rank);
  }
  return pageLines(sections, isShown).join('\n');
}
