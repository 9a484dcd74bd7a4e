/** Adds a note for what a deployment's server versions do, or may do, that the simulation does not. */

import { addNotChecked } from '../coverage.ts';
import type { RedisNode } from '../deployment.ts';
import type { DeploymentDraft, RedisDraft } from '../deploymentDraft.ts';
import { formatVersion, SIMULATED_VERSION } from './serverVersion.ts';
import { isFloating, rdbSupportOf, seriesOf, serverHas } from './versions.ts';

interface VersionDifference {
  /** The directive that causes it, or `version`. */
  readonly item: string;
  readonly matters: (server: RedisDraft) => boolean;
  /** Completes "in Valkey 9.1, …". */
  readonly text: string;
}

const argumentOf = ({ places }: RedisDraft, directive: string) => places.get(directive)?.words[1]?.text ?? '';

/** All of these concern replication. */
const DIFFERENCES: readonly VersionDifference[] = [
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
  {
    item: 'rdbcompression',
    matters: (server) => /^zstd$/i.test(argumentOf(server, 'rdbcompression')),
    text: 'a server that was built without zstd refuses this rdbcompression',
  },
];

const versionOf = ({ server }: RedisNode) => server ?? SIMULATED_VERSION;

/** Equal for servers that are known to run the same series. */
function runs({ server }: RedisNode): string {
  if (server === undefined) return 'an unknown version';
  return isFloating(server) ? `the newest ${formatVersion(server)}` : formatVersion(seriesOf(server));
}

export function addVersionNotes({ redis, problems }: DeploymentDraft): void {
  if (redis.length < 2) return;
  for (const { item, matters, text } of DIFFERENCES) {
    const server = redis.find(matters);
    if (server === undefined) continue;
    const { at } = server.places.get(item) ?? server.node;
    addNotChecked(problems, at, item, `in ${formatVersion(versionOf(server.node))}, ${text}`);
  }
  const nodes = redis.map(({ node }) => node);
  const unknown = nodes.find((node) => rdbSupportOf(node) === undefined || isFloating(node.server!));
  const other = unknown && nodes.find((node) => runs(node) !== runs(unknown));
  if (unknown === undefined || other === undefined) return;
  const message = `${unknown.name} runs ${runs(unknown)} and ${other.name} runs ${runs(other)}, so one may reject the other's RDB file`;
  addNotChecked(problems, unknown.at, 'rdb-format', message);
}
