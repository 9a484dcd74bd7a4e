/**
 * Exposes each server's simulated RDB and AOF as files in its data folder, so that a runbook can copy,
 * archive, delete and restore them. Each file holds only a token that identifies the simulated data.
 */
import { posix } from 'node:path';
import type { RedisDisk } from '../../../../models/redis/index.ts';
import type { AofFiles, RdbFile } from '../../../../models/redis/spec.ts';
import type { RedisNode } from '../../../domain/deployment/deployment.ts';
import {
  type ContainerFiles,
  entryOf,
  type FileEntry,
  isInside,
  makeFolder,
  readFile,
  unlessFileError,
  writeFile,
} from '../../../platforms/containers/containerFiles.ts';
import type { Cluster } from '../../../simulation/run/cluster.ts';
import { processOf } from '../../../simulation/run/nodeRoles.ts';

/** An RDB file that replaced a server's own and was found at the server's next start. */
export interface RdbRestore {
  readonly node: string;
  readonly file: RdbFile;
  /** True if the server loads its AOF and ignores the RDB file. */
  readonly isIgnored: boolean;
}

/** A server's data folder, among the files of its container or host. */
export interface DataPlace {
  readonly files: ContainerFiles;
  readonly folder: string;
}

interface DataFolderContents {
  readonly files: ContainerFiles;
  readonly rdbPath: string;
  /** The file that holds the token of the AOF. From Redis 7.0 on, it is in a folder with the base and manifest. */
  readonly aofPath: string;
  readonly isAofInFolder: boolean;
}

const BASE_FILE = '../appendonly.aof.1.base.rdb';
const MANIFEST_FILE = '../appendonly.aof.manifest';
const MANIFEST = 'file appendonly.aof.1.base.rdb seq 1 type b\n';

function dataFolderOf({ config, server }: RedisNode, { files, folder }: DataPlace): DataFolderContents {
  const {
    dbfilename = 'dump.rdb',
    appenddirname = 'appendonlydir',
    appendfilename = 'appendonly.aof',
  } = config.unmodelled;
  const isAofInFolder = (server?.version[0] ?? 7) >= 7;
  const aofName = isAofInFolder ? `${appenddirname}/appendonly.aof.1.incr.aof` : appendfilename;
  return {
    files,
    rdbPath: posix.join(folder, dbfilename),
    aofPath: posix.join(folder, aofName),
    isAofInFolder,
  };
}

function write({ files }: DataFolderContents, path: string, text: string): void {
  unlessFileError(() => {
    makeFolder(files, posix.dirname(path), true);
    writeFile(files, path, text);
  }, undefined);
}

/** A file that cannot be read is empty. */
function textAt({ files }: DataFolderContents, path: string): string | null {
  return entryOf(files, path)?.kind === 'file' ? unlessFileError(() => readFile(files, path).text, '') : null;
}

/** The token of the AOF. Null if a server would find no AOF, and empty if its files do not belong together. */
function aofTextIn(folder: DataFolderContents): string | null {
  const text = textAt(folder, folder.aofPath);
  if (!folder.isAofInFolder) return text;
  const manifest = textAt(folder, posix.join(folder.aofPath, MANIFEST_FILE));
  if (manifest === null) return null;
  const base = textAt(folder, posix.join(folder.aofPath, BASE_FILE));
  return manifest === MANIFEST && text !== null && text === base ? text : '';
}

export class DataFiles {
  readonly #cluster: Cluster;
  readonly #folders: ReadonlyMap<string, DataFolderContents>;
  /** File content (a token) → the simulated data that it identifies. */
  readonly #rdbByToken = new Map<string, RdbFile>();
  readonly #aofByToken = new Map<string, AofFiles>();
  /** Node → the token of the RDB or AOF that its server last wrote or loaded. */
  readonly #rdbTokenByNode = new Map<string, string>();
  readonly #aofTokenByNode = new Map<string, string>();
  readonly restorations: RdbRestore[] = [];

