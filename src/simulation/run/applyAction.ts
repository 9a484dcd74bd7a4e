/** Applies timeline actions to a cluster. */
import type { CliCall } from '../../../models/client/redisCli.ts';
import { HOST_NETWORK } from '../../../models/network/membership.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { nodesBeside } from '../../domain/deployment/whereabouts.ts';
import { descriptionOf, type Groups } from '../../domain/document/actions/descriptions.ts';
import type { RespJson } from '../../domain/document/runDocument.ts';
import type { Action, ActionName, ActionOf } from '../../domain/scenario/actionSyntax.ts';
import * as acts from './actionEffects.ts';
import type { Cluster } from './cluster.ts';

/** What came of carrying a verb out. */
export interface ActionResult {
  /** For a verb that can end by itself: how it does, and what a person would have done to the same end. */
  readonly end?: { readonly as: Action; act(): void };
  /** The reply of a node, once it has come; null: none in time. */
  reply?(name: string): RespJson;
  /** Of redis-cli: how far it is, and what it has sent so far, to whom. */
  readonly call?: CliCall;
  sent?(): readonly acts.Sent[];
}

// biome-ignore lint/suspicious/noConfusingVoidType: most actions have no result
type Effect<V extends Action> = (cluster: Cluster, groups: Groups, verb: V) => ActionResult | void;

function cutEffect(bothWays: boolean): Effect<ActionOf<'cut' | 'cut-one-way'>> {
  return (cluster, groups, verb) => {
    acts.changeCuts(cluster, groups, 1, bothWays);
    const heal = () => acts.changeCuts(cluster, groups, -1, bothWays);
    return { end: { as: { do: 'heal', groups: verb.groups }, act: heal } };
  };
}

const EFFECTS: { readonly [Name in ActionName]: Effect<ActionOf<Name>> } = {
  kill: (cluster, [names = []]) => acts.eachProcess(cluster, names, (process) => cluster.world.kill(process)),
  stop: (cluster, [names = []]) => acts.stop(cluster, names),
  start: (cluster, [names = []]) => acts.start(cluster, names),
  pause(cluster, [names = []], { target }) {
    acts.eachProcess(cluster, names, (process) => cluster.world.pause(process));
    const resume = () => acts.eachProcess(cluster, names, (process) => cluster.world.resume(process));
    return { end: { as: { do: 'resume', target }, act: resume } };
  },
  resume: (cluster, [names = []]) =>
    acts.eachProcess(cluster, names, (process) => cluster.world.resume(process)),
  isolate(cluster, [names = []], { target }) {
    acts.isolate(cluster, names);
    return { end: { as: { do: 'rejoin', target }, act: () => acts.rejoin(cluster, names) } };
  },
  rejoin: (cluster, [names = []]) => acts.rejoin(cluster, names),
  cut: cutEffect(true),
  'cut-one-way': cutEffect(false),
  heal: (cluster, groups) => acts.heal(cluster, groups),
  command: (cluster, [names = []], { words }) => ({ reply: acts.command(cluster, names, words) }),
  'redis-cli': (cluster, [[at = HOST_NETWORK] = []], typed) => acts.redisCli(cluster, at, typed),
  network: (cluster, groups, verb) => ({
    end: { as: verb, act: acts.changeConditions(cluster, groups, verb.conditions) },
  }),
  clock: (cluster, [names = []], { byUs }) =>
    acts.eachMachine(cluster, names, (machine) => cluster.world.changeClock(machine, byUs)),
  restore: (cluster, [names = []], { backup }) => acts.restore(cluster, names, backup),
  'power-off': (cluster, [names = []]) =>
    acts.eachMachine(cluster, names, (machine) => cluster.world.powerOff(machine)),
  disk(cluster, [names = []], verb) {
    acts.setDisk(cluster, names, !verb.full);
    const end = () => acts.setDisk(cluster, names, verb.full);
    return { end: { as: { ...verb, full: !verb.full }, act: end } };
  },
  names(cluster, [names = []], verb) {
    acts.setNames(cluster, names, verb.afterUs);
    const afterUs = verb.afterUs === null ? 0 : null;
    return { end: { as: { ...verb, afterUs }, act: () => acts.setNames(cluster, names, afterUs) } };
  },
};

/** Whom a verb reaches that is meant for these. */
export function affectedNodes(verb: Action, groups: Groups, { wiring }: Deployment): Groups {
  if (wiring.shared.size === 0 || descriptionOf(verb).isOnMachines === undefined) return groups;
  return groups.map((names) => [...new Set(names.flatMap((name) => nodesBeside(name, wiring)))]);
}

export function applyAction(cluster: Cluster, groups: Groups, verb: Action): ActionResult {
  return (EFFECTS[verb.do] as Effect<Action>)(cluster, groups, verb) ?? {};
}
