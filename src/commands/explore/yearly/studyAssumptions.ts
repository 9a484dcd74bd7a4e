/** What a study assumes besides its fault rates: as data for the footer, and as sentences. */

import { snapshotIntervalMs } from '../../../../models/redis/longRunning.ts';
import { shownClientText } from '../../../domain/clients/shownClient.ts';
import { unmetChanges } from '../../../domain/deployment/changes/unmetChanges.ts';
import { shownChange } from '../../../domain/scenario/shownOptions.ts';
import { assumptionsOf, declaredPlacementOf, podTimingsOf } from '../../../experiment/assumptions.ts';
import { MANUAL_RECOVERY_MS } from '../../../experiment/runner/faultMeasurement.ts';
import { rdbOnlyServers } from '../../../experiment/runner/rdbSnapshots.ts';
import { configuredMastersOf } from '../../../simulation/run/masterGroups.ts';
import { dataBytesOf } from '../../../simulation/run/settingValues.ts';
import { formatExactMs, formatList, formatNumber } from '../../../util/text/format.ts';
import { formatYearlyDuration } from '../../../util/text/formatEstimates.ts';
import { HOSTS, standardName } from '../shared/dimensions.ts';
import { ownApplicationOf } from '../shared/planVariants.ts';
import { valuesOf, valueText, variedSettingsOf } from '../shared/settingValues.ts';
import type { Variant } from '../shared/studyDefinition.ts';
import type { StudyRequest } from '../shared/studyFile.ts';
import type { StudySetup } from '../shared/studyResult.ts';
import { mixedPodSentences, type VariantBase } from '../shared/variants.ts';
import { hasSites, presetNameOf } from './selectFaults.ts';

const distinctAscending = (values: readonly number[]) => [...new Set(values)].sort((a, b) => a - b);
const megabytesOf = ({ scenario }: Variant) => Math.round(dataBytesOf(scenario) / 1_000_000);
const isPlacementAssumed = ({ scenario }: VariantBase) => assumptionsOf(scenario).hosts!.isAssumed;
const setsHosts = ({ settings }: Variant) => settings.some(({ name }) => standardName(name) === HOSTS);

/** The declared placement, unless the variants differ in it. */
function sharedPlacementOf(
  bases: readonly VariantBase[],
  variants: readonly Variant[],
): Pick<StudySetup, 'placement'> {
  const placements = new Set(
    variants.map(({ scenario }) => JSON.stringify(declaredPlacementOf(scenario.deployment))),
  );
  return placements.size === 1 ? declaredPlacementOf(bases[0]!.scenario.deployment) : {};
}

export function setupOf(
  bases: readonly VariantBase[],
  variants: readonly Variant[],
  request: StudyRequest,
): StudySetup {
  const scenarios = variants.map(({ scenario }) => scenario);
  const first = scenarios[0]!;
  const {
    servers,
    guessesVersion,
    guesses = [],
    clients,
  } = assumptionsOf({
    ...first,
    deployment: {
      ...first.deployment,
      redis: scenarios.flatMap(({ deployment }) => deployment.redis),
      sentinels: scenarios.flatMap(({ deployment }) => deployment.sentinels),
    },
    clients: scenarios.flatMap((scenario) => scenario.clients),
  });
  const hostCounts = distinctAscending(scenarios.map(({ deployment }) => deployment.boxes.size));
  const isAssumed =
    variants.some(setsHosts) ||
    bases.some(
      (base) => isPlacementAssumed(base) || assumptionsOf(base.scenario).hosts!.count !== hostCounts[0],
    );
  const isGeneric = clients.every(({ library }) => library === null);
  return {
    servers,
    ...(guessesVersion && { guessesVersion }),
    guesses,
    clients,
    hosts: hostCounts.length === 1 ? { count: hostCounts[0]!, isAssumed } : null,
    ...sharedPlacementOf(bases, variants),
    hostCounts,
    dataMegabytes: distinctAscending(variants.map(megabytesOf)),
    ...podTimingsOf(scenarios.map(({ deployment }) => deployment)),
    faultPreset: presetNameOf(request, variants),
    unusedLibrary: (isGeneric && shownClientText(ownApplicationOf(bases[0]!.scenario)?.text ?? '')) || null,
  };
}

