import { unixUs } from '../../../../../models/calendar.ts';
import type { DockerHost } from '../dockerHost.ts';

/** Converts a simulation time to the host's wall-clock time, in ms since the Unix epoch. */
export function hostClockMs({ runtime: { simulation } }: DockerHost, atMs: number): number {
  const { machines } = simulation.cluster.world.state;
  return unixUs(simulation.zeroUs + atMs * 1000 + machines[0]!.clockOffsetUs) / 1000;
}
