/** Classifies addresses without a lookup. */

/** The loopback address. */
export const LOOPBACK = '127.0.0.1';

const NINE = '9'.charCodeAt(0);
const NUMERIC_ADDRESS = /^\d{1,3}(\.\d{1,3}){3}$|^[0-9a-f:]*:[0-9a-f:.]*$/i;

export function isNumeric(host: string): boolean {
  return (host.charCodeAt(0) <= NINE || host.includes(':')) && NUMERIC_ADDRESS.test(host);
}

export function isLoopback(host: string): boolean {
  if (host.startsWith('127.') || host === '::1') return true;
  // Fast path: this runs for every connection, and most addresses are numeric.
  return host.charCodeAt(0) > NINE && host.toLowerCase() === 'localhost';
}

/** True if connecting to the address reaches the same machine, as 0.0.0.0 does. */
export function leadsBack(host: string): boolean {
  return host === '0.0.0.0' || isLoopback(host);
}

/** A host and port, as written in a configuration or announced by a node. */
export interface HostPort {
  readonly host: string;
  readonly port: number;
}
