/** Single changes of a cluster that may let it survive more, the cheapest kind first. */
import { majority } from '../../../models/sentinel/quorum.ts';
import { type Change, change } from '../../domain/deployment/changes.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { placed } from '../../experiment/faults/machines.ts';
import { groupsOf } from '../../simulation/run/groups.ts';
import { type Ground, machineName } from './losses.ts';

export interface Candidate {
  /** An order, without its point. */
  readonly text: string;
  readonly ground: Ground;
}

function changed(ground: Ground, text: string, wanted: Change): Candidate[] {
  const result = change(ground.deployment, wanted);
  if ('refusal' in result) return [];
  return [{ text, ground: { ...ground, deployment: placed(result.deployment) } }];
}

/** A master that is replaced follows the new one only with its password. */
function passwords(ground: Ground): Candidate[] {
  const configs = ground.deployment.redis.map(({ config }) => config);
  const locked = configs.find(({ requirepass }) => requirepass !== '');
  if (locked === undefined || configs.every(({ masterauth }) => masterauth !== '')) return [];
  return changed(ground, 'Set the same masterauth on all servers', {
    name: 'masterauth',
    value: locked.requirepass,
  });
}

/** Directives whose value a count of nodes makes doubtful. */
function settings(ground: Ground): Candidate[] {
  const { deployment } = ground;
  const [group] = groupsOf(deployment);
  if (group === undefined) return [];
  const quorum = majority(group.sentinels.length);
  const isOther = deployment.sentinels.some(({ config }) =>
    config.masters.some((master) => master.name === group.name && master.quorum !== quorum),
  );
  const most = Math.max(0, group.servers.length - 2);
  const asked = Math.max(...deployment.redis.map(({ config }) => config.minReplicasToWrite));
  const set = (name: string, value: number) =>
    changed(ground, `Set ${name} ${value}`, { name, value: String(value) });
  return [
    ...passwords(ground),
    ...(isOther ? set('quorum', quorum) : []),
    ...(asked > most ? set('min-replicas-to-write', most) : []),
  ];
}

/** `onto`: the box of its new machine; null: a new one. */
function moved(ground: Ground, node: string, onto: string | null): Ground {
  const { deployment, sites } = ground;
  const beside = onto === null ? [] : deployment.boxes.get(onto)!;
  const boxes = [...deployment.boxes].map(([box, nodes]): [string, readonly string[]] => {
    const others = nodes.filter((name) => name !== node);
    return [box, box === onto ? [...others, node] : others];
  });
  const own: Deployment['boxes'] = new Map([
    ...boxes.filter(([, nodes]) => nodes.length > 0),
    ...(onto === null ? [[`machine-of-${node}`, [node]] as const] : []),
  ]);
  return {
    ...ground,
    deployment: { ...deployment, boxes: own },
    sites: sites.map((nodes) => {
      const others = nodes.filter((name) => name !== node);
      return beside.some((name) => others.includes(name)) ? [...others, node] : others;
    }),
  };
}

function moves(ground: Ground): Candidate[] {
  const { redis, sentinels, boxes } = ground.deployment;
  const nodes = [...sentinels, ...redis].map(({ name }) => name);
  const isAlone = (node: string) => [...boxes.values()].some((each) => each.length === 1 && each[0] === node);
  const onto = (node: string) =>
    [...boxes].filter(([, others]) => !others.includes(node) && boxes.size > 1 && others.length > 0);
  return [
    ...nodes
      .filter((node) => !isAlone(node))
      .map((node) => ({ text: `Move ${node} to a machine of its own`, ground: moved(ground, node, null) })),
    ...nodes.flatMap((node) =>
      onto(node).map(([box, others]) => ({
        text: `Move ${node} to ${machineName(ground, others)}`,
        ground: moved(ground, node, box),
      })),
    ),
  ];
}

function additions(ground: Ground): Candidate[] {
  const { redis, sentinels } = ground.deployment;
  const replicas = redis.filter(({ config }) => config.replicaof !== null).length;
  return [
    ...changed(ground, 'Add a Sentinel on a machine of its own', {
      name: 'sentinels',
      value: String(sentinels.length + 1),
    }),
    ...changed(ground, 'Add a replica on a machine of its own', {
      name: 'replicas',
      value: String(replicas + 1),
    }),
  ];
}

/** From cheap to dear: a line of a file, a place, a node. */
export const CHANGES: readonly ((ground: Ground) => readonly Candidate[])[] = [settings, moves, additions];
