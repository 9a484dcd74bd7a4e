/** Draws the cases of a test of the protocol's guarantees, and sets up their clusters. */

import fc from 'fast-check';
import { noStartScript } from '../../../properties/records/preconditions.ts';
import { machineOf } from '../../domain/deployment/addressResolution.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { RunConstraints } from '../../experiment/arbitraries/clusters.ts';
import type { ArbitraryRun } from '../../experiment/arbitraries/printableRun.ts';
import { type ClusterTarget, loadTarget } from '../../load/clusterTarget.ts';
import { masterGroupOf } from '../../simulation/run/masterGroups.ts';
import { memoizeText } from '../../util/memoize.ts';
import { warnOnce } from '../../util/parsing/options.ts';
import { type ConfiguredClusterRun, endSetUp } from '../clusterRun.ts';
import { type ClusterDefinition, type ConfiguredCluster, defineCluster } from '../defineCluster.ts';
import type { Arbitrary, FastCheckArbitrary } from '../fastCheckTypes.ts';
import { type GroupSettingName, unequalSettingsOf, unequalSettingText } from '../groupSettings.ts';
import { runOf } from './arbitraries.ts';
import { anySettings, between, type ClusterSettings, definitionOf, settingsOf } from './clusterSettings.ts';
import { failOver } from './earlierFailover.ts';

export interface DrawnCase extends ClusterSettings {
  /** If true, the set-up crashes the first master and restarts it as a replica. */
  readonly afterFailover: boolean;
  readonly seed: number;
}

export interface StartedCase {
  readonly run: ConfiguredClusterRun;
  readonly master: string;
  readonly replicas: string[];
  /** All Sentinels of the group, beginning with `remoteSentinels`. */
  readonly sentinels: string[];
  /** The Sentinels that a partition can separate from the master: they share no pod or address with it. */
  readonly remoteSentinels: string[];
  /** When the set-up ended. */
  readonly startMs: number;
  /**
   * Options for `waitFor` that allow for 20 election attempts. Votes can split in any attempt, so no formula
   * limits an election.
   */
  readonly eventually: { readonly within: number };
}

export interface TargetSettings extends ClusterSettings {
  /** The settings whose values differ between the target's nodes. */
  readonly unequal: readonly GroupSettingName[];
  /** True if some servers share an address, so that no partition can separate them. */
  readonly sharesAddress: boolean;
  /** The most Sentinels that a partition can separate from a server. */
  readonly maxRemoteSentinels: number;
  /** True if every Sentinel starts with a script, which may rewrite its config file. */
  readonly hasStartScripts: boolean;
}

type DrawnWorkload = Pick<ClusterDefinition, 'data' | 'load' | 'wait'>;
type Arbitraries<Values> = { readonly [Name in keyof Values]: FastCheckArbitrary<Values[Name]> };

export interface DrawnClusters<Own extends TargetSettings | undefined = TargetSettings | undefined> {
  /** The settings of the target, if there is one. */
  readonly own: Own;
  /**
   * An arbitrary of cases. `more` adds or replaces arbitraries, which may depend on the settings. It replaces
   * no setting of a target.
   */
  cases<More extends object = object>(
    more?: (drawn: DrawnCase) => Arbitraries<More>,
  ): Arbitrary<DrawnCase & More>;
  /** Starts the case's cluster, and returns it healthy at the end of its set-up. */
  start(drawn: DrawnCase, workload?: DrawnWorkload): StartedCase;
  /** Runs with overlapping faults of these kinds, which last long enough to detect two failures in a row. */
  randomRuns(kinds: NonNullable<RunConstraints['kinds']>, workload?: DrawnWorkload): Arbitrary<ArbitraryRun>;
}

function remoteSentinelsOf(deployment: Deployment, server: string): string[] {
  return masterGroupOf(deployment)!.sentinels.filter(
    (name) => machineOf(name, deployment.wiring) !== machineOf(server, deployment.wiring),
  );
}

function startCase(cluster: ConfiguredCluster, drawn: DrawnCase): StartedCase {
  const { deployment } = cluster.prepared.scenario;
  const group = masterGroupOf(deployment)!;
  const eventually = { within: drawn.downAfterMs + 20 * (2 * drawn.failoverTimeoutMs + 2000) };
  const run = cluster.start({ seed: drawn.seed });
  if (drawn.afterFailover) {
    failOver(run, group, eventually);
    endSetUp(run);
  }
  const master = run.currentMaster() ?? group.master;
  const replicas = group.servers.filter((name) => name !== master);
  const remoteSentinels = remoteSentinelsOf(deployment, master);
  return {
    run,
    master,
    replicas,
    sentinels: [...new Set([...remoteSentinels, ...group.sentinels])],
    remoteSentinels,
    startMs: run.nowMs,
    eventually,
  };
}

