/** Turns the name of a library or framework into a modelled version, and names the result in reports. */

import { compareVersions } from 'compare-versions';
import { isEqual } from 'es-toolkit';
import { findLibrary } from '../../../models/client/libraries/index.ts';
import { matchesVersion } from '../../../models/client/libraries/versions.ts';
import { isRecord } from '../../util/parsing/options.ts';
import type { UsedLibrary } from '../deployment/deployment.ts';
import type { LibraryPlan } from './libraryPlan.ts';
import type { Framework, LibraryOptionValues } from './libraryProfile.ts';
import { PROFILES } from './profiles.ts';

/** A library with its version and framework, without options. */
export type LibraryChoice = Omit<LibraryPlan, 'options'>;

/**
 * Where a name was written, which decides what it means without a version. In a file it keeps the meaning that
 * it had when it was first modelled. Elsewhere it is the version that the project uses, or the current release.
 */
export type NameOrigin = 'file' | { readonly used: readonly UsedLibrary[] };

// Functions instead of constants, because the lab loads the profiles only when a run needs them.
function allFrameworks(): { name: string; library: string; framework: Framework }[] {
  return Object.entries(PROFILES).flatMap(([library, { frameworks = {} }]) =>
    Object.entries(frameworks).map(([name, framework]) => ({ name, library, framework })),
  );
}

/** The names that `like` and `--client` accept. */
export function clientNames(): string[] {
  return [...Object.keys(PROFILES), ...allFrameworks().map(({ name }) => name)];
}

export function frameworkOf({ like, framework }: LibraryChoice): Framework | undefined {
  return allFrameworks().find(({ name, library }) => name === framework && like.split('@')[0] === library)
    ?.framework;
}

/** True if a version of a framework is older than its first with the library, or with its own defaults. */
export function predates(
  { since }: Framework,
  version: string | null,
  what: 'library' | 'defaults',
): boolean {
  if (since === undefined || version === null) return false;
  return compareVersions(version, since[what]) < 0 && !matchesVersion(version, since[what]);
}

/** Writes the version out. A null version is the current release. */
function likeOf(library: string, version: string | null): string {
  const model = findLibrary(version === null ? library : `${library}@${version}`)!;
  if (version === null) return `${library}@${model.versions.at(-1)}`;
  return `${library}@${model.isExact ? model.version : version}`;
}

/** Returns a library as a project uses it: with the options that its framework sets and those that it declares. */
export function planOfUsed({
  library,
  version,
  framework,
  options = {},
}: Omit<UsedLibrary, 'service'>): LibraryPlan {
  const choice = {
    like: likeOf(library, version ?? null),
    ...(framework === undefined ? {} : { framework }),
  };
  return { ...choice, options: mergeOptions(frameworkOf(choice)?.defaults ?? {}, options) };
}

/** Resolves `redis-py`, `redis-py@7.4`, `celery` or `celery@5.5`. Null if nothing of that name is modelled. */
export function chooseLibrary(text: string, origin: NameOrigin): LibraryChoice | null {
  const [, written = '', version = null] = /^([^@]+)(?:@v?(\d+(?:\.\d+){0,3}))?$/.exec(text) ?? [];
  // Package names such as `StackExchange.Redis` are accepted too.
  const name = written.toLowerCase().replace('.', '-');
  if (!clientNames().includes(name)) return null;
  const alias = allFrameworks().find((each) => each.name === name);
  const library = alias?.library ?? name;
  const used = origin === 'file' ? [] : origin.used.filter((each) => each.library === library);
  const usedVersion = (used.find(({ framework }) => framework === alias?.name) ?? used[0])?.version ?? null;
  if (alias !== undefined) {
    if (predates(alias.framework, version, 'library')) return null;
    if (predates(alias.framework, version, 'defaults')) return { like: likeOf(library, usedVersion) };
    const bundledVersion = alias.framework.libraryVersion?.(version) ?? null;
    return {
      like: likeOf(library, version === null ? (usedVersion ?? bundledVersion) : bundledVersion),
      framework: name,
    };
  }
  const bareVersion = origin === 'file' ? findLibrary(library)!.version : usedVersion;
  return { like: likeOf(library, version ?? bareVersion) };
}

/** The library and the version of it that is modelled: `ioredis 6.2`, or `Celery on redis-py 8.1`. */
export function libraryLabel(choice: LibraryChoice): string {
  const { library, version, isExact } = findLibrary(choice.like)!;
  const title = frameworkOf(choice)?.title;
  const nearest = isExact ? '' : ` (nearest to ${choice.like.split('@')[1]})`;
  return `${title === undefined ? '' : `${title} on `}${library} ${version}${nearest}`;
}

/** The value of `--client` that selects a library that the project uses. */
export function clientArgumentOf(library: LibraryPlan): string {
  const name = library.framework ?? library.like;
  return hasDefaultOptions(library) ? name : `${name} ${JSON.stringify(library.options)}`;
}

/** Deep-merges two sets of options. Values in `overrides` win. */
export function mergeOptions(
  options: LibraryOptionValues,
  overrides: LibraryOptionValues,
): LibraryOptionValues {
  const entries = Object.entries(overrides).map(([name, value]) => {
    const before = options[name];
    return [name, isRecord(before) && isRecord(value) ? mergeOptions(before, value) : value];
  });
  return { ...options, ...Object.fromEntries(entries) };
}

/** True if both have the same options with the same values, in any order. */
export function isSameOptions(one: LibraryOptionValues, other: LibraryOptionValues): boolean {
  return Object.keys({ ...one, ...other }).every((name) => {
    const [first, second] = [one[name], other[name]];
    return isRecord(first) && isRecord(second) ? isSameOptions(first, second) : isEqual(first, second);
  });
}

export function hasDefaultOptions(library: LibraryPlan): boolean {
  return isSameOptions(library.options, frameworkOf(library)?.defaults ?? {});
}

export const howToStateOptions = (service: string): string =>
  `State its real options under x-sentinelsim.clientOptions.${service} in the Compose file, and test again.`;
