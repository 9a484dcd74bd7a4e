/** Records what the clusters of several versions write: files, logs and replies (docs/contributing/recording.md). */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { gzipSync } from 'node:zlib';
import { LoopbackCluster, MASTER_NAME } from './loopbackCluster.ts';
import { versionOf } from './redisBinaries.ts';

interface Stage {
  readonly name: 'started' | 'failed-over' | 'killed' | 'restarted';
  /** When the recorder acted, in milliseconds since 1970. The logs are in UTC. */
  readonly atMs: number;
  /** The master once the cluster had settled. */
  readonly master: string;
  /** By file name. Each stage has the logs from the start. */
  readonly files: Record<string, string>;
}

async function recordStages(cluster: LoopbackCluster): Promise<Stage[]> {
  const stages: Stage[] = [];
  async function stage(name: Stage['name'], act: () => Promise<unknown>, replaced?: string): Promise<string> {
    const atMs = Date.now();
    await act();
    const master = await cluster.settle(replaced);
    await cluster.ask(master, 'SET', name, 'written');
    stages.push({ name, atMs, master, files: await cluster.collect() });
    return master;
  }
  const first = await stage('started', () => cluster.startAll());
  const failOver = () => cluster.ask('sentinel-1', 'SENTINEL', 'FAILOVER', MASTER_NAME);
  const second = await stage('failed-over', failOver, first);
  await stage('killed', () => cluster.kill(second), second);
  await stage('restarted', () => cluster.start(second));
  return stages;
}

async function record(server: string, subnet: number, out: string): Promise<void> {
  const version = versionOf(server);
  const cluster = new LoopbackCluster(server, subnet);
  try {
    const stages = await recordStages(cluster);
    const file = join(out, `${version.replace(' ', '-')}.json.gz`);
    writeFileSync(file, gzipSync(JSON.stringify({ version, stages }), { level: 9 }));
  } catch (error) {
    process.stderr.write(`${version}: ${(error as Error).message}\n`);
    process.exitCode = 1;
  } finally {
    await cluster.remove();
  }
}

const { values, positionals } = parseArgs({ options: { out: { type: 'string' } }, allowPositionals: true });
const { out } = values;
if (out === undefined || positionals.length === 0) {
  process.stderr.write(`Usage: tsx scripts/record/recordVersions.ts --out FOLDER SERVER...
SERVER is the path of a redis-server or valkey-server, with its command-line client next to it.\n`);
  process.exit(2);
}
// A program that cannot start ends the command before any cluster runs.
for (const server of positionals) versionOf(server);
mkdirSync(out, { recursive: true });
await Promise.all(positionals.map((server, index) => record(server, index + 1, out)));
