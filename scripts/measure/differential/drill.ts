/** The drill of a configuration, for a real cluster and a simulated one: a failover to each server, and a restart of each node. */

import type { Deployment } from '../../../src/domain/deployment/deployment.ts';
import type { FinalView } from '../../../src/domain/runResult/runDocument.ts';
import { healthProblemsOf } from '../../../src/simulation/run/clusterHealth.ts';
import { describeHealthProblem } from '../../../src/simulation/run/finalState.ts';
import { formatList } from '../../../src/util/text/format.ts';

export interface DrillCluster {
  act(action: 'start' | 'kill' | 'stop', node: string): void;
  wait(ms: number): Promise<void>;
  views(): Promise<readonly FinalView[]>;
  isRunning(node: string): boolean;
  /** Returns whether the server acknowledged the write. */
  write(server: string, key: string): Promise<boolean>;
}

const POLL_MS = 250;
const STEP_LIMIT_MS = 40_000;

class DrillFailure extends Error {}

class Drill {
  readonly #cluster: DrillCluster;
  readonly #deployment: Deployment;
  readonly #stopped = new Set<string>();
  #master = '';
  #writes = 0;

  constructor(cluster: DrillCluster, deployment: Deployment) {
    this.#cluster = cluster;
    this.#deployment = deployment;
  }

  /** An old master takes 10 s to be demoted, so the servers that were replaced return together. */
  async run(promotable: readonly string[]): Promise<void> {
    const { redis, sentinels } = this.#deployment;
    const first = redis[0]!.name;
    const replicas = () => promotable.filter((name) => name !== this.#master && !this.#stopped.has(name));
    await this.#settle('the start');
    do await this.#failOver();
    while (replicas().length > 0);
    for (const { name } of sentinels) await this.#stop(name);
    await this.#startAll();
    if (replicas().includes(first)) {
      for (const name of replicas()) if (name !== first) await this.#stop(name);
      await this.#failOver();
      await this.#startAll();
    }
    for (const { name } of redis)
      if (name === this.#master || !promotable.includes(name)) await this.#stop(name);
    await this.#startAll();
  }

  async #failOver(): Promise<void> {
    const old = this.#master;
    await this.#stop(old, 'kill');
    await this.#settle(`the crash of ${old}`);
  }

  async #stop(name: string, how: 'stop' | 'kill' = 'stop'): Promise<void> {
    this.#stopped.add(name);
    this.#cluster.act(how, name);
    await this.#until(`the stop of ${name}`, async () =>
      this.#cluster.isRunning(name) ? 'it still runs' : null,
    );
  }

  async #startAll(): Promise<void> {
    const names = [...this.#stopped];
    for (const name of names) this.#cluster.act('start', name);
    this.#stopped.clear();
    await this.#settle(`the restart of ${formatList(names)}`);
  }

  #settle(step: string): Promise<void> {
    const { redis, sentinels } = this.#deployment;
    const key = `drill:${++this.#writes}`;
    return this.#until(step, async () => {
      const final = (await this.#cluster.views()).filter(({ node }) => !this.#stopped.has(node));
      const exited = final.find(({ node }) => !this.#cluster.isRunning(node));
      if (exited !== undefined) throw new DrillFailure(`after ${step}, ${exited.node} exits`);
      const [problem] = healthProblemsOf({ final }, this.#deployment);
      if (problem !== undefined) return describeHealthProblem(problem);
      const isInformed = (view: FinalView) =>
        'configEpoch' in view && view.replicas >= redis.length - 1 && view.sentinels >= sentinels.length - 1;
      if (!final.some(isInformed)) return 'no Sentinel knows all nodes';
      this.#master = final.find((view) => 'role' in view && view.role === 'master')!.node;
      // With two servers down, min-replicas-to-write may rightly refuse writes.
      if (this.#stopped.size > 1) return null;
      return (await this.#cluster.write(this.#master, key)) ? null : `${this.#master} refuses writes`;
    });
  }

  async #until(step: string, findProblem: () => Promise<string | null>): Promise<void> {
    for (let waitedMs = POLL_MS; ; waitedMs += POLL_MS) {
      await this.#cluster.wait(POLL_MS);
      const problem = await findProblem();
      if (problem === null) return;
      if (waitedMs >= STEP_LIMIT_MS) throw new DrillFailure(`after ${step}, ${problem}`);
    }
  }
}

/** Returns why the drill failed, or null. The nodes must have been started. */
export async function runDrill(
  cluster: DrillCluster,
  deployment: Deployment,
  promotable: readonly string[],
): Promise<string | null> {
  try {
    await new Drill(cluster, deployment).run(promotable);
    return null;
  } catch (error) {
    if (error instanceof DrillFailure) return error.message;
    throw error;
  }
}
