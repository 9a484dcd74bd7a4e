/** Reports lines with which a real node may not start, restart or connect, although the model does. */

import { posix } from 'node:path';
import { isLoopback } from '../../models/network/address.ts';
import { tlsOf } from '../../models/tls.ts';
import { nodesOnSameMachine } from '../domain/deployment/addressResolution.ts';
import { addNotChecked } from '../domain/deployment/coverage.ts';
import type { RedisNode, SentinelNode } from '../domain/deployment/deployment.ts';
import type { DeploymentDraft } from '../domain/deployment/deploymentDraft.ts';
import { isVersionAtLeast, serverHas } from '../domain/deployment/versions/versions.ts';

interface NodeDirective {
  /** Without the word `sentinel`. */
  readonly name: string;
  readonly args: readonly string[];
  readonly node: RedisNode | SentinelNode;
}

/** Sentinel ignores an empty `sentinel-user` or `sentinel-pass`. */
function whyNoRestart({ name, args, node }: NodeDirective): string | null {
  if (!/^(?:auth|sentinel)-(?:pass|user)$/.test(name)) return null;
  const value = args.at(-1)!;
  const needsQuotes =
    value === ''
      ? name.startsWith('auth')
      : /[\s"']/.test(value) && !serverHas(node.server, 'quotesSavedValues');
  return needsQuotes
    ? 'Sentinel saves this value without its quotes, and may then refuse its own file at a restart'
    : null;
}

function whyRefused({ name, args, node }: NodeDirective): string | null {
  if (name === 'port' && node.config.port === 0) return 'the node does not listen on any port';
  const hasSeveralClasses = name === 'client-output-buffer-limit' && args.length > 4;
  return hasSeveralClasses && !isVersionAtLeast(node.server, '7.0')
    ? 'before 7.0, each class needs its own line'
    : null;
}

/** A real Sentinel 6.2 then marks a healthy master as down. A replica falls back to another address. */
function whyNoConnection(
  { name, args: [first = ''], node }: NodeDirective,
  draft: DeploymentDraft,
): string | null {
  if (name !== 'bind' || node.kind !== 'sentinel' || isVersionAtLeast(node.server, '7.0')) return null;
  const local = nodesOnSameMachine(node.name, draft.wiring);
  return isLoopback(first) && draft.redis.some((each) => !local.includes(each.node.name))
    ? 'before 7.0, Sentinel connects from its first address, and a loopback address reaches no other host'
    : null;
}

/** An absolute path of a host is assumed to exist. A relative one depends on how the node is started. */
function whyNoFolder({ name, args: [path = ''] }: NodeDirective): string | null {
  const folder =
    name === 'dir' ? path : name === 'logfile' || name === 'unixsocket' ? posix.dirname(path) : '.';
  return /^(?:\/|\.[/\\]?$|[a-z]:)/i.test(folder)
    ? null
    : 'the node exits unless this folder exists below its working directory';
}

/** The readers of files settle these themselves. */
function whyNotInTopology(
  { name, args, node }: NodeDirective,
  { redis, addresses }: DeploymentDraft,
): string | null {
  const isOwn = (host: string) =>
    /^(?:-|[*:]|0\.0\.0\.0$|$)/.test(host) ||
    isLoopback(host) ||
    [node.name, addresses.get(node.name) ?? host].includes(host);
  if (name === 'bind' && !args.every(isOwn))
    return 'the node exits unless its host has each of these addresses';
  // A saved topology names the certificates of its servers only.
  const lacksCertificate =
    /^tls-(?:port|replication)$/.test(name) &&
    tlsOf(node.config) !== undefined &&
    redis.every(({ places }) => !places.has('tls-cert-file'));
  return lacksCertificate ? 'a real node needs certificates for TLS, and no server has tls-cert-file' : null;
}

/** The paths of a container are tried in its own files. */
export function reportUncertainStarts(draft: DeploymentDraft, hasContainers: boolean): void {
  const reported = new Set<string>();
  for (const { node, places } of [...draft.redis, ...draft.sentinels])
    for (const { at, words } of places.values()) {
      const [directive = '', ...args] = words
        .slice(Number(/^sentinel$/i.test(words[0]!.text)))
        .map(({ text }) => text);
      const line = { name: directive.toLowerCase(), args, node };
      const onHost = hasContainers
        ? null
        : (whyNoFolder(line) ?? (draft.isTopology ? whyNotInTopology(line, draft) : null));
      const why = whyNoRestart(line) ?? whyRefused(line) ?? whyNoConnection(line, draft) ?? onHost;
      if (why === null || reported.has(line.name)) continue;
      reported.add(line.name);
      addNotChecked(draft.problems, at, line.name, `${line.name} on ${node.name}: ${why}`);
    }
}
