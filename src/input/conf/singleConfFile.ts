/** Reads one redis.conf or sentinel.conf, under any name, as a draft with this node only. */
import { basename } from 'node:path';
import { canonicalDirective } from '../../../models/redis/config/directives.ts';
import { FLAT_NETWORK } from '../../domain/deployment/deployment.ts';
import type { DeploymentDraft } from '../../domain/deployment/deploymentDraft.ts';
import type { ServerVersion } from '../../domain/deployment/versions/serverVersion.ts';
import { decodeText } from '../../util/parsing/decodeText.ts';
import type { Problems } from '../../util/parsing/problems.ts';
import { pathKind, readTextBytes } from '../../util/parsing/readFiles.ts';
import { leadingWords, readRedis, readSentinel } from './confFolder.ts';

export type ConfKind = 'redis' | 'sentinel';

const ONLY_ON_SERVERS = /^(?:replicaof|slaveof|masterauth|appendonly|save|dbfilename|maxmemory)$/;

/** What a file configures, judged by its directives. Null if it is not a config file of Redis. */
export function confKindOf(path: string): ConfKind | null {
  const opened = pathKind(path) === 'file' ? readTextBytes(path) : null;
  if (opened === null || !('bytes' in opened)) return null;
  const text = decodeText(opened.bytes);
  const directives = leadingWords(text).map(([word]) => word!.toLowerCase());
  if (directives.length === 0) return null;
  const known = directives.filter(
    (word) => ['sentinel', 'include', 'user'].includes(word) || canonicalDirective(word) !== null,
  );
  // Some lines may be mistyped. YAML may embed a whole config file, but it has keys.
  const isConf = known.length > 0 && 2 * known.length >= directives.length && !/^[\w-]+:(?:\s|$)/m.test(text);
  if (!isConf && !/(?:redis|valkey|sentinel).*\.conf$/i.test(basename(path))) return null;
  if (directives.includes('sentinel')) return 'sentinel';
  if (directives.some((word) => ONLY_ON_SERVERS.test(word))) return 'redis';
  return /sentinel/i.test(basename(path)) || /^\s*port\s+26379\b/m.test(text) ? 'sentinel' : 'redis';
}

/** A config file does not say which version reads it. Undefined is the simulated version. */
const LIKELY_VERSIONS: readonly (ServerVersion | undefined)[] = [
  undefined,
  { product: 'redis', version: [] },
  { product: 'valkey', version: [] },
];

function readAs(path: string, kind: ConfKind, server: ServerVersion | undefined): DeploymentDraft {
  const problems: Problems = [];
  const name = kind === 'sentinel' ? 'this Sentinel' : 'this server';
  const redis = kind === 'redis' ? [readRedis(path, name, problems, server)] : [];
  const sentinels = kind === 'sentinel' ? [readSentinel(path, name, problems, server)] : [];
  return {
    file: path,
    redis,
    sentinels,
    aliases: new Map(),
    addresses: new Map(),
    wiring: FLAT_NETWORK,
    problems,
  };
}

/** Without `server`, the file is read as the first likely version that rejects, ignores or does not know the fewest lines. */
export function readSingleConfFile(
  path: string,
  kind: ConfKind,
  server: ServerVersion | null,
): DeploymentDraft {
  const problemCount = ({ problems }: DeploymentDraft) =>
    problems.filter(({ severity, notChecked }) => severity !== 'note' || notChecked).length;
  return (server === null ? LIKELY_VERSIONS : [server])
    .map((version) => readAs(path, kind, version))
    .reduce((best, draft) => (problemCount(draft) < problemCount(best) ? draft : best));
}
