import { backlogTooSmall } from '../../domain/causes/replicationCauses.ts';
import { formatExactMs } from '../../util/text/format.ts';
import { adviseValue } from '../advice.ts';
import { directivePosition, nameOf } from '../lintContext.ts';
import type { StaticRule } from '../rule.ts';

const DEFAULT_BACKLOG_BYTES = 1_048_576;
const RATE_BYTES_PER_SEC = 100_000;

export const backlogSmall: StaticRule = {
  id: 'backlog-small',
  severity: 'note',
  when: 'repl-backlog-size is below the 1 MB default.',
  costs: 'A short disconnection causes a full resync.',
  cause: backlogTooSmall,
  source: 'addReplyReplicationBacklog; R-BKLG-5',
  notSimulated: 'depends-on-load',
  find: ({ groups }) =>
    groups.flatMap(({ master }) => {
      const { replBacklogSizeBytes: bytes } = master.node.config;
      if (bytes >= DEFAULT_BACKLOG_BYTES) return [];
      const lastsMs = Math.round(bytes / RATE_BYTES_PER_SEC) * 1000;
      const message = `The replication backlog of ${nameOf(master)} covers ${formatExactMs(lastsMs)} of writes at 100 kB/s.`;
      const detail = `A replica that is disconnected for longer needs a full resync.`;
      const advice = adviseValue('repl-backlog-size', bytes, DEFAULT_BACKLOG_BYTES);
      return [{ at: directivePosition(master, 'repl-backlog-size'), message, detail, advice }];
    }),
};
