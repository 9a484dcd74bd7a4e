/**
 * Handles Sentinel files that were rewritten after a failover while the servers still start with their
 * original roles. Real Sentinels would then monitor a replica, and clients would find no master until the
 * Sentinels fail over to the original one. The simulator warns about this and starts from that end state, as
 * if the files named the original master.
 */

import type { MonitoredMaster } from '../../../../models/sentinel/config.ts';
import { addWarning } from '../../../util/parsing/problems.ts';
import { formatExactMs } from '../../../util/text/format.ts';
import { shownConfLine } from '../config/shownConfLine.ts';
import {
  type DeploymentDraft,
  findKnownReplica,
  findRedisDraft,
  type RedisDraft,
  type SentinelDraft,
} from '../deploymentDraft.ts';

/**
 * A master that reports itself as a replica is marked as down after down-after-milliseconds plus this delay
 * (S-SDOWN-5).
 */
export const ROLE_MISMATCH_DELAY_MS = 20_000;

/** The master at the top of a server's replication chain. Undefined if the chain is broken or circular. */
function findRootMaster(draft: DeploymentDraft, server: RedisDraft): RedisDraft | undefined {
  let current: RedisDraft | undefined = server;
  for (let steps = 0; current !== undefined && steps < draft.redis.length; steps++) {
    const { name, config }: RedisDraft['node'] = current.node;
    if (config.replicaof === null) return current;
    current = findRedisDraft(draft, config.replicaof, name);
  }
  return undefined;
}

interface OutdatedMonitor {
  readonly sentinel: SentinelDraft;
  readonly master: MonitoredMaster;
  readonly monitored: RedisDraft;
  readonly original: RedisDraft;
}

/**
 * Detects a Sentinel file written after a failover: it monitors a replica and lists the original master as a
 * known replica.
 */
function findOutdatedMonitor(
  draft: DeploymentDraft,
  sentinel: SentinelDraft,
  master: MonitoredMaster,
): OutdatedMonitor | null {
  const { name } = sentinel.node;
  const monitored = findRedisDraft(draft, master, name);
  const original = monitored && findRootMaster(draft, monitored);
  if (monitored === undefined || original === undefined || original === monitored) return null;
  const isKnown = master.knownReplicas.some(
    (known) => findKnownReplica(draft, known, name) === original.node.name,
  );
  return isKnown ? { sentinel, master, monitored, original } : null;
}

function withOriginalMaster(
  draft: DeploymentDraft,
  { sentinel, master, original }: OutdatedMonitor,
): MonitoredMaster {
  const { host, port, knownReplicas } = master;
  const isOriginal = (known: { readonly host: string; readonly port: number }) =>
    findKnownReplica(draft, known, sentinel.node.name) === original.node.name;
  const others = knownReplicas.filter((known) => !isOriginal(known));
  return { ...master, ...knownReplicas.find(isOriginal)!, knownReplicas: [...others, { host, port }] };
}

export function withOriginalMasters<Draft extends DeploymentDraft>(draft: Draft): Draft {
  const found = draft.sentinels.flatMap((sentinel) =>
    sentinel.node.config.masters.flatMap((master) => findOutdatedMonitor(draft, sentinel, master) ?? []),
  );
  const [example] = found;
  if (example === undefined) return draft;
  const { sentinel, master, monitored, original } = example;
  const downtime = formatExactMs(master.downAfterMs + ROLE_MISMATCH_DELAY_MS);
  const line = sentinel.places.get(master.name);
  addWarning(
    draft.problems,
    line?.at ?? sentinel.node.at,
    `the Sentinel config files were saved after a failover and list ${monitored.node.name} as master, but it starts as a replica of ${original.node.name}, so clients find no master for the first ${downtime}, until the Sentinels fail over`,
    {
      shown: shownConfLine(line),
      hint: `point sentinel monitor at ${original.node.name}, and remove the lines that Sentinel added`,
      rule: 'roles-outdated',
    },
  );
  const sentinels = draft.sentinels.map((each) => {
    const masters = each.node.config.masters.map((monitoredMaster) => {
      const own = found.find((it) => it.sentinel === each && it.master === monitoredMaster);
      return own === undefined ? monitoredMaster : withOriginalMaster(draft, own);
    });
    return { ...each, node: { ...each.node, config: { ...each.node.config, masters } } };
  });
  return { ...draft, sentinels };
}
