/** The files that a process sees: the container's own, and those that the kernel and the runtime provide. */

import type { IFileSystem } from 'just-bash/browser';
import { decodeVerbatim, encodeVerbatim } from '../../../../util/text/rawBytes.ts';
import { FileError, mountOf } from '../../containerFiles.ts';
import { fromBytes } from '../common/escapes.ts';
import { descriptorOf, readAll, writeTo } from '../common/streams.ts';
import { unknownIn } from '../common/unknownText.ts';
import type { ScriptHost, ShellProcess } from '../scriptHost.ts';
import { pseudoRandomHex } from '../tools/opensslTool.ts';
import { createBashFileSystem, PROGRAM_STAT } from './bashFileSystem.ts';

type SystemFile = (host: ScriptHost) => string | Promise<string>;

const hostname: SystemFile = ({ container }) => `${container.hostname}\n`;
const hosts: SystemFile = async (host) =>
  `127.0.0.1\tlocalhost\n${await host.ownAddress()}\t${[...new Set([await host.ownFullName(), host.container.hostname])].join('\t')}\n`;

const SYSTEM_FILES: ReadonlyMap<string, SystemFile> = new Map([
  ['/dev/null', () => ''],
  ['/dev/urandom', (host) => pseudoRandomHex(host, 1024)],
  ['/etc/hostname', hostname],
  ['/etc/hosts', hosts],
  ['/proc/sys/kernel/hostname', hostname],
]);

const PROCESS_FOLDER = /^\/proc\/(?:1|self)$/;
const LOG_FILE = /\.log$|\/logs?\//;
const TCP_PATH = /^\/dev\/tcp\/([^/]+)\/(\d+)$/;

export function createProcessFileSystem(process: ShellProcess): IFileSystem {
  const { host } = process;
  const { files } = host.container;
  const inner = createBashFileSystem(
    files,
    (name) => host.hasAnyProgram || process.hasCommand(name),
    (use) => host.withFiles(use),
  );
  const systemFile = (path: string): SystemFile | undefined => {
    const stream = process.streams[descriptorOf(path)];
    if (stream !== undefined) return () => readAll(stream);
    return mountOf(files, path) === undefined ? SYSTEM_FILES.get(path) : undefined;
  };

  /** Opens bash's `/dev/tcp/host/port`. False for any other path. */
  async function connects(path: string, content: string | Uint8Array = ''): Promise<boolean> {
    const [, name, port] =
      (process.dialect !== 'dash' && process.dialect !== 'ash' && TCP_PATH.exec(path)) || [];
    if (name === undefined) return false;
    if (content.length > 1) await host.unsimulated('it sends data through /dev/tcp');
    const query = { host: name, port: Number(port), commands: [], connectTimeoutUs: null, timeoutUs: null };
    if ((await host.query(process, query)).failure !== null) throw new FileError('ECONNREFUSED', path);
    return true;
  }

  async function readSpecial(path: string): Promise<string | null> {
    if (await connects(path)) return '';
    const file = systemFile(path);
    if (file === undefined) return null;
    // Scripts append to /etc/hosts.
    return (await file(host)) + (await inner.readFile(path).catch(() => ''));
  }

  const statWith = (stat: IFileSystem['stat']) => async (path: string) => {
    if (PROCESS_FOLDER.test(path)) return { ...PROGRAM_STAT, isFile: false, isDirectory: true };
    return systemFile(path) === undefined ? stat(path) : { ...PROGRAM_STAT, mode: 0o644, identity: path };
  };

  const writeWith =
    (write: IFileSystem['writeFile']): IFileSystem['writeFile'] =>
    async (path, content, encoding) => {
      const text =
        typeof content !== 'string'
          ? decodeVerbatim(content)
          : encoding === 'binary'
            ? fromBytes(content)
            : content;
      const stream = process.streams[descriptorOf(path)];
      if (stream !== undefined) await writeTo(stream, text);
      else if (path !== '/dev/null' && !(await connects(path, text))) {
        const what = LOG_FILE.test(path) ? null : unknownIn(text);
        if (what !== null) await process.refuse(what);
        await write(path, text);
      }
    };

  return {
    ...inner,
    readFile: async (path) => (await readSpecial(path)) ?? inner.readFile(path),
    readFileBuffer: async (path) => {
      const text = await readSpecial(path);
      return text === null ? inner.readFileBuffer(path) : encodeVerbatim(text);
    },
    writeFile: writeWith(inner.writeFile),
    appendFile: writeWith(inner.appendFile),
    cp: async (from, to) =>
      systemFile(from) === undefined ? inner.cp(from, to) : inner.writeFile(to, (await readSpecial(from))!),
    exists: async (path) => systemFile(path) !== undefined || PROCESS_FOLDER.test(path) || inner.exists(path),
    stat: statWith(inner.stat),
    lstat: statWith(inner.lstat),
  };
}
