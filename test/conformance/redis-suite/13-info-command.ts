/** Checks ported from Redis's 13-info-command.tcl. */
import { expect } from 'vitest';
import type { RunDocument } from '../../../src/domain/runResult/runDocument.ts';
import { replyOf, type SuiteUnit } from './suiteAssertions.ts';

interface Content {
  readonly has: readonly string[];
  readonly lacks: readonly string[];
}

const EVERYTHING: Content = {
  has: ['redis_version', 'maxclients', 'used_cpu_user', 'sentinel_tilt'],
  lacks: ['used_memory', 'rdb_last_bgsave', 'master_repl_offset', 'cluster_enabled'],
};

function expectInfo(run: RunDocument, atS: number, command: string, { has, lacks }: Content): void {
  const text = replyOf(run, atS, 's1', command);
  for (const part of has) expect(text, command).toContain(part);
  for (const part of lacks) expect(text, command).not.toContain(part);
}

export const infoCommand: SuiteUnit = {
  name: '13-info-command',
  checks: {
    'INFO with no section, all, default or everything returns only Sentinel sections (S-CMD-INFO)': (run) => {
      for (const command of ['INFO', 'INFO all', 'INFO default', 'INFO everything']) {
        expectInfo(run, 0, command, EVERYTHING);
      }
    },

    'INFO with one section returns only that section (S-CMD-INFO)': (run) => {
      expectInfo(run, 1, 'INFO cpu', { has: ['used_cpu_user'], lacks: ['sentinel_tilt', 'redis_version'] });
      expectInfo(run, 1, 'INFO sentinel', {
        has: ['sentinel_tilt'],
        lacks: ['used_cpu_user', 'redis_version'],
      });
    },

    'INFO with several sections omits those that a Sentinel lacks (S-CMD-INFO)': (run) => {
      expectInfo(run, 2, 'INFO server sentinel replication', {
        has: ['redis_version', 'sentinel_tilt'],
        lacks: ['used_memory', 'used_cpu_user', 'master_repl_offset'],
      });
      expectInfo(run, 2, 'INFO cpu all', EVERYTHING);
    },
  },
};
