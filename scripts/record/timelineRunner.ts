/** Runs a scenario's timeline on real processes and records each action with its time. */

import { recordedArgsOf } from '../../src/domain/runResult/actions/actionDescriptions.ts';
import type { RespJson, RunAction } from '../../src/domain/runResult/runDocument.ts';
import type { Action, TimelineEntry } from '../../src/domain/scenario/scenario.ts';
import { waitingGroupsOf } from '../../src/simulation/run/awaitedEvents.ts';
import { toMs } from '../../src/util/time.ts';
import { nowUs, waitUntil } from './clock.ts';
import { sendRequest } from './controlSocket.ts';
import type { NameServer } from './nameServer.ts';
import { type Network, PartitionCounter, type PathChanges } from './network.ts';
import type { ServerProcesses } from './serverProcesses.ts';
import type { TargetResolver } from './targetResolver.ts';
import { waitForLoggedEvent } from './waitForLoggedEvent.ts';

/** The running cluster that a timeline acts on. */
export interface RecordedCluster {
  readonly servers: ServerProcesses;
  readonly network: Network;
  /** Null if the nodes are configured with addresses instead of hostnames. */
  readonly names: NameServer | null;
  readonly roles: TargetResolver;
  readonly logPaths: readonly string[];
  /** Maps a hostname to its address. */
  readonly addresses: ReadonlyMap<string, string>;
}

interface Step {
  readonly atUs: number;
  readonly action: Action;
  /** The earlier step that this step reverts. Null for a regular step. */
  readonly undoes: Step | null;
}

interface PerformedAction extends Omit<RunAction, 'reply'> {
  readonly reply?: Promise<RespJson>;
}

type Groups = readonly (readonly string[])[];

export class TimelineRunner {
  readonly #cluster: RecordedCluster;
  readonly #partitions = new PartitionCounter();
  readonly #poweredOff = new Set<string>();
  readonly #zeroUs: number;
  readonly #performed: PerformedAction[] = [];
  readonly #targets = new Map<Step, Groups>();
  /**
   * The largest delay of any step so far. A large delay means a busy machine and a less reliable recording.
   */
  latenessUs = 0;

  constructor(cluster: RecordedCluster, zeroUs: number) {
    this.#cluster = cluster;
    this.#zeroUs = zeroUs;
  }

  /** Nothing happens after `durationUs`, not even the end of a fault. */
  async run(entries: readonly TimelineEntry[], durationUs: number, interrupted: AbortSignal): Promise<void> {
    const runSteps = async (timed: readonly TimelineEntry[]) => {
      for (const step of stepsOf(timed).filter(({ atUs }) => atUs <= durationUs)) {
        await waitUntil(this.#zeroUs + step.atUs, interrupted);
        this.latenessUs = Math.max(this.latenessUs, nowUs() - this.#zeroUs - step.atUs);
        await this.#runStep(step);
      }
    };
    // As in the simulation, each entry begins to wait once the one before has acted.
    const runAwaiting = async (
      [group, ...later]: readonly TimelineEntry[][],
      actedUs: number,
    ): Promise<unknown> => {
      if (group === undefined) return;
      const entry = group[0]!;
      const span = {
        fromUs: this.#zeroUs + Math.max(entry.atUs, actedUs),
        untilUs: this.#zeroUs + durationUs,
      };
      const eventUs = await waitForLoggedEvent(this.#cluster.logPaths, entry.after!.event, span, interrupted);
      // `missingEventText` reports this.
      if (eventUs === null) return;
      const atUs = eventUs - this.#zeroUs + entry.after!.delayUs;
      return Promise.all([runSteps(group.map(({ verb }) => ({ atUs, verb }))), runAwaiting(later, atUs)]);
    };
    await Promise.all([
      runSteps(entries.filter(({ after }) => after === undefined)),
      runAwaiting(waitingGroupsOf(entries), -Infinity),
    ]);
  }

  /** Returns the actions performed, with the replies to commands. */
  async actions(): Promise<RunAction[]> {
    return Promise.all(
      this.#performed.map(async ({ reply, ...action }) =>
        reply === undefined ? action : { ...action, reply: await reply },
      ),
    );
  }

  async #runStep(step: Step): Promise<void> {
    const { action, undoes } = step;
    const groups = undoes === null ? await this.#resolve(action) : this.#targets.get(undoes)!;
    this.#targets.set(step, groups);
    if (undoes === null) await this.#apply(action, groups);
    else await this.#undo(action, groups);
  }

  #resolve(action: Action): Promise<Groups> {
    const targets = 'groups' in action ? (action.groups ?? []) : 'target' in action ? [action.target] : [];
    return Promise.all(targets.map((target) => this.#cluster.roles.resolve(target)));
  }

  #record(action: Action['do'], args: RunAction['args'], atUs = nowUs()): void {
    this.#performed.push({ t: toMs(atUs - this.#zeroUs), do: action, args });
  }

  async #apply(action: Action, groups: Groups): Promise<void> {
    const { servers, network } = this.#cluster;
    const [names = []] = groups;
    const machines = this.#cluster.roles.machinesOf(names);
    switch (action.do) {
      case 'kill':
        return this.#applyToEach(action.do, names, (name) => servers.signal(name, 'SIGKILL'));
      case 'stop':
        return this.#applyToEach(action.do, names, (name) => servers.stop(name));
      case 'power-off':
        // The links go down first, so that no peer learns of the closed connections.
        await Promise.all(machines.map((machine) => network.isolate([machine])));
        for (const machine of machines) this.#poweredOff.add(machine);
        return this.#applyToEach(action.do, names, (name) => servers.signal(name, 'SIGKILL'));
      case 'start': {
        const booting = machines.filter((machine) => this.#poweredOff.delete(machine));
        if (booting.length > 0) await network.rejoin(booting);
        return this.#applyToEach(action.do, names, (name) => servers.start(name));
      }
      case 'pause':
        return this.#applyToEach(action.do, names, (name) => servers.signal(name, 'SIGSTOP'));
      case 'resume':
        return this.#applyToEach(action.do, names, (name) => servers.signal(name, 'SIGCONT'));
      case 'isolate':
        await network.isolate(machines);
        return this.#record(action.do, names);
      case 'rejoin':
        await network.rejoin(machines);
        return this.#record(action.do, names);
      case 'cut':
      case 'cut-one-way':
        await this.#cut(groups, 1, action.do === 'cut');
        return this.#record(action.do, groups);
      case 'heal':
        await this.#heal(groups);
        return this.#record(action.do, groups);
      case 'command':
        return this.#command(names, action.words);
      case 'login':
        // The client's process restarts it at this time.
        return this.#record(action.do, names);
      case 'names':
        await this.#cluster.names!.set(machines, action.afterUs);
        return this.#record(action.do, recordedArgsOf(action, groups));
      default:
        throw new Error(`${action.do} cannot be recorded`);
    }
  }

  async #undo(action: Action, groups: Groups): Promise<void> {
    switch (action.do) {
      case 'kill':
      case 'power-off':
      case 'stop':
        return this.#apply({ do: 'start', target: [] }, groups);
      case 'pause':
        return this.#apply({ do: 'resume', target: [] }, groups);
      case 'isolate':
        return this.#apply({ do: 'rejoin', target: [] }, groups);
      case 'cut':
      case 'cut-one-way':
        await this.#cut(groups, -1, action.do === 'cut');
        return this.#record('heal', groups);
      case 'names':
        return this.#apply({ ...action, afterUs: action.afterUs === null ? 0 : null }, groups);
      default:
        throw new Error(`${action.do} cannot be undone`);
    }
  }

