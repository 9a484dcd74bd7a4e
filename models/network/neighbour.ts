/**
 * Address resolution towards a machine that has left the network (`isolate`), as Linux does it.
 *
 * While a neighbour does not answer, probes go out every 1.024 s; three unanswered ones fail whatever waits
 * ("no route to host"), and the next packet starts the next cycle. A failed cycle also keeps TCP's retransmission
 * timer short, so after the machine is back the first probe frees everything at once, unlike after a mere
 * loss of packets. A machine that is isolated alone loses its own neighbour entries with its carrier; the others, and those
 * isolated together, keep theirs until they expire. Seen in the recordings as `rejoin` repairs within about a second, `heal` with TCP's back-off.
 */
import { within } from '../random.ts';
import { kernelTimerUs } from './kernelTimer.ts';

/** The timeout of an ARP probe (retrans_time_ms). */
const PROBE_WAIT_US = 1_000_000;
/** The interval between probes, after rounding by the kernel's timers. */
export const PROBE_INTERVAL_US = 1_024_000;
const PROBES_PER_CYCLE = 3;
export const CYCLE_US = PROBES_PER_CYCLE * PROBE_INTERVAL_US;

/** An entry is reachable for this long. The next packet after that starts its revalidation. */
const CONFIRMED_US = { min: 15_000_000, max: 45_000_000 };

/** A stale entry is used for 5 s more, probed for 3 s, and then removed. */
const DOUBTED_US = 8_000_000;
export const MAX_ENTRY_AGE_US = CONFIRMED_US.max + DOUBTED_US;

/** One machine's ARP entry for another while they are isolated from each other. */
export interface Neighbour {
  /** The old entry counts as reachable until then. */
  readonly confirmedUntilUs: number;
  /** Until then packets use the old hardware address and are lost. Negative before revalidation starts. */
  expiresAtUs: number;
  /** One interval before the second probe of the running chain of resolution cycles; negative: none has begun. */
  cycleOriginUs: number;
  /** A TCP connection keeps retransmitting, so resolution cycles follow without a pause. */
  sustained: boolean;
}

/** The entry for a machine that has left. With `hasLostCarrier`, its own link went down, which flushes all entries. */
export function createNeighbour(nowUs: number, hasLostCarrier: boolean, luck: number): Neighbour {
  return {
    confirmedUntilUs: hasLostCarrier ? nowUs : nowUs + within(luck, CONFIRMED_US),
    expiresAtUs: hasLostCarrier ? nowUs : -1,
    cycleOriginUs: -1,
    sustained: false,
  };
}

/** Notes that a packet is to be sent; starts a cycle where none runs. Returns false while the old entry is used. */
export function startCycle(neighbour: Neighbour, nowUs: number): boolean {
  if (nowUs < neighbour.confirmedUntilUs) return false;
  if (neighbour.expiresAtUs < 0) neighbour.expiresAtUs = nowUs + DOUBTED_US;
  if (nowUs < neighbour.expiresAtUs) return false;
  if (!isCycling(neighbour, nowUs))
    neighbour.cycleOriginUs = kernelTimerUs(nowUs, PROBE_WAIT_US) - PROBE_INTERVAL_US;
  return true;
}

/** True while probes go out. */
export function isCycling(neighbour: Neighbour, nowUs: number): boolean {
  return neighbour.cycleOriginUs >= 0 && (neighbour.sustained || nowUs < neighbour.cycleOriginUs + CYCLE_US);
}

/** When the running cycle fails. */
export function cycleEndUs(neighbour: Neighbour, nowUs: number): number {
  const cycles = Math.max(1, Math.floor((nowUs - neighbour.cycleOriginUs) / CYCLE_US) + 1);
  return neighbour.cycleOriginUs + cycles * CYCLE_US;
}

/** When the next probe goes out, at or after `nowUs`; the first one left with the packet that asked for it. */
export function nextProbeUs(neighbour: Neighbour, nowUs: number): number {
  const probes = Math.max(1, Math.ceil((nowUs - neighbour.cycleOriginUs) / PROBE_INTERVAL_US));
  return neighbour.cycleOriginUs + probes * PROBE_INTERVAL_US;
}
