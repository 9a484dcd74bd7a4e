/** Tries the next crash and the other follow-up faults at the end of a runbook. */

import { asSentence } from '../../cli/causeAndFix.ts';
import { isAllowed } from '../../domain/deployment/allowedRules.ts';
import type { AfterRun } from '../../domain/runResult/followUp.ts';
import { worseningText } from '../../domain/runResult/followUpText.ts';
import type { NextCrash } from '../../domain/runResult/nextCrash.ts';
import { recoveryMs } from '../../domain/scenario/timeSpans.ts';
import { itemOfAssumption } from '../../domain/verdict/notChecked.ts';
import { judgeAfterRun } from '../../experiment/followUps/afterRun.ts';
import { sentinelFactsOf } from '../../simulation/conditions/sentinelFacts.ts';
import { obstacleOfNextCrash } from '../../simulation/conditions/trialObstacle.ts';
import { judgeNextCrash } from '../../simulation/run/nextCrash.ts';
import { runningRedis, runningSentinels } from '../../simulation/run/nodeRoles.ts';
import type { Simulate } from '../../simulation/run/referenceRun.ts';
import { scriptAssumptionsOf } from '../../simulation/run/scriptAssumptions.ts';
import { advanceTo } from '../../simulation/run/settling.ts';
import type { Simulation } from '../../simulation/run/simulation.ts';
import { joinSentences } from '../../util/text/format.ts';
import { SECOND_US } from '../../util/time.ts';
import { combineAfterRuns } from '../../verdict/followUpFailures.ts';
import { type StateGap, stateGapOf } from './evaluation/uncertainty.ts';
import type { DockerHost } from './host/dockerHost.ts';
import { changesCluster } from './leftoverState.ts';
import type { Runbook, RunbookStep } from './parser/runbook.ts';
import type { PlayEnd, RunbookPlay, Stage } from './playRunbook.ts';
import { playSteps } from './playRunbook.ts';
import type { StepRun } from './stepRun.ts';

/** Each takes a replay of the runbook. */
const MAX_OMITTED_STEPS = 6;
/** Long enough for a pod to start and run its scripts. */
const RESTART_WAIT_US = 30 * SECOND_US;

export interface RunbookEnd extends AfterRun {
  /** Set if the runbook has spoilt the next failover. Sentences. */
  readonly cause?: string;
  readonly stateGaps?: readonly StateGap[];
}

/** A restart policy would bring the master back, and hide a spoilt failover. */
function withoutRestarts({ runtime }: DockerHost): Simulation {
  for (const { state } of runtime.containers) if (state.isRunning) state.isStoppedByHand = true;
  return runtime.simulation;
}

/** A fresh host, with the entries of a timeline in place of the runbook. */
const simulatorOn =
  (stage: Stage): Simulate =>
  ({ scenario }) => {
    const simulation = withoutRestarts(stage.openHost());
    simulation.endAt(scenario.durationUs);
    for (const entry of scenario.timeline) simulation.add(entry);
    return simulation;
  };

/** A drill may end with the master that it stopped. But without its Sentinels, the cluster is left unable to fail over. */
function withStoppedSentinels(next: NextCrash, host: DockerHost, stage: Stage): NextCrash {
  const { deployment, simulation } = host.runtime;
  if (next.isSpoilt || next.trial?.promoted !== null || next.unsimulatedCommands) return next;
  if (!deployment.sentinels.some(({ name }) => next.down.includes(name))) return next;
  const running = sentinelFactsOf(simulation.cluster, next.masterName);
  if (running.some(({ reached, votesNeeded }) => reached >= votesNeeded)) return next;
  const reference = judgeNextCrash(withoutRestarts(stage.openHost()), null, next.masterName)?.trial;
  return reference?.promoted
    ? { ...next, isSpoilt: true, harm: 'no-master', harms: ['no-master'], reference }
    : next;
}

function nextCrashOnHost(host: DockerHost, stage: Stage): NextCrash | undefined {
  host.runtime.loadFiles();
  // The last step may have begun a failover or a resync.
  host.runtime.advance(1000 * recoveryMs(host.runtime.simulation.cluster.scenario, 'failoverAndRepair'));
  const next = judgeNextCrash(withoutRestarts(host), simulatorOn(stage));
  return next && withStoppedSentinels(next, host, stage);
}

