/**
 * Records one run of a scenario on real processes: starts the cluster, lets it settle, runs the timeline and
 * returns a run result.
 */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { bulkStringsOf } from '../../models/client/discovery.ts';
import { type WriteRecord, writeKey } from '../../models/client/state.ts';
import type { Reply } from '../../models/commands.ts';
import type { FinalView, RunDocument } from '../../src/domain/runResult/runDocument.ts';
import { DEFAULT_CLIENT } from '../../src/domain/scenario/defaults.ts';
import type { Scenario } from '../../src/domain/scenario/scenario.ts';
import { connectionNamesOf } from '../../src/simulation/run/machineLayout.ts';
import { ClientProcesses } from './clientProcesses.ts';
import { nowUs, waitUntil } from './clock.ts';
import { sendRequests } from './controlSocket.ts';
import { finalViews, singleMasterOf } from './finalViews.ts';
import { type LoggedEvent, readLog } from './logEvents.ts';
import { openLoopback } from './loopbackNetwork.ts';
import { NAME_SERVER, NameServer } from './nameServer.ts';
import { openNamespaces } from './namespaceNetwork.ts';
import type { Network } from './network.ts';
import { planRecording, type RecordingPlan } from './recordingPlan.ts';
import type { RedisBinaries } from './redisBinaries.ts';
import { ServerProcesses } from './serverProcesses.ts';
import { startDataNodes, startSentinels } from './start.ts';
import { TargetResolver } from './targetResolver.ts';
import { TimelineRunner } from './timelineRunner.ts';
import { buildRecordedDocument, type ObservedClient } from './toRunResult.ts';
import { writeLoad } from './writeLoad.ts';

/** The settings that all runs of a recording share. */
export interface RecordingContext {
  readonly scenario: Scenario;
  readonly programs: RedisBinaries;
  readonly hasNamespaces: boolean;
  readonly interrupted: AbortSignal;
  log(seed: number, text: string): void;
}

/** The resources of one running cluster. */
export interface Session {
  readonly context: RecordingContext;
  readonly plan: RecordingPlan;
  readonly network: Network;
  readonly names: NameServer | null;
  readonly servers: ServerProcesses;
  readonly clients: ClientProcesses;
  /** The temporary directory of this run. */
  readonly folder: string;
}

/**
 * Sets up a cluster for `use`, without starting its nodes. `slot` keeps its namespaces or loopback addresses apart from those of parallel runs. All
 * its processes, namespaces and files are removed when it ends, even after an error.
 * @throws the abort reason, or an Error that describes the failed system operation.
 */
export async function withSession<Result>(
  context: RecordingContext,
  seed: number,
  slot: number,
  use: (session: Session) => Promise<Result>,
): Promise<Result> {
  const plan = planRecording(context.scenario, seed);
  const folder = mkdtempSync(join(tmpdir(), 'sentinelsim-record-'));
  const clients = new ClientProcesses();
  let network: Network | null = null;
  let names: NameServer | null = null;
  let servers: ServerProcesses | null = null;
  try {
    const machines = plan.usesHostnames ? [...plan.machines, NAME_SERVER] : plan.machines;
    network = context.hasNamespaces
      ? await openNamespaces(`sentinelsim-${process.pid}-${slot}`, machines)
      : openLoopback(slot, machines);
    if (plan.usesHostnames) names = new NameServer(plan, network, folder);
    await names?.open();
    servers = new ServerProcesses(plan, network, names, context.programs, folder);
    return await use({ context, plan, network, names, servers, clients, folder });
  } finally {
    clients.kill();
    await servers?.killAll();
    names?.kill();
    await network?.close();
    rmSync(folder, { recursive: true, force: true });
  }
}

export function recordRun(context: RecordingContext, seed: number, slot: number): Promise<RunDocument> {
  return withSession(context, seed, slot, runSession);
}

const LATENESS_WARNING_US = 20_000;

