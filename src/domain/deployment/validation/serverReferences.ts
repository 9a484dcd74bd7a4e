/**
 * Resolves configuration lines that refer to a server by host and port, and explains why a reference fails.
 */

import { type HostPort, isLoopback, isNumeric } from '../../../../models/network/address.ts';
import { HOST_NETWORK } from '../../../../models/network/membership.ts';
import { listensOn, servicePortOf } from '../../../../models/tls.ts';
import type { DiagnosticCode, Position } from '../../../util/parsing/diagnostic.ts';
import { addWarning } from '../../../util/parsing/problems.ts';
import { isPublished, machineOf } from '../addressResolution.ts';
import type { ConfLine } from '../config/confFile.ts';
import { shownConfLine } from '../config/shownConfLine.ts';
import { FLAT_NETWORK, type RedisNode } from '../deployment.ts';
import { type DeploymentDraft, findNodeName } from '../deploymentDraft.ts';
import { withoutInvented } from '../inventedValues.ts';

/** A configuration line that refers to a host and port. */
export interface ServerReference {
  /** The node whose configuration contains the line. */
  readonly from: string;
  readonly endpoint: HostPort;
  readonly hostAt: Position;
  readonly portAt: Position;
  readonly line: string;
}

export function serverReferenceOf(
  from: string,
  endpoint: HostPort,
  line: ConfLine | undefined,
  hostWordIndex: number,
  defaultPosition: Position,
): ServerReference {
  const at = (index: number, fallback: Position) => {
    const column = line?.words[index]?.column;
    return line === undefined || column === undefined ? fallback : { ...line.at, column };
  };
  const hostAt = at(hostWordIndex, defaultPosition);
  return { from, endpoint, hostAt, portAt: at(hostWordIndex + 1, hostAt), line: shownConfLine(line) };
}

/** The Redis node that a line refers to, or null. Warns if that node listens on a different port. */
export function findReferencedServer(
  draft: DeploymentDraft,
  { from, endpoint, portAt, line }: ServerReference,
): RedisNode | null {
  const name = findNodeName(draft, endpoint, from);
  const server = draft.redis.find(({ node }) => node.name === name)?.node;
  if (server === undefined) return null;
  const port = servicePortOf(server.config);
  if (!listensOn(server.config, endpoint.port) && !isPublished(server.name, endpoint.port, draft.wiring)) {
    addWarning(draft.problems, portAt, `${server.name} listens on port ${port}, not on ${endpoint.port}`, {
      shown: line,
      hint: withoutInvented(`use ${endpoint.host} ${port}`, draft.wiring),
      rule: draft.sentinels.some(({ node }) => node.name === from) ? 'master-not-found' : 'replica-unusable',
    });
  }
  return server;
}

/** Whether a node exists at the address and is unreachable only because there is no common network. */
function lacksCommonNetwork(draft: DeploymentDraft, { from, endpoint }: ServerReference): boolean {
  const joined = { ...draft, wiring: { ...draft.wiring, networks: FLAT_NETWORK.networks } };
  return findNodeName(joined, endpoint, from) !== null;
}

/**
 * The IP address that the files use for the Docker host, to suggest in place of `named`. Undefined
 * unless `named` is a different IP address.
 */
function findOtherHostAddress({ wiring }: DeploymentDraft, named: string): string | undefined {
  const hosts = [...wiring.published.keys()].map((hostPort) => hostPort.slice(0, hostPort.lastIndexOf(':')));
  if (!isNumeric(named) || hosts.includes(named)) return undefined;
  return hosts.find((host) => isNumeric(host) && !wiring.invented?.has(host));
}

/**
 * Explains why no Redis server answers at the referenced address and suggests a fix. `hint` is the default
 * fix for a wrong address.
 */
export function explainUnreachable(
  draft: DeploymentDraft,
  reference: ServerReference,
  hint: string,
): { readonly why: string; readonly hint: string; readonly code?: DiagnosticCode | undefined } {
  const { from, endpoint } = reference;
  const { host, port } = endpoint;
  if (host === '') return { why: 'the hostname is empty', hint: 'check this line for an unset variable' };
  const unknown = draft.unknownNames?.get(`${from} ${host}`);
  if (unknown !== undefined) return { ...unknown, hint: withoutInvented(unknown.hint, draft.wiring) };
  if (isLoopback(host)) {
    const own =
      machineOf(from, draft.wiring) === HOST_NETWORK ? 'the host' : `${from}'s own loopback address`;
    return { why: `no Redis listens on port ${port} of ${host} (${own})`, hint };
  }
  if (lacksCommonNetwork(draft, reference))
    return { why: `${host} and ${from} share no network`, hint: 'attach both to the same network' };
  const code = isNumeric(host) ? 'unknown-address' : undefined;
  const otherPorts = draft.redis.flatMap(({ node }) => {
    const own = servicePortOf(node.config);
    return findNodeName(draft, { host, port: own }, from) === node.name ? own : [];
  });
  if (otherPorts.length > 0) {
    const fix = otherPorts.length === 1 ? `use port ${otherPorts[0]}` : hint;
    return { why: `no Redis listens on port ${port} of ${host}`, hint: fix, code };
  }
  const why = `${host} is not a Redis node of this deployment`;
  const hostAddress = findOtherHostAddress(draft, host);
  return hostAddress === undefined
    ? { why, hint, code }
    : {
        code,
        why: `${why} (the Docker host is assumed to be ${hostAddress})`,
        hint: `use ${hostAddress} if you mean the Docker host`,
      };
}
