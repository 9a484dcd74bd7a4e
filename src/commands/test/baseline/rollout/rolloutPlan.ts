/** Decides which nodes the rollout of a change replaces, and how. */

import { posix } from 'node:path';
import type { Deployment } from '../../../../domain/deployment/deployment.ts';
import type { Workload } from '../../../../domain/deployment/platforms/kubernetes.ts';
import { podsOf } from '../../../../domain/deployment/platforms/pods.ts';
import { nodesOnlyIn, withNodesOf } from '../../../../domain/scenario/mergeVersions.ts';
import type { Replacement } from '../../../../domain/scenario/nextVersion.ts';
import { platformOf } from '../../../../domain/scenario/operations.ts';
import {
  contentJson,
  type RolloutObstacle,
  rolloutObstacleOf,
} from '../../../../domain/scenario/rolloutObstacle.ts';
import { isSetUpByJob } from '../../../../experiment/runner/operationRuns.ts';
import { restartDependencies } from '../../../../input/compose/parser/healthCheck.ts';
import { isForSwarm } from '../../../../input/compose/parser/swarm.ts';
import { field, scalarsAt } from '../../../../input/kubernetes/fields.ts';
import { findManifests, isKustomization } from '../../../../input/kubernetes/manifestFiles.ts';
import { parseManifests } from '../../../../input/kubernetes/objects.ts';
import { configuredMastersOf, masterGroupsOf } from '../../../../simulation/run/masterGroups.ts';
import { toPlain, type YamlMapping } from '../../../../util/parsing/yamlTree.ts';
import { filesOf } from '../../../../verdict/filesOf.ts';
import { changesChartPods } from './changes/chartChanges.ts';
import {
  composeNodesOf,
  composeReplacementOf,
  inlineFilesOf,
  isRenamedProject,
  recreatedServicesOf,
  replacementOf,
} from './composeReplacement.ts';
import { serversLosingData } from './dataFiles.ts';
import type { Version } from './versions.ts';

interface Update {
  /** Has each node that is replaced, added or removed. */
  readonly replacements: Readonly<Record<string, Replacement>>;
  /** The same steps with the baseline's own files, where they differ from the default. */
  readonly withoutChange?: Update['replacements'];
  /** The changed nodes that the platform leaves running. Their restart is simulated all the same. */
  readonly waiting: readonly string[];
}

export interface RolloutPlan extends Update {
  /** Each version with the nodes of both. */
  readonly old: Deployment;
  readonly next: Deployment;
}

const nodesOf = ({ redis, sentinels }: Deployment) => [...redis, ...sentinels];

function changedNodesOf(old: Deployment, next: Deployment): string[] {
  const settingsOf = (deployment: Deployment, node: string): string => {
    const { config, server } = nodesOf(deployment).find(({ name }) => name === node)!;
    return contentJson([config, server]);
  };
  return nodesOf(next).flatMap(({ name }) => (settingsOf(old, name) === settingsOf(next, name) ? [] : name));
}

function storedPathsOf({ containerSetup }: Deployment, node: string): string[] {
  const mounts = containerSetup?.containers.find(({ name }) => name === node)?.mounts ?? [];
  return mounts.flatMap(({ volume, target, subPath }) =>
    subPath === ''
      ? Object.keys(containerSetup!.volumes.find(({ name }) => name === volume)!.files).map((path) =>
          posix.join(target, path),
        )
      : target,
  );
}

/** A link counts as `depends_on` with `restart: true`, unless `depends_on` names the service itself. */
function restartingServicesOf(service: YamlMapping): string[] {
  const linked = scalarsAt(service, 'links').map(({ text }) => text.split(':')[0]!);
  const listed = scalarsAt(service, 'depends_on').map(({ text }) => text);
  return [
    ...restartDependencies(service),
    ...linked.filter((name) => !listed.includes(name) && !field(service, 'depends_on', name)),
  ];
}

function composePlanOf(old: Version, next: Version, changed: readonly string[]): Update | RolloutObstacle {
  const [before, after] = [composeNodesOf(old), composeNodesOf(next)];
  if (isRenamedProject(old, next))
    return { text: 'the project has a new name, and so new containers and volumes', lines: /name/i };
  const { deployment } = next.scenario;
  const recreated = recreatedServicesOf(old, next);
  const restarted = [...after].flatMap(([name, { origin }]) =>
    restartingServicesOf(origin.instance.service.yaml).some((each) => recreated.has(each)) ? name : [],
  );
  const entries = nodesOf(deployment).flatMap(({ name }): [string, Replacement][] => {
    const own =
      before.has(name) && after.has(name)
        ? composeReplacementOf(before.get(name)!, after.get(name)!, storedPathsOf(deployment, name), {
            isRecreated: recreated.has(after.get(name)!.origin.instance.service.name),
            isRestarted: restarted.includes(name),
          })
        : null;
    // A topology has no Compose file, and a job can write the config of a container that stays as it is.
    return own !== null || changed.includes(name) || restarted.includes(name)
      ? [[name, own ?? (after.has(name) ? { keepsContainer: true } : {})]]
      : [];
  });
  const touched = [
    ...entries.map(([name]) => name),
    ...[...before.keys(), ...after.keys()].filter((name) => before.has(name) !== after.has(name)),
  ];
  const instances = touched.flatMap((name) => (after.get(name) ?? before.get(name))?.origin.instance ?? []);
  if (instances.some(({ machine, service }) => machine !== undefined || isForSwarm(service.yaml)))
    return { text: 'a swarm, or a project for each host, is not updated by one docker compose up -d' };
  if (touched.length > 0 && [old.scenario.deployment, deployment].some(isSetUpByJob))
    return { text: 'a job would send its settings again' };
  return {
    replacements: Object.fromEntries(entries),
    withoutChange: Object.fromEntries(
      entries.flatMap(([name, { keepsContainer, newPaths }]) => {
        const node = before.get(name);
        if (node === undefined) return [];
        const copied = inlineFilesOf(node).filter((path) => newPaths?.includes(path));
        return [[name, replacementOf(node, node, !keepsContainer, copied)]];
      }),
    ),
    waiting: entries.flatMap(([name, { keepsContainer }]) =>
      keepsContainer && !restarted.includes(name) ? name : [],
    ),
  };
}

