/** Where the version of a deployment behaves otherwise than Redis 7.0.15, as which it is simulated, and that matters to it. */

import { addNote } from '../../util/parsing/problems.ts';
import type { RedisNode } from './deployment.ts';
import type { DeploymentDraft } from './draft.ts';
import type { ServerVersion } from './serverVersion.ts';
import { isFrom } from './versions.ts';

interface Difference {
  readonly matters: (node: RedisNode) => boolean;
  readonly text: string;
}

const DIFFERENCES: readonly Difference[] = [
  {
    matters: ({ server }) => !isFrom(server, '4.0'),
    text: 'after a failover all replicas copy all data anew',
  },
  {
    matters: ({ config }) => config.unmodelled['dual-channel-replication-enabled'] === 'yes',
    text: 'a full copy and the writes meanwhile have a connection each',
  },
];

function nameOf({ product, version }: ServerVersion): string {
  const name = product === 'redis' ? 'Redis' : 'Valkey';
  return [name, version.join('.')].join(' ').trim();
}

/** One note for the whole deployment, or none. */
export function noteVersion(draft: DeploymentDraft): void {
  const nodes = draft.redis.map(({ node }) => node);
  const concerned = nodes.find((node) => DIFFERENCES.some(({ matters }) => matters(node)));
  if (concerned?.server === undefined || nodes.length < 2) return;
  const texts = DIFFERENCES.filter(({ matters }) => matters(concerned)).map(({ text }) => text);
  addNote(
    draft.problems,
    concerned.at,
    `simulated as Redis 7.0.15; in ${nameOf(concerned.server)} ${texts.join(', and ')}`,
  );
}
