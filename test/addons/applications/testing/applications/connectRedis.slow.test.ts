import { IncomingMessage, ServerResponse } from 'node:http';
import { Socket } from 'node:net';
import { RedisStore } from 'connect-redis';
import session from 'express-session';
import { expect } from 'vitest';
import { nodeRedis } from '../clients.ts';
import { failOver, failoverTest } from './failover.ts';

const SESSION_MS = 60_000;

/** A browser that keeps its cookie. Each visit passes through the middleware, and returns its number. */
function browserOf(middleware) {
  let cookie = '';
  return () =>
    new Promise((resolve, reject) => {
      const request = Object.assign(new IncomingMessage(new Socket()), { url: '/', headers: { cookie } });
      const response = new ServerResponse(request);
      // The middleware calls this once it has saved the session.
      response.end = () => {
        cookie = response.getHeader('set-cookie')[0].split(';')[0];
        resolve(request.session.visits);
      };
      middleware(request, response, (error) => {
        if (error) return reject(error);
        request.session.visits = (request.session.visits ?? 0) + 1;
        response.writeHead(200).end();
      });
    });
}

for (const fault of ['kill', 'pause']) {
  failoverTest(`connect-redis keeps sessions and their expiry: ${fault}`, async (cluster) => {
    const store = new RedisStore({ client: await nodeRedis(cluster) });
    const cookie = { maxAge: SESSION_MS };
    const middleware = session({ store, cookie, secret: 'test', resave: false, saveUninitialized: false });
    const [ann, bob] = [browserOf(middleware), browserOf(middleware)];
    expect([await ann(), await ann(), await bob()]).toEqual([1, 2, 1]);

    await failOver(cluster, fault);
    expect(await ann()).toBe(3);
    expect(await store.length()).toBe(2);

    // Ann's last visit extended her session; Bob's has ended.
    await cluster.sleep(SESSION_MS + 2000 - cluster.nowMs);
    expect(await store.all()).toMatchObject([{ visits: 3 }]);
    expect([await ann(), await bob()]).toEqual([4, 1]);
  });
}
