/** Lists the variants of a study: the grid, the named variants, and the current configuration. */

import { cartesianProduct } from 'es-toolkit';
import { TIMING_NAMES } from '../../../domain/deployment/changes/kubernetesTiming.ts';
import { SITE_LATENCY } from '../../../domain/deployment/changes/placementChanges.ts';
import { withNodeNames } from '../../../domain/scenario/networkConditions.ts';
import { withAssumedData } from '../../../domain/scenario/runConditions.ts';
import type { Scenario } from '../../../domain/scenario/scenario.ts';
import { workloadSettingNamed } from '../../../domain/scenario/workloadSettings.ts';
import { APP_CLIENT_NAME } from '../../../experiment/faults/studyInjections.ts';
import { serializeCluster } from '../../../experiment/pool/serializeCluster.ts';
import {
  type ApplicationUnderTest,
  originIn,
  parseApplication,
  selectApplications,
} from '../../../experiment/runner/applications.ts';
import { prepare } from '../../../load/prepare.ts';
import { failoverTestScenario } from '../../../simulation/run/failoverTest.ts';
import type { Problems } from '../../../util/parsing/problems.ts';
import type { DeploymentSource } from './configuration.ts';
import { withClientSetting } from './configuration.ts';
import { CLIENT, LATENCY, type RequestedSetting, settingOf } from './dimensions.ts';
import { studyClientOf } from './studyClient.ts';
import type { Variant } from './studyDefinition.ts';
import type { StudyRequest } from './studyFile.ts';
import { buildVariant, type VariantBase, variantNameOf } from './variants.ts';

/** The client library that the deployment's own services use, if one was detected. */
export function ownApplicationOf({ deployment }: Scenario): ApplicationUnderTest | undefined {
  return selectApplications([], deployment).find(({ isOwn }) => isOwn);
}

const DEFAULT_DATA_BYTES = 1_000_000_000;

/** The base scenario of a deployment's variants: no faults, and one writing client. */
function baseOf(source: DeploymentSource, request: StudyRequest): VariantBase {
  const prepared = source.prepared ?? prepare(source.path, source.reading);
  const { scenario } = prepared;
  const application = studyClientOf(scenario, request);
  const library =
    application === null
      ? undefined
      : parseApplication(application.text, application.isStored ? 'file' : originIn(scenario.deployment))
          .library;
  const client = {
    ...(scenario.clients.find(({ writeUs, measuresLossOnly }) => writeUs !== null && !measuresLossOnly) ??
      failoverTestScenario(scenario.deployment).clients[0]!),
    name: APP_CLIENT_NAME,
    ...(library === undefined ? {} : { library }),
  };
  const faultFree = {
    ...scenario,
    network: withNodeNames(scenario.network, scenario.deployment),
    timeline: [],
    expect: [],
    clients: [client],
  };
  return {
    prepared,
    originOf: (settings) => ({ source, settings: withClientSetting(settings, application?.text) }),
    scenario: withAssumedData(faultFree, DEFAULT_DATA_BYTES),
  };
}

/** Names each deployment after the last path segment that is unique to it, e.g. `before` and `after`. */
export function deploymentNames(sources: readonly DeploymentSource[]): (string | null)[] {
  if (sources.length === 1) return [null];
  const parts = sources.map(({ path }) => path.split('/').filter((part) => part !== '' && part !== '.'));
  const lastUniqueSegment = (segments: readonly string[]) =>
    segments.findLast((part) => parts.filter((other) => other.includes(part)).length === 1);
  return parts.map(
    (segments, index) => lastUniqueSegment(segments) ?? `${segments.at(-1) ?? 'deployment'} ${index + 1}`,
  );
}

const CURRENT_NAME = 'current';

function gridOf(base: VariantBase, label: string | null, { dimensions }: StudyRequest, problems: Problems) {
  return cartesianProduct(...dimensions).map((settings): Variant => {
    const choices = settings.filter((setting) =>
      dimensions.some((all) => all.length > 1 && all.includes(setting)),
    );
    const named = (choices.length > 0 ? choices : settings).map(settingOf);
    const parts = [...(label === null ? [] : [label]), ...(named.length === 0 ? [] : [variantNameOf(named)])];
    return { ...buildVariant(base, settings, parts.join(': ') || CURRENT_NAME, problems), label };
  });
}

/**
 * The workload, the latency, the times of pods and the client are conditions that no configuration file states. The current
 * configuration takes the first value given for each, so that it is compared under the same conditions.
 */
function conditionsOf({ scenario }: VariantBase, { dimensions }: StudyRequest): RequestedSetting[] {
  const hasLibrary = scenario.clients[0]!.library !== undefined;
  return dimensions.flatMap(([first, ...others]) => {
    const isClient = first!.name === CLIENT && (!hasLibrary || others.length === 0);
    // Of several times of pods, none is more current than the assumed range.
    const isTiming = TIMING_NAMES.includes(first!.name) && others.length === 0;
    return isClient ||
      isTiming ||
      (workloadSettingNamed(first!.name) && first!.name !== 'wait') ||
      [LATENCY, 'jitter', 'loss', SITE_LATENCY].includes(first!.name)
      ? [first!]
      : [];
  });
}

interface PlannedVariants {
  readonly bases: readonly VariantBase[];
  /** The variants that the user asked for. */
  readonly requested: readonly Variant[];
  /** The current configuration. Null if it is one of the requested variants. */
  readonly baseline: Variant | null;
}

export function planVariants(request: StudyRequest, problems: Problems): PlannedVariants {
  const { sources, dimensions, namedVariants } = request;
  const bases = sources.map((source) => baseOf(source, request));
  const first = bases[0]!;
  const labels = deploymentNames(sources);
  const isGrid = dimensions.length > 0 || namedVariants.length === 0;
  const grid = isGrid ? bases.flatMap((base, index) => gridOf(base, labels[index]!, request, problems)) : [];
  const namedBases = namedVariants.map(({ source }) => (source === null ? first : baseOf(source, request)));
  const named = namedVariants.map(({ name, settings }, index) => ({
    ...buildVariant(namedBases[index]!, settings, name, problems),
    label: name,
    isNamed: true,
  }));
  const all = [...grid, ...named];
  const ofFirstDeployment = [
    ...grid.slice(0, grid.length / bases.length),
    ...named.filter((_, index) => namedVariants[index]!.source === null),
  ];
  const preferredName = labels[0] ?? CURRENT_NAME;
  const name = all.some((each) => each.name === preferredName)
    ? `${preferredName} (unchanged)`
    : preferredName;
  // The grid has already reported any invalid condition.
  const unchanged = [[], conditionsOf(first, request)].map((each) => buildVariant(first, each, name, []));
  const current = unchanged
    .map(({ scenario }) => serializeCluster(scenario))
    .map((cluster) => ofFirstDeployment.filter(({ scenario }) => serializeCluster(scenario) === cluster))
    .find((matches) => matches.length > 0);
  return {
    bases: [...new Set([...bases, ...namedBases])],
    requested: all.map((variant) => ({ ...variant, isCurrent: current?.includes(variant) ?? false })),
    baseline: current === undefined ? { ...unchanged[1]!, label: labels[0]!, isCurrent: true } : null,
  };
}
