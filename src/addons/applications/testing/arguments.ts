/** Reads the arguments of `withCluster` and `forAllFaults`. */
import type { InjectedEntry } from '../../../domain/scenario/injectedEntry.ts';
import { type PreparedRun, prepareScenario } from '../../../domain/scenario/preparedRun.ts';
import { type ClusterTarget, isTarget, loadTarget } from '../../../load/clusterTarget.ts';
import { parseScenario } from '../../../load/loadScenario.ts';
import { lazy } from '../../../util/memoize.ts';
import {
  aDuration,
  aString,
  aWholeNumber,
  checkOptions,
  listOf,
  type OptionChecks,
} from '../../../util/parsing/options.ts';

/** Text with a unit, such as `250ms`, `30s` or `2m`, or a number of milliseconds. */
export type TestDuration = string | number;

const DEFAULT_CLUSTER = `
name: default cluster
topology:
  redis:
    r1: []
    r2: [replicaof r1 6379]
    r3: [replicaof r1 6379]
  sentinels:
    s1: &sentinel
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster r1 6379 2
      - sentinel down-after-milliseconds mymaster 5000
      - sentinel failover-timeout mymaster 10000
    s2: *sentinel
    s3: *sentinel
`;

const defaultCluster = lazy(() => prepareScenario(parseScenario(DEFAULT_CLUSTER, 'default cluster')));

export interface ClusterOptions {
  /** The same seed gives the same run. Default: 1. */
  readonly seed?: number;
  /** Hosts that exist from the start, so that entries can target them before `cluster.app` has named them. */
  readonly apps?: readonly string[];
  /** Entries that are injected before the body starts. */
  readonly timeline?: readonly InjectedEntry[];
  /** The test fails at this virtual time. Default: 20 minutes after the last timeline entry or long sleep. */
  readonly timeLimit?: TestDuration;
  /** Commands that the model lacks, and that only get an error reply. Any other such command fails the test. */
  readonly allowUnsimulated?: readonly string[];
}

export const SHARED_OPTIONS = {
  seed: aWholeNumber(),
  apps: listOf(aString),
  timeLimit: aDuration,
  allowUnsimulated: listOf(aString),
};

/** Reads `([target], [options], body)`. */
export function readCall<Options extends object, Body>(
  name: string,
  args: readonly unknown[],
  checks: OptionChecks<Options>,
): { prepared: PreparedRun; options: Options; body: Body } {
  const given = args.slice(0, -1).filter((each) => each !== undefined && each !== null);
  const target = isTarget(given[0]) ? (given.shift() as ClusterTarget) : undefined;
  const [options = {}, ...rest] = given;
  const body = args.at(-1);
  if (typeof body !== 'function' || typeof options !== 'object' || rest.length > 0)
    throw new TypeError(`Call ${name}([target], [options], async (cluster) => { ... }).`);
  checkOptions(name, options, checks);
  return {
    prepared: loadTarget(target ?? defaultCluster(), name),
    options: options as Options,
    body: body as Body,
  };
}
