/** Lines that name a node by host and port, and the server that each leads to. */
import { isLoopback, isNumeric } from '../../../models/network/address.ts';
import { HOST_NETWORK } from '../../../models/network/membership.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { addWarning } from '../../util/parsing/problems.ts';
import { FLAT, type RedisNode } from './deployment.ts';
import { type DeploymentDraft, nodeOfHost } from './draft.ts';
import { isPublished, machineOf, type Place } from './whereabouts.ts';

/** A line that names a host and a port. */
export interface Mention {
  /** The node whose line it is. */
  readonly from: string;
  readonly place: Place;
  readonly hostAt: Position;
  readonly portAt: Position;
  readonly line: string;
}

export function mention(
  from: string,
  place: Place,
  line: { at: Position; text: string; words: readonly { column: number }[] } | undefined,
  word: number,
  otherwise: Position,
): Mention {
  const at = (index: number, fallback: Position) => {
    const column = line?.words[index]?.column;
    return line === undefined || column === undefined ? fallback : { ...line.at, column };
  };
  const hostAt = at(word, otherwise);
  return { from, place, hostAt, portAt: at(word + 1, hostAt), line: line?.text ?? '' };
}

/** The Redis node that is meant; one that listens elsewhere is told of. */
export function serverAt(draft: DeploymentDraft, { from, place, portAt, line }: Mention): RedisNode | null {
  const name = nodeOfHost(draft, place, from);
  const server = draft.redis.find(({ node }) => node.name === name)?.node;
  if (server === undefined) return null;
  const { port } = server.config;
  if (port !== place.port && !isPublished(server.name, place.port, draft.wiring)) {
    addWarning(
      draft.problems,
      portAt,
      `${server.name} listens on port ${port}, and nobody answers on ${place.port}`,
      {
        found: line,
        hint: `write ${place.host} ${port}`,
        rule: draft.sentinels.some(({ node }) => node.name === from)
          ? 'master-not-found'
          : 'replica-unusable',
      },
    );
  }
  return server;
}

/** Whether a Redis is there, and only the networks keep the two apart. */
function isApart(draft: DeploymentDraft, { from, place }: Mention): boolean {
  const joined = { ...draft, wiring: { ...draft.wiring, networks: FLAT.networks } };
  return nodeOfHost(joined, place, from) !== null;
}

/** The address that is taken for the host's, where another is named; undefined: none is, or this one is too. */
function hostBeside({ wiring }: DeploymentDraft, named: string): string | undefined {
  const hosts = [...wiring.published.keys()].map((place) => place.slice(0, place.lastIndexOf(':')));
  return isNumeric(named) && !hosts.includes(named) ? hosts.find(isNumeric) : undefined;
}

/** Why no Redis answers there, and the way out; `hint` is that of a place that is wrong. */
export function whyNobody(
  draft: DeploymentDraft,
  line: Mention,
  hint: string,
): { readonly why: string; readonly hint: string } {
  const { from, place } = line;
  const { host, port } = place;
  if (host === '') return { why: 'no host is named', hint: 'a variable may have no value there' };
  if (isLoopback(host)) {
    const own = machineOf(from, draft.wiring) === HOST_NETWORK ? 'the host' : `${from}'s own container`;
    return { why: `${host} is ${own}, where no Redis listens on port ${port}`, hint };
  }
  if (isApart(draft, line))
    return { why: `${host} and ${from} have no network in common`, hint: 'put both on one network' };
  const why = `${host} is not a Redis node of this deployment`;
  const here = hostBeside(draft, host);
  return here === undefined
    ? { why, hint }
    : { why: `${why}, as ${here} is taken for this machine`, hint: `write ${here}, if that is right` };
}
