/** The nodes of a run in the column order of reports, with their short labels. */
import type { Deployment } from '../domain/deployment/deployment.ts';
import { initialMastersOf } from '../domain/metrics/initialMasters.ts';
import { parseInstance, parseSwitch } from '../domain/runResult/eventPayloads.ts';
import type { RunDocument } from '../domain/runResult/runDocument.ts';
import { configuredMastersOf } from '../simulation/run/masterGroups.ts';

export interface NodeLabels {
  readonly sentinels: readonly string[];
  /** The data nodes, initial masters first. */
  readonly redis: readonly string[];
  /** The nodes that were masters at the start. */
  readonly masters: ReadonlySet<string>;
  readonly shortNames: ReadonlyMap<string, string>;
}

const MAX_LABEL_LENGTH = 6;

export function nodeLabelsOf(document: RunDocument, deployment: Deployment | undefined): NodeLabels {
  const nodes = deployment === undefined ? nodesFromRun(document) : nodesFromDeployment(deployment);
  return { ...nodes, shortNames: shortNamesOf(nodes.sentinels, nodes.redis, nodes.masters) };
}

interface NodeLists {
  readonly sentinels: readonly string[];
  readonly redis: readonly string[];
  readonly masters: ReadonlySet<string>;
}

function nodesFromDeployment(deployment: Deployment): NodeLists {
  const masters = configuredMastersOf(deployment);
  const replicas = deployment.redis.map((node) => node.name).filter((name) => !masters.includes(name));
  const sentinels = deployment.sentinels.map((node) => node.name);
  return { sentinels, redis: [...masters, ...replicas], masters: new Set(masters) };
}

function nodesFromRun(document: RunDocument): NodeLists {
  const sentinels = new Set<string>();
  const redis = new Set<string>();
  for (const view of document.final) {
    if ('configEpoch' in view) sentinels.add(view.node);
    else if ('role' in view) redis.add(view.node);
  }
  const listedCount = sentinels.size;
  for (const event of document.events) {
    if (event.event.startsWith('+') || event.event.startsWith('-')) sentinels.add(event.node);
    else if (!sentinels.has(event.node)) redis.add(event.node);
  }
  for (const view of document.final) if (!sentinels.has(view.node)) redis.add(view.node);
  for (const name of nodesInSentinelEvents(document)) if (name !== '') redis.add(name);
  for (const sentinel of sentinels) redis.delete(sentinel);
  const masters = initialMastersOf(document);
  const ordered = [...redis].sort((a, b) => Number(masters.has(b)) - Number(masters.has(a)));
  const sentinelNames = [...sentinels];
  const orderedSentinels = [
    ...sentinelNames.slice(0, listedCount),
    ...sentinelNames.slice(listedCount).sort(),
  ];
  return { sentinels: orderedSentinels, redis: ordered, masters };
}

/**
 * Returns the data nodes that Sentinel events mention. In imported logs they may have no events of their own.
 */
function nodesInSentinelEvents(document: RunDocument): string[] {
  return document.events.flatMap(({ event, message }) => {
    if (!/^[+-](monitor|sdown|odown|slave|switch-master|selected-slave)$/.test(event)) return [];
    if (event === '+switch-master') return [parseSwitch(message).from, parseSwitch(message).to];
    const { type, host, masterHost } = parseInstance(message);
    return type === 'sentinel' ? [masterHost] : [host, masterHost];
  });
}

/**
 * Keeps the names if all fit a column. Otherwise labels Sentinels s1, s2, ..., masters m and replicas r1, r2,
 * ...
 */
function shortNamesOf(
  sentinels: readonly string[],
  redis: readonly string[],
  masters: ReadonlySet<string>,
): Map<string, string> {
  const all = [...sentinels, ...redis];
  if (all.every((name) => name.length <= MAX_LABEL_LENGTH)) return new Map(all.map((name) => [name, name]));
  const names = new Map<string, string>();
  sentinels.forEach((name, index) => {
    names.set(name, `s${index + 1}`);
  });
  const initialMasters = redis.filter((name) => masters.has(name));
  const replicas = redis.filter((name) => !masters.has(name));
  initialMasters.forEach((name, index) => {
    names.set(name, initialMasters.length === 1 ? 'm' : `m${index + 1}`);
  });
  replicas.forEach((name, index) => {
    names.set(name, `r${index + 1}`);
  });
  const clash = all.some((name) => [...names].some(([other, taken]) => taken === name && other !== name));
  return clash ? new Map(all.map((name) => [name, name])) : names;
}