/** Null if the files do not have it as it is applied. A chart ties it to its ConfigMaps by checksums. */
function templateOf({ path }: Version, { kind, name }: Workload): string | null {
  const files = findManifests(path);
  if (files.some(({ file }) => isKustomization(file))) return null;
  const { objects } = parseManifests(files, undefined, []);
  const template = field(
    objects.find((each) => each.kind === kind && each.name === name)?.root,
    'spec',
    'template',
  );
  return template === undefined ? null : JSON.stringify(toPlain(template));
}

function podsJsonOf({ containerSetup, kubernetes }: Deployment, workload: string): string {
  const { pods, terminationGraceMs } = kubernetes!.workloads.find(({ name }) => name === workload)!;
  const containers = containerSetup!.containers.filter(({ machine }) =>
    pods.some(({ name }) => name === machine),
  );
  const mounted = containers.flatMap(({ mounts }) => mounts.map(({ volume }) => volume));
  const volumes = containerSetup!.volumes.filter(({ name }) => mounted.includes(name));
  // What a first start writes follows from the rest, and from addresses that depend on the number of pods.
  const parts = [
    ...containers.map(({ firstStart: _, ...container }) => container),
    ...volumes.map((volume) => (volume.kind === 'config' ? volume : [volume.name, volume.kind])),
  ];
  return contentJson([pods.map((pod) => pod.containers), terminationGraceMs, parts.map(contentJson).sort()]);
}

function podPlanOf(
  old: Version,
  next: Version,
  previous: Deployment,
  deployment: Deployment,
): Update | RolloutObstacle {
  const hasNewValues = changesChartPods(filesOf(old)?.draft, filesOf(next)?.draft);
  const replaced: string[] = [];
  const waiting: string[] = [];
  for (const workload of deployment.kubernetes!.workloads) {
    const { name, updateStrategy, partition = 0 } = workload;
    const [before, after] = [templateOf(old, workload), templateOf(next, workload)];
    if (!hasNewValues && before === after && podsJsonOf(previous, name) === podsJsonOf(deployment, name))
      continue;
    if (updateStrategy === 'OnDelete' || partition > 0)
      return { text: `the update strategy of ${name} leaves pods as they are until somebody deletes them` };
    const nodes = [...podsOf(deployment).values()].flatMap((pod) =>
      pod.workload === workload ? pod.nodes : [],
    );
    replaced.push(...nodes);
    if (before !== null && before === after) waiting.push(...nodes);
  }
  return { replacements: Object.fromEntries(replaced.map((node) => [node, {}])), waiting };
}

const flagged = (nodes: readonly string[], replacement: Replacement): Update['replacements'] =>
  Object.fromEntries(nodes.map((node) => [node, replacement]));

/** What the platform does by itself. Null if that is all of the plan, or nothing. */
export function withoutRestarts(plan: RolloutPlan): RolloutPlan | null {
  const own = Object.entries(plan.replacements).filter(([node]) => !plan.waiting.includes(node));
  if (plan.waiting.length === 0 || own.length === 0) return null;
  return { ...plan, replacements: Object.fromEntries(own) };
}

export function rolloutPlanOf(baseline: Version, target: Version): RolloutPlan | RolloutObstacle {
  const [before, after] = [baseline.scenario.deployment, target.scenario.deployment];
  if (baseline.omitsFailedNodes || target.omitsFailedNodes) return { text: 'a node does not start' };
  const [added, removed] = [nodesOnlyIn(after, before), nodesOnlyIn(before, after)];
  if (added.length > 0 && removed.length > 0)
    return { text: 'nodes are renamed, or added and removed at once' };
  if ([masterGroupsOf, configuredMastersOf].every((listOf) => listOf(before).length !== listOf(after).length))
    return { text: 'a monitored master is added or removed', lines: /monitor/i };
  const [old, next] = [withNodesOf(before, after), withNodesOf(after, before)];
  const obstacle = rolloutObstacleOf(old, next);
  if (obstacle !== null) return obstacle;
  const update = {
    hosts: (): Update => ({ replacements: flagged(changedNodesOf(old, next), {}), waiting: [] }),
    containers: () => composePlanOf(baseline, target, changedNodesOf(old, next)),
    pods: () => podPlanOf(baseline, target, old, next),
  }[platformOf(after)]();
  if ('text' in update) return update;
  const moved = serversLosingData(baseline, target).flatMap((node): [string, Replacement][] =>
    node in update.replacements ? [[node, { ...update.replacements[node], losesData: true }]] : [],
  );
  return {
    ...update,
    old,
    next,
    replacements: {
      ...update.replacements,
      ...Object.fromEntries(moved),
      ...flagged(added, { isAdded: true }),
      ...flagged(removed, { isRemoved: true }),
    },
    waiting: update.waiting.filter((node) => ![...added, ...removed].includes(node)),
  };
}
