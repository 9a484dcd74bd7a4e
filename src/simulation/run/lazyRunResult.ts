/** Builds the run result of a simulation. */

import type { WriteRecord } from '../../../models/client/state.ts';
import type { SentinelDisk, SentinelState } from '../../../models/sentinel/index.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { fullResyncsOf } from '../../domain/metrics/resyncs.ts';
import { splitBrainWithin } from '../../domain/metrics/splitBrain.ts';
import { unsimulatedCommandsOf } from '../../domain/runResult/actions/unsimulatedCommands.ts';
import { failoversOf } from '../../domain/runResult/failovers.ts';
import { summarizeLostWrites } from '../../domain/runResult/lostWrites.ts';
import { measureClient } from '../../domain/runResult/measureClient.ts';
import type { NextCrash } from '../../domain/runResult/nextCrash.ts';
import type { RunAction, RunClient, RunDocument, RunEvent } from '../../domain/runResult/runDocument.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import { lazy, memoize } from '../../util/memoize.ts';
import { VERSION } from '../../util/version.ts';
import { haveAddressesChanged, isFormerAddress, nodeAt } from './addressResolution.ts';
import { findClientLostWrites, writeRecordsOf } from './clientLostWrites.ts';
import { clientReachOf, withoutWrites } from './clientReach.ts';
import type { Cluster } from './cluster.ts';
import type { HealthProblem } from './clusterHealth.ts';
import { unfinishedWorkOf } from './clusterHealth.ts';
import { evaluateExpectations } from './evaluateExpectations.ts';
import { createEventConverter, type NodeNaming, toRunEvents } from './eventRecorder.ts';
import { idleSpansOf } from './idleTime.ts';
import { replicationRootOf } from './masterGroups.ts';
import { processOf } from './nodeRoles.ts';
import { finalViews } from './nodeViews.ts';
import { supervisorOf } from './platform.ts';
import { unmodelledInputOf } from './scriptAssumptions.ts';
import { clientStartUs, type SimulationContext } from './simulationContext.ts';
import type { Timeline } from './timeline.ts';
import { measureWriteLoad } from './writeLoad.ts';

/** The run result of a simulation up to now. Each part is computed when it is first read. */
export class LazyDocument implements RunDocument {
  readonly schema = 'sentinelsim/run/1';
  readonly source = `sentinelsim ${VERSION}`;
  readonly #context: SimulationContext;
  readonly #timeline: Timeline;
  #convertedEvents: ReturnType<typeof toRunEvents> | null = null;
  #startUp: readonly RunEvent[] | null = null;
  #actions: RunAction[] | null = null;
  #failovers: RunDocument['failovers'] | null = null;
  #clients: RunClient[] | null = null;
  #final: RunDocument['final'] | null = null;

  readonly #tryNextCrash: () => NextCrash | undefined;

  constructor(context: SimulationContext, timeline: Timeline, tryNextCrash: () => NextCrash | undefined) {
    this.#tryNextCrash = lazy(tryNextCrash);
    this.#context = context;
    this.#timeline = timeline;
  }

