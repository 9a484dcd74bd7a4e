import { formatExactMs } from '../../../util/text/format.ts';
import { directivePosition, nameOf } from '../lintContext.ts';
import type { StaticRule } from '../rule.ts';

const DEFAULT_BACKLOG_BYTES = 1_048_576;
const RATE_BYTES_PER_SEC = 100_000;

export const backlogSmall: StaticRule = {
  id: 'backlog-small',
  severity: 'note',
  when: 'repl-backlog-size is less than the default of 1 MB.',
  costs: 'A replica that is away for longer than it lasts copies all data anew.',
  fix: 'Write rate times the longest outage that you expect.',
  source: 'addReplyReplicationBacklog; R-BKLG-5',
  unplayed: 'hangs-on-writes',
  find: ({ groups }) =>
    groups.flatMap(({ master }) => {
      const { replBacklogSizeBytes: bytes } = master.node.config;
      if (bytes >= DEFAULT_BACKLOG_BYTES) return [];
      const lastsMs = Math.round(bytes / RATE_BYTES_PER_SEC) * 1000;
      const message = `The backlog of ${nameOf(master)} lasts ${formatExactMs(lastsMs)} at 100 kB of writes a second: a replica that is away for longer copies all data anew.`;
      return [{ at: directivePosition(master, 'repl-backlog-size'), message }];
    }),
};
