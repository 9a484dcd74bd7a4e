/** What a report says about further faults after a run: the next crash, and the other follow-ups that got worse. */

import {
  type AfterRun,
  type FollowUp,
  toldFollowUpOf,
  worstFollowUpsFirst,
} from '../../domain/runResult/followUp.ts';
import type { CrashTrial, NextCrash } from '../../domain/runResult/nextCrash.ts';
import { hasResumed } from '../../domain/runResult/nextCrash.ts';
import { isWorseTrial } from '../../domain/runResult/trialHarm.ts';
import { type ActionName, MEMBERSHIP_ACTIONS } from '../../domain/scenario/actionTable.ts';
import { OPERATION_NAMES } from '../../domain/scenario/operations.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { TimelineEntry } from '../../domain/scenario/scenario.ts';
import { longFaultMs } from '../../domain/scenario/timeSpans.ts';
import { partText } from '../../simulation/conditions/breakdown.ts';
import { type JudgedTrial, obstacleOfTrial } from '../../simulation/conditions/trialObstacle.ts';
import { ENDS_PROCESS } from '../../simulation/run/builtInChecks.ts';
import { trialPlanOf, tryFaults } from '../../simulation/run/faultTrial.ts';
import { type MasterGroup, masterGroupOf } from '../../simulation/run/masterGroups.ts';
import {
  copyOfRun,
  referenceRunOf,
  referenceTimelineOf,
  type Simulate,
  touchedGroupsOf,
} from '../../simulation/run/referenceRun.ts';
import { settle } from '../../simulation/run/settling.ts';
import { nextCrashOfRun, type Simulation, simulatorFor } from '../../simulation/run/simulation.ts';
import { closeMarginsOf } from '../../simulation/run/worstTrial.ts';
import { lazy, memoize } from '../../util/memoize.ts';
import { worseFollowUpsOf } from './compareStates.ts';
import { type FollowUpRow, followUpsOf, NEXT_CRASH } from './followUpTable.ts';

/** A run that has ended, and the means to repeat it. */
export interface EndedRun {
  /** A copy that nobody observes. Each function here leaves it as it was. */
  simulation(): Simulation;
  readonly simulate: Simulate;
  readonly hasChangedFiles?: boolean;
  /** The same run with another seed. Absent if a user could not ask for that. */
  withSeed?(seed: number): Simulation;
}

const OPERATOR_ACTIONS: readonly ActionName[] = [
  'restore',
  'login',
  'rollout',
  ...MEMBERSHIP_ACTIONS,
  ...OPERATION_NAMES,
];
const MAX_OTHER_SEEDS = 20;

/** A command such as SHUTDOWN is an outage. */
export function isOperatorAction({ verb }: TimelineEntry): boolean {
  return 'words' in verb ? !ENDS_PROCESS.test(verb.words.join(' ')) : OPERATOR_ACTIONS.includes(verb.do);
}

function inCopy<Result>(simulation: Simulation, use: () => Result): Result {
  const rewind = simulation.checkpoint();
  const result = use();
  rewind();
  return result;
}

/** The same trial with a seed whose own run IDs select the preferred replica, so that a plain run shows it. */
function withOwnSeed(run: EndedRun, { masterName, trial }: JudgedTrial, { faults }: FollowUpRow): CrashTrial {
  if (trial.preferred === undefined || run.withSeed === undefined) return trial;
  for (let offset = 1; offset <= MAX_OTHER_SEEDS; offset++) {
    const copy = run.withSeed(run.simulation().seed + offset);
    const { cluster, seed } = copy;
    const group = masterGroupOf(cluster.scenario.deployment, masterName)!;
    if (settle(copy, group, 1000 * trial.atMs - 1) !== undefined) continue;
    const other = tryFaults(copy, trialPlanOf(cluster, group, faults));
    if (other?.master !== trial.master || isWorseTrial(trial, other, closeMarginsOf(cluster, group)))
      continue;
    return { ...other, seed };
  }
  return trial;
}

/** Adds what only a report needs: why writes do not resume, and a seed that shows it. */
function explainedTrialOf(run: EndedRun, judged: JudgedTrial, row: FollowUpRow): CrashTrial {
  const trial = withOwnSeed(run, judged, row);
  if (judged.trial.clients.every(hasResumed)) return trial;
  const simulation = run.simulation();
  const part = inCopy(simulation, () => obstacleOfTrial(simulation, judged, row.faults));
  return part === undefined ? trial : { ...trial, obstacle: partText(part) };
}

