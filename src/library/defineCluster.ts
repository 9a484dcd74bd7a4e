/** A cluster that is defined in code. */

import { lookUp } from '../../models/lookUp.ts';
import { withoutScope } from '../domain/deployment/changeScope.ts';
import {
  applyNodeChange,
  inOrderOfApplication,
  isChangeable,
  settingSuggestion,
} from '../domain/deployment/changes/changes.ts';
import { SETTINGS } from '../domain/deployment/changes/settingTable.ts';
import type { Deployment } from '../domain/deployment/deployment.ts';
import type { Change } from '../domain/deployment/loadOptions.ts';
import { withHostNamesFreeFor } from '../domain/deployment/placement.ts';
import { replicationRootsOf } from '../domain/deployment/replicationRoots.ts';
import { applyChanges, withChangesInSource } from '../domain/scenario/applyChanges.ts';
import { inConfigUnits } from '../domain/scenario/configUnits.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import { withConditions } from '../domain/scenario/runConditions.ts';
import { rateWarningsOf } from '../domain/scenario/unitWarnings.ts';
import type { KnownFailure } from '../domain/verdict/verdict.ts';
import { type ClusterTarget, isPath, isTarget, loadTarget, pathOf } from '../load/clusterTarget.ts';
import { prepare } from '../load/prepare.ts';
import { deploymentScenarioOf } from '../simulation/run/failoverTest.ts';
import { firstMaster } from '../simulation/run/masterGroups.ts';
import { lazy } from '../util/memoize.ts';
import type { Duration } from '../util/parsing/options.ts';
import {
  aDuration,
  aScalar,
  aString,
  aWholeNumber,
  checkOptions,
  expecting,
  listOf,
  type OptionChecks,
  oneOf,
  recordOf,
  warnIfMeantAsSeconds,
  warnOnce,
} from '../util/parsing/options.ts';
import { gatherEvidence } from '../verdict/evidence.ts';
import { basicCluster } from './basicCluster.ts';
import { ConfiguredClusterRun } from './clusterRun.ts';
import {
  type SentinelSettings,
  type ServerSettings,
  type SharedSettings,
  sentinelSettingsOf,
  serverSettingsOf,
  sharedSettingsOf,
} from './configuredSettings.ts';
import { withAllowed } from './withAllowed.ts';

type Settings = Readonly<Record<string, string | number | boolean>>;

/** Each option but `nodes` and `allow` changes a setting on all nodes. The defaults are those of `example:basic`. */
export interface ClusterDefinition {
  /** The deployment to start from. The timeline and the expectations of a scenario are left out. */
  readonly from?: ClusterTarget;
  /** Default: 2. */
  readonly replicas?: number;
  /** Default: 3. */
  readonly sentinels?: number;
  /** Default: 2. */
  readonly quorum?: number;
  /** Default: 5 s. */
  readonly downAfter?: Duration;
  /** Default: 20 s. */
  readonly failoverTimeout?: Duration;
  /** Default: 1. */
  readonly minReplicasToWrite?: number;
  /** Whole seconds, as `'3s'` or, as in redis.conf, `3`. Default: 3 s. */
  readonly minReplicasMaxLag?: Duration;
  /** By default each host runs one server and one Sentinel. */
  readonly hosts?: number;
  /** The number of data centres. */
  readonly sites?: number;
  /** Such as `redis:8.2` or `valkey:9.0`. */
  readonly server?: string;
  /** The size of the initial data, such as `'2gb'`. Default: none. */
  readonly data?: string;
  /** The write traffic of other clients, such as `'5mb/s'`. Default: none. */
  readonly load?: string;
  /** The client counts a write only if `WAIT` reports this many replicas. Default: 0. */
  readonly wait?: number;
  /** Any other name of `--change`, such as `{ appendonly: 'no', latency: '20ms' }`. */
  readonly settings?: Settings;
  /** Directives of single nodes, which win over the other options: `{ 'redis-3': { 'replica-priority': 0 } }`. */
  readonly nodes?: Readonly<Record<string, Settings>>;
  /** The ids of the known failures that you accept, as with `--set allow=ID`. */
  readonly allow?: readonly string[];
}

