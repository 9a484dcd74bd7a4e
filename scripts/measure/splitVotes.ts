/**
 * Predicts how often a vote splits, and then counts it among real Sentinels on the loopback device:
 * `npx tsx scripts/measure/splitVotes.ts SENTINELS DELAY_MS CLUSTERS ELECTIONS_EACH [FIRST_PORT]`. With 0 clusters it only predicts.
 */

import { type ChildProcess, spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { connect, createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { prepare } from '../../src/load/prepare.ts';
import { crash } from '../../src/simulation/faults/catalogue.ts';
import type { ElectionCounts } from '../../src/simulation/faults/elections.ts';
import { sampleElections } from '../../src/simulation/faults/elections.ts';
import { masterGroupsOf } from '../../src/simulation/run/masterGroups.ts';
import { rateOf } from '../../src/verdict/search/splitVote.ts';

const [sentinels = 2, delayMs = 10, clusters = 20, electionsEach = 12, firstPort = 21_000] = process.argv
  .slice(2)
  .map(Number);
const HOST = '127.0.0.1';
const DOWN_AFTER_MS = 5000;
/** With a failover-timeout of 2 s, the first election is decided by then, and the second has not begun. */
const DOWN_MS = DOWN_AFTER_MS + 2500;
/** The reports that the master is down must expire before the next crash. */
const UP_MS = 6000;
const PREDICTED_START_UPS = 200;

const folder = mkdtempSync(join(tmpdir(), 'split-votes-'));
const children: ChildProcess[] = [];
const delays = { count: 0, totalMs: 0 };
const names = Array.from({ length: sentinels }, (_, index) => `s${index}`);

/** Without replicas, the leader promotes nothing, and the same master can crash again. */
const monitorLines = (host: string, port: number): string[] => [
  'sentinel resolve-hostnames yes',
  `sentinel monitor m ${host} ${port} 2`,
  `sentinel down-after-milliseconds m ${DOWN_AFTER_MS}`,
  'sentinel failover-timeout m 2000',
];

function predict(): ElectionCounts[] {
  const file = join(folder, 'scenario.yaml');
  const topology = {
    redis: { r: [] },
    sentinels: Object.fromEntries(names.map((name) => [name, monitorLines('r', 6379)])),
  };
  const overrides = names.map((name) => ({
    between: [name, names.filter((other) => other !== name)],
    latency: `${delayMs}ms`,
  }));
  writeFileSync(file, JSON.stringify({ topology, network: { overrides } }));
  const { scenario } = prepare(file);
  const samples = sampleElections(
    scenario,
    masterGroupsOf(scenario.deployment)[0]!,
    [{ fault: crash(['r']), voters: names }],
    1,
  );
  return Array.from({ length: PREDICTED_START_UPS }, () => samples.next().value);
}

function forward(from: Socket, to: Socket): void {
  from.on('data', (data) => {
    const startMs = performance.now();
    setTimeout(() => {
      to.write(data);
      delays.count++;
      delays.totalMs += performance.now() - startMs;
    }, delayMs);
  });
  for (const event of ['error', 'close']) from.on(event, () => to.destroy());
}

function startServer(port: number, lines: readonly string[], ...flags: string[]): ChildProcess {
  const file = join(folder, `${port}.conf`);
  writeFileSync(file, [`bind ${HOST}`, `port ${port}`, ...lines, ''].join('\n'));
  const child = spawn('redis-server', [file, ...flags], {
    cwd: folder,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  child.on('exit', () => {
    if (!child.killed) throw new Error(`the server on port ${port} has exited`);
  });
  children.push(child);
  return child;
}

/** Each Sentinel announces the port of a proxy that delays both directions, which needs no kernel module. */
async function record(slot: number): Promise<ElectionCounts> {
  await sleep((slot * (DOWN_MS + UP_MS)) / clusters);
  const masterPort = firstPort + slot * (1 + 2 * sentinels);
  let log = '';
  for (const index of names.keys()) {
    const port = masterPort + 1 + 2 * index;
    createServer({ noDelay: true }, (peer) => {
      const sentinel = connect({ host: HOST, port, noDelay: true });
      forward(peer, sentinel);
      forward(sentinel, peer);
    }).listen(port + 1, HOST);
    const lines = [...monitorLines(HOST, masterPort), `sentinel announce-port ${port + 1}`];
    startServer(port, lines, '--sentinel').stdout!.on('data', (data) => {
      log += data;
    });
  }
  const counts = { elections: 0, splitVotes: 0 };
  for (let done = 0; done < electionsEach; done++) {
    const master = startServer(masterPort, ['save ""']);
    await sleep(UP_MS + 1000 * Math.random());
    log = '';
    master.kill('SIGKILL');
    await sleep(DOWN_MS);
    const isWon = log.includes('+elected-leader');
    const isSplit = !isWon && log.split('+try-failover').length > 2;
    counts.elections += Number(isWon || isSplit);
    counts.splitVotes += Number(isSplit);
  }
  return counts;
}

function print(title: string, counts: readonly ElectionCounts[]): void {
  const { elections, splitVotes, interval } = rateOf(counts);
  const [share, low, high] = [splitVotes / elections, ...interval].map((each) => (100 * each).toFixed(1));
  process.stdout.write(`${title}: ${splitVotes} of ${elections}, ${share} % (${low} to ${high} %)\n`);
}

process.on('exit', () => {
  for (const child of children) child.kill('SIGKILL');
  rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
});
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(130));
print(`predicted, ${sentinels} Sentinels ${delayMs} ms apart`, predict());
if (clusters > 0) {
  const counts = await Promise.all(Array.from({ length: clusters }, (_, slot) => record(slot)));
  print(`real, with a mean delay of ${(delays.totalMs / delays.count).toFixed(1)} ms`, counts);
}
process.exit(0);
