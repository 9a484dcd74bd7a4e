import { RESYNC_LOOP_LENGTH } from '../../domain/metrics/resyncs.ts';
import { isHealthy } from '../../simulation/run/clusterHealth.ts';
import type { Simulation } from '../../simulation/run/simulation.ts';
import { timelineEndUs } from './periodicChecks.ts';

/** True once a replica starts yet another full resync under a load, although all faults have ended. More time would repeat that. */
export function isResyncLooping(simulation: Simulation): boolean {
  const { recorder, zeroUs, cluster } = simulation;
  const last = recorder.resyncEvents.at(-1);
  if (!cluster.scenario.workload?.loadBytesPerSecond || last?.event !== 'full-resync-needed') return false;
  const fromUs = zeroUs + timelineEndUs(simulation);
  const replica = `${last.message.split(' ')[0]} `;
  const overruns = recorder.resyncEvents.filter(
    ({ atUs, message }) => atUs >= fromUs && message.startsWith(replica) && message.endsWith('-limit'),
  );
  return overruns.length >= RESYNC_LOOP_LENGTH && !isHealthy(cluster);
}
