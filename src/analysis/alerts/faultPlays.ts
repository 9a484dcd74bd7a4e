/** Faults on a deployment as runs that Prometheus watches. */
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { type Fault, HEALTHY, withFault } from './faults.ts';
import type { Installation } from './installation.ts';
import { monitored } from './monitoring.ts';
import type { Played } from './playing.ts';

/** `forSec`: how long nobody mends them. */
export function faultPlays(
  prepared: PreparedRun,
  faults: readonly Fault[],
  installation: Installation,
  forSec: number,
): Played[] {
  return faults.map((fault) => ({
    prepared: monitored(withFault(prepared, fault, forSec), installation, 0),
    application: fault.group,
    isHealthy: fault === HEALTHY,
  }));
}
