/** Turns faults on a deployment into runs that Prometheus monitors. */
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { AlertRun } from './alertWorker.ts';
import { type AlertFault, HEALTHY_BASELINE, withFault } from './faults.ts';
import { withExporters } from './monitoredRun.ts';
import type { PrometheusSetup } from './prometheusSetup.ts';

/** Returns one run per fault. `forSec` is how long each fault stays unrepaired. */
export function buildFaultRuns(
  prepared: PreparedRun,
  faults: readonly AlertFault[],
  setup: PrometheusSetup,
  forSec: number,
): AlertRun[] {
  return faults.map((fault) => ({
    prepared: withExporters(withFault(prepared, fault, forSec), setup, 0),
    application: fault.group,
    isHealthy: fault === HEALTHY_BASELINE,
  }));
}
