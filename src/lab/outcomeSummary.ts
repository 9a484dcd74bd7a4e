/** Says for the status line how a changed run differs from the original. */

import { lostKeysOf } from '../domain/metrics/lostDataset.ts';
import { countResyncs } from '../domain/metrics/resyncs.ts';
import { type MetricName, RUN_METRICS } from '../domain/metrics/runMetrics.ts';
import { writeDowntimeOf } from '../domain/metrics/writeOutage.ts';
import { asLowerBound, formatNumber, formatRoughTime, pluralize } from '../util/text/format.ts';
import type { TracedAnalysis } from './runView.ts';

export interface OutcomeChange {
  /** Describes the changed run. Empty if no compared figure differs. */
  readonly now: string;
  /** The corresponding value in the original run. */
  readonly before: string;
}

/** In order of priority, each with the format of its value and its description. The first that differs is reported. */
const COMPARED_METRICS: readonly (readonly [
  MetricName,
  (value: number) => string,
  (text: string, value: number) => string,
])[] = [
  ['lost', formatNumber, (_, value) => `${pluralize(value, 'acknowledged write')} lost`],
  ['downtime', formatRoughTime, (text) => `Write downtime ${text}`],
  ['twoMasters', formatRoughTime, (text) => `Split brain for ${text}`],
  ['failovers', formatNumber, (_, value) => pluralize(value, 'failover')],
];
/** Durations that differ by no more than this count as equal. */
const TOLERANCE_MS = 50;

const fullResyncsOf = ({ trace }: TracedAnalysis) => countResyncs(trace.document).full;

function compareMetrics(before: TracedAnalysis, after: TracedAnalysis): OutcomeChange {
  for (const [name, format, describe] of COMPARED_METRICS) {
    const [old, value] = [before.figures[name], after.figures[name]];
    if (old === null || value === null) continue;
    const [wasOpen, isOpen] = [before, after].map(
      ({ trace }) => name === 'downtime' && writeDowntimeOf(trace.document)?.isOpen,
    );
    const [oldText, text] = [asLowerBound(format(old), wasOpen), asLowerBound(format(value), isOpen)];
    const tolerance = RUN_METRICS[name].unit === 'ms' ? TOLERANCE_MS : 0;
    if (wasOpen !== isOpen || (Math.abs(old - value) > tolerance && oldText !== text))
      return { now: describe(text, value), before: oldText };
  }
  const [old, value] = [fullResyncsOf(before), fullResyncsOf(after)];
  return old === value
    ? { now: '', before: '' }
    : { now: pluralize(value, 'full resync'), before: formatNumber(old) };
}

/** Saving the earlier keys often costs writes, so both are told. */
export function compareOutcomes(
  before: TracedAnalysis,
  after: TracedAnalysis,
  datasetKeys = 0,
): OutcomeChange {
  const change = compareMetrics(before, after);
  const [old, value] = [before, after].map(({ trace }) => lostKeysOf(trace.document, datasetKeys));
  if (old == null || value == null || old === value) return change;
  const keys = { now: `${pluralize(value, 'earlier key')} lost`, before: formatNumber(old) };
  if (change.now === '') return keys;
  return { now: `${keys.now} instead of ${keys.before}. ${change.now}`, before: change.before };
}