/** What `defineCluster` returns. Its settings are those at the start: a command in a run does not change them. */
export interface ConfiguredCluster {
  /** The node that is the first master at time zero. */
  readonly master: string;
  readonly replicas: readonly string[];
  readonly sentinels: readonly string[];
  /** What makes `sentinelsim run` say WARN, such as input that is not checked. Reading it may simulate runs. */
  readonly knownFailures: readonly KnownFailure[];
  /** What the functions that take the cluster as their target use. */
  readonly prepared: PreparedRun;
  /** The settings of all nodes. Reading one in which they differ throws an error that names them. */
  readonly settings: SharedSettings;
  serverSettings(node: string): ServerSettings;
  /** Default: for the first master in its config file. */
  sentinelSettings(node: string, masterName?: string): SentinelSettings;
  /** A settled cluster at time zero, with the clients of `sentinelsim test`, no fault and no end. Default seed: 1. */
  start(options?: { readonly seed?: number }): ConfiguredClusterRun;
}

const SETTING_BY_OPTION = new Map(
  Object.entries(SETTINGS).flatMap(([name, { option }]) => (option ? [[option, name]] : [])),
);

const OPTIONS: OptionChecks<ClusterDefinition> = {
  from: expecting('a path or another target', isTarget),
  replicas: aWholeNumber(),
  sentinels: aWholeNumber(),
  quorum: aWholeNumber(1),
  downAfter: aDuration,
  failoverTimeout: aDuration,
  minReplicasToWrite: aWholeNumber(),
  // Other durations are milliseconds, so a large number is probably meant as that.
  minReplicasMaxLag: expecting(
    "whole seconds, such as '3s' or 3",
    (value) => typeof value === 'string' || (Number.isInteger(value) && (value as number) < 1000),
  ),
  hosts: aWholeNumber(1),
  sites: aWholeNumber(1),
  server: aString,
  data: aString,
  load: aString,
  wait: aWholeNumber(0),
  settings: recordOf(aScalar),
  nodes: recordOf(recordOf(aScalar)),
  allow: listOf(aString),
};

function changesOf({ from: _, nodes: __, allow: ___, settings, ...options }: ClusterDefinition): Change[] {
  const named = Object.entries(options).flatMap(([option, value]) => {
    const name = SETTING_BY_OPTION.get(option)!;
    if (value == null) return [];
    if (settings?.[name] !== undefined)
      throw new TypeError(`defineCluster: ${option} and settings both set ${name}.`);
    return [[name, value] as const];
  });
  const textOf = (value: unknown) =>
    typeof value === 'boolean' ? (value ? 'yes' : 'no') : String(value) || '""';
  const changes = [...named, ...Object.entries(settings ?? {})].map(([name, value]) => ({
    name,
    value: isChangeable(withoutScope(name)) ? textOf(value) : String(value),
  }));
  // The order of an object's keys must not matter, so nodes are added before they are configured.
  const isLayout = ({ name }: Change) => Number(lookUp(SETTINGS, name)?.group === 'layout');
  return changes.sort((a, b) => isLayout(b) - isLayout(a));
}

export function withChanges(from: ClusterTarget, change: readonly Change[]): PreparedRun {
  if (isPath(from)) return prepare(pathOf(from, 'defineCluster'), { change, sentinelsOptional: true });
  const base = loadTarget(from, 'defineCluster');
  const clients = base.scenario.clients.map(({ name }) => name);
  const deployment = withHostNamesFreeFor(clients, applyChanges(base.scenario.deployment, { change }));
  return {
    ...base,
    reading: { ...base.reading, change: [...(base.reading?.change ?? []), ...change] },
    scenario: base.isDeployment
      ? deploymentScenarioOf(deployment)
      : withConditions({ ...base.scenario, deployment }, deployment.conditions),
  };
}

