/** Carries the rules on zones from a chart's values over to its modelled pods. */
import { entriesOf, type YamlNode } from '../../util/parsing/yamlTree.ts';
import {
  field,
  labelsAt,
  listAt,
  type ManifestField,
  matchesSelector,
  scalarsAt,
  textAt,
} from '../kubernetes/fields.ts';
import { isAboutHosts } from '../kubernetes/spreadTerms.ts';
import { type ChartValues, valueAt } from './chartValues.ts';

export const COMPONENT_LABEL = 'app.kubernetes.io/component';

/** Their values depend on the release. */
const OPEN_LABELS = ['app.kubernetes.io/instance', 'app.kubernetes.io/version', 'helm.sh/chart'];

const isTemplate = (text: string | undefined): boolean => text?.includes('{{') === true;

/** Each label that a selector asks for, with one value that it accepts. */
function wantedLabelsOf(selector: ManifestField): [string, string][] {
  const expressions = listAt(selector, 'matchExpressions').map((each): [string, string] => [
    textAt(each, 'key') ?? '',
    textAt(each, 'operator') === 'In' ? (scalarsAt(each, 'values')[0]?.text ?? '') : '',
  ]);
  return [...expressions, ...labelsAt(selector, 'matchLabels')];
}

/** A value that only Helm knows is taken to match. */
function selectsOwnPods(values: ChartValues, selector: ManifestField): boolean {
  const labels = new Map([
    ['app.kubernetes.io/name', textAt(valueAt(values, 'nameOverride')) || values.name],
    ['app.kubernetes.io/managed-by', 'Helm'],
    [COMPONENT_LABEL, 'node'],
    ...labelsAt(valueAt(values, 'commonLabels')),
    ...labelsAt(valueAt(values, 'replica.podLabels')),
  ]);
  const wanted = wantedLabelsOf(selector);
  for (const [key, value] of wanted) {
    const isOpen = labels.has(key)
      ? isTemplate(value) || isTemplate(labels.get(key))
      : OPEN_LABELS.includes(key);
    if (isOpen) labels.set(key, value);
  }
  return wanted.length > 0 && matchesSelector(selector, labels);
}

/** The terms that are not about hosts. They select `ownLabels` if they select the chart's pods, and otherwise no pod. */
export function zoneTermsOf(
  values: ChartValues,
  ownLabels: Readonly<Record<string, string>>,
  terms: readonly (YamlNode | undefined)[],
): object[] {
  return terms
    .filter((term) => field(term, 'topologyKey') !== undefined && !isAboutHosts(term))
    .map((term) => ({
      ...Object.fromEntries(entriesOf(term).map(([key, { value }]) => [key, value])),
      labelSelector: selectsOwnPods(values, field(term, 'labelSelector'))
        ? { matchLabels: ownLabels }
        : undefined,
    }));
}
