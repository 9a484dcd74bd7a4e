/** Carries the difference between two versions of a configuration over to a third one. */
import type { SentinelConfig } from '../../../models/sentinel/config.ts';

/** Returns `target` with those settings of `after` that differ from `before`. */
export function applyChanges<Config extends object>(target: Config, before: Config, after: Config): Config {
  const changed = Object.entries(after).filter(
    ([key, value]) => JSON.stringify(value) !== JSON.stringify(before[key as keyof Config]),
  );
  return { ...target, ...Object.fromEntries(changed) };
}

/** The same, for each monitored master by itself. */
export function applySentinelChanges(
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
