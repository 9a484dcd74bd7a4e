/** What names tell: whether a service is meant to run a server, or a tool for one. */
import { ownWords } from './ownWords.ts';
import type { ComposeService } from './project.ts';

const SERVER =
  /^(?:\w+-)?(?:redis|valkey|keydb)(?:-?(?:sentinel|server|master|slave|replica|primary|node|ha|cluster|alpine|docker|\d+))*$|sentinel/;
const TOOL =
  /exporter|commander|insight|browser|admin|proxy|benchmark|dashboard|monitor|manager|operator|backup|ui$|cli$/;

function lastPart(name: string): string {
  return name
    .split('/')
    .at(-1)!
    .replace(/[:@].*$/, '')
    .toLowerCase();
}

/** Examples of clients are called after what they use. */
const CLIENT = /spring|client|laravel|django|app$/;

/** Maven's and Gradle's word for a version that is not out: of an application in Java. */
const OF_JAVA = /:.*-SNAPSHOT$/;

/** Whether a name is that of a server, as far as a name can tell. */
export function namesServer(name: string): boolean {
  const own = lastPart(name);
  return SERVER.test(own) && !CLIENT.test(own) && !isTool(name) && !OF_JAVA.test(name);
}

/** Whether it is that of a program for whoever looks after servers. */
export function isTool(name: string): boolean {
  return TOOL.test(lastPart(name));
}

/** A service with a build that cannot be read is of interest if it is meant to be a server. */
export function isMeantAsServer(service: ComposeService): boolean {
  const words = ownWords(service).join(' ');
  const names = [service.name, service.image, service.build?.context ?? ''];
  return names.some(namesServer) || /\b(redis|valkey)-(server|sentinel)(?![\w-])/.test(words);
}

/** Servers that speak Redis' protocol and follow rules of their own, by their images. */
const RELATIVES: readonly (readonly [image: RegExp, name: string])[] = [
  [/keydb/i, 'KeyDB'],
  [/dragonfly/i, 'Dragonfly'],
  [/garnet/i, 'Garnet'],
  [/\bpika/i, 'Pika'],
];

/** What such an image runs; undefined: none of them. */
export function relativeIn(image: string): string | undefined {
  return RELATIVES.find(([pattern]) => pattern.test(image))?.[1];
}
