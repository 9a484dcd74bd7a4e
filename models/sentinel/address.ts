/** Addresses with their host names (S-HOST-*). */
import type { Host } from '../process.ts';
import type { Address, SentinelState } from './state.ts';

const MAX_PORT = 65_535;

export function isValidPort(port: number): boolean {
  return port >= 0 && port <= MAX_PORT;
}

const OCTET = '(?:25[0-5]|2[0-4]\\d|1\\d\\d|0?\\d?\\d)';
const IPV4 = new RegExp(`^${OCTET}(?:\\.${OCTET}){3}$`);

const NINE = '9'.charCodeAt(0);

function isIpv4(text: string): boolean {
  return text.charCodeAt(0) <= NINE && IPV4.test(text);
}

/** True for IPv4 and IPv6 text, which needs no resolver. */
export function isNumericAddress(text: string): boolean {
  return text.includes(':') || isIpv4(text);
}

/**
 * Resolves a host to its IP address, or null. Hostnames resolve only with `resolve-hostnames yes` (S-HOST-1).
 */
export function resolveHost(state: SentinelState, host: Host, text: string): string | null {
  if (isNumericAddress(text)) return text;
  if (!state.resolveHostnames || text === '') return null;
  const askedUs = host.nowUs;
  const ip = host.resolve(text);
  // A tick that came due meanwhile runs as soon as the process is free.
  if (host.nowUs > askedUs) state.dueTouched = true;
  return ip;
}

/**
 * A new address, or null when the port is invalid or the name does not resolve. With `resolve-hostnames yes` an
 * unresolvable name can be accepted with an empty ip (S-HOST-2).
 */
export function createAddress(
  state: SentinelState,
  host: Host,
  hostname: string,
  port: number,
  acceptUnresolved: boolean,
): Address | null {
  if (!isValidPort(port)) return null;
  const ip = resolveHost(state, host, hostname);
  if (ip !== null) return { hostname, ip, port };
  if (!state.exited) host.announce('resolve-failed', hostname);
  return state.resolveHostnames && acceptUnresolved ? { hostname, ip: '', port } : null;
}

function equalIgnoringCase(a: string, b: string): boolean {
  return a === b || a.toLowerCase() === b.toLowerCase();
}

/** True if the ports are equal, and either the IP addresses or the hostnames (S-HOST-4). */
export function sameAddress(a: Address, b: Address): boolean {
  return a.port === b.port && (a.ip === b.ip || equalIgnoringCase(a.hostname, b.hostname));
}

/** True if a hostname or IP address, such as `master_host` of INFO, refers to this address (S-HOST-6). */
export function refersToAddress(state: SentinelState, host: Host, text: string, address: Address): boolean {
  if (text === address.ip && text !== '') return true;
  const ip = resolveHost(state, host, text);
  if (ip !== null) return ip === address.ip;
  return equalIgnoringCase(state.resolveHostnames ? address.hostname : address.ip, text);
}

/** The hostname with `announce-hostnames yes`, and otherwise the IP address (S-HOST-7). */
export function announced(state: SentinelState, address: Address): string {
  return state.announceHostnames ? address.hostname : address.ip;
}

/** Name of a replica: its announced address, IPv6 in brackets. */
export function hostAndPort(state: SentinelState, address: Address): string {
  const text = announced(state, address);
  return text.includes(':') ? `[${text}]:${address.port}` : `${text}:${address.port}`;
}
