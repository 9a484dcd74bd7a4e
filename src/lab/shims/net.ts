/** Browser shim for the part of node:net that the deployment loaders use. */
import ipaddr from 'ipaddr.js';

export function isIP(text: string): 0 | 4 | 6 {
  if (ipaddr.IPv4.isValidFourPartDecimal(text)) return 4;
  return ipaddr.IPv6.isValid(text) ? 6 : 0;
}
