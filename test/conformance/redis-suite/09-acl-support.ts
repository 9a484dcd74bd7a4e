/** Checks ported from Redis's 09-acl-support.tcl. */
import { expect } from 'vitest';
import { expectAllReply, replyOf, type SuiteUnit } from './suiteAssertions.ts';

const CKQUORUM = 'SENTINEL CKQUORUM mymaster';
const SET = 'SENTINEL CONFIG SET';

export const aclSupport: SuiteUnit = {
  name: '09-acl-support',
  checks: {
    'a Sentinel with wrong credentials loses the quorum (S-LINK-12)': (run) => {
      expect(replyOf(run, -1, 's2', CKQUORUM)).toMatch(/^OK 5 usable/);
      expect(replyOf(run, 10, 's2', CKQUORUM)).toMatch(/^NOQUORUM 1 usable/);
    },

    'sentinel-user and sentinel-pass are accepted at run time (S-CMD-CONFIG-2)': (run) => {
      expectAllReply(run, 11, `${SET} sentinel-user default`, 'OK');
      expectAllReply(run, 11, `${SET} sentinel-pass secret`, 'OK');
    },

    'the right credentials restore the quorum (S-LINK-11)': (run) =>
      expect(replyOf(run, 21, 's2', CKQUORUM)).toMatch(/^OK 5 usable/),

    'sentinel-user and sentinel-pass can be unset (S-CMD-CONFIG-3)': (run) => {
      expectAllReply(run, 22, `${SET} sentinel-user `, 'OK');
      expectAllReply(run, 22, `${SET} sentinel-pass `, 'OK');
    },
  },
};
