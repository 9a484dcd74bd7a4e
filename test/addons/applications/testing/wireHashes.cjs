/** Prints a hash of all bytes that clients send and receive, and of their times. Arguments: `library:seed`. */
const { createHash } = require('node:crypto');
const { Socket } = require('node:net');
const { AsyncLocalStorage } = require('node:async_hooks');
const { withCluster } = require('../../../../dist/testing.cjs');

const hashOfRun = new AsyncLocalStorage();
for (const method of ['write', 'push']) {
  const original = Socket.prototype[method];
  Socket.prototype[method] = function (bytes, ...rest) {
    if (bytes) hashOfRun.getStore()?.update(`${method} ${performance.now()} ${this.localPort}`).update(bytes);
    return original.call(this, bytes, ...rest);
  };
}

const ignore = () => {};
const ioredis = (Redis) => (cluster) =>
  new Redis({ sentinels: cluster.sentinels, name: cluster.masterName, failoverDetector: true }).on(
    'error',
    ignore,
  );
const CONNECT = {
  ioredis: ioredis(require('ioredis')),
  ioredis5: ioredis(require('ioredis5')),
  redis: (
    ({ createSentinel }) =>
    (cluster) =>
      createSentinel({ sentinelRootNodes: cluster.sentinels, name: cluster.masterName })
        .on('error', ignore)
        .connect()
  )(require('redis')),
};

async function hashOf(run) {
  const [library, seed] = run.split(':');
  const hash = createHash('sha256');
  await withCluster({ seed: Number(seed), timeline: [{ at: '1s', kill: '@master' }] }, (cluster) =>
    hashOfRun.run(hash, async () => {
      const client = await CONNECT[library](cluster);
      while (cluster.nowMs < 12_000) {
        await client.set(crypto.randomUUID(), `${Math.random()} ${Date.now()}`).catch(ignore);
        await cluster.sleep(200);
      }
    }),
  );
  return [run, hash.digest('hex')];
}

async function main([mode, ...runs]) {
  const hashes = [];
  if (mode === 'side-by-side') hashes.push(...(await Promise.all(runs.map(hashOf))));
  else for (const run of runs) hashes.push(await hashOf(run));
  process.stdout.write(JSON.stringify(Object.fromEntries(hashes)));
}

main(process.argv.slice(2));
