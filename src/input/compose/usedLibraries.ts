/** Detects the Redis client libraries of a project's applications, with their versions and frameworks. */

import { uniqBy } from 'es-toolkit';
import { findLibrary } from '../../../models/client/libraries/index.ts';
import { predates } from '../../domain/clients/libraryChoice.ts';
import type { Framework, LibraryProfile } from '../../domain/clients/libraryProfile.ts';
import { PROFILES } from '../../domain/clients/profiles.ts';
import type { PinnedApplication, UsedLibrary } from '../../domain/deployment/deployment.ts';
import type { ComposeService } from './composeProject.ts';
import { type Dependencies, projectDependencies } from './dependencies/projectDependencies.ts';
import { newestIn, versionIn } from './dependencies/versionRange.ts';
import type { NodeOrigin } from './readNodes.ts';

type LibraryUsage = Omit<UsedLibrary, 'service'>;

const firstRange = (names: readonly string[], { rangeOf }: Dependencies) =>
  names.map(rangeOf).find((range) => range !== '') ?? '';

const packagesOf = ({ packages, companions = [] }: Framework) => [...companions, ...packages];

function frameworkIn({ frameworks = {} }: LibraryProfile, project: Dependencies, isDirect: boolean) {
  return Object.entries(frameworks)
    .map(([name, framework]) => ({
      name,
      framework,
      version: versionIn(firstRange(packagesOf(framework), project)),
      bringsLibrary: framework.packages.some(project.has),
    }))
    .find(
      ({ framework, version, bringsLibrary }) =>
        (bringsLibrary || (isDirect && framework.companions?.some(project.has))) &&
        !framework.displacedBy?.some(project.has) &&
        !predates(framework, version, 'library'),
    );
}

function usageOf(library: string, profile: LibraryProfile, project: Dependencies): LibraryUsage[] {
  const { packages } = profile;
  const isDirect = packages.some(project.has);
  const found = frameworkIn(profile, project, isDirect);
  if (!isDirect && (found === undefined || packages.some(project.excludes))) return [];
  const bundledVersion = found?.bringsLibrary ? found.framework.libraryVersion?.(found.version) : null;
  const version = newestIn(
    firstRange(packages, project),
    findLibrary(library)!.versions,
    bundledVersion ?? null,
  );
  const hasForm = found !== undefined && !predates(found.framework, found.version, 'defaults');
  return [
    { library, ...(version === null ? {} : { version }), ...(hasForm ? { framework: found.name } : {}) },
  ];
}

function usagesIn(folder: string): LibraryUsage[] {
  const dependenciesIn = projectDependencies(folder);
  return Object.entries(PROFILES).flatMap(([library, profile]) =>
    usageOf(library, profile, dependenciesIn(profile.ecosystem)),
  );
}

/**
 * The services that run neither a Redis server nor a Sentinel. Sharing a build folder with such a node does
 * not exclude a service.
 */
export function applicationServices(
  services: readonly ComposeService[],
  origins: ReadonlyMap<string, NodeOrigin>,
): readonly ComposeService[] {
  // Services of different hosts may have the same name, but not the same position.
  const nodeServices = new Set([...origins.values()].map(({ instance }) => instance.service.at));
  return services.filter(({ at }) => !nodeServices.has(at));
}

export function usedLibraries(services: readonly ComposeService[]): UsedLibrary[] {
  return services.flatMap(({ name: service, build }) =>
    (build === null ? [] : usagesIn(build.context)).map((usage) => ({ ...usage, service })),
  );
}

/** Each version once, with the first service that uses it. One that does not ask Sentinel stands for no other. */
export function distinctLibraries(
  all: readonly UsedLibrary[],
  pinned: readonly PinnedApplication[] = [],
): UsedLibrary[] {
  return uniqBy(all, ({ service, ...usage }) =>
    JSON.stringify([usage, usage.options ? service : pinned.some((each) => each.service === service)]),
  );
}
