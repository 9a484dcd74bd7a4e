/** Browser shim for the part of node:net that the deployment loaders use. */
import { isNumeric } from '../../../models/network/address.ts';

export function isIP(text: string): 0 | 4 | 6 {
  if (!isNumeric(text)) return 0;
  if (text.includes(':')) return 6;
  return text.split('.').every((part) => Number(part) <= 255) ? 4 : 0;
}
