/** Measures quorum, leader election, min-replicas-to-write, failover time and replication in the runs of a search. */

import { countElections } from '../../domain/metrics/elections.ts';
import { phasesOf } from '../../domain/metrics/failoverPhases.ts';
import { countResyncs, type LostLoad, lostLoadOf, mainFullResyncOf } from '../../domain/metrics/resyncs.ts';
import { failoverTimeMs, promotionsOf, sumByName } from '../../domain/metrics/runMetrics.ts';
import { mayBeFault } from '../../domain/runResult/actions/classifyActions.ts';
import type { FullResync, RunDocument } from '../../domain/runResult/runDocument.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import { mastersAtZero, type OutageCause, outageCauseOf } from '../../simulation/run/builtInChecks.ts';
import { type BadEnd, distinctEnds } from './badEnds.ts';
import { unboundedFiguresOf } from './unboundedFigures.ts';

/**
 * The protocol properties that are checked in every run of a deployment, by the subject that they support. These runs
 * start from checkpoints, so the properties must pass their state to `World.rewindable`.
 */
export const SUBJECT_PROPERTIES = {
  quorum: ['odown-needs-quorum'],
  election: ['one-leader-an-epoch', 'election-needs-majority'],
  'min-replicas': ['acknowledged-with-good-replicas', 'fenced-in-time'],
  promotion: ['sdown-within'],
} as const satisfies Record<OutageCause, readonly string[]>;

/** The smallest and largest value. Null if nothing was measured. */
type FigureSpan = readonly [number, number] | null;

export interface SubjectFigures {
  /** The number of runs in which writes stopped, by cause. */
  readonly outages: Readonly<Partial<Record<OutageCause, number>>>;
  readonly runsWithOdown: number;
  readonly elections: number;
  readonly splitVotes: number;
  /** From the fault to the first SDOWN. */
  readonly detectionMs: FigureSpan;
  /** From the fault until the leader has confirmed the promotion. */
  readonly promotionMs: FigureSpan;
  /** From the partition of a master until it refuses writes. */
  readonly refusalMs: FigureSpan;
  /** The durations of the partitions throughout which a replaced master accepted writes. */
  readonly unrefusedMs: FigureSpan;
  /** The figures that a longer fault would have raised in some run. */
  readonly unbounded: readonly string[];
  /** The first old master of a split brain that no client could reach. */
  readonly unmeasuredMaster?: string | undefined;
  /** The number of runs with an outage that its random faults explain. */
  readonly expectedOutages: number;
  /** Only for a user's timeline. */
  readonly badEnds?: readonly BadEnd[];
  readonly partialResyncs: number;
  readonly fullResyncs: number;
  readonly mainFullResync: FullResync | undefined;
  /** The largest loss of any run. Null without a load. */
  readonly lostLoad: LostLoad | null;
}

export const NO_FIGURES: SubjectFigures = {
  outages: {},
  runsWithOdown: 0,
  elections: 0,
  splitVotes: 0,
  detectionMs: null,
  promotionMs: null,
  refusalMs: null,
  unrefusedMs: null,
  unbounded: [],
  expectedOutages: 0,
  partialResyncs: 0,
  fullResyncs: 0,
  mainFullResync: undefined,
  lostLoad: null,
};

const spanOf = (values: readonly number[]): FigureSpan =>
  values.length === 0 ? null : [Math.min(...values), Math.max(...values)];

/** Null unless the run's first fault partitions a master. */
function partitionFigures(run: RunDocument, { deployment }: Scenario): Partial<SubjectFigures> | null {
  const [fault, next] = run.actions.filter(({ t }) => t >= 0);
  if (fault?.do !== 'isolate') return null;
  const master = mastersAtZero(run, deployment).find((name) => fault.args.includes(name));
  const endMs = next?.t ?? run.durationMs;
  const refusal = run.events.find(
    ({ t, node, event }) => t < endMs && node === master && event === 'writes-refused',
  );
  if (refusal !== undefined) return { refusalMs: spanOf([Math.max(0, refusal.t - fault.t)]) };
  return promotionsOf(run).some(({ from }) => from === master)
    ? { unrefusedMs: spanOf([endMs - fault.t]) }
    : null;
}

export function subjectFiguresOf(
  run: RunDocument,
  scenario: Scenario,
  hasExpectedOutage = false,
): SubjectFigures {
  const cause = hasExpectedOutage ? null : outageCauseOf(run, scenario);
  const { won, split } = countElections(run);
  const { partial, full } = countResyncs(run);
  const faultTimesBefore = (atMs: number) =>
    new Set(
      run.actions.flatMap((action) =>
        mayBeFault(action) && action.t >= 0 && action.t <= atMs ? action.t : [],
      ),
    );
  // Times need one fault to count from, and SENTINEL FAILOVER detects nothing.
  const failovers = promotionsOf(run)
    .slice(0, 1)
    .filter(({ odownAt }) => odownAt !== null && faultTimesBefore(odownAt).size === 1);
  const phases = failovers.flatMap((failover) => phasesOf(failover, run.events, run.actions).phases);
  return {
    ...NO_FIGURES,
    outages: cause === null ? {} : { [cause]: 1 },
    runsWithOdown: Number(run.events.some(({ event }) => event === '+odown')),
    elections: won,
    splitVotes: split,
    detectionMs: spanOf(phases.flatMap(({ name, ms }) => (name === 'detect' ? ms : []))),
    promotionMs: spanOf(failovers.map((failover) => failoverTimeMs(failover, run))),
    unmeasuredMaster: run.unmeasuredSplitBrain?.[0]?.node,
    unbounded: unboundedFiguresOf(run, scenario),
    expectedOutages: Number(hasExpectedOutage),
    partialResyncs: partial,
    fullResyncs: full,
    mainFullResync: mainFullResyncOf(run.fullResyncs),
    lostLoad: lostLoadOf(run),
    ...partitionFigures(run, scenario),
  };
}

export function addFigures(a: SubjectFigures, b: SubjectFigures): SubjectFigures {
  const join = (one: FigureSpan, other: FigureSpan) => spanOf([...(one ?? []), ...(other ?? [])]);
  return {
    outages: Object.fromEntries(sumByName([a.outages, b.outages])),
    runsWithOdown: a.runsWithOdown + b.runsWithOdown,
    elections: a.elections + b.elections,
    splitVotes: a.splitVotes + b.splitVotes,
    detectionMs: join(a.detectionMs, b.detectionMs),
    promotionMs: join(a.promotionMs, b.promotionMs),
    refusalMs: join(a.refusalMs, b.refusalMs),
    unrefusedMs: join(a.unrefusedMs, b.unrefusedMs),
    unmeasuredMaster: a.unmeasuredMaster ?? b.unmeasuredMaster,
    unbounded: [...new Set([...a.unbounded, ...b.unbounded])],
    expectedOutages: a.expectedOutages + b.expectedOutages,
    badEnds: distinctEnds([a, b].flatMap(({ badEnds = [] }) => badEnds)),
    partialResyncs: a.partialResyncs + b.partialResyncs,
    fullResyncs: a.fullResyncs + b.fullResyncs,
    mainFullResync: mainFullResyncOf([a, b].flatMap(({ mainFullResync }) => mainFullResync ?? [])),
    lostLoad: (b.lostLoad?.bytes ?? -1) > (a.lostLoad?.bytes ?? -1) ? b.lostLoad : a.lostLoad,
  };
}
