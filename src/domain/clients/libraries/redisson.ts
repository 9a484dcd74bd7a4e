/** Redisson: how it is detected, and the advice for it. */
import type { LibraryOptionValues, LibraryProfile } from '../libraryProfile.ts';
import { javaSetterCalls, methodChain } from './javaSyntax.ts';
import { CONNECT_COST, HOSTS } from './snippetParts.ts';

const STARTER = 'org.redisson:redisson-spring-boot-starter';

/** The starter passes on `timeout` and `connect-timeout`, unless it is given Redisson's own YAML. */
const springProperties = (options: LibraryOptionValues) =>
  Object.entries(options).map(
    ([name, ms]) =>
      `spring.data.redis.${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}=${ms}ms`,
  );

export const redisson: LibraryProfile = {
  ecosystem: 'maven',
  packages: ['org.redisson:redisson', STARTER],
  // Redisson keeps its connections to the Sentinels, so `connectTimeout` alone does not help.
  advice: (version) => ({
    candidates: [{ timeout: 1000 }, { timeout: 1000, connectTimeout: 1000 }],
    isSticky: false,
    evidence: version === '4.7' ? 'recorded' : 'read from source',
  }),
  format: javaSetterCalls,
  language: 'java',
  caution: "In Redisson's YAML, the same is `timeout: 1000` under `sentinelServersConfig:`.",
  snippet: (options) => `Config config = new Config();
config.useSentinelServers()${methodChain([
    'setMasterName("mymaster")',
    `addSentinelAddress(${HOSTS.map((host) => `"redis://${host}:26379"`).join(', ')})`,
    ...javaSetterCalls(options),
  ])};
RedissonClient redisson = Redisson.create(config);`,
  costs: {
    timeout: 'After `timeout` most commands are sent again, so one that was only slow runs twice.',
    connectTimeout: CONNECT_COST,
  },
  frameworks: {
    'redisson-spring-boot': {
      title: 'Spring Boot',
      packages: [],
      companions: [STARTER],
      format: (options) => {
        const yaml = Object.entries(options).map(([name, ms]) => `${name}: ${ms}`);
        return [`${springProperties(options).join(', ')} (in Redisson's YAML: ${yaml.join(', ')})`];
      },
      language: 'properties',
      snippet: (options) => springProperties(options).join('\n'),
      caution:
        'The starter ignores this property if `spring.redis.redisson.file` or `.config` is set; change that YAML instead. In Spring Boot 2 it begins with `spring.redis`.',
    },
  },
};
