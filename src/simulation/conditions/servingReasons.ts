/** Says why a client cannot write to a master that needs no replacement. */

import { isProtected, listensLocally } from '../../../models/acl/remoteAccess.ts';
import { sourcedSettingText } from '../../domain/deployment/config/settingOrigin.ts';
import { refusesLogin } from '../../domain/deployment/credentials.ts';
import { serverCredentialsOf } from '../../domain/scenario/clientCredentials.ts';
import { formatExactMs, formatList, pluralize } from '../../util/text/format.ts';
import { processOf } from '../run/nodeRoles.ts';
import { forwardedServersOf } from './clientFacts.ts';
import { citeSetting, serverSettingOf } from './governingSetting.ts';
import { dialledNode, reaches } from './reachability.ts';
import { replicaStageText } from './replicaFacts.ts';
import type { SentinelFacts } from './sentinelFacts.ts';
import { statesText, unavailabilityOf, unavailableText } from './unavailableNodes.ts';
import type { WriteFacts } from './writeFacts.ts';

export function shortageReason(facts: WriteFacts): string {
  const { master, replicas } = facts;
  const { needed, awaited } = facts.shortage!;
  const demand = `${citeSetting('min-replicas-to-write', facts)} needs ${pluralize(needed, 'replica')} in sync with ${master}`;
  if (awaited === undefined) return `${demand}, which has ${replicas.length}`;
  if (awaited.stage === 'down' || awaited.stage === 'cut-off')
    return `${demand}, but ${unavailableText(facts, replicas, master)}`;
  return `${demand}, but ${replicaStageText(facts, awaited, master)}`;
}

export function pauseReason({ master, server }: WriteFacts): string {
  const { shutdownUs, failoverUs } = server!.pauses;
  if (shutdownUs !== 0) return `${master} shuts down, and holds writes until its replicas have caught up`;
  return `${master} holds writes for ${failoverUs === 0 ? 'CLIENT PAUSE' : 'FAILOVER'}`;
}

const REJECTIONS: readonly string[] = ['NOAUTH', 'WRONGPASS', 'NOPERM', 'DENIED', 'ERR'];

/** Undefined if the master accepts the client. */
export function rejectionOf({ cluster, client, master, server }: WriteFacts): string | undefined {
  const { config } = server!;
  const { name } = client.plan;
  const isRemote = processOf(cluster, client.process).machine !== processOf(cluster, master).machine;
  if (isRemote && listensLocally(config)) return `${master} listens only on loopback (bind)`;
  if (isRemote && isProtected(config, config)) return `${master} rejects ${name} in protected mode`;
  if (refusesLogin(config, serverCredentialsOf(client.plan)))
    return `${master} rejects the user or password of ${name}`;
  const error = client.errors.find((kind) => REJECTIONS.includes(kind));
  return error && `the commands of ${name} are answered with ${error}`;
}

export function proxyReason(facts: WriteFacts): string {
  const { cluster, client, master } = facts;
  const proxy = client.proxy!;
  const absent = unavailableText(
    facts,
    proxy.instances.map(({ name }) => name),
    client.process,
  );
  if (absent !== '') return absent;
  const others = forwardedServersOf(cluster, proxy).filter((name) => name !== master);
  if (others.length > 0)
    return `HAProxy still forwards to ${formatList(others)}, although ${master} is the master`;
  return `${master} has not passed the health checks of HAProxy`;
}

/** A server other than the master to which the client is connected, or tries to. */
export function otherServerOf({ client, replicas, master }: WriteFacts): string | undefined {
  const nodes = client.connections.map(({ node }) => node);
  const stalled = client.connections.find(({ node, isStalled }) => isStalled && replicas.includes(node!));
  if (stalled !== undefined || (nodes.includes(master) && client.plan.library === undefined))
    return stalled?.node;
  return nodes.find((node) => replicas.includes(node!));
}

export function staleClientReason(facts: WriteFacts): string {
  const { client, master } = facts;
  const { name, subscribe, library, timeoutUs } = client.plan;
  const server = otherServerOf(facts)!;
  const state = unavailabilityOf(facts, server, client.process);
  if (state === undefined)
    return `the client ${name} stays on ${server}, where its writes fail, although ${master} is the master`;
  const wait = `${master} is the master, but ${name} still waits for ${server}, which is ${state}`;
  if (library !== undefined) return wait;
  const timeout =
    timeoutUs === null ? 'It has no timeout' : `Its timeout is ${formatExactMs(timeoutUs / 1000)}`;
  return `${wait}. ${timeout}${subscribe ? ', and it ignores +switch-master while it is waiting for a reply' : ''}`;
}

/** The Sentinels that would tell the client an address. */
export function informantsOf({ cluster, client, sentinels }: WriteFacts): SentinelFacts[] {
  const { asked, rejecting, process } = client;
  return sentinels.filter(
    ({ name }) => asked.includes(name) && !rejecting.includes(name) && reaches(cluster, process, name),
  );
}

export function noInformantReason(facts: WriteFacts): string {
  const { asked, rejecting, process, plan } = facts.client;
  const refusalOf = (name: string): string =>
    rejecting.includes(name) ? 'rejecting its login' : `not monitoring ${facts.masterName}`;
  const states = statesText(asked, (name) => unavailabilityOf(facts, name, process) ?? refusalOf(name));
  return `no Sentinel tells ${plan.name} the master: ${states || 'there is none'}`;
}

/** An address that a Sentinel gives for the master, and that leads the client nowhere or elsewhere. */
export function unusableAddressOf(facts: WriteFacts): string | undefined {
  const { cluster, client, master } = facts;
  const unusable = informantsOf(facts)
    .filter((each) => each.master === master)
    .map(({ state, address }) => ({
      host: state.announceHostnames ? address.hostname : address.ip,
      port: address.port,
    }))
    .find((each) => dialledNode(cluster, client.process, each) !== master);
  return unusable && `${unusable.host}:${unusable.port}`;
}

export const outdatedInformantOf = (facts: WriteFacts): SentinelFacts | undefined =>
  informantsOf(facts).find(({ master, seesMasterDown }) => master !== facts.master || seesMasterDown);

export function oldAnswerReason(facts: WriteFacts): string {
  const { name, master, address } = outdatedInformantOf(facts)!;
  if (master === facts.master) return `${name} reports ${master} as down, although it accepts writes`;
  return `${name} still reports ${master ?? address.ip}, although ${facts.master} is the master`;
}

/** A Sentinel to which the client is connected, or tries to, and that cannot reply. */
export function awaitedSentinelOf({ cluster, client }: WriteFacts): string | undefined {
  const { asked, connections, process } = client;
  return asked.find(
    (name) => connections.some(({ node }) => node === name) && !reaches(cluster, process, name),
  );
}

export function cutOffReason(facts: WriteFacts): string {
  const { cluster, client, master } = facts;
  const cutOff = `the client ${client.plan.name} is cut off from the master, ${master}`;
  const other = otherServerOf(facts);
  if (other === undefined || !reaches(cluster, client.process, other)) return cutOff;
  return `${cutOff}. It stays on ${other}, where its writes fail`;
}

export function diskReason({ cluster, master, server }: WriteFacts): string {
  const refusal = `${master} cannot write to its disk, so it refuses writes (MISCONF)`;
  // No setting lets a server go on after a failed write to its AOF.
  if (server!.config.appendonly) return refusal;
  return `with ${sourcedSettingText(serverSettingOf(cluster, master, 'stop-writes-on-bgsave-error'))}, ${refusal}`;
}
