/** Labels of a series; the name of its metric is one of them, as in Prometheus. */

export type Labels = Readonly<Record<string, string>>;

export const NAME = '__name__';

/** Equal for equal labels, in whatever order they were given. */
export function keyOf(labels: Labels): string {
  const names = Object.keys(labels).sort();
  let key = '';
  for (const name of names) if (labels[name] !== '') key += `${name}\u0000${labels[name]}\u0001`;
  return key;
}

export function only(labels: Labels, names: readonly string[]): Labels {
  const kept: Record<string, string> = {};
  for (const name of names) if ((labels[name] ?? '') !== '') kept[name] = labels[name]!;
  return kept;
}

export function without(labels: Labels, names: readonly string[]): Labels {
  const kept: Record<string, string> = {};
  for (const name of Object.keys(labels)) if (!names.includes(name)) kept[name] = labels[name]!;
  return kept;
}

/** What is computed from a metric is no longer that metric. */
export function nameless(labels: Labels): Labels {
  return labels[NAME] === undefined ? labels : without(labels, [NAME]);
}
