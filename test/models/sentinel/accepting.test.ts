/** As Sentinels of Redis 7.0.15 did, each on a machine of its own. */
import { expect, test } from 'vitest';
import { eventsNamed, simulateTimeline } from '../../support/simulateTimeline.ts';

test.each([
  [['protected-mode yes'], /^DENIED Redis is running in protected mode/, 2],
  [['protected-mode yes', 'bind 0.0.0.0'], /^DENIED/, 2],
  [['bind 127.0.0.1 -::1'], null, 2],
  [['protected-mode yes', 'requirepass pw'], /^NOAUTH/, 0],
  [[], /^PONG$/, 0],
])(
  '1 master, 3 Sentinels with %j: who comes from elsewhere gets %s, and each takes %i others for dead (S-CONF-4)',
  (sentinel, reply, silent) => {
    const asked = { at: '1s', 'redis-cli': ['r1', '-h', 's1', '-p', '26379', 'PING'] };
    const run = simulateTimeline({ timeline: [asked], sentinel, clients: [], durationS: 3 });
    if (reply === null) expect(run.actions[0]!.reply).toBeNull();
    else expect(run.actions[0]!.reply).toMatch(reply);
    for (const name of ['s1', 's2', 's3']) expect(eventsNamed(run, '+sdown', name)).toHaveLength(silent);
  },
);
