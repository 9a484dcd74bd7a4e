/** All series of some runs in Prometheus' text format, which OpenMetrics reads, too: with HELP, TYPE, whole seconds and an end. */

import { EXPORTED } from './exporter/questions.ts';
import type { Fault } from './faults.ts';
import type { Installation } from './installation.ts';
import { monitor } from './monitoring.ts';
import type { Played } from './playing.ts';
import { type Labels, NAME } from './promql/labels.ts';
import { put, Store } from './promql/store.ts';
import { Scraper } from './scraping.ts';

/** Between two runs, so that nothing of one is still looked at in the next. */
const PAUSE_MS = 600_000;

/** 1 from the beginning of a fault to the end of its run. */
const FAULT = 'sentinelsim_fault';
const FAULT_STEP_MS = 15_000;

/** Values that are instants move with the run that they belong to. */
const isInstant = (metric: string) => /_(timestamp|start_time)_seconds$/.test(metric);

/** Each run after the one before, with the time of its first scrape. */
function historyOf(
  runs: readonly Played[],
  faults: readonly Fault[],
  installation: Installation,
  seed: number,
): { readonly store: Store; readonly zeroUnixMs: number } {
  const all = new Store();
  let [shiftMs, zeroUnixMs] = [0, 0];
  for (const [place, { prepared }] of runs.entries()) {
    const monitoring = monitor(prepared, installation, EXPORTED, seed);
    const store = new Store();
    new Scraper(store, monitoring).storeUntil(monitoring.endMs);
    for (const { labels, atMs, values } of store.all()) {
      const series = all.seriesOf(labels);
      const addedSec = isInstant(labels[NAME]!) ? shiftMs / 1000 : 0;
      values.forEach((value, each) => {
        put(series, value === null ? null : value + addedSec, atMs[each]! + shiftMs);
      });
    }
    const fault = faults[place];
    if (fault !== undefined) {
      const series = all.seriesOf({ [NAME]: FAULT, fault: fault.name });
      for (let atMs = 0; atMs <= monitoring.endMs; atMs += FAULT_STEP_MS) put(series, 1, atMs + shiftMs);
    }
    zeroUnixMs = monitoring.zeroUnixMs;
    shiftMs += monitoring.endMs + (monitoring.zeroUs - monitoring.sinceUs) / 1000 + PAUSE_MS;
  }
  return { store: all, zeroUnixMs };
}

const escaped = (text: string) => text.replace(/[\\"\n]/g, (sign) => (sign === '\n' ? '\\n' : `\\${sign}`));

function seriesText({ [NAME]: name = '', ...labels }: Labels): string {
  const pairs = Object.entries(labels).filter(([, text]) => text !== '');
  return `${name}{${pairs.map(([label, text]) => `${label}="${escaped(text)}"`).join(',')}}`;
}

/** `faults`: those of the runs, where they have names. */
export function* metricsText(
  runs: readonly Played[],
  faults: readonly Fault[],
  installation: Installation,
  seed: number,
): Generator<string> {
  const { store, zeroUnixMs } = historyOf(runs, faults, installation, seed);
  for (const [name, all] of store.families()) {
    const source = name === FAULT ? 'What sentinelsim played' : 'As the Redis exporter tells it';
    yield `# HELP ${name} ${source}.\n# TYPE ${name} ${name.endsWith('_total') ? 'counter' : 'gauge'}\n`;
    for (const { labels, atMs, values } of all) {
      const text = seriesText(labels);
      const lines = values.map((value, place) =>
        value === null ? '' : `${text} ${value} ${Math.floor((atMs[place]! + zeroUnixMs) / 1000)}\n`,
      );
      yield lines.join('');
    }
  }
  yield '# EOF\n';
}
