/** Tries the next crash at the end of a runbook. */

import { asSentence } from '../../cli/causeAndFix.ts';
import type { NextCrash } from '../../domain/runResult/nextCrash.ts';
import { worstNextCrash } from '../../domain/runResult/nextCrash.ts';
import { recoveryMs } from '../../domain/scenario/timeSpans.ts';
import { obstacleOfNextCrash } from '../../simulation/conditions/nextCrashObstacle.ts';
import { judgeNextCrash } from '../../simulation/run/nextCrash.ts';
import type { Simulation } from '../../simulation/run/simulation.ts';
import { joinSentences } from '../../util/text/format.ts';
import type { DockerHost } from './host/dockerHost.ts';
import { changesCluster } from './leftoverState.ts';
import type { Runbook, Step } from './parser/runbook.ts';
import type { Play, Stage } from './playRunbook.ts';
import { playSteps } from './playRunbook.ts';
import type { StepRun } from './stepRun.ts';

/** Each takes a replay of the runbook. */
const MAX_OMITTED_STEPS = 6;

export interface RunbookEnd {
  readonly nextCrash: NextCrash;
  /** Set if the runbook has spoilt the next failover. Sentences. */
  readonly cause?: string;
}

/** A restart policy would bring the master back, and hide a spoilt failover. */
function withoutRestarts({ runtime }: DockerHost): Simulation {
  for (const { state } of runtime.containers) if (state.isRunning) state.isStoppedByHand = true;
  return runtime.simulation;
}

function nextCrashOnHost(host: DockerHost, stage: Stage): NextCrash | undefined {
  // The last step may have begun a failover or a resync.
  host.runtime.advance(1000 * recoveryMs(host.runtime.simulation.cluster.scenario, 'failoverAndRepair'));
  return judgeNextCrash(withoutRestarts(host), ({ scenario }) => {
    const simulation = withoutRestarts(stage.openHost());
    simulation.endAt(scenario.durationUs);
    for (const entry of scenario.timeline) simulation.add(entry);
    return simulation;
  });
}

/** The last step of a Markdown runbook without which the failover is not spoilt. */
async function spoilingStepOf(runbook: Runbook, { runs }: Play, stage: Stage): Promise<Step | undefined> {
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

/** Of a Makefile, the worst target. Where the state is unknown, only a spoilt failover is told, with that doubt. */
export async function endOfRunbook(
  runbook: Runbook,
  play: Play,
  stage: Stage,
): Promise<RunbookEnd | undefined> {
  const ends = new Map<NextCrash, Play['ends'][number]>();
  for (const end of play.ends.filter(({ runs }) => !endsTakenDown(runs))) {
    const next = nextCrashOnHost(end.host, stage);
    if (next !== undefined && (end.isKnown || next.isSpoilt)) ends.set(next, end);
  }
  const nextCrash = worstNextCrash([...ends.keys()]);
  if (nextCrash === undefined) return undefined;
  const { host, isKnown } = ends.get(nextCrash)!;
  if (!nextCrash.isSpoilt) return { nextCrash };

  const reason = obstacleOfNextCrash(host.runtime.simulation, nextCrash)?.reason;
  const step = await spoilingStepOf(runbook, play, stage);
  const trigger = step && `it begins with step ${step.n} (line ${step.line})`;
  const doubt = isKnown ? undefined : 'a command that was not simulated may change that';
  return { nextCrash, cause: asSentence(joinSentences([trigger, reason, doubt])) };
}
