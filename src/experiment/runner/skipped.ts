/** Parts of a run that were not played: what the stretch before one costs goes on for as long as it lasts. */

/** From and to, in milliseconds. */
export type Span = readonly [number, number];
/** What a span of the play costs. */
export type Cost = (fromMs: number, toMs: number) => number;

/** The stretch that was played, and for how much of the rest it stands. */
interface Stretch {
  readonly fromUs: number;
  readonly toUs: number;
  readonly byUs: number;
}

/** How much of the spans lies between two instants. */
export function sharedMs(spans: readonly Span[], fromMs: number, toMs: number): number {
  return spans.reduce((sum, [from, to]) => sum + Math.max(0, Math.min(to, toMs) - Math.max(from, fromMs)), 0);
}

export class Skipped {
  readonly #stretches: Stretch[] = [];

  add(stretch: Stretch): void {
    this.#stretches.push(stretch);
  }

  /** How long a span lasted, with what was skipped in it. */
  lasted(fromMs: number, toMs: number): number {
    const within = this.#stretches.filter(({ toUs }) => toUs / 1000 > fromMs && toUs / 1000 <= toMs);
    return toMs - fromMs + within.reduce((sum, { byUs }) => sum + byUs / 1000, 0);
  }

  /** What the whole run costs, of which so much was played. */
  extended(playedMs: number, cost: Cost): number {
    const more = this.#stretches.map(
      ({ fromUs, toUs, byUs }) => (cost(fromUs / 1000, toUs / 1000) * byUs) / (toUs - fromUs),
    );
    return more.reduce((sum, each) => sum + each, cost(0, playedMs));
  }
}
