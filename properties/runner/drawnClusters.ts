/** Draws the cases of a test of the protocol's guarantees, and sets up their clusters. */

import fc from 'fast-check';
import { machineOf } from '../../src/domain/deployment/addressResolution.ts';
import type { Deployment } from '../../src/domain/deployment/deployment.ts';
import type { RunConstraints } from '../../src/experiment/arbitraries/clusters.ts';
import type { ArbitraryRun } from '../../src/experiment/arbitraries/printableRun.ts';
import { type ClusterTarget, loadTarget } from '../../src/input/load/clusterTarget.ts';
import type { ClusterRun } from '../../src/library/clusterRun.ts';
import {
  type ClusterDefinition,
  type DefinedCluster,
  defineCluster,
} from '../../src/library/defineCluster.ts';
import type { Arbitrary, FastCheckArbitrary } from '../../src/library/fastCheckTypes.ts';
import { type GroupSettingName, unequalSettingsOf } from '../../src/library/groupSettings.ts';
import { type MasterGroup, masterGroupOf } from '../../src/simulation/run/masterGroups.ts';
import { memoizeText } from '../../src/util/memoize.ts';
import { formatList } from '../../src/util/text/format.ts';
import { noStartScript } from '../records/preconditions.ts';
import { runOf } from './arbitraries.ts';
import { anySettings, between, type ClusterSettings, definitionOf, settingsOf } from './clusterSettings.ts';

export interface DrawnCase extends ClusterSettings {
  /** In the set-up, the first master crashes and comes back as a replica. */
  readonly afterFailover: boolean;
  readonly seed: number;
}

export interface StartedCase {
  readonly run: ClusterRun;
  readonly master: string;
  readonly replicas: string[];
  /** The remote ones come first. */
  readonly sentinels: string[];
  /** Those that a partition can separate from the master: they share no pod or address with it. */
  readonly remoteSentinels: string[];
  /** When the set-up ended. */
  readonly startMs: number;
  /** For `waitFor`. Votes can split in any attempt, so no formula limits an election. This allows for 20 attempts. */
  readonly eventually: { readonly within: number };
}

export interface TargetSettings extends ClusterSettings {
  /** The settings in which its nodes differ. */
  readonly unequal: readonly GroupSettingName[];
  /** Some servers have one address, so no partition can separate them. */
  readonly sharesAddress: boolean;
  /** Each Sentinel starts with a script, which may rewrite its config file. */
  readonly hasStartScripts: boolean;
}

type Workload = Pick<ClusterDefinition, 'data' | 'load' | 'wait'>;
type Arbitraries<Values> = { readonly [Name in keyof Values]: FastCheckArbitrary<Values[Name]> };

export interface DrawnClusters {
  /** The settings of the target, if there is one. */
  readonly own: TargetSettings | undefined;
  /** `more` adds or replaces arbitraries, which may depend on the settings. It replaces no setting of a target. */
  cases<More extends object = object>(
    more?: (drawn: DrawnCase) => Arbitraries<More>,
  ): Arbitrary<DrawnCase & More>;
  /** A healthy cluster at the end of its set-up. */
  start(drawn: DrawnCase, workload?: Workload): StartedCase;
  /** Runs with overlapping faults of these kinds, which last long enough to detect two failures in a row. */
  randomRuns(kinds: NonNullable<RunConstraints['kinds']>, workload?: Workload): Arbitrary<ArbitraryRun>;
}

const MAX_RECOVERY_SEC = 300;

function unhealthyNodesOf(run: ClusterRun, group: MasterGroup): string[] {
  const master = run.currentMaster();
  const servers = group.servers
    .map((name) => run.server(name))
    .filter((view) => view.node !== master && (view.master !== master || view.link !== 'up'));
  const sentinels = group.sentinels
    .map((name) => run.sentinel(name, group.name))
    .filter((view) => view.master !== master || view.flags.join() !== 'master' || view.tilt);
  return [...servers, ...sentinels].map(({ node }) => node);
}

function failOver(run: ClusterRun, group: MasterGroup, eventually: StartedCase['eventually']): void {
  const from = run.currentMaster() ?? group.master;
  run.inject({ crash: from });
  const { to } = run.waitFor('+switch-master', eventually);
  run.inject({ start: from });
  for (let seconds = 0; seconds < MAX_RECOVERY_SEC && unhealthyNodesOf(run, group).length > 0; seconds++)
    run.advance('1s');
  // Until its next INFO, a Sentinel takes the old master for a master, and could undo its promotion (S-ROLE-5).
  run.advance('10110ms');
  const unhealthy = unhealthyNodesOf(run, group);
  if (unhealthy.length > 0)
    throw new Error(
      `The set-up failed: ${formatList(unhealthy)} did not recover from the failover to ${to}.`,
    );
}

function startCase(cluster: DefinedCluster, drawn: DrawnCase): StartedCase {
  const { deployment } = cluster.prepared.scenario;
  const group = masterGroupOf(deployment)!;
  const eventually = { within: drawn.downAfterMs + 20 * (2 * drawn.failoverTimeoutMs + 2000) };
  const run = cluster.start({ seed: drawn.seed });
  if (drawn.afterFailover) {
    failOver(run, group, eventually);
    run.endSetUp();
  }
  const master = run.currentMaster() ?? group.master;
  const replicas = group.servers.filter((name) => name !== master);
  const remoteSentinels = group.sentinels.filter(
    (name) => machineOf(name, deployment.wiring) !== machineOf(master, deployment.wiring),
  );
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
    hasStartScripts: !deployment.sentinels.some(({ name }) => noStartScript.holds(deployment, name)),
  };
}

/** Reads the files once. The formulas count the writes of the built-in clients, so those of a scenario are left out. */
function clustersOfTarget(target: ClusterTarget): (workload?: Workload) => DefinedCluster {
  const prepared = loadTarget(target, 'drawnClusters');
  const from = { ...prepared, scenario: { ...prepared.scenario, clients: [] } };
  const cached = memoizeText((workload) => defineCluster({ ...JSON.parse(workload), from }));
  return (workload = {}) => cached(JSON.stringify(workload));
}

/** Lets `fc.record` take an arbitrary of fast-check 5, whose `shrink` returns a plain iterator. */
function ownArbitrary(arbitrary: FastCheckArbitrary<unknown>): fc.Arbitrary<unknown> {
  return Object.assign(Object.create(fc.Arbitrary.prototype), {
    generate: arbitrary.generate.bind(arbitrary),
    canShrinkWithoutContext: arbitrary.canShrinkWithoutContext.bind(arbitrary),
    shrink: (value: unknown, context: unknown) =>
      fc.stream(arbitrary.shrink(value, context) as IterableIterator<unknown>),
  });
}

/** Draws settings, seeds and faults. With a target, it keeps the target's settings. */
export function drawnClusters(target?: ClusterTarget): DrawnClusters {
  const ownCluster = target === undefined ? undefined : clustersOfTarget(target);
  const own = ownCluster && settingsOf(ownCluster());
  const settings: Arbitrary<ClusterSettings> = own ? fc.constant(own) : anySettings();
  const clusterOf = (drawn: ClusterSettings, workload?: Workload): DefinedCluster =>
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
          .record(Object.fromEntries(added.map(([name, each]) => [name, ownArbitrary(each)])))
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
