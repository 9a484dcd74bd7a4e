/**
 * Simulates a run and records what its run result lacks: each Sentinel's state when it acted, and each
 * client's individual writes and waits.
 */

import type { ClientSpec, WriteRecord } from '../../models/client/state.ts';
import { receivedKindOf } from '../../models/client/tasks.ts';
import type { SentinelDisk, SentinelState } from '../../models/sentinel/index.ts';
import { masterByName } from '../../models/sentinel/state.ts';
import { parseInstance } from '../domain/runResult/eventPayloads.ts';
import type { LostWrite } from '../domain/runResult/lostWrites.ts';
import type { RunDocument } from '../domain/runResult/runDocument.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import type { ClientPlan, Scenario } from '../domain/scenario/scenario.ts';
import { assertWithinLimits } from '../domain/scenario/scenarioLimits.ts';
import type { SimulationEvent } from '../engine/world.ts';
import type { Program } from '../engine/worldPlan.ts';
import { runtimeOf } from '../platforms/runtime/containerRuntime.ts';
import { createEndpointResolver, isFormerAddress, nodeAt } from '../simulation/run/addressResolution.ts';
import { findClientLostWrites, writeRecordsOf } from '../simulation/run/clientLostWrites.ts';
import type { Cluster } from '../simulation/run/cluster.ts';
import { clientProcessNames } from '../simulation/run/machineLayout.ts';
import { processOf } from '../simulation/run/nodeRoles.ts';
import { withActualDuration } from '../simulation/run/simulate.ts';
import { Simulation } from '../simulation/run/simulation.ts';
import { toMs } from '../util/time.ts';
import { lockoutOf } from './clientLockout.ts';
import { type MasterView, masterView, type SentinelStateReader } from './masterView.ts';
import { type ServerRefusal, serverRefusals } from './serverRefusals.ts';
import { traceClient, type Wait, WaitTracker } from './traceClient.ts';

/**
 * A Sentinel's view of a master at one instant. At an event, the view is taken before the event takes effect.
 */
export interface SentinelObservation {
  readonly t: number;
  readonly node: string;
  /**
   * The trigger: an event name, `action` just before a timeline action, `probe` for a periodic sample, or
   * `end` at the end of the run.
   */
  readonly event: string;
  readonly view: MasterView;
}

/** Consecutive writes that were not acknowledged. */
export interface UnacknowledgedSpan {
  /** The time of the preceding acknowledgement, or null if there was none. */
  readonly from: number | null;
  /** The time of the next acknowledgement, or null if none came before the end of the run. */
  readonly to: number | null;
  readonly writes: number;
}

export interface ClientObservation {
  readonly name: string;
  readonly spans: readonly UnacknowledgedSpan[];
  /** The client's lost writes. Null unless exactly one live master exists at the end. */
  readonly lost: readonly LostWrite[] | null;
}

export interface ResultWithClients {
  readonly document: RunDocument;
  readonly clients: readonly ClientObservation[];
}

export interface ObservedRun extends ResultWithClients {
  /** In order of time. */
  readonly observations: readonly SentinelObservation[];
  readonly refusals: readonly ServerRefusal[];
  /** Client name → its long waits, as one list per connection. */
  readonly waits: ReadonlyMap<string, readonly (readonly ClientWait[])[]>;
  /** Client name → why the nodes refuse it after a rollout. */
  readonly lockouts: ReadonlyMap<string, string | null>;
  readonly plans: readonly ClientPlan[];
  readonly scenario: PreparedRun['scenario'];
  /** Continues the same run past its end without further actions, and returns the longer result. */
  continued(): ResultWithClients;
}

/** A long wait of a client, with node names instead of addresses and times in ms after time zero. */
export interface ClientWait extends Omit<Wait, 'fromUs' | 'untilUs'> {
  readonly from: number;
  readonly until: number | null;
}

function collectClientWaits(
  { cluster, zeroUs }: Simulation,
  trackers: ReadonlyMap<string, WaitTracker>,
): ObservedRun['waits'] {
  const { world, scenario } = cluster;
  const nodeAtEndpoint = createEndpointResolver(cluster);
  const nodeNameOf = (endpoint: string, client: string) => nodeAtEndpoint(endpoint, client) ?? endpoint;
  const toClientWait = (client: string) => (wait: Wait) => {
    const { fromUs, untilUs, awaited, by } = wait;
    return {
      ...wait,
      from: toMs(fromUs - zeroUs),
      until: untilUs === null ? null : toMs(untilUs - zeroUs),
      awaited: awaited === null ? null : { ...awaited, endpoint: nodeNameOf(awaited.endpoint, client) },
      by: by === '' ? '' : nodeNameOf(by, client),
    };
  };
  return new Map(
    scenario.clients.map((client) => [
      client.name,
      clientProcessNames(client, scenario.deployment).flatMap((name) => {
        const tracker = trackers.get(name);
        if (tracker === undefined) return [];
        const pending = processOf(cluster, name).status === 'down' ? [] : tracker.pending(world.nowUs);
        return [[...tracker.waits, ...pending].map(toClientWait(client.name))];
      }),
    ]),
  );
}

