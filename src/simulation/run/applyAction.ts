/** Applies timeline actions to a cluster. */

import type { CliCall } from '../../../models/client/redisCli.ts';
import { HOST_NETWORK } from '../../../models/network/membership.ts';
import { nodesOnSameMachine } from '../../domain/deployment/addressResolution.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { TargetGroups } from '../../domain/runResult/actions/actionDescriptions.ts';
import type { RespJson } from '../../domain/runResult/runDocument.ts';
import type { Action, ActionOf } from '../../domain/scenario/actionSyntax.ts';
import { type ActionName, actionRowOf, isEndedByStart } from '../../domain/scenario/actionTable.ts';
import * as effects from './actionEffects.ts';
import { changeLogin } from './clientLogins.ts';
import type { Cluster } from './cluster.ts';
import { updateMembers } from './membership.ts';
import { cancelOomRestarts } from './oomRestarts.ts';
import { supervisorOf } from './platform.ts';

/** The result of applying an action. */
export interface ActionResult {
  /**
   * Set for an action that can have a duration, such as a partition. `act` ends it, and `as` is the
   * equivalent explicit action to record.
   */
  readonly end?: { readonly as: Action; act(): void };
  /** Returns a node's reply to a command. Null if none arrived in time. */
  reply?(name: string): RespJson;
  /** For redis-cli: the state of the call. `sent` returns the commands sent so far, with their nodes. */
  readonly call?: CliCall;
  sent?(): readonly effects.SentCommand[];
  readonly restored?: effects.RestoredFiles;
}

// biome-ignore lint/suspicious/noConfusingVoidType: most actions have no result
type AnyResult = ActionResult | void;

/** An action with a duration of its own must return its `end`. */
type ActionHandler<V extends Action> = (
  cluster: Cluster,
  groups: TargetGroups,
  action: V,
) => [V] extends [{ forUs: number | null }] ? Required<Pick<ActionResult, 'end'>> : AnyResult;

function cutEffect(bothWays: boolean): ActionHandler<ActionOf<'cut' | 'cut-one-way'>> {
  return (cluster, groups, action) => {
    effects.changeCuts(cluster, groups, 1, bothWays);
    const heal = () => effects.changeCuts(cluster, groups, -1, bothWays);
    return { end: { as: { do: 'heal', groups: action.groups }, act: heal } };
  };
}

/** The effect on a node that runs in no pod. For those that do, see `Supervisor.apply`. */
const needsPod = () => {};

function hasSteps(): never {
  throw new Error('an operation takes several steps, which only a timeline can apply');
}

const EFFECTS: { readonly [Name in ActionName]: ActionHandler<ActionOf<Name>> } = {
  kill: (cluster, [names = []]) => effects.kill(cluster, names),
  stop: (cluster, [names = []]) => effects.stop(cluster, names),
  start: (cluster, [names = []], { others }) => effects.start(cluster, names, others),
  pause(cluster, [names = []], { target }) {
    effects.eachProcess(cluster, names, (process) => cluster.world.pause(process));
    const resume = () => effects.eachProcess(cluster, names, (process) => cluster.world.resume(process));
    return { end: { as: { do: 'resume', target }, act: resume } };
  },
  resume: (cluster, [names = []]) =>
    effects.eachProcess(cluster, names, (process) => cluster.world.resume(process)),
  isolate(cluster, [names = []], { target, detach }) {
    effects.isolate(cluster, names, detach);
    const rejoin = { do: 'rejoin', target } as const;
    return { end: { as: rejoin, act: () => applyAction(cluster, [names], rejoin) } };
  },
  rejoin: (cluster, [nodes = []], { names, address }) =>
    effects.rejoin(cluster, nodes, names && { names, address }),
  cut: cutEffect(true),
  'cut-one-way': cutEffect(false),
  heal: (cluster, groups) => effects.heal(cluster, groups),
  command: (cluster, [names = []], { words }) => ({ reply: effects.command(cluster, names, words) }),
  'redis-cli': (cluster, [[at = HOST_NETWORK] = []], invocation) => effects.redisCli(cluster, at, invocation),
  network: (cluster, groups, action) => ({
    end: { as: action, act: effects.changeConditions(cluster, groups, action.conditions) },
  }),
  clock: (cluster, [names = []], { byUs }) =>
    effects.eachMachine(cluster, names, (machine) => cluster.world.changeClock(machine, byUs)),
  restore: (cluster, [names = []], { backup }) => ({ restored: effects.restore(cluster, names, backup) }),
  'power-off': (cluster, [names = []]) =>
    effects.eachMachine(cluster, names, (machine) => effects.powerOff(cluster, machine)),
  disk(cluster, [names = []], action) {
    effects.setDisk(cluster, names, !action.full);
    const end = () => effects.setDisk(cluster, names, action.full);
    return { end: { as: { ...action, full: !action.full }, act: end } };
  },
  names(cluster, [names = []], action) {
    effects.setDnsFailure(cluster, names, action.afterUs);
    const afterUs = action.afterUs === null ? 0 : null;
    return { end: { as: { ...action, afterUs }, act: () => effects.setDnsFailure(cluster, names, afterUs) } };
  },
  'crash-container': needsPod,
  'delete-pod': needsPod,
  drain: needsPod,
  rollout: needsPod,
  restart: hasSteps,
  recreate: hasSteps,
  'rolling-restart': hasSteps,
  'rolling-reboot': hasSteps,
  deploy: hasSteps,
  'add-node': (cluster, [names = []]) => effects.start(cluster, names),
  'remove-node'(cluster, [names = []]) {
    cancelOomRestarts(cluster, names);
    effects.stop(cluster, names);
  },
  login: (cluster, _, action) => changeLogin(cluster, action),
};

/** Expands the targets of a machine-level action to all nodes that share those machines. */
export function affectedNodes(action: Action, groups: TargetGroups, { wiring }: Deployment): TargetGroups {
  if (wiring.shared.size === 0 || !actionRowOf(action.do).affectsMachines) return groups;
  return groups.map((names) => [...new Set(names.flatMap((name) => nodesOnSameMachine(name, wiring)))]);
}

export function applyAction(cluster: Cluster, groups: TargetGroups, action: Action): ActionResult {
  if ('words' in action) supervisorOf(cluster.world)?.readAclFiles();
  const members = groups.map((nodes) => updateMembers(cluster, nodes, action));
  const rest = supervisorOf(cluster.world)?.apply(action, members) ?? members;
  const result = (EFFECTS[action.do] as ActionHandler<Action>)(cluster, rest, action) ?? {};
  if (!isEndedByStart(action.do) || !('target' in action)) return result;
  cancelOomRestarts(cluster, rest.flat());
  const start = { do: 'start', target: action.target } as const;
  return { end: { as: start, act: () => applyAction(cluster, groups, start) } };
}