function withoutTimeline(prepared: PreparedRun): PreparedRun {
  const { failoverTest: _, ...scenario } = prepared.scenario;
  return prepared.isDeployment
    ? prepared
    : { ...prepared, scenario: { ...scenario, timeline: [], expect: [] } };
}

function withNodeSettings(base: PreparedRun, nodes: Readonly<Record<string, Settings>>): PreparedRun {
  let { deployment } = base.scenario;
  const aNode = oneOf(
    'node',
    [...deployment.redis, ...deployment.sentinels].map(({ name }) => name),
  );
  for (const [node, settings] of Object.entries(nodes)) {
    aNode(node, 'defineCluster: nodes');
    for (const change of inOrderOfApplication(changesOf({ settings }))) {
      const result = applyNodeChange(deployment, node, { ...change, value: inConfigUnits(change) });
      if ('refusal' in result) {
        const hint =
          (!isChangeable(change.name) && settingSuggestion(change.name)) ||
          `expected ${result.refusal.expected}.`;
        throw new TypeError(
          `defineCluster: nodes: ${node}: ${change.name}: ${result.refusal.message}; ${hint}`,
        );
      }
      deployment = withChangesInSource(result.deployment, [{ ...change, name: `${node}.${change.name}` }]);
    }
  }
  if (deployment === base.scenario.deployment) return base;
  const scenario = base.isDeployment ? deploymentScenarioOf(deployment) : { ...base.scenario, deployment };
  return { ...base, scenario };
}

function warnOfUnreachableQuorum({ sentinels }: Deployment): void {
  const monitored = sentinels.flatMap(({ config }) => config.masters);
  for (const { name, quorum } of monitored) {
    const count = monitored.filter((each) => each.name === name).length;
    if (quorum > count)
      warnOnce(
        `defineCluster: the quorum of ${name} (${quorum}) is above the number of Sentinels (${count}), so no failover can start.`,
      );
  }
}

/** @throws TypeError for an invalid option, and InputError for a setting that cannot be applied. */
export function defineCluster(options: ClusterDefinition = {}): ConfiguredCluster {
  checkOptions('defineCluster', options, OPTIONS);
  const changes = changesOf(options);
  const uniform =
    options.from == null ? basicCluster(changes) : withoutTimeline(withChanges(options.from, changes));
  const prepared = withAllowed(withNodeSettings(uniform, options.nodes ?? {}), options.allow);
  const { deployment } = prepared.scenario;
  warnIfMeantAsSeconds(options.downAfter, 'defineCluster: downAfter');
  warnIfMeantAsSeconds(options.failoverTimeout, 'defineCluster: failoverTimeout', 500);
  for (const { message } of rateWarningsOf(changes)) warnOnce(`defineCluster: ${message}.`);
  warnOfUnreachableQuorum(deployment);
  const master = firstMaster(deployment);
  const roots = replicationRootsOf(deployment);
  const knownFailures = lazy(() => gatherEvidence('simulate', { prepared }));
  const settings = lazy(() => sharedSettingsOf(deployment));
  const cluster: ConfiguredCluster = {
    master,
    replicas: deployment.redis.flatMap(({ name }) =>
      name !== master && roots.get(name) === roots.get(master) ? name : [],
    ),
    sentinels: deployment.sentinels.map(({ name }) => name),
    get knownFailures() {
      return knownFailures();
    },
    prepared,
    get settings() {
      return settings();
    },
    serverSettings: (node) => serverSettingsOf(deployment, node),
    sentinelSettings: (node, masterName) => sentinelSettingsOf(deployment, node, masterName),
    start(startOptions = {}) {
      checkOptions('cluster.start', startOptions, { seed: aWholeNumber() });
      return new ConfiguredClusterRun(prepared, startOptions.seed ?? 1);
    },
  };
  // A printed cluster would otherwise show the whole configuration, with its passwords, or throw for a setting.
  return Object.defineProperties(cluster, {
    prepared: { enumerable: false },
    settings: { enumerable: false },
  });
}
