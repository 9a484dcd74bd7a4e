/** Runs on the node: reads a `RunPlan` from standard input, injects its fault of the master, and prints a `RawRun`. */
import { execFile } from 'node:child_process';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { cpuWaitMs } from '../sandbox/cpuPressure.ts';
import { callApi, pathOf } from './api.ts';
import { install, startWriter } from './install.ts';
import { Observer } from './observer.ts';
import {
  CALM_S,
  CORDON_S,
  DURATIONS_S,
  HEALED_S,
  PAUSE_S,
  type PodFault,
  type RawRun,
  type RunPlan,
} from './plan.ts';

const MAX_START_S = 240;

const plan = (await json(process.stdin)) as RunPlan;
const { namespace, fault, dnsCacheS } = plan;
const observer = new Observer(plan);
const kubectl = (...args: string[]) => promisify(execFile)('kubectl', args);
const podPath = (pod: string) => `${pathOf('Pod', namespace)}/${pod}`;
const workloadOf = (pod: string) => pod.replace(/-\d+$/, '');

const FAULTS: Readonly<Record<PodFault, (pod: string) => unknown>> = {
  crash: (pod) => process.kill(observer.serverPid(pod), 'SIGKILL'),
  deletion: (pod) => callApi('DELETE', podPath(pod)),
  rollout: (pod) =>
    callApi('PATCH', `${pathOf('StatefulSet', namespace, 'apps/v1')}/${workloadOf(pod)}`, {
      spec: { template: { metadata: { annotations: { restarted: 'yes' } } } },
    }),
  async recreation(pod) {
    await callApi('DELETE', podPath(pod));
    await sleep(HEALED_S * 1000);
    await Promise.all(plan.servers.map((each) => callApi('DELETE', podPath(each))));
  },
  async pause(pod) {
    const pid = observer.serverPid(pod);
    process.kill(pid, 'SIGSTOP');
    await sleep(PAUSE_S * 1000);
    try {
      process.kill(pid, 'SIGCONT');
    } catch {
      // The kubelet has killed it.
    }
  },
  /** The only node stands for the master's: the other pods are not evicted. */
  async drain(pod) {
    await callApi('PATCH', podPath(pod), { metadata: { labels: { drained: namespace } } });
    await Promise.all([
      kubectl('drain', 'node', '--delete-emptydir-data', `--pod-selector=drained=${namespace}`),
      sleep(CORDON_S * 1000),
    ]);
    await kubectl('uncordon', 'node');
  },
};

async function waitUntilCalm(podCount: number, minS: number, maxS: number): Promise<boolean> {
  const beganMs = Date.now();
  for (let calmSinceMs = beganMs; Date.now() - beganMs < maxS * 1000; await sleep(1000)) {
    if (!(await observer.isHealthy(podCount))) calmSinceMs = Date.now();
    if (Date.now() - calmSinceMs >= CALM_S * 1000 && Date.now() - beganMs >= minS * 1000) return true;
  }
  return false;
}

async function record(): Promise<RawRun> {
  const objects = await install(plan);
  const podCount = objects.reduce((sum, { spec }) => sum + (spec?.replicas ?? 0), 0);
  await observer.start();
  if (!(await waitUntilCalm(podCount, 0, MAX_START_S)))
    throw new Error(`the pods of ${namespace} did not start`);
  await startWriter(plan);
  const master = observer.masters()[0]!;
  const workload = objects.find(
    ({ kind, metadata }) => kind === 'StatefulSet' && metadata.name === workloadOf(master),
  );
  void observer.followName(master, workload!.spec!.serviceName!);
  for (let tries = 0; (await observer.askServer(master, 'RANDOMKEY')).length === 0; await sleep(1000))
    if (++tries > 60) throw new Error(`the client of ${namespace} does not write`);
  // Outlasts the failed lookups of the first start in the cache, and varies the phase of the probes.
  await sleep(Math.max(6, dnsCacheS - CALM_S) * 1000 + Math.random() * 5000);

  const [zeroMs, waitedMs] = [Date.now(), cpuWaitMs()];
  const [, isCalm] = await Promise.all([
    FAULTS[fault](master),
    waitUntilCalm(podCount, ...DURATIONS_S[fault]),
  ]);
  const durationMs = Date.now() - zeroMs;
  const cpuPressure = (cpuWaitMs() - waitedMs) / durationMs;
  const masters = observer.masters();
  const keys = masters.length === 1 ? await observer.askServer(masters[0]!, 'KEYS *') : null;
  return {
    fault,
    dnsCacheS,
    zeroMs,
    durationMs,
    cpuPressure,
    master,
    isCalm,
    keys,
    timeline: observer.timeline(zeroMs),
  };
}

const run = await record().finally(async () => {
  await callApi('DELETE', `/api/v1/namespaces/${namespace}`);
  await callApi('DELETE', `${pathOf('Pod', namespace)}?gracePeriodSeconds=1`);
});
// The observer never ends by itself.
process.stdout.write(JSON.stringify(run), () => process.exit());
