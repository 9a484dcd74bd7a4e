/**
 * Parses the URL of the Redis queue that distributes a study's runs to workers: `redis://host`, or
 * `sentinel://host1,host2/mymaster` for a Redis behind Sentinels.
 */

import type { HostPort } from '../../../../models/network/address.ts';
import { percentDecoded } from '../../../util/text/percentDecoded.ts';

/** Connection options for ioredis. */
interface RedisOptions {
  readonly host?: string;
  readonly port?: number;
  readonly sentinels?: HostPort[];
  readonly name?: string;
  readonly failoverDetector?: boolean;
  readonly tls?: object;
  readonly username?: string;
  readonly password?: string;
  readonly db: number;
  readonly maxRetriesPerRequest: null;
}

export interface QueueAddress {
  /** The URL without credentials, for display. */
  readonly text: string;
  readonly connection: RedisOptions;
}

const URL_PATTERN =
  /^(redis|rediss|sentinel):\/\/(?:([^:@/]*):([^@/]+)@)?([^@/]+)(?:\/([^/@?#]+))?(?:\/(\d+))?$/;
const HOST_PATTERN = /^(\[[\w:.%]+\]|[\w-]+(?:\.[\w-]+)*\.?)(?::(0*[1-9]\d*))?$/;

/** The URL parser knows the ranges of ports and IP addresses, but no zone of IPv6. */
const isInRange = (host: string): boolean => URL.canParse(`http://${host.replace(/%.*\]/, ']')}`);

function parseHosts(text: string, defaultPort: number): HostPort[] | null {
  const hosts = text.split(',').map((each) => HOST_PATTERN.exec(each));
  if (hosts.some((host) => host === null || !isInRange(host[0]))) return null;
  return hosts.map((host) => ({
    host: host![1]!.replace(/^\[|\]$/g, ''),
    port: Number(host![2] ?? defaultPort),
  }));
}

/** Returns null if the text is not a valid queue URL. */
export function parseQueueAddress(text: string): QueueAddress | null {
  const [, scheme, user = '', password, hostText = '', path, last] = URL_PATTERN.exec(text) ?? [];
  const isSentinel = scheme === 'sentinel';
  const hosts = parseHosts(hostText, isSentinel ? 26379 : 6379);
  const database = isSentinel ? last : path;
  if (hosts === null || !/^\d{0,9}$/.test(database ?? '')) return null;
  if (isSentinel ? path === undefined : hosts.length > 1 || last !== undefined) return null;
  return {
    text: text.replace(/\/\/[^/]*@/, '//'),
    connection: {
      ...(isSentinel ? { sentinels: hosts, name: path!, failoverDetector: true } : hosts[0]),
      ...(scheme === 'rediss' ? { tls: {} } : {}),
      ...(user === '' ? {} : { username: percentDecoded(user) }),
      ...(password === undefined ? {} : { password: percentDecoded(password) }),
      db: Number(database ?? 0),
      // Retry without limit, so that commands survive a failover.
      maxRetriesPerRequest: null,
    },
  };
}
