/** One scrape of one target. */
import type { Scrape } from './exporter/exporter.ts';
import type { ScrapeTarget } from './prometheusSetup.ts';

export interface TargetScrape {
  readonly target: ScrapeTarget;
  readonly scrape: Scrape;
  /** Set if service discovery has dropped the target, so that even `up` has no sample. */
  readonly isGone?: true;
}
