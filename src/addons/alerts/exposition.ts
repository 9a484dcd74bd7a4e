/**
 * Writes all series of a set of runs in the Prometheus text format. The output is also valid OpenMetrics: it
 * has HELP and TYPE lines, timestamps in whole seconds and an EOF marker.
 */

import type { AlertRun } from './alertWorker.ts';
import { EXPORTED_METRICS } from './exporter/queries.ts';
import type { AlertFault } from './faults.ts';
import { simulateMonitoredRun } from './monitoredRun.ts';
import type { PrometheusSetup } from './prometheusSetup.ts';
import { NAME_LABEL, type SeriesLabels } from './promql/labels.ts';
import { appendSample, SeriesStore } from './promql/seriesStore.ts';
import { Scraper } from './scraper.ts';
import { labelShower } from './shownLabels.ts';

/** Gap between two runs, so that queries about one run do not see samples of the previous one. */
const RUN_GAP_MS = 600_000;

/** A synthetic metric that is 1 from the start of a fault to the end of its run. */
const FAULT_METRIC = 'sentinelsim_fault';
const FAULT_STEP_MS = 15_000;

/** Whether a metric's value is a Unix timestamp. Such values are shifted along with their run. */
const isTimestampMetric = (metric: string) => /_(timestamp|start_time)_seconds$/.test(metric);

/**
 * Simulates the runs and stores their series back to back on one timeline. Also returns time zero as Unix
 * time.
 */
function concatenateRuns(
  runs: readonly AlertRun[],
  faults: readonly AlertFault[],
  setup: PrometheusSetup,
  seed: number,
): { readonly store: SeriesStore; readonly zeroUnixMs: number } {
  const all = new SeriesStore();
  const exported = new Set<string>();
  const shown = labelShower(setup, exported);
  let [shiftMs, zeroUnixMs] = [0, 0];
  for (const [index, { prepared }] of runs.entries()) {
    const monitoring = simulateMonitoredRun(prepared, setup, EXPORTED_METRICS, seed);
    const store = new SeriesStore();
    const scraper = new Scraper(store, monitoring);
    scraper.storeUntil(monitoring.endMs);
    for (const value of scraper.exportedValues) exported.add(value);
    for (const { labels, atMs, values } of store.all()) {
      const series = all.seriesOf(shown(labels));
      const addedSec = isTimestampMetric(labels[NAME_LABEL]!) ? shiftMs / 1000 : 0;
      values.forEach((value, each) => {
        appendSample(series, value === null ? null : value + addedSec, atMs[each]! + shiftMs);
      });
    }
    const fault = faults[index];
    if (fault !== undefined) {
      const series = all.seriesOf({ [NAME_LABEL]: FAULT_METRIC, fault: fault.name });
      for (let atMs = 0; atMs <= monitoring.endMs; atMs += FAULT_STEP_MS)
        appendSample(series, 1, atMs + shiftMs);
    }
    zeroUnixMs = monitoring.zeroUnixMs;
    shiftMs += monitoring.endMs + (monitoring.zeroUs - monitoring.sinceUs) / 1000 + RUN_GAP_MS;
  }
  return { store: all, zeroUnixMs };
}

const escapeLabelValue = (text: string) =>
  text.replace(/[\\"\n]/g, (char) => (char === '\n' ? '\\n' : `\\${char}`));

function seriesText({ [NAME_LABEL]: name = '', ...labels }: SeriesLabels): string {
  const pairs = Object.entries(labels).filter(([, text]) => text !== '');
  return `${name}{${pairs.map(([label, text]) => `${label}="${escapeLabelValue(text)}"`).join(',')}}`;
}

/**
 * Yields the Prometheus text format in chunks. `faults[i]` is the fault of `runs[i]`; `faults` is empty if
 * the user gave a scenario, which has its own timeline.
 */
export function* metricsText(
  runs: readonly AlertRun[],
  faults: readonly AlertFault[],
  setup: PrometheusSetup,
  seed: number,
): Generator<string> {
  const { store, zeroUnixMs } = concatenateRuns(runs, faults, setup, seed);
  for (const [name, all] of store.families()) {
    const source = name === FAULT_METRIC ? 'The simulated fault' : 'Simulated Redis exporter metric';
    yield `# HELP ${name} ${source}.\n# TYPE ${name} ${name.endsWith('_total') ? 'counter' : 'gauge'}\n`;
    for (const { labels, atMs, values } of all) {
      const text = seriesText(labels);
      const lines = values.map((value, index) =>
        value === null ? '' : `${text} ${value} ${Math.floor((atMs[index]! + zeroUnixMs) / 1000)}\n`,
      );
      yield lines.join('');
    }
  }
  yield '# EOF\n';
}
