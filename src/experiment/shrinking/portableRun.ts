/**
 * Makes a failing run fail with other seeds too. fast-check stops at the shortest fault that fails with one seed, and
 * that seed has also decided the nodes and the times of the failover.
 */

import { uniqBy } from 'es-toolkit';
import type { EventName } from '../../../models/events.ts';
import type { TimelineEntry } from '../../domain/scenario/scenario.ts';
import { entryEndUs, promptFailoverMs } from '../../domain/scenario/timeSpans.ts';
import { Simulation } from '../../simulation/run/simulation.ts';
import { SECOND_US } from '../../util/time.ts';
import { SENTINEL_EVENTS } from '../arbitraries/failoverSteps.ts';
import type { ArbitraryRun } from '../arbitraries/printableRun.ts';
import { type Judge, timelineOf, withDuration, withTimeline } from './failingRun.ts';
import { type FaultLengthsUs, lengthened } from './faultLengths.ts';
import { tuningSeeds } from './otherSeeds.ts';
import { withOwnEnd, withRoles } from './roleTargets.ts';
import {
  isRepairEntry,
  namesOf,
  shiftedFrom,
  type TimelineEntries,
  withEarlierStart,
  withTargets,
} from './timelineEdits.ts';

/** A run that fails with no other seed would otherwise cost an attempt for each edit and seed. */
const MAX_TUNING_RUNS = 400;
/** An edit must make one of so many seeds fail that did not. */
const SCREENING_SEEDS = 4;
/** An entry is tried after each of the last so many events before it. */
const EVENTS_PER_ENTRY = 3;
const AWAITED_EVENTS: readonly EventName[] = [...SENTINEL_EVENTS, '+convert-to-slave', '+tilt', '-tilt'];

/** The entry follows one of the events that preceded it in this run: at once, or as late as it did. */
function* afterEvents(run: ArbitraryRun): Generator<TimelineEntries> {
  const timeline = timelineOf(run);
  const simulation = new Simulation(run.prepared, run.seed);
  const timed = simulation.timeline.entries;
  simulation.runTo(Math.min(simulation.endUs - 1, Math.max(0, ...timed.map(({ atUs }) => atUs))));
  // An entry waits from the action before the event on, so only the first event of each kind after an action counts.
  const events = uniqBy(
    simulation.recorder.announcements.flatMap(({ event, atUs }) => {
      const eventUs = atUs - simulation.zeroUs;
      const fromUs = timed.findLast((entry) => entry.atUs < eventUs)?.atUs;
      return fromUs !== undefined && AWAITED_EVENTS.includes(event) ? { event, eventUs, fromUs } : [];
    }),
    ({ event, fromUs }) => `${event} ${fromUs}`,
  );
  for (const [index, entry] of timeline.entries()) {
    const preceding = entry.after ? [] : events.filter(({ eventUs }) => eventUs < entry.atUs);
    for (const { event, eventUs, fromUs } of preceding.slice(-EVENTS_PER_ENTRY).reverse()) {
      // After an entry that waits itself, the time differs from seed to seed.
      const atUs = timeline.findLast((each) => each.atUs <= fromUs)!.atUs;
      for (const delayUs of new Set([0, 1000 * Math.floor((entry.atUs - eventUs) / 1000)]))
        yield timeline.with(index, { ...entry, atUs, after: { event, delayUs } });
    }
  }
}

/** A fault lasts longer, or an entry and all later ones come later. */
function* withMargins(run: ArbitraryRun, maxLengthsUs?: FaultLengthsUs): Generator<TimelineEntries> {
  const { timeline, deployment } = run.prepared.scenario;
  const failoverUs = SECOND_US * Math.ceil(promptFailoverMs(deployment) / 1000);
  for (const byUs of [2 * SECOND_US, failoverUs]) {
    const longer = (entry: TimelineEntry) => lengthened(entry, byUs, maxLengthsUs);
    for (const [index, entry] of timeline.entries()) {
      if (longer(entry) !== entry) yield timeline.with(index, longer(entry));
      if (index === 0 || entry.after !== undefined) continue;
      const later = shiftedFrom(timeline, index, byUs);
      yield later;
      // The earlier faults may have to last until this entry.
      yield later.map((each, position) => (position < index ? longer(each) : each));
    }
    if (timeline.length > 1) yield timeline.map(longer);
  }
}

