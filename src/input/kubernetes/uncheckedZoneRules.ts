/** Reports the rules on zones that do not keep pods apart as they seem to, or whose zones are unknown. */

import { uniqBy } from 'es-toolkit';
import { addNotChecked } from '../../domain/deployment/coverage.ts';
import type { Problems } from '../../util/parsing/problems.ts';
import { entriesOf } from '../../util/parsing/yamlTree.ts';
import { field, listAt, type ManifestField, textAt } from './fields.ts';
import { acceptedValues, REQUIRED } from './pinning.ts';
import type { PlannedPod } from './pods.ts';
import {
  hasEffect,
  isAboutHosts,
  isAboutZones,
  isPerRevision,
  LIKE_ZONE_LABEL,
  type SpreadTerm,
  selects,
  spreadTermsOf,
  topologyKeyOf,
  ZONE_LABEL,
  ZONE_LABELS,
  zoneNamesIn,
} from './spreadTerms.ts';

interface UncheckedRule {
  readonly item: 'zone-label' | 'zone-selector' | 'zone-count' | 'zone-rollout';
  /** Completes a sentence about the rule. */
  readonly reason: string;
}

/** A label for places that fail together, unlike one for a kind of node. */
const LIKE_SITE_LABEL = new RegExp(
  `${LIKE_ZONE_LABEL.source}|region|rack|room|site|cent(?:er|re)|domain|location|(?<![a-z])dc`,
  'i',
);

const separatingTermsOf = (pod: PlannedPod): SpreadTerm[] =>
  spreadTermsOf(pod).filter(({ kind, node }) => kind !== 'affinity' && !isAboutHosts(node));

const zoneTermsOf = (pod: PlannedPod): SpreadTerm[] =>
  separatingTermsOf(pod).filter(({ node }) => isAboutZones(node));

const nodeExpressionsOf = ({ spec }: PlannedPod): ManifestField[] =>
  listAt(spec, 'affinity', 'nodeAffinity', REQUIRED, 'nodeSelectorTerms').flatMap((term) =>
    listAt(term, 'matchExpressions'),
  );

/** The labels for zones, other than the well-known ones, by which a pod selects its nodes. */
function otherZoneLabelsOf(pod: PlannedPod): string[] {
  const keys = [
    ...entriesOf(field(pod.spec, 'nodeSelector')).map(([key]) => key),
    ...nodeExpressionsOf(pod).map((each) => textAt(each, 'key') ?? ''),
  ];
  return keys.filter((key) => LIKE_ZONE_LABEL.test(key) && !ZONE_LABELS.includes(key));
}

/** While a Deployment has old and new pods, the scheduler counts both, and the old ones then leave from any zone. */
function canRolloutSkew(term: SpreadTerm, own: PlannedPod, pods: readonly PlannedPod[]): boolean {
  const strategy = field(own.workload.root, 'spec', 'strategy');
  if (own.workload.kind !== 'Deployment' || textAt(strategy, 'type') === 'Recreate') return false;
  if (/^0%?$/.test(textAt(strategy, 'rollingUpdate', 'maxSurge') ?? '')) return false;
  if (zoneNamesIn(own)?.length === 1 || !pods.some((each) => each !== own && selects(term, own, each)))
    return false;
  const withstands = (each: SpreadTerm): boolean =>
    selects(each, own, own) &&
    (isPerRevision(each, own) || (each.kind === 'anti-affinity' && !each.isPreferred));
  // A required rule that counts the old pods decides against a preference.
  return !zoneTermsOf(own).some((each) => withstands(each) && (term.isPreferred || !each.isPreferred));
}

function whyFewerZones(term: SpreadTerm, own: PlannedPod, pods: readonly PlannedPod[]): string | null {
  const named = zoneNamesIn(own);
  const excludesZones = nodeExpressionsOf(own).some(
    (each) => ZONE_LABELS.includes(textAt(each, 'key') ?? '') && textAt(each, 'operator') === 'NotIn',
  );
  if (excludesZones) return 'may have fewer zones than assumed, because nodeAffinity excludes some';
  if (named === undefined || term.isPreferred || textAt(term.node, 'nodeAffinityPolicy') !== 'Ignore')
    return null;
  const room = named.length * Number(textAt(term.node, 'maxSkew'));
  if (pods.filter((each) => selects(term, own, each)).length <= room) return null;
  return 'also counts the zones that its pods do not accept (nodeAffinityPolicy), so pods may stay Pending';
}

function whyUnchecked(term: SpreadTerm, own: PlannedPod, pods: readonly PlannedPod[]): UncheckedRule | null {
  if (!isAboutZones(term.node)) {
    // Beside a rule on zones, such a label stands for something else, such as racks.
    if (zoneTermsOf(own).length > 0 || !LIKE_SITE_LABEL.test(topologyKeyOf(term.node))) return null;
    return { item: 'zone-label', reason: `takes no zone down, because the label is not ${ZONE_LABEL}` };
  }
  if (!hasEffect(term, own, pods))
    return {
      item: 'zone-selector',
      reason: 'does not keep its pods apart, because its selector does not count them',
    };
  const fewer = whyFewerZones(term, own, pods);
  if (fewer !== null) return { item: 'zone-count', reason: fewer };
  if (!canRolloutSkew(term, own, pods)) return null;
  const isOwnSpread =
    term.kind === 'spread' && pods.some((each) => each !== own && each.workload === own.workload);
  const remedy = isOwnSpread ? 'add matchLabelKeys: [pod-template-hash]' : 'set maxSurge: 0';
  return {
    item: 'zone-rollout',
    reason: `also counts the old pods in a rolling update, which can end uneven; ${remedy}`,
  };
}

/** A rule that is sound in itself, while all pods may still be in one zone. */
function whyInOneZone(own: PlannedPod): UncheckedRule {
  const cause =
    zoneNamesIn(own)?.length === 1 ? 'its pods accept only one zone' : 'all pods may be in one zone';
  return { item: 'zone-count', reason: `has no effect, because ${cause}` };
}

function reportOtherZoneLabels(own: PlannedPod, pods: readonly PlannedPod[], problems: Problems): void {
  for (const label of new Set(otherZoneLabelsOf(own))) {
    const values = new Set(pods.flatMap(({ spec }) => acceptedValues(spec, label)?.values ?? []));
    if (values.size < 2 && zoneTermsOf(own).length === 0) continue;
    const { at } = acceptedValues(own.spec, label)?.node ?? own.workload;
    const message = `the zones of ${own.workload.name} are unknown, because it selects nodes by ${label} and not by ${ZONE_LABEL}`;
    addNotChecked(problems, at, 'zone-label', message);
  }
}

/** `pods` are those with a server or Sentinel. `isInOneZone` is set if their placement has fewer than two zones. */
export function reportUncheckedZoneRules(
  pods: readonly PlannedPod[],
  isInOneZone: boolean,
  problems: Problems,
): void {
  for (const own of uniqBy(pods, ({ workload }) => workload)) {
    reportOtherZoneLabels(own, pods, problems);
    for (const term of separatingTermsOf(own)) {
      const rule =
        whyUnchecked(term, own, pods) ?? (isInOneZone && isAboutZones(term.node) ? whyInOneZone(own) : null);
      if (rule === null) continue;
      const { at } = field(term.node, 'topologyKey') ?? own.workload;
      const domains = isAboutZones(term.node) ? 'zones' : topologyKeyOf(term.node);
      addNotChecked(
        problems,
        at,
        rule.item,
        `the spread of ${own.workload.name} over ${domains} ${rule.reason}`,
      );
    }
  }
}
