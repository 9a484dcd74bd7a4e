/** Converts the observations of a real cluster into a run result of the same form as a simulation's. */
import type { WriteRecord } from '../../models/client/state.ts';
import { isNumeric } from '../../models/network/address.ts';
import { failoversOf } from '../../src/domain/runResult/failovers.ts';
import { findLostWrites, summarizeLostWrites } from '../../src/domain/runResult/lostWrites.ts';
import { measureClient } from '../../src/domain/runResult/measureClient.ts';
import type { FinalView, RunAction, RunDocument } from '../../src/domain/runResult/runDocument.ts';
import { evaluateExpectations } from '../../src/simulation/run/evaluateExpectations.ts';
import { toRunEvents } from '../../src/simulation/run/eventRecorder.ts';
import { connectionNamesOf } from '../../src/simulation/run/machineLayout.ts';
import type { LoggedEvent } from './logEvents.ts';
import { withRecordedTimes } from './recordedTimes.ts';
import type { RecordingPlan } from './recordingPlan.ts';

/**
 * A client's final record, and the keys of its writes that the master has. `kept` is null unless there is
 * exactly one master.
 */
export interface ObservedClient {
  readonly state: WriteRecord;
  readonly startUs: number;
  readonly kept: ReadonlySet<string> | null;
}

/** Everything observed in one recorded run. Times are wall-clock microseconds. */
export interface Observations {
  readonly version: string;
  readonly zeroUs: number;
  readonly endUs: number;
  /** The log events of all nodes, grouped by node. */
  readonly logged: readonly LoggedEvent[];
  readonly actions: readonly RunAction[];
  readonly clients: readonly ObservedClient[];
  readonly final: readonly FinalView[];
  /** Maps an address or Sentinel id to a node name. */
  readonly names: ReadonlyMap<string, string>;
}

export function buildRecordedDocument(
  { scenario, seed }: RecordingPlan,
  observations: Observations,
): RunDocument {
  const { zeroUs, endUs, actions, final, names } = observations;
  const loggedEvents = [...observations.logged]
    .filter(({ atUs }) => atUs <= endUs)
    .sort((a, b) => a.atUs - b.atUs)
    .map((event) => ({ ...event, process: 0 }));
  const { startUp, events } = toRunEvents(loggedEvents, { names }, zeroUs);
  const sentinels = scenario.deployment.sentinels.map(({ name }) => name);
  const failovers = failoversOf(events, sentinels);
  const master = final.find((view) => 'role' in view && view.role === 'master')?.node ?? '';
  const servers = scenario.deployment.redis.map(({ name }) => name);
  const nodeAtEndpoint = (hostAndPort: string) =>
    names.get(hostAndPort.slice(0, hostAndPort.lastIndexOf(':')));
  // Recorded servers have no maxmemory, so nothing is evicted.
  const isEvicted = () => false;
  const history = { events, actions, zeroUs, nodeAtEndpoint, isEvicted, servers, master };
  const all = observations.clients.map(({ state }) => state);
  const clients = scenario.clients.flatMap((client) => {
    const names = connectionNamesOf(client, scenario.deployment);
    const processes = observations.clients.filter(({ state }) => names.includes(state.name));
    if (processes.length === 0) return [];
    const lost = processes.flatMap(({ state, kept }) =>
      kept === null ? [] : findLostWrites(state, (key) => kept.has(key), history),
    );
    const { startUs, kept } = processes[0]!;
    const records = processes.map(({ state }) => state);
    return [measureClient(records, kept && summarizeLostWrites(lost), { zeroUs, startUs, endUs }, all)];
  });
  const run: Omit<RunDocument, 'expectations'> = {
    schema: 'sentinelsim/run/1',
    scenario: scenario.name,
    about: scenario.about,
    seed,
    source: observations.version,
    durationMs: scenario.durationUs / 1000,
    startUp: startUp(),
    events,
    actions,
    failovers,
    clients,
    final,
    unmodelled: unrecordedSettings(scenario),
  };
  return { ...run, expectations: evaluateExpectations(withRecordedTimes(scenario, run), run) };
}

/** Lists the scenario settings that a recording cannot reproduce. */
export function unrecordedSettings({ deployment, clients, timeline }: RecordingPlan['scenario']): string[] {
  const has = (action: string): boolean => timeline.some(({ verb }) => verb.do === action);
  const hosts = [
    ...deployment.redis.flatMap(({ config }) => [config.replicaof?.host, config.replicaAnnounceIp]),
    ...deployment.sentinels.flatMap(({ config }) => [
      config.announceIp,
      ...config.masters.map(({ host }) => host),
    ]),
  ];
  const readOnlyNodes = [...deployment.redis, ...deployment.sentinels].filter(
    ({ configFile }) => configFile !== 'writable',
  );
  const busyClients = clients.filter(({ busy }) => busy !== undefined);
  return [
    ...(has('power-off')
      ? ['power-off: unsynced data survives, and clients on that host are only cut off']
      : []),
    ...(!has('names') && hosts.some((host) => host && !isNumeric(host))
      ? ['hostnames are replaced by addresses, unless the timeline has a names action']
      : []),
    ...readOnlyNodes.map(({ name }) => `${name}: its configuration file can be rewritten here`),
    ...clients.flatMap(({ name, at, followsMaster }) => (followsMaster ? `${name}: it stays at ${at}` : [])),
    ...busyClients.map(({ name }) => `${name}: its core is as busy as this machine was`),
  ];
}
