/** Ten restarts and failovers with 1 to 2 GB. `RESTARTS_SCALE=0.005` shrinks the data, for work on the recorder. */
import type { Deployment } from '../../../src/domain/deployment/deployment.ts';
import { lostWritesOf } from '../../../src/domain/metrics/runMetrics.ts';
import type { RunDocument } from '../../../src/domain/runResult/runDocument.ts';
import type { RedisBinaries } from '../../record/redisBinaries.ts';
import { addressesOf, serverNameOf } from './generator.ts';
import { replicationMeasuresOf } from './load.ts';
import { type Measures, scenarioGenerator } from './measures.ts';

const PERSISTENCE = { rdb: ['save 3600 1'], aof: ['save ""', 'appendonly yes'], none: ['save ""'] };

type Experiment = readonly [
  persistence: keyof typeof PERSISTENCE,
  dataGb: number,
  fault: 'crash' | 'shutdown',
  targets: string,
  downSec: number,
  durationSec: number,
  options?: { readonly graceSec?: number; readonly replicas?: number },
];

/** r1 is the master. A grace period of 1 s ends during the final save. */
const EXPERIMENTS: readonly Experiment[] = [
  ['rdb', 1, 'crash', 'r1', 1, 40],
  ['aof', 1, 'crash', 'r1 r2', 1, 40],
  ['rdb', 1.5, 'shutdown', 'r1 r2', 2, 35, { graceSec: 1 }],
  ['none', 2, 'crash', 'r1', 1, 20],
  ['rdb', 1, 'shutdown', 'r2', 16, 35],
  ['aof', 1, 'shutdown', 'r2', 2, 40],
  ['none', 1, 'crash', 'r1', 10, 50, { replicas: 2 }],
  ['rdb', 1, 'shutdown', 'r1', 2, 40, { graceSec: 1 }],
  ['rdb', 1, 'shutdown', 'r1', 16, 55],
  ['rdb', 2, 'crash', 'r2', 2, 30],
];

export const RESTART_COUNT = EXPERIMENTS.length;

async function draw(seed: number, programs: RedisBinaries): Promise<object> {
  const [persistence, dataGb, fault, targets, downSec, durationSec, { graceSec = 15, replicas = 1 } = {}] =
    EXPERIMENTS.at((seed - 1) % RESTART_COUNT)!;
  const servers = ['r1', 'r2', 'r3'].slice(0, 1 + replicas);
  const addresses = addressesOf([...servers, 's1', 's2', 's3']);
  const master = [...PERSISTENCE[persistence], 'rdbcompression no', 'repl-diskless-sync-delay 1'];
  const replica = [...master, `replicaof ${addresses.r1} 6379`];
  const sentinel = [
    `sentinel monitor main ${addresses.r1} 6379 2`,
    'sentinel down-after-milliseconds main 5000',
  ];
  return {
    topology: {
      server: serverNameOf(programs),
      redis: Object.fromEntries(servers.map((name) => [name, name === 'r1' ? master : replica])),
      sentinels: { s1: sentinel, s2: sentinel, s3: sentinel },
      containers: [{ nodes: servers, stopGrace: `${graceSec}s` }],
      wiring: { addresses },
    },
    data: Math.round(dataGb * 2 ** 30 * Number(process.env.RESTARTS_SCALE ?? 1)),
    // Large, uncompressed values keep the recording short.
    valueSize: 16_000,
    // Half of what one server reached with 300 MB on the recording host, because two clusters share it.
    savingSpeed: '140m/s',
    loadingSpeed: '170m/s',
    clients: [{ name: 'app', write: '100ms' }],
    settle: '4s..5s',
    duration: `${durationSec}s`,
    timeline: [{ at: '1s', [fault]: targets.split(' '), for: `${downSec}s` }],
  };
}

function measuresOf(run: RunDocument, deployment: Deployment): Measures {
  const { dataBytes, valueBytes } = deployment.conditions!;
  const keys = Math.round(dataBytes! / valueBytes!);
  return {
    ...replicationMeasuresOf(run, deployment),
    serversWithData: run.final.filter((view) => 'keys' in view && view.keys >= keys).length,
    lostWrites: lostWritesOf(run.clients),
  };
}

export const restarts = scenarioGenerator(draw, measuresOf, { lostWrites: () => 3 });
