/** Opens the files and descriptors of a command's redirections. */

import { isMissingFile, reasonOf, refuse, ShellCommandError, ShellError } from '../common/shellErrors.ts';
import { checkLength, descriptorOf, type ShellStream } from '../common/streams.ts';
import { replaceUnknown } from '../common/unknownText.ts';
import { expandText, expandWords } from './expansion.ts';
import type { Shell } from './shell.ts';
import { reportUnknown } from './skippedCommands.ts';
import type { Redirection } from './syntax.ts';

function fail({ dialect }: Shell, message: string): never {
  throw new ShellCommandError(message, dialect === 'dash' ? 2 : 1);
}

async function openFile(shell: Shell, operator: string, path: string): Promise<ShellStream> {
  const { fs, host } = shell.process;
  if (operator === '<') return { text: await fs.readFile(path), path };
  if (/^\/proc\/1\/fd\/[12]$/.test(path))
    return { text: '', write: (text) => host.log(replaceUnknown(text, '…')) };
  if (operator.endsWith('>>') || path.startsWith('/dev/tcp/')) {
    await fs.appendFile(path, '');
    return { text: '', path, write: (text) => fs.appendFile(path, text) };
  }
  if (operator === '<>') refuse('the redirection <>');
  if (operator !== '>|' && shell.state.options.has('noclobber') && (await fs.exists(path)))
    fail(shell, `cannot create ${path}: File exists`);
  await fs.writeFile(path, '');
  let offset = 0;
  const write = async (text: string) => {
    const old = await fs.readFile(path).catch(() => null);
    const start = offset;
    offset += text.length;
    checkLength(offset);
    if (old !== null)
      await fs.writeFile(path, old.slice(0, start).padEnd(start, '\0') + text + old.slice(offset));
  };
  return { text: '', path, write };
}

/** Changes the streams of the process. `replaced` gets those that were there before. */
export async function redirect(
  shell: Shell,
  { fd, operator, target }: Redirection,
  replaced: Record<number, ShellStream | undefined>,
): Promise<void> {
  const { process } = shell;
  const set = (stream?: ShellStream, isBoth = false) => {
    for (const each of isBoth ? [1, 2] : [fd ?? Number(operator[0] !== '<')]) {
      if (!(each in replaced)) replaced[each] = process.streams[each];
      process.streams = { ...process.streams, [each]: stream };
    }
  };
  if (operator.startsWith('<<')) {
    const text = await expandText(shell, target).catch((error) =>
      error instanceof ShellError ? refuse('a here-document that fails') : Promise.reject(error),
    );
    if (shell.dialect === 'ash' && shell.substitutionStatus === 2)
      refuse('a here-document whose command fails in ash');
    return set({ text: operator === '<<<' ? `${text}\n` : text });
  }
  const [name, further] = shell.isBash
    ? await expandWords(shell, [target])
    : [await expandText(shell, target)];
  if (name === undefined || further !== undefined) fail(shell, 'ambiguous redirect');
  await reportUnknown(process, name);
  if (operator.endsWith('&')) {
    if (name === '-') return set();
    if (/^\d+$/.test(name))
      return set(process.streams[Number(name)] ?? fail(shell, `${name}: Bad file descriptor`));
    if (shell.dialect === 'dash' || fd !== null) refuse(`${operator} with a file name`);
  }
  const isBoth = operator.includes('&');
  const open =
    name === '/dev/null' ? { text: '', isDiscarded: true, write() {} } : process.streams[descriptorOf(name)];
  try {
    set(open ?? (await openFile(shell, operator, process.fs.resolvePath(shell.state.cwd, name))), isBoth);
  } catch (error) {
    const reason = reasonOf(error);
    fail(
      shell,
      operator === '<'
        ? `${name}: ${reason}`
        : `cannot create ${name}: ${isMissingFile(error) ? 'Directory nonexistent' : reason}`,
    );
  }
}
