import { expect, test } from 'vitest';
import type { Push, Reply } from '../../../../../models/commands.ts';
import { parseRequest } from '../../../../../models/parseRequest.ts';
import { ConnectionLog } from '../../../../../src/addons/applications/testing/runtime/connectionLog.ts';
import { RedisLab } from '../../../../support/redisLab.ts';

test.each(['2', '3'])('in RESP%s, the confirmations of UNSUBSCRIBE answer no later command', (protocol) => {
  const lab = new RedisLab({ r1: [] });
  const session = lab.connect('r1');
  const log = new ConnectionLog({ host: 'app', to: 'r1:6379', node: 'r1', openedAt: 0 });
  for (const line of [`HELLO ${protocol}`, 'SUBSCRIBE a b', 'UNSUBSCRIBE', 'BLPOP jobs 0']) {
    log.sent(parseRequest(line.split(' ')), 0);
    session.send(line);
  }
  lab.run(0.1);
  for (const message of session.heard) log.received(message as Reply | Push);
  expect([log.isSubscribed, log.unanswered.map(({ name }) => name)]).toEqual([false, ['BLPOP']]);
});
