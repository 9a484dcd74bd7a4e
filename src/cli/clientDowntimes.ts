/** The longest downtime of each client of a run. */

import { type Gap, longestGap } from '../domain/metrics/writeOutage.ts';
import type { RunClient, RunDocument } from '../domain/runResult/runDocument.ts';
import { groupBy } from '../util/sorted.ts';
import { asLowerBound, formatDowntime, formatList } from '../util/text/format.ts';

const MAX_NAMES_PER_FIGURE = 6;

const lengthMs = (gap: Gap | null) => (gap === null ? 0 : gap[1] - gap[0]);

function namesText(names: readonly string[]): string {
  const shown = MAX_NAMES_PER_FIGURE - 1;
  return formatList(
    names.length > MAX_NAMES_PER_FIGURE
      ? [...names.slice(0, shown), `${names.length - shown} others`]
      : names,
  );
}

/** The worst first. Clients with the same figure share it. */
export function clientDowntimesText(
  shown: readonly Pick<RunClient, 'name' | 'gaps' | 'hasOpenOutage'>[],
  { durationMs, clients }: RunDocument,
): string {
  const ranked = shown
    .map(({ name, gaps, hasOpenOutage: isOpen = false }) => ({ name, isOpen, gap: longestGap(gaps) }))
    .sort((a, b) => Number(b.isOpen) - Number(a.isOpen) || lengthMs(b.gap) - lengthMs(a.gap));
  if (ranked[0]!.gap === null) return 'none';
  const described = ranked.map(({ name, isOpen, gap }) => ({
    name,
    length: gap === null ? 'none' : asLowerBound(formatDowntime(lengthMs(gap)), isOpen),
    end:
      gap !== null && gap[1] >= durationMs
        ? 'until the run ends'
        : isOpen
          ? 'down again when the run ends'
          : '',
  }));
  const texts = [...groupBy(described, ({ length, end }) => length + end).values()].map((group) => {
    const { length, end } = group[0]!;
    const names = clients.length > 1 ? namesText(group.map(({ name }) => name)) : '';
    const notes = [names, end].filter((text) => text !== '');
    return notes.length === 0 ? length : `${length} (${notes.join(', ')})`;
  });
  return texts.join(', ');
}
