/** How a candidate counts the votes and learns whether it is the leader (S-ELECT-*). */
import type { Host } from '../process.ts';
import { votesNeeded } from './quorum.ts';
import type { Instance, SentinelState } from './state.ts';
import { vote } from './voting.ts';

/** The votes for each candidate, in the order in which the candidates first appear. */
interface VoteCounts {
  readonly candidates: string[];
  readonly votes: number[];
}

function addVote(tally: VoteCounts, candidate: string): number {
  const known = tally.candidates.indexOf(candidate);
  if (known >= 0) return ++tally.votes[known]!;
  tally.candidates.push(candidate);
  tally.votes.push(1);
  return 1;
}

/**
 * A peer's vote counts only if it is for the current epoch, which can be later than that of the attempt (S-ELECT-3,
 * S-ELECT-7).
 */
export function reportedVoteCounts(state: SentinelState, entry: Instance): boolean {
  return entry.leader !== '' && entry.leaderEpoch === state.currentEpoch;
}

function countReported(state: SentinelState, master: Instance): VoteCounts {
  const tally: VoteCounts = { candidates: [], votes: [] };
  for (const id of master.sentinelIds) {
    const entry = state.instances[id]!;
    if (reportedVoteCounts(state, entry)) addVote(tally, entry.leader);
  }
  return tally;
}

/** The index of the candidate with the most votes, the first in a tie. -1 if there is none. */
function leading(tally: VoteCounts): number {
  let best = -1;
  for (let i = 0; i < tally.votes.length; i++) {
    if (best < 0 || tally.votes[i]! > tally.votes[best]!) best = i;
  }
  return best;
}

/**
 * Returns the leader of this epoch, or an empty string. Votes first, if this Sentinel has not yet (S-ELECT-1,
 * S-ELECT-4).
 */
export function leaderOf(state: SentinelState, host: Host, master: Instance, epoch: number): string {
  const voters = master.sentinelIds.length + 1;
  const tally = countReported(state, master);
  const best = leading(tally);
  let winner = best < 0 ? '' : tally.candidates[best]!;
  let most = best < 0 ? 0 : tally.votes[best]!;
  vote(state, host, master, epoch, winner === '' ? state.myId : winner);
  if (master.leader !== '' && master.leaderEpoch === epoch) {
    const votes = addVote(tally, master.leader);
    if (votes > most) {
      most = votes;
      winner = master.leader;
    }
  }
  return winner !== '' && most >= votesNeeded(voters, master.quorum) ? winner : '';
}
