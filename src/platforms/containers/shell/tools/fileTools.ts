/** Tools that work on files and their names. */

import { posix } from 'node:path';
import { mountOf } from '../../containerFiles.ts';
import { refuse, ShellCommandError, UnknownData } from '../common/shellErrors.ts';
import { shownOption } from '../common/shownOption.ts';
import { execResult } from '../execResult.ts';
import type { Tool } from '../scriptHost.ts';
import { libraryTool, runLibrary } from './libraryTools.ts';
import { invocationOf } from './processTools.ts';
import { isBusybox, linesOf, type OptionTool, onlyShown, readInputs } from './toolCalls.ts';

const install: OptionTool = async ({ values, rest }, context) => {
  if (values.has('d')) return runLibrary('mkdir', ['-p', ...rest], context);
  const { fs, cwd } = context;
  const target = fs.resolvePath(cwd, rest.at(-1) ?? '');
  if (values.has('D')) await fs.mkdir(posix.dirname(target), { recursive: true });
  const result = await runLibrary('cp', rest, context);
  if (result.exitCode !== 0) return result;
  const copies = (await fs.stat(target)).isDirectory
    ? rest.slice(0, -1).map((path) => `${target}/${posix.basename(path)}`)
    : [target];
  return runLibrary('chmod', [values.get('m') ?? '755', ...copies], context);
};

const mktemp: OptionTool = async ({ values, rest: [template] }, { cwd, fs, exportedEnv }) => {
  const folder =
    values.get('p') ?? (template === undefined || values.has('t') ? exportedEnv.TMPDIR || '/tmp' : null);
  if (template?.endsWith('XXX') === false) refuse('this template of mktemp');
  for (let number = 1; ; number++) {
    const name = `${folder === null ? '' : `${folder}/`}${template ?? 'tmp.XXXXXX'}`.replace(
      /X+$/,
      ({ length }) => `${number}`.padStart(length, '0'),
    );
    const path = fs.resolvePath(cwd, name);
    if (await fs.exists(path)) continue;
    if (!values.has('u')) await (values.has('d') ? fs.mkdir(path) : fs.writeFile(path, ''));
    return execResult(`${name}\n`);
  }
};

/** `cmp` and `diff`. */
const compare: OptionTool = async (options, context, process) => {
  if (options.rest.length !== 2) refuse(`this form of ${context.name}`);
  const [[first, second], errors] = await readInputs(options.rest, context);
  if (errors !== '' || first!.text === second!.text) return execResult('', errors === '' ? 0 : 2, errors);
  if (options.values.has('s')) return execResult('', 1);
  if (!options.values.has('q') && !process.streams[1]?.isDiscarded) refuse(`the output of ${context.name}`);
  return execResult(`Files ${options.rest.join(' and ')} differ\n`, 1);
};

const ls: OptionTool = async (options, context, process) => {
  if (options.all.some(([name]) => !/^[aAdrh]$/.test(name))) onlyShown(process, 'ls for more than names');
  const all = options.all.filter(([name]) => /^[aAdrlhtR]$/.test(name));
  const result = await libraryTool({ ...options, all }, context, process);
  return { ...result, exitCode: result.exitCode && 2 - Number(isBusybox(process, 'ls')) };
};

/** `cp` and `mv`. The library's `-v` prints other paths. */
const copy: OptionTool = async (given, context, process) => {
  const folder = given.values.get('t');
  const options = folder === undefined ? given : { ...given, rest: [...given.rest, `${folder}/`] };
  const { fs, cwd, name } = context;
  const [from = '', to = '', further] = options.rest;
  const statOf = (path: string) => fs.stat(fs.resolvePath(cwd, path)).catch(() => null);
  if (to.endsWith('/') && (await statOf(to)) === null && (await statOf(from))?.isFile)
    throw new ShellCommandError(`cannot create '${to}': No such file or directory`);
  if (
    (options.values.has('R') || options.values.has('P')) &&
    (await fs.lstat(fs.resolvePath(cwd, from)).catch(() => null))?.isSymbolicLink
  )
    refuse('cp -R on a link');
  const target = (await statOf(to))?.isDirectory ? `${to.replace(/\/$/, '')}/${posix.basename(from)}` : to;
  if (options.values.has('T') && target !== to) refuse(`${name} -T on a folder`);
  if (options.values.has('u') && (await statOf(target)) !== null) {
    // Files have no times, but what the container has written is newer than what it was given.
    const { files } = process.host.container;
    const isGiven = (word: string, path = fs.resolvePath(cwd, word)) =>
      files.image.has(path) || mountOf(files, path)?.readOnly || !files.written.has(path);
    if (isGiven(target) || !isGiven(from)) await process.refuse('cp -u on files whose times are unknown');
  }
  const all = options.all
    .filter(([option]) => !'tTP'.includes(option))
    .map(([option, value]): [string, string] => [option === 'u' ? 'n' : option, value]);
  const result = await libraryTool({ ...options, all }, context, process);
  if (result.stdout === '') return result;
  if (further !== undefined || options.values.has('R')) onlyShown(process, `${name} -v`);
  return further
    ? result
    : execResult(`${name === 'mv' && !isBusybox(process, name) ? 'renamed ' : ''}'${from}' -> '${target}'\n`);
};

