/** What the replies of several nodes show together about who is master and who follows whom. */

import { leadsBack } from '../../../../models/network/address.ts';
import { FOLLOW_MASTER, MONITOR_ANEW, stepsText } from '../../../domain/causes/manualRepairs.ts';
import { masterIsReplica, replicationCycle } from '../../../domain/causes/replicationCauses.ts';
import { duplicateId } from '../../../domain/causes/sentinelCauses.ts';
import {
  addressIn,
  hasFlag,
  type LiveState,
  type NodeState,
  numberedLines,
  numberIn,
  parseEndpoint,
  upstreamOf,
} from '../../../domain/liveState/liveState.ts';
import { groupBy } from '../../../util/sorted.ts';
import { pluralize } from '../../../util/text/format.ts';
import { adviceWith } from '../diagnosis/advice.ts';
import { entryLabel } from '../diagnosis/entries.ts';
import { shortList } from '../diagnosis/notes.ts';
import { ask } from '../diagnosis/requests.ts';
import {
  certainCause,
  ifSimultaneous,
  type SentinelMasterView,
  type StateFinding,
  shownBy,
  viewsOf,
} from './stateFinding.ts';

/** The addresses that identify a node. In a paste, a loopback address may stand for any host. */
export function addressesOf({ addresses }: NodeState, { takenAt }: LiveState): readonly string[] {
  return takenAt === null
    ? addresses.filter((each) => !leadsBack(parseEndpoint(each)?.host ?? ''))
    : addresses;
}

/** The state without the earlier replies of a node that replied twice. */
export function latestOf(state: LiveState): LiveState {
  if (state.takenAt !== null) return state;
  const keyOf = (node: NodeState) => node.info.run_id ?? addressesOf(node, state)[0] ?? node.name;
  return { ...state, nodes: [...groupBy(state.nodes, keyOf).values()].map((group) => group.at(-1)!) };
}

/** The servers that are known to belong together. Pasted replies are taken for one group, unless they name several. */
export function serverGroups(state: LiveState): NodeState[][] {
  const servers = state.nodes.filter(({ kind, failure }) => kind === 'server' && failure === undefined);
  const byName = groupBy(viewsOf(state.nodes), ({ name }) => name);
  if (state.takenAt === null && byName.size <= 1) return [servers];
  return [...byName.values()].map((views) => {
    const listed = new Set(
      views.flatMap(({ master, replicas }) => [master, ...(replicas ?? [])].map((entry) => addressIn(entry))),
    );
    return servers.filter((node) =>
      [...addressesOf(node, state), upstreamOf(node) ?? ''].some((address) => listed.has(address)),
    );
  });
}

export function topologyFindings(state: LiveState): StateFinding[] {
  const named = viewsOf(state.nodes).filter(({ name, master }) => name !== '' && master !== null);
  return [
    ...[...groupBy(named, ({ name }) => name).values()].flatMap((views) => [
      ...disagreementFindings(views, state),
      ...countFindings(views, state),
    ]),
    ...sharedIdFindings(state),
    ...serverGroups(state).flatMap((servers) => twoMasterFindings(servers, state)),
    ...chainFindings(state),
  ];
}

function disagreementFindings(views: readonly SentinelMasterView[], state: LiveState): StateFinding[] {
  const placed = views.filter(({ master }) => addressIn(master) !== null);
  if (new Set(placed.map(({ master }) => addressIn(master))).size < 2) return [];
  const { name } = placed[0]!;
  const ids = new Set(placed.map(({ master }) => master!.runid));
  const isOneServer = ids.size === 1 && Boolean([...ids][0]);
  const epochs = placed.map(({ master }) => numberIn(master, 'config-epoch'));
  const epochText = epochs.includes(null)
    ? []
    : new Set(epochs).size === 1
      ? ['The epochs are equal, so no Sentinel adopts the address of another']
      : [
          'A Sentinel adopts the address with the highest config-epoch as soon as it gets a hello message with it',
        ];
  return [
    {
      severity: isOneServer ? 'warning' : 'error',
      topic: 'sentinels',
      title: `The ${state.takenAt === null ? 'replies of the ' : ''}Sentinels disagree about the ${isOneServer ? 'address of the ' : ''}master of ${name}`,
      shown: placed.flatMap(({ node, master }, index) =>
        shownBy(
          node,
          `names ${addressIn(master)}${epochs[index] === null ? '' : `, config-epoch ${epochs[index]}`}`,
        ),
      ),
      follows: [
        isOneServer
          ? 'The run IDs are equal, so it is one server. Sentinels ask each other by address, so those with different addresses never agree that it is down'
          : 'Clients get a different master, depending on the Sentinel that they ask',
        ...epochText,
      ],
      unknown: [
        ...ifSimultaneous(state, `SENTINEL MASTER ${name}`),
        ...(isOneServer
          ? []
          : [ask('which server has the newest writes', 'INFO replication on both', 'INFO', 2)]),
      ],
      fixes: [
        adviceWith(
          MONITOR_ANEW,
          `choose one address of the master that the replicas follow. Run ${stepsText(MONITOR_ANEW)}`,
          { name },
        ),
      ],
    },
  ];
}

