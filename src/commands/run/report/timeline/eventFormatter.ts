/** Turns one event into a timeline item. Returns null to leave the event out. */

import type { EventContext } from '../../../../analysis/explain/eventContext.ts';
import { parseQuorum } from '../../../../domain/runResult/eventPayloads.ts';
import type { RunEvent } from '../../../../domain/runResult/runDocument.ts';
import type { FormattedEvent } from './timelineRows.ts';

export type EventFormatter = (context: EventContext, event: RunEvent) => FormattedEvent | null;

/** Such as `quorum 2/2`: the number of Sentinels that agree, and the number required. */
export function formatQuorum(message: string): string {
  const quorum = parseQuorum(message);
  return quorum === null ? 'quorum' : `quorum ${quorum.agree}/${quorum.needed}`;
}