function dataSizeText(variants: readonly Variant[]): string {
  const sizes = distinctAscending(variants.map(megabytesOf));
  const texts = sizes.map((size) => {
    const labels = new Set(variants.filter((each) => megabytesOf(each) === size).map(({ label }) => label));
    const owners = sizes.length === 1 || labels.has(null) ? '' : ` (${[...labels].join(', ')})`;
    return `${formatNumber(size)} MB${owners}`;
  });
  return `The data set has ${texts.join(' or ')}. To set its size, use --vary data=SIZE.`;
}

/** States the maximum age of the RDB snapshot at the time of a fault, for servers without an append-only file. */
function rdbAgeText(variants: readonly Variant[]): string[] {
  const everyMs = variants.flatMap(({ scenario: { deployment, clients } }) =>
    rdbOnlyServers(deployment).map(({ config }) => snapshotIntervalMs(config, clients[0]!.writeUs! / 1000)),
  );
  if (everyMs.length === 0) return [];
  const age = formatYearlyDuration(Math.max(...everyMs));
  return [`Without AOF, the last RDB snapshot is up to ${age} old at this write rate.`];
}

const PLACEMENT_TEXT =
  'Where your files name no hosts, one Redis server and one Sentinel share a host. To change that, add x-sentinelsim: { hosts: { a: [redis-master, redis-sentinel-1] } } to the Compose file.';

const POD_TEXTS = [
  'The pods of one workload run on different Kubernetes nodes, and no spare node exists. To change that, use --vary hosts=N.',
  'No manifest states how long a new pod takes to start, how long DNS answers are cached, or whether a connection to a removed pod hangs. To set them, use --vary pod-start=TIME, --vary dns-cache=TIME and --vary old-address=silent,unreachable.',
];

const hasPods = ({ scenario }: VariantBase) => scenario.deployment.kubernetes !== undefined;

export function assumptionTexts(
  bases: readonly VariantBase[],
  variants: readonly Variant[],
  readsFromReplicas: boolean,
): string[] {
  return [
    ...(bases.some((base) => !hasPods(base) && isPlacementAssumed(base)) ? [PLACEMENT_TEXT] : []),
    ...(bases.some(hasPods) ? POD_TEXTS : []),
    dataSizeText(variants),
    `Variants that qualify are ranked by combined cost: ${readsFromReplicas ? 'write and read' : 'write'} downtime, plus one write interval per lost write, plus one day per total data loss.`,
    `If writes do not resume after a fault, manual recovery takes ${formatExactMs(MANUAL_RECOVERY_MS)}.`,
    ...rdbAgeText(variants),
  ];
}

/** Varied settings that have different values on the nodes of the current configuration. */
function mixedSettingsText(variants: readonly Variant[]): string[] {
  const current = variants.find(({ isCurrent }) => isCurrent);
  if (current === undefined) return [];
  const mixed = variedSettingsOf(variants, false).flatMap((name) => {
    const values = valuesOf(current.scenario, name)
      .sort((a, b) => Number(a) - Number(b) || 0)
      .map((value) => valueText(name, value));
    return values.length > 1 ? [`${name} (${formatList(values)})`] : [];
  });
  if (mixed.length === 0) return [];
  return [
    `Your nodes differ in ${formatList(mixed)}. Each fault starts with the configured master, so the figures omit the effect on faults after a failover.`,
  ];
}

/** Limits of this study that the reader must know to use its result. */
export function caveatTexts(variants: readonly Variant[]): string[] {
  const hasSeveralMasters = variants.some(
    ({ scenario }) => configuredMastersOf(scenario.deployment).length > 1,
  );
  return [
    ...mixedPodSentences(variants),
    ...new Set(
      variants.flatMap(({ scenario, settings }) =>
        unmetChanges(scenario.deployment, settings).map(
          ({ change, message }) => `With ${shownChange(change)}, ${message}.`,
        ),
      ),
    ),
    ...mixedSettingsText(variants),
    ...(variants.some(hasSites)
      ? [
          `The year has site outages (zone-down), but no partitions between sites.${variants.every(hasSites) ? '' : ' Without sites, each host is a zone of its own.'}`,
        ]
      : []),
    ...(new Set(variants.map(({ scenario }) => scenario.deployment.kubernetes === undefined)).size > 1
      ? ['Pod deletions, late replacements and drains are left out, because not all deployments are pods.']
      : []),
    ...(hasSeveralMasters ? ['Only the first master is measured.'] : []),
  ];
}
