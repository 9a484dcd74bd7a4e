/**
 * Random faults that begin at the steps of a failover, which are too short for a random time to hit. A trial
 * simulation finds their times. A fault changes nothing before it, so the resulting plain timeline hits the same steps.
 */

import fc from 'fast-check';
import type { EventName } from '../../../models/events.ts';
import { parseInstance, parseSwitch } from '../../domain/runResult/eventPayloads.ts';
import { prepareScenario } from '../../domain/scenario/preparedRun.ts';
import type { Scenario, TimelineEntry } from '../../domain/scenario/scenario.ts';
import { promptFailoverMs, retryMs } from '../../domain/scenario/timeSpans.ts';
import type { SimulationEvent } from '../../engine/world.ts';
import { createEventConverter } from '../../simulation/run/eventRecorder.ts';
import { nodeNamingOf } from '../../simulation/run/lazyRunResult.ts';
import { firstMaster } from '../../simulation/run/masterGroups.ts';
import { currentMaster } from '../../simulation/run/nodeRoles.ts';
import { Simulation } from '../../simulation/run/simulation.ts';
import { buildFault } from './buildFault.ts';
import { type FaultDraft, type FaultPlan, faultKindOf } from './faultDrafts.ts';
import { pickWrapping, US_PER_MS } from './faultTargets.ts';
import {
  buildFaultTimeline,
  completeTimeline,
  type FaultConstraints,
  MIN_FAULT_MS,
  scaledDraftsOf,
  usableKindsOf,
} from './faultTimelines.ts';

const OUTAGE_KINDS = ['kill', 'isolate', 'pause', 'power-off'] as const;
type OutageKind = (typeof OUTAGE_KINDS)[number];

interface Trigger {
  readonly event: EventName;
  /** The Sentinel that emits the event, or the replica that it is about. */
  readonly target: 'sentinel' | 'replica';
  /** Used if the run allows it. Default: any outage. */
  readonly kind?: OutageKind;
  /** Set if the attempt may fail, so that the master must stay down until the next one. */
  readonly needsRetry?: true;
}

/** Shrinking moves towards the first. */
const TRIGGERS: readonly Trigger[] = [
  { event: '+switch-master', target: 'replica' },
  { event: '+promoted-slave', target: 'replica' },
  { event: '+elected-leader', target: 'sentinel', kind: 'kill', needsRetry: true },
  { event: '+elected-leader', target: 'sentinel', needsRetry: true },
  { event: '+selected-slave', target: 'replica', needsRetry: true },
  { event: '+odown', target: 'sentinel', kind: 'isolate', needsRetry: true },
  { event: '+vote-for-leader', target: 'sentinel', needsRetry: true },
];

/** The first fault of the run takes the master down, and the next ones wait for `triggers`. */
export interface EventPlan {
  readonly triggers: readonly Trigger[];
  /** The last partition that has begun by then heals when the first Sentinel votes for another. */
  readonly healsDuringVote: boolean;
}

/** Null for a run whose faults all begin at random times. */
export const eventPlans: fc.Arbitrary<EventPlan | null> = fc.noBias(
  fc.option(
    fc.record({
      triggers: fc.array(fc.constantFrom(...TRIGGERS), { minLength: 1, maxLength: 2 }),
      healsDuringVote: fc.constantFrom(false, false, false, true),
    }),
    { freq: 3 },
  ),
);

function outageEntries(kind: OutageKind, node: string, { forMs, staysDown }: FaultDraft): TimelineEntry[] {
  const [target, forUs] = [[node], forMs * US_PER_MS];
  if (kind === 'isolate' || kind === 'pause') return [{ atUs: 0, verb: { do: kind, target, forUs } }];
  const down: TimelineEntry = { atUs: 0, verb: { do: kind, target } };
  return staysDown ? [down] : [down, { atUs: forUs, verb: { do: 'start', target } }];
}

/** Undefined if the event names an address that belongs to no server. */
function targetOf(
  { target }: Trigger,
  raw: SimulationEvent,
  { cluster, zeroUs }: Simulation,
): string | undefined {
  if (target === 'sentinel') return raw.node;
  const { message } = createEventConverter(nodeNamingOf(cluster), zeroUs)(raw);
  const host = raw.event === '+switch-master' ? parseSwitch(message).to : parseInstance(message).host;
  return cluster.scenario.deployment.redis.find(({ name }) => name === host)?.name;
}

