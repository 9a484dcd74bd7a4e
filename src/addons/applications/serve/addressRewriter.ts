/**
 * Translates between the addresses of the simulated network and the loopback ports that real clients use. Only replies
 * that the servers compose are rewritten, never a stored value or an application's message.
 */
import {
  HELLO_CHANNEL,
  helloText,
  type Push,
  type Reply,
  type Request,
} from '../../../../models/commands.ts';
import { type HostPort, isNumeric, LOOPBACK } from '../../../../models/network/address.ts';
import { pairsOf } from '../../../../models/pairs.ts';
import { renderInfo } from '../../../../models/redis/index.ts';
import { bulk, integer } from '../../../../models/replies.ts';

/** The addresses as one node sees them. */
export interface AddressView {
  readonly isSentinel: boolean;
  /** The port that the node is served on. */
  readonly ownPort: number;
  /** A port that resets every connection. It replaces an address that leads to no node, which may be a real one. */
  readonly deadPort: number;
  /** The port of the node that a simulated address leads to. */
  servedPort(host: string, port: number): number | undefined;
  /** The port of the running server with this run id. */
  portOfRunId(runId: string): number | undefined;
  /** The simulated address of the node that is served on this port. */
  simulatedAddress(servedPort: number): HostPort | undefined;
}

/** A host and a port, with what stands between them in events, hello messages, INFO and CLIENT LIST. */
const ADDRESS = /(?<![\w.-])([\w.-]+)([ :,]|,port=|\r\nmaster_port:)(\d{1,5})(?![\w.])/g;
const OWN_PORT = /(?<=^tcp_port:)\d+/m;
/** The port of a client is not a port of the cluster. */
const CLIENT_ADDRESS = /\baddr=$/;
const PORT_FIELDS: Readonly<Record<string, string>> = { port: 'ip', 'master-port': 'master-host' };

/** `isAddress`: the context leaves no doubt. Otherwise a name counts only if it leads to a node. */
function portFor(view: AddressView, host: string, port: number, isAddress = false): number | undefined {
  if (!(port > 0)) return undefined;
  return view.servedPort(host, port) ?? (isAddress || isNumeric(host) ? view.deadPort : undefined);
}

function rewriteText(view: AddressView, text: string): string {
  return text.replace(ADDRESS, (match, host: string, between: string, port: string, at: number) => {
    if (CLIENT_ADDRESS.test(text.slice(Math.max(0, at - 6), at))) return match;
    const served = portFor(view, host, Number(port));
    return served === undefined ? match : `${LOOPBACK}${between}${served}`;
  });
}

function rewriteInfo(view: AddressView, text: string, ownPort: number): string {
  return rewriteText(view, text).replace(OWN_PORT, String(ownPort));
}

/** An entry of SENTINEL MASTERS, REPLICAS or SENTINELS, or the reply to CONFIG GET. */
function rewriteFields(view: AddressView, given: readonly (string | number)[]): string[] {
  const fields = new Map(pairsOf(given.map(String)));
  for (const name of ['name', 'replicaof', 'slaveof']) {
    if (fields.has(name)) fields.set(name, rewriteText(view, fields.get(name)!));
  }
  if (fields.has('port') && !fields.has('ip')) fields.set('port', String(view.ownPort));
  for (const [portField, hostField] of Object.entries(PORT_FIELDS)) {
    const host = fields.get(hostField);
    const served = host === undefined ? undefined : portFor(view, host, Number(fields.get(portField)), true);
    if (served !== undefined) fields.set(hostField, LOOPBACK).set(portField, String(served));
  }
  return [...fields].flat();
}

/** GET-MASTER-ADDR-BY-NAME and ROLE have a host and its port as neighbouring items. */
function rewriteItems(view: AddressView, given: readonly Reply[]): Reply[] {
  const items = given.map((item) => rewriteComposed(view, item));
  for (let at = 0; at + 1 < items.length; at++) {
    const [host, port] = [items[at]!, items[at + 1]!];
    if (host.kind !== 'bulk' || host.text === null) continue;
    const number = port.kind === 'integer' ? port.value : port.kind === 'bulk' ? Number(port.text) : 0;
    const served = portFor(view, host.text, number, items.length === 2);
    if (served === undefined) continue;
    items[at] = bulk(LOOPBACK);
    items[++at] = port.kind === 'integer' ? integer(served) : bulk(String(served));
  }
  return items;
}