  get #scenario(): Scenario {
    return this.#context.cluster.scenario;
  }

  get scenario(): string {
    return this.#scenario.name;
  }

  get about(): string {
    return this.#scenario.about;
  }

  get seed(): number {
    return this.#context.seed;
  }

  get durationMs(): number {
    const { cluster, zeroUs } = this.#context;
    return (cluster.world.nowUs - zeroUs) / 1000;
  }

  get #allEvents(): ReturnType<typeof toRunEvents> {
    const { cluster, recorder, zeroUs } = this.#context;
    this.#convertedEvents ??= toRunEvents(recorder.announcements, nodeNamingOf(cluster), zeroUs);
    return this.#convertedEvents;
  }

  get startUp(): readonly RunEvent[] {
    this.#startUp ??= this.#allEvents.startUp();
    return this.#startUp;
  }

  get events(): readonly RunEvent[] {
    return this.#allEvents.events;
  }

  get actions(): readonly RunAction[] {
    this.#actions ??= this.#timeline.actions();
    return this.#actions;
  }

  get failovers(): RunDocument['failovers'] {
    this.#failovers ??= failoversOf(
      this.events,
      this.#scenario.deployment.sentinels.map(({ name }) => name),
    ).map((each) => this.#context.recorder.withLastOkTimes(each, this.#context.zeroUs));
    return this.#failovers;
  }

  get clients(): readonly RunClient[] {
    this.#clients ??= measureClients(this.#context, this);
    return this.#clients;
  }

  get load(): RunDocument['load'] {
    return measureWriteLoad(this.#context);
  }

  get fullResyncs(): RunDocument['fullResyncs'] {
    const { cluster, recorder, zeroUs } = this.#context;
    const events = recorder.resyncEvents.filter(({ atUs }) => atUs >= zeroUs);
    if (!events.some(({ event }) => event === 'full-resync-needed')) return undefined;
    return fullResyncsOf(events.map(createEventConverter(nodeNamingOf(cluster), zeroUs)));
  }

  get unmeasuredSplitBrain(): RunDocument['unmeasuredSplitBrain'] {
    const { cluster, zeroUs } = this.#context;
    const spans = splitBrainWithin(this, clientReachOf(cluster).unreachedSpans(zeroUs)).flatMap((span) =>
      withoutWrites(cluster, zeroUs, span),
    );
    return spans.length === 0 ? undefined : spans;
  }

  get ineffectiveActions(): RunDocument['ineffectiveActions'] {
    const actions = this.#timeline.ineffectiveActions();
    return actions.length === 0 ? undefined : actions;
  }

  get unsimulatedCommands(): RunDocument['unsimulatedCommands'] {
    const names = unsimulatedCommandsOf(this.actions, this.#scenario.deployment);
    return names.length === 0 ? undefined : names;
  }

  get final(): RunDocument['final'] {
    this.#final ??= finalViews(this.#context.cluster);
    return this.#final;
  }

  /** Not a part of the stored result. */
  get unfinished(): readonly HealthProblem[] {
    return unfinishedWorkOf(this.#context.cluster);
  }

  /** Takes further runs, so `toPlain` leaves it out. */
  get nextCrash(): RunDocument['nextCrash'] {
    return this.#tryNextCrash();
  }

  get expectations(): RunDocument['expectations'] {
    return evaluateExpectations(this.#scenario, this);
  }

  get unmodelled(): string[] {
    const { world, scenario } = this.#context.cluster;
    const assumed =
      scenario.deployment.containerSetup === undefined ? [] : supervisorOf(world)!.assumptions();
    return [...unmodelledInputOf(scenario.deployment), ...assumed];
  }

  /** Computes all parts and returns them as plain data. */
  toPlain(): RunDocument {
    const { unsimulatedCommands } = this;
    return {
      schema: this.schema,
      scenario: this.scenario,
      about: this.about,
      seed: this.seed,
      source: this.source,
      durationMs: this.durationMs,
      startUp: this.startUp,
      events: this.events,
      actions: this.actions,
      failovers: this.failovers,
      clients: this.clients,
      ...(this.load && { load: this.load }),
      ...(this.fullResyncs && { fullResyncs: this.fullResyncs }),
      ...(this.unmeasuredSplitBrain && { unmeasuredSplitBrain: this.unmeasuredSplitBrain }),
      ...(this.ineffectiveActions && { ineffectiveActions: this.ineffectiveActions }),
      ...(unsimulatedCommands && { unsimulatedCommands }),
      final: this.final,
      expectations: this.expectations,
      unmodelled: this.unmodelled,
    };
  }
}

const messageCacheOf = memoize((_: Scenario) => new Map<string, string>());

/**
 * True if a Sentinel monitors a master by a hostname other than its node name. With announce-hostnames, that
 * alias appears in the Sentinel's messages.
 */
function monitorsByAlias({ aliases, sentinels }: Deployment): boolean {
  return sentinels.some(({ config }) => config.masters.some(({ host }) => aliases.has(host)));
}

/** Returns the mapping from the addresses and ids in event messages to node names. */
export function nodeNamingOf(cluster: Cluster): NodeNaming {
  const { deployment } = cluster.scenario;
  const isFlat = cluster.world.plan.routes === undefined && !haveAddressesChanged(cluster);
  const names = new Map(isFlat ? cluster.nameByAddress : []);
  if (deployment.containerSetup !== undefined) {
    for (const [id, name] of supervisorOf(cluster.world)!.formerSentinelIds()) names.set(id, name);
  }
  for (const { name } of deployment.sentinels) {
    const { state, disk } = processOf(cluster, name);
    // A Sentinel that cannot write its configuration file has its id only in memory.
    for (const id of [(disk as SentinelDisk).saved?.myId, (state as SentinelState | null)?.myId])
      if (id !== undefined) names.set(id, name);
  }
  if (isFlat && !monitorsByAlias(deployment)) return { names, cache: messageCacheOf(cluster.scenario) };
  const naming: NodeNaming = {
    names,
    nodeAt: (host, port, from, atUs) => nodeAt(cluster, { host, port }, from, atUs),
  };
  if (deployment.kubernetes === undefined && !haveAddressesChanged(cluster)) return naming;
  return {
    ...naming,
    isFormerAddress: (host, atUs, port) => isFormerAddress(cluster, { host, port }, atUs),
    variesInTime: haveAddressesChanged(cluster),
  };
}

function measureClients(
  context: SimulationContext,
  document: Pick<RunDocument, 'events' | 'actions'>,
): RunClient[] {
  const { cluster, zeroUs } = context;
  const { world, scenario } = cluster;
  const recordsOfEach = scenario.clients.map((client) => writeRecordsOf(cluster, client));
  const all = recordsOfEach.flat();
  const roots = scenario.clients.map((client) => replicationRootOf(scenario, client));
  const hasSeveralMasters = new Set(roots).size > 1;
  return scenario.clients.flatMap((client, index) => {
    const records = recordsOfEach[index]!;
    if (records.length === 0) return [];
    const lost = findClientLostWrites(cluster, zeroUs, document, client);
    const times = {
      zeroUs,
      startUs: clientStartUs(context, client),
      endUs: world.nowUs,
      idleSpansOf: (record: WriteRecord) => idleSpansOf(cluster, record),
    };
    const measured = measureClient(records, lost === null ? null : summarizeLostWrites(lost), times, all);
    const { connections: _, ...asOne } = measured;
    const own = client.followsMaster ? { ...asOne, name: client.name } : measured;
    const initialMaster = roots[index];
    return {
      ...own,
      ...(client.measuresLossOnly && { measuresLossOnly: true }),
      ...(hasSeveralMasters && initialMaster !== undefined && { initialMaster }),
    };
  });
}
