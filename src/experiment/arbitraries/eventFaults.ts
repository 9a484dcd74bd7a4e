/**
 * Random faults that begin at the steps of a failover, which are too short for a random time to hit. A trial
 * simulation finds their times. A fault changes nothing before it, so the resulting plain timeline hits the same steps.
 */

import { parseInstance } from '../../domain/runResult/eventPayloads.ts';
import { isAbruptEnd } from '../../domain/scenario/actionTable.ts';
import { prepareScenario } from '../../domain/scenario/preparedRun.ts';
import type { Action, Scenario, Target, TimelineEntry } from '../../domain/scenario/scenario.ts';
import { promptFailoverMs, retryMs, WAITS_MS } from '../../domain/scenario/timeSpans.ts';
import type { SimulationEvent } from '../../engine/world.ts';
import { createEventConverter } from '../../simulation/run/eventRecorder.ts';
import { nodeNamingOf } from '../../simulation/run/lazyRunResult.ts';
import { type MasterGroup, masterGroupsOf } from '../../simulation/run/masterGroups.ts';
import { currentMaster } from '../../simulation/run/nodeRoles.ts';
import { Simulation } from '../../simulation/run/simulation.ts';
import {
  FAILOVER_STEPS,
  type FailoverStep,
  MASTER_FAULT_KINDS,
  type Party,
  SENTINEL_EVENTS,
} from './failoverSteps.ts';
import type { FaultKind } from './faultKinds.ts';
import { type FaultAim, pickWrapping, US_PER_MS } from './faultTargets.ts';
import { briefMs, type FaultBuilder, type RunFault } from './faultTimelines.ts';

interface AimedFault {
  readonly draft: RunFault;
  readonly step: FailoverStep;
}

/** The nodes that the parties of a step stand for. */
type Roles = { readonly master: string } & Partial<
  Record<'emitter' | 'subject' | 'successor', string | undefined>
>;

function nodesOf(party: Party, roles: Roles, { servers, sentinels }: MasterGroup, pick: number): Target {
  if (party === 'sentinels') return sentinels;
  if (party !== 'replica' && party !== 'sentinel') return [roles[party] ?? roles.master];
  const all = party === 'replica' ? servers : sentinels;
  const others = all.filter((name) => !Object.values(roles).includes(name));
  return [pickWrapping(others.length > 0 ? others : all, pick)];
}

/** Undefined if the event names no server. */
function subjectOf(raw: SimulationEvent, { cluster, zeroUs }: Simulation): string | undefined {
  const { host } = parseInstance(createEventConverter(nodeNamingOf(cluster), zeroUs)(raw).message);
  return cluster.scenario.deployment.redis.find(({ name }) => name === host)?.name;
}

/** Advances the simulation, and yields each event with the first time at which an action can follow it. */
function* eventsUntil(simulation: Simulation, endUs: () => number): Generator<[SimulationEvent, number]> {
  const { bus, cluster, zeroUs } = simulation;
  const pending: SimulationEvent[] = [];
  bus.on('announce', (raw) => pending.push(raw));
  while (cluster.world.nextUs - zeroUs < endUs()) {
    simulation.runTo(cluster.world.nextUs - zeroUs);
    for (let raw = pending.shift(); raw !== undefined; raw = pending.shift())
      yield [raw, Math.min(endUs(), Math.max(raw.atUs - zeroUs, simulation.nowUs) + 1)];
  }
}

/** Null for a fault that cannot be ended early. */
function repairOf(fault: Action): Action | null {
  if (isAbruptEnd(fault.do) && 'target' in fault) return { do: 'start', target: fault.target };
  if (fault.do === 'pause') return { do: 'resume', target: fault.target };
  return fault.do === 'isolate' ? { do: 'rejoin', target: fault.target } : null;
}

/** The first fault makes a master fail, and most of the others are aimed at the failover that follows. */
class FailoverFaults {
  readonly #entries: TimelineEntry[] = [];
  readonly #scenario: Scenario;
  readonly #seed: number;
  readonly #builder: FaultBuilder;
  readonly #group: MasterGroup;
  readonly #failoverMs: number;
  readonly #untilMs: number;
  #simulation: Simulation | null = null;
  #lastBeginUs = 0;