function explainNextCrash(run: EndedRun, next: NextCrash): NextCrash {
  const { trial, other } = next;
  return {
    ...next,
    ...(trial && { trial: explainedTrialOf(run, { ...next, trial }, NEXT_CRASH) }),
    ...(other && { other: explainNextCrash(run, other) }),
  };
}

const endsInCrash = ({ faults }: FollowUpRow): boolean => faults.some(({ removesMaster }) => removesMaster);

const rowsOf = ({ simulation, hasChangedFiles }: EndedRun): FollowUpRow[] =>
  followUpsOf(longFaultMs(simulation().cluster.scenario.deployment, false), hasChangedFiles).filter(
    (row) => row !== NEXT_CRASH,
  );

function followUpsOfGroup(run: EndedRun, next: NextCrash, { name }: MasterGroup): FollowUp[] {
  const changed = run.simulation();
  const kept = referenceTimelineOf(changed, next);
  // The trials move its end.
  const { prepared } = changed;
  const reference = () => referenceRunOf(prepared, kept, run.simulate);
  const known =
    next.isSpoilt && next.masterName === name ? [{ name: NEXT_CRASH.name, harms: next.harms! }] : [];
  // If the next crash stops all writes, a fault that ends in a crash can show no more.
  const isStopped = known.length > 0 && !next.trial!.clients.some(hasResumed);
  const rows = rowsOf(run).filter((row) => !(isStopped && endsInCrash(row)));
  return inCopy(changed, () => [...worseFollowUpsOf({ changed, reference, masterName: name, known }, rows)]);
}

/** Outages alone get only the next crash, so `hasActions` says whether an operator has done anything. */
export function judgeAfterRun(run: EndedRun, next: NextCrash, hasActions: boolean): AfterRun {
  const nextCrash = explainNextCrash(run, next);
  if (!hasActions || next.trial === null || next.unsimulatedCommands !== undefined) return { nextCrash };
  const simulation = run.simulation();
  const found = worstFollowUpsFirst(
    touchedGroupsOf(simulation).flatMap((group) => followUpsOfGroup(run, next, group)),
  );
  if (found.length === 0) return { nextCrash };
  const told = toldFollowUpOf(next, found, simulation.cluster.scenario.deployment);
  if (told === undefined) return { nextCrash, followUps: found };
  const row = rowsOf(run).find(({ name }) => name === told.name)!;
  const followUp = { ...told, trial: explainedTrialOf(run, told, row) };
  return { nextCrash, followUp, followUps: found.map((each) => (each === told ? followUp : each)) };
}

/** True if this one follow-up has its harm after the run, and not without the run's actions. */
export function isFollowUpWorse(
  prepared: PreparedRun,
  seed: number,
  { name, masterName, harm }: FollowUp,
): boolean {
  const simulate = simulatorFor(seed);
  const changed = copyOfRun(prepared, simulate);
  const kept = referenceTimelineOf(changed, nextCrashOfRun(prepared, seed)!);
  const ended = changed.prepared;
  const rows = rowsOf({ simulation: () => changed, simulate }).filter((row) => row.name === name);
  const reference = () => referenceRunOf(ended, kept, simulate);
  return (
    worseFollowUpsOf({ changed, reference, masterName }, rows).next().value?.harms.includes(harm) === true
  );
}

const knownResultsOf = memoize((_: PreparedRun) => new Map<number, AfterRun>());

/** The result is kept, because the verdict and the report both ask for it. */
export function afterRunOf(prepared: PreparedRun, seed: number): AfterRun {
  const known = knownResultsOf(prepared);
  const next = nextCrashOfRun(prepared, seed);
  if (next === undefined) return {};
  const withSeed = (each: number): Simulation => copyOfRun(prepared, simulatorFor(each));
  const run = { simulation: lazy(() => withSeed(seed)), simulate: simulatorFor(seed), withSeed };
  const hasActions = prepared.scenario.timeline.some(isOperatorAction);
  if (!known.has(seed)) known.set(seed, judgeAfterRun(run, next, hasActions));
  return known.get(seed)!;
}
