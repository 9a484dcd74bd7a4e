/** The terms of `topologySpreadConstraints` and of pod affinities, and the pods that each counts. */
import { field, labelsAt, listAt, type ManifestField, matchesSelector, scalarsAt, textAt } from './fields.ts';
import { acceptedValues, PREFERRED, REQUIRED } from './pinning.ts';
import { type PlannedPod, templateLabelsOf } from './pods.ts';
import type { ZoneRule } from './zonePlacement.ts';

export const ZONE_LABEL = 'topology.kubernetes.io/zone';
export const ZONE_LABELS = [ZONE_LABEL, 'failure-domain.beta.kubernetes.io/zone'];

/** Also the labels that people and cloud providers make up for zones. */
export const LIKE_ZONE_LABEL = /zone|(?<![a-z])az(?![a-z])/i;

export const topologyKeyOf = (term: ManifestField): string => textAt(term, 'topologyKey') ?? '';

export const isAboutZones = (term: ManifestField): boolean => ZONE_LABELS.includes(topologyKeyOf(term));

export const isAboutHosts = (term: ManifestField): boolean =>
  /(?:^|\/)(?:host(?:name)?|node(?:-?name)?)$/i.test(topologyKeyOf(term));

/** The zones that a pod accepts. Undefined if it names none. */
export const zoneNamesIn = ({ spec }: PlannedPod): readonly string[] | undefined =>
  ZONE_LABELS.map((label) => acceptedValues(spec, label)?.values).find(Boolean);

export interface SpreadTerm {
  readonly node: ManifestField;
  readonly kind: ZoneRule['kind'];
  readonly isPreferred: boolean;
}

export function spreadTermsOf({ spec }: PlannedPod): SpreadTerm[] {
  const termsAt = (kind: SpreadTerm['kind'], key: string): SpreadTerm[] =>
    listAt(spec, 'affinity', key, REQUIRED).map((node) => ({ node, kind, isPreferred: false }));
  const constraints = listAt(spec, 'topologySpreadConstraints').map(
    (node): SpreadTerm => ({
      node,
      kind: 'spread',
      isPreferred: textAt(node, 'whenUnsatisfiable') === 'ScheduleAnyway',
    }),
  );
  const avoided = listAt(spec, 'affinity', 'podAntiAffinity', PREFERRED).map(
    (each): SpreadTerm => ({
      node: field(each, 'podAffinityTerm'),
      kind: 'anti-affinity',
      isPreferred: true,
    }),
  );
  return [
    ...constraints,
    ...termsAt('anti-affinity', 'podAntiAffinity'),
    ...termsAt('affinity', 'podAffinity'),
    ...avoided,
  ];
}

const labelKeysOf = ({ node }: SpreadTerm): string[] =>
  scalarsAt(node, 'matchLabelKeys').map(({ text }) => text);

/** Whether the term counts only the pods of one revision. Each kind of workload has its own label for that. */
export const isPerRevision = (term: SpreadTerm, { workload }: PlannedPod): boolean =>
  labelKeysOf(term).includes(
    workload.kind === 'Deployment' ? 'pod-template-hash' : 'controller-revision-hash',
  );

function isInNamespaces({ node }: SpreadTerm, own: PlannedPod, { workload }: PlannedPod): boolean {
  // The labels of namespaces are unknown, and `not-checked/namespaceSelector` says so.
  if (field(node, 'namespaceSelector') !== undefined) return true;
  const named = scalarsAt(node, 'namespaces').map(({ text }) => text);
  return (named.length > 0 ? named : [own.workload.namespace]).includes(workload.namespace);
}

/** Whether a term of `own` counts all pods of the workload of `other`. */
export function selects(term: SpreadTerm, own: PlannedPod, other: PlannedPod): boolean {
  const selector = field(term.node, 'labelSelector');
  // Without the labels of which each pod of a StatefulSet has its own value.
  const labels = templateLabelsOf(other.workload);
  const keys = labelKeysOf(term).filter((key) => own.labels.has(key));
  const isEmpty =
    labelsAt(selector, 'matchLabels').size + listAt(selector, 'matchExpressions').length + keys.length === 0;
  if (isPerRevision(term, own)) {
    if (other.workload !== own.workload) return false;
  } else if (isEmpty && term.kind === 'spread') {
    // The scheduler's `countPodsMatchSelector` counts no pod for an empty selector.
    return false;
  }
  return (
    isInNamespaces(term, own, other) &&
    matchesSelector(selector, labels) &&
    keys.every((key) => labels.get(key) === own.labels.get(key))
  );
}

/** A spread that does not count its own pods lets all of them go to the same zone, and so does such a preference. */
export function hasEffect(term: SpreadTerm, own: PlannedPod, pods: readonly PlannedPod[]): boolean {
  if (term.kind === 'spread' || term.isPreferred) return selects(term, own, own);
  return pods.some((other) => selects(term, own, other));
}
