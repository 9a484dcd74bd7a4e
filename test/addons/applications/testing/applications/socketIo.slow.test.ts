import { once } from 'node:events';
import { createServer } from 'node:http';
import { createAdapter } from '@socket.io/redis-adapter';
import { Server } from 'socket.io';
import { io } from 'socket.io-client';
import { expect } from 'vitest';
import { ioredis } from '../clients.ts';
import { FOLLOW_FAILOVER, failOver, failoverTest } from './failover.ts';

/** A server with one browser in the room `news`. */
async function startServer(cluster) {
  const http = createServer();
  const publisher = ioredis(cluster, FOLLOW_FAILOVER);
  const subscriber = publisher.duplicate().on('error', () => {});
  const server = new Server(http, { adapter: createAdapter(publisher, subscriber) });
  server.on('connection', (socket) => socket.join('news'));

  await once(http.listen(0), 'listening');
  const browser = io(`http://localhost:${http.address().port}`, { forceNew: true });
  const received = [];
  browser.on('news', (news) => received.push(news));
  browser.on('poll', (answer) => answer(browser.id));
  await once(browser, 'connect');
  return { server, received, id: browser.id };
}

for (const fault of ['kill', 'pause']) {
  failoverTest(
    `the socket.io adapter reaches the other server's browser again: ${fault}`,
    async (cluster) => {
      const a = await cluster.app('a', () => startServer(cluster));
      const b = await cluster.app('b', () => startServer(cluster));
      const expectBothBrowsers = async (news) => {
        await cluster.sleep('5s');
        a.server.to('news').emit('news', news);
        a.server.to('sport').emit('news', 'for another room');
        const ids = [a.id, b.id].sort();
        expect((await b.server.fetchSockets()).map(({ id }) => id).sort()).toEqual(ids);
        expect((await a.server.timeout(1000).emitWithAck('poll')).sort()).toEqual(ids);
      };
      const binary = Buffer.from([0, 13, 10, 200, 255]);

      await expectBothBrowsers('größer');
      await failOver(cluster, fault);
      await expectBothBrowsers(binary);
      expect([a.received, b.received]).toEqual(Array(2).fill(['größer', binary]));
    },
  );
}
