/**
 * Options for loading a deployment. They come from the command line, or from the keys next to `path` in a
 * scenario's `deployment`.
 */

import type { Change, Hosts, LoadOptions, Setting } from './loadOptionTypes.ts';
import { shownChange, shownFault, shownSetValue } from './shownOptions.ts';

export type { Change, Hosts, LoadOptions, Setting };

const OPTION_KEYS: Record<keyof LoadOptions, true> = {
  file: true,
  profile: true,
  set: true,
  hosts: true,
  change: true,
  fault: true,
  asIfMended: true,
  sentinelsOptional: true,
  isStored: true,
  keepsUnmonitored: true,
};

/** A command passes its whole request, whose other members, such as the path of an output, must not be stored. */
export const onlyLoadOptions = (options: LoadOptions): LoadOptions =>
  Object.fromEntries(Object.entries(options).filter(([key]) => Object.hasOwn(OPTION_KEYS, key)));

/** Converts load options to command-line arguments, as an output may show them. */
export function loadOptionsToArgs({
  file = [],
  profile = [],
  set = [],
  hosts = new Map(),
  change = [],
  fault = [],
}: LoadOptions): readonly string[] {
  const hostList = [...hosts].map(([name, host]) => `${name}=${host}`).join(',');
  return [
    ...file.flatMap((each) => ['--file', each]),
    ...profile.flatMap((each) => ['--profile', each]),
    ...set.flatMap(({ key, value }) => ['--set', `${key}=${shownSetValue(key, value)}`]),
    ...(hostList === '' ? [] : ['--hosts', hostList]),
    ...change.flatMap((each) => ['--change', shownChange(each)]),
    ...fault.flatMap((each) => ['--fault', shownFault(each)]),
  ];
}

/** The last value of a key wins, but those of `allow` add up. */
function settingsByKey(settings: readonly Setting[]): Record<string, string> {
  const allowed = settings.flatMap(({ key, value }) => (key === 'allow' ? value : [])).join(',');
  return Object.fromEntries(settings.map(({ key, value }) => [key, key === 'allow' ? allowed : value]));
}

/**
 * Converts load options to the equivalent keys of a scenario's `deployment`. `pathOf` formats a path for the
 * scenario file.
 */
export function loadOptionsToScenarioKeys(
  { file = [], profile = [], set = [], hosts = new Map(), change = [] }: LoadOptions,
  pathOf: (path: string) => string,
): Record<string, unknown> {
  // The order of changes counts, and a repeated key would keep its first place.
  const lastChanges = change.filter(
    ({ name }, index) => index === change.findLastIndex((each) => each.name === name),
  );
  return {
    ...(file.length > 0 ? { file: file.map(pathOf) } : {}),
    ...(profile.length > 0 ? { profile } : {}),
    ...(set.length > 0 ? { set: settingsByKey(set) } : {}),
    ...(hosts.size > 0 ? { hosts: Object.fromEntries(hosts) } : {}),
    ...(change.length > 0
      ? { change: Object.fromEntries(lastChanges.map(({ name, value }) => [name, value])) }
      : {}),
  };
}
