/** The sorted set itself, and how its members appear in replies. */
import type { Reply } from '../../commands.ts';
import { bulk, texts } from '../../replies.ts';
import type { SortedSet } from '../../values.ts';
import { isAtLeast } from '../syntax/newerCommands.ts';
import type { Database } from './database.ts';
import { doubleText, firstIndexWhere, shortestDoubleText } from './numbers.ts';
import { CREATE } from './valueTypes.ts';

export type ScoredMember = readonly [member: string, score: number];

/** For reading: a missing key is an empty sorted set. */
export const sortedSetAt = (data: Database, key: string): SortedSet => data.get(key, 'zset') ?? CREATE.zset();

/** The index that a member with this score has, or would have. */
export function rankOf({ members, scores }: SortedSet, member: string, score: number): number {
  return firstIndexWhere(members.length, (index) => {
    const otherScore = scores.get(members[index]!)!;
    return otherScore === score ? members[index]! >= member : otherScore > score;
  });
}

/** Removes a member. Returns whether the set had it. */
export function removeMember(set: SortedSet, member: string): boolean {
  const score = set.scores.get(member);
  if (score === undefined) return false;
  set.members.splice(rankOf(set, member, score), 1);
  return set.scores.delete(member);
}

export function setScore(set: SortedSet, member: string, score: number): void {
  removeMember(set, member);
  set.members.splice(rankOf(set, member, score), 0, member);
  // Adding 0 turns -0 into 0, because a listpack stores -0 as the integer 0.
  set.scores.set(member, score + 0);
}

export function sliceOf({ members, scores }: SortedSet, from: number, to: number): ScoredMember[] {
  return members.slice(from, to).map((member) => [member, scores.get(member)!]);
}

export function removeSlice(set: SortedSet, from: number, to: number): ScoredMember[] {
  const removed = sliceOf(set, from, to);
  for (const member of set.members.splice(from, removed.length)) set.scores.delete(member);
  return removed;
}

export function sortedSetOf(entries: Iterable<ScoredMember>): SortedSet {
  const scores = new Map(entries);
  const members = [...scores.keys()].sort(
    (one, other) => scores.get(one)! - scores.get(other)! || (one < other ? -1 : 1),
  );
  return { type: 'zset', scores, members };
}

/** Redis 7.0 prints 17 digits. From 7.2 on it prints the shortest text that reads back as the same number. */
export function scoreText({ state: { traits } }: Database, score: number): string {
  return isAtLeast(traits, '7.2') ? shortestDoubleText(score) : doubleText(score);
}

export function scoreReply(data: Database, score: number | undefined): Reply {
  return score === undefined ? bulk(null) : { kind: 'double', text: scoreText(data, score) };
}

export function memberAndScore(data: Database, [member, score]: ScoredMember): Reply[] {
  return [bulk(member), scoreReply(data, score)];
}

export function membersReply(data: Database, entries: readonly ScoredMember[], withScores: boolean): Reply {
  if (!withScores) return texts(entries.map(([member]) => member));
  return { kind: 'pairs', items: entries.flatMap((entry) => memberAndScore(data, entry)) };
}
