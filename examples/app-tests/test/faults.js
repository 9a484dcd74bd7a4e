import { defineCluster } from 'sentinelsim';

/** Three servers and three Sentinels. As by default in Redis, there is no AOF, and a master writes without replicas. */
export const CLUSTER = defineCluster({
  failoverTimeout: '10s',
  minReplicasToWrite: 0,
  settings: { appendonly: 'no' },
});

/** `RUNS=200 npm test` tries more seeds and faults. */
export const RUNS = Number(process.env.RUNS ?? 5);
export const SEEDS = Array.from({ length: RUNS }, (_, index) => index + 1);

/** One fault of the master at a time. It has no persistence, so a crash is a separate case. */
export const ONE_FAULT = {
  numRuns: 10 * RUNS,
  maxFaults: 1,
  until: '20s',
  kinds: ['pause-master', 'partition-master', 'isolate-master'],
};
