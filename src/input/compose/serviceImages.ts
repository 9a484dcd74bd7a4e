/**
 * Resolves the image of a service, from its Dockerfile or from a known image name, and reports unknown
 * images.
 */

import { REDIS_PORT, SENTINEL_PORT } from '../../../models/network/ports.ts';
import type { BuildConfig } from '../../platforms/containers/images/buildConfig.ts';
import { readBuild } from '../../platforms/containers/images/dockerfile.ts';
import type { Image } from '../../platforms/containers/images/image.ts';
import { imageFromName } from '../../platforms/containers/images/knownImages.ts';
import { addError, addLimit, addNote, type Problems, UNSUPPORTED_RULE } from '../../util/parsing/problems.ts';
import { formatList } from '../../util/text/format.ts';
import type { ComposeProject, ComposeService } from './composeProject.ts';
import { manualBuildFinder } from './externalImageBuilds.ts';
import { isRemote } from './parser/paths.ts';
import {
  findCompatibleServer,
  isOtherSentinel,
  isServerName,
  isToolName,
  looksLikeServer,
  ROLE_WORD,
} from './serverHeuristics.ts';
import { serviceArgs } from './serviceArgs.ts';
import { reportUnsupportedServer } from './unsupportedServer.ts';

/** Build definitions of the project's local, unpublished images. */
export interface ImageBuilds {
  /** Images built by compose services, keyed by the tagged name that other services can refer to. */
  readonly fromServices: ReadonlyMap<string, BuildConfig>;
  readonly findManual: ReturnType<typeof manualBuildFinder>;
}

export function withDefaultTag(image: string): string {
  return /:[^/]*$/.test(image) ? image : `${image}:latest`;
}

export function buildsOf({ name, folder, services, inactive }: ComposeProject): ImageBuilds {
  const built = [...services, ...inactive].flatMap((service) =>
    service.build === null ? [] : [[service.image || `${name}-${service.name}`, service.build] as const],
  );
  return {
    fromServices: new Map(built.map(([image, build]) => [withDefaultTag(image), build])),
    findManual: manualBuildFinder(folder),
  };
}

/** Resolves the image of a service. Null if its build cannot be read; the reason is added to `problems`. */
export function imageOf(service: ComposeService, builds: ImageBuilds, problems: Problems): Image | null {
  const { build, name, image } = service;
  const definition = build ?? builds.fromServices.get(withDefaultTag(image));
  if (definition !== undefined && isRemote(definition.context)) {
    const hint = 'clone it, and set build to its folder in an override file (-f)';
    addLimit(problems, definition.at, name, 'its build context is remote', {
      hint,
    });
    return null;
  }
  if (definition !== undefined) return readBuild(definition, problems);
  const known = imageFromName(image);
  if (known.vendor !== 'other' || !(looksLikeServer(service) || ROLE_WORD.test(`${name} ${image}`)))
    return known;
  const manualBuild = builds.findManual(image);
  const built = manualBuild === undefined ? null : readBuild(manualBuild, []);
  if (built === null) return known;
  addNote(
    problems,
    service.at,
    `the image of ${name} is assumed to be built as described in ${manualBuild!.at.file}`,
    {
      shown: image,
    },
  );
  return built;
}

function searchableText(service: ComposeService): string {
  const { name, image, environment } = service;
  return [name, image, ...serviceArgs(service), ...[...environment].flat()].join(' ');
}

const DEFAULT_PORTS = [REDIS_PORT, SENTINEL_PORT];

/** Whether a failover may depend on this service, judging by its names and ports. */
function isNeeded(service: ComposeService, isComplete: boolean): boolean {
  const { name, image, ports } = service;
  if (isServerName(image)) return !isComplete || ROLE_WORD.test(searchableText(service));
  if (isComplete || isToolName(image) || isToolName(name)) return false;
  return (
    isServerName(name) || (ROLE_WORD.test(name) && ports.some(({ target }) => DEFAULT_PORTS.includes(target)))
  );
}

/**
 * Reports services whose image is unknown but may start a server.
 * @param isComplete whether other services already provide both Redis servers and Sentinels.
 * @returns the names of the services without which a failover cannot be analysed.
 */
export function reportUnknownImages(
  services: readonly ComposeService[],
  isComplete: boolean,
  isUnrelated: (service: ComposeService) => boolean,
  problems: Problems,
): readonly string[] {
  const candidates = services.filter((service) => !isOtherSentinel(service));
  const needed = candidates.filter((service) => isNeeded(service, isComplete) && !isUnrelated(service));
  const ignored = candidates.filter((service) => !needed.includes(service) && isServerName(service.image));
  // Skip services that name no image: that error is reported elsewhere.
  for (const image of new Set(needed.flatMap((service) => service.image || []))) {
    const [first, ...others] = needed.filter((service) => service.image === image);
    const product = findCompatibleServer(image);
    if (product !== undefined) {
      reportUnsupportedServer(first!, product, problems);
      continue;
    }
    const { name, at } = first!;
    const exampleCommand = /sentinel/.test(`${name} ${image}`)
      ? 'redis-sentinel /path/sentinel.conf'
      : 'redis-server ...';
    const names = formatList([name, ...others.map((other) => other.name)]);
    const more = others.length === 0 ? '' : ', and do the same for the others';
    addError(
      problems,
      at,
      `the image of ${names} is unknown, so sentinelsim cannot determine what it starts`,
      {
        shown: image,
        expected: 'redis, valkey/valkey, bitnami/redis, bitnami/redis-sentinel, or a build',
        hint: `declare the command in the Compose file with x-sentinelsim: { run: { ${name}: "${exampleCommand}" } }${more}. Use off for a service that is not Redis`,
        rule: UNSUPPORTED_RULE,
      },
    );
  }
  if (ignored.length > 0) {
    const names = formatList(ignored.map(({ name }) => name));
    const text = `${names} ${ignored.length === 1 ? 'uses an unknown image and is' : 'use unknown images and are'} not simulated`;
    addNote(problems, ignored[0]!.at, text, {
      shown: ignored.map(({ image }) => image).join(', '),
      notChecked: 'image',
    });
  }
  return needed.map(({ name }) => name);
}
