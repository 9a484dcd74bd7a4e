/** What the preconditions of the liveness properties need to know of a run's past, from its events. */

import { parseSwitch } from '../../../src/domain/runResult/eventPayloads.ts';
import type { MasterGroup } from '../../../src/simulation/run/masterGroups.ts';
import type { PropertyScope } from '../../definition/defineProperty.ts';
import { NEVER } from '../../records/processRecord.ts';

export interface GroupHistory {
  /**
   * The number of won elections, and of commands after which a Sentinel can have an epoch without its master.
   */
  epochChanges: number;
  splitVoteMs: number;
  tiltEndMs: number;
  /** True after SENTINEL RESET or REMOVE, a lookup that a fault made fail, or a rewrite of sentinel.conf that a full disk prevented. */
  mayHaveLostEntries: boolean;
  /** The Sentinels whose last switch failed, because a fault kept the new master's name from resolving. */
  readonly failedSwitches: Set<string>;
  /** When each server lost its link to a master, unless it has restarted or been promoted since. */
  readonly linkLostMs: Map<string, number>;
}

export function observeHistory({ on, cluster }: PropertyScope, group: MasterGroup): GroupHistory {
  const { world } = cluster;
  const history: GroupHistory = world.rewindable({
    epochChanges: 0,
    splitVoteMs: NEVER,
    tiltEndMs: NEVER,
    mayHaveLostEntries: false,
    failedSwitches: new Set(),
    linkLostMs: new Map(),
  });
  const candidates = world.rewindable(new Map<number, number>());
  on('+try-failover', ({ epoch }) => candidates.set(epoch, (candidates.get(epoch) ?? 0) + 1));
  on('-failover-abort-not-elected', ({ master, epoch, atMs }) => {
    if (master === group.name && (candidates.get(epoch)! > 1 || candidates.has(epoch + 1)))
      history.splitVoteMs = atMs;
  });
  on(
    ['+elected-leader', '+reset-master', '-monitor'],
    ({ master }) => master === group.name && history.epochChanges++,
  );
  on('-tilt', ({ atMs }) => {
    history.tiltEndMs = atMs;
  });
  // A name that fails before time zero is a mistake in the files.
  const wrongNames = new Set<string>();
  /** The new master's name by Sentinel, until a `+slave` shows that the switch has taken place. */
  const pendingSwitches = world.rewindable(new Map<string, string>());
  on('+switch-master', ({ node, master }, { message }) => {
    if (master !== group.name) return;
    history.failedSwitches.delete(node);
    pendingSwitches.set(node, parseSwitch(message).to);
  });
  on('+slave', ({ node, master }) => master === group.name && pendingSwitches.delete(node));
  on('resolve-failed', ({ node, atMs }, { message }) => {
    if (atMs < 0) wrongNames.add(message);
    if (wrongNames.has(message)) return;
    history.mayHaveLostEntries = true;
    if (pendingSwitches.get(node) === message) history.failedSwitches.add(node);
  });
  on(['+reset-master', '-monitor', 'config-not-saved'], ({ event }, { process }) => {
    const { diskWritable } = world.state.machines[world.state.processes[process]!.machine]!;
    history.mayHaveLostEntries ||= event !== 'config-not-saved' || !diskWritable;
  });
  on('replica-link-lost', ({ node, atMs }) => history.linkLostMs.set(node, atMs));
  on(['ready', 'role-changed'], ({ node, event }, { message }) => {
    if (event === 'ready' || message === 'master') history.linkLostMs.delete(node);
  });
  return history;
}
