/** What a teller is: it turns one event into what the timeline tells of it, or passes over it. */

import type { StoryContext } from '../../../../analysis/explain/context.ts';
import { parseQuorum } from '../../../../domain/document/payload.ts';
import type { RunEvent } from '../../../../domain/document/runDocument.ts';
import type { Told } from './rows.ts';

export type EventFormatter = (context: StoryContext, event: RunEvent) => Told | null;

/** `quorum 2/2`: how many agree and how many are needed. */
export function quorumWords(message: string): string {
  const quorum = parseQuorum(message);
  return quorum === null ? 'quorum' : `quorum ${quorum.agree}/${quorum.needed}`;
}
