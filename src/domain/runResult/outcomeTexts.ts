/** The texts for failover outcomes and for the reasons of lost writes. */
import { lookUp } from '../../../models/lookUp.ts';

/**
 * The possible outcomes of a failover attempt. `ended` completes the sentence "the attempt of s1: …", and
 * `brief` is the short form for tables that count runs.
 */
export const FAILOVER_OUTCOMES = {
  completed: { ended: 'completed', brief: 'completed' },
  'not-elected': { ended: 'not elected in time', brief: 'not elected' },
  'no-good-replica': { ended: 'no replica was fit to be promoted', brief: 'no good replica' },
  'replica-timeout': {
    ended: 'the chosen replica was not seen as a master in time',
    brief: 'promotion not seen in time',
  },
  superseded: { ended: 'overtaken by another Sentinel’s', brief: 'overtaken' },
  unfinished: { ended: 'not brought to an end', brief: 'unfinished' },
} as const satisfies Record<string, { readonly ended: string; readonly brief: string }>;

export type FailoverOutcome = keyof typeof FAILOVER_OUTCOMES;

interface LossReasonText {
  /** The reason, as a clause in which "they" refers to the lost writes. */
  readonly because: string;
  readonly rule: string | null;
  /** The fix that would keep such writes. Empty if none is known. */
  readonly fix: string;
}

/** The reasons why acknowledged writes can be missing on the final master. */
const LOSS_REASONS = {
  'isolated-master': {
    because: 'their master was cut off from the server whose data is left',
    rule: 'R-LOSS-3',
    fix: 'min-replicas-to-write on every data node bounds this loss to about min-replicas-max-lag',
  },
  'old-master-still-writable': {
    because: 'another node had been promoted already',
    rule: 'R-LOSS-15',
    fix: 'clients that leave a master as soon as it is replaced; before a planned failover, stop the writers or CLIENT PAUSE them',
  },
  'not-replicated': {
    because: 'they had not reached the replica that was promoted',
    rule: 'R-LOSS-1',
    fix: 'WAIT after a write that must not be lost; min-replicas-to-write does not wait for it (R-MINREP-5)',
  },
  'restarted-with-older-data': {
    because: 'their master came back with older data',
    rule: 'R-LOSS-6',
    fix: 'data on disk: appendonly yes survives a kill, with appendfsync always a power loss too; or no automatic restart',
  },
  demoted: {
    because: 'their master was made a replica of another, which never had them',
    rule: 'R-LOSS-21',
    fix: 'min-replicas-to-write on every data node: one of two masters that nobody follows takes no writes',
  },
  'handed-to-nobody': {
    because: 'they were handed to a worker that could not be reached any more',
    rule: 'R-BLOCK-2',
    fix: 'BLMOVE into a list of the worker’s own, or a stream with XREADGROUP: what is not confirmed can be taken again',
  },
  evicted: {
    because: 'the master evicted them to stay below its maxmemory',
    rule: 'R-LOSS-18',
    fix: 'maxmemory-policy noeviction where data must stay, and more memory',
  },
  unexplained: { because: 'nothing in the run tells where they went', rule: null, fix: '' },
} as const satisfies Record<string, LossReasonText>;

export type LossReason = keyof typeof LOSS_REASONS;

/**
 * Returns the texts for a loss reason. An unknown reason, as in a recording of real Redis, gets those of
 * `unexplained`.
 */
export function lossTextsOf(reason: string): LossReasonText {
  return lookUp(LOSS_REASONS, reason) ?? LOSS_REASONS.unexplained;
}
