/** Simulates one full resync under the stated load, to find a loop and an output buffer limit that ends it. */

import { withNodeSettings } from '../../domain/deployment/config/nodeSettings.ts';
import { resyncLoopOf } from '../../domain/metrics/resyncs.ts';
import { prepareScenario } from '../../domain/scenario/preparedRun.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import { effectiveWorkloadOf } from '../../domain/scenario/snapshotCosts.ts';
import { outputLimitMegabytesOf } from '../../lint/repairs/replicationBuffers.ts';
import { withFaults } from '../../load/faultOptions.ts';
import { Experiment } from '../../simulation/faults/experiment.ts';
import { isHealthy } from '../../simulation/run/clusterHealth.ts';
import { runUntilSteady } from './runUntilSteady.ts';

type ResyncOutcome = 'done' | 'over-limit' | 'out-of-memory' | 'unfinished';

export function simulateFullResync(
  { failoverTest: _, ...scenario }: Scenario,
  replica: string,
): ResyncOutcome {
  const { host, port } = scenario.deployment.redis.find(({ name }) => name === replica)!.config.replicaof!;
  // A moment as a master gives the replica another history.
  const commands = [
    ['NO', 'ONE'],
    [host, String(port)],
  ].map(
    (target, index) =>
      `{ at: ${10 * index}ms, command: ${JSON.stringify([replica, 'REPLICAOF', ...target])} }`,
  );
  const forced = withFaults({ ...scenario, clients: [], timeline: [], expect: [], durationUs: 0 }, commands);
  const { said: run, cluster } = runUntilSteady(new Experiment(prepareScenario(forced), 1));
  if (run.events.some(({ event }) => event === 'oom-killed')) return 'out-of-memory';
  if (isHealthy(cluster)) return 'done';
  return resyncLoopOf(run, 0).at(-1)?.cause.endsWith('-limit') ? 'over-limit' : 'unfinished';
}

interface OutputLimitAdvice {
  /** A sentence in lower case, without a full stop. */
  readonly text: string;
  /** By how much the size exceeds the estimate of the repair. Null if no size helps. */
  readonly factor: number | null;
}

export function outputLimitAdvice(scenario: Scenario, replica: string): OutputLimitAdvice {
  const { deployment } = scenario;
  const { loadBytesPerSecond, bandwidthBytesPerSecond } = effectiveWorkloadOf(scenario);
  const none = (reason: string) => ({
    text: `no client-output-buffer-limit ends the loop: ${reason}`,
    factor: null,
  });
  for (const factor of loadBytesPerSecond < bandwidthBytesPerSecond ? [1, 2, 8] : []) {
    const size = `${factor * outputLimitMegabytesOf(scenario)}mb`;
    const [name, value] = ['client-output-buffer-limit replica', `${size} ${size} 60`];
    const redis = deployment.redis.map((node) => withNodeSettings(node, [{ node: node.name, name, value }]));
    const outcome = simulateFullResync({ ...scenario, deployment: { ...deployment, redis } }, replica);
    if (outcome === 'done') return { text: `set ${name} ${value} on every server`, factor };
    if (outcome === 'out-of-memory')
      return none('the buffer would exceed the memory limit. Add memory, or write less');
  }
  return none('the replica does not catch up. Raise the bandwidth, or write less');
}
