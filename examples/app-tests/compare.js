/** Runs the basket and stock examples in the simulator, and then against real processes on loopback. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { withCluster } from 'sentinelsim/testing';
import { basketService, FAIL_FAST } from './src/basket.js';
import { fixedSell, sell } from './src/stock.js';
import { sellTheLastOne, shop } from './test/customers.js';
import { CLUSTER } from './test/faults.js';

const host = '127.0.0.1';
const folder = mkdtempSync(join(tmpdir(), 'compare-'));
const children = [];
process.on('exit', () => {
  for (const child of children) child.kill('SIGKILL');
  rmSync(folder, { recursive: true, maxRetries: 3 });
});

async function start(lines, ...flags) {
  const probe = createServer().listen(0, host);
  await once(probe, 'listening');
  const { port } = probe.address();
  await once(probe.close(), 'close');
  const dir = mkdtempSync(join(folder, 'node-'));
  const file = join(dir, 'redis.conf');
  writeFileSync(file, [`bind ${host}`, `port ${port}`, `dir "${dir}"`, ...lines].join('\n'));
  const child = spawn('redis-server', [file, ...flags], { stdio: 'ignore' });
  children.push(child);
  return { child, port };
}

/** The settings of `CLUSTER`. */
async function realCluster() {
  const master = await start([]);
  for (const _ of [1, 2]) await start([`replicaof ${host} ${master.port}`]);
  await sleep(8000);
  const lines = [
    `sentinel monitor mymaster ${host} ${master.port} 2`,
    'sentinel down-after-milliseconds mymaster 5000',
    'sentinel failover-timeout mymaster 10000',
  ];
  const sentinels = [];
  for (const _ of [1, 2, 3]) sentinels.push({ host, port: (await start(lines, '--sentinel')).port });
  await sleep(6000);
  return { master: master.child, config: { sentinels, masterName: 'mymaster' } };
}

const basket = (config, fault) => shop(basketService(config, FAIL_FAST), fault);
const CASES = [
  ['basket', 'crash', basket],
  ['basket', 'pause', basket],
  ['stock', 'crash', (config, fault) => sellTheLastOne(config, sell, fault)],
  ['fixed stock', 'crash', (config, fault) => sellTheLastOne(config, fixedSell, fault)],
];
const print = (...words) => process.stdout.write(`${words.join(' ')}\n`);

for (const [name, fault, run] of CASES) {
  for (const seed of [1, 2, 3, 4, 5]) {
    const body = (cluster) => run(cluster, () => cluster.inject({ [fault]: '@master' }));
    print(name, fault, `seed ${seed}`, JSON.stringify(await withCluster(CLUSTER, { seed }, body)));
  }
}
await Promise.all(
  CASES.map(async ([name, fault, run], index) => {
    await sleep(500 * index);
    const { master, config } = await realCluster();
    const result = await run(config, () => master.kill(fault === 'crash' ? 'SIGKILL' : 'SIGSTOP'));
    print(name, fault, 'real', JSON.stringify(result));
  }),
);
process.exit();