  constructor(scenario: Scenario, seed: number, builder: FaultBuilder, group: MasterGroup) {
    this.#scenario = scenario;
    this.#seed = seed;
    this.#builder = builder;
    this.#group = group;
    this.#failoverMs = promptFailoverMs(scenario.deployment);
    this.#untilMs = builder.constraints.untilMs ?? Infinity;
  }

  build(first: RunFault, others: readonly RunFault[], kind: FaultKind): TimelineEntry[] {
    const builder = this.#builder;
    const steps = FAILOVER_STEPS.filter(({ kinds }) => builder.allowed(kinds).length > 0);
    const aimed: AimedFault[] = [];
    for (const draft of others) {
      if (draft.step === null || steps.length === 0) this.#add(builder.randomFault(draft));
      else aimed.push({ draft, step: pickWrapping(steps, draft.step) });
    }
    const early = aimed.filter(({ step }) => step.events === null);
    const waiting = aimed.filter(({ step }) => step.events !== null);
    // A replica is too stale for promotion after ten times down-after-milliseconds without its master.
    const leadMsOf = ({ draft }: AimedFault) =>
      300 + 3 * draft.other + (draft.extra % 6 === 5 ? Math.min(60_000, 12 * this.#group.downAfterMs) : 0);
    const maxLeadMs = Math.max(0, ...early.map(leadMsOf));
    const startMs = Math.max(0, Math.min(Math.max(first.atMs, maxLeadMs), this.#untilMs - this.#failoverMs));
    const roles = { master: this.#masterAt(Math.max(0, startMs - maxLeadMs) * US_PER_MS) };
    for (const fault of early) {
      const leadMs = Math.min(startMs, leadMsOf(fault));
      this.#addAimed(fault, (startMs - leadMs) * US_PER_MS, roles, leadMs);
    }
    const retryDelayMs = waiting.some(({ step }) => step.needsRetry) ? retryMs(this.#scenario.deployment) : 0;
    // A master that restarts at once is replaced only if it then loads for long enough.
    const isReboot = first.length === 'brief' && first.extra % 2 === 1;
    const forMs = first.forMs + (isReboot ? 0 : this.#failoverMs + retryDelayMs);
    const { sentinels } = this.#group;
    // Sentinels disagree about a master that only some of them reach.
    const peers = first.other % 2 === 0 ? sentinels : sentinels.slice(first.node % sentinels.length);
    const outage = this.#addFault(kind, { ...first, forMs }, startMs * US_PER_MS, {
      node: roles.master,
      peers,
    });
    this.#followFailover(waiting, roles, outage, forMs);
    return this.#entries;
  }

  #followFailover(waiting: AimedFault[], first: Roles, outage: TimelineEntry, outageMs: number): void {
    const { repairStep } = this.#builder.plan;
    let repair = repairStep === null ? null : repairOf(outage.verb);
    if (waiting.length === 0 && repair === null) return;
    const limitedUs = (atUs: number) => Math.min(atUs, this.#untilMs * US_PER_MS);
    // The old master is demoted and resyncs only after its return.
    const waitUs = (outageMs + WAITS_MS.restart()) * US_PER_MS;
    let [roles, fromUs, votes] = [first, outage.atUs, 0];
    const simulation = this.#trial();
    for (const [raw, atUs] of eventsUntil(simulation, () => limitedUs(fromUs + waitUs))) {
      if (atUs <= fromUs) continue;
      if (raw.event === '+selected-slave') roles = { ...roles, successor: subjectOf(raw, simulation) };
      // The first vote is the candidate's own.
      if (raw.event === '+vote-for-leader' && ++votes === 1) continue;
      if (repair !== null && raw.event === pickWrapping(SENTINEL_EVENTS, repairStep!)) {
        this.#add([{ atUs, verb: repair }]);
        repair = null;
      }
      const count = 1 + waiting.findIndex(({ step }) => step.isNextFailover) || waiting.length;
      const due = waiting
        .slice(0, count)
        .find(({ step, draft }) => pickWrapping(step.events!, draft.step! >> 8) === raw.event);
      if (due !== undefined) {
        const { step, draft } = due;
        waiting.splice(waiting.indexOf(due), 1);
        const delayMs = draft.node % 3 === 0 ? 0 : draft.atMs % (step.withinMs ?? 1);
        const beginUs = limitedUs(atUs + delayMs * US_PER_MS);
        this.#addAimed(due, beginUs, { ...roles, emitter: raw.node, subject: subjectOf(raw, simulation) });
        if (step.isNextFailover)
          [roles, fromUs, votes] = [{ master: roles.successor ?? roles.master }, beginUs, 0];
      }
      if (waiting.length === 0 && repair === null) return;
    }
    // A fault whose event has not come still counts. It begins after the others, so that it does not move their steps.
    const lastUs = Math.max(fromUs + this.#failoverMs * US_PER_MS, this.#lastBeginUs);
    for (const { draft } of waiting) {
      const atMs = Math.min(this.#untilMs, Math.ceil(lastUs / US_PER_MS) + (draft.atMs % this.#failoverMs));
      this.#entries.push(...this.#builder.randomFault({ ...draft, atMs }));
    }
  }

  #addAimed({ draft, step }: AimedFault, atUs: number, roles: Roles, leadMs = 0): void {
    const node = nodesOf(step.target, roles, this.#group, draft.node)[0]!;
    const peers = step.peer && nodesOf(step.peer, { ...roles, subject: node }, this.#group, draft.other);
    const sized =
      step.length === 'brief'
        ? { ...draft, forMs: briefMs(draft), staysDown: false }
        : { ...draft, forMs: draft.forMs + (step.length === 'failover' ? leadMs + this.#failoverMs : 0) };
    this.#addFault(this.#builder.kindOf(draft, step.kinds), sized, atUs, { node, peers });
  }

  #addFault(kind: FaultKind, draft: RunFault, atUs: number, aim: FaultAim): TimelineEntry {
    const entries = this.#builder.fault(kind, draft, atUs, { ...aim, masterName: this.#group.name });
    this.#lastBeginUs = Math.max(this.#lastBeginUs, atUs);
    this.#add(entries);
    return entries[0]!;
  }

  #add(entries: readonly TimelineEntry[]): void {
    this.#entries.push(...entries);
    for (const entry of entries) this.#simulation?.add(entry);
  }

  #masterAt(atUs: number): string {
    const { master, name, servers } = this.#group;
    if ([...this.#scenario.timeline, ...this.#entries].every((entry) => entry.atUs >= atUs)) return master;
    this.#trial().runTo(atUs - 1);
    const reported = currentMaster(this.#trial().cluster, name);
    return servers.find((server) => server === reported) ?? master;
  }

  #trial(): Simulation {
    const timeline = [...this.#scenario.timeline, ...this.#entries].sort((a, b) => a.atUs - b.atUs);
    this.#simulation ??= new Simulation(
      prepareScenario({ ...this.#scenario, timeline, durationUs: Infinity }),
      this.#seed,
    );
    return this.#simulation;
  }
}

/** The faults to add to the timeline of `scenario`, for this seed. Null if the plan cannot cause a failover. */
export function faultsAtFailover(
  scenario: Scenario,
  seed: number,
  builder: FaultBuilder,
): TimelineEntry[] | null {
  const [first, ...others] = builder.drafts;
  const kinds = builder.allowed(MASTER_FAULT_KINDS);
  const groups = masterGroupsOf(scenario.deployment).filter(({ sentinels }) => sentinels.length > 0);
  if (first === undefined || kinds.length === 0 || groups.length === 0) return null;
  // The clients write to the first master.
  const group = pickWrapping(groups, first.extra % 4 === 3 ? first.node : 0);
  return new FailoverFaults(scenario, seed, builder, group).build(
    first,
    others,
    builder.kindOf(first, kinds),
  );
}