/** Events whose cause can only be read from the Sentinel's internal state. */
const OBSERVED_EVENTS: ReadonlySet<string> = new Set([
  '+sdown',
  '-sdown',
  '+odown',
  '-odown',
  '+try-failover',
  'next-failover-delay',
  '+elected-leader',
  '-failover-abort-not-elected',
  '-failover-abort-no-good-slave',
  '-failover-abort-slave-timeout',
  '+selected-slave',
  '+failover-state-wait-promotion',
  '+promoted-slave',
  '+convert-to-slave',
  '+failover-end',
]);

/**
 * Time added to down-after plus twice failover-timeout when a run is extended. By then TILT has ended and
 * every delayed Sentinel has retried.
 */
const SETTLE_MS = 45_000;

/**
 * Extends the scenario, without further actions, so that every Sentinel has time for another failover
 * attempt.
 */
function extendScenario(scenario: Scenario): Scenario {
  const { timeline, durationUs, deployment } = scenario;
  const masters = deployment.sentinels.flatMap(({ config }) => config.masters);
  const waits = masters.map(({ downAfterMs, failoverTimeoutMs }) => downAfterMs + 2 * failoverTimeoutMs);
  return {
    ...scenario,
    timeline: timeline.filter(({ atUs }) => atUs <= durationUs),
    durationUs: durationUs + (Math.max(0, ...waits) + SETTLE_MS) * 1000,
  };
}

/** Runs the simulation as `simulate` does, and also records the internal state that the run result lacks. */
export function observeRun(given: PreparedRun, seed: number): ObservedRun {
  assertWithinLimits(given);
  const prepared = withActualDuration(given, seed);
  const endUs = prepared.scenario.durationUs;
  const extended = { ...prepared, scenario: extendScenario(prepared.scenario) };
  const trackers = new Map<string, WaitTracker>();
  const wrapClient = (client: Program) => {
    const tracker = new WaitTracker((client.spec as ClientSpec).task);
    trackers.set(client.name, tracker);
    return traceClient(client, tracker);
  };
  const simulation = new Simulation(extended, seed, { literalTicks: false, overhear: wrapClient });
  const { cluster, zeroUs, bus } = simulation;
  const observations: SentinelObservation[] = [];
  const observe = (event: string) => observeAllSentinels(cluster, zeroUs, event, observations);
  const onEvent = (simulationEvent: SimulationEvent) =>
    observeEvent(cluster, zeroUs, simulationEvent, observations);
  const onActing = () => observe('action');
  bus.on('announce', onEvent);
  bus.on('acting', onActing);
  const intervalUs = probeIntervalUs(endUs);
  for (let us = intervalUs; us < endUs; us += intervalUs) simulation.at(us, () => observe('probe'));
  simulation.runTo(endUs);
  observe('end');
  bus.off('announce', onEvent);
  bus.off('acting', onActing);
  const resultSoFar = () => {
    const document = simulation.document();
    return { document, clients: observeClients(cluster, zeroUs, document) };
  };
  const run = resultSoFar();
  const waits = collectClientWaits(simulation, trackers);
  let continued: ResultWithClients | null = null;
  return {
    ...run,
    observations,
    waits,
    lockouts: new Map(
      simulation.cluster.scenario.clients.map((each) => [each.name, lockoutOf(simulation.cluster, each)]),
    ),
    plans: prepared.scenario.clients,
    scenario: prepared.scenario,
    refusals: serverRefusals(simulation, () => new Simulation(extended, seed)),
    continued: () => {
      if (continued === null) simulation.runTo();
      continued ??= resultSoFar();
      return continued;
    },
  };
}

const MIN_PROBE_INTERVAL_US = 100_000;
const MAX_PROBES = 1000;

/** Returns the interval at which all Sentinels are sampled in a run of this duration. */
export function probeIntervalUs(durationUs: number): number {
  return Math.max(MIN_PROBE_INTERVAL_US, Math.ceil(durationUs / MAX_PROBES));
}