const ln: OptionTool = async (options, context, process) => {
  const { fs, cwd } = context;
  const [from = '', to = '.', further] = options.rest;
  if (!options.values.has('s') || further !== undefined) refuse('ln for more than one symbolic link');
  const stat = await fs[options.values.has('n') ? 'lstat' : 'stat'](fs.resolvePath(cwd, to)).catch(
    () => null,
  );
  return libraryTool(
    { ...options, rest: [from, stat?.isDirectory ? `${to}/${posix.basename(from)}` : to] },
    context,
    process,
  );
};

/** Also `realpath`. */
const readlink: OptionTool = async (options, context, process) => {
  const { fs, cwd, name } = context;
  if (name === 'readlink' && !options.values.has('f')) return libraryTool(options, context, process);
  if (options.rest.length !== 1) refuse(`${name} for several paths`);
  const path = fs.resolvePath(cwd, options.rest[0]!);
  const real = await fs
    .realpath(path)
    .catch(async () => posix.join(await fs.realpath(posix.dirname(path)), posix.basename(path)));
  return execResult(`${real}\n`);
};

const nameTool: OptionTool = ({ values, rest }, { name }) => {
  if (rest.length === 0) throw new ShellCommandError('missing operand');
  if (rest.length > (name === 'basename' && !values.has('s') ? 2 : 1)) refuse(`${name} with several names`);
  const [path = '', suffix = values.get('s')] = rest;
  if (name === 'dirname') return execResult(`${posix.dirname(path).replace(/(?<=.)\/+$/, '')}\n`);
  const base = posix.basename(path) || path.slice(0, 1);
  return execResult(
    `${suffix && base !== suffix && base.endsWith(suffix) ? base.slice(0, -suffix.length) : base}\n`,
  );
};

/** Files have no owners. Entry points search for those that their user does not own, so none is found. */
export const find: Tool = async (args, context, process) => {
  if (/(?:!|-not) -(?:user|group|uid|gid) /.test(args.join(' '))) return execResult();
  const end = [...args, '-exec'].indexOf('-exec');
  const [tests, command] = [args.slice(0, end), args.slice(end + 1, -1)];
  const unknown = tests.find((word) =>
    /^-(?!(?:i?name|path|type|m(?:ax|in)depth|empty|not|o|a|print0?|delete|prune)$)/.test(word),
  );
  if (unknown !== undefined) refuse(`find with the option ${shownOption(unknown)}`);
  const found = await runLibrary('find', tests, context);
  if (end === args.length) return found;
  if (
    !/^[;+]$/.test(args.at(-1)!) ||
    command.includes(';') ||
    tests.some((word) => /^-(?:o|print0?|delete)$/.test(word))
  )
    refuse('this form of find -exec');
  const [paths, isBatch] = [linesOf(found.stdout), args.at(-1) === '+'];
  const calls =
    isBatch && paths.length > 0
      ? [[...command.slice(0, -1), ...paths]]
      : paths.map((path) => command.map((word) => word.split('{}').join(path)));
  for (const words of calls) {
    const { exitCode } = await process.runWords(invocationOf(words, context, process), {
      streams: process.streams,
    });
    if (isBatch && exitCode !== 0) found.exitCode = 1;
  }
  return { ...found, stdout: '' };
};

export const FILE_TOOLS: Readonly<Record<string, OptionTool>> = {
  basename: nameTool,
  cmp: compare,
  diff: compare,
  dirname: nameTool,
  du: (options, context, process) => {
    onlyShown(process, 'du');
    return libraryTool(options, context, process);
  },
  install,
  ls,
  mktemp,
  cp: copy,
  mv: copy,
  mkdir: (options, context, process) =>
    options.rest.includes('.') && !options.values.has('p')
      ? refuse('mkdir .')
      : libraryTool(options, context, process),
  rm: (options, context, process) =>
    libraryTool(
      options.values.has('f') ? { ...options, rest: options.rest.filter(Boolean) } : options,
      context,
      process,
    ),
  ln,
  readlink,
  realpath: readlink,
  stat: async (options, context, process) => {
    const result = await libraryTool(options, context, process);
    if (result.exitCode !== 0 || !/%[^sn]/.test(options.values.get('c') ?? '%a')) return result;
    throw new UnknownData('stat for more than a size');
  },
  truncate: async ({ values, rest }, { fs, cwd }) => {
    if (values.get('s') !== '0') refuse('truncate to another size than 0');
    for (const path of rest) await fs.writeFile(fs.resolvePath(cwd, path), '');
    return execResult();
  },
};
