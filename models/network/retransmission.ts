/** TCP's timers as Linux has them (R-NET-2, R-NET-3). Times in microseconds. */
import { TICK_US } from './kernelTimer.ts';

const RTO_MIN_US = 200_000;
const RTO_MAX_US = 120_000_000;
const SYN_RTO_US = 1_000_000;
/** The number of SYN retransmissions at 1 s intervals before the back-off starts (tcp_syn_linear_timeouts). */
const LINEAR_SYN_TIMEOUTS = 4;

/** After this many unanswered retransmissions the kernel gives a connection up (tcp_retries2). */
export const MAX_RETRANSMISSIONS = 15;
/** After this many unanswered SYN retransmissions a connect fails with "timed out" (tcp_syn_retries, which come on top). */
export const MAX_SYN_RETRANSMISSIONS = LINEAR_SYN_TIMEOUTS + 6;

/** The longest delay of an ACK. */
export const DELAYED_ACK_MAX_US = 40_000;
/** Data after an idle time of one retransmission timeout is acknowledged at once. */
export const QUICK_ACK_AFTER_US = RTO_MIN_US;
/** The time that a real server needs to wake up and reply. `ss -ti` showed 0.08 to 0.17 ms. */
const ANSWERING_US = 120;

/**
 * The first retransmission timeout: 200 ms plus the usual ACK delay, in whole ticks. An ACK is piggybacked on
 * the peer's next data if that follows within 40 ms, and is otherwise sent at once.
 */
export function firstTimeoutUs(roundTripUs: number, pauseUs: number): number {
  const delayedUs = pauseUs > DELAYED_ACK_MAX_US ? 0 : Math.max(0, pauseUs - ANSWERING_US);
  return Math.ceil((RTO_MIN_US + roundTripUs + delayedUs) / TICK_US) * TICK_US;
}

/** Time from retransmission `n` (0: the first transmission) to the next: doubling. */
export function retransmissionDelayUs(firstUs: number, n: number): number {
  return Math.min(firstUs * 2 ** n, RTO_MAX_US);
}

/** Time from SYN `n` (0: the first) to the next: SYNs are repeated after 1, 2, 3, 4, 5, 7, 11, 19, 35 and 67 s. */
export function synDelayUs(n: number): number {
  return SYN_RTO_US * 2 ** Math.max(0, n - LINEAR_SYN_TIMEOUTS);
}
