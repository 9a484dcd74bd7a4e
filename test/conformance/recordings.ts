/**
 * Loads the recordings of real clusters and their scenarios. A fixture made with `npm run
 * record` includes its scenario; for an older fixture, the scenario is rebuilt from the recorded topology and
 * actions.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { RDB_POPULATED_VALUE_MAX_BYTES } from '../../models/redis/keyspace.ts';
import type { RunDocument, RunEvent } from '../../src/domain/runResult/runDocument.ts';
import type { Scenario } from '../../src/domain/scenario/scenario.ts';
import { parseScenario } from '../../src/load/loadScenario.ts';

/** The tests compare every recorded scenario with the seeds 1 to `SEEDS`. `npm run conformance` uses 200. */
export const SEEDS = 100;

export interface RecordedClient {
  readonly fixed: string | null;
  readonly intervalMs: number;
  readonly acked: number;
  readonly gaps: readonly (readonly [number, number])[];
  readonly errors: Readonly<Record<string, number>>;
  readonly errorSpanMs: Readonly<Record<string, readonly [number, number]>>;
  readonly lost: { readonly count: number } | null;
}

export interface Recording {
  readonly scenario: string;
  readonly about: string;
  readonly durationMs: number;
  readonly topology: {
    readonly quorum?: number;
    readonly settle?: number;
    readonly downAfter?: number;
    readonly failoverTimeout?: number;
    readonly parallelSyncs?: number;
    readonly dataset?: { readonly keys: number; readonly valueBytes: number };
    readonly redis: readonly { readonly name: string; readonly conf: readonly string[] }[];
    readonly sentinels: readonly { readonly name: string; readonly conf?: readonly string[] }[];
  };
  readonly actions: readonly {
    readonly t: number;
    readonly do: string;
    readonly args: readonly (string | readonly string[])[];
  }[];
  readonly events: readonly RunEvent[];
  readonly clients: readonly RecordedClient[];
}

interface FixtureWithScenario {
  readonly scenario: object;
  readonly recordings: readonly Recording[];
}

function readFixture(name: string): readonly Recording[] | FixtureWithScenario {
  const url = new URL(`./fixtures/${name}.json`, import.meta.url);
  return JSON.parse(readFileSync(url, 'utf8')) as readonly Recording[] | FixtureWithScenario;
}

/** Returns all recordings of one scenario. */
export function readRecordings(name: string): readonly Recording[] {
  const fixture = readFixture(name);
  return 'recordings' in fixture ? fixture.recordings : fixture;
}

/** The scenarios whose recordings include server and Sentinel events. The others have client results only. */
export const RECORDED_CLUSTERS = readdirSync(new URL('./fixtures', import.meta.url))
  .map((file) => file.replace('.json', ''))
  .filter((name) => readRecordings(name).every(({ events }) => events.length > 0));

/** The scenarios in which applications use client libraries. */
export const LIBRARY_SCENARIOS = readdirSync(new URL('./fixtures', import.meta.url))
  .map((file) => file.replace('.json', ''))
  .filter((name) => /^(clients|go-redis|lettuce)-/.test(name));

/** The part of a run result that a recording of applications contains. */
export type RecordedRun = Pick<RunDocument, 'clients'> & Partial<Pick<RunDocument, 'actions'>>;

/** Returns a scenario's recordings as run results. Valid for fixtures in the format of `npm run record`. */
export function readRuns(name: string): readonly RecordedRun[] {
  return readRecordings(name) as readonly object[] as readonly RecordedRun[];
}

const milliseconds = (t: number) => `${Math.round(t)}ms`;

/** The time that the recorder's name server took to deliver a reply, beyond its configured delay. */
const DNS_REPLY_DELAY_MS = 2;

/** Converts a recording's actions to scenario timeline entries. */
function timelineOf({ actions }: Recording): object[] {
  return actions.flatMap((action): object[] => {
    const at = milliseconds(action.t);
    switch (action.do) {
      case 'kill':
        return [action.args[1] === 'SIGTERM' ? { at, stop: action.args[0] } : { at, kill: action.args[0] }];
      case 'cmd':
        return [{ at, command: action.args }];
      case 'cut':
      case 'heal':
        return [{ at, [action.do]: action.args }];
      case 'names': {
        const [node, state, after] = action.args;
        if (state === 'resolvable') return [{ at, names: { resolvable: node } }];
        return [
          {
            at,
            names: {
              unresolvable: node,
              after: milliseconds(parseFloat(String(after)) + DNS_REPLY_DELAY_MS),
            },
          },
        ];
      }
      case 'end':
        return [];
      default:
        return [{ at, [action.do]: action.args[0] }];
    }
  });
}

function sentinelLines({ topology }: Recording, extraLines: readonly string[]): string[] {
  return [
    'sentinel resolve-hostnames yes',
    `sentinel monitor mymaster r1 6379 ${topology.quorum ?? 2}`,
    'sentinel auth-pass mymaster pw',
    `sentinel down-after-milliseconds mymaster ${topology.downAfter ?? 5000}`,
    `sentinel failover-timeout mymaster ${topology.failoverTimeout ?? 10_000}`,
    `sentinel parallel-syncs mymaster ${topology.parallelSyncs ?? 1}`,
    ...extraLines,
  ];
}

/**
 * Returns the range of settling times of the older recordings: 2 s for the Sentinels to find each other, a
 * fixed wait (12 s by default), then 2 to 12 s between client start and time zero.
 */
function settleRangeOf({ topology }: Recording): string {
  const shortestMs = 2000 + (topology.settle ?? 12_000) + 2000;
  return `${shortestMs}ms..${shortestMs + 10_000}ms`;
}

/** Builds the scenario of an older recording as JSON, which the YAML scenario parser accepts. */
export function scenarioText(recording: Recording): string {
  const { topology, clients } = recording;
  const passwordLines = ['requirepass pw', 'masterauth pw'];
  return JSON.stringify({
    name: recording.scenario,
    about: recording.about,
    topology: {
      redis: Object.fromEntries(
        topology.redis.map(({ name, conf }) => [
          name,
          [...(name === 'r1' ? [] : ['replicaof r1 6379']), ...passwordLines, ...conf],
        ]),
      ),
      sentinels: Object.fromEntries(
        topology.sentinels.map(({ name, conf }) => [name, sentinelLines(recording, conf ?? [])]),
      ),
    },
    ...(topology.dataset === undefined ? {} : { dataset: topology.dataset }),
    settle: settleRangeOf(recording),
    duration: milliseconds(recording.durationMs),
    network: { latency: '25us' },
    clients: clients.map((client, index) => ({
      name: `client${index}`,
      write: milliseconds(client.intervalMs),
      password: 'pw',
      ...(client.fixed === null ? { discover: 'sentinel' } : { at: client.fixed, connect: client.fixed }),
    })),
    timeline: timelineOf(recording),
  });
}

/** Returns the parsed scenario of a fixture. */
export function scenarioOf(name: string): Scenario {
  const fixture = readFixture(name);
  const text = 'recordings' in fixture ? JSON.stringify(fixture.scenario) : scenarioText(fixture[0]!);
  const scenario = parseScenario(text, `${name}.yaml`);
  if (scenario.dataset.keys === 0) return scenario;
  // The recorder creates the data with DEBUG POPULATE, whose values are mostly zero bytes.
  const compressionRatio = Math.max(1, scenario.dataset.valueBytes / RDB_POPULATED_VALUE_MAX_BYTES);
  return { ...scenario, workload: { compressionRatio, ...scenario.workload } };
}
