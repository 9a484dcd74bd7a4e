/** Builds the variants of a study: every combination of the varied values, and the named variants. */

import { nodesInScope } from '../../../domain/deployment/changeScope.ts';
import { inOrderOfApplication, isChangeableIn } from '../../../domain/deployment/changes/changes.ts';
import { isNodeCount } from '../../../domain/deployment/changes/nodeCounts.ts';
import {
  hasMixedPods,
  MIXED_PODS_TEXT,
  scalingChangesOf,
} from '../../../domain/deployment/changes/podChanges.ts';
import { reportUnknownSetting } from '../../../domain/deployment/changes/unknownSetting.ts';
import { withHostNamesFreeFor } from '../../../domain/deployment/placement.ts';
import type { PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import { isAsLoaded } from '../../../domain/scenario/preparedRun.ts';
import type { ClientPlan, Scenario } from '../../../domain/scenario/scenario.ts';
import { isHiddenValue, shownChangeValue } from '../../../domain/scenario/shownOptions.ts';
import { keywordsOfSetting } from '../../../domain/shown/shownSetting.ts';
import { assignMachines } from '../../../experiment/faults/machines.ts';
import { firstMaster } from '../../../simulation/run/masterGroups.ts';
import { addError, type Problems } from '../../../util/parsing/problems.ts';
import { rangeHint } from '../../../util/parsing/rangeHint.ts';
import { capitalize } from '../../../util/text/format.ts';
import { placedAtSettings, prepareConfiguration } from './configuration.ts';
import { changeOf, type RequestedSetting, settingNames, settingOf, withSetting } from './dimensions.ts';
import type { Variant } from './studyDefinition.ts';
import type { StudySetting } from './studySetting.ts';

/**
 * Connects a client directly to the master, for variants without Sentinels. The library is dropped because
 * library models require Sentinel discovery.
 */
function withDirectConnection(
  { library: _, followsMaster: __, ...client }: ClientPlan,
  connect: string,
): ClientPlan {
  return { ...client, discover: null, connect };
}

/**
 * Assigns machines and sets how clients connect. This runs last, because settings can add or remove nodes.
 */
function finalize(scenario: Scenario): Scenario {
  const { deployment, clients } = scenario;
  const hasSentinels = deployment.sentinels.length > 0;
  return {
    ...scenario,
    deployment: withHostNamesFreeFor(
      clients.map(({ name }) => name),
      assignMachines(deployment),
    ),
    clients: hasSentinels
      ? clients
      : clients.map((client) => withDirectConnection(client, firstMaster(deployment))),
  };
}

function applySetting(scenario: Scenario, requested: RequestedSetting, problems: Problems): Scenario {
  const { name, nameAt, valueAt } = requested;
  const setting = settingOf(requested);
  const result = withSetting(scenario, changeOf(setting), requested.isStored === true);
  if (result === undefined) {
    reportUnknownSetting(problems, nameAt, name, scenario.deployment, settingNames(scenario));
    return scenario;
  }
  if ('scenario' in result) return result.scenario;
  const { message, expected } = result.refusal;
  addError(problems, valueAt, message, {
    found: setting.value,
    keywords: keywordsOfSetting(name),
    expected,
    hint: rangeHint(setting.value),
  });
  return scenario;
}

/**
 * Names a variant, e.g. `5 s`. With several settings, a bare value is prefixed with its setting: `5 s, quorum
 * 2`.
 */
export function variantNameOf(settings: readonly StudySetting[]): string {
  const isBare = ({ value, text }: StudySetting) => value === text && settings.length > 1;
  return settings.map((each) => (isBare(each) ? `${each.name} ${each.text}` : each.text)).join(', ');
}

/** The starting point of variants: a deployment with its writing client. */
export interface VariantBase {
  readonly originOf: (settings: readonly RequestedSetting[]) => NonNullable<Variant['origin']>;
  readonly prepared: PreparedRun;
  readonly scenario: Scenario;
}

/**
 * Loads the nodes again if their number is varied: only a reader scales pods, and an added node must not copy the
 * `--change` of another.
 */
function withNodeCounts(
  base: Scenario,
  prepared: PreparedRun,
  requested: readonly RequestedSetting[],
): Scenario {
  const { path, reading = {} } = prepared;
  const settings = requested.filter(({ name }) => isNodeCount(name));
  const hasScope = reading.change?.some(({ name }) => nodesInScope(name, base.deployment) !== null);
  const needsReader = hasScope || scalingChangesOf(base.deployment, settings).length > 0;
  if (settings.length === 0 || !needsReader || !isAsLoaded(prepared)) return base;
  const { deployment } = prepareConfiguration({ source: { path, reading }, settings }, []).scenario;
  return { ...base, deployment: { ...deployment, notes: placedAtSettings(deployment.notes, settings) } };
}

export function buildVariant(
  { prepared, scenario: base, originOf }: VariantBase,
  requestedSettings: readonly RequestedSetting[],
  name: string,
  problems: Problems,
): Variant {
  const { path, reading = {} } = prepared;
  const settings = requestedSettings.map(settingOf);
  const scenario = finalize(
    inOrderOfApplication(requestedSettings).reduce(
      (current, requested) => applySetting(current, requested, problems),
      withNodeCounts(base, prepared, requestedSettings),
    ),
  );
  const changes = settings.map(changeOf).filter((each) => isChangeableIn(scenario.deployment, each.name));
  return {
    name,
    label: null,
    isNamed: false,
    settings: settings.map((each) => ({
      ...each,
      value: isHiddenValue(each.name, each.value) ? each.text : shownChangeValue(each),
    })),
    isCurrent: false,
    scenario,
    origin: originOf(requestedSettings),
    path,
    ...(!(prepared.isDeployment && isAsLoaded(prepared)) && { isFromScenario: true as const }),
    reading: {
      ...reading,
      change: [...(reading.change ?? []), ...changes],
    },
  };
}

/** Says that a varied number of nodes has changed the other too. */
export function mixedPodSentences(variants: readonly Pick<Variant, 'settings' | 'scenario'>[]): string[] {
  const isAffected = variants.some(
    ({ settings, scenario }) =>
      settings.some(({ name }) => isNodeCount(name)) && hasMixedPods(scenario.deployment),
  );
  return isAffected ? [`${capitalize(MIXED_PODS_TEXT)}, so both counts change together.`] : [];
}
