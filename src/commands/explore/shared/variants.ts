/** Builds the variants of a study: every combination of the varied values, and the named variants. */

import { maskPasswordsIn } from '../../../domain/clients/maskPasswords.ts';
import {
  inOrderOfApplication,
  isChangeable,
  settingSuggestion,
} from '../../../domain/deployment/changes/changes.ts';
import { expectedSettings } from '../../../domain/deployment/changes/settingTable.ts';
import { withHostNamesFreeFor } from '../../../domain/deployment/placement.ts';
import type { PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import { isAsLoaded } from '../../../domain/scenario/preparedRun.ts';
import type { ClientPlan, Scenario } from '../../../domain/scenario/scenario.ts';
import { isSecretName } from '../../../domain/secrets/redactCommands.ts';
import { assignMachines } from '../../../experiment/faults/machines.ts';
import { firstMaster } from '../../../simulation/run/masterGroups.ts';
import { addError, type Problems } from '../../../util/parsing/problems.ts';
import { rangeHint } from '../../../util/parsing/rangeHint.ts';
import {
  changeOf,
  type Dimension,
  type RequestedSetting,
  settingNames,
  settingOf,
  withSetting,
} from './dimensions.ts';
import type { Variant } from './studyDefinition.ts';
import type { StudySetting } from './studySetting.ts';

export function combinations(dimensions: readonly Dimension[]): RequestedSetting[][] {
  return dimensions.reduce<RequestedSetting[][]>(
    (partial, values) =>
      partial.flatMap((requestedSettings) => values.map((requested) => [...requestedSettings, requested])),
    [[]],
  );
}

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
    const hint = settingSuggestion(name, settingNames(scenario));
    addError(problems, nameAt, `unknown setting ${name}`, {
      found: name,
      expected: expectedSettings(),
      hint,
    });
    return scenario;
  }
  if ('scenario' in result) return result.scenario;
  const { message, expected } = result.refusal;
  addError(problems, valueAt, message, {
    found: `${name} ${setting.value}`,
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
      base,
    ),
  );
  const changes = settings.map(changeOf).filter((each) => isChangeable(each.name));
  return {
    name,
    label: null,
    isNamed: false,
    settings: settings.map((each) => ({
      ...each,
      value: isSecretName(each.name) ? each.text : maskPasswordsIn(each.value),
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
