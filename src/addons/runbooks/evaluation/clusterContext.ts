/**
 * Builds the context for checking a runbook's claims: node names and addresses, and the latest disruptive
 * command.
 */

import { type MissingRights, missingFailoverRights } from '../../../lint/failoverRights.ts';
import { nodeAt } from '../../../simulation/run/addressResolution.ts';
import { processOf } from '../../../simulation/run/nodeRoles.ts';
import { hasSent } from '../host/commandEffects.ts';
import { currentMastersOf } from '../host/containers/clusterSnapshot.ts';
import type { CommandRecord, DockerHost } from '../host/dockerHost.ts';
import type { StepRun } from '../stepRun.ts';
import type { NodeLookup } from './parseOutput.ts';

/** Facts about the cluster that are needed to check a runbook's claims. */
export interface ClusterContext {
  readonly nodeAt: NodeLookup;
  /** Maps a service, container or node name to its Redis nodes. */
  readonly nodesByName: ReadonlyMap<string, readonly string[]>;
  /** Address and port of every Redis server. */
  readonly endpoints: readonly { readonly node: string; readonly address: string; readonly port: number }[];
  /** Master name → master node, at time zero. */
  readonly initialMasters: ReadonlyMap<string, string>;
  /** Master name → master node, before the latest disruptive command. */
  readonly mastersBefore: ReadonlyMap<string, string>;
  /** The nodes that the latest disruptive command targeted. */
  readonly disruptedNodes: readonly string[];
  /** Whether the deployment has Sentinels; without them no failover happens. */
  readonly hasSentinels: boolean;
  /** The ACL rules that the Sentinels lack for a failover of this master. Null if one of them has all. */
  readonly missingRights: (master: string, isCoordinated: boolean) => MissingRights | null;
}

const DISRUPTIVE_REDIS_COMMAND =
  /^(?:shutdown|(?:sentinel )?failover|debug|replicaof|slaveof|client pause)\b/i;
const DISRUPTIVE_WORD =
  /^(?:stop|kill|down|restart|pause|rm|disconnect|shutdown|failover|debug|delete|replicaof|slaveof)$/i;

type Disruption = Pick<ClusterContext, 'initialMasters' | 'mastersBefore' | 'disruptedNodes'>;

/**
 * Tracks the masters before the latest disruptive command (stop, kill, failover, ...) and the nodes that the
 * command targeted, whether or not it succeeded.
 */
export class DisruptionTracker {
  #last: Disruption;

  constructor(host: DockerHost, assumesDisruption: boolean) {
    const initialMasters = currentMastersOf(host.runtime);
    this.#last = {
      initialMasters,
      mastersBefore: assumesDisruption ? initialMasters : new Map(),
      disruptedNodes: [],
    };
  }

  update({ lineResults, isRestarted }: StepRun): Disruption {
    const records = lineResults.flatMap((result) => result.records);
    // A clean-up ends whatever was going on.
    const afterCleanUp = records.slice(records.findLastIndex(({ isCleanUp }) => isCleanUp) + 1);
    const first = afterCleanUp.find(isDisruption);
    if (isRestarted || afterCleanUp.length < records.length)
      this.#last = { ...this.#last, mastersBefore: new Map(), disruptedNodes: [] };
    if (first !== undefined && !isRestarted)
      this.#last = {
        ...this.#last,
        mastersBefore: first.masters,
        disruptedNodes: first.disrupted,
      };
    return this.#last;
  }
}

/** Only a command that failed before it reached a node is judged by its words: it was meant to disrupt. */
export function isDisruption(record: CommandRecord): boolean {
  const { disrupted, exchanges, result, args } = record;
  if (disrupted.length > 0 || hasSent(record, DISRUPTIVE_REDIS_COMMAND)) return true;
  return result.exitCode !== 0 && exchanges.length === 0 && args.some((word) => DISRUPTIVE_WORD.test(word));
}

export function clusterContextOf({ runtime }: DockerHost, lastDisruption: Disruption): ClusterContext {
  const { cluster } = runtime.simulation;
  const { redis, sentinels } = runtime.deployment;
  const { machines } = cluster.world.state;
  const endpoints = redis.map(({ name, config }) => ({
    node: name,
    address: machines[processOf(cluster, name).machine]!.address,
    port: config.port,
  }));
  const nodesByName = new Map<string, string[]>();
  const name = (text: string, node: string) =>
    nodesByName.set(text, [...(nodesByName.get(text) ?? []), node]);
  for (const { name: node } of redis) {
    const container = runtime.containerOf(node);
    for (const text of new Set([
      node,
      ...(container === undefined ? [] : [container.name, container.service.name]),
    ]))
      name(text, node);
  }
  const resolverNode = sentinels[0]?.name ?? redis[0]!.name;
  return {
    nodeAt: (host, port) => nodeAt(cluster, { host, port }, resolverNode) ?? null,
    nodesByName,
    endpoints,
    ...lastDisruption,
    hasSentinels: sentinels.length > 0,
    missingRights(master, isCoordinated) {
      const missing = sentinels.map((each) => missingFailoverRights(each, master, redis, isCoordinated));
      return missing.includes(null) ? null : (missing[0] ?? null);
    },
  };
}
