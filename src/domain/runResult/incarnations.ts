/** What the events of a run show about one incarnation of a server, from its start to its next start. */
import type { RunEvent } from './runDocument.ts';

/** Returns the node's events after this `ready` event, up to its next one. */
export function eventsOfIncarnation(events: readonly RunEvent[], ready: RunEvent): RunEvent[] {
  const later = events.slice(events.indexOf(ready) + 1).filter(({ node }) => node === ready.node);
  const next = later.findIndex(({ event }) => event === 'ready');
  return next < 0 ? later : later.slice(0, next);
}

/**
 * Infers the role that a server has from its configuration. It is a replica if it connects to a master before
 * any role change, or if its first role change is a promotion.
 */
export function startsAsReplica(incarnation: readonly RunEvent[]): boolean {
  const change = incarnation.find(({ event }) => event === 'role-changed');
  const connecting = incarnation.find(({ event }) => event === 'replica-connecting');
  return (connecting !== undefined && connecting.t < (change?.t ?? Infinity)) || change?.message === 'master';
}
