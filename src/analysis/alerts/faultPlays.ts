/** Turns faults on a deployment into runs that Prometheus monitors. */
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { type Fault, HEALTHY, withFault } from './faults.ts';
import type { Installation } from './installation.ts';
import { monitored } from './monitoring.ts';
import type { Played } from './playing.ts';

/** Returns one run per fault. `forSec` is how long each fault stays unrepaired. */
export function faultPlays(
  prepared: PreparedRun,
  faults: readonly Fault[],
  setup: Installation,
  forSec: number,
): Played[] {
  return faults.map((fault) => ({
    prepared: monitored(withFault(prepared, fault, forSec), setup, 0),
    application: fault.group,
    isHealthy: fault === HEALTHY,
  }));
}