function observeEvent(
  cluster: Cluster,
  zeroUs: number,
  simulationEvent: SimulationEvent,
  into: SentinelObservation[],
): void {
  const { event, message, process, atUs, node } = simulationEvent;
  if (!OBSERVED_EVENTS.has(event)) return;
  const state = cluster.world.state.processes[process]!.state as SentinelState | null;
  if (state === null) return;
  const name = event === 'next-failover-delay' ? null : parseInstance(message).master;
  for (const id of state.masterIds) {
    const master = state.instances[id]!;
    if (name !== null && masterByName(state, name) !== master) continue;
    const view = masterView(state, master, createStateReader(cluster, node, atUs, zeroUs));
    into.push({ t: toMs(atUs - zeroUs), node, event, view });
  }
}

function observeAllSentinels(
  cluster: Cluster,
  zeroUs: number,
  event: string,
  into: SentinelObservation[],
): void {
  const { world, scenario } = cluster;
  for (const { name } of scenario.deployment.sentinels) {
    const { status, state } = processOf(cluster, name);
    if (status !== 'running' || state === null) continue;
    const sentinel = state as SentinelState;
    const reader = createStateReader(cluster, name, world.nowUs, zeroUs);
    for (const id of sentinel.masterIds) {
      const view = masterView(sentinel, sentinel.instances[id]!, reader);
      into.push({ t: toMs(world.nowUs - zeroUs), node: name, event, view });
    }
  }
}

/** Label for a master whose hostname did not resolve, so that Sentinel has no address for it (S-HOST-2). */
const UNRESOLVED_LABEL = 'a server whose hostname does not resolve';

export function createStateReader(
  cluster: Cluster,
  name: string,
  atUs: number,
  zeroUs: number,
): SentinelStateReader {
  const { state } = cluster.world;
  const { machine } = state.processes[cluster.processByName.get(name)!]!;
  const { clockOffsetUs } = state.machines[machine]!;
  return {
    name,
    wallUs: atUs + clockOffsetUs,
    toRunMs: (wallUs) => toMs(wallUs - clockOffsetUs - zeroUs),
    nameOf: ({ ip, port }) =>
      ip === '' ? UNRESOLVED_LABEL : (nodeAt(cluster, { host: ip, port }, name) ?? ip),
    isFormer: ({ ip, port }) => isFormerAddress(cluster, { host: ip, port }),
    nameOfId: (id) => nameOfId(cluster, id),
  };
}

function nameOfId(cluster: Cluster, id: string): string {
  const owner = cluster.scenario.deployment.sentinels.find(({ name }) => {
    const { state, disk } = processOf(cluster, name);
    return (state as SentinelState | null)?.myId === id || (disk as SentinelDisk).saved?.myId === id;
  });
  const hasScripts = cluster.scenario.deployment.containerSetup !== undefined;
  return owner?.name ?? (hasScripts ? runtimeOf(cluster.world).formerSentinelIds().get(id) : undefined) ?? id;
}

function observeClients(cluster: Cluster, zeroUs: number, document: RunDocument): ClientObservation[] {
  return cluster.scenario.clients.flatMap((client) => {
    const records = writeRecordsOf(cluster, client);
    if (!document.clients.some(({ name }) => name === client.name)) return [];
    return [
      {
        name: client.name,
        spans: records
          .filter(({ task }) => receivedKindOf(task) === null)
          .flatMap((record) => unacknowledgedSpans(record, zeroUs)),
        lost: findClientLostWrites(cluster, zeroUs, document, client),
      },
    ];
  });
}

/**
 * Finds the unacknowledged writes from gaps in the sequence numbers. Writes are numbered consecutively, so a
 * missing number was refused between its neighbours.
 */
export function unacknowledgedSpans(
  client: Pick<WriteRecord, 'ackedSequences' | 'ackedAtUs' | 'sequence'>,
  zeroUs: number,
): UnacknowledgedSpan[] {
  const spans: UnacknowledgedSpan[] = [];
  let from: number | null = null;
  let next = 0;
  client.ackedSequences.forEach((sequence, index) => {
    const at = toMs(client.ackedAtUs[index]! - zeroUs);
    if (sequence > next) spans.push({ from, to: at, writes: sequence - next });
    from = at;
    next = sequence + 1;
  });
  if (client.sequence > next) spans.push({ from, to: null, writes: client.sequence - next });
  return spans;
}
