/** Carries the difference between two versions of a configuration over to a third one. */
import type { RedisConfig } from '../../../../models/redis/config/config.ts';
import type { SentinelConfig } from '../../../../models/sentinel/config.ts';

export type AnyConfig = RedisConfig | SentinelConfig;

const differ = (one: unknown, other: unknown): boolean =>
  one !== other && JSON.stringify(one) !== JSON.stringify(other);

/** Returns `target` with those settings of `after` that differ from `before`. */
function applyChanges<Config extends object>(target: Config, before: Config, after: Config): Config {
  const changed = Object.entries(after).filter(([key, value]) => differ(value, before[key as keyof Config]));
  return { ...target, ...Object.fromEntries(changed) };
}

/** The same, for each monitored master by itself. */
function applySentinelChanges(
  target: SentinelConfig,
  before: SentinelConfig,
  after: SentinelConfig,
): SentinelConfig {
  const find = ({ masters }: SentinelConfig, wanted: string) => masters.find(({ name }) => name === wanted);
  const kept = target.masters.flatMap((master) => {
    const [old, now] = [find(before, master.name), find(after, master.name)];
    if (old === undefined) return [now ?? master];
    return now === undefined ? [] : [applyChanges(master, old, now)];
  });
  const added = after.masters.filter(({ name }) => (find(before, name) ?? find(target, name)) === undefined);
  return { ...applyChanges(target, before, after), masters: [...kept, ...added] };
}

/** Returns `target` with those settings of `after` that differ from `before`. All three are of one kind. */
export function applyConfigChanges<Config extends AnyConfig>(
  target: Config,
  before: AnyConfig,
  after: AnyConfig,
): Config {
  const isSentinel = 'masters' in target && 'masters' in before && 'masters' in after;
  return (
    isSentinel ? applySentinelChanges(target, before, after) : applyChanges<AnyConfig>(target, before, after)
  ) as Config;
}

/** The settings by name. Those of a monitored master are `<master> <setting>`, and `<master> ` is the master itself. */
function settingsOf(config: AnyConfig): Map<string, unknown> {
  const { masters = [], ...own } = config as Partial<SentinelConfig>;
  const ofMasters = masters.flatMap((master) =>
    [['', true], ...Object.entries(master)].map(([key, value]) => [`${master.name} ${key}`, value] as const),
  );
  return new Map([...Object.entries(own), ...ofMasters]);
}

export function changedSettings(before: AnyConfig, after: AnyConfig): string[] {
  const [old, now] = [settingsOf(before), settingsOf(after)];
  const names = new Set([...old.keys(), ...now.keys()]);
  return [...names].filter((name) => differ(old.get(name), now.get(name)));
}

/** Returns `target` with the named settings as they are in `source`. The names are those of `changedSettings`. */
export function withSettingsOf<Config extends AnyConfig>(
  target: Config,
  source: Config,
  names: readonly string[],
): Config {
  const pick = (from: object, prefix = '') =>
    Object.fromEntries(Object.entries(from).filter(([key]) => names.includes(prefix + key)));
  if (!('masters' in target && 'masters' in source)) return { ...target, ...pick(source) };
  const isReplaced = ({ name }: { readonly name: string }) => names.includes(`${name} `);
  const kept = target.masters
    .filter((master) => !isReplaced(master))
    .map((master) => ({
      ...master,
      ...pick(source.masters.find(({ name }) => name === master.name) ?? {}, `${master.name} `),
    }));
  return { ...target, ...pick(source), masters: [...kept, ...source.masters.filter(isReplaced)] };
}
