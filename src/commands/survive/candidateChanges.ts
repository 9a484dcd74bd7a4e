/** Single changes to a cluster that may let it survive more failures. */

import { applyChange } from '../../domain/deployment/changes/changes.ts';
import type { SettingMove } from '../../domain/deployment/changes/tradeOffs.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { Change } from '../../domain/deployment/loadOptions.ts';
import { assignMachines, machineWith } from '../../experiment/faults/machines.ts';
import type { RepairId } from '../../lint/repairs/repair.ts';
import { contextOfDeployment, withRepair } from '../../lint/repairs/repair.ts';
import { tableRepairs } from '../../lint/repairs/table.ts';
import { machineName, type Topology } from './failures.ts';

export interface CandidateChange {
  /** The change as an instruction, without a final period. */
  readonly text: string;
  readonly topology: Topology;
  /** Set if the change moves a setting that is a trade-off. */
  readonly move?: SettingMove;
}

function tryChange(topology: Topology, text: string, setting: Change): CandidateChange[] {
  const result = applyChange(topology.deployment, setting);
  if ('refusal' in result) return [];
  return [{ text, topology: { ...topology, deployment: assignMachines(result.deployment) } }];
}

/** `survive` counts failures and not their cost, so only repairs that decide an outcome are tried. */
function settingChanges(topology: Topology): CandidateChange[] {
  const { deployment } = topology;
  const context = contextOfDeployment(deployment);
  const ids: RepairId[] = [
    'resolve-hostnames',
    'masterauth',
    'auth-pass',
    'enable-aof',
    'majority-quorum',
    'lower-min-replicas',
  ];
  return tableRepairs(context, ids)
    .flatMap(({ plan }) => plan(context) ?? [])
    .map((repair) => ({ ...repair, topology: { ...topology, deployment: withRepair(deployment, repair)! } }));
}

/** Moves a node to the machine named `destination`, or to a new machine if that is null. */
function withNodeMoved(topology: Topology, node: string, destination: string | null): Topology {
  const { deployment, sites } = topology;
  const neighbors = destination === null ? [] : deployment.boxes.get(destination)!;
  const boxes = [...deployment.boxes].map(([machine, nodes]): [string, readonly string[]] => {
    const others = nodes.filter((name) => name !== node);
    return [machine, machine === destination ? [...others, node] : others];
  });
  const machines: Deployment['boxes'] = new Map([
    ...boxes.filter(([, nodes]) => nodes.length > 0),
    ...(destination === null ? [[`machine-of-${node}`, [node]] as const] : []),
  ]);
  const siteAfterMove = (nodes: readonly string[]) => {
    const others = nodes.filter((name) => name !== node);
    return neighbors.some((name) => others.includes(name)) ? [...others, node] : others;
  };
  const namedSites = deployment.sites && {
    sites: new Map<string, readonly string[]>([
      ...[...deployment.sites].map(([name, nodes]) => [name, siteAfterMove(nodes)] as const),
      ...(destination === null ? [[`site-of-${node}`, [node]] as const] : []),
    ]),
  };
  return {
    ...topology,
    deployment: { ...deployment, boxes: machines, ...namedSites },
    sites: sites.map(siteAfterMove).filter((nodes) => nodes.length > 0),
  };
}

/** A new machine fails with none of the present sites. */
const newHostText = ({ sites }: Topology): string =>
  sites.length === 0 ? 'its own host' : 'a host in a new site';

function nodeMoves(topology: Topology): CandidateChange[] {
  const { redis, sentinels, boxes } = topology.deployment;
  const nodes = [...sentinels, ...redis].map(({ name }) => name);
  const isAlone = (node: string) => [...boxes.values()].some((each) => each.length === 1 && each[0] === node);
  const neighborOf = (node: string) => machineWith(topology.deployment, node).find((name) => name !== node);
  const destinationsFor = (node: string) =>
    [...boxes].filter(([, others]) => !others.includes(node) && boxes.size > 1 && others.length > 0);
  return [
    ...nodes
      .filter((node) => !isAlone(node) || topology.sites.length > 0)
      .map((node) => ({
        text:
          topology.sites.length > 0
            ? `Move ${node} to ${newHostText(topology)}`
            : `Move ${node} from ${neighborOf(node)}’s host to its own`,
        topology: withNodeMoved(topology, node, null),
      })),
    ...nodes.flatMap((node) =>
      destinationsFor(node).map(([machine, others]) => ({
        text: `Move ${node} to ${machineName(topology, others)}`,
        topology: withNodeMoved(topology, node, machine),
      })),
    ),
  ];
}

function nodeAdditions(topology: Topology): CandidateChange[] {
  const { redis, sentinels } = topology.deployment;
  const replicas = redis.filter(({ config }) => config.replicaof !== null).length;
  return [
    ...tryChange(topology, `Add a Sentinel on ${newHostText(topology)}`, {
      name: 'sentinels',
      value: String(sentinels.length + 1),
    }),
    ...tryChange(topology, `Add a replica on ${newHostText(topology)}`, {
      name: 'replicas',
      value: String(replicas + 1),
    }),
  ];
}

/** Generators of candidate changes, cheapest first: edit a setting, move a node, add a node. The nodes of pods are fixed by their manifests. */
export function changeGeneratorsFor({
  deployment,
}: Topology): readonly ((topology: Topology) => readonly CandidateChange[])[] {
  return deployment.kubernetes === undefined ? [settingChanges, nodeMoves, nodeAdditions] : [settingChanges];
}
