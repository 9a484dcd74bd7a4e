/** No follow-up fault gives a warning by chance. */
import { expect, test } from 'vitest';
import { afterRunOf } from '../../../src/experiment/followUps/afterRun.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { shareOf } from '../../support/share.ts';

const TARGETS = [
  { target: 'example:basic', replica: 'redis-2', sentinel: 'sentinel-2' },
  { target: 'example:recommended', replica: 'redis-2', sentinel: 'sentinel-2' },
  { target: 'example:kubernetes', replica: 'redis-1', sentinel: 'redis-1-sentinel' },
];

const onAllServers = (command) => [`command @replicas ${command}`, `command @master ${command}`];

const actionsOn = ({ replica, sentinel }) => [
  ['command @master PING'],
  ['command @master BGSAVE'],
  ['command @master BGREWRITEAOF'],
  ['command @master CLIENT KILL TYPE normal'],
  ['command @master CLIENT KILL TYPE replica'],
  ['command @master CLIENT PAUSE 1000 WRITE'],
  ['command @master DEL unused'],
  onAllServers('CONFIG SET repl-backlog-size 64mb'),
  onAllServers('CONFIG SET loglevel verbose'),
  onAllServers('CONFIG SET appendfsync always'),
  onAllServers('CONFIG REWRITE'),
  [`command ${replica} CONFIG SET replica-priority 50`],
  ['command @sentinels SENTINEL SET mymaster parallel-syncs 2'],
  ['command @sentinels SENTINEL SET mymaster down-after-milliseconds 6000'],
  ['command @sentinels SENTINEL SET mymaster down-after-milliseconds 2000'],
  ['command @sentinels SENTINEL SET mymaster failover-timeout 30000'],
  [`command ${sentinel} SENTINEL RESET mymaster`],
  ['failover'],
  [`restart ${replica}`],
  ['rolling-restart'],
  ['crash @master for 30s', 'command @sentinels SENTINEL FLUSHCONFIG at 50s'],
];

const SEEDS = Array.from({ length: 20 }, (_, index) => index + 1);
const CASES = TARGETS.flatMap((names) =>
  actionsOn(names).flatMap((fault) => SEEDS.map((seed) => [names.target, fault, seed])),
);

test.each(shareOf(CASES, 131))('on %s, %j makes nothing worse with seed %i', (target, fault, seed) => {
  const { nextCrash, followUp } = afterRunOf(prepare(target, { fault }), seed);
  expect(nextCrash).toMatchObject({ survives: true, isSpoilt: false });
  expect(nextCrash.unsimulatedCommands).toBeUndefined();
  expect(followUp).toBeUndefined();
});
