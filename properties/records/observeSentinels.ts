/** Gives a property the records of all Sentinels. */

import type { Message } from '../../models/commands.ts';
import type { EventName } from '../../models/events.ts';
import type { End } from '../../models/network/connection.ts';
import type { SimulationEvent } from '../../src/engine/world.ts';
import { type ClusterEvent, readSubscription } from '../../src/simulation/view/clusterEvents.ts';
import { oncePerRun, type PropertyScope } from '../definition/defineProperty.ts';
import type { CheckContext } from '../definition/property.ts';
import { POD_SCRIPT_EVENTS } from '../definition/runPreconditions.ts';
import { onMessage } from './messages.ts';
import { sameClock, steadyNode, trackedSentinel } from './preconditions.ts';
import { isRecorded, RECORDED_EVENTS, SentinelRecord, type View } from './sentinelRecord.ts';
import { TICK_MS } from './tickTolerance.ts';

export type { View };

/** Handlers are called only for a Sentinel whose record is complete. */
export interface SentinelObserver {
  viewsOf(masterName: string): View[];
  /** Subscribes to an event. The handler sees the record as it was before the event. */
  on<Name extends EventName>(
    event: Name | readonly Name[],
    handler: (event: ClusterEvent<Name>, view: View) => void,
  ): void;
  /** Subscribes to all messages. The handler sees the record with the message already added. */
  onMessage(
    direction: 'sent' | 'read',
    handler: (message: Message, sentinel: SentinelRecord, end: End, atMs: number) => void,
  ): void;
  /** Checks an invariant once a second, and before each event that changes the record. */
  always(handler: (view: View) => void): void;
  /**
   * Call it while the Sentinel has not yet done `what`. Fails if `limitMs` and one timer tick have passed
   * since `sinceMs`.
   */
  assertNotOverdue(
    sentinel: SentinelRecord,
    sinceMs: number,
    limitMs: number,
    what: string,
    node?: string,
  ): void;
}

/**
 * Events before which no invariant is checked: they come in series, during which the record is incomplete.
 */
const DISCOVERIES: ReadonlySet<EventName> = new Set(['+monitor', '+slave', '+sentinel']);

const sharedOf = oncePerRun((context) => {
  const { scenario, processByName, world } = context.cluster;
  const records = scenario.deployment.sentinels.map(
    (node) => new SentinelRecord(context, processByName.get(node.name)!, node),
  );
  world.bus.on('announce', ({ event }) => {
    if (POD_SCRIPT_EVENTS.has(event)) for (const record of records) record.suspend(Infinity);
  });
  return {
    records,
    beforeEvent: new Map<EventName, ((event: ClusterEvent, view: View) => void)[]>(),
    invariants: [] as ((view: View) => void)[],
    lastEvent: null as SimulationEvent | null,
    /** True once a property that is active for the whole run feeds the events to the records. */
    isSubscribed: false,
  };
});

/**
 * The records of all Sentinels, complete or not. They are updated only if a property calls
 * `observeSentinels`.
 */
export const sentinelRecordsOf = (context: CheckContext): readonly SentinelRecord[] =>
  sharedOf(context).records;

/** Calls the handler for these kinds of message, or for all, of each Sentinel whose record is complete. */
export function onSentinelMessage<Kind extends Message['kind']>(
  context: CheckContext,
  direction: 'sent' | 'read',
  kinds: readonly Kind[] | null,
  handler: (
    message: Message & { readonly kind: Kind },
    sentinel: SentinelRecord,
    end: End,
    atMs: number,
  ) => void,
): void {
  for (const sentinel of sentinelRecordsOf(context))
    onMessage(context, sentinel.index, direction, kinds, (message, end, atMs) => {
      if (trackedSentinel.holds(sentinel)) handler(message, sentinel, end, atMs);
    });
}

export function observeSentinels(scope: PropertyScope): SentinelObserver {
  const shared = sharedOf(scope);
  const { records, beforeEvent, invariants } = shared;
  const { isActive } = scope;
  const whileActive = <Args extends unknown[]>(
    handler: (...args: Args) => void,
  ): ((...args: Args) => void) =>
    isActive === undefined ? handler : (...args) => isActive() && handler(...args);
  // The first property to receive an event calls the handlers of all, so that each sees the record before the
  // event changes it.
  const receive = (event: ClusterEvent, raw: SimulationEvent) => {
    if (shared.lastEvent === raw) return;
    shared.lastEvent = raw;
    const sentinel = records.find(({ index }) => index === raw.process);
    if (sentinel === undefined) return;
    const master =
      trackedSentinel.holds(sentinel) && 'master' in event ? sentinel.masters.get(event.master) : undefined;
    if (master !== undefined) {
      const view = { sentinel, master };
      if (isRecorded(event) && !DISCOVERIES.has(event.event)) for (const handler of invariants) handler(view);
      for (const handler of beforeEvent.get(event.event) ?? []) handler(event, view);
    }
    if (isRecorded(event)) sentinel.addEvent(event, raw);
  };
  if (!shared.isSubscribed) scope.on(RECORDED_EVENTS, receive);
  shared.isSubscribed ||= isActive === undefined;
  return {
    viewsOf: (name) =>
      records.flatMap(({ views }) =>
        views.filter(
          ({ sentinel, master }) => master.config.name === name && trackedSentinel.holds(sentinel),
        ),
      ),
    on(events, handler) {
      const names = readSubscription(events, handler);
      scope.on(names, receive);
      for (const name of names)
        beforeEvent.set(name, [...(beforeEvent.get(name) ?? []), whileActive(handler) as never]);
    },
    onMessage: (direction, handler) => onSentinelMessage(scope, direction, null, whileActive(handler)),
    always(handler) {
      invariants.push(whileActive(handler));
      scope.everySecond(() => {
        for (const sentinel of records)
          if (trackedSentinel.holds(sentinel)) for (const view of sentinel.views) handler(view);
      });
    },
    assertNotOverdue(sentinel, sinceMs, limitMs, what, node = '') {
      const elapsedMs = scope.nowMs() - sinceMs;
      if (
        elapsedMs <= limitMs + TICK_MS ||
        (steadyNode.holds(sentinel) && sameClock.sinceMs(sentinel) < sinceMs)
      )
        scope.assertAtMost(
          elapsedMs,
          limitMs + TICK_MS,
          () => `${sentinel.node} did not ${what}${node && ` ${node}`} in time`,
        );
    },
  };
}
