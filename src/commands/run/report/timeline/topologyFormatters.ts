/**
 * Timeline formatters for the events in which a Sentinel switches masters, discovers replicas or peers, or
 * corrects a role.
 */

import {
  type EventContext,
  eventsOf,
  findEventNear,
  shortLabel,
} from '../../../../analysis/explain/eventContext.ts';
import { parseInstance, parseSwitch } from '../../../../domain/runResult/eventPayloads.ts';
import type { RunEvent } from '../../../../domain/runResult/runDocument.ts';
import type { EventFormatter } from './eventFormatter.ts';
import type { FormattedEvent } from './timelineRows.ts';

export function formatSwitchMaster(context: EventContext, event: RunEvent): FormattedEvent {
  const { master, to } = parseSwitch(event.message);
  const attempt = context.document.failovers.find(
    (failover) =>
      failover.leader === event.node && failover.switchAt === event.t && failover.master === master,
  );
  const hasOtherSwitched = eventsOf(context, '+switch-master').some(
    (other) => other.node !== event.node && other.t < event.t && parseSwitch(other.message).to === to,
  );
  const name = shortLabel(context, to);
  return {
    cell: 'SWITCH',
    tone: 'good',
    key: attempt === undefined ? `spread:${master}` : `leader-switch:${event.node}:${event.t}`,
    windowMs: 100,
    text:
      attempt !== undefined && hasOtherSwitched
        ? 'the leader switches after reconfiguring the replicas'
        : `${name} is now reported as master`,
    rule: attempt === undefined ? 'S-HELLO-10' : 'S-SWITCH-2',
    rank: 4,
  };
}

export function formatConvertToReplica(_context: EventContext, event: RunEvent): FormattedEvent {
  const { host } = parseInstance(event.message);
  return {
    cell: 'demotes',
    tone: 'good',
    key: `demote:${host}`,
    windowMs: 50,
    text: 'reported role:master for over 8 s',
    rule: 'S-ROLE-5',
    rank: 4,
  };
}

export function formatFixReplicaConfig(_context: EventContext, event: RunEvent): FormattedEvent {
  const { host } = parseInstance(event.message);
  return {
    cell: 'fixes',
    tone: 'good',
    key: `demote:${host}`,
    windowMs: 50,
    text: 'it replicated from the wrong master',
    rule: 'S-ROLE-6',
    rank: 4,
  };
}

export function formatReboot(context: EventContext, event: RunEvent): FormattedEvent {
  const { host } = parseInstance(event.message);
  return {
    cell: 'reboot',
    tone: 'warn',
    key: `reboot:${host}`,
    windowMs: 11_000,
    text: `${shortLabel(context, host)} has a new run ID`,
    rule: 'S-INFO-3',
  };
}

/**
 * True if a Sentinel logs this event repeatedly for one peer. That happens when several Sentinels announce
 * the same address: each hello replaces the peer known at that address.
 */
function isRepeatedReplacement(context: EventContext, { event, node }: RunEvent): boolean {
  const occurrences = eventsOf(context, event).filter((other) => other.node === node);
  return occurrences.length > new Set(occurrences.map(({ message }) => parseInstance(message).name)).size;
}

export function formatPeerReplaced(context: EventContext, event: RunEvent): FormattedEvent {
  const base = { cell: 'address', tone: 'warn', rule: 'S-HELLO-7' } as const;
  if (isRepeatedReplacement(context, event)) {
    const text = 'several Sentinels announce the same address, so each replaces the previous one';
    return { ...base, key: 'one-address', windowMs: Infinity, text };
  }
  const { host, port } = parseInstance(event.message);
  const text = `a new Sentinel replaces the one at ${shortLabel(context, host)}, port ${port}`;
  return { ...base, key: `${event.event}:${event.message}`, windowMs: 1500, text };
}

export function discoveryFormatter(cell: string, text: string, rule: string): EventFormatter {
  return (context, event) => {
    const rediscovery =
      findEventNear(context, '+switch-master', event.node, event.t, 5) ??
      findEventNear(context, '+promoted-slave', event.node, event.t, 5);
    if (rediscovery !== undefined) return null;
    const replacement = findEventNear(context, '+sentinel-invalid-addr', event.node, event.t, 5);
    if (replacement !== undefined && isRepeatedReplacement(context, replacement)) return null;
    return { cell, key: `learn:${cell}`, windowMs: 3000, text, rule };
  };
}