/** The last step of a Markdown runbook without which the failover is not spoilt. */
async function spoilingStepOf(
  runbook: Runbook,
  { runs }: RunbookPlay,
  stage: Stage,
): Promise<RunbookStep | undefined> {
  if (runbook.kind !== 'markdown') return undefined;
  const suspects = [...new Set(runs.filter(changesCluster).map(({ step }) => step))];
  let steps = runbook.steps;
  for (const suspect of suspects.toReversed().slice(0, MAX_OMITTED_STEPS)) {
    steps = steps.filter((step) => step !== suspect);
    const { host } = await playSteps(runbook, steps, stage, true);
    if (!nextCrashOnHost(host, stage)?.isSpoilt) return suspect;
  }
  return undefined;
}

/** The cluster that runs then is not the runbook's, but was started for further steps. */
const endsTakenDown = (runs: readonly StepRun[]): boolean =>
  runs.findLast((run) => run.isRestarted || changesCluster(run))?.isRestarted === true;

/** What the simulation would assume about the start scripts if all running nodes crashed and started again. */
function assumptionsAtRestartOf(host: DockerHost): string[] {
  const simulation = withoutRestarts(host);
  const { cluster, nowUs } = simulation;
  const target = [...runningRedis(cluster), ...runningSentinels(cluster)].map(({ name }) => name);
  const rewind = simulation.checkpoint();
  simulation.endAt(nowUs + SECOND_US);
  simulation.add({ atUs: nowUs + 1, verb: { do: 'kill', target, forUs: SECOND_US } });
  advanceTo(simulation, nowUs + RESTART_WAIT_US);
  const assumptions = scriptAssumptionsOf(cluster.world);
  rewind();
  return assumptions;
}

/** The follow-up faults would pass if an edit has made a start impossible to simulate, since it is then assumed to work. */
function startGapsOf({ host, hasChangedFiles }: PlayEnd, stage: Stage): StateGap[] {
  const assumptions = hasChangedFiles && host.runtime.hasContainers ? assumptionsAtRestartOf(host) : [];
  if (assumptions.length === 0) return [];
  const usual = assumptionsAtRestartOf(stage.openHost());
  return assumptions
    .filter((each) => !usual.includes(each))
    .map((each) => stateGapOf(each, itemOfAssumption(each)))
    .filter(({ id }) => !isAllowed(host.runtime.deployment, id));
}

function afterRunOn({ host, runs, hasChangedFiles }: PlayEnd, stage: Stage): AfterRun {
  const next = nextCrashOnHost(host, stage);
  if (next === undefined) return {};
  const run = { simulation: () => host.runtime.simulation, simulate: simulatorOn(stage), hasChangedFiles };
  return judgeAfterRun(run, next, hasChangedFiles || runs.some(changesCluster));
}

/** Of a Makefile, the worst target. Where the state is unknown, only what got worse is told, and without a Cause. */
export async function endOfRunbook(runbook: Runbook, play: RunbookPlay, stage: Stage): Promise<RunbookEnd> {
  const ends = play.ends
    .filter(({ runs }) => !endsTakenDown(runs))
    .map((end) => ({
      ...afterRunOn(end, stage),
      end,
      stateGaps: [...end.stateGaps, ...startGapsOf(end, stage)],
    }))
    .filter((each) => each.end.stateGaps.length === 0 || worseningText(each) !== undefined);
  const worst = combineAfterRuns(ends, play.host.runtime.deployment);
  if (worst === undefined) return {};
  const { end, ...after } = worst;
  if (after.stateGaps.length > 0 || !after.nextCrash!.isSpoilt) return after;

  const reason = obstacleOfNextCrash(end.host.runtime.simulation, after.nextCrash!)?.reason;
  const step = await spoilingStepOf(runbook, play, stage);
  const cause = joinSentences([step && `it begins with step ${step.n} (line ${step.line})`, reason]);
  return cause === '' ? after : { ...after, cause: asSentence(cause) };
}
