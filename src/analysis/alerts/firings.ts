/** One run under the eyes of Prometheus: which alerts fire, when, and for whom. */
import { EXPORTED } from './exporter/questions.ts';
import { extendBack } from './history.ts';
import { evenly, type Monitoring } from './monitoring.ts';
import { selectorsOf } from './promql/expression.ts';
import { Store } from './promql/store.ts';
import { type Firing, RunningGroup } from './rules/groups.ts';
import type { Group } from './rules/rule.ts';
import { Scraper } from './scraping.ts';

const GROUP_STEP = 0.618;

/** An alert in a run, from time zero on. Times are milliseconds after it. */
export interface Fired {
  readonly alert: string;
  /** Whom its labels name. */
  readonly node: string | null;
  readonly firstMs: number;
  readonly lastMs: number;
}

/** How far the rules look back. */
function rangeOf(groups: readonly Group[]): number {
  const selectors = groups.flatMap(({ rules }) => rules.flatMap(({ expression }) => selectorsOf(expression)));
  return Math.max(0, ...selectors.map(({ rangeMs, offsetMs }) => (rangeMs ?? 0) + offsetMs));
}

/** What the rules ask the Redis exporter for, without `redis_`. */
export function metricsOf(groups: readonly Group[]): ReadonlySet<string> {
  const selectors = groups.flatMap(({ rules }) => rules.flatMap(({ expression }) => selectorsOf(expression)));
  const names = selectors.map(({ metric }) => metric);
  if (names.includes(null)) return EXPORTED;
  return new Set(names.flatMap((name) => (name!.startsWith('redis_') ? name!.slice('redis_'.length) : [])));
}

/** Rules at work on what Prometheus has seen of a run. */
export interface Watch {
  readonly store: Store;
  readonly running: readonly RunningGroup[];
  /** How far the rules look back. */
  readonly rangeMs: number;
  /** From time zero on. */
  readonly fired: readonly Fired[];
}

function beginWatch(
  { zeroUs, sinceUs }: Monitoring,
  groups: readonly Group[],
  everyMs: number,
  seed: number,
): readonly RunningGroup[] {
  const startMs = Math.ceil((sinceUs - zeroUs) / 1000);
  return groups.map((group, place) => {
    const ownMs = group.everyMs ?? everyMs;
    // How far apart groups are depends on their names alone.
    const phase = evenly(seed, 0.569840291) + place * GROUP_STEP;
    return new RunningGroup(group, ownMs, startMs + Math.floor((phase % 1) * ownMs));
  });
}

/** `everyMs`: how often rules are evaluated whose group says nothing else. */
export function watch(
  monitoring: Monitoring,
  groups: readonly Group[],
  everyMs: number,
  seed: number,
): Watch {
  const { zeroUs, sinceUs, zeroUnixMs, endMs } = monitoring;
  const store = new Store();
  const scraper = new Scraper(store, monitoring);
  const rangeMs = rangeOf(groups);
  if (rangeMs > (zeroUs - sinceUs) / 1000) {
    scraper.storeUntil(0);
    extendBack(store, rangeMs);
  }
  const running = beginWatch(monitoring, groups, everyMs, seed);
  const fired = new Map<string, Fired>();
  const note = ({ alert, labels, atMs }: Firing) => {
    if (atMs < 0) return;
    const node = labels.instance ?? null;
    const key = `${alert}\n${node ?? ''}`;
    fired.set(key, { alert, node, firstMs: fired.get(key)?.firstMs ?? atMs, lastMs: atMs });
  };
  for (;;) {
    const next = running.reduce((first, each) => (each.nextMs < first.nextMs ? each : first));
    if (next.nextMs > endMs) return { store, running, rangeMs, fired: [...fired.values()] };
    scraper.storeUntil(next.nextMs);
    next.run(store, zeroUnixMs, note);
  }
}