function rewriteComposed(view: AddressView, reply: Reply): Reply {
  switch (reply.kind) {
    case 'verbatim':
    case 'bulk':
      return reply.addressesIn === 'text'
        ? { ...reply, text: rewriteInfo(view, reply.text!, view.ownPort) }
        : reply;
    case 'info': {
      // SENTINEL INFO-CACHE holds the INFO of other nodes.
      const port = view.portOfRunId(reply.info.run_id) ?? view.deadPort;
      return bulk(rewriteInfo(view, renderInfo(reply.info, reply.sections), port));
    }
    case 'map':
      return { ...reply, fields: rewriteFields(view, reply.fields) };
    case 'array':
    case 'nestedMap':
      if (reply.addressesIn === 'fields') {
        const fields = reply.items!.map((item) => (item.kind === 'bulk' ? item.text! : ''));
        return { ...reply, items: rewriteFields(view, fields).map(bulk) };
      }
      return reply.kind === 'array' && reply.items !== null
        ? { ...reply, items: rewriteItems(view, reply.items) }
        : reply;
    default:
      return reply;
  }
}

function rewriteServerReply(view: AddressView, reply: Reply): Reply {
  if ('addressesIn' in reply) return rewriteComposed(view, reply);
  // The reply to EXEC holds other replies.
  if (reply.kind !== 'array' || reply.items === null) return reply;
  return { ...reply, items: reply.items.map((item) => rewriteServerReply(view, item)) };
}

export function rewriteReply(view: AddressView, message: Reply | Push): Reply | Push {
  if (message.kind === 'subscribed' || message.kind === 'unsubscribed') return message;
  if (message.kind !== 'message')
    return (view.isSentinel ? rewriteComposed : rewriteServerReply)(view, message);
  if (!view.isSentinel && message.channel !== HELLO_CHANNEL) return message;
  const { payload } = message;
  return {
    ...message,
    payload: rewriteText(view, typeof payload === 'string' ? payload : helloText(payload)),
  };
}

function simulated(view: AddressView, address: HostPort): HostPort {
  const isServed = address.host === LOOPBACK || address.host === 'localhost';
  return (isServed ? view.simulatedAddress(address.port) : undefined) ?? address;
}

function restoreText(view: AddressView, text: string): string {
  return text.replace(ADDRESS, (match, host: string, between: string, port: string) => {
    const given = { host, port: Number(port) };
    const address = simulated(view, given);
    return address === given ? match : `${address.host}${between}${address.port}`;
  });
}

export function rewriteRequest(view: AddressView, request: Request): Request {
  switch (request.kind) {
    case 'REPLICAOF':
    case 'FAILOVER':
      return request.to === null ? request : { ...request, to: simulated(view, request.to) };
    case 'IS-MASTER-DOWN-BY-ADDR': {
      const { host, port } = simulated(view, { host: request.ip, port: request.port });
      return { ...request, ip: host, port };
    }
    case 'SENTINEL': {
      const [subcommand = '', , host = '', port = ''] = request.words;
      if (subcommand.toUpperCase() !== 'MONITOR' || !/^\d+$/.test(port)) return request;
      const address = simulated(view, { host, port: Number(port) });
      return { ...request, words: request.words.toSpliced(2, 2, address.host, String(address.port)) };
    }
    case 'PUBLISH':
      if (request.channel !== HELLO_CHANNEL || typeof request.payload !== 'string') return request;
      return { ...request, payload: restoreText(view, request.payload) };
    case 'UNKNOWN':
      if (!/^client$/i.test(request.words[0]!) || !/^kill$/i.test(request.words[1] ?? '')) return request;
      return { ...request, words: request.words.map((word) => restoreText(view, word)) };
    default:
      return request;
  }
}
