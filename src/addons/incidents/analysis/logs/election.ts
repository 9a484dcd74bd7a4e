/** The result of an election, as far as the logged votes decide it. */
import { parseQuorum, parseVote } from '../../../../domain/runResult/eventPayloads.ts';
import type { RunEvent } from '../../../../domain/runResult/runDocument.ts';
import { groupBy } from '../../../../util/sorted.ts';
import { formatList, pluralize } from '../../../../util/text/format.ts';
import { USUAL_SENTINELS } from '../diagnosis/viewFacts.ts';
import type { LogView } from './logView.ts';

interface Election {
  readonly hasRivals: boolean;
  readonly winner?: string;
  readonly text: string;
}

/** The election of the last attempt that `node` began up to `toT`. Null if `events` show no vote. */
export function electionOf(
  view: LogView,
  events: readonly RunEvent[],
  node: string,
  toT: number,
): Election | null {
  const startT = events.findLast(
    (each) => each.node === node && each.event === '+try-failover' && each.t <= toT,
  )?.t;
  const all = events.flatMap((each) => {
    if (each.event !== '+vote-for-leader' && each.event !== 'vote-received') return [];
    const [vote, voter = each.node] = each.message.split(' voted for ').reverse();
    return { ...each, voter, ...parseVote(vote!) };
  });
  const epoch = all.find((each) => each.node === node && each.t >= (startT ?? -Infinity))?.epoch;
  if (epoch === undefined) return null;
  const votes = new Map(
    all.filter((each) => each.epoch === epoch).map((each) => [each.voter, each.candidate]),
  );
  const tally = groupBy([...votes.values()], (candidate) => candidate);
  const [first, { length: most }] = [...tally].sort((a, b) => b[1].length - a[1].length)[0]!;
  const quorum = parseQuorum(events.findLast(({ event }) => event === '+odown')?.message ?? '');
  const named = view.logs.nodes.filter(({ kind }) => kind === 'sentinel').length;
  // An excerpt need not name every Sentinel.
  const count = Math.max(
    named,
    votes.size,
    quorum?.agree ?? 0,
    2 * (quorum?.needed ?? 0) - 1,
    USUAL_SENTINELS,
  );
  const needed = Math.floor(count / 2) + 1;
  const hasRivals = tally.size > 1;
  // Stale entries raise the majority, so the candidate's own log overrules the count.
  const isUnelected = view.run.failovers.some(
    (each) => each.leader === first && each.epoch === epoch && each.electedAt === null,
  );
  if (most >= needed && first !== node && !isUnelected)
    return {
      hasRivals,
      winner: first,
      text: `${first} won epoch ${epoch} with ${most} votes, unless there are more than ${2 * most - 1} Sentinels`,
    };
  if (!hasRivals) return { hasRivals, text: `the logs show ${pluralize(votes.size, 'vote')}` };
  const isSplit = most + count - votes.size < needed;
  return {
    hasRivals,
    text: `the votes in epoch ${epoch} ${isSplit ? 'were split between' : 'went to'} ${formatList([...tally.keys()])}`,
  };
}
