/** What a changed past came to, against what was. */

import { FIGURES, type FigureName, type Figures } from '../../domain/metrics/figures.ts';
import { gapsOfAll } from '../../domain/metrics/outage.ts';
import { count, span, thousands } from '../../util/text/numbers.ts';
import type { Showing } from './showing.ts';

export interface Verdict {
  /** What happens now; empty: nothing that clients would notice is different. */
  readonly now: string;
  /** What stood in its place. */
  readonly before: string;
}

/** The first that differs is what is said. */
const TOLD: readonly (readonly [FigureName, (value: number) => string, (value: number) => string])[] = [
  ['lost', (value) => `${count(value, 'acknowledged write')} lost`, thousands],
  ['downtime', (value) => `No write for ${span(value)}`, span],
  ['twoMasters', (value) => `Two masters for ${span(value)}`, span],
  ['failovers', (value) => count(value, 'failover'), thousands],
];
/** Below this two spans are the same to a person. */
const SAME_MS = 50;

export function verdictOf(before: Figures, after: Figures): Verdict {
  for (const [name, words, amount] of TOLD) {
    const [old, value] = [before[name], after[name]];
    if (old === null || value === null) continue;
    const least = FIGURES[name].unit === 'ms' ? SAME_MS : 0;
    if (Math.abs(old - value) > least) return { now: words(value), before: amount(old) };
  }
  return { now: '', before: '' };
}

export interface Wait {
  /** The longest that a client could not write. */
  readonly ms: number;
  /** From the fault until the first Sentinel held the master for down. */
  readonly silentMs: number;
  readonly master: string;
}

/** Why a takeover took so long, where that is most of it; null: something else happened, or writes never came back. */
export function longestWait({ figures, phases, film }: Showing): Wait | null {
  const { clients, events, failovers, durationMs } = film.document;
  const detect = phases?.phases.find(({ name }) => name === 'detect');
  const failover = failovers.find(({ promotedAt }) => promotedAt !== null);
  if (phases === null || detect === undefined || failover === undefined) return null;
  const gaps = gapsOfAll(clients);
  const [from, to] = gaps.find((gap) => Math.abs(gap[1] - gap[0] - figures.downtime!) < 1) ?? [0, 0];
  const heldAt = phases.startAt + detect.ms;
  const isSpanned = from <= phases.startAt && to >= heldAt && to < durationMs - 1;
  // One may have thought so before, and changed its mind.
  const isFirst = !events.some(
    ({ t, event, message }) =>
      event === '+sdown' && message.startsWith('master ') && t > phases.startAt && t < heldAt - 1,
  );
  const silentMs = detect.ms;
  if (!isSpanned || !isFirst || silentMs < (to - from) / 2) return null;
  return { ms: to - from, silentMs, master: failover.from };
}
