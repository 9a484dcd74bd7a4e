/** StackExchange.Redis: how it is detected, and the advice for it. */
import type { LibraryOptionValues, LibraryProfile } from '../libraryProfile.ts';
import { HOSTS } from './snippetParts.ts';

/** Formats options as the entries of a connection string. */
function connectionStringEntries(options: LibraryOptionValues): string[] {
  return Object.entries(options).map(([name, value]) => `${name}=${value}`);
}

function connectionString(options: LibraryOptionValues): string {
  const sentinels = HOSTS.map((host) => `${host}:26379`);
  return [...sentinels, 'serviceName=mymaster', ...connectionStringEntries(options)].join(',');
}

export const stackExchangeRedis: LibraryProfile = {
  ecosystem: 'nuget',
  packages: ['StackExchange.Redis'],
  advice: () => ({
    candidates: [{ syncTimeout: 1000 }],
    isSticky: false,
    evidence: 'recorded',
  }),
  format: connectionStringEntries,
  language: 'csharp',
  caution: `StackExchange.Redis writes to any server that calls itself a master. If the old master returns, writes go to it and are lost until the
Sentinels demote it. A command on a connection that the library gives up can end in \`TaskCanceledException\` or \`IOException\`.`,
  snippet: (options) => `var redis = await ConnectionMultiplexer.ConnectAsync(
    "${connectionString(options)}");`,
  costs: {
    syncTimeout: '`syncTimeout` also limits asynchronous commands, unless `asyncTimeout` is set.',
  },
};