function targetSettingsOf(settings: ClusterSettings, deployment: Deployment): TargetSettings {
  const { servers } = masterGroupOf(deployment)!;
  return {
    ...settings,
    unequal: unequalSettingsOf(deployment),
    sharesAddress: new Set(servers.map((name) => machineOf(name, deployment.wiring))).size < servers.length,
    maxRemoteSentinels: Math.max(...servers.map((name) => remoteSentinelsOf(deployment, name).length)),
    hasStartScripts: !deployment.sentinels.some(({ name }) => noStartScript.holds(deployment, name)),
  };
}

function warnOfUnequalSettings(deployment: Deployment): void {
  for (const name of unequalSettingsOf(deployment))
    warnOnce(
      `drawnClusters: ${unequalSettingText(deployment, name)}. The formulas assume that all nodes have the first value.`,
    );
}

/**
 * Defines the target's cluster for each workload. A scenario's clients are left out, since the formulas count
 * the writes of the built-in ones.
 */
function clustersOfTarget(target: ClusterTarget): (workload?: DrawnWorkload) => ConfiguredCluster {
  const prepared = loadTarget(target, 'drawnClusters');
  warnOfUnequalSettings(prepared.scenario.deployment);
  // A saved run refers to the files only if `defineCluster` gets their path.
  const from = prepared.isDeployment
    ? target
    : { ...prepared, scenario: { ...prepared.scenario, clients: [] } };
  const cached = memoizeText((workload) => defineCluster({ ...JSON.parse(workload), from }));
  return (workload = {}) => cached(JSON.stringify(workload));
}

/** Lets `fc.record` take an arbitrary of fast-check 5, whose `shrink` returns a plain iterator. */
function asVersion4Arbitrary(arbitrary: FastCheckArbitrary<unknown>): fc.Arbitrary<unknown> {
  return Object.assign(Object.create(fc.Arbitrary.prototype), {
    generate: arbitrary.generate.bind(arbitrary),
    canShrinkWithoutContext: arbitrary.canShrinkWithoutContext.bind(arbitrary),
    shrink: (value: unknown, context: unknown) =>
      fc.stream(arbitrary.shrink(value, context) as IterableIterator<unknown>),
  });
}

/** Draws settings, seeds and faults. With a target, it keeps the target's settings. */
export function drawnClusters(target: ClusterTarget): DrawnClusters<TargetSettings>;
export function drawnClusters(target?: ClusterTarget): DrawnClusters;
export function drawnClusters(target?: ClusterTarget): DrawnClusters {
  const ownCluster = target === undefined ? undefined : clustersOfTarget(target);
  const own = ownCluster && settingsOf(ownCluster());
  const settings: Arbitrary<ClusterSettings> = own ? fc.constant(own) : anySettings();
  const clusterOf = (drawn: ClusterSettings, workload?: DrawnWorkload): ConfiguredCluster =>
    ownCluster?.(workload) ?? defineCluster({ ...definitionOf(drawn), ...workload });
  const plainCases = fc
    .tuple(settings, between(0, 3), fc.noShrink(between(0, 1_000_000)))
    .map(([drawn, rank, seed]): DrawnCase => ({ ...drawn, afterFailover: rank === 3, seed }));
  return {
    own: own && targetSettingsOf(own, ownCluster().prepared.scenario.deployment),
    cases: <More>(more?: (drawn: DrawnCase) => Arbitraries<More>) =>
      plainCases.chain((drawn) => {
        const added = Object.entries<FastCheckArbitrary<unknown>>(more?.(drawn) ?? {});
        return fc
          .record(Object.fromEntries(added.map(([name, each]) => [name, asVersion4Arbitrary(each)])))
          .map((values) => ({ ...drawn, ...(values as More), ...own }));
      }),
    start: (drawn, workload) => startCase(clusterOf(drawn, workload), drawn),
    randomRuns: (kinds, workload) =>
      settings.chain((drawn) =>
        runOf(clusterOf(drawn, workload), {
          kinds,
          minFaults: 2,
          untilMs: drawn.downAfterMs + 4000,
          durationMs: 2 * drawn.downAfterMs + 12_000,
        }),
      ),
  };
}
