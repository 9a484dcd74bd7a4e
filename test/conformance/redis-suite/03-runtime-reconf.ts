/** Checks ported from Redis's 03-runtime-reconf.tcl. */
import { expect } from 'vitest';
import type { RespJson, RunDocument } from '../../../src/domain/runResult/runDocument.ts';
import { field, masterField, masterFields, repliesTo, replyOf, type SuiteUnit } from './suiteAssertions.ts';

const SET = 'SENTINEL SET mymaster';

function isConnected(flags: string | undefined): boolean {
  expect(flags).toBeDefined();
  return !flags!.includes('disconnected');
}

/** Asserts that every Sentinel is connected to the master and its four replicas. */
function expectAllConnected(run: RunDocument, atS: number): void {
  for (const { node, reply } of repliesTo(run, atS, 'SENTINEL MASTER mymaster')) {
    expect([node, isConnected(field(reply, 'flags'))]).toEqual([node, true]);
  }
  for (const { node, reply } of repliesTo(run, atS, 'SENTINEL REPLICAS mymaster')) {
    const flags = (reply as RespJson[]).map((replica) => field(replica, 'flags'));
    expect([node, flags.map(isConnected)]).toEqual([node, [true, true, true, true]]);
  }
}

export const runtimeReconf: SuiteUnit = {
  name: '03-runtime-reconf',
  checks: {
    'every Sentinel is connected to all servers': (run) => expectAllConnected(run, -1),

    'a Sentinel that starts without the new password stays disconnected': (run) => {
      expect(replyOf(run, 2, 's2', `${SET} auth-pass secret`)).toBe('OK');
      expect(isConnected(masterField(run, 6, 's1', 'flags'))).toBe(false);
    },

    'setting auth-pass connects that Sentinel, and all others are connected too (S-LINK-11)': (run) => {
      expect(replyOf(run, 7, 's1', `${SET} auth-pass secret`)).toBe('OK');
      expectAllConnected(run, 10);
    },

    'after the password is removed, all Sentinels stay connected and know each other': (run) => {
      expectAllConnected(run, 15);
      expect(masterFields(run, 15, 'num-other-sentinels')).toEqual(Array(5).fill('4'));
    },

    'an unknown auth-user disconnects a Sentinel, and a known one does not (S-LINK-12)': (run) => {
      expect(replyOf(run, 17, 's2', `${SET} auth-user default`)).toBe('OK');
      expect(replyOf(run, 17, 's3', `${SET} auth-user nobody`)).toBe('OK');
      expect(isConnected(masterField(run, 20, 's2', 'flags'))).toBe(true);
      expect(isConnected(masterField(run, 20, 's3', 'flags'))).toBe(false);
    },

    'a known auth-user restores the connection (S-LINK-11)': (run) => expectAllConnected(run, 25),

    'quorum and down-after-milliseconds change immediately (S-CMD-SET-1)': (run) => {
      expect(masterField(run, 31, 's1', 'quorum')).toBe('4');
      expect(masterField(run, 31, 's1', 'down-after-milliseconds')).toBe('3000');
    },

    'a bad value is rejected and changes nothing (S-CMD-SET-1)': (run) => {
      for (const [value, shown] of [
        ['-20', '-20'],
        ['abc', '…'],
      ]) {
        const refused = replyOf(run, 35, 's1', `${SET} down-after-milliseconds ${value}`);
        expect(refused).toBe(`ERR Invalid argument '${shown}' for SENTINEL SET 'down-after-milliseconds'`);
      }
      expect(masterField(run, 36, 's1', 'down-after-milliseconds')).toBe('2000');
    },

    'too few arguments and an unknown option are rejected (S-CMD-2, S-CMD-SET-1)': (run) => {
      const short = replyOf(run, 40, 's1', `${SET} fakeoption`);
      expect(short).toBe("ERR wrong number of arguments for 'sentinel|set' command");
      const unknown = replyOf(run, 40, 's1', `${SET} fakeoption fakevalue`);
      expect(unknown).toBe("ERR Unknown option or number of arguments for SENTINEL SET '…'");
    },

    'SENTINEL SET fails while the configuration file cannot be saved, and succeeds afterwards (S-PERSIST-2)':
      (run) => {
        expect(replyOf(run, 43, 's1', `${SET} quorum 4`)).toMatch(/^ERR Failed to save config file/);
        expect(replyOf(run, 46, 's1', `${SET} quorum 3`)).toBe('OK');
      },
  },
};
