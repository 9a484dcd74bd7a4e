/** Resolves timeline targets such as `@master` and `@leader` to node names, by querying the running nodes. */

import { groupsOf } from '../../src/domain/deployment/placement.ts';
import { parseInstance } from '../../src/domain/runResult/eventPayloads.ts';
import type { RespJson } from '../../src/domain/runResult/runDocument.ts';
import type { Target } from '../../src/domain/scenario/scenario.ts';
import { sendRequest } from './controlSocket.ts';
import { type LoggedEvent, readLog } from './logEvents.ts';
import type { RecordingPlan } from './recordingPlan.ts';
import type { ServerProcesses } from './serverProcesses.ts';

/** A short timeout, so that a busy process does not delay the timeline. */
const QUERY_TIMEOUT_MS = 100;

export class TargetResolver {
  readonly #plan: RecordingPlan;
  readonly #servers: ServerProcesses;
  /** Maps a real address to a node name. */
  readonly #namesByAddress: ReadonlyMap<string, string>;

  constructor(plan: RecordingPlan, servers: ServerProcesses, namesByAddress: ReadonlyMap<string, string>) {
    this.#plan = plan;
    this.#servers = servers;
    this.#namesByAddress = namesByAddress;
  }

  /** Returns the node and client names that a target stands for, without duplicates. */
  async resolve(target: Target): Promise<string[]> {
    const names = await Promise.all(target.map((selector) => this.#resolveSelector(selector)));
    return [...new Set(names.flat())];
  }

  /** Returns the machines that these nodes and clients run on. */
  machinesOf(names: readonly string[]): string[] {
    const machines = names.map(
      (name) => this.#plan.clients.find((each) => each.name === name)?.machine ?? name,
    );
    return [...new Set(machines)];
  }

  async #resolveSelector(selector: string): Promise<readonly string[]> {
    const { redis, sentinels } = this.#plan.scenario.deployment;
    switch (selector) {
      case '@master':
        return [(await this.#currentMaster()) ?? redis[0]!.name];
      case '@replicas':
        return this.#redisWithRole('slave');
      case '@sentinels':
        return sentinels.map(({ name }) => name);
      case '@leader':
        return [this.#lastEvent('+elected-leader')?.node ?? sentinels[0]!.name];
      case '@selected': {
        const { host } = parseInstance(this.#lastEvent('+selected-slave')?.message ?? '');
        const name = this.#namesByAddress.get(host) ?? host;
        return redis.some((node) => node.name === name) ? [name] : [];
      }
      default:
        return groupsOf(this.#plan.scenario.deployment).get(selector) ?? [selector];
    }
  }

  /**
   * Returns the node that most Sentinels report for their first monitored master or, failing that, the first
   * server whose role is master.
   */
  async #currentMaster(): Promise<string | null> {
    const counts = new Map<string, number>();
    const replies = await Promise.all(
      this.#plan.scenario.deployment.sentinels.map(({ name, config }) =>
        this.#ask(name, ['SENTINEL', 'GET-MASTER-ADDR-BY-NAME', config.masters[0]?.name ?? '']),
      ),
    );
    for (const reply of replies) {
      const name = Array.isArray(reply) ? this.#namesByAddress.get(String(reply[0])) : undefined;
      if (name !== undefined) counts.set(name, (counts.get(name) ?? 0) + 1);
    }
    const [top] = [...counts].sort((a, b) => b[1] - a[1]);
    return top?.[0] ?? (await this.#redisWithRole('master'))[0] ?? null;
  }

  async #redisWithRole(role: 'master' | 'slave'): Promise<string[]> {
    const { redis } = this.#plan.scenario.deployment;
    const replies = await Promise.all(redis.map(({ name }) => this.#ask(name, ['ROLE'])));
    return redis.flatMap(({ name }, index) => {
      const reply = replies[index];
      return Array.isArray(reply) && reply[0] === role ? [name] : [];
    });
  }

  async #ask(name: string, args: readonly string[]): Promise<RespJson> {
    return this.#servers.isResponsive(name)
      ? sendRequest(this.#servers.controlOf(name), args, QUERY_TIMEOUT_MS)
      : null;
  }

  #lastEvent(wanted: string): LoggedEvent | undefined {
    return this.#plan.scenario.deployment.sentinels
      .flatMap(({ name }) => readLog(this.#servers.log(name), name))
      .filter(({ event }) => event === wanted)
      .sort((a, b) => a.atUs - b.atUs)
      .at(-1);
  }
}
