/** The data and the `load` of a scenario, as writes to real servers. */
import { randomBytes } from 'node:crypto';
import { createConnection, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { populatedKey } from '../../models/redis/keyspace.ts';
import { compressedBytes } from '../../models/redis/persistence/compression.ts';
import type { Scenario } from '../../src/domain/scenario/scenario.ts';
import { nowUs } from './clock.ts';
import type { ControlSocket } from './controlSocket.ts';
import { encodeRequest } from './resp.ts';
import type { ServerProcesses } from './serverProcesses.ts';
import type { TargetResolver } from './targetResolver.ts';

const STEP_MS = 50;
const STEPS_PER_DISCOVERY = 4;

/** A value that LZF shrinks as the scenario says: random text, which does not shrink, and then padding. */
export function sampleValue({ dataset, workload }: Scenario): string {
  const valueBytes = dataset.keys > 0 ? dataset.valueBytes : 100;
  const randomLength = compressedBytes(valueBytes, workload?.compressionRatio);
  return randomBytes(randomLength).toString('base64').slice(0, randomLength).padEnd(valueBytes);
}

function connect({ socketPath, password }: ControlSocket): Socket {
  const socket = createConnection(socketPath)
    .on('error', () => {})
    .resume();
  if (password !== '') socket.write(encodeRequest(['AUTH', password]));
  return socket;
}

/** Writes to the master that the Sentinels report. As in a simulation, what it does not take in time is not written later. */
export async function writeLoad(
  scenario: Scenario,
  servers: ServerProcesses,
  roles: TargetResolver,
  endUs: number,
  signal: AbortSignal,
): Promise<void> {
  const bytesPerSecond = scenario.workload?.loadBytesPerSecond ?? 0;
  const [value, startUs] = [sampleValue(scenario), nowUs()];
  const sockets = new Map<string, Socket>();
  let [master, offeredBytes, writes] = ['', 0, 0];
  try {
    for (let step = 0; bytesPerSecond > 0 && nowUs() < endUs; step++) {
      if (step % STEPS_PER_DISCOVERY === 0) master = (await roles.resolve(['@master']))[0]!;
      let batch = '';
      while (offeredBytes + batch.length < ((nowUs() - startUs) * bytesPerSecond) / 1e6)
        batch += encodeRequest(['SET', populatedKey(writes++ % Math.max(1, scenario.dataset.keys)), value]);
      offeredBytes += batch.length;
      if (!sockets.get(master)?.writable) sockets.set(master, connect(servers.controlOf(master)));
      const socket = sockets.get(master)!;
      if (servers.isResponsive(master) && socket.writableLength <= batch.length) socket.write(batch);
      await sleep(STEP_MS, undefined, { signal });
    }
  } finally {
    for (const socket of sockets.values()) socket.destroy();
  }
}
