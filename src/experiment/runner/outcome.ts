/** What a year costs; the names are those of a run's figures (`src/domain/metrics/figures.ts`), and one that only a study has. */
export type YearFigure = 'withoutWrites' | 'needless' | 'lost' | 'twoMasters' | 'withoutReplicas';

/** What one run cost; figures as in a year, in ms or counts. */
export interface Outcome extends Readonly<Record<YearFigure, number>> {
  /** The longest time without an acknowledged write. */
  readonly downtime: number;
  /** From the fault until Sentinels name a new master; null without a failover. */
  readonly failover: number | null;
  /** The cluster did not come back by itself. */
  readonly isStuck: boolean;
  /** All data is gone: a server came back empty, and the others copied it. */
  readonly isEmptied: boolean;
}
