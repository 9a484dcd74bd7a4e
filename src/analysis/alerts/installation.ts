/** Whom Prometheus asks, how often, and when it evaluates rules. Times are milliseconds. */
import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { Relabeling } from './prometheus/relabel.ts';
import type { Labels } from './promql/labels.ts';

export interface Target {
  /** Null: something else than the exporter of a node, which always answers, or never. */
  readonly node: string | null;
  readonly isMute?: true;
  readonly labels: Labels;
  readonly everyMs: number;
  /** Prometheus waits no longer for an answer. */
  readonly timeoutMs: number;
  /** Of its series. */
  readonly relabelings: readonly Relabeling[];
}

export interface Installation {
  readonly targets: readonly Target[];
  /** Where a group of rules says nothing else. */
  readonly evaluateEveryMs: number;
  /** The prometheus.yml that says so; null: nobody does. */
  readonly path: string | null;
}

/** Where no prometheus.yml says anything. */
const EVERY_MS = 15_000;
const TIMEOUT_MS = 10_000;

/** Each node as a target under its own name. */
export function everyNode({ redis, sentinels }: Deployment, everyMs: number, timeoutMs: number): Target[] {
  return [...redis, ...sentinels].map(({ kind, name }) => ({
    node: name,
    labels: { instance: name, job: kind },
    ...{ everyMs, timeoutMs, relabelings: [] },
  }));
}

export function usualInstallation(deployment: Deployment): Installation {
  const targets = everyNode(deployment, EVERY_MS, TIMEOUT_MS);
  return { targets, evaluateEveryMs: EVERY_MS, path: null };
}
