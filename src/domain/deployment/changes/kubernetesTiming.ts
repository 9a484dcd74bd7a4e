/** Sets the times that no Kubernetes manifest states, from an override or from a scenario file. */

import type { Range } from '../../../../models/random.ts';
import { addError, type Problems } from '../../../util/parsing/problems.ts';
import { entriesOf, toPlain, type YamlNode } from '../../../util/parsing/yamlTree.ts';
import { durationText, parseDurationRange } from '../../../util/text/durations.ts';
import type { Deployment } from '../deployment.ts';
import {
  DEFAULT_KUBERNETES_TIMING,
  type KubernetesTiming,
  OLD_ADDRESS_VALUES,
} from '../platforms/kubernetes.ts';
import { type ChangeResult, refuseChange } from './changeResult.ts';
import type { SettingName } from './settingTable.ts';

const TIMINGS = [
  { name: 'pod-start', scenarioKey: 'podStart', field: 'podStartMs' },
  { name: 'dns-cache', scenarioKey: 'dnsCache', field: 'dnsCacheMs' },
  { name: 'old-address', scenarioKey: 'oldAddress', field: 'oldAddress' },
] as const satisfies readonly { name: SettingName; scenarioKey: string; field: keyof KubernetesTiming }[];

export type TimingName = (typeof TIMINGS)[number]['name'];

/** The names for `--change` and `--vary`. */
export const TIMING_NAMES: readonly string[] = TIMINGS.map(({ name }) => name);

/** `name` is one of {@link TIMING_NAMES}. */
export function withTiming(deployment: Deployment, name: string, value: string): ChangeResult {
  const { kubernetes } = deployment;
  if (kubernetes === undefined)
    return refuseChange('the deployment has no Kubernetes pods', 'Kubernetes manifests as the deployment');
  const { field } = TIMINGS.find((each) => each.name === name)!;
  const parsed =
    field === 'oldAddress' ? OLD_ADDRESS_VALUES.find((each) => each === value) : parseRangeMs(value);
  if (parsed === undefined) {
    return field === 'oldAddress'
      ? refuseChange('the value is unknown', OLD_ADDRESS_VALUES.join(', '))
      : refuseChange('the value is not a duration', 'a duration such as 5s, or a range such as 2s..20s');
  }
  const timing = { ...kubernetes.timing, [field]: parsed };
  return { deployment: { ...deployment, kubernetes: { ...kubernetes, timing } } };
}

function parseRangeMs(text: string): Range | undefined {
  const rangeUs = parseDurationRange(text === '0' ? '0s' : text);
  if (rangeUs === null || rangeUs.min < 0) return undefined;
  return { min: Math.round(rangeUs.min / 1000), max: Math.round(rangeUs.max / 1000) };
}

/** The value of one of {@link TIMING_NAMES}, as it would be written. Empty without pods. */
export function timingValuesOf({ kubernetes }: Deployment, name: string): string[] {
  if (kubernetes === undefined) return [];
  const { field } = TIMINGS.find((each) => each.name === name)!;
  return [valueText(kubernetes.timing, field)];
}

function valueText(timing: KubernetesTiming, field: keyof KubernetesTiming): string {
  if (field === 'oldAddress') return timing.oldAddress ?? 'either';
  const { min, max } = timing[field];
  return [...new Set([min, max])].map((ms) => durationText(1000 * ms)).join('..');
}

/** The `kubernetes:` section of a scenario, with the values that differ from the defaults. */
export function timingSectionOf({ kubernetes }: Deployment): Record<string, string> {
  const entries = TIMINGS.flatMap(({ scenarioKey, field }) => {
    const text = valueText(kubernetes?.timing ?? DEFAULT_KUBERNETES_TIMING, field);
    return text === valueText(DEFAULT_KUBERNETES_TIMING, field) ? [] : [[scenarioKey, text]];
  });
  return Object.fromEntries(entries);
}

/** Applies the `kubernetes:` section of a scenario, which has passed schema validation. */
export function withKubernetesTiming(
  deployment: Deployment,
  section: YamlNode | undefined,
  problems: Problems,
): Deployment {
  let changed = deployment;
  for (const [key, { keyAt, value }] of entriesOf(section)) {
    const { name } = TIMINGS.find(({ scenarioKey }) => scenarioKey === key)!;
    const result = withTiming(changed, name, String(toPlain(value)));
    if ('deployment' in result) changed = result.deployment;
    else {
      const { message, expected } = result.refusal;
      addError(problems, keyAt, `cannot set ${key}: ${message}`, { expected, hint: `remove ${key}` });
    }
  }
  return changed;
}