  /** `placeOf` gives null for a server whose files the user cannot reach. */
  constructor(cluster: Cluster, placeOf: (node: RedisNode) => DataPlace | null) {
    this.#cluster = cluster;
    this.#folders = new Map(
      cluster.scenario.deployment.redis.flatMap((node) => {
        const place = placeOf(node);
        return place === null ? [] : [[node.name, dataFolderOf(node, place)] as const];
      }),
    );
  }

  #disk(node: string): RedisDisk {
    return processOf(this.#cluster, node).disk as RedisDisk;
  }

  /** A server appends to the file that it has open, so only a rewrite replaces files that the user has changed. */
  #isAofOutdated(node: string, folder: DataFolderContents, aof: AofFiles): boolean {
    const token = this.#aofTokenByNode.get(node);
    const known = this.#aofByToken.get(token ?? '');
    if (known?.base !== aof.base) return true;
    return known.commands.length !== aof.commands.length && aofTextIn(folder) === token;
  }

  /** Updates the files with the data that the servers have persisted since the last call. */
  refresh(): void {
    for (const [node, folder] of this.#folders) {
      const { rdb, aof } = this.#disk(node);
      if (rdb === null) this.#rdbTokenByNode.delete(node);
      if (aof === null) this.#aofTokenByNode.delete(node);
      if (rdb !== null && this.#rdbByToken.get(this.#rdbTokenByNode.get(node) ?? '') !== rdb) {
        const text = `REDIS0010 data set ${this.#rdbByToken.size + 1} of ${node}\n`;
        this.#rdbByToken.set(text, rdb);
        this.#rdbTokenByNode.set(node, text);
        write(folder, folder.rdbPath, text);
      }
      if (aof !== null && this.#isAofOutdated(node, folder, aof)) {
        const text = `append-only file ${this.#aofByToken.size + 1} of ${node}\n`;
        this.#aofByToken.set(text, {
          ...aof,
          commands: [...aof.commands],
          writtenWallUs: [...aof.writtenWallUs],
        });
        this.#aofTokenByNode.set(node, text);
        write(folder, folder.aofPath, text);
        if (folder.isAofInFolder) {
          write(folder, posix.join(folder.aofPath, BASE_FILE), text);
          write(folder, posix.join(folder.aofPath, MANIFEST_FILE), MANIFEST);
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
    const { config } = this.#cluster.scenario.deployment.redis.find(({ name }) => name === node)!;
    const aofText = aofTextIn(folder);
    if (aofText !== (this.#aofTokenByNode.get(node) ?? null)) {
      disk.aof = this.#aofByToken.get(aofText ?? '') ?? null;
      if (aofText === null) this.#aofTokenByNode.delete(node);
      else this.#aofTokenByNode.set(node, aofText);
    }
    const text = textAt(folder, folder.rdbPath);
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

  /** The data files that a server had written, and whose content is now none that the simulation knows. */
  unknownFiles(): string[] {
    return [...this.#folders].flatMap(([node, folder]) => {
      const [aof, rdb] = [aofTextIn(folder), textAt(folder, folder.rdbPath)];
      if (this.#aofTokenByNode.has(node) && aof !== null && !this.#aofByToken.has(aof))
        return `the AOF of ${node}`;
      if (this.#rdbTokenByNode.has(node) && rdb !== null && !this.#rdbByToken.has(rdb))
        return `the RDB file of ${node}`;
      return [];
    });
  }

  isDataFile(entry: FileEntry): boolean {
    if (entry.kind !== 'file') return false;
    return entry.text === MANIFEST || this.#aofByToken.has(entry.text) || this.#rdbByToken.has(entry.text);
  }

  isInDataFolder(path: string): boolean {
    return [...this.#folders.values()].some(({ rdbPath }) => isInside(path, posix.dirname(rdbPath)));
  }

  hasFiles(node: string): boolean {
    const folder = this.#folders.get(node);
    return (
      folder !== undefined && (textAt(folder, folder.rdbPath) ?? textAt(folder, folder.aofPath)) !== null
    );
  }
}
