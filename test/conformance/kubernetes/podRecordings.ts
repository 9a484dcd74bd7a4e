/** Compares the recordings of a real Kubernetes with simulated runs of the same manifests. */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import {
  CALM_S,
  CORDON_S,
  DURATIONS_S,
  HEALED_S,
  PAUSE_S,
  POD_FAULTS,
  type PodFault,
} from '../../../scripts/record/kubernetes/plan.ts';
import type { PodRecording } from '../../../scripts/record/kubernetes/summarize.ts';
import type { Deployment } from '../../../src/domain/deployment/deployment.ts';
import { hasLostEarlierWrites } from '../../../src/domain/metrics/earlierWrites.ts';
import { lostWritesOf, promotionsOf } from '../../../src/domain/metrics/runMetrics.ts';
import { splitBrainMs } from '../../../src/domain/metrics/splitBrain.ts';
import { writeDowntimeOf } from '../../../src/domain/metrics/writeOutage.ts';
import { readInjectedEntry } from '../../../src/domain/scenario/injectedEntry.ts';
import { prepareScenario } from '../../../src/domain/scenario/preparedRun.ts';
import type { Scenario } from '../../../src/domain/scenario/scenario.ts';
import { withTestClients } from '../../../src/experiment/faults/testClients.ts';
import { type SingleFaultCase, singleFaultCases } from '../../../src/experiment/runner/singleFaults.ts';
import { parseScenario } from '../../../src/load/loadScenario.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { Experiment } from '../../../src/simulation/faults/experiment.ts';
import { isHealthy } from '../../../src/simulation/run/clusterHealth.ts';
import { firstMaster } from '../../../src/simulation/run/masterGroups.ts';
import { SECOND_US } from '../../../src/util/time.ts';
import { judgeCase } from '../../../src/verdict/search/judgeRun.ts';

export const SEEDS = 20;
/** From this pressure on, the machine split votes and caused TILT. Such runs are kept, but not compared. */
const SATURATED = 0.98;
const FOLDER = import.meta.dirname;

export const RECORDED_DEPLOYMENTS = readdirSync(join(FOLDER, 'fixtures'))
  .filter((file) => file.endsWith('.json'))
  .map((file) => file.replace('.json', ''));

export function recordingsOf(name: string): PodRecording[] {
  const { runs } = JSON.parse(readFileSync(join(FOLDER, 'fixtures', `${name}.json`), 'utf8'));
  return runs.filter(({ cpuPressure }: PodRecording) => cpuPressure < SATURATED);
}

/** Null for a chart that is not in `folder`, since the project holds none. */
export function manifestOf(name: string, folder = FOLDER): string | null {
  if (name === 'example-parallel') return join(FOLDER, '../../../examples/kubernetes/redis.yaml');
  const paths = [join(FOLDER, 'fixtures/manifests', `${name}.yaml`), resolve(folder, `${name}.yaml`)];
  return paths.find((path) => existsSync(path)) ?? null;
}

type Figures = Pick<PodRecording, 'promotionsS' | 'lost' | 'losesOldKeys' | 'secondMasterS' | 'downtimeS'>;

export function outcomeOf({ promotionsS, lost, losesOldKeys, secondMasterS }: Figures): string {
  const loss = losesOldKeys ? 'earlier data lost' : lost === 0 ? 'no loss' : 'writes lost';
  return [
    promotionsS.length > 0 ? 'failover' : 'no failover',
    lost === null ? 'no single master' : loss,
    // Shorter overlaps are part of every failover.
    ...(secondMasterS >= 1 ? ['second master'] : []),
  ].join(', ');
}

/** The same outcome, and the downtime within 25 % or 2 s. */
export function isClose(simulated: Figures, real: Figures): boolean {
  const isInTime = Math.abs(simulated.downtimeS - real.downtimeS) <= Math.max(2, real.downtimeS / 4);
  return isInTime && outcomeOf(simulated) === outcomeOf(real);
}

const TIMELINES: Readonly<Record<PodFault, (master: string) => object[]>> = {
  crash: (master) => [{ 'crash-container': master }],
  deletion: (master) => [{ 'delete-pod': master }],
  rollout: (master) => [{ rollout: master }],
  pause: (master) => [{ pause: master }, { at: `${PAUSE_S}s`, resume: master }],
  recreation: (master) => [{ 'delete-pod': master }, { at: `${HEALED_S}s`, recreate: 'all' }],
  drain: (master) => [{ drain: master }, { at: `${CORDON_S}s`, start: master }],
};

