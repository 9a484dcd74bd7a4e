/** Where and how `snapshot` connects: the URL, the logins and the address mapping. */

import type { HostPort } from '../../../models/network/address.ts';
import { formatEndpoint, parseEndpoint } from '../../domain/liveState/liveState.ts';
import { percentDecoded } from '../../util/text/percentDecoded.ts';

const SENTINEL_PORT = 26_379;

export interface SnapshotLogin {
  /** Empty for the default user. */
  readonly user: string;
  readonly password: string;
}

export interface ClusterUrl extends HostPort {
  readonly isTls: boolean;
  readonly login: SnapshotLogin;
}

/** The contents of PEM files, and the name to expect in the certificates. */
export interface TlsOptions {
  readonly ca?: string;
  readonly cert?: string;
  readonly key?: string;
  readonly servername?: string;
}

export interface SnapshotConnectionOptions {
  readonly start: HostPort;
  readonly logins: Readonly<Record<'sentinel' | 'server', SnapshotLogin>>;
  /** Null for plain TCP. */
  readonly tls: TlsOptions | null;
  /** Maps an address or a host that the cluster names to the one to connect to. */
  readonly addressMap: ReadonlyMap<string, string>;
  /** The time that one node has to connect and give all its replies. */
  readonly timeoutMs: number;
}

/** Another scheme, or none, makes an invalid URL. As the name of a missing file, it would be printed with its login. */
export const isClusterUrl = (text: string) =>
  /^[a-z][\w+.-]+:\/\/|^[\w.-]*:[^\\/].*@[\w.-]+(?::\d+)?$/i.test(text);

/** Null if it is not `redis[s]://[[user]:password@]host[:port][/db]`. */
export function parseClusterUrl(text: string): ClusterUrl | null {
  // The URL class rejects a password with a plain / or #, and its error would quote it.
  const [, tls, userInfo = '', address = ''] =
    /^(?:redis|valkey)(s?):\/\/(?:(.*)@)?([^@]*?)(?:\/\d*)?$/is.exec(text) ?? [];
  // As for redis-cli, a single word before @ is the password.
  const colon = userInfo.indexOf(':');
  const login = {
    user: percentDecoded(userInfo.slice(0, Math.max(colon, 0))),
    password: percentDecoded(userInfo.slice(colon + 1)),
  };
  const endpoint = /^(?:[\w.-]+|\[[\da-f:.]+\])(?::\d+)?$/i.test(address)
    ? parseEndpoint(/:\d+$/.test(address) ? address : `${address}:${SENTINEL_PORT}`)
    : null;
  return endpoint === null || endpoint.port === 0 ? null : { ...endpoint, isTls: tls !== '', login };
}

/** The URL is that of a Sentinel, so its login comes first for Sentinels, and second for servers. */
export function loginsFrom(
  { login }: ClusterUrl,
  environment: Readonly<Record<string, string | undefined>>,
): SnapshotConnectionOptions['logins'] {
  const ownLogin = (prefix: string) => ({
    user: environment[`${prefix}_USER`] ?? '',
    password: environment[`${prefix}_PASSWORD`] ?? '',
  });
  const [sentinel, server] = [ownLogin('SENTINELSIM_SENTINEL'), ownLogin('SENTINELSIM_REDIS')];
  const shared = environment.REDISCLI_AUTH || environment.VALKEYCLI_AUTH || '';
  return {
    sentinel: { user: login.user || sentinel.user, password: login.password || sentinel.password || shared },
    server: { user: server.user || login.user, password: server.password || login.password || shared },
  };
}

/** Null if `addressMap` has neither the address nor its host. */
export function mappedEndpoint(
  endpoint: HostPort,
  { addressMap }: SnapshotConnectionOptions,
): HostPort | null {
  const target = addressMap.get(formatEndpoint(endpoint)) ?? addressMap.get(endpoint.host);
  return target === undefined ? null : (parseEndpoint(target) ?? { host: target, port: endpoint.port });
}
