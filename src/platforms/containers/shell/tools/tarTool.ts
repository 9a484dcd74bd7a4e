import { posix } from 'node:path';
import { hasOption, optionOf } from '../../../../util/parsing/commandOptions.ts';
import { readOptions } from '../common/optionTable.ts';
import type { ExecResult } from '../execResult.ts';
import { execResult } from '../execResult.ts';
import type { ToolContext } from '../scriptHost.ts';
import { joinLines } from './toolCalls.ts';

interface ArchiveEntry {
  readonly path: string;
  readonly text: string;
}

const ARCHIVE_HEADER = 'archive\n';

/**
 * Simulates `tar` for creating (`c`), extracting (`x`) and listing (`t`). An archive is JSON text after a
 * header line.
 */
export async function tar(args: readonly string[], context: ToolContext): Promise<ExecResult> {
  const { cwd, fs } = context;
  const dashedArgs =
    args[0] !== undefined && !args[0].startsWith('-') ? [`-${args[0]}`, ...args.slice(1)] : args;
  const options = readOptions('tar', dashedArgs);
  const listed = (entries: ArchiveEntry[]) =>
    hasOption(options, 'v', 't') ? joinLines(entries.map(({ path }) => path)) : '';
  const folder = fs.resolvePath(cwd, optionOf(options, 'C') ?? '.');
  const name = optionOf(options, 'f') ?? '-';
  const archive = fs.resolvePath(cwd, name);
  if (hasOption(options, 'c')) {
    const entries: ArchiveEntry[] = [];
    const missing: string[] = [];
    const add = async (path: string): Promise<void> => {
      const full = fs.resolvePath(folder, path);
      if (!(await fs.exists(full))) missing.push(path);
      else if ((await fs.stat(full)).isDirectory) {
        for (const each of await fs.readdir(full)) await add(posix.join(path, each));
      } else if (full !== archive)
        entries.push({ path: path.replace(/^\/+/, ''), text: await fs.readFile(full) });
    };
    for (const path of options.rest) await add(path);
    const text = ARCHIVE_HEADER + JSON.stringify(entries);
    if (name !== '-') await fs.writeFile(archive, text);
    return {
      stdout: name === '-' ? text : listed(entries),
      stderr:
        missing.map((path) => `tar: ${path}: No such file or directory\n`).join('') +
        (missing.length > 0 ? 'tar: error exit delayed from previous errors\n' : ''),
      exitCode: missing.length > 0 ? 1 : 0,
    };
  }
  if (name !== '-' && !(await fs.exists(archive)))
    return execResult('', 1, `tar: can't open '${name}': No such file or directory\n`);
  const text = name === '-' ? context.stdin : await fs.readFile(archive);
  if (!text.startsWith(ARCHIVE_HEADER)) return execResult('', 1, 'tar: invalid tar magic\n');
  const entries = JSON.parse(text.slice(ARCHIVE_HEADER.length)) as ArchiveEntry[];
  if (hasOption(options, 't')) return execResult(listed(entries));
  for (const each of entries) {
    const path = fs.resolvePath(folder, each.path);
    await fs.mkdir(posix.dirname(path), { recursive: true });
    await fs.writeFile(path, each.text);
  }
  return execResult(listed(entries));
}
