/** Runs beside an engine: reads a `RunPlan` from standard input, injects its fault, and prints a `DockerRecording`. */
import { createSocket } from 'node:dgram';
import { readFileSync, writeFileSync } from 'node:fs';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { cpuWaitMs } from '../sandbox/cpuPressure.ts';
import { DOCKER_FAULTS, type DockerRecording, EARLIER_FAILOVER, type RunPlan, variablesOf } from './plan.ts';
import { observe, run, writeProject } from './project.ts';

const NXDOMAIN = 3;
/** Starting a whole project is costly, so the engines take turns. */
const IN_TURN = ['flock', '/run/turn'];

if (!process.env.DOCKER_HOST?.startsWith('unix:///run/engine-')) throw new Error('use recordCompose.ts');
const plan = (await json(process.stdin)) as RunPlan;
const { fault, dns } = plan;

/** The engine forwards the names that it does not know to this address (`node.sh`). */
function serveUpstreamDns(): void {
  const socket = createSocket('udp4').bind(53, '10.53.0.1').unref();
  if (dns === 'silent') return;
  socket.on('message', (query, from) => {
    query[2]! |= 0x80;
    query[3] = 0x80 | NXDOMAIN;
    socket.send(query, from.port, from.address, () => {});
  });
}

const readLogs = (): Promise<string> => run('docker', 'compose', 'logs', '-t', '--no-color');

async function settle(): ReturnType<typeof observe> {
  await sleep(14_000 + Math.random() * 5000);
  for (let attempt = 0; attempt < 15; attempt++, await sleep(3000)) {
    const seen = await observe(plan);
    if (seen.isHealthy && seen.isDiscovered && seen.keys!.size > 0) return seen;
  }
  throw new Error(`${plan.folder} did not settle`);
}

async function record(network: string): Promise<DockerRecording> {
  const { commands, durationS } = DOCKER_FAULTS[fault];
  await run(...IN_TURN, 'docker', 'compose', 'up', '-d');
  Object.assign(process.env, variablesOf(plan, (await settle()).containerOf, network));
  if ('operation' in DOCKER_FAULTS[fault]) {
    const { downS, healedS } = EARLIER_FAILOVER;
    await run(
      'bash',
      '-c',
      `docker kill $MASTER; sleep ${downS}; docker start $MASTER; sleep ${healedS - downS}`,
    );
  }
  // `down` removes the logs of the earlier failover.
  const earlierLog = fault === 'failover-down-up' ? await readLogs() : '';
  const [settledMs, waitedMs] = [Date.now(), cpuWaitMs()];
  const lock = commands.startsWith('docker compose') ? IN_TURN : [];
  const zeroMs = Number.parseInt(await run(...lock, 'bash', '-c', `date +%s%3N; ${commands}`), 10);
  await sleep(Math.max(0, zeroMs + durationS * 1000 - Date.now()));

  const endMs = Date.now();
  const cpuPressure = Number(((cpuWaitMs() - waitedMs) / (endMs - settledMs)).toFixed(2));
  const acks = [...readFileSync('writes', 'utf8').matchAll(/^(\d+) (\d+) OK$/gm)];
  const timesMs = [...acks.map(([, time]) => Number(time)), endMs];
  const gapsMs = timesMs.slice(1).map((toMs, index) => (toMs > zeroMs ? toMs - timesMs[index]! : 0));
  const { keys, isHealthy } = await observe(plan);
  const log = earlierLog + (await readLogs());
  writeFileSync('containers.log', log);
  return {
    fault,
    dns,
    cpuPressure,
    downtimeS: Math.round(Math.max(...gapsMs) / 100) / 10,
    failovers: log.split('+promoted-slave').length - 1,
    lost: keys && acks.filter(([, , key]) => !keys.has(key!)).length,
    writesAtEnd: gapsMs.at(-1)! < 2000,
    healthyAtEnd: isHealthy,
  };
}

process.chdir(plan.folder);
serveUpstreamDns();
const recording = await record(await writeProject(plan)).finally(() =>
  run('docker', 'compose', 'down', '--volumes', '--timeout', '0'),
);
process.stdout.write(JSON.stringify(recording));
