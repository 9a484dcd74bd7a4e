/** Watches a run from outside: what Sentinels knew when they acted, and each client's writes one by one. */
import type { ClientSpec, WriteRecord } from '../../../models/client/state.ts';
import { wantedBy } from '../../../models/client/tasks.ts';
import type { SentinelDisk, SentinelState } from '../../../models/sentinel/index.ts';
import { masterByName } from '../../../models/sentinel/state.ts';
import type { LostWrite } from '../../domain/document/lostWrites.ts';
import { parseInstance } from '../../domain/document/payload.ts';
import type { RunClient, RunDocument } from '../../domain/document/runDocument.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { ClientPlan, Scenario } from '../../domain/scenario/scenario.ts';
import type { Program } from '../../engine/program.ts';
import type { SimulationEvent } from '../../engine/world.ts';
import { nodeAt, notedIn } from '../../simulation/run/addresses.ts';
import { type Cluster, processesOf } from '../../simulation/run/cluster.ts';
import { lossesOf, recordsOf } from '../../simulation/run/losses.ts';
import { processOf } from '../../simulation/run/roles.ts';
import { simulate } from '../../simulation/run/simulate.ts';
import { Simulation } from '../../simulation/run/simulation.ts';
import { toMs } from '../../util/time.ts';
import { Ear, overheard, type Wait } from './overhear.ts';
import { type ServerRefusal, serverRefusals } from './serverRefusals.ts';
import { type MasterView, masterView, type Reader } from './view.ts';

/** What a Sentinel knew at an event of its own, before the event took effect. */
export interface Look {
  readonly t: number;
  readonly node: string;
  /** The event; `action` just before something of the timeline, `probe` every so often, `end` at the end of the run. */
  readonly event: string;
  readonly view: MasterView;
}

/** Writes in a row that were not acknowledged. */
export interface UnacknowledgedSpan {
  /** The acknowledgement before; null: there was none. */
  readonly from: number | null;
  /** The acknowledgement after; null: none to the end. */
  readonly to: number | null;
  readonly writes: number;
}

export interface ClientObservation {
  readonly name: string;
  readonly spans: readonly UnacknowledgedSpan[];
  /** Null without one live master at the end. */
  readonly lost: readonly LostWrite[] | null;
}

export interface RunStory {
  readonly document: RunDocument;
  readonly clients: readonly ClientObservation[];
}

export interface ObservedRun extends RunStory {
  /** In order of time. */
  readonly looks: readonly Look[];
  readonly refusals: readonly ServerRefusal[];
  /** Client → its long waits, over each of its connections. */
  readonly waits: ReadonlyMap<string, readonly (readonly ClientWait[])[]>;
  readonly plans: readonly ClientPlan[];
  /** What a client would have seen, were it this one. */
  seenBy(client: ClientPlan): RunClient;
  /** The same run, played on after its end with nothing else done. */
  later(): RunStory;
}

/** A long wait, with names for places and ms after time zero. */
export interface ClientWait extends Omit<Wait, 'fromUs' | 'untilUs'> {
  readonly from: number;
  readonly until: number | null;
}

function waitsHeard({ cluster, zeroUs }: Simulation, ears: ReadonlyMap<string, Ear>): ObservedRun['waits'] {
  const { world, scenario } = cluster;
  const nodeNoted = notedIn(cluster);
  const named = (place: string, client: string) => nodeNoted(place, client) ?? place;
  const told = (client: string) => (wait: Wait) => {
    const { fromUs, untilUs, awaited, by } = wait;
    return {
      ...wait,
      from: toMs(fromUs - zeroUs),
      until: untilUs === null ? null : toMs(untilUs - zeroUs),
      awaited: awaited === null ? null : { ...awaited, place: named(awaited.place, client) },
      by: by === '' ? '' : named(by, client),
    };
  };
  return new Map(
    scenario.clients.map((client) => [
      client.name,
      processesOf(client).flatMap((name) => {
        const ear = ears.get(name);
        return ear === undefined ? [] : [[...ear.waits, ...ear.pending(world.nowUs)].map(told(client.name))];
      }),
    ]),
  );
}

function seenBy(prepared: PreparedRun, seed: number, client: ClientPlan): RunClient {
  const { scenario } = prepared;
  const clients = scenario.clients.map((each) => (each.name === client.name ? client : each));
  const { document } = simulate({ ...prepared, scenario: { ...scenario, clients } }, seed);
  return document.clients.find(({ name }) => name === client.name)!;
}

