/** Decides which nodes of a snapshot a simulation has, and how they are connected. It starts from a settled cluster. */
import { isIPv4, isIPv6 } from 'node:net';
import { type HostPort, LOOPBACK, leadsBack } from '../../../models/network/address.ts';
import {
  addressIn,
  type Fields,
  hasFlag,
  type LiveState,
  type NodeState,
  parseEndpoint,
  upstreamOf,
} from '../../domain/liveState/liveState.ts';
import { groupBy } from '../../util/sorted.ts';
import { formatList } from '../../util/text/format.ts';

/** The nodes of one master name. */
export interface SnapshotGroup {
  readonly name: string;
  readonly master: NodeState;
  readonly replicas: readonly NodeState[];
  /** Each Sentinel with its entry for the master, and its entries for Sentinels that the simulation lacks. */
  readonly monitors: ReadonlyMap<NodeState, { readonly entry: Fields; readonly absent: readonly Fields[] }>;
}

export interface SnapshotLayout {
  readonly groups: readonly SnapshotGroup[];
  /** The server that each replica follows. */
  readonly upstreams: ReadonlyMap<NodeState, NodeState>;
  readonly endpointOf: (node: NodeState) => HostPort;
  /** An unused address for a Sentinel that the simulation lacks. */
  readonly absentEndpointOf: (entry: Fields) => HostPort;
  /** The entries that Sentinels have for a node. */
  readonly entriesOf: (node: NodeState) => readonly Fields[];
  readonly assumptions: readonly string[];
}

const namesOf = (nodes: readonly NodeState[]) => formatList(nodes.map(({ name }) => name));

export function layoutOf({ nodes }: LiveState): SnapshotLayout {
  const byAddress = new Map(
    nodes.flatMap((node) => node.addresses.map((address) => [address, node] as const)),
  );
  const nodeOf = (entry: Fields | null) => byAddress.get(addressIn(entry) ?? '');
  const views = nodes.flatMap((node) => node.masters.map((view) => ({ ...view, node })));
  const entries = groupBy(
    views.flatMap(({ master, replicas, sentinels }) => [
      ...(master ? [master] : []),
      ...(replicas ?? []),
      ...(sentinels ?? []),
    ]),
    nodeOf,
  );
  const entriesOf = (node: NodeState) => entries.get(node) ?? [];
  const isRunning = (node: NodeState | undefined): node is NodeState =>
    node !== undefined &&
    (node.failure === undefined || entriesOf(node).some((entry) => !hasFlag(entry, 's_down')));
  const assumptions: string[] = [];
  const unsynced: NodeState[] = [];
  const upstreams = new Map<NodeState, NodeState>();
  const followed = (node: NodeState) => byAddress.get(upstreamOf(node) ?? '');
  const placed = new Set<NodeState>();

  const groups = [
    ...groupBy(
      views.filter(({ master }) => nodeOf(master)?.kind === 'server'),
      ({ name }) => name,
    ),
  ].map(([name, own]): SnapshotGroup => {
    const votes = [...groupBy(own, ({ master }) => nodeOf(master)!)].sort(
      (a, b) => b[1].length - a[1].length,
    );
    const [master, [first]] = votes[0]!;
    if (votes.length > 1)
      assumptions.push(`simulations take ${master.name} for the master of ${name} on every Sentinel`);
    else if (master.info.role === 'slave') assumptions.push(`simulations start ${master.name} as a master`);
    const members = new Set([
      master,
      ...own.flatMap((view) => [view.master, ...(view.replicas ?? [])].map(nodeOf)).filter(isRunning),
    ]);
    for (const member of members) for (const node of nodes) if (followed(node) === member) members.add(node);
    const replicas = [...members].filter(
      (node) => node !== master && node.kind === 'server' && !placed.has(node),
    );
    for (const node of [master, ...replicas]) placed.add(node);
    upstreams.delete(master);
    for (const replica of replicas) {
      const chain = new Set([replica]);
      for (const each of chain) if (each !== master) chain.add(followed(each) ?? each);
      const isLinked = chain.has(master) && [...chain].every((each) => members.has(each));
      upstreams.set(replica, isLinked ? followed(replica)! : master);
      if (replica.failure === undefined && (!isLinked || replica.info.master_link_status !== 'up'))
        unsynced.push(replica);
    }
    const silent = own
      .flatMap(({ sentinels }) => (sentinels ?? []).map(nodeOf))
      .filter(isRunning)
      .filter(({ kind, failure }) => kind === 'sentinel' && failure !== undefined);
    const sentinels = new Set([...own.map(({ node }) => node), ...silent]);
    const isAbsent = (entry: Fields) => hasFlag(entry, 's_down') && !sentinels.has(nodeOf(entry)!);
    const isReplaced = (entry: Fields) =>
      hasFlag(entry, 's_down') && (nodeOf(entry)?.info.sentinel_id ?? entry.runid) !== entry.runid;
    const monitors = [...sentinels].map((node) => {
      const view = own.find((each) => each.node === node) ?? first!;
      return [
        node,
        {
          entry: view.master!,
          absent: (view.sentinels ?? []).filter((entry) => isAbsent(entry) || isReplaced(entry)),
        },
      ] as const;
    });
    for (const node of sentinels) placed.add(node);
    return { name, master, replicas, monitors: new Map(monitors) };
  });

  if (unsynced.length > 0) assumptions.push(`simulations start ${namesOf(unsynced)} in sync with the master`);
  const omitted = nodes.filter((node) => !placed.has(node));
  if (omitted.length > 0)
    assumptions.push(
      `simulations leave out ${namesOf(omitted)} (down, or not part of a monitored group)${omitted.some(({ kind }) => kind === 'sentinel') ? ', but Sentinel entries still count for the majority' : ''}`,
    );
  const { endpointOf, absentEndpointOf, replaced } = simulatedAddresses([...placed]);
  if (replaced.length > 0) assumptions.push(`simulations use other addresses for ${formatList(replaced)}`);
  return { groups, upstreams, endpointOf, absentEndpointOf, entriesOf, assumptions };
}

/** Simulated hosts have an IPv4 address or a name. With loopback, clients would fail together with the host. */
function simulatedAddresses(nodes: readonly NodeState[]) {
  const real = (node: NodeState) => parseEndpoint(node.addresses[0]!)!;
  const ports = new Set(nodes.map((node) => real(node).port));
  const isOneHost = nodes.every((node) => leadsBack(real(node).host)) && ports.size === nodes.length;
  const substitutes = new Map<string, string>();
  // 198.18.0.0/15 is reserved for tests.
  const substitute = (key: string) => {
    const number = substitutes.size;
    if (!substitutes.has(key))
      substitutes.set(key, `198.18.${Math.floor(number / 250)}.${(number % 250) + 1}`);
    return substitutes.get(key)!;
  };
  const isUsable = (host: string) =>
    !leadsBack(host) && !isIPv6(host) && (isIPv4(host) || /^(?=.*[a-z])[\w.-]+$/i.test(host));
  const hostOf = (host: string) => (isUsable(host) ? host : substitute(isOneHost ? LOOPBACK : host));
  const endpoints = new Map(nodes.map((node) => [node, { ...real(node), host: hostOf(real(node).host) }]));
  return {
    replaced: [...substitutes.keys()],
    endpointOf: (node: NodeState) => endpoints.get(node)!,
    absentEndpointOf: (entry: Fields) => ({
      host: substitute(`entry ${entry.runid} ${addressIn(entry)}`),
      port: Number(entry.port) || 26_379,
    }),
  };
}