/** Advances the simulation, and yields each event with the first time at which an action can follow it. */
function* eventsUntil(simulation: Simulation, endUs: number): Generator<[SimulationEvent, number]> {
  const { bus, cluster, zeroUs } = simulation;
  const pending: SimulationEvent[] = [];
  bus.on('announce', (raw) => pending.push(raw));
  while (cluster.world.nextUs - zeroUs < endUs) {
    simulation.runTo(cluster.world.nextUs - zeroUs);
    for (let raw = pending.shift(); raw !== undefined; raw = pending.shift())
      yield [raw, Math.min(endUs, Math.max(raw.atUs - zeroUs, simulation.nowUs) + 1)];
  }
}

/** The faults to add to the timeline of `scenario`, for this seed. */
export function buildRunFaults(
  scenario: Scenario,
  seed: number,
  plan: FaultPlan,
  eventPlan: EventPlan | null,
  constraints: FaultConstraints,
): TimelineEntry[] {
  const { deployment } = scenario;
  const kinds = usableKindsOf(deployment, plan, constraints);
  const outageKinds = OUTAGE_KINDS.filter((kind) => kinds.includes(kind));
  const [first, ...others] = scaledDraftsOf(deployment, plan, constraints);
  if (eventPlan === null || first === undefined || outageKinds.length === 0)
    return buildFaultTimeline(deployment, plan, constraints);

  const { untilMs = Infinity, heals } = constraints;
  const randomFault = (draft: FaultDraft) =>
    buildFault(faultKindOf(draft, plan.weights, kinds), draft, deployment);
  const waiting = eventPlan.triggers
    .slice(0, others.length)
    .map((trigger, index) => ({ trigger, draft: others[index]! }));
  const faults = others.slice(waiting.length).flatMap(randomFault);
  const timeline = [...scenario.timeline, ...faults].sort((a, b) => a.atUs - b.atUs);
  const needsTrial = timeline.length > 0 || waiting.length > 0 || eventPlan.healsDuringVote;
  const simulation = needsTrial
    ? new Simulation(prepareScenario({ ...scenario, timeline, durationUs: Infinity }), seed)
    : null;
  const add = (entry: TimelineEntry) => {
    faults.push(entry);
    simulation?.add(entry);
  };
  const limited = (forMs: number, atMs: number) =>
    Math.max(MIN_FAULT_MS, Math.min(forMs, heals ? Math.floor(untilMs - atMs) : Infinity));
  const partitioned: string[] = [];
  const addOutage = (
    node: string,
    atUs: number,
    minMs: number,
    draft: FaultDraft,
    preferred?: OutageKind,
  ) => {
    const kind = outageKinds.find((each) => each === preferred) ?? pickWrapping(outageKinds, draft.extra);
    const forMs = limited(minMs + draft.forMs, atUs / US_PER_MS);
    if (kind === 'isolate') partitioned.push(node);
    for (const entry of outageEntries(kind, node, { ...draft, forMs }))
      add({ ...entry, atUs: atUs + entry.atUs });
  };

  const failoverMs = promptFailoverMs(deployment);
  const startMs = Math.max(0, Math.min(first.atMs, untilMs - failoverMs));
  const endMs = Math.min(untilMs, startMs + failoverMs);
  const extraMs = waiting.some(({ trigger }) => trigger.needsRetry) ? retryMs(deployment) : 0;
  simulation?.runTo(startMs * US_PER_MS - 1);
  const master = (simulation && currentMaster(simulation.cluster)) ?? firstMaster(deployment);
  addOutage(master, startMs * US_PER_MS, failoverMs + extraMs, first);
  if (simulation === null) return completeTimeline(deployment, faults, constraints);
  let votes = 0;
  for (const [raw, atUs] of eventsUntil(simulation, endMs * US_PER_MS)) {
    // The first vote is the candidate's own.
    if (raw.event === '+vote-for-leader' && ++votes === 1) continue;
    if (
      raw.event === '+vote-for-leader' &&
      votes === 2 &&
      eventPlan.healsDuringVote &&
      partitioned.length > 0
    )
      add({ atUs, verb: { do: 'rejoin', target: partitioned.slice(-1) } });
    const due = waiting.find(({ trigger }) => trigger.event === raw.event);
    const node = due && targetOf(due.trigger, raw, simulation);
    if (due === undefined || node === undefined) continue;
    waiting.splice(waiting.indexOf(due), 1);
    addOutage(node, atUs, due.trigger.target === 'replica' ? failoverMs : 0, due.draft, due.trigger.kind);
  }
  // A fault whose event has not come still counts towards `minFaults`.
  const late = waiting.flatMap(({ draft }) =>
    randomFault({ ...draft, atMs: endMs, forMs: limited(draft.forMs, endMs) }),
  );
  return completeTimeline(deployment, [...faults, ...late], constraints);
}