const LATER_ROLES = [
  { kind: 'redis', role: '@selected', event: '+selected-slave' },
  { kind: 'sentinels', role: '@leader', event: '+elected-leader' },
] as const;

/** A fault may hit a node before the seed gives it its role. It then waits for the role. */
function* withLaterRoles(run: ArbitraryRun): Generator<TimelineEntries> {
  const { timeline, deployment } = run.prepared.scenario;
  for (const [index, entry] of timeline.entries()) {
    for (const { kind, role, event } of isRepairEntry(entry) ? [] : LATER_ROLES) {
      const isOfKind = (name: string) => deployment[kind].some((node) => node.name === name);
      if (!namesOf(entry).some(isOfKind)) continue;
      const fault = withTargets(entry, (target) => [
        ...new Set(target.map((name) => (isOfKind(name) ? role : name))),
      ]);
      const waiting = { atUs: timeline[0]!.atUs, after: { event, delayUs: 0 } };
      yield withOwnEnd(timeline, index, { ...fault, ...waiting }, namesOf(entry));
    }
  }
}

const lastEndUs = (timeline: TimelineEntries): number => Math.max(0, ...timeline.map(entryEndUs));

/** `run` must fail, and so does the result. */
export function portableRun(run: ArbitraryRun, judge: Judge, maxLengthsUs?: FaultLengthsUs): ArbitraryRun {
  const seeds = tuningSeeds(run.seed);
  let runsLeft = MAX_TUNING_RUNS;
  const passes = ({ prepared }: ArbitraryRun, seed: number) => {
    runsLeft--;
    return judge({ prepared, seed }) === null;
  };
  /** The seeds with which the check holds. Null once there are more than `limit`. */
  const missesOf = (candidate: ArbitraryRun, limit = Infinity): number[] | null => {
    const misses: number[] = [];
    for (const seed of seeds) if (passes(candidate, seed) && misses.push(seed) > limit) return null;
    return misses;
  };
  const failsToo = (candidate: ArbitraryRun) => !passes(candidate, run.seed);

  // A role can be the worse choice, as for a master that the Sentinels are about to replace.
  let best = withRoles(run, failsToo);
  let misses = missesOf(best)!;
  if (misses.length > 1 && best !== run && missesOf(run, misses.length - 2) !== null) {
    best = withRoles(
      run,
      (each, current) => failsToo(each) && missesOf(each, missesOf(current)!.length) !== null,
    );
    misses = missesOf(best)!;
  }
  while (misses.length > 0 && runsLeft > 0) {
    const current = best;
    for (const timeline of [
      ...withMargins(current, maxLengthsUs),
      ...afterEvents(current),
      ...withLaterRoles(current),
    ]) {
      if (runsLeft <= 0 || misses.length === 0) break;
      // The time that the cluster gets after the last action stays the same.
      const addedUs = Math.max(0, lastEndUs(timeline) - lastEndUs(timelineOf(current)));
      const candidate = withDuration(
        withTimeline(current, timeline),
        current.prepared.scenario.durationUs + addedUs,
      );
      if (!failsToo(candidate) || misses.slice(0, SCREENING_SEEDS).every((seed) => passes(candidate, seed)))
        continue;
      const fewer = missesOf(candidate, misses.length - 1);
      if (fewer !== null) [best, misses] = [candidate, fewer];
    }
    if (best === current) break;
  }
  // Before these edits, an earlier start may have missed the timers of the own seed.
  const earlier = withEarlierStart(timelineOf(best)).map((timeline) => withTimeline(best, timeline));
  return earlier.find((each) => failsToo(each) && missesOf(each, misses.length) !== null) ?? best;
}
