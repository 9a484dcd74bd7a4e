/** Simulates leader elections alone: many short ones to count the split votes, and one whose timing forces a split. */

import { uniqBy } from 'es-toolkit';
import { type Conditions, pathOf } from '../../../models/network/conditions.ts';
import { createStream, drawBelow } from '../../../models/random.ts';
import type { MonitoredMaster } from '../../../models/sentinel/config.ts';
import { votesNeeded } from '../../../models/sentinel/quorum.ts';
import type { SentinelState } from '../../../models/sentinel/state.ts';
import { createTickCursor, requestTick } from '../../../models/sentinel/ticks.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { parseInstance } from '../../domain/runResult/eventPayloads.ts';
import type { Action } from '../../domain/scenario/actionSyntax.ts';
import { prepareScenario } from '../../domain/scenario/preparedRun.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import { longFaultMs } from '../../domain/scenario/timeSpans.ts';
import { maxOf } from '../../util/extremes.ts';
import { SECOND_US } from '../../util/time.ts';
import { createCluster } from '../run/cluster.ts';
import type { MasterGroup } from '../run/masterGroups.ts';
import { processOf } from '../run/nodeRoles.ts';
import type { Fault } from './catalogue.ts';
import { Experiment } from './experiment.ts';
import { listSingleFaults } from './faultList.ts';
import { beginAt } from './schedule.ts';

/** A fault of a master, and the Sentinels that remain to vote. */
export interface ElectionFault {
  readonly fault: Fault;
  readonly voters: readonly string[];
}

export interface ElectionCounts {
  readonly elections: number;
  readonly splitVotes: number;
}

/** Sentinel's longest timer tick. */
const TICK_US = 100_000;
/** An election is won or aborted this long after down-after-milliseconds. */
const DECIDED_US = 20 * SECOND_US;
/** The elections of one start-up have the phases of its PINGs in common, so more would add little. */
const ELECTIONS_PER_START_UP = 20;
/** A lower down-after-milliseconds would also shorten the PING period. */
const SHORT_DOWN_AFTER_MS = 1000;
/** The vote splits if the delay exceeds the spread of the SDOWNs, which is at most one PING period. */
const FORCING_DELAYS_US = [250_000, 500_000, 1_200_000];

/** The settings of the master in each of its Sentinels. */
export function monitorsOf({ sentinels }: Deployment, group: MasterGroup): MonitoredMaster[] {
  return sentinels.flatMap(({ config }) => config.masters.filter(({ name }) => name === group.name));
}

/** The crash of the master, and the loss of its host or site, where several Sentinels remain and can elect a leader. */
export function electionFaultsOf(deployment: Deployment, group: MasterGroup): ElectionFault[] {
  const quorum = Math.min(...monitorsOf(deployment, group).map((each) => each.quorum));
  const faults = listSingleFaults(deployment, 0)
    .filter(({ kind, nodes }) => (kind === 'crash' || kind === 'host-down') && nodes.includes(group.master))
    .map(({ kind, fault, nodes }) => ({
      kind,
      fault,
      voters: group.sentinels.filter((name) => !nodes.includes(name)),
    }))
    .filter(({ voters }) => voters.length >= Math.max(2, votesNeeded(group.sentinels.length, quorum)));
  return uniqBy(faults, ({ kind, voters }) => `${kind} ${voters}`);
}

/** The worst conditions on the links between these nodes. */
export function conditionsBetween(scenario: Scenario, nodes: readonly string[]): Conditions {
  const cluster = createCluster(scenario, 0, { literalTicks: false });
  const machines = nodes.map((name) => processOf(cluster, name).machine);
  const paths = machines.flatMap((from) => machines.map((to) => pathOf(cluster.world.network, from, to)));
  const worst = (key: 'latencyUs' | 'jitterUs' | 'lossPerMillion') => maxOf(paths.map((path) => path[key]));
  return {
    latencyUs: worst('latencyUs'),
    jitterUs: worst('jitterUs'),
    lossPerMillion: worst('lossPerMillion'),
  };
}

