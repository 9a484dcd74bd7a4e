/**
 * The data sets of the servers as files: `dump.rdb` and the append-only file of each stand in its folder, so that they can be
 * copied, packed, removed and put back. What is in them is a word for what the server has written.
 */
import { posix } from 'node:path';
import type { RedisDisk } from '../../../../models/redis/index.ts';
import type { AofFiles, RdbFile } from '../../../../models/redis/spec.ts';
import {
  type ContainerFiles,
  entryOf,
  makeFolder,
  readFile,
  remove,
  writeFile,
} from '../../../input/docker/files.ts';
import { processOf } from '../../../simulation/run/roles.ts';
import type { DockerRuntime } from './site.ts';

/** An RDB that was put in place of another one while its server was down. */
export interface Restoration {
  readonly node: string;
  readonly file: RdbFile;
  /** The server reads its AOF and ignores it. */
  readonly isIgnored: boolean;
}

interface Folder {
  readonly path: string;
  readonly rdbName: string;
  /** One file until 6.2, a folder since. */
  readonly aofPath: string;
  readonly isAofFolder: boolean;
}

export class DataFiles {
  readonly #site: DockerRuntime;
  readonly #files: ContainerFiles;
  readonly #folders: ReadonlyMap<string, Folder>;
  /** Text of a file → what it stands for. */
  readonly #rdbs = new Map<string, RdbFile>();
  readonly #aofs = new Map<string, AofFiles>();
  /** Node → the texts that are in its folder as far as its server knows. */
  readonly #rdbOf = new Map<string, string>();
  readonly #aofOf = new Map<string, string>();
  readonly restorations: Restoration[] = [];

  /** `pathOf`: where a path that a server sees lies on the host. */
  constructor(site: DockerRuntime, files: ContainerFiles, pathOf: (node: string, path: string) => string) {
    this.#site = site;
    this.#files = files;
    this.#folders = new Map(
      site.deployment.redis.map(({ name, config, server }) => {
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
    return processOf(this.#site.play.cluster, node).disk as RedisDisk;
  }

  #write(path: string, text: string): void {
    makeFolder(this.#files, posix.dirname(path), true);
    writeFile(this.#files, path, text);
  }

  #manifest({ aofPath, isAofFolder }: Folder): string {
    return isAofFolder ? posix.join(aofPath, 'appendonly.aof.1.incr.aof') : aofPath;
  }

  #textAt(path: string): string | null {
    return entryOf(this.#files, path)?.kind === 'file' ? readFile(this.#files, path).text : null;
  }

  /** Shows what the servers have written since. */
  refresh(): void {
    for (const [node, folder] of this.#folders) {
      const { rdb, aof } = this.#disk(node);
      if (rdb !== null && this.#rdbs.get(this.#rdbOf.get(node) ?? '') !== rdb) {
        const text = `REDIS0010 data set ${this.#rdbs.size + 1} of ${node}\n`;
        this.#rdbs.set(text, rdb);
        this.#rdbOf.set(node, text);
        this.#write(posix.join(folder.path, folder.rdbName), text);
      }
      const known = this.#aofs.get(this.#aofOf.get(node) ?? '');
      if (aof !== null && (known?.base !== aof.base || known.commands.length !== aof.commands.length)) {
        const text = `append-only file ${this.#aofs.size + 1} of ${node}\n`;
        this.#aofs.set(text, { ...aof, commands: [...aof.commands], writtenWallUs: [...aof.writtenWallUs] });
        this.#aofOf.set(node, text);
        this.#write(this.#manifest(folder), text);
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

  /** A server that starts finds what is in its folder now. */
  beforeStart(node: string): void {
    const folder = this.#folders.get(node);
    if (folder === undefined) return;
    const disk = this.#disk(node);
    const { config } = this.#site.deployment.redis.find(({ name }) => name === node)!;
    const aofText = this.#textAt(this.#manifest(folder));
    if (aofText !== (this.#aofOf.get(node) ?? null)) {
      disk.aof = this.#aofs.get(aofText ?? '') ?? null;
      if (aofText === null) this.#aofOf.delete(node);
      else this.#aofOf.set(node, aofText);
    }
    const text = this.#textAt(posix.join(folder.path, folder.rdbName));
    if (text === (this.#rdbOf.get(node) ?? null)) return;
    const file = this.#rdbs.get(text ?? '') ?? null;
    // A real file of the project: what is in it is not known.
    if (text !== null && file === null) return;
    disk.rdb = file;
    if (text === null) this.#rdbOf.delete(node);
    else this.#rdbOf.set(node, text);
    if (file !== null) this.restorations.push({ node, file, isIgnored: (disk.config ?? config).appendonly });
  }

  /** The folder of a server is gone with its container. */
  forget(node: string): void {
    const folder = this.#folders.get(node);
    if (folder === undefined) return;
    this.#rdbOf.delete(node);
    this.#aofOf.delete(node);
    if (entryOf(this.#files, folder.path) === null) return;
    for (const path of [posix.join(folder.path, folder.rdbName), folder.aofPath]) {
      if (entryOf(this.#files, path) !== null) remove(this.#files, path);
    }
  }

  /** Where a server keeps its data, on the host. */
  folderOf(node: string): string | null {
    return this.#folders.get(node)?.path ?? null;
  }
}
