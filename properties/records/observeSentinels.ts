/** Gives a property the records of all Sentinels. It needs the precondition `unattended` or `calm`. */
import type { Message } from '../../models/commands.ts';
import type { EventName } from '../../models/events.ts';
import type { End } from '../../models/network/connection.ts';
import type { SimulationEvent } from '../../src/engine/world.ts';
import { type ClusterEvent, readSubscription } from '../../src/library/clusterEvents.ts';
import { oncePerRun, type PropertyScope } from '../definition/defineProperty.ts';
import type { MasterRecord } from './masterRecord.ts';
import { onMessage } from './messages.ts';
import { isRecorded, RECORDED_EVENTS, SentinelRecord } from './sentinelRecord.ts';
import { TICK_MS } from './tickTolerance.ts';

/** One Sentinel, and one of its masters. */
export interface View {
  readonly sentinel: SentinelRecord;
  readonly master: MasterRecord;
}

/** Handlers are called only for a Sentinel whose record is complete. */
export interface SentinelObserver {
  viewsOf(masterName: string): View[];
  /** The record does not include the event yet. */
  on<Name extends EventName>(
    event: Name | readonly Name[],
    handler: (event: ClusterEvent<Name>, view: View) => void,
  ): void;
  /** The record already includes the message. */
  onMessage(
    direction: 'sent' | 'read',
    handler: (message: Message, sentinel: SentinelRecord, end: End, atMs: number) => void,
  ): void;
  /** Checks an invariant once a second, and before each event that changes the record. */
  always(handler: (view: View) => void): void;
  /** Asserts that the Sentinel need not have acted yet: it has `limitMs` from `sinceMs`, and one timer tick. */
  assertNotOverdue(sentinel: SentinelRecord, sinceMs: number, limitMs: number, what: string): void;
}

const sharedOf = oncePerRun((context) => {
  const { scenario, processByName } = context.cluster;
  const records = scenario.deployment.sentinels.map(({ name, config }) => {
    const index = processByName.get(name)!;
    return [index, new SentinelRecord(context, index, config)] as const;
  });
  return {
    records: new Map(records),
    beforeEvent: [] as ((event: ClusterEvent, view: View) => void)[],
    lastEvent: null as SimulationEvent | null,
  };
});

const viewsOfRecord = (sentinel: SentinelRecord): View[] =>
  sentinel.isKnown ? [...sentinel.masters.values()].map((master) => ({ sentinel, master })) : [];

export function observeSentinels(scope: PropertyScope): SentinelObserver {
  const shared = sharedOf(scope);
  const { records, beforeEvent } = shared;
  const { isActive = () => true } = scope;
  const views = () => [...records.values()].flatMap(viewsOfRecord);
  // Whichever property receives an event first passes it to all, so that each sees the record before the change.
  const receive = (event: ClusterEvent, raw: SimulationEvent) => {
    const sentinel = records.get(raw.process);
    if (sentinel === undefined || shared.lastEvent === raw) return;
    shared.lastEvent = raw;
    const master = sentinel.isKnown && 'master' in event ? sentinel.masters.get(event.master) : undefined;
    if (master !== undefined) for (const handler of beforeEvent) handler(event, { sentinel, master });
    if (isRecorded(event)) sentinel.addEvent(event, raw);
  };
  scope.on(RECORDED_EVENTS, receive);
  return {
    viewsOf: (name) => views().filter(({ master }) => master.config.name === name),
    on(events, handler) {
      const names = readSubscription(events, handler);
      scope.on(names, receive);
      beforeEvent.push(
        (event, view) => names.includes(event.event) && isActive() && handler(event as never, view),
      );
    },
    onMessage(direction, handler) {
      for (const [index, sentinel] of records)
        onMessage(
          scope,
          index,
          direction,
          (message, end, atMs) => sentinel.isKnown && isActive() && handler(message, sentinel, end, atMs),
        );
    },
    always(handler) {
      beforeEvent.push((event, view) => isRecorded(event) && isActive() && handler(view));
      scope.everySecond(() => {
        for (const view of views()) handler(view);
      });
    },
    assertNotOverdue(sentinel, sinceMs, limitMs, what) {
      const elapsedMs = scope.nowMs() - sinceMs;
      if (elapsedMs <= limitMs + TICK_MS || (sentinel.isSteady && sentinel.clockChangedMs < sinceMs))
        scope.assertAtMost(elapsedMs, limitMs + TICK_MS, `${sentinel.node} did not ${what} in time`);
    },
  };
}
