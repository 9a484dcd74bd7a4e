/** Removes the comments of stored scripts and configurations. Line numbers stay. */
import { ALLOW_COMMENT } from '../deployment/allowedRules.ts';
import { assignmentsIn, type ContainerText, isCode, isEnvFile, isShellScript } from './containerTexts.ts';
import { lowerWordsOf, redisWords } from './publicWords.ts';
import { callOf, innerScriptsOf, outlineOf, replaceSpans, type TextSpan } from './scriptOutline.ts';

const COMMENT_LINE = /(?<=^[ \t]{0,200})#.*/gm;
const ALWAYS_KEPT = new RegExp(String.raw`^#!\s*\/.*|^${ALLOW_COMMENT.source}`, 'i');

/** The texts for which scripts search files, with the values of their variables. */
function patternsIn(texts: readonly ContainerText[]): string[] {
  const variables = new Map(
    [...texts.flatMap(({ text }) => assignmentsIn(text)), ...texts].map(({ name, text }) => [name, text]),
  );
  return texts
    .filter((each) => isCode(each) && /sed|grep|awk/.test(each.text))
    .flatMap(({ text }) => [text, ...innerScriptsOf(text, outlineOf(text)).map((span) => span.text)])
    .flatMap((text) => outlineOf(text).commands)
    .flatMap((command) => {
      const [program = '', ...args] = callOf(command).map(({ text }) => text);
      const isReply = command.pipedFrom?.words.some(({ text }) => text.endsWith('-cli'));
      return /\b(?:sed|[ef]?grep|awk)$/.test(program) && !isReply
        ? args.filter((word) => word[0] !== '-')
        : [];
    })
    .map((word) =>
      word.replace(/["']/g, '').replace(/\$\{?(\w+)\}?/g, (_, name) => variables.get(name) ?? ' '),
    )
    .flatMap((word) => {
      const parts = [...word.matchAll(/(?<!\w)s([/|#@,:~%!])(.*?)\1|(?<=^|[\s;,{~!])\/(.*?)\//g)];
      return parts.length === 0 ? word : parts.map((match) => match[2] ?? match[3]!);
    })
    .flatMap((pattern) => pattern.split('|'));
}

/** A comment that a script may read or edit stays, without the words that are neither public nor searched for. */
export function commentRemover(
  texts: readonly ContainerText[],
  publicWords: ReadonlySet<string>,
  hasBitnami: boolean,
): (text: ContainerText) => string {
  const patterns = patternsIn(texts).filter((pattern) => !/^\^\w/.test(pattern));
  const searches = patterns
    .map((pattern) => lowerWordsOf(pattern.replace(/\\\w|\[[^\]]*\]+|\{[\d,\\]+\}/g, ' ')))
    .filter(({ length }) => length > 0);
  const searched = [...new Set(searches.flat())];
  // Bitnami's set-up puts a setting in the place of its commented-out line.
  const editsDirectives = hasBitnami || patterns.some((pattern) => pattern.includes('#'));
  const readsItself = texts.some(({ text }) => /\b(?:sed|grep|awk) .*\$\{?(?:0|BASH_SOURCE)/.test(text));
  const maskWord = (word: string, lower = word.toLowerCase()) =>
    publicWords.has(lower) || searched.includes(lower) || /^\d{1,6}(?:[kmg]b?)?$/.test(lower)
      ? word
      : `${searched.find((part) => lower.includes(part)) ?? ''}xxx`;
  const remove = (comment: string) => ALWAYS_KEPT.exec(comment)?.[0] ?? '';
  const removeUnread = (comment: string): string => {
    const lower = comment.toLowerCase();
    const isRead =
      searches.some((words) => words.every((word) => lower.includes(word))) ||
      (editsDirectives && redisWords().has(/[a-z]+/i.exec(comment)?.[0] ?? ''));
    return (
      remove(comment) ||
      (isRead
        ? comment.replace(/\$\{?[A-Z_]+|[\p{L}\d]+/gu, (word) => (word[0] === '$' ? word : maskWord(word)))
        : '')
    );
  };

  function inScript(script: string): string {
    const outline = outlineOf(script);
    // A comment in quotes may end in a continuation, hold a command, or be followed by an escaped line.
    const inLiteral = (comment: string) =>
      comment.replace(
        /^.*?(?=\\n|\\$|\$\(|`|$)/,
        (head) => removeUnread(head) || (head === comment ? '' : '#'),
      );
    return replaceSpans(script, [
      ...outline.comments.map((span): [TextSpan, string] => [
        span,
        (readsItself ? removeUnread : remove)(span.text),
      ]),
      ...innerScriptsOf(script, outline).map((span): [TextSpan, string] => [span, inScript(span.text)]),
      ...outline.literals
        .filter(({ text }) => text.includes('\n'))
        .map((span): [TextSpan, string] => [span, span.text.replace(COMMENT_LINE, inLiteral)]),
    ]);
  }

  return (each) => {
    const { kind, name, text } = each;
    if (isShellScript(each) || (kind === 'file' && isEnvFile(text))) return inScript(text);
    // A single line may be a password.
    if (!text.trim().includes('\n') && !(kind === 'file' && isCode(each))) return text;
    if (name.endsWith('.lua')) return text.replace(/^[ \t]*--(?!\[\[|.*\]\]).*/gm, '');
    if (/^\[(?:supervisord|program:.*)\]/m.test(text)) return text.replace(/(?:^|[ \t])[;#].*/gm, '');
    return text.replace(COMMENT_LINE, removeUnread).replace(/^([^#"'\n]*\S[ \t]+)# .*/gm, '$1# xxx');
  };
}
