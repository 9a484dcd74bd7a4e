/**
 * Exposes each server's simulated RDB and AOF as files in its data folder, so that a runbook can copy,
 * archive, delete and restore them. Each file holds only a token that identifies the simulated data.
 */
import { posix } from 'node:path';
import type { RedisDisk } from '../../../../models/redis/index.ts';
import type { AofFiles, RdbFile } from '../../../../models/redis/spec.ts';
import {
  type ContainerFiles,
  entryOf,
  makeFolder,
  readFile,
  removePath,
  writeFile,
} from '../../../containers/containerFiles.ts';
import { processOf } from '../../../simulation/run/nodeRoles.ts';
import type { DockerRuntime } from './dockerRuntime.ts';

/** An RDB file that replaced a server's own and was found at the server's next start. */
export interface RdbRestore {
  readonly node: string;
  readonly file: RdbFile;
  /** True if the server loads its AOF and ignores the RDB file. */
  readonly isIgnored: boolean;
}

interface DataFolder {
  readonly path: string;
  readonly rdbName: string;
  /** Path of the AOF: a single file up to Redis 6.2, a folder from 7.0 on. */
  readonly aofPath: string;
  readonly isAofFolder: boolean;
}

export class DataFiles {
  readonly #runtime: DockerRuntime;
  readonly #files: ContainerFiles;
  readonly #folders: ReadonlyMap<string, DataFolder>;
  /** File content (a token) → the simulated data that it identifies. */
  readonly #rdbByToken = new Map<string, RdbFile>();
  readonly #aofByToken = new Map<string, AofFiles>();
  /** Node → the token of the RDB or AOF that its server last wrote or loaded. */
  readonly #rdbTokenByNode = new Map<string, string>();
  readonly #aofTokenByNode = new Map<string, string>();
  readonly restorations: RdbRestore[] = [];

  /** `pathOf` maps a path inside a node's container to the path on the host. */
  constructor(runtime: DockerRuntime, files: ContainerFiles, pathOf: (node: string, path: string) => string) {
    this.#runtime = runtime;
    this.#files = files;
    this.#folders = new Map(
      runtime.deployment.redis.map(({ name, config, server }) => {
        const {
          dir = '/data',
          dbfilename = 'dump.rdb',
          appenddirname = 'appendonlydir',
          appendfilename = 'appendonly.aof',
        } = config.unmodelled;
        const isAofFolder = (server?.version[0] ?? 7) >= 7;
        const path = pathOf(name, dir);
        return [
          name,
          {
            path,
            rdbName: dbfilename,
            aofPath: posix.join(path, isAofFolder ? appenddirname : appendfilename),
            isAofFolder,
          },
        ];
      }),
    );
  }

  #disk(node: string): RedisDisk {
    return processOf(this.#runtime.simulation.cluster, node).disk as RedisDisk;
  }

  #write(path: string, text: string): void {
    makeFolder(this.#files, posix.dirname(path), true);
    writeFile(this.#files, path, text);
  }

  #aofFilePath({ aofPath, isAofFolder }: DataFolder): string {
    return isAofFolder ? posix.join(aofPath, 'appendonly.aof.1.incr.aof') : aofPath;
  }

  #textAt(path: string): string | null {
    return entryOf(this.#files, path)?.kind === 'file' ? readFile(this.#files, path).text : null;
  }

  /** Updates the files with the data that the servers have persisted since the last call. */
  refresh(): void {
    for (const [node, folder] of this.#folders) {
      const { rdb, aof } = this.#disk(node);
      if (rdb !== null && this.#rdbByToken.get(this.#rdbTokenByNode.get(node) ?? '') !== rdb) {
        const text = `REDIS0010 data set ${this.#rdbByToken.size + 1} of ${node}\n`;
        this.#rdbByToken.set(text, rdb);
        this.#rdbTokenByNode.set(node, text);
        this.#write(posix.join(folder.path, folder.rdbName), text);
      }
      const knownAof = this.#aofByToken.get(this.#aofTokenByNode.get(node) ?? '');
      if (aof !== null && (knownAof?.base !== aof.base || knownAof.commands.length !== aof.commands.length)) {
        const text = `append-only file ${this.#aofByToken.size + 1} of ${node}\n`;
        this.#aofByToken.set(text, {
          ...aof,
          commands: [...aof.commands],
          writtenWallUs: [...aof.writtenWallUs],
        });
        this.#aofTokenByNode.set(node, text);
        this.#write(this.#aofFilePath(folder), text);
        if (folder.isAofFolder) {
          this.#write(posix.join(folder.aofPath, 'appendonly.aof.1.base.rdb'), text);
          this.#write(
            posix.join(folder.aofPath, 'appendonly.aof.manifest'),
            'file appendonly.aof.1.base.rdb seq 1 type b\n',
          );
        }
      }
    }
  }

  /**
   * Updates a server's simulated disk from the files now in its data folder. Call before the server starts.
   */
  beforeStart(node: string): void {
    const folder = this.#folders.get(node);
    if (folder === undefined) return;
    const disk = this.#disk(node);
    const { config } = this.#runtime.deployment.redis.find(({ name }) => name === node)!;
    const aofText = this.#textAt(this.#aofFilePath(folder));
    if (aofText !== (this.#aofTokenByNode.get(node) ?? null)) {
      disk.aof = this.#aofByToken.get(aofText ?? '') ?? null;
      if (aofText === null) this.#aofTokenByNode.delete(node);
      else this.#aofTokenByNode.set(node, aofText);
    }
    const text = this.#textAt(posix.join(folder.path, folder.rdbName));
    if (text === (this.#rdbTokenByNode.get(node) ?? null)) return;
    const file = this.#rdbByToken.get(text ?? '') ?? null;
    // The content is not a known token, e.g. a real RDB file from the user's project. Its data cannot be
    // simulated, so leave the disk unchanged.
    if (text !== null && file === null) return;
    disk.rdb = file;
    if (text === null) this.#rdbTokenByNode.delete(node);
    else this.#rdbTokenByNode.set(node, text);
    if (file !== null) this.restorations.push({ node, file, isIgnored: (disk.config ?? config).appendonly });
  }

  /** Deletes a server's data files, for when its container is removed. */
  deleteFiles(node: string): void {
    const folder = this.#folders.get(node);
    if (folder === undefined) return;
    this.#rdbTokenByNode.delete(node);
    this.#aofTokenByNode.delete(node);
    if (entryOf(this.#files, folder.path) === null) return;
    for (const path of [posix.join(folder.path, folder.rdbName), folder.aofPath]) {
      if (entryOf(this.#files, path) !== null) removePath(this.#files, path);
    }
  }

  /** Returns the host path of a server's data folder. Null if the node is no Redis server. */
  folderOf(node: string): string | null {
    return this.#folders.get(node)?.path ?? null;
  }
}
