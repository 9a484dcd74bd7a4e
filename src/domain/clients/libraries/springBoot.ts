/**
 * Lettuce's options as Spring Boot sets them (`LettuceConnectionConfiguration`). Spring Data Redis calls
 * `MasterReplica.connect` only if `readFrom` is set (`StandaloneConnectionProvider`).
 */
import { compareVersions } from 'compare-versions';
import type { Framework, LibraryOptionValues } from '../libraryProfile.ts';
import { socketOptionCalls, socketOptionsOf } from './javaSyntax.ts';

/** The first release of Spring Boot with each version of Lettuce, newest first (`spring-boot-dependencies`). */
const LETTUCE_SINCE = [
  ['4.2', '7.6'],
  ['4.1', '7.5'],
  ['4.0', '6.8'],
  ['3.5', '6.6'],
  ['3.4', '6.4'],
  ['3.2', '6.3'],
  ['3.0', '6.2'],
  ['2.5', '6.1'],
  ['2.4', '6.0'],
  ['2.3', '5.3'],
] as const;

const CURRENT_RELEASE = '4.1';

/** Spring Boot 3.5.0 had Lettuce 6.5, which fails over as the 6.6 of all later 3.5 releases does. */
function lettuceOf(release: string): string {
  return LETTUCE_SINCE.find(([since]) => compareVersions(release, since) >= 0)?.[1] ?? '5';
}

/** The version of Lettuce stands for the release of Spring Boot that brings it. */
const isAtLeast = (lettuceVersion: string, release: string) =>
  compareVersions(lettuceVersion, lettuceOf(release)) >= 0;

const bean = (name: string, calls: string) =>
  `@Bean LettuceClientConfigurationBuilderCustomizer ${name}() { return builder -> builder.${calls}; }`;

const READ_FROM_BEAN = bean('readFrom', 'readFrom(ReadFrom.UPSTREAM)');

/** No property sets keep-alive. The bean changes a copy of the options that Spring Boot has built. */
function keepAliveBean(keepAlive: unknown): string {
  const socket = `options.getSocketOptions().mutate().${socketOptionCalls({ keepAlive })[0]}.build()`;
  return bean(
    'keepAlive',
    `build().getClientOptions().ifPresent(options -> builder.clientOptions(options.mutate().socketOptions(${socket}).build()))`,
  );
}

function format(options: LibraryOptionValues, version: string): string[] {
  const { connectTimeout, keepAlive } = socketOptionsOf(options);
  const prefix = isAtLeast(version, '3.0') ? 'spring.data.redis' : 'spring.redis';
  const property = (name: string, value: unknown) =>
    value === undefined ? [] : [`${prefix}.${name}=${value}`];
  const readFrom = isAtLeast(version, '3.5') ? property('lettuce.read-from', 'upstream') : [READ_FROM_BEAN];
  return [
    ...(options.connect === 'MasterReplica' ? readFrom : []),
    ...property('timeout', options.timeout),
    ...property('connect-timeout', connectTimeout),
    ...(keepAlive === undefined ? [] : [keepAliveBean(keepAlive)]),
  ];
}

export const springBoot: Framework = {
  title: 'Spring Boot',
  packages: ['data-redis', 'data-redis-reactive', 'session-data-redis'].map(
    (name) => `org.springframework.boot:spring-boot-starter-${name}`,
  ),
  displacedBy: ['org.redisson:redisson-spring-boot-starter'],
  libraryVersion: (release) => lettuceOf(release ?? CURRENT_RELEASE),
  format,
  language: 'properties',
  snippet: (options, version) => format(options, version).join('\n'),
  caution: `\`read-from\` exists from Spring Boot 3.5 on. Before that, add \`${READ_FROM_BEAN}\`.
In Spring Boot 2.4 to 2.7 the other properties begin with \`spring.redis\`. All of them are ignored if you define your own \`RedisConnectionFactory\`.`,
  keywords: ['readFrom', 'read-from'],
};
