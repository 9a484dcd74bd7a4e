/** Checks ported from Redis's 06-ckquorum.tcl. */
import { expect } from 'vitest';
import { expectAllReply, replyOf, type SuiteUnit } from './suiteAssertions.ts';

const CKQUORUM = 'SENTINEL CKQUORUM mymaster';
const OK_REPLY = 'OK 5 usable Sentinels. Quorum and failover authorization can be reached';

export const ckquorum: SuiteUnit = {
  name: '06-ckquorum',
  checks: {
    'each of five Sentinels counts five usable Sentinels (S-CMD-CKQ-1)': (run) =>
      expectAllReply(run, -1, CKQUORUM, OK_REPLY),

    'a quorum of six cannot be reached (S-CMD-CKQ-1)': (run) =>
      expect(replyOf(run, 1, 's1', CKQUORUM)).toBe(
        'NOQUORUM 5 usable Sentinels. Not enough available Sentinels to reach the specified quorum for this master',
      ),

    'with three of five Sentinels down there is no majority, even with a quorum of one (S-CMD-CKQ-1)': (
      run,
    ) =>
      expect(replyOf(run, 20, 's1', CKQUORUM)).toBe(
        'NOQUORUM 2 usable Sentinels. Not enough available Sentinels to reach the majority and authorize a failover',
      ),

    'CKQUORUM succeeds again once the Sentinels are back': (run) =>
      expectAllReply(run, 36, CKQUORUM, OK_REPLY),
  },
};