/** The assumptions that describe the recorder's cluster. */
export const recordedTiming = (dnsCacheS: number) => ({
  podStart: '700ms..2s',
  dnsCache: `${dnsCacheS}s`,
  oldAddress: 'silent',
});

/** The manifests with the recorder's client. Without `timing`, the default assumptions apply. */
export function scenarioOf(manifest: string, timing = {}): Scenario {
  const clients = [{ name: 'app', discover: 'sentinel', write: '100ms', timeout: '1s', from: '-8s' }];
  return parseScenario(
    JSON.stringify({ deployment: manifest, kubernetes: timing, clients }),
    'recorded.yaml',
  );
}

/** The recorder's cluster has no other node for an evicted pod. Required anti-affinity has the same effect. */
function withoutSpareNode(deployment: Deployment): Deployment {
  const kubernetes = deployment.kubernetes!;
  const workloads = kubernetes.workloads.map((each) => ({ ...each, antiAffinity: 'required' as const }));
  return { ...deployment, kubernetes: { ...kubernetes, workloads } };
}

/** Ends the run by the recorder's rule. */
export function simulateFault(base: Scenario, fault: PodFault, seed: number): Figures {
  const deployment = withoutSpareNode(base.deployment);
  const master = firstMaster(deployment);
  const timeline = TIMELINES[fault](master).map((entry) =>
    readInjectedEntry(entry, { deployment, clients: [] }, fault),
  );
  const [minS, maxS] = DURATIONS_S[fault];
  const experiment = new Experiment(
    prepareScenario({ ...base, deployment, timeline, durationUs: maxS * SECOND_US }),
    seed,
  );
  const { simulation } = experiment;
  let unhealthyUs = 0;
  const isCalm = () => {
    if (!isHealthy(simulation.cluster)) unhealthyUs = simulation.nowUs;
    return simulation.nowUs >= Math.max(minS * SECOND_US, unhealthyUs + CALM_S * SECOND_US);
  };
  experiment.runUntil({ stepUs: SECOND_US, stopWhen: isCalm });
  const run = simulation.document();
  return {
    promotionsS: promotionsOf(run).map(({ promotedAt }) => promotedAt! / 1000),
    lost: lostWritesOf(run.clients),
    losesOldKeys: hasLostEarlierWrites(run.clients, 0),
    secondMasterS: splitBrainMs(run) / 1000,
    downtimeS: (writeDowntimeOf(run)?.ms ?? 0) / 1000,
  };
}

/** Returns the recordings that no seed reproduces. Each run is simulated only if a recording still needs it. */
export function unmatchedOf(
  base: Scenario,
  recordings: readonly PodRecording[],
  matches: (simulated: Figures, real: Figures) => boolean,
): PodRecording[] {
  let unmatched = [...recordings];
  for (let seed = 1; seed <= SEEDS; seed++) {
    for (const fault of new Set(unmatched.map((real) => real.fault))) {
      const simulated = simulateFault(base, fault, seed);
      unmatched = unmatched.filter((real) => real.fault !== fault || !matches(simulated, real));
    }
  }
  return unmatched;
}

export const hasSameOutcome = (simulated: Figures, real: Figures): boolean =>
  outcomeOf(simulated) === outcomeOf(real);

const KINDS: Partial<Record<PodFault, SingleFaultCase['kind']>> = {
  crash: 'restart',
  deletion: 'delete-pod',
  rollout: 'rollout',
  pause: 'pause',
  drain: 'drain',
};

/** The faults that lost earlier data in every recording, and those of them that lose none in the runs of `test`. */
export function unnoticedLossesOf(manifest: string, recordings: readonly PodRecording[]) {
  const always = POD_FAULTS.filter((fault) => {
    const runs = recordings.filter((run) => run.fault === fault);
    return runs.length > 0 && runs.every(({ losesOldKeys }) => losesOldKeys);
  });
  if (always.length === 0) return { always, unnoticed: [] };
  const base = withTestClients(prepare(manifest));
  const { cases } = singleFaultCases(base, 1);
  const checks = { questions: ['keeps-data'], properties: [], requirements: [] };
  const isNoticed = (fault: PodFault) =>
    cases.some(
      (each) =>
        each.kind === KINDS[fault] &&
        each.nodes.includes(each.master) &&
        judgeCase(base, each, checks).verdicts[0]!.violation !== null,
    );
  return { always, unnoticed: always.filter((fault) => !isNoticed(fault)) };
}
