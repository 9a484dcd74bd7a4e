/**
 * Guesses from service and image names whether a service runs a Redis server, an admin tool or another
 * product.
 */

import type { ComposeService } from './composeProject.ts';
import { serviceArgs } from './serviceArgs.ts';

const SERVER_NAME =
  /^(?:\w+-)?(?:redis|valkey|keydb)(?:-?(?:sentinel|server|master|slave|replica|primary|node|ha|cluster|alpine|docker|\d+))*$|sentinel/;
const TOOL_NAME =
  /exporter|commander|insight|browser|admin|proxy|benchmark|dashboard|monitor|manager|operator|backup|ui$|cli$/;

function shortNameOf(name: string): string {
  return name
    .split('/')
    .at(-1)!
    .replace(/[:@].*$/, '')
    .toLowerCase();
}

/**
 * Matches the names of client applications such as `spring-redis-sentinel`, which would otherwise be taken
 * for servers.
 */
const CLIENT_NAME = /spring|client|laravel|django|app$/;

/** Matches the Maven and Gradle tag for unreleased versions, which indicates a Java application. */
const SNAPSHOT_TAG = /:.*-SNAPSHOT$/;

/** Whether a service or image name suggests a Redis server or Sentinel. */
export function isServerName(name: string): boolean {
  const shortName = shortNameOf(name);
  return (
    SERVER_NAME.test(shortName) &&
    !CLIENT_NAME.test(shortName) &&
    !isToolName(name) &&
    !SNAPSHOT_TAG.test(name)
  );
}

/** Whether a service or image name suggests an admin tool, such as an exporter, proxy or UI. */
export function isToolName(name: string): boolean {
  return TOOL_NAME.test(shortNameOf(name));
}

/** `sentinel` followed by another word, as in `sentinel-api`, but not by a number or letter. */
const PRODUCT_NAME = /sentinel[-_]?(?!node|server|image|docker|alpine|master|slave|replica)[a-z]{3}/;

/** Whether a service belongs to another product called Sentinel: only its names recall Redis Sentinel. */
export function isOtherSentinel(service: ComposeService): boolean {
  const { name, image, build, environment, mounts, ports } = service;
  const names = [name, image, build?.context ?? ''].map(shortNameOf).filter(isServerName);
  const settings = [
    ...serviceArgs(service),
    ...environment.keys(),
    ...mounts.map(({ target }) => target),
    ...ports.map(({ target }) => target),
  ];
  return (
    names.length > 0 &&
    names.every((each) => PRODUCT_NAME.test(each) && !/redis|valkey|keydb/.test(each)) &&
    !/master|quorum|\b26\d{3}\b|\.conf\b|(?:redis|valkey)-(?:server|sentinel)/i.test(settings.join(' '))
  );
}

/**
 * Whether the names or command of a service suggest a server. Decides whether problems such as an unreadable
 * build are reported.
 */
export function looksLikeServer(service: ComposeService): boolean {
  const commandLine = serviceArgs(service).join(' ');
  const names = [service.name, service.image, service.build?.context ?? ''];
  return (
    (names.some(isServerName) && !isOtherSentinel(service)) ||
    /\b(redis|valkey)-(server|sentinel)(?![\w-])/.test(commandLine)
  );
}

/** For a service that does not start, only its names and its command tell whether it is a Sentinel. */
export function looksLikeSentinel(service: ComposeService): boolean {
  return /sentinel/i.test([service.name, service.image, ...serviceArgs(service)].join(' '));
}

/** Words that suggest a role in a failover setup. */
export const ROLE_WORD = /sentinel|slave|replica|master|primary|secondary/i;

/** Image patterns of Redis-compatible servers whose behaviour differs from Redis. */
const COMPATIBLE_SERVERS: readonly (readonly [image: RegExp, name: string])[] = [
  [/keydb/i, 'KeyDB'],
  [/dragonfly/i, 'Dragonfly'],
  [/garnet/i, 'Garnet'],
  [/\bpika/i, 'Pika'],
];

/** The Redis-compatible product that an image runs, such as KeyDB. Undefined for any other image. */
export function findCompatibleServer(image: string): string | undefined {
  return COMPATIBLE_SERVERS.find(([pattern]) => pattern.test(image))?.[1];
}
