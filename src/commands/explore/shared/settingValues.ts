/** Reads the value that a setting has in a scenario, to show it beside the varied values and to compare them. */

import { canonicalDirective } from '../../../../models/redis/config/directives.ts';
import { MODELLED } from '../../../../models/redis/config/directiveTable.ts';
import { hasDefaultOptions } from '../../../domain/clients/libraryChoice.ts';
import { withoutScope } from '../../../domain/deployment/changeScope.ts';
import { SERVER } from '../../../domain/deployment/changes/serverChange.ts';
import { isLibraryOption } from '../../../domain/scenario/conditionSettings.ts';
import type { LibraryPlan, Scenario } from '../../../domain/scenario/scenario.ts';
import { isSecretName } from '../../../domain/shown/redactCommands.ts';
import { MASTER_SETTING_NAMES, settingValuesOf } from '../../../simulation/run/settingValues.ts';
import { formatNumber } from '../../../util/text/format.ts';
import { CLIENT, DATA, HOSTS, isCountSetting, settingOf, standardName } from './dimensions.ts';
import type { Variant } from './studyDefinition.ts';
import type { Advice } from './studyResult.ts';

/** Empty unless the option is stated as a number or a boolean. A text could hold a password. */
function optionValuesOf({ options }: LibraryPlan, name: string): string[] {
  const value = name.split('.').reduce<unknown>((group, key) => Object(group)[key], options);
  return typeof value === 'number' || typeof value === 'boolean' ? [String(value)] : [];
}

/** The distinct values of a setting over all nodes. Empty if no node has the setting, or it cannot be read. */
export function valuesOf(scenario: Scenario, name: string): string[] {
  // Reports are shared, so they never show these values from the user's files.
  if (isSecretName(name)) return [];
  const library = scenario.clients[0]?.library;
  if (library && name === CLIENT && !hasDefaultOptions(library)) return [`${library.like} with your options`];
  if (library && isLibraryOption(library, name)) return optionValuesOf(library, name);
  return [...new Set(settingValuesOf(scenario, standardName(name)).map(String))];
}

const SIZE_NAME = /^maxmemory$|-size$/;
const SIZE_UNITS = [
  ['gb', 2 ** 30],
  ['mb', 2 ** 20],
  ['kb', 2 ** 10],
] as const;

/** Formats a value that {@link valuesOf} returned. */
export function valueText(name: string, value: string): string {
  const number = Number(value);
  if (name === DATA) return `${formatNumber(Math.round(number / 1_000_000))} MB`;
  const unit =
    SIZE_NAME.test(withoutScope(name)) && number > 0 && SIZE_UNITS.find(([, bytes]) => number % bytes === 0);
  if (unit) return `${number / unit[1]}${unit[0]}`;
  return isCountSetting(name) ? value : settingOf({ name, value }).text || '""';
}

/** The value of a setting in a variant, as the cell of a table whose heading names the setting. */
export function cellOf({ settings, scenario }: Variant, name: string): string {
  const own = settings.findLast((setting) => standardName(setting.name) === name);
  if (own !== undefined) return isCountSetting(name) ? own.value : own.text;
  const [value, ...others] = valuesOf(scenario, name);
  if (value === undefined) return 'unchanged';
  return others.length > 0 ? 'mixed' : valueText(name, value);
}

/** The settings that any variant sets, in the order in which the user gave them. */
export function settingNamesOf(variants: readonly Variant[]): string[] {
  return [...new Set(variants.flatMap(({ settings }) => settings.map(({ name }) => standardName(name))))];
}

/** These tell nodes apart, and say nothing about how a deployment is tuned. */
const IDENTITY = /^(?:replicaof|bind|dir|masteruser|user)$|announce-|port$|(?:file|dir)name$/;

/** The settings that the files of two deployments can state differently. */
function fileSettingNames(): string[] {
  const directives = MODELLED.map(({ name }) => name).filter((name) => !IDENTITY.test(name));
  return [...TUNING_SETTINGS, 'sites', SERVER, DATA, 'load', ...directives];
}

/** The settings whose values are not the same in all variants, whether they are varied or the files differ. */
export function variedSettingsOf(variants: readonly Variant[], hasSeveralSources: boolean): string[] {
  const varied = settingNamesOf(variants);
  const inFiles = hasSeveralSources ? fileSettingNames() : [];
  const stateOf = (variant: Variant, name: string) =>
    varied.includes(name) ? cellOf(variant, name) : String(valuesOf(variant.scenario, name).sort());
  return [...new Set([...varied, ...inFiles])].filter(
    (name) => new Set(variants.map((variant) => stateOf(variant, name))).size > 1,
  );
}

/** Two deployments can differ in these without any `--vary`. */
const TUNING_SETTINGS = [
  ...MASTER_SETTING_NAMES,
  'min-replicas-to-write',
  'min-replicas-max-lag',
  'repl-backlog-size',
  'replicas',
  'sentinels',
  HOSTS,
];

/** The numeric settings that `variant` raises or lowers. A value between those of two nodes does both. */
export function adviceOf(variant: Variant, current: Variant): Advice[] {
  const own = settingNamesOf([variant])
    .map(withoutScope)
    .map((name) => canonicalDirective(name) ?? name);
  return [...new Set([...own, ...TUNING_SETTINGS])].flatMap((setting): Advice[] => {
    const [to = [], from = []] = [variant, current].map(({ scenario }) =>
      valuesOf(scenario, setting).map(Number),
    );
    if (to.length === 0 || from.length === 0) return [];
    const steps = [Math.min(...to) - Math.min(...from), Math.max(...to) - Math.max(...from)];
    return [
      ...(steps.some((step) => step > 0) ? [{ setting, direction: 'raise' } as const] : []),
      ...(steps.some((step) => step < 0) ? [{ setting, direction: 'lower' } as const] : []),
    ];
  });
}

/** Names a variant in a sentence, e.g. `down-after-milliseconds 5 s, quorum 2`. */
export function titleOf(variant: Variant, varied: readonly string[]): string {
  const { label, name, settings } = variant;
  if (variant.isNamed) return name;
  const cells = varied
    .filter((each) => settings.some((setting) => standardName(setting.name) === each))
    .map((each) => `${each} ${cellOf(variant, each)}`);
  if (cells.length === 0) return name;
  return label === null ? cells.join(', ') : `${label} with ${cells.join(', ')}`;
}
