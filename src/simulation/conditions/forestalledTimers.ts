/** Tells a wait that a timer has ended from one that has ended by itself, such as a short stall of the master. */
import { lookUp } from '../../../models/lookUp.ts';
import type { Gap } from '../../domain/metrics/writeOutage.ts';
import { parseInstance } from '../../domain/runResult/eventPayloads.ts';
import type { RunDocument, RunEvent } from '../../domain/runResult/runDocument.ts';

const marksMasterDown = ({ event, message }: RunEvent): boolean =>
  event === '+sdown' && parseInstance(message).type === 'master';

/** The events that show that a timer has run out. */
const EXPIRIES: Readonly<Record<string, (event: RunEvent) => boolean>> = {
  'down-after-milliseconds': marksMasterDown,
  'master-reboot-down-after-period': marksMasterDown,
  'failover-timeout': ({ event }) =>
    /^(?:\+try-failover|-failover-abort-|\+failover-end-for-timeout|\+fix-slave-config)/.test(event),
  'repl-timeout': ({ event }) => event === 'replica-link-lost',
};

/** After a timer, a failover or a new link takes a few seconds. So no lower value shortens a wait below this. */
const BRIEF_WAIT_MS = 5000;
/** The state is sampled, so an event can follow the span that it ends. */
const EVENT_DELAY_MS = 100;

/** True if `setting` is a timer, and each span is brief and has ended before that timer ran out. */
export function isTimerForestalled(setting: string, spans: readonly Gap[], { events }: RunDocument): boolean {
  const isExpiry = lookUp(EXPIRIES, setting);
  if (isExpiry === undefined) return false;
  return spans.every(
    ([from, to]) =>
      to - from < BRIEF_WAIT_MS &&
      !events.some((each) => each.t >= from && each.t <= to + EVENT_DELAY_MS && isExpiry(each)),
  );
}
