/** A variant as `run` and `test` load it. */

import { scalingChangesOf } from '../../../domain/deployment/changes/podChanges.ts';
import type { LoadOptions } from '../../../domain/deployment/loadOptions.ts';
import { isAsLoaded, type PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import { withChanges } from '../../../library/defineCluster.ts';
import { withFaultOptions } from '../../../load/faultOptions.ts';
import { prepare } from '../../../load/prepare.ts';
import { type Diagnostic, isInputError } from '../../../util/parsing/diagnostic.ts';
import { fileStart, toInputError } from '../../../util/parsing/problems.ts';
import { CLIENT, type RequestedSetting } from './dimensions.ts';
import type { FaultVariant } from './faultAnswer.ts';

/** The path of a deployment with its load options. */
export interface DeploymentSource {
  readonly path: string;
  readonly reading: LoadOptions;
  /** Set if a program has already loaded it. */
  readonly prepared?: PreparedRun;
}

/** A deployment with one value of each list. A range is searched once for each. */
export interface Configuration {
  /** Empty if it is the only one. */
  readonly name: string;
  readonly source: DeploymentSource;
  readonly settings: readonly RequestedSetting[];
  readonly isCurrent: boolean;
  readonly varied?: FaultVariant['varied'];
  /** A fault that has a range, and the same with one value. */
  readonly chosenFault?: readonly [string, string];
}

export const faultsIn = (
  { chosenFault }: Pick<Configuration, 'chosenFault'>,
  faults: readonly string[],
): string[] => faults.map((text) => (text === chosenFault?.[0] ? chosenFault[1] : text));

/** Adds the library of `--client`, unless it is varied. */
export function withClientSetting(
  settings: readonly RequestedSetting[],
  client: string | undefined,
): readonly RequestedSetting[] {
  if (client === undefined || settings.some(({ name }) => name === CLIENT)) return settings;
  const at = fileStart('--client');
  return [{ name: CLIENT, value: client, nameAt: at, valueAt: at }, ...settings];
}

function load(
  { path, reading, prepared }: DeploymentSource,
  settings: readonly RequestedSetting[],
): PreparedRun {
  const change = settings.map(({ name, value }) => ({ name, value }));
  const isScaled = prepared && scalingChangesOf(prepared.scenario.deployment, change).length > 0;
  if (prepared === undefined || (isScaled && isAsLoaded(prepared)))
    return prepare(path, { ...reading, change: [...(reading.change ?? []), ...change] });
  return withChanges(prepared, change);
}

/** The loader knows a varied setting only as a `--change`, which the user has not given. */
export function placedAtSettings(
  diagnostics: readonly Diagnostic[],
  settings: readonly RequestedSetting[],
): Diagnostic[] {
  return diagnostics.map((each) => {
    const setting = settings.find(({ name }) => each.at.file.startsWith(`--change ${name}=`));
    return { ...each, at: setting?.valueAt ?? each.at };
  });
}

/** Loads it as `run` and `test` do with `--change`, so that those repeat any of its runs. */
export function prepareConfiguration(
  configuration: Pick<Configuration, 'source' | 'settings' | 'chosenFault'>,
  faults: readonly string[],
): PreparedRun {
  const { source, settings } = configuration;
  const fault = faultsIn(configuration, faults);
  try {
    return withFaultOptions(load(source, settings), fault);
  } catch (error) {
    if (!isInputError(error)) throw error;
    throw toInputError(placedAtSettings(error.diagnostics, settings));
  }
}
