/** Simulates a timeline on 1 master, 2 replicas and 3 Sentinels, with helpers to query the run result. */

import type { FinalView, RunDocument, RunEvent } from '../../src/domain/runResult/runDocument.ts';
import type { PreparedRun } from '../../src/domain/scenario/preparedRun.ts';
import { parseScenario } from '../../src/load/loadScenario.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';

export interface TimelinePlan {
  readonly timeline: readonly object[];
  readonly server?: string | Readonly<Record<string, string>>;
  /** Extra redis.conf lines for all servers; `r1` to `r3` add lines for one server. */
  readonly redis?: readonly string[];
  readonly r1?: readonly string[];
  readonly r2?: readonly string[];
  readonly r3?: readonly string[];
  /** Extra sentinel.conf lines for all Sentinels. */
  readonly sentinel?: readonly string[];
  readonly downAfterMs?: number;
  readonly boxes?: Readonly<Record<string, readonly string[]>>;
  readonly clients?: readonly object[];
  readonly durationS?: number;
  readonly dataset?: { readonly keys: number; readonly valueBytes: number };
  /** Further keys of the scenario, such as `load`. */
  readonly settings?: object;
  readonly seed?: number;
}

export const APP = { name: 'app', discover: 'sentinel', write: '20ms' };

export function prepareTimeline(plan: TimelinePlan): PreparedRun {
  const { redis = [], clients = [APP], durationS = 30, downAfterMs = 5000 } = plan;
  const sentinel = [
    'sentinel resolve-hostnames yes',
    'sentinel monitor mymaster r1 6379 2',
    `sentinel down-after-milliseconds mymaster ${downAfterMs}`,
    'sentinel failover-timeout mymaster 10000',
    ...(plan.sentinel ?? []),
  ];
  const text = JSON.stringify({
    name: 'play',
    topology: {
      server: plan.server,
      redis: {
        r1: [...redis, ...(plan.r1 ?? [])],
        r2: ['replicaof r1 6379', ...redis, ...(plan.r2 ?? [])],
        r3: ['replicaof r1 6379', ...redis, ...(plan.r3 ?? [])],
      },
      sentinels: { s1: sentinel, s2: sentinel, s3: sentinel },
      ...(plan.boxes === undefined ? {} : { boxes: plan.boxes }),
    },
    ...(plan.dataset === undefined ? {} : { dataset: plan.dataset }),
    ...plan.settings,
    clients,
    timeline: plan.timeline,
    duration: `${durationS}s`,
  });
  return { scenario: parseScenario(text, 'play.yaml'), isDeployment: false, path: '' };
}

export function simulateTimeline(plan: TimelinePlan): RunDocument {
  return simulate(prepareTimeline(plan), plan.seed ?? 1).document;
}

export const eventsNamed = (run: RunDocument, event: string, node?: string): RunEvent[] =>
  run.events.filter((each) => each.event === event && (node === undefined || each.node === node));

export const finalViewOf = (run: RunDocument, node: string): FinalView =>
  run.final.find((view) => view.node === node)!;