async function runSession(session: Session): Promise<RunDocument> {
  const { context, plan, network, names, servers, clients, folder } = session;
  const { scenario } = plan;
  clients.launch(plan, network, folder);
  const { bandwidthBytesPerSecond: bandwidth } = scenario.network;
  const ports = scenario.deployment.redis.map(({ name, config }) => [name, config.port] as const);
  if (bandwidth !== undefined) await network.limitReplication(new Map(ports), bandwidth);
  await startDataNodes(plan, servers, context.interrupted);
  await startSentinels(plan, servers, context.interrupted);
  const zeroUs = Math.ceil((nowUs() + plan.settleUs) / 1000) * 1000;
  context.log(plan.seed, `settling for ${(plan.settleUs / 1e6).toFixed(1)} s`);

  const endUs = zeroUs + scenario.durationUs;
  const started = plan.clients.map((client) => {
    const startUs = Math.max(nowUs(), zeroUs + client.fromUs);
    const owner = scenario.clients.find((each) =>
      connectionNamesOf(each, scenario.deployment).includes(client.name),
    )!;
    const logins = scenario.timeline.flatMap(({ atUs, verb }) =>
      verb.do === 'login' && verb.target.includes(owner.name) ? { atUs: zeroUs + atUs, login: verb } : [],
    );
    clients.begin(client, plan, network, { startUs, endUs, logins });
    return { name: client.name, startUs };
  });
  const addresses = plan.namesToAddresses(network);
  const namesByAddress = new Map(plan.machines.map(({ name }) => [network.addressOf(name), name]));
  const roles = new TargetResolver(plan, servers, namesByAddress);
  const logPaths = plan.nodes.map(({ name }) => servers.logPathOf(name));
  const timeline = new TimelineRunner({ servers, network, names, roles, logPaths, addresses }, zeroUs);
  // Timeline entries with negative times run before time zero.
  await Promise.all([
    timeline.run(scenario.timeline, scenario.durationUs, context.interrupted),
    logStart(session, zeroUs),
    waitUntil(zeroUs + DEFAULT_CLIENT.fromUs, context.interrupted).then(() =>
      writeLoad(scenario, servers, roles, endUs, context.interrupted),
    ),
  ]);
  await waitUntil(endUs, context.interrupted);
  if (timeline.latenessUs > LATENESS_WARNING_US) {
    const lateMs = Math.round(timeline.latenessUs / 1000);
    context.log(plan.seed, `this machine is busy: what the timeline does was up to ${lateMs} ms late`);
  }

  const final = await finalViews(plan, servers, namesByAddress);
  return buildRecordedDocument(plan, {
    version: context.programs.version,
    zeroUs,
    endUs,
    logged: collectLoggedEvents(plan, servers),
    actions: await timeline.actions(),
    clients: await observeClients(session, started, final),
    final,
    names: new Map([...namesByAddress, ...sentinelIds(plan, servers)]),
  });
}

async function logStart({ context, plan }: Session, zeroUs: number): Promise<void> {
  await waitUntil(zeroUs, context.interrupted);
  context.log(plan.seed, `recording for ${(plan.scenario.durationUs / 1e6).toFixed(1)} s`);
}

function collectLoggedEvents(plan: RecordingPlan, servers: ServerProcesses): LoggedEvent[] {
  const exits = servers.exits.map(
    ({ node, atUs, status }): LoggedEvent => ({ atUs, node, event: 'exited', message: String(status) }),
  );
  return [...plan.nodes.flatMap(({ name }) => readLog(servers.log(name), name)), ...exits];
}

function sentinelIds(plan: RecordingPlan, servers: ServerProcesses): [string, string][] {
  return plan.scenario.deployment.sentinels.flatMap(({ name }): [string, string][] => {
    const id = servers.idOf(name);
    return id === null ? [] : [[id, name]];
  });
}

const KEY_CHECK_TIMEOUT_MS = 60_000;

async function observeClients(
  { clients, servers }: Session,
  started: readonly { readonly name: string; readonly startUs: number }[],
  final: readonly FinalView[],
): Promise<ObservedClient[]> {
  const master = singleMasterOf(final);
  const ended = await Promise.all(
    started.map(async ({ name, startUs }) => ({ startUs, state: await clients.finish(name) })),
  );
  const received = ended.flatMap(({ state }) => state.received?.texts ?? []);
  return Promise.all(
    ended.map(async ({ state, startUs }) => {
      const kept = master === null ? null : await findSurvivingWrites(servers, master, state, received);
      return { state, startUs, kept };
    }),
  );
}

/**
 * Returns the client's acknowledged writes that survived: the keys that the master has or, for a client that
 * pushes jobs to a list, the jobs still queued or already consumed.
 */
async function findSurvivingWrites(
  servers: ServerProcesses,
  master: string,
  state: WriteRecord,
  received: readonly string[],
): Promise<ReadonlySet<string>> {
  const keys = state.ackedSequences.map((sequence) => writeKey(state.name, sequence));
  const { command, name } = state.task;
  if (keys.length === 0 || command === 'PUBLISH') return new Set(keys);
  if (command === 'RPUSH') {
    const [queue] =
      (await sendRequests(servers.controlOf(master), [['LRANGE', name, '0', '-1']], KEY_CHECK_TIMEOUT_MS)) ??
      [];
    return new Set([...received, ...bulkStringsOf(queue!)].filter((text) => text !== null));
  }
  const requests = keys.map((key) => ['EXISTS', key]);
  const replies = await sendRequests(servers.controlOf(master), requests, KEY_CHECK_TIMEOUT_MS);
  if (replies === null) throw new Error(`${master} did not answer when it was asked for its keys`);
  const exists = (reply: Reply | undefined) => reply?.kind === 'integer' && reply.value === 1;
  return new Set(keys.filter((_, index) => exists(replies[index])));
}
