/** Where a queue is: `redis://host`, or `sentinel://host1,host2/mymaster` for one that its Sentinels watch. */
interface Host {
  readonly host: string;
  readonly port: number;
}

/** Options of ioredis. */
interface Connection {
  readonly host?: string;
  readonly port?: number;
  readonly sentinels?: Host[];
  readonly name?: string;
  readonly failoverDetector?: boolean;
  readonly tls?: object;
  readonly username?: string;
  readonly password?: string;
  readonly db: number;
  readonly maxRetriesPerRequest: null;
}

export interface QueueAddress {
  /** Without a password. */
  readonly text: string;
  readonly connection: Connection;
}

const ADDRESS = /^(redis|rediss|sentinel):\/\/(?:([^:@/]*):([^@/]+)@)?([^@/]+)(?:\/([^/]+))?(?:\/(\d+))?$/;
const HOST = /^(\[[^\]]+\]|[^:]+)(?::(\d+))?$/;

function readHosts(text: string, port: number): Host[] | null {
  const hosts = text.split(',').map((each) => HOST.exec(each));
  if (hosts.some((host) => host === null)) return null;
  return hosts.map((host) => ({
    host: host![1]!.replace(/^\[|\]$/g, ''),
    port: Number(host![2] ?? port),
  }));
}

/** Null: it is no address. */
export function readAddress(text: string): QueueAddress | null {
  const [, scheme, user = '', password, hostText = '', path, last] = ADDRESS.exec(text) ?? [];
  const isWatched = scheme === 'sentinel';
  const hosts = readHosts(hostText, isWatched ? 26379 : 6379);
  const database = isWatched ? last : path;
  if (hosts === null || !/^\d*$/.test(database ?? '')) return null;
  if (isWatched ? path === undefined : hosts.length > 1 || last !== undefined) return null;
  return {
    text: text.replace(/\/\/[^/]*@/, '//'),
    connection: {
      ...(isWatched ? { sentinels: hosts, name: path!, failoverDetector: true } : hosts[0]),
      ...(scheme === 'rediss' ? { tls: {} } : {}),
      ...(user === '' ? {} : { username: decodeURIComponent(user) }),
      ...(password === undefined ? {} : { password: decodeURIComponent(password) }),
      db: Number(database ?? 0),
      // Whoever asks waits until a failover is over.
      maxRetriesPerRequest: null,
    },
  };
}
