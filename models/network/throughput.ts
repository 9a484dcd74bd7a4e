/** What one TCP connection can carry (R-FLOW-1, R-FLOW-2). */
import { DEFAULT_MACHINE } from '../machine.ts';

export interface Conditions {
  readonly latencyUs: number;
  readonly jitterUs: number;
  readonly lossPerMillion: number;
  readonly bandwidthBytesPerSecond?: number;
}

/** Linux's largest send buffer by default (`tcp_wmem`). Both sockets together held 4 to 6 MB on loopback. */
export const SOCKET_BUFFER_BYTES = 4_194_304;
const SEGMENT_BYTES = 1448;

export function bandwidthOf(link: { readonly bandwidthBytesPerSecond?: number }): number {
  return link.bandwidthBytesPerSecond ?? DEFAULT_MACHINE.linkBytesPerSecond;
}

/** At most one window passes in a round trip. Loss shrinks the window, by the formula of Mathis et al. (1997). */
export function tcpBytesPerSecond(link: Conditions): number {
  const roundTripUs = 2 * link.latencyUs + link.jitterUs;
  const windowBytes = Math.min(
    SOCKET_BUFFER_BYTES,
    SEGMENT_BYTES * Math.sqrt(1_500_000 / link.lossPerMillion),
  );
  return Math.min(bandwidthOf(link), Math.ceil((windowBytes * 1_000_000) / roundTripUs));
}
