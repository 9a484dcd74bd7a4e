/** Measures what one pause and one partition do to a variant. These figures rest on no assumed fault rate. */

import { bitsOf } from '../../../../models/random.ts';
import { maxMasterSetting } from '../../../domain/deployment/deployment.ts';
import { quantile } from '../../../domain/metrics/quantile.ts';
import { prepareScenario } from '../../../domain/scenario/preparedRun.ts';
import type { Scenario } from '../../../domain/scenario/scenario.ts';
import { machineWith } from '../../../experiment/faults/machines.ts';
import { measureFault } from '../../../experiment/runner/measureFault.ts';
import { isolate, pause } from '../../../simulation/faults/catalogue.ts';
import { Experiment } from '../../../simulation/faults/experiment.ts';
import { firstMaster } from '../../../simulation/run/masterGroups.ts';
import { SECOND_US } from '../../../util/time.ts';
import type { SingleFaultFigures } from '../shared/studyResult.ts';

const RUNS = 9;
const PARTITION_MS = 60_000;
const ELECTION_MARGIN_MS = 30_000;

/**
 * Pauses the master indefinitely, and returns when the first failover begins. A shorter pause gives the same run until it
 * ends, and so starts none. Infinite if no replica is promoted, even at the second attempt.
 */
function failoverStartMs(scenario: Scenario, seed: number): number {
  const { deployment } = scenario;
  const untilUs =
    1000 *
    (maxMasterSetting(deployment, 'downAfterMs') +
      2 * maxMasterSetting(deployment, 'failoverTimeoutMs') +
      ELECTION_MARGIN_MS);
  const experiment = new Experiment(prepareScenario({ ...scenario, durationUs: untilUs }), seed);
  const { simulation } = experiment;
  simulation.runTo(0);
  experiment.inject(pause([firstMaster(deployment)]).begin);
  const first = (name: string) =>
    simulation.recorder.announcements.find(({ event, atUs }) => event === name && atUs >= simulation.zeroUs);
  const isPromoted = () => first('+promoted-slave') !== undefined;
  experiment.runUntil({ untilUs, stepUs: SECOND_US, stopWhen: isPromoted });
  if (!isPromoted()) return Number.POSITIVE_INFINITY;
  return ((first('+try-failover')?.atUs ?? simulation.zeroUs) - simulation.zeroUs) / 1000;
}

export function measureSingleFaults(scenario: Scenario, studySeed: number): SingleFaultFigures {
  const { deployment, clients } = scenario;
  const master = firstMaster(deployment);
  const seeds = Array.from({ length: RUNS }, (_, run) => bitsOf(studySeed, `single-fault/${run}`) >>> 0);
  const pauseMs = Math.min(...seeds.map((seed) => failoverStartMs(scenario, seed)));
  // Only a client on the master's side can lose writes throughout a partition.
  const besideMaster = { ...scenario, clients: clients.map((client) => ({ ...client, at: master })) };
  const partition = { ...isolate(machineWith(deployment, master)), forMs: PARTITION_MS };
  const lost = seeds.map(
    (seed) => measureFault(besideMaster, [partition], seed, { simulatesInFull: true }).lost,
  );
  return {
    runs: RUNS,
    longestPauseMs: Number.isFinite(pauseMs) ? 100 * Math.floor(pauseMs / 100) : null,
    partitionMs: PARTITION_MS,
    partitionLostWrites: Math.round(
      quantile(
        lost.sort((a, b) => a - b),
        50,
      )!,
    ),
  };
}