function countFindings(views: readonly SentinelMasterView[], state: LiveState): StateFinding[] {
  const counted = views.filter(({ master }) => numberIn(master, 'num-other-sentinels') !== null);
  if (new Set(counted.map(({ master }) => master!['num-other-sentinels'])).size < 2) return [];
  const { name } = counted[0]!;
  return [
    {
      severity: 'warning',
      topic: 'sentinels',
      title: `The Sentinels of ${name} count different numbers of Sentinels`,
      shown: counted.flatMap(({ node, master }) =>
        shownBy(node, `knows ${pluralize(numberIn(master, 'num-other-sentinels')!, 'other Sentinel')}`),
      ),
      follows: [
        'Each computes the majority from its own count. One has stale entries, or another has not met all',
      ],
      unknown:
        state.takenAt === null
          ? [ask('which it is', `SENTINEL SENTINELS ${name} on each`, 'SENTINEL SENTINELS', 2)]
          : [],
    },
  ];
}

function sharedIdFindings({ nodes }: LiveState): StateFinding[] {
  return [...groupBy(nodes, ({ info }) => info.sentinel_id)]
    .filter(([id, group]) => id !== undefined && group.length > 1)
    .map(([id, group]) => ({
      severity: 'error',
      topic: 'sentinels',
      title: 'Several Sentinels have the same ID',
      shown: group.flatMap((node) => shownBy(node, `has the ID ${id}`)),
      ...certainCause(duplicateId),
    }));
}

function twoMasterFindings(servers: readonly NodeState[], state: LiveState): StateFinding[] {
  const all = servers.filter(({ info }) => info.role === 'master');
  // Two replies with one replication ID come from one master. Without IDs or addresses, they may.
  const identityOf = (node: NodeState) =>
    node.info.master_replid ?? node.info.run_id ?? addressesOf(node, state)[0] ?? node.addresses[0];
  const masters = [...groupBy(all, identityOf).values()].map((group) => group.at(-1)!);
  if (masters.length < 2) return [];
  const isCertain = state.takenAt !== null;
  return [
    {
      severity: isCertain ? 'error' : 'warning',
      topic: 'replication',
      title: isCertain
        ? `Split brain: ${shortList(masters.map(({ name }) => name))} are masters at the same time`
        : `${masters.length} replies each show a different master`,
      shown: masters.flatMap((node) =>
        shownBy(
          node,
          `is a master${node.info.connected_slaves === undefined ? '' : ` with ${pluralize(Number(node.info.connected_slaves), 'replica')}`}`,
        ),
      ),
      follows: [
        `${isCertain ? 'The' : 'If two masters of one group run at the same time, that is a split brain. The'} writes to one are lost when it becomes a replica of the other`,
      ],
      unknown: isCertain
        ? ['whether a failover was just ending. A second snapshot would settle it']
        : ifSimultaneous(state, 'ROLE'),
      fixes: [
        adviceWith(
          FOLLOW_MASTER,
          `save what only the wrong master has. Then run ${stepsText(FOLLOW_MASTER)}, with the address that the Sentinels name`,
        ),
      ],
    },
  ];
}

function chainFindings(state: LiveState): StateFinding[] {
  const replicas = state.nodes.filter((node) => upstreamOf(node) !== null);
  const byAddress = new Map(
    replicas.flatMap((node) => addressesOf(node, state).map((address) => [address, node] as const)),
  );
  const followed = (node: NodeState) => byAddress.get(upstreamOf(node)!);
  const follows = (node: NodeState) => shownBy(node, `is a replica of ${upstreamOf(node)}`);
  const monitored = new Set(
    viewsOf(state.nodes).flatMap(({ master }) =>
      hasFlag(master, 'failover_in_progress') ? [] : [addressIn(master)],
    ),
  );
  return replicas.flatMap((node): StateFinding[] => {
    const chain = new Set([node]);
    for (const each of chain) chain.add(followed(each) ?? each);
    const downstream = numberedLines(node.info, 'slave');
    const feedsItsMaster = downstream.some((line) => addressIn(line) === upstreamOf(node));
    if (feedsItsMaster || followed([...chain].at(-1)!) === node) {
      const members = feedsItsMaster ? [node] : replicas.filter((each) => chain.has(each));
      return [
        {
          severity: 'error',
          topic: 'replication',
          title:
            chain.size === 1 && !feedsItsMaster
              ? `The replica ${node.name} follows itself`
              : 'Replicas follow each other, and none of them is a master',
          shown: [
            ...members.flatMap(follows),
            ...(feedsItsMaster ? shownBy(node, `lists ${upstreamOf(node)} as its own replica`) : []),
          ],
          ...certainCause(replicationCycle),
          unknown: members.length > 1 ? ifSimultaneous(state, 'ROLE') : [],
        },
      ];
    }
    if (addressesOf(node, state).some((address) => monitored.has(address)))
      return [
        {
          severity: 'error',
          topic: 'replication',
          title: `A Sentinel names ${node.name} as the master, but it is a replica`,
          shown: follows(node),
          ...certainCause(masterIsReplica),
          unknown:
            state.takenAt === null
              ? ifSimultaneous(state, 'ROLE')
              : ['whether a failover was just ending. A second snapshot would settle it'],
        },
      ];
    const chained = new Set([
      ...downstream.map(entryLabel),
      ...replicas.filter((each) => followed(each) === node).map((each) => each.addresses[0] ?? each.name),
    ]);
    if (chained.size === 0) return [];
    return [
      {
        severity: 'warning',
        topic: 'replication',
        title: `The replica ${node.name} has replicas of its own`,
        shown: shownBy(
          node,
          `is a replica of ${upstreamOf(node)}, and is followed by ${shortList([...chained])}`,
        ),
        follows: [
          'Sentinel discovers only the direct replicas of a master. It cannot promote or redirect one that it does not know',
        ],
        fixes: [
          adviceWith(
            FOLLOW_MASTER,
            `unless the chain is intended, run ${stepsText(FOLLOW_MASTER, 'each of them')}, with the address of the master`,
          ),
        ],
      },
    ];
  });
}
