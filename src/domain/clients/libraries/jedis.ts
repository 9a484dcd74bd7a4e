/** Jedis: how it is detected, and the advice for it. */
import type { LibraryProfile } from '../libraryProfile.ts';
import { javaBuilderCalls, methodChain } from './javaSyntax.ts';

export const jedis: LibraryProfile = {
  ecosystem: 'maven',
  packages: ['redis.clients:jedis'],
  advice: () => ({
    candidates: [],
    byCommand: { BLPOP: [{ clientConfig: { blockingSocketTimeoutMillis: 10_000 } }] },
    isSticky: false,
    evidence: 'read from source',
  }),
  format: ({ clientConfig }) => javaBuilderCalls(clientConfig),
  language: 'java',
  snippet: ({
    clientConfig,
  }) => `var config = DefaultJedisClientConfig.builder()${methodChain([...javaBuilderCalls(clientConfig), 'build()'])};
var client = RedisSentinelClient.builder().masterName("mymaster").sentinels(sentinels).clientConfig(config).build();`,
  costs: {},
};
