/** Follows restored RDB files: into the server that loads one, and from there to its replicas. */

import type { RedisDisk, RedisState } from '../../../models/redis/index.ts';
import type { IneffectiveAction } from '../../domain/runResult/runDocument.ts';
import type { Cluster } from './cluster.ts';
import { masterGroupsOf } from './masterGroups.ts';
import { currentMaster, processOf, runningRedis, singleMaster } from './nodeRoles.ts';

interface Restore {
  readonly node: string;
  /** Null if there was no such backup. */
  readonly file: RedisDisk['rdb'];
  /** What the next start has loaded. Undefined until then. */
  loaded: RedisDisk['loaded'];
}

export class Restores {
  readonly #cluster: Cluster;
  readonly #restores: Restore[];
  /** The servers whose data stems from a restored file. */
  readonly #holders: Set<string>;

  constructor(cluster: Cluster) {
    const { world } = cluster;
    this.#cluster = cluster;
    this.#restores = world.rewindable([]);
    this.#holders = world.rewindable(new Set());
    world.bus.on('announce', ({ node, event }) => {
      if (this.#restores.length === 0) return;
      if (event === 'ready') this.#onStart(node);
      if (event === 'full-resync-done' || event === 'partial-resync') this.#onResync(node);
    });
  }

  clear(): void {
    this.#restores.length = 0;
    this.#holders.clear();
  }

  add(node: string, file: Restore['file']): Restore {
    const restore: Restore = { node, file, loaded: undefined };
    this.#restores.push(restore);
    return restore;
  }

  #onStart(node: string): void {
    for (const restore of this.#restores) {
      if (restore.node !== node || restore.loaded !== undefined) continue;
      restore.loaded = (processOf(this.#cluster, node).disk as RedisDisk).loaded;
      if (restore.file !== null && restore.loaded === restore.file) this.#holders.add(node);
    }
  }

  #onResync(node: string): void {
    const { replId } = processOf(this.#cluster, node).state as RedisState;
    const master = runningRedis(this.#cluster).find(
      ({ state }) => state.replId === replId && state.config.replicaof === null,
    );
    if (master === undefined) return;
    if (this.#holders.has(master.name)) this.#holders.add(node);
    else this.#holders.delete(node);
  }

  /** Of two masters, the Sentinels keep the one that they name. */
  #masterOf(node: string): string | null {
    const single = singleMaster(this.#cluster, node);
    if (single !== null) return single;
    const group = masterGroupsOf(this.#cluster.scenario.deployment).find(({ servers }) =>
      servers.includes(node),
    );
    return group === undefined ? null : currentMaster(this.#cluster, group.name);
  }

  /** Null if the master has restored data, whichever server has loaded it. */
  judge({ node, file, loaded }: Restore): Omit<IneffectiveAction, 't'> | null {
    const master = this.#masterOf(node) ?? node;
    if (this.#holders.has(master)) return null;
    const common = { action: 'restore', node } as const;
    if (loaded === 'aof') return { ...common, reason: 'aof-loaded' };
    if (file === null) return { ...common, reason: 'no-backup' };
    if (loaded === undefined) return { ...common, reason: 'not-loaded' };
    if (loaded !== file) return { ...common, reason: 'file-replaced' };
    return { ...common, reason: 'other-master', by: [master] };
  }
}
