/** Since when the network has carried packets between two nodes, as the engine knows it. */
import { type Network, pathOf } from '../../models/network/conditions.ts';
import { oncePerRun } from '../definition/defineProperty.ts';
import type { CheckContext } from '../definition/property.ts';
import { NEVER, type ProcessRecord } from './processRecord.ts';

/** The longest wait between TCP retransmissions. The wait doubles until it reaches this. */
const MAX_RETRANSMISSION_MS = 120_000;
/** The time that a healed path needs for address resolution (ARP) and the first retransmissions. */
const RECONNECTION_MS = 4000;

interface PathRecord {
  /** Latency plus jitter. Infinite while packets are dropped. */
  delayUs: number;
  changedMs: number;
  clearSinceMs: number;
}

export class NetworkRecord {
  readonly #network: Network;
  readonly #paths: readonly PathRecord[];

  constructor({ cluster: { world }, zeroUs }: CheckContext) {
    this.#network = world.network;
    const delayUsOf = (index: number): number => {
      const { clear, latencyUs, jitterUs } = this.#network.paths[index]!;
      return clear ? latencyUs + jitterUs : Infinity;
    };
    this.#paths = world.network.paths.map(({ clear }, index) => ({
      delayUs: delayUsOf(index),
      changedMs: NEVER,
      clearSinceMs: clear ? NEVER : Infinity,
    }));
    world.rewindable(this.#paths);
    world.bus.on('acted', () => {
      const nowMs = (world.nowUs - zeroUs) / 1000;
      this.#paths.forEach((path, index) => {
        const delayUs = delayUsOf(index);
        if (delayUs === path.delayUs) return;
        // Keep the earlier `changedMs` while segments from that fault may still wait for their
        // retransmission.
        if (path.clearSinceMs <= nowMs) path.changedMs = nowMs;
        const backOffMs = Math.min(nowMs - path.changedMs, MAX_RETRANSMISSION_MS);
        path.clearSinceMs = delayUs === Infinity ? Infinity : nowMs + backOffMs + RECONNECTION_MS;
        path.delayUs = delayUs;
      });
    });
  }

  /** Since when both processes have been responsive, and nothing between them was lost or delayed. May be in the future. */
  undisturbedSinceMs(one: ProcessRecord, other: ProcessRecord): number {
    const pathMs = this.clearSinceMs(one.machine, other.machine);
    return Math.max(one.responsiveSinceMs, other.responsiveSinceMs, pathMs);
  }

  clearSinceMs(machine: number, other: number): number {
    const { machines } = this.#network;
    return Math.max(
      this.#paths[machine * machines + other]!.clearSinceMs,
      this.#paths[other * machines + machine]!.clearSinceMs,
    );
  }

  /** The longest round trip between two machines, with the largest jitter. */
  roundTripMs(machine: number, other: number): number {
    const there = pathOf(this.#network, machine, other);
    const back = pathOf(this.#network, other, machine);
    return (there.latencyUs + there.jitterUs + back.latencyUs + back.jitterUs) / 1000;
  }
}

/** The run's network record. Call it before the run advances, so that it sees every action. */
export const networkOf = oncePerRun((context) => new NetworkRecord(context));
