/** The texts for failover outcomes and for the reasons of lost writes. */

import { lookUp } from '../../../models/lookUp.ts';

/**
 * The possible outcomes of a failover attempt. `ended` completes the sentence "the attempt of s1: …", and
 * `brief` is the short form for tables that count runs.
 */
export const FAILOVER_OUTCOMES = {
  completed: { ended: 'completed', brief: 'completed' },
  'not-elected': { ended: 'not elected by a majority and the quorum', brief: 'not elected' },
  'no-good-replica': { ended: 'no replica was eligible for promotion', brief: 'no eligible replica' },
  'replica-timeout': {
    ended: 'the promotion was not confirmed in time',
    brief: 'promotion timed out',
  },
  'master-timeout': {
    ended: 'FAILOVER could not be sent to the master in time',
    brief: 'master timed out',
  },
  superseded: { ended: 'superseded by another Sentinel’s failover', brief: 'superseded' },
  unfinished: { ended: 'not finished', brief: 'unfinished' },
} as const satisfies Record<string, { readonly ended: string; readonly brief: string }>;

export type FailoverOutcome = keyof typeof FAILOVER_OUTCOMES;

interface LossReasonText {
  /** The reason, as a clause in which "they" refers to the lost writes. */
  readonly because: string;
  readonly rule: string | null;
}

/** The reasons why acknowledged writes can be missing on the final master. */
const LOSS_REASONS = {
  'isolated-master': {
    because: 'their master was partitioned from the node that ended up as master',
    rule: 'R-LOSS-3',
  },
  'old-master-still-writable': {
    because: 'the old master accepted them after another node was promoted',
    rule: 'R-LOSS-15',
  },
  'not-replicated': {
    because: 'they had not reached the replica that was promoted',
    rule: 'R-LOSS-1',
  },
  'stale-server': {
    because: 'a server that was down when they were written became the master',
    rule: 'R-LOSS-2',
  },
  'restarted-with-older-data': {
    because: 'their master restarted with older data',
    rule: 'R-LOSS-6',
  },
  'power-loss': {
    because: 'the promoted replica had lost power before it synced them to its disk',
    rule: 'R-LOSS-8',
  },
  'replica-restarted': {
    because: 'the promoted replica had restarted with older data',
    rule: 'R-LOSS-6',
  },
  demoted: {
    because: 'their master was demoted to a replica of a node that never received them',
    rule: 'R-LOSS-21',
  },
  'handed-to-nobody': {
    because: 'they were delivered to a worker that was no longer reachable',
    rule: 'R-BLOCK-2',
  },
  deleted: { because: 'the master’s data was flushed or replaced', rule: null },
  evicted: {
    because: 'the master evicted them to stay below maxmemory',
    rule: 'R-LOSS-18',
  },
  unexplained: { because: 'they are missing for a reason that the run does not show', rule: null },
} as const satisfies Record<string, LossReasonText>;

export type LossReason = keyof typeof LOSS_REASONS;

/**
 * Returns the texts for a loss reason. An unknown reason, as in a recording of real Redis, gets those of
 * `unexplained`.
 */
export function lossTextsOf(reason: string): LossReasonText {
  return lookUp(LOSS_REASONS, reason) ?? LOSS_REASONS.unexplained;
}
