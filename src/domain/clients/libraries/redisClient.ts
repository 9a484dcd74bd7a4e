/** Ruby's redis-client, alone and in Sidekiq: how it is detected, and the advice for it. */
import type { Framework, LibraryAdvice, LibraryOptionValues, LibraryProfile } from '../libraryProfile.ts';
import { HOSTS, multilineItems } from './snippetParts.ts';

function rubyValue(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(rubyValue).join(', ')}]`;
  return value === null ? 'nil' : JSON.stringify(value);
}

function rubyKeywords(options: LibraryOptionValues): string[] {
  return Object.entries(options).map(([name, value]) => `${name}: ${rubyValue(value)}`);
}

function sentinelKeywords(options: LibraryOptionValues): string {
  const sentinels = `sentinels: %w[${HOSTS.join(' ')}].map { |host| { host: host, port: 26379 } }`;
  return multilineItems(['name: "mymaster"', sentinels, ...rubyKeywords(options)], '  ');
}

const sidekiq: Framework = {
  title: 'Sidekiq',
  packages: ['sidekiq'],
  since: { library: '7', defaults: '7.3' },
  defaults: { timeout: 3, reconnect_attempts: 1 },
  advice: (): LibraryAdvice => ({
    candidates: [{ timeout: 1 }, { network_timeout: 1 }],
    isSticky: false,
    evidence: 'recorded',
  }),
  format: rubyKeywords,
  language: 'ruby',
  snippet: (options) => `redis = {${sentinelKeywords(options)}
}
Sidekiq.configure_server { |config| config.redis = redis }
Sidekiq.configure_client { |config| config.redis = redis }`,
};

export const redisClient: LibraryProfile = {
  ecosystem: 'rubygems',
  packages: ['redis-client'],
  advice: () => ({ candidates: [], isSticky: false, evidence: 'recorded' }),
  format: rubyKeywords,
  language: 'ruby',
  caution: `\`reconnect_attempts\` also applies to each Sentinel, so a Sentinel that is down costs all its timeouts and pauses. A command that timed out
is sent again, and may run twice.`,
  snippet: (options) => `redis = RedisClient.sentinel(${sentinelKeywords(options)}
).new_pool`,
  costs: {
    timeout:
      'With a short `timeout`, a Sidekiq process that is busy computing can time out on a healthy server.',
  },
  frameworks: { sidekiq },
};