/** Events whose reasons only the Sentinel's state shows. */
const LOOKED_AT: ReadonlySet<string> = new Set([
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

/** After this nothing new comes of itself: TILT is over, and whoever waited has tried again. */
const SPARE_MS = 45_000;

/** The same scenario, long enough for another attempt of whoever may make one; nothing else is done. */
function playedOn(scenario: Scenario): Scenario {
  const { timeline, durationUs, deployment } = scenario;
  const masters = deployment.sentinels.flatMap(({ config }) => config.masters);
  const waits = masters.map(({ downAfterMs, failoverTimeoutMs }) => downAfterMs + 2 * failoverTimeoutMs);
  return {
    ...scenario,
    timeline: timeline.filter(({ atUs }) => atUs <= durationUs),
    durationUs: durationUs + (Math.max(0, ...waits) + SPARE_MS) * 1000,
  };
}

/** Plays the run as `simulate` does, and notes what its document does not say. */
export function observeRun(prepared: PreparedRun, seed: number): ObservedRun {
  const endUs = prepared.scenario.durationUs;
  const longer = { ...prepared, scenario: playedOn(prepared.scenario) };
  const ears = new Map<string, Ear>();
  const overhear = (client: Program) => {
    const ear = new Ear((client.spec as ClientSpec).task);
    ears.set(client.name, ear);
    return overheard(client, ear);
  };
  const play = new Simulation(longer, seed, { literalTicks: false, overhear });
  const { cluster, zeroUs, bus } = play;
  const looks: Look[] = [];
  const look = (event: string) => lookAtAll(cluster, zeroUs, event, looks);
  const onAnnounce = (announcement: SimulationEvent) =>
    noteAnnouncement(cluster, zeroUs, announcement, looks);
  const onActing = () => look('action');
  bus.on('announce', onAnnounce);
  bus.on('acting', onActing);
  const everyUs = probeEveryUs(endUs);
  for (let us = everyUs; us < endUs; us += everyUs) play.at(us, () => look('probe'));
  play.runTo(endUs);
  look('end');
  bus.off('announce', onAnnounce);
  bus.off('acting', onActing);
  const storySoFar = () => {
    const document = play.document();
    return { document, clients: observeClients(cluster, zeroUs, document) };
  };
  const run = storySoFar();
  const waits = waitsHeard(play, ears);
  let later: RunStory | null = null;
  return {
    ...run,
    looks,
    waits,
    plans: prepared.scenario.clients,
    seenBy: (client) => seenBy(prepared, seed, client),
    refusals: serverRefusals(play, () => new Simulation(longer, seed)),
    later: () => {
      if (later === null) play.runTo();
      later ??= storySoFar();
      return later;
    },
  };
}

const PROBE_EVERY_US = 100_000;
const PROBES_MAX = 1000;

/** How often every Sentinel is looked at in a run of this length. */
export function probeEveryUs(durationUs: number): number {
  return Math.max(PROBE_EVERY_US, Math.ceil(durationUs / PROBES_MAX));
}

function noteAnnouncement(
  cluster: Cluster,
  zeroUs: number,
  announcement: SimulationEvent,
  into: Look[],
): void {
  const { event, message, process, atUs, node } = announcement;
  if (!LOOKED_AT.has(event)) return;
  const state = cluster.world.state.processes[process]!.state as SentinelState | null;
  if (state === null) return;
  const name = event === 'next-failover-delay' ? null : parseInstance(message).master;
  for (const id of state.masterIds) {
    const master = state.instances[id]!;
    if (name !== null && masterByName(state, name) !== master) continue;
    const view = masterView(state, master, readerOf(cluster, node, atUs, zeroUs));
    into.push({ t: toMs(atUs - zeroUs), node, event, view });
  }
}

function lookAtAll(cluster: Cluster, zeroUs: number, event: string, into: Look[]): void {
  const { world, scenario } = cluster;
  for (const { name } of scenario.deployment.sentinels) {
    const { status, state } = processOf(cluster, name);
    if (status !== 'running' || state === null) continue;
    const sentinel = state as SentinelState;
    const reader = readerOf(cluster, name, world.nowUs, zeroUs);
    for (const id of sentinel.masterIds) {
      const view = masterView(sentinel, sentinel.instances[id]!, reader);
      into.push({ t: toMs(world.nowUs - zeroUs), node: name, event, view });
    }
  }
}

/** The record of a name that did not resolve has no address (S-HOST-2). */
const NAMELESS = 'a server whose name is gone';

export function readerOf(cluster: Cluster, name: string, atUs: number, zeroUs: number): Reader {
  const { state } = cluster.world;
  const { machine } = state.processes[cluster.processByName.get(name)!]!;
  const { clockOffsetUs } = state.machines[machine]!;
  return {
    name,
    wallUs: atUs + clockOffsetUs,
    momentOf: (wallUs) => toMs(wallUs - clockOffsetUs - zeroUs),
    nameOf: ({ ip, port }) => (ip === '' ? NAMELESS : (nodeAt(cluster, { host: ip, port }, name) ?? ip)),
    nameOfId: (id) => nameOfId(cluster, id),
  };
}

function nameOfId(cluster: Cluster, id: string): string {
  const own = cluster.scenario.deployment.sentinels.find(({ name }) => {
    const { state, disk } = processOf(cluster, name);
    return (state as SentinelState | null)?.myId === id || (disk as SentinelDisk).saved?.myId === id;
  });
  return own?.name ?? id;
}

function observeClients(cluster: Cluster, zeroUs: number, document: RunDocument): ClientObservation[] {
  return cluster.scenario.clients.flatMap((client) => {
    const records = recordsOf(cluster, client);
    if (!document.clients.some(({ name }) => name === client.name)) return [];
    return [
      {
        name: client.name,
        spans: records
          .filter(({ task }) => wantedBy(task) === null)
          .flatMap((record) => unacknowledgedSpans(record, zeroUs)),
        lost: lossesOf(cluster, zeroUs, document, client),
      },
    ];
  });
}

/** Writes are numbered without gaps, so a number that was never acknowledged was refused between its neighbours. */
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
