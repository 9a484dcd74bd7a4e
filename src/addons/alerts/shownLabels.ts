/** The values of labels are the user's text, except for the names of metrics, jobs and scraped instances. */
import { NAME } from '../../domain/shown/shownSetting.ts';
import { OMITTED } from '../../util/text/shownWords.ts';
import type { PrometheusSetup } from './prometheusSetup.ts';
import { NAME_LABEL, type SeriesLabels } from './promql/labels.ts';

/** Of a URL, the scheme, the host and the port. */
function addressOf(instance: string): string {
  const [, scheme = '', address] =
    /^((?:redis|valkey|http)s?:\/\/)?(?:.*@)?([\w.:[\]-]+)(?:[/?][^@]*)?$/s.exec(instance) ?? [];
  return address === undefined ? OMITTED : scheme + address;
}

/** A relabeling may shorten the label `instance`, and a rule may put any text into it. */
export function shownInstance(instance: string, { targets }: PrometheusSetup): string {
  const addresses: string[] = targets.map(({ labels }) => addressOf(labels.instance ?? ''));
  const address: string = addressOf(instance);
  return addresses.some((each) => each.includes(address)) ? address : OMITTED;
}

/**
 * Returns a function that keeps the `exported` values, which the simulated exporter has given. Any other gets a
 * stand-in, equal for equal values, so that the series stay distinct.
 */
export function labelShower(
  setup: PrometheusSetup,
  exported: ReadonlySet<string>,
): (labels: SeriesLabels) => SeriesLabels {
  const standIns = new Map<string, string>();
  function shown(label: string, value: string): string {
    if (value === '' || label === NAME_LABEL || exported.has(value)) return value;
    if (label === 'job' && NAME.test(value)) return value;
    const instance: string = label === 'instance' ? shownInstance(value, setup) : OMITTED;
    if (instance !== OMITTED) return instance;
    if (!standIns.has(value)) standIns.set(value, `value-${standIns.size + 1}`);
    return standIns.get(value)!;
  }
  return (labels) =>
    Object.fromEntries(Object.entries(labels).map(([label, value]) => [label, shown(label, value)]));
}
