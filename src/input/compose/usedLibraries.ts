/** Which Redis clients the applications of a project use, as the files say that list what they are built from. */
import { join } from 'node:path';
import { findLibrary } from '../../../models/client/libraries/index.ts';
import type { UsedLibrary } from '../../domain/deployment/deployment.ts';
import { pathKind, readText } from '../../util/parsing/source.ts';
import type { ComposeService } from './project.ts';
import type { Origin } from './readNodes.ts';

/** A package → the library, by the name that the models have for it. */
type Packages = readonly (readonly [RegExp, string])[];

const PYTHON: Packages = [[/^\s*["']?redis(?![\w.-])/m, 'redis-py']];
const JAVA: Packages = [
  [/\bio\.lettuce\b|\bspring-boot-starter-data-redis\b/, 'lettuce'],
  [/\bredis\.clients\b/, 'jedis'],
  [/\borg\.redisson\b/, 'redisson'],
];

const FILES: Readonly<Record<string, Packages>> = {
  'package.json': [
    [/"ioredis"\s*:/, 'ioredis'],
    [/"(?:redis|@redis\/client)"\s*:/, 'node-redis'],
  ],
  'requirements.txt': PYTHON,
  'pyproject.toml': PYTHON,
  'go.mod': [[/\bgithub\.com\/(?:redis\/go-redis|go-redis\/redis)\b/, 'go-redis']],
  'pom.xml': JAVA,
  'build.gradle': JAVA,
  'build.gradle.kts': JAVA,
  'gradle/libs.versions.toml': JAVA,
};

function librariesIn(folder: string): string[] {
  return Object.entries(FILES).flatMap(([name, packages]) => {
    const file = join(folder, name);
    const opened = pathKind(file) === 'file' ? readText(file) : null;
    if (opened === null || 'error' in opened) return [];
    return packages.flatMap(([pattern, library]) => (pattern.test(opened.text) ? [library] : []));
  });
}

/** The services that run no server and no Sentinel, though their images may be built in the same folder. */
export function besideServers(
  services: readonly ComposeService[],
  origins: ReadonlyMap<string, Origin>,
): readonly ComposeService[] {
  const own = new Set([...origins.values()].map(({ place }) => place.service.name));
  return services.filter(({ name }) => !own.has(name));
}

/** Each once, with the first service that uses it; those that are not modelled are left out. */
export function usedLibraries(services: readonly ComposeService[]): UsedLibrary[] {
  const found = new Map<string, UsedLibrary>();
  for (const { name, build } of services) {
    for (const library of build === null ? [] : librariesIn(build.context)) {
      if (!found.has(library) && findLibrary(library) !== null)
        found.set(library, { library, service: name });
    }
  }
  return [...found.values()];
}
