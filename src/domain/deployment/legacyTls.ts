/**
 * Releases up to 0.3.0 stored the TLS lines of servers, but not those of Sentinels or HAProxy. These functions restore
 * them from `tls`, the settings of a server that accepts only TLS.
 */
import type { TlsSettings } from '../../../models/tls.ts';
import type { Deployment, SentinelNode } from './deployment.ts';

export function sentinelWithTls(node: SentinelNode, tls: TlsSettings | undefined): SentinelNode {
  if (tls === undefined) return node;
  return { ...node, config: { tls: { ...tls, port: node.config.port }, ...node.config } };
}

export function proxiesWithTls(
  { proxies }: Pick<Deployment, 'proxies'>,
  tls: TlsSettings | undefined,
): Pick<Deployment, 'proxies'> {
  if (proxies === undefined) return {};
  if (tls === undefined) return { proxies };
  const transports = { transport: 'tls', checkTransport: 'tls' } as const;
  return {
    proxies: proxies.map((proxy) => {
      const backends = proxy.config.backends.map((backend) => ({
        ...backend,
        servers: backend.servers.map((server) => ({ ...transports, ...server })),
      }));
      return { ...proxy, config: { ...proxy.config, backends } };
    }),
  };
}
