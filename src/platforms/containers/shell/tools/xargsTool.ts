import { withoutEscapes } from '../common/escapes.ts';
import { refuse } from '../common/shellErrors.ts';
import { execResult } from '../execResult.ts';
import { invocationOf } from './processTools.ts';
import { countOf, isBusybox, linesOf, type OptionTool } from './toolCalls.ts';

const unquoted = (text: string): string =>
  text.replace(
    /"([^"]*)"|'([^']*)'|\\(.)|["'\\]/gs,
    (_, double, single, escaped) => double ?? single ?? escaped ?? refuse('xargs with an unmatched quote'),
  );

export const xargs: OptionTool = async ({ values, rest }, context, process) => {
  const isGnu = !isBusybox(process, 'xargs');
  const command = rest.length === 0 ? ['echo'] : rest;
  const delimiter = withoutEscapes(values.get('d') ?? (values.has('0') ? '\0' : ''), /\\./);
  const placeholder = values.get('I');
  const wordsOf = (line: string): string[] => {
    if (delimiter) return [line];
    if (placeholder !== undefined)
      return line.trim() === '' ? [] : [isGnu ? unquoted(line.trimStart()) : line.trimStart()];
    return (
      line.trimStart().match(isGnu ? /(?:"[^"]*"|'[^']*'|\\.|[^ \t])+/gs : /(?:"[^"]*"|'[^']*'|\\.|\S)+/gs) ??
      []
    ).map(unquoted);
  };
  // For `-L`, a trailing blank continues a line.
  const lines = linesOf(
    values.has('L') ? context.stdin.replace(/[ \t]\n+/g, ' ') : context.stdin,
    delimiter || '\n',
  )
    .map(wordsOf)
    .filter(({ length }) => length > 0);
  const items = values.has('L') ? lines : lines.flat().map((word) => [word]);
  const size =
    placeholder === undefined
      ? Math.max(1, countOf(values.get('n') ?? values.get('L') ?? `${items.length}`))
      : 1;
  if (items.length === 0 && !values.has('r') && placeholder === undefined) items.push([]);
  let status = 0;
  while (items.length > 0) {
    const batch = items.splice(0, size).flat();
    const words =
      placeholder === undefined
        ? [...command, ...batch]
        : command.map((word) => word.split(placeholder).join(batch[0]));
    const { exitCode } = await process.runWords(invocationOf(words, context, process), {
      streams: process.streams,
    });
    if (exitCode === 127 || exitCode === 255) return execResult('', exitCode === 255 ? 124 : exitCode);
    if (exitCode !== 0) status = 123;
  }
  return execResult('', status);
};
