/** Detects the Redis client libraries of a project's applications from their dependency manifests. */
import { join } from 'node:path';
import { findLibrary } from '../../../models/client/libraries/index.ts';
import type { UsedLibrary } from '../../domain/deployment/deployment.ts';
import { pathKind, readText } from '../../util/parsing/readFiles.ts';
import type { ComposeService } from './composeProject.ts';
import type { NodeOrigin } from './readNodes.ts';

/** Pairs of a dependency pattern and the name of the matching client library model. */
type Packages = readonly (readonly [RegExp, string])[];

const PYTHON: Packages = [[/^\s*["']?redis(?![\w.-])/m, 'redis-py']];
const JAVA: Packages = [
  [/\bio\.lettuce\b|\bspring-boot-starter-data-redis\b/, 'lettuce'],
  [/\bredis\.clients\b/, 'jedis'],
  [/\borg\.redisson\b/, 'redisson'],
];

const MANIFESTS: Readonly<Record<string, Packages>> = {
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
  return Object.entries(MANIFESTS).flatMap(([name, packages]) => {
    const file = join(folder, name);
    const opened = pathKind(file) === 'file' ? readText(file) : null;
    if (opened === null || 'error' in opened) return [];
    return packages.flatMap(([pattern, library]) => (pattern.test(opened.text) ? [library] : []));
  });
}

/**
 * The services that run neither a Redis server nor a Sentinel. Sharing a build folder with such a node does
 * not exclude a service.
 */
export function applicationServices(
  services: readonly ComposeService[],
  origins: ReadonlyMap<string, NodeOrigin>,
): readonly ComposeService[] {
  const nodeServices = new Set([...origins.values()].map(({ instance }) => instance.service.name));
  return services.filter(({ name }) => !nodeServices.has(name));
}

/** Lists each modelled client library once, with the first service that uses it. */
export function usedLibraries(services: readonly ComposeService[]): UsedLibrary[] {
  const byName = new Map<string, UsedLibrary>();
  for (const { name, build } of services) {
    for (const library of build === null ? [] : librariesIn(build.context)) {
      if (!byName.has(library) && findLibrary(library) !== null)
        byName.set(library, { library, service: name });
    }
  }
  return [...byName.values()];
}
