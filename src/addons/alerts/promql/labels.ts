/** Labels of a series. As in Prometheus, the metric name is the label `__name__`. */

export type SeriesLabels = Readonly<Record<string, string>>;

export const NAME_LABEL = '__name__';

/** Returns a key that identifies a label set, regardless of label order. */
export function labelsKey(labels: SeriesLabels): string {
  const names = Object.keys(labels).sort();
  let key = '';
  for (const name of names) if (labels[name] !== '') key += `${name}\u0000${labels[name]}\u0001`;
  return key;
}

export function pickLabels(labels: SeriesLabels, names: readonly string[]): SeriesLabels {
  const kept: Record<string, string> = {};
  for (const name of names) if ((labels[name] ?? '') !== '') kept[name] = labels[name]!;
  return kept;
}

export function omitLabels(labels: SeriesLabels, names: readonly string[]): SeriesLabels {
  const kept: Record<string, string> = {};
  for (const name of Object.keys(labels)) if (!names.includes(name)) kept[name] = labels[name]!;
  return kept;
}

/** Drops the metric name, as Prometheus does for values computed from a metric. */
export function dropMetricName(labels: SeriesLabels): SeriesLabels {
  return labels[NAME_LABEL] === undefined ? labels : omitLabels(labels, [NAME_LABEL]);
}
