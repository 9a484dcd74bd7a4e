/** Resets, and switching a record to another address (S-SWITCH-*). */
import type { Host } from '../process.ts';
import { announced, createAddress, sameAddress } from './address.ts';
import { announce, announceAs } from './announcing.ts';
import { wallNow } from './clock.ts';
import { MASTER, NONE, SLAVE } from './flags.ts';
import { createInstance, releaseTable } from './instances.ts';
import { closeBothConnections } from './links.ts';
import { setAddress } from './masterIndex.ts';
import { flushConfig } from './persistence.ts';
import { type Address, type Instance, linkOf, NO_INSTANCE, type SentinelState } from './state.ts';

/**
 * Closes the master's link and resets its times, except that of the last reconnection (S-SWITCH-3, S-LINK-3).
 */
function resetLink(state: SentinelState, host: Host, master: Instance): void {
  const link = linkOf(state, master);
  const nowUs = wallNow(host);
  closeBothConnections(state, host, link);
  link.actPingUs = nowUs;
  link.lastPingUs = 0;
  link.lastAvailUs = nowUs;
  link.lastPongUs = nowUs;
}

/**
 * Resets a master's entry (S-SWITCH-3). Fields that are not set here are kept, including the time of the last
 * INFO (S-PERIOD-4).
 */
export function resetMaster(
  state: SentinelState,
  host: Host,
  master: Instance,
  options: { readonly keepSentinels: boolean; readonly announce: boolean },
): void {
  releaseTable(state, host, master.replicaIds);
  if (!options.keepSentinels) releaseTable(state, host, master.sentinelIds);
  resetLink(state, host, master);
  master.flags = MASTER;
  master.leader = '';
  master.failoverState = NONE;
  master.failoverStateChangeUs = 0;
  master.failoverStartUs = 0;
  master.promotedSlaveId = NO_INSTANCE;
  master.runId = '';
  master.slaveMasterHost = '';
  master.roleReported = MASTER;
  master.roleReportedUs = wallNow(host);
  state.dueStale = true;
  if (options.announce) announce(state, host, '+reset-master', master);
}

/** The replicas after a switch to `address`: the other replicas, and the old master (S-SWITCH-4). */
function replicasAfterSwitch(state: SentinelState, master: Instance, address: Address): Address[] {
  const addresses: Address[] = [];
  for (const id of master.replicaIds) {
    const replica = state.instances[id]!;
    if (!sameAddress(replica.address, address)) addresses.push(replica.address);
  }
  if (!sameAddress(address, master.address)) addresses.push(master.address);
  return addresses;
}

/**
 * Switches a master to another address (S-SWITCH-4), with new entries for its replicas (S-SWITCH-5). Returns
 * false, and changes nothing, if the address does not resolve.
 */
export function resetAndChangeAddress(
  state: SentinelState,
  host: Host,
  master: Instance,
  hostname: string,
  port: number,
): boolean {
  const address = createAddress(state, host, hostname, port, false);
  if (address === null) return false;
  const replicas = replicasAfterSwitch(state, master, address);
  resetMaster(state, host, master, { keepSentinels: true, announce: false });
  setAddress(state, master, address);
  master.oDownSinceUs = 0;
  master.sDownSinceUs = 0;
  for (const old of replicas) {
    const { hostname: name, port: oldPort } = old;
    const given = {
      type: SLAVE,
      name: '',
      hostname: name,
      port: oldPort,
      quorum: master.quorum,
      master,
    } as const;
    const replica = createInstance(state, host, given);
    if (replica !== null) announce(state, host, '+slave', replica);
  }
  flushConfig(state, host);
  return true;
}

/** The leader's own switch at the end of a tick (S-SWITCH-2). */
export function switchToPromotedSlave(state: SentinelState, host: Host, master: Instance): void {
  const promoted = master.promotedSlaveId === NO_INSTANCE ? null : state.instances[master.promotedSlaveId]!;
  const from = master.address;
  const to = (promoted ?? master).address;
  const change = `${announced(state, from)} ${from.port} ${announced(state, to)} ${to.port}`;
  announceAs(state, host, '+switch-master', master, `${master.name} ${change}`);
  resetAndChangeAddress(state, host, master, to.hostname, to.port);
}
