/** Parses and serializes the network conditions of a scenario file. */

import { child, itemsOf, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { durationText, parseDuration } from '../../util/text/durations.ts';
import type { Deployment } from '../deployment/deployment.ts';
import { groupsOf } from '../deployment/placement.ts';
import { parseSpeed, rateText } from './byteRates.ts';
import { readGroups, type ScenarioNames } from './targets.ts';

/** Network conditions between two groups of nodes, per direction. Times are in microseconds. */
export interface LinkConditions {
  readonly latencyUs?: number;
  readonly jitterUs?: number;
  /** Packet loss, in segments per million. */
  readonly lossPerMillion?: number;
  /** Limits replication only. */
  readonly bandwidthBytesPerSecond?: number;
}

/** Overrides the conditions between two groups of nodes, in both directions. */
export interface NetworkOverride extends LinkConditions {
  readonly between: readonly [readonly string[], readonly string[]];
}

export interface NetworkPlan extends LinkConditions {
  readonly overrides: readonly NetworkOverride[];
}

/** Parses a duration that has passed schema validation, in microseconds. Null if the YAML value is absent. */
export function readDurationUs(node: YamlNode | undefined): number | null {
  return node?.kind === 'scalar' ? parseDuration(node.text) : null;
}

export function lossPerMillion(text: string): number {
  const part = text.endsWith('%') ? Number(text.slice(0, -1)) / 100 : Number(text);
  return Math.round(part * 1_000_000);
}

/** Parses latency, jitter, loss and bandwidth. Keys that the file omits stay unset. */
export function readConditions(node: YamlNode): LinkConditions {
  const latencyUs = readDurationUs(child(node, 'latency'));
  const jitterUs = readDurationUs(child(node, 'jitter'));
  const loss = child(node, 'loss');
  const bandwidth = child(node, 'bandwidth');
  return {
    ...(latencyUs === null ? {} : { latencyUs }),
    ...(jitterUs === null ? {} : { jitterUs }),
    ...(loss?.kind === 'scalar' ? { lossPerMillion: lossPerMillion(loss.text) } : {}),
    ...(bandwidth?.kind === 'scalar' ? { bandwidthBytesPerSecond: parseSpeed(bandwidth.text)! } : {}),
  };
}

function readOverride(node: YamlNode, names: ScenarioNames): NetworkOverride {
  const between = readGroups(child(node, 'between')!, names, 'nodes');
  return { between, ...readConditions(node) };
}

/**
 * Parses the scenario's `network` key. Overrides keep their file order, and later ones win where they
 * overlap.
 */
export function readNetwork(node: YamlNode | undefined, names: ScenarioNames): NetworkPlan {
  if (node === undefined) return { overrides: [] };
  const pairs = [...itemsOf(child(node, 'pairs')), ...itemsOf(child(node, 'overrides'))];
  return { ...readConditions(node), overrides: pairs.map((pair) => readOverride(pair, names)) };
}

/** Serializes network conditions for a scenario file. */
export function conditionsValue({
  latencyUs,
  jitterUs,
  lossPerMillion: loss,
  bandwidthBytesPerSecond: bandwidth,
}: LinkConditions): Record<string, unknown> {
  return {
    ...(latencyUs === undefined ? {} : { latency: durationText(latencyUs) }),
    ...(jitterUs === undefined ? {} : { jitter: durationText(jitterUs) }),
    ...(loss === undefined ? {} : { loss: loss / 1_000_000 }),
    ...(bandwidth === undefined ? {} : { bandwidth: rateText(bandwidth) }),
  };
}

/** Replaces the hosts and sites in overrides by their nodes, for an analysis that renames or moves hosts. */
export function withNodeNames(network: NetworkPlan, deployment: Deployment): NetworkPlan {
  const nodesOf = (names: readonly string[]) =>
    names.flatMap((name) => groupsOf(deployment).get(name) ?? [name]);
  const overrides = network.overrides.map((each) => ({
    ...each,
    between: [nodesOf(each.between[0]), nodesOf(each.between[1])] as const,
  }));
  return { ...network, overrides };
}
