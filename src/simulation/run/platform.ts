/**
 * All that the simulator knows of Docker and Kubernetes. `src/platforms` implements it. A deployment of plain
 * processes has no platform and no supervisor.
 */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { TargetGroups } from '../../domain/runResult/actions/actionDescriptions.ts';
import type { Action } from '../../domain/scenario/actionSyntax.ts';
import type { Replacement } from '../../domain/scenario/nextVersion.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import type { Target } from '../../domain/scenario/targets.ts';
import type { Controller } from '../../engine/controller.ts';
import type { World } from '../../engine/world.ts';
import type { Program, WorldPlan } from '../../engine/worldPlan.ts';
import type { CurrentDeployment } from './currentDeployment.ts';
import { assertHasScripts } from './omittedScripts.ts';

/** What a platform needs of a `Cluster`. */
interface NewCluster {
  readonly world: World;
  readonly scenario: Scenario;
  readonly processByName: ReadonlyMap<string, number>;
  readonly operators: ReadonlyMap<string, number>;
}

export interface Platform {
  /** Returns the platform's own processes, and its network if it has one. */
  planOf(
    deployment: Deployment,
    machines: WorldPlan['machines'],
    seed: number,
  ): Pick<WorldPlan, 'podNetwork'> & { readonly programs: readonly Program[] };
  /** Adds the platform's controllers to a new world, among them its `SUPERVISOR`. */
  attach(cluster: NewCluster, current: CurrentDeployment): void;
}

/** Starts and ends the nodes that run in a container or pod. The simulator does so for the other nodes. */
export interface Supervisor extends Controller {
  /** Takes over these nodes, which the simulator has started before time zero. */
  adopt(nodes: readonly string[]): void;
  /** Returns the nodes that an action affects now. Null if these are the ones that its target names. */
  affectedNodes(action: Action, resolve: (target: Target) => readonly string[]): readonly string[] | null;
  /** Applies an action on whole pods, and returns the targets that the simulator must still act on. */
  apply(action: Action, targets: TargetGroups): TargetGroups;
  /** Starts, stops or kills one node. Returns false if the simulator must do that itself. */
  control(node: string, command: 'start' | 'stop' | 'kill'): boolean;
  /** Discards the files that do not outlive a node's container. Returns false if the simulator must. */
  remove(node: string): boolean;
  /** Gives a node that is down its next version. Returns false if the simulator must. */
  replace(node: string, replacement: Replacement): boolean;
  /** Discards all that the starts of a node have written, in its volumes too. */
  empty(node: string): void;
  /** Restores the config file that a node first had. Returns false if the simulator must. */
  revertConfig(node: string): boolean;
  /** Makes the edits of ACL files visible to ACL LOAD. */
  readAclFiles(): void;
  /** Undefined if the node's process decides. A container can outlive it. */
  isRunning(node: string): boolean | undefined;
  /** The pods that exist now. `status` is what `kubectl get pods` shows. */
  pods(): readonly PodSummary[];
  /** What was assumed for scripts that could not be simulated. */
  assumptions(): readonly string[];
  /** Id → node, for the ids that Sentinels had before a restart. */
  formerSentinelIds(): ReadonlyMap<string, string>;
}

interface PodSummary {
  readonly name: string;
  readonly status: string;
  /** A rollout has yet to replace it. */
  readonly isOutdated: boolean;
}

export type Platforms = Readonly<Record<'docker' | 'kubernetes', Platform>>;

/** The supervisor is a controller of the world, so that each fork of a world has its own. */
export const SUPERVISOR = 'supervisor';

export const supervisorOf = (world: World): Supervisor | undefined => world.controller(SUPERVISOR);

let loadPlatforms = (): Platforms => {
  throw new Error('the deployment has containers, so src/platforms/install.ts must be imported first');
};

/** `load` is called only for a deployment that needs a platform, so the lab can download them on demand. */
export function installPlatforms(load: () => Platforms): void {
  loadPlatforms = load;
}

export function platformFor(deployment: Deployment): Platform | undefined {
  assertHasScripts(deployment);
  const { kubernetes, containerSetup } = deployment;
  if (containerSetup === undefined) return undefined;
  return loadPlatforms()[kubernetes === undefined ? 'docker' : 'kubernetes'];
}