/** Runs until the next election is decided. Null if there is none, or its only candidate loses. */
function runElection(experiment: Experiment, { name, downAfterMs }: MasterGroup): 'won' | 'split' | null {
  const { announcements } = experiment.simulation.recorder;
  let [read, candidates] = [announcements.length, 0];
  let outcome: 'won' | 'split' | null = null;
  const stopWhen = (): boolean => {
    for (; read < announcements.length; read++) {
      const { event, message } = announcements[read]!;
      const isEnd = event === '+elected-leader' || event === '-failover-abort-not-elected';
      if ((!isEnd && event !== '+try-failover') || parseInstance(message).master !== name) continue;
      if (isEnd) {
        outcome = event === '+elected-leader' ? 'won' : candidates > 1 ? 'split' : null;
        return true;
      }
      candidates++;
    }
    return false;
  };
  experiment.runUntil({ untilUs: 1000 * downAfterMs + DECIDED_US, stepUs: TICK_US / 2, stopWhen });
  return outcome;
}

/**
 * A run in which the links between the Sentinels are slow while they detect the fault, so that each votes for itself
 * before another's request arrives. Null if that splits no vote, as among Sentinels that share a machine.
 */
export function forceSplitVote(
  scenario: Scenario,
  group: MasterGroup,
  faults: readonly ElectionFault[],
  seed: number,
): Scenario | null {
  for (const delayUs of FORCING_DELAYS_US) {
    for (const { fault, voters } of faults) {
      const latencyUs = 1000 * Math.round((conditionsBetween(scenario, voters).latencyUs + delayUs) / 1000);
      const forUs = 1000 * group.downAfterMs + SECOND_US + 4 * latencyUs;
      const slowLinks: Action = {
        do: 'network',
        conditions: { latencyUs },
        between: [voters, voters],
        forUs,
      };
      const forced = {
        ...scenario,
        timeline: [{ atUs: 0, verb: slowLinks }, ...beginAt(fault, 0)],
        durationUs: 1000 * longFaultMs(scenario.deployment, true),
      };
      if (runElection(new Experiment(prepareScenario(forced), seed), group) === 'split') return forced;
    }
  }
  return null;
}

/** Takes the same whole seconds off the wait of each Sentinel, unless the network could then cause a false SDOWN. */
function withShortWait(scenario: Scenario, group: MasterGroup): Deployment {
  const { deployment } = scenario;
  const { latencyUs, jitterUs, lossPerMillion } = conditionsBetween(scenario, [
    group.master,
    ...group.sentinels,
  ]);
  const shortestMs = Math.min(...monitorsOf(deployment, group).map(({ downAfterMs }) => downAfterMs));
  const savedMs = 1000 * Math.floor((shortestMs - SHORT_DOWN_AFTER_MS) / 1000);
  if (savedMs <= 0 || lossPerMillion > 0 || latencyUs + jitterUs > TICK_US) return deployment;
  const shorten = (master: MonitoredMaster) =>
    master.name === group.name ? { ...master, downAfterMs: master.downAfterMs - savedMs } : master;
  const sentinels = deployment.sentinels.map((node) => ({
    ...node,
    config: { ...node.config, masters: node.config.masters.map(shorten) },
  }));
  return { ...deployment, sentinels };
}

/**
 * Yields the counts of one start-up after another. The faults take turns. Each election gets new random tick times,
 * which no scenario can replay, so these runs only count.
 */
export function* sampleElections(
  scenario: Scenario,
  group: MasterGroup,
  faults: readonly ElectionFault[],
  firstSeed: number,
): Generator<ElectionCounts, never> {
  const prepared = prepareScenario({
    ...scenario,
    deployment: withShortWait(scenario, group),
    dataset: { ...scenario.dataset, keys: 0 },
    workload: {},
    clients: [],
    timeline: [],
    durationUs: 1000 * group.downAfterMs + DECIDED_US,
  });
  for (let seed = firstSeed; ; seed++) {
    const experiment = new Experiment(prepared, seed);
    const { world, processByName } = experiment.simulation.cluster;
    const rewind = experiment.checkpoint();
    const outcomes = Array.from({ length: ELECTIONS_PER_START_UP }, (_, turn) => {
      rewind();
      for (const name of group.sentinels)
        world.interact<SentinelState>(processByName.get(name)!, ({ ticks }, host) => {
          const stream = createStream(seed, `election/${turn}/${name}`);
          Object.assign(ticks, createTickCursor(stream, host.nowUs + drawBelow(stream, TICK_US)));
          requestTick(ticks, host, host.nowUs);
        });
      const atUs = TICK_US + drawBelow(createStream(seed, `election/${turn}`), SECOND_US);
      experiment.injectUnrecorded(faults[turn % faults.length]!.fault, atUs);
      return runElection(experiment, group);
    });
    yield {
      elections: outcomes.filter((each) => each !== null).length,
      splitVotes: outcomes.filter((each) => each === 'split').length,
    };
  }
}