  /**
   * Signals or starts each node by calling `act`. The action takes effect before `act` returns, so it is
   * recorded with the time before the calls.
   */
  #applyToEach(action: Action['do'], names: readonly string[], act: (name: string) => void): void {
    const atUs = nowUs();
    for (const name of names) act(name);
    this.#record(action, names, atUs);
  }

  async #cut(groups: Groups, by: 1 | -1, bothWays: boolean): Promise<void> {
    const [from, to] = groups.map((names) => this.#cluster.roles.machinesOf(names));
    await this.#changePaths(this.#partitions.change(from!, to!, by, bothWays));
  }

  async #heal(groups: Groups): Promise<void> {
    const [left, right] = groups.map((names) => this.#cluster.roles.machinesOf(names));
    await this.#changePaths(
      left === undefined ? this.#partitions.clearAll() : this.#partitions.clear(left, right!),
    );
  }

  async #changePaths({ blocked, opened }: PathChanges): Promise<void> {
    const { network } = this.#cluster;
    if (blocked.length > 0) await network.block(blocked, true);
    if (opened.length > 0) await network.block(opened, false);
  }

  /** Sends a command to each node without waiting for the reply. */
  #command(names: readonly string[], args: readonly string[]): void {
    const { servers, addresses } = this.#cluster;
    for (const name of names) {
      const atUs = nowUs();
      const reply = sendRequest(servers.controlOf(name), withAddresses(args, addresses));
      this.#performed.push({ t: toMs(atUs - this.#zeroUs), do: 'command', args: [name, ...args], reply });
    }
  }
}

/**
 * Expands the entries into steps, with an undo step for each entry that has a duration. Steps are sorted by
 * time, and ties keep their order.
 */
function stepsOf(entries: readonly TimelineEntry[]): Step[] {
  const steps = entries.flatMap(({ atUs, verb }): Step[] => {
    const step: Step = { atUs, action: verb, undoes: null };
    const forUs = 'forUs' in verb ? verb.forUs : null;
    return forUs === null ? [step] : [step, { atUs: atUs + forUs, action: verb, undoes: step }];
  });
  return steps.sort((a, b) => a.atUs - b.atUs);
}

const ADDRESS_COMMANDS = new Set(['REPLICAOF', 'SLAVEOF', 'FAILOVER', 'SENTINEL']);

/**
 * Replaces hostnames with addresses in commands that take an address, because real nodes may be unable to
 * resolve each other's names.
 */
function withAddresses(args: readonly string[], addresses: ReadonlyMap<string, string>): string[] {
  if (!ADDRESS_COMMANDS.has(args[0]!.toUpperCase())) return [...args];
  return args.map((arg, index) => (index === 0 ? arg : (addresses.get(arg) ?? arg)));
}
