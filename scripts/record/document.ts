/** What was seen of a real cluster → the run document that a simulation of the same scenario would write. */
import type { WriteRecord } from '../../models/client/state.ts';
import { measureClient } from '../../src/domain/document/clients.ts';
import { failoversOf } from '../../src/domain/document/failovers.ts';
import { countedByReason, eachLostWrite } from '../../src/domain/document/lostWrites.ts';
import type { FinalView, RunAction, RunDocument } from '../../src/domain/document/runDocument.ts';
import { processesOf } from '../../src/simulation/run/cluster.ts';
import { judgeExpectations } from '../../src/simulation/run/expectations.ts';
import { toRunEvents } from '../../src/simulation/run/recorder.ts';
import type { LoggedEvent } from './logEvents.ts';
import type { Plan } from './plan.ts';

/** A client at the end, and which of its keys the one master has; null when there is no one master. */
export interface SeenClient {
  readonly state: WriteRecord;
  readonly startUs: number;
  readonly kept: ReadonlySet<string> | null;
}

/** Times in microseconds of the wall clock. */
export interface Seen {
  readonly version: string;
  readonly zeroUs: number;
  readonly endUs: number;
  /** Of all nodes, node after node. */
  readonly logged: readonly LoggedEvent[];
  readonly actions: readonly RunAction[];
  readonly clients: readonly SeenClient[];
  readonly final: readonly FinalView[];
  /** Address or id → name. */
  readonly names: ReadonlyMap<string, string>;
}

export function documentOf({ scenario, seed }: Plan, seen: Seen): RunDocument {
  const { zeroUs, endUs, actions, final, names } = seen;
  const announcements = [...seen.logged]
    .filter(({ atUs }) => atUs <= endUs)
    .sort((a, b) => a.atUs - b.atUs)
    .map((event) => ({ ...event, process: 0 }));
  const { startUp, events } = toRunEvents(announcements, { names }, zeroUs);
  const sentinels = scenario.deployment.sentinels.map(({ name }) => name);
  const failovers = failoversOf(events, sentinels);
  const master = final.find((view) => 'role' in view && view.role === 'master')?.node ?? '';
  const servers = scenario.deployment.redis.map(({ name }) => name);
  const nodeNoted = (place: string) => names.get(place.slice(0, place.lastIndexOf(':')));
  // No recorded server has a maxmemory.
  const isEvicted = () => false;
  const history = { events, actions, zeroUs, nodeNoted, isEvicted, servers, master };
  const all = seen.clients.map(({ state }) => state);
  const clients = scenario.clients.flatMap((client) => {
    const names = processesOf(client);
    const own = seen.clients.filter(({ state }) => names.includes(state.name));
    if (own.length === 0) return [];
    const lost = own.flatMap(({ state, kept }) =>
      kept === null ? [] : eachLostWrite(state, (key) => kept.has(key), history),
    );
    const { startUs, kept } = own[0]!;
    const records = own.map(({ state }) => state);
    return [measureClient(records, kept && countedByReason(lost), { zeroUs, startUs, endUs }, all)];
  });
  return {
    schema: 'sentinelsim/run/1',
    scenario: scenario.name,
    about: scenario.about,
    seed,
    source: seen.version,
    durationMs: scenario.durationUs / 1000,
    startUp: startUp(),
    events,
    actions,
    failovers,
    clients,
    final,
    expectations: judgeExpectations(scenario.expect, { events, actions, failovers, clients, final }),
    unmodelled: leftOut(scenario),
  };
}

/** What the scenario asks for that a recording leaves out. */
function leftOut({ deployment, clients }: Plan['scenario']): string[] {
  const fixed = [...deployment.redis, ...deployment.sentinels].filter(
    ({ configFile }) => configFile !== 'writable',
  );
  const loaded = clients.filter(({ busy }) => busy !== undefined);
  return [
    ...fixed.map(({ name }) => `${name}: its configuration file can be rewritten here`),
    ...loaded.map(({ name }) => `${name}: its core is as busy as this machine was`),
  ];
}
