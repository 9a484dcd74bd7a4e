/** Collects each node's own view of the cluster at the end of a recording, over its Unix socket. */
import type { Reply } from '../../models/commands.ts';
import type { RedisNode, SentinelNode } from '../../src/domain/deployment/deployment.ts';
import { replyJson } from '../../src/domain/runResult/replyJson.ts';
import type { FinalView } from '../../src/domain/runResult/runDocument.ts';
import { infoFields, sendRequests } from './controlSocket.ts';
import type { RecordingPlan } from './recordingPlan.ts';
import type { ServerProcesses } from './serverProcesses.ts';

type NamesByAddress = ReadonlyMap<string, string>;

export async function finalViews(
  plan: RecordingPlan,
  servers: ServerProcesses,
  namesByAddress: NamesByAddress,
): Promise<FinalView[]> {
  const views = await Promise.all(plan.nodes.map((node) => finalView(node, servers, namesByAddress)));
  return views.flat();
}

async function finalView(
  node: RedisNode | SentinelNode,
  servers: ServerProcesses,
  namesByAddress: NamesByAddress,
): Promise<FinalView[]> {
  const down: FinalView[] = [{ node: node.name, down: true }];
  if (!servers.isResponsive(node.name)) return down;
  const requests = node.kind === 'redis' ? [['INFO'], ['DBSIZE']] : [['SENTINEL', 'MASTERS']];
  const replies = await sendRequests(servers.controlOf(node.name), requests);
  if (replies === null) return down;
  return node.kind === 'redis'
    ? [redisView(node.name, replies, namesByAddress)]
    : sentinelViews(node.name, replies[0]!, namesByAddress);
}

/** Builds a server's view from its replies to INFO and DBSIZE. */
export function redisView(
  node: string,
  [info, size]: readonly Reply[],
  namesByAddress: NamesByAddress,
): FinalView {
  const fields = infoFields(replyJson(info!));
  const isReplica = fields.get('role') === 'slave';
  const host = fields.get('master_host') ?? '';
  return {
    node,
    role: isReplica ? 'replica' : 'master',
    master: isReplica ? (namesByAddress.get(host) ?? host) : null,
    link: isReplica ? (fields.get('master_link_status') === 'up' ? 'up' : 'down') : null,
    offset: Number(fields.get('master_repl_offset') ?? 0),
    keys: size?.kind === 'integer' ? size.value : 0,
    replicas: Number(fields.get('connected_slaves') ?? 0),
  };
}

/** Builds a Sentinel's view of each master from its reply to SENTINEL MASTERS. */
export function sentinelViews(node: string, masters: Reply, namesByAddress: NamesByAddress): FinalView[] {
  const records = replyJson(masters);
  if (!Array.isArray(records)) return [];
  return records.map((record) => {
    const fields = (record as readonly string[]).map(String);
    const field = (name: string) => fields[fields.indexOf(name) + 1] ?? '';
    return {
      node,
      name: field('name'),
      master: namesByAddress.get(field('ip')) ?? field('ip'),
      configEpoch: Number(field('config-epoch')),
      flags: field('flags').split(','),
      replicas: Number(field('num-slaves')),
      sentinels: Number(field('num-other-sentinels')),
    };
  });
}

/** Returns the only running master. Null if there is none or more than one. */
export function singleMasterOf(views: readonly FinalView[]): string | null {
  const masters = views.filter((view) => 'role' in view && view.role === 'master');
  return masters.length === 1 ? masters[0]!.node : null;
}
