/**
 * Says at the start that a command will take minutes or more memory than it has. The estimate comes from the
 * input alone, so the same command on the same machine always prints the same.
 */
import { availableParallelism } from 'node:os';
import { countBy } from 'es-toolkit';
import { type DeploymentNode, maxMasterSetting } from '../domain/deployment/deployment.ts';
import type { Scenario } from '../domain/scenario/scenario.ts';
import { assertTimersFit } from '../domain/scenario/scenarioLimits.ts';
import { longFaultMs } from '../domain/scenario/timeSpans.ts';
import { totalCpuMsOf, workloadOf } from '../domain/scenario/workload.ts';
import { maxOf } from '../util/extremes.ts';
import { fitsInHeap, largerHeapAdvice } from '../util/heapGuard.ts';
import { formatNumber, pluralize } from '../util/text/format.ts';
import { type Output, printToStderr } from './printing.ts';

/** Below a minute, because a slow or busy machine takes several times the estimate. */
const LONG_MS = 30_000;
/** A run of `test`, `survive` or `explore` lasts about this long, unless down-after-milliseconds is high. */
const TYPICAL_FAULT_US = 50_000_000;
const TYPICAL_POD_FAULT_US = 150_000_000;

/**
 * Stands for the runs of an analysis that injects its own faults.
 * @throws InputError if a timer is too long to simulate, because such an analysis waits for each
 */
export function withTypicalFault(scenario: Scenario): Scenario {
  assertTimersFit({ ...scenario, durationUs: Number.POSITIVE_INFINITY });
  const hasPods = scenario.deployment.kubernetes !== undefined;
  const leastUs = hasPods ? TYPICAL_POD_FAULT_US : TYPICAL_FAULT_US;
  return { ...scenario, durationUs: Math.max(leastUs, 1000 * longFaultMs(scenario.deployment, false)) };
}

/** While a node is down, the retries of its peers cost several times the estimate for a healthy cluster. */
const LONG_WAIT_MS = 300_000;

/** With this many nodes, even a few short runs can take minutes. */
const MANY_NODES = 400;
/** Each replica may be the next master, so the time grows at least with the square of their number. */
const MANY_REPLICAS = 100;

/** @param layouts the nodes of each deployment that will be simulated */
export function announceManyNodes(
  output: Output,
  layouts: readonly (readonly DeploymentNode[])[],
  work = 'checking',
): void {
  const large = layouts.find((nodes) => {
    const followed = nodes.flatMap((node) => (node.kind === 'redis' && node.config.replicaof) || []);
    const counts = Object.values(countBy(followed, ({ host, port }) => `${host}:${port}`));
    return nodes.length >= MANY_NODES || counts.some((count) => count >= MANY_REPLICAS);
  });
  if (large) printToStderr(output, `note: ${work} ${pluralize(large.length, 'node')} may take minutes.`);
}

function roughDuration(ms: number): string {
  const minutes = Math.max(1, Math.round(ms / 60_000));
  if (minutes < 90) return pluralize(minutes, 'minute');
  const hours = Math.round(minutes / 60);
  return hours < 48 ? pluralize(hours, 'hour') : pluralize(Math.round(hours / 24), 'day');
}

/**
 * @param runs in all, spread evenly over the scenarios
 * @param workers null for one process per core
 * @param bound `up to ` if the command may need fewer runs
 * @throws InputError if a timer is too long to simulate
 */
export function announceLongWork(
  output: Output,
  scenarios: readonly Scenario[],
  runs: number,
  workers: number | null = null,
  bound: '' | 'up to ' = '',
): void {
  for (const scenario of scenarios) assertTimersFit(scenario);
  announceDuration(output, scenarios, runs, workers, bound);
}

export function announceDuration(
  output: Output,
  scenarios: readonly Scenario[],
  runs: number,
  workers: number | null = null,
  bound = '',
): void {
  const cores = Math.min(runs, workers ?? Number.POSITIVE_INFINITY, availableParallelism());
  const ms = totalCpuMsOf(scenarios, runs) / cores;
  if (ms >= LONG_MS) {
    const work =
      runs === 1
        ? 'this is a long run'
        : `this is long work (${bound}${pluralize(runs, 'run')} on ${pluralize(cores, 'core')})`;
    printToStderr(output, `note: ${work}; it may take ${bound}roughly ${roughDuration(ms)}.`);
  } else if (
    runs > 1 &&
    scenarios.some(({ deployment }) => maxMasterSetting(deployment, 'downAfterMs') >= LONG_WAIT_MS)
  ) {
    printToStderr(
      output,
      'note: this is long work, because each run waits for down-after-milliseconds; it may take minutes.',
    );
  } else {
    const layouts = scenarios.map(({ deployment }) => [...deployment.redis, ...deployment.sentinels]);
    announceManyNodes(output, layouts, 'simulating');
  }
  const bytes = maxOf(scenarios.map((scenario) => workloadOf(scenario).heapBytes));
  if (fitsInHeap(bytes)) return;
  const megabytes = formatNumber(100 * Math.ceil(bytes / 1e8));
  printToStderr(
    output,
    `note: a run this long may need roughly ${megabytes} MB, more than Node's heap has room for.\nFix: Set ${largerHeapAdvice(2 * bytes)}.`,
  );
}
