/** The image of a service: built from its Dockerfile, or known by its name. */
import { REDIS_PORT, SENTINEL_PORT } from '../../../models/network/ports.ts';
import { addError, addNote, type Problems, UNKNOWN } from '../../util/parsing/problems.ts';
import { list } from '../../util/text/numbers.ts';
import type { Build } from '../docker/buildConfig.ts';
import { readBuild } from '../docker/dockerfile.ts';
import type { Image } from '../docker/image.ts';
import { imageNamed } from '../docker/knownImages.ts';
import { handBuilds } from './handBuilt.ts';
import { isMeantAsServer, isTool, namesServer, relativeIn } from './meantServers.ts';
import { ownWords } from './ownWords.ts';
import type { ComposeProject, ComposeService } from './project.ts';
import { reportRelative } from './relatives.ts';

/** How images come to be that nobody publishes. */
export interface Builds {
  /** Those that services of the project build, by the names that others can use. */
  readonly ofServices: ReadonlyMap<string, Build>;
  readonly byHand: ReturnType<typeof handBuilds>;
}

function tagged(image: string): string {
  return /:[^/]*$/.test(image) ? image : `${image}:latest`;
}

export function buildsOf({ name, folder, services, inactive }: ComposeProject): Builds {
  const built = [...services, ...inactive].flatMap((service) =>
    service.build === null ? [] : [[service.image || `${name}-${service.name}`, service.build] as const],
  );
  return {
    ofServices: new Map(built.map(([image, build]) => [tagged(image), build])),
    byHand: handBuilds(folder),
  };
}

/** Null: the build cannot be read, and `problems` say why. */
export function imageOf(service: ComposeService, builds: Builds, problems: Problems): Image | null {
  const { build, name, image } = service;
  const own = build ?? builds.ofServices.get(tagged(image));
  if (own !== undefined) return readBuild(own, problems);
  const known = imageNamed(image);
  if (known.flavour !== 'other' || !(isMeantAsServer(service) || PART.test(`${name} ${image}`))) return known;
  const byHand = builds.byHand(image);
  const built = byHand === undefined ? null : readBuild(byHand, []);
  if (built === null) return known;
  addNote(problems, service.at, `the image of ${name} is taken to be built as ${byHand!.at.file} says`, {
    found: image,
  });
  return built;
}

/** What a service says of its part among servers that fail over. */
const PART = /sentinel|slave|replica|master|primary|secondary/i;

function wordsOf(service: ComposeService): string {
  const { name, image, environment } = service;
  return [name, image, ...ownWords(service), ...[...environment].flat()].join(' ');
}

const PORTS = [REDIS_PORT, SENTINEL_PORT];

/** Whether a failover may depend on what it starts. */
function isNeeded(service: ComposeService, isComplete: boolean): boolean {
  const { name, image, ports } = service;
  if (namesServer(image)) return !isComplete || PART.test(wordsOf(service));
  if (isComplete || isTool(image) || isTool(name)) return false;
  return namesServer(name) || (PART.test(name) && ports.some(({ target }) => PORTS.includes(target)));
}

/**
 * Images that may start servers, and we cannot see which. Gives the services without which nothing can be said of a failover;
 * `isComplete`: others have servers and Sentinels.
 */
export function reportUnknownImages(
  services: readonly ComposeService[],
  isComplete: boolean,
  problems: Problems,
): readonly string[] {
  const needed = services.filter((service) => isNeeded(service, isComplete));
  const aside = services.filter((service) => !needed.includes(service) && namesServer(service.image));
  // That a service has none has been said.
  for (const image of new Set(needed.flatMap((service) => service.image || []))) {
    const [first, ...others] = needed.filter((service) => service.image === image);
    const relative = relativeIn(image);
    if (relative !== undefined) {
      reportRelative(first!, relative, problems);
      continue;
    }
    const { name, at } = first!;
    const call = /sentinel/.test(`${name} ${image}`)
      ? 'redis-sentinel /path/sentinel.conf'
      : 'redis-server ...';
    const names = list([name, ...others.map((other) => other.name)]);
    const more = others.length === 0 ? '' : ', and so for the others';
    addError(problems, at, `what the image of ${names} starts is not known`, {
      found: image,
      expected: 'redis, valkey/valkey, bitnami/redis, bitnami/redis-sentinel, or a build',
      hint: `say it in the compose file: x-sentinelsim: { run: { ${name}: "${call}" } }${more}, or off where it is no Redis`,
      rule: UNKNOWN,
    });
  }
  if (aside.length > 0) {
    const names = list(aside.map(({ name }) => name));
    const text = `what ${names} ${aside.length === 1 ? 'starts is not known: it is' : 'start is not known: they are'} left out`;
    addNote(problems, aside[0]!.at, text, { found: aside.map(({ image }) => image).join(', ') });
  }
  return needed.map(({ name }) => name);
}
