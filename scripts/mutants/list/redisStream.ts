/** Mutants of the backlog, output buffers and back-pressure. Only a run with a load shows them. */
import { type Mutant, mutantsOf } from '../mutant.ts';

export const redisStreamMutants: readonly Mutant[] = [
  ...mutantsOf('redis/replication/backlog.ts', [
    {
      id: 'stream-backlog-never-trimmed',
      find: 'if (backlog.histlen <= sizeBytes + BLOCK_BYTES) return;',
      replace: 'return;',
      rule: 'R-BKLG-3',
      wrong: 'the backlog grows without a limit',
    },
    {
      id: 'stream-backlog-trimmed-to-half',
      find: 'backlog.histlen - sizeBytes;',
      replace: 'backlog.histlen - sizeBytes / 2;',
      rule: 'R-BKLG-3',
      wrong: 'the backlog keeps half of its size',
    },
  ]),
  ...mutantsOf('redis/replication/psync.ts', [
    {
      id: 'stream-gap-beyond-the-backlog-continued',
      find: ' || offset < backlog.firstOffset',
      replace: '',
      rule: 'R-PSYNC-1',
      wrong: 'a replica continues although the backlog lacks what it missed',
    },
  ]),
  ...mutantsOf('redis/outputLimit.ts', [
    {
      id: 'stream-hard-output-limit-doubled',
      find: 'bytes >= limit.hardBytes',
      replace: 'bytes >= 2 * limit.hardBytes',
      rule: 'R-OBUF-1',
      wrong: 'a buffer may reach twice its hard limit',
    },
    {
      id: 'stream-soft-output-limit-restarts',
      find: 'if (output.overSoftSec === 0) ',
      replace: '',
      rule: 'R-OBUF-1',
      wrong: 'every write restarts the time above the soft limit',
    },
  ]),
  ...mutantsOf('redis/replication/streamFlow.ts', [
    {
      id: 'stream-no-back-pressure',
      find: 'isBlocked ? SOCKET_BUFFER_BYTES - flow.socketBytes :',
      replace: 'isBlocked ? SOCKET_BUFFER_BYTES :',
      rule: 'R-FLOW-1',
      wrong: 'a paused replica is sent everything',
    },
  ]),
];
