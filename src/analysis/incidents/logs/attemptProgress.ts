/** How far an attempt got before its log ends, and what would settle the next step. */
import { parseVote } from '../../../domain/runResult/eventPayloads.ts';
import type { RunEvent } from '../../../domain/runResult/runDocument.ts';
import { formatList } from '../../../util/text/format.ts';
import type { Episode } from './episodes.ts';
import { hostOf } from './eventSteps.ts';
import { type LogView, redisCliFor, writerOf } from './logView.ts';

interface Progress {
  readonly follows: readonly string[];
  readonly unknown: readonly string[];
}

/** The votes that a candidate logs: its own, and those that its peers report. */
function votesOf(events: readonly RunEvent[]) {
  return events.flatMap(({ event, message }) => {
    if (event === '+vote-for-leader') return parseVote(message);
    return event === 'vote-received' ? parseVote(message.replace(/^\S+ voted for /, '')) : [];
  });
}

export function attemptProgress(view: LogView, { node, master, events: all }: Episode): Progress {
  const start = all.findLastIndex(({ event }) => event === '+try-failover');
  const events = all.slice(Math.max(0, start));
  const name = writerOf(view, node);
  const selected = events.findLast(({ event }) => event === '+selected-slave');
  if (selected !== undefined) {
    const replica = hostOf(selected);
    return {
      follows: [`${name} became the leader and selected ${replica}, so only the promotion was left`],
      unknown: [
        `whether ${replica} became a master. Run ${redisCliFor(view, replica)} ROLE. If it did not, look for a rename-command or an ACL rule that blocks SLAVEOF, CONFIG or CLIENT there`,
      ],
    };
  }
  const votes = votesOf(events);
  const epoch = votes[0]?.epoch;
  const candidates = new Set(votes.filter((vote) => vote.epoch === epoch).map(({ candidate }) => candidate));
  if (candidates.size < 2 || events.some(({ event }) => event === '+elected-leader'))
    return { follows: [], unknown: [] };
  return {
    follows: [`the votes in epoch ${epoch} went to ${formatList([...candidates])}`],
    unknown: [
      `whether one of them got a majority. +elected-leader in its log would settle it. After a split vote, the next attempt for ${master} waits for twice failover-timeout`,
    ],
  };
}
