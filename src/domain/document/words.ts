/** What people call the ends of attempts and the reasons of losses: the one table of each. */
import { lookUp } from '../../../models/lookUp.ts';

/** How an attempt to fail over ended; `ended` follows "the attempt of s1: ", `brief` stands in a count of runs. */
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

interface LossWords {
  /** Of the lost writes ("they"). */
  readonly because: string;
  readonly rule: string | null;
  /** What would keep such writes; empty when nothing is known to. */
  readonly cure: string;
}

/** Why acknowledged writes are not on the master at the end. */
const LOSSES = {
  'isolated-master': {
    because: 'their master was cut off from the server whose data is left',
    rule: 'R-LOSS-3',
    cure: 'min-replicas-to-write on every data node bounds this loss to about min-replicas-max-lag',
  },
  'old-master-still-writable': {
    because: 'another node had been promoted already',
    rule: 'R-LOSS-15',
    cure: 'clients that leave a master as soon as it is replaced; before a planned failover, stop the writers or CLIENT PAUSE them',
  },
  'not-replicated': {
    because: 'they had not reached the replica that was promoted',
    rule: 'R-LOSS-1',
    cure: 'WAIT after a write that must not be lost; min-replicas-to-write does not wait for it (R-MINREP-5)',
  },
  'restarted-with-older-data': {
    because: 'their master came back with older data',
    rule: 'R-LOSS-6',
    cure: 'data on disk: appendonly yes survives a kill, with appendfsync always a power loss too; or no automatic restart',
  },
  demoted: {
    because: 'their master was made a replica of another, which never had them',
    rule: 'R-LOSS-21',
    cure: 'min-replicas-to-write on every data node: one of two masters that nobody follows takes no writes',
  },
  'handed-to-nobody': {
    because: 'they were handed to a worker that could not be reached any more',
    rule: 'R-BLOCK-2',
    cure: 'BLMOVE into a list of the worker’s own, or a stream with XREADGROUP: what is not confirmed can be taken again',
  },
  evicted: {
    because: 'the master evicted them to stay below its maxmemory',
    rule: 'R-LOSS-18',
    cure: 'maxmemory-policy noeviction where data must stay, and more memory',
  },
  unexplained: { because: 'nothing in the run tells where they went', rule: null, cure: '' },
} as const satisfies Record<string, LossWords>;

export type LossReason = keyof typeof LOSSES;

/** Recorders may have reasons of their own, which nothing here explains. */
export function lossWords(reason: string): LossWords {
  return lookUp(LOSSES, reason) ?? LOSSES.unexplained;
}
