/** Parses `--vary down-after-milliseconds=1000,5000`, and applies a varied setting to a scenario. */

import { findLibrary } from '../../../../models/client/libraries/index.ts';
import { lookUp } from '../../../../models/lookUp.ts';
import { directiveNames } from '../../../../models/redis/config/directives.ts';
import { withoutScope } from '../../../domain/deployment/changeScope.ts';
import type { ChangeRefusal } from '../../../domain/deployment/changes/changeResult.ts';
import { applyChange, CHANGEABLE_NAMES, isChangeableIn } from '../../../domain/deployment/changes/changes.ts';
import { SETTINGS } from '../../../domain/deployment/changes/settingTable.ts';
import { isShownSettingName } from '../../../domain/deployment/changes/unknownSetting.ts';
import type { Change } from '../../../domain/deployment/loadOptions.ts';
import { readCondition } from '../../../domain/scenario/conditionSettings.ts';
import { inConfigUnits } from '../../../domain/scenario/configUnits.ts';
import { withConditions } from '../../../domain/scenario/runConditions.ts';
import type { Scenario } from '../../../domain/scenario/scenario.ts';
import { isHiddenValue, shownChangeValue } from '../../../domain/scenario/shownOptions.ts';
import { originIn } from '../../../experiment/runner/applications.ts';
import type { Position } from '../../../util/parsing/diagnostic.ts';
import { addError, fileStart, type Problems } from '../../../util/parsing/problems.ts';
import { parseDuration } from '../../../util/text/durations.ts';
import { formatExactMs, pluralize } from '../../../util/text/format.ts';
import type { StudySetting } from './studySetting.ts';

/** One value to try for a setting, with its source positions for error messages. */
export interface RequestedSetting {
  readonly name: string;
  readonly value: string;
  readonly nameAt: Position;
  readonly valueAt: Position;
  /** Set if a study file holds the setting. A library name without a version then keeps its first meaning. */
  readonly isStored?: true;
  /** What reports show instead of a password. */
  readonly placeholder?: string;
}

/** All values to try for one setting. */
export type Dimension = readonly RequestedSetting[];

const takesMs = (name: string): boolean => lookUp(SETTINGS, withoutScope(name))?.unit === 'milliseconds';
export const LATENCY = 'latency';
export const CLIENT = 'client';
export const DATA = 'data';
export const HOSTS = 'hosts';
/** The name of {@link HOSTS} in `--change` and in scenario files. `--vary` accepts both. */
const MACHINES = 'machines';

/** The name under which reports show a setting. */
export const standardName = (name: string) => (name === MACHINES ? HOSTS : name);

export const changeOf = ({ name, value }: Change): Change => ({
  name: name === HOSTS ? MACHINES : name,
  value,
});

/** Parses one `--vary` argument. Returns null and adds an error to `problems` if the text is invalid. */
export function parseDimension(text: string, problems: Problems): Dimension | null {
  const equals = text.indexOf('=');
  const values = text.slice(equals + 1).split(',');
  const name = text.slice(0, Math.max(equals, 0)).trim();
  const nameAt = fileStart(isShownSettingName(name, [HOSTS]) ? `--vary ${name}` : '--vary');
  if (equals < 1 || values.some((value) => value.trim() === '')) {
    addError(problems, nameAt, '--vary needs a setting and its values', {
      found: text,
      expected: 'NAME=VALUES, such as down-after-milliseconds=1000,5000',
    });
    return null;
  }
  return [...new Set(values.map((value) => value.trim()))].map((value) => {
    const column = text.indexOf(value, equals) + 1;
    return { name, value, nameAt, valueAt: { ...nameAt, column } };
  });
}

function toConfigValue(name: string, value: string): string {
  const us = takesMs(name) ? parseDuration(value) : null;
  return us === null ? inConfigUnits({ name, value }) : String(us / 1000);
}

const COUNT_NOUNS: Readonly<Record<string, string>> = {
  replicas: 'replica',
  sentinels: 'Sentinel',
  [MACHINES]: 'machine',
  [HOSTS]: 'host',
  sites: 'site',
};

export const isCountSetting = (name: string) => Object.hasOwn(COUNT_NOUNS, name);

/** Returns a function for the settings of one study. A mask would give all variants of a password the same name. */
export function passwordNumbering(): (setting: RequestedSetting) => RequestedSetting {
  const numbers = new Map<string, number>();
  return (setting) => {
    if (!isHiddenValue(setting.name, setting.value)) return setting;
    if (!numbers.has(setting.value)) numbers.set(setting.value, numbers.size + 1);
    return { ...setting, placeholder: `secret-${numbers.get(setting.value)}` };
  };
}

export function settingOf({
  name,
  value,
  placeholder = '******',
}: Pick<RequestedSetting, 'name' | 'value' | 'placeholder'>): StudySetting {
  if (isHiddenValue(name, value)) return { name, value, text: placeholder };
  const configValue = toConfigValue(name, value);
  const noun = lookUp(COUNT_NOUNS, name);
  const isMs = takesMs(name) && /^\d+$/.test(configValue);
  const text = isMs
    ? formatExactMs(Number(configValue))
    : noun === undefined
      ? shownChangeValue({ name, value: configValue })
      : pluralize(Number(configValue), noun);
  return { name, value: configValue, text };
}

type SettingResult = { readonly scenario: Scenario } | { readonly refusal: ChangeRefusal };

/** Applies a setting to the scenario. Undefined if the name of the setting is unknown. */
export function withSetting(
  scenario: Scenario,
  setting: Change,
  isStored: boolean,
): SettingResult | undefined {
  if (!isChangeableIn(scenario.deployment, setting.name)) {
    const read = readCondition(
      setting,
      () => scenario.clients[0]?.library,
      isStored ? 'file' : originIn(scenario.deployment),
    );
    return read === undefined || 'refusal' in read
      ? read
      : { scenario: withConditions(scenario, read.conditions) };
  }
  const result = applyChange(scenario.deployment, setting);
  return 'refusal' in result ? result : { scenario: { ...scenario, deployment: result.deployment } };
}

/**
 * The names of all settings that can be varied, including client library options, for "did you mean" hints.
 */
export function settingNames({ clients }: Scenario): readonly string[] {
  const library = clients[0]?.library;
  const options = library === undefined ? {} : findLibrary(library.like)!.options;
  return [...CHANGEABLE_NAMES, ...Object.keys(SETTINGS), ...Object.keys(options), ...directiveNames()];
}
