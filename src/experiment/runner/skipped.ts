/** Parts of a run that were not played: what the stretch before one costs goes on for as long as it lasts. */
import type { Skip } from '../../domain/metrics/outage.ts';

/** What a span of the play costs. */
export type Cost = (fromMs: number, toMs: number) => number;

/** The stretch that was played, and for how much of the rest it stands. */
interface Stretch {
  readonly fromUs: number;
  readonly toUs: number;
  readonly byUs: number;
}

export class Skipped {
  readonly #stretches: Stretch[] = [];

  add(stretch: Stretch): void {
    this.#stretches.push(stretch);
  }

  get skips(): Skip[] {
    return this.#stretches.map(({ toUs, byUs }) => ({ atMs: toUs / 1000, durationMs: byUs / 1000 }));
  }

  /** What the whole run costs, of which so much was played. */
  extended(playedMs: number, cost: Cost): number {
    const more = this.#stretches.map(
      ({ fromUs, toUs, byUs }) => (cost(fromUs / 1000, toUs / 1000) * byUs) / (toUs - fromUs),
    );
    return more.reduce((sum, each) => sum + each, cost(0, playedMs));
  }
}
