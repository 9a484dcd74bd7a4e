/** TLS as a flag on listeners and connections. Nothing is encrypted, and every certificate is valid. */
import type { Transport } from './process.ts';

export interface TlsSettings {
  /** `tls-port`; 0 if there is none. */
  readonly port: number;
  /** `tls-replication`: the node's own connections to servers and Sentinels use TLS. */
  readonly replication: boolean;
  /** `tls-auth-clients yes`. */
  readonly requiresCertificate: boolean;
}

/** The configuration of a server or Sentinel, or a process. With `port 0`, `port` holds the TLS port. */
export interface Listener {
  readonly port: number;
  readonly tls?: TlsSettings | undefined;
  readonly unmodelled?: Readonly<Record<string, string>>;
}

/** Undefined if the node neither accepts TLS nor connects with it. */
export function tlsOf({ tls, unmodelled }: Listener): TlsSettings | undefined {
  if (unmodelled === undefined) return tls;
  const port = Number(unmodelled['tls-port'] ?? 0);
  const replication = unmodelled['tls-replication'] === 'yes';
  if (port === 0 && !replication) return undefined;
  return { port, replication, requiresCertificate: (unmodelled['tls-auth-clients'] ?? 'yes') === 'yes' };
}

export const isTlsPort = (node: Listener, port: number): boolean => port > 0 && tlsOf(node)?.port === port;

export const listensOn = (node: Listener, port: number): boolean =>
  node.port === port || isTlsPort(node, port);

export const portsOf = (node: Listener): number[] => [
  ...new Set([node.port, tlsOf(node)?.port || node.port]),
];

/** The value of the `port` directive. */
export const plainPortOf = (node: Listener): number => (isTlsPort(node, node.port) ? 0 : node.port);

/** What a node announces unless an announce-port is set. It is 0 on a TLS-only node without `tls-replication`. */
export function defaultAnnouncedPort(node: Listener): number {
  const tls = tlsOf(node);
  return tls?.replication && tls.port > 0 ? tls.port : plainPortOf(node);
}

/** The port that other nodes and applications are meant to use. */
export const servicePortOf = (node: Listener): number => defaultAnnouncedPort(node) || node.port;

export const outgoingTransportOf = (node: Listener): Transport =>
  tlsOf(node)?.replication ? 'tls' : 'plain';

export function clientTransport(usesTls: boolean, hasCertificate: boolean): Transport {
  if (!usesTls) return 'plain';
  return hasCertificate ? 'tls' : 'tls-without-certificate';
}

export type Handshake = 'accepted' | 'reset' | 'unanswered';

/** A plain port takes a TLS greeting for an incomplete command, and waits for the rest. */
export function handshakeWith(node: Listener, port: number, transport: Transport): Handshake {
  if (!isTlsPort(node, port)) return transport === 'plain' ? 'accepted' : 'unanswered';
  const isAccepted = transport === 'tls' || (transport !== 'plain' && !tlsOf(node)!.requiresCertificate);
  return isAccepted ? 'accepted' : 'reset';
}
