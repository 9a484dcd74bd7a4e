/** Adds a note for what a deployment's server versions do, or may do, that the simulation does not. */

import { addNote } from '../../util/parsing/problems.ts';
import { addNotChecked } from './coverage.ts';
import type { RedisNode } from './deployment.ts';
import type { DeploymentDraft, RedisDraft } from './deploymentDraft.ts';
import { formatVersion, type ServerVersion, SIMULATED_VERSION } from './serverVersion.ts';
import { isNewerThanKnown, seriesOf, serverHas } from './versions.ts';

interface Difference {
  /** The directive that causes it, or `version`. */
  readonly item: string;
  readonly matters: (server: RedisDraft) => boolean;
  /** Completes "in Valkey 9.1, …". */
  readonly text: string;
}

const argumentOf = ({ places }: RedisDraft, directive: string) => places.get(directive)?.words[1]?.text ?? '';

/** All of these concern replication. */
const DIFFERENCES: readonly Difference[] = [
  {
    item: 'version',
    matters: ({ node }) => !serverHas(node.server, 'partialResyncAfterFailover'),
    text: 'every replica needs a full resync after a failover',
  },
  {
    item: 'dual-channel-replication-enabled',
    matters: ({ node }) =>
      node.config.dualChannelReplicationEnabled && serverHas(node.server, 'savesRdbInThread'),
    text: 'a replica with dual-channel replication can exit if it loses its master while it loads the RDB',
  },
  {
    item: 'repl-diskless-load',
    matters: (server) => /^flush/i.test(argumentOf(server, 'repl-diskless-load')),
    text: 'this repl-diskless-load empties a replica before it receives the RDB',
  },
];

const versionOf = ({ server }: RedisNode) => server ?? SIMULATED_VERSION;
const seriesText = (server: ServerVersion) => formatVersion(seriesOf(server));

function addReplicationNotes({ redis, problems }: DeploymentDraft): void {
  for (const { item, matters, text } of DIFFERENCES) {
    const server = redis.find(matters);
    if (server === undefined) continue;
    const { at } = server.places.get(item) ?? server.node;
    addNotChecked(problems, at, item, `in ${formatVersion(versionOf(server.node))}, ${text}`);
  }
  // A server whose version is unknown may well have the same one as the others.
  const [first, ...others] = redis.map(({ node }) => node).filter(({ server }) => server !== undefined);
  const other = others.find((node) => seriesText(versionOf(node)) !== seriesText(versionOf(first!)));
  if (other === undefined) return;
  const versions = [first!, other].map((node) => `${node.name} runs ${seriesText(versionOf(node))}`);
  addNote(
    problems,
    other.at,
    `${versions.join(' and ')}. The simulation assumes that each can load the other's RDB file`,
  );
}

export function addVersionNotes(draft: DeploymentDraft): void {
  const nodes = [...draft.redis, ...draft.sentinels].map(({ node }) => node);
  const newer = nodes.find(({ server }) => server !== undefined && isNewerThanKnown(server));
  if (newer?.server !== undefined) {
    const newest = seriesText({ product: newer.server.product, version: [] });
    addNote(
      draft.problems,
      newer.at,
      `${formatVersion(newer.server)} is simulated as ${newest}, the newest known version`,
    );
  }
  if (draft.redis.length > 1) addReplicationNotes(draft);
}
