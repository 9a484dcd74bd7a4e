/** A loaded scenario that is ready to simulate. */
import { isTopology } from '../deployment/deployment.ts';
import type { LoadOptions } from '../deployment/loadOptions.ts';
import type { ClientPlan, Scenario, TimelineEntry } from './scenario.ts';

export interface PreparedRun {
  readonly scenario: Scenario;
  /**
   * True if the input was a deployment without a scenario. The built-in failover test, which crashes and
   * restarts the master, then runs and is checked step by step.
   */
  readonly isDeployment: boolean;
  /** Set if the input was a deployment, and `--fault` has replaced the built-in failover test. */
  readonly isDeploymentWithFaults?: true;
  /** Set if the input was a scenario without a timeline, so that all actions come from `--fault`. */
  readonly hasOnlyFaultOptions?: true;
  /** The clients for thresholds that name their fault, if those of the scenario depend on `--fault`. */
  readonly namedFaultClients?: readonly ClientPlan[];
  readonly path: string;
  /** The options with which the deployment was loaded, such as `--set` and `--change`. */
  readonly reading?: LoadOptions;
  /** Set if the files do not load as they are, and the scenario has only the nodes that start. */
  readonly omitsFailedNodes?: true;
}

/** True if the user has chosen the faults, in a scenario or with `--fault`. */
export const hasTimeline = ({ isDeployment, scenario }: PreparedRun): boolean =>
  !isDeployment && scenario.timeline.length > 0;

/** Such a scenario has only the settings that its own timeline needs, so it mostly omits persistence. */
export const isTopologyWithTimeline = (prepared: PreparedRun): boolean =>
  hasTimeline(prepared) && !prepared.hasOnlyFaultOptions && isTopology(prepared.scenario.deployment);

/** The same cluster, clients and duration, with these actions. */
export function withActions(prepared: PreparedRun, timeline: readonly TimelineEntry[]): PreparedRun {
  const { failoverTest: _, ...scenario } = prepared.scenario;
  return { ...prepared, isDeployment: false, scenario: { ...scenario, timeline, expect: [] } };
}

/** Wraps a scenario that was built in code, so that it can be simulated. */
export function prepareScenario(scenario: Scenario): PreparedRun {
  return { scenario, isDeployment: false, path: '' };
}

const loadedRuns = new WeakSet<PreparedRun>();

export function asLoaded(prepared: PreparedRun): PreparedRun {
  loadedRuns.add(prepared);
  return prepared;
}

/** False for a run that a program has built or changed, which its path therefore does not describe. */
export function isAsLoaded(prepared: PreparedRun): boolean {
  return loadedRuns.has(prepared);
}
