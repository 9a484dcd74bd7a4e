/** A block of a document → the lines that a person types into a shell, without prompts and outputs. */

import type { TypedLine } from './step.ts';
import { firstWord, isCommand, isRedisCommand, isShellStart } from './words.ts';

export interface Typed {
  readonly lines: readonly TypedLine[];
  /** What stands in the block as the answer. */
  readonly shown: readonly string[];
  readonly skipped: string | null;
}

const SHELL_PROMPT = /^\s*(?:\[?[\w.-]+@[\w.-]+(?:[:\s][^$#%>]*)?\]?\s*)?[$%❯➜]\s+(?=\S)/;
const ROOT_PROMPT = /^\s*\[?[\w.-]+@[\w.-]+(?:[:\s][^$#%>]*)?\]?\s*#\s+(?=\S)/;
/** `127.0.0.1:26379> ` */
const REDIS_PROMPT = /^\s*(?:[\w.-]+:\d+(?:\[\d+\])?|redis|valkey|not connected)>\s*/;

/** What a reader has to put in. */
const PLACEHOLDER =
  /<(?!<)[a-zA-Z][\w .:/|-]*[\w]>|\$\{?\bYOUR_|\bYOUR[-_][A-Z]|\byour[-_](?:password|host|ip|server|domain)\b|\{\{\s*[a-z_]+\s*\}\}(?!')|\b[xX]{3}\.[xX]{3}|\[(?:your|the)[ -][a-z -]+\]|\[(?:service|container|node|host|pod)(?:[ _-](?:name|id))?\]/;

export function placeholderIn(text: string): string | null {
  const bare = text
    .replace(/<<-?\s*['"]?\w+['"]?/g, '')
    .replace(/--format[= ]('[^']*'|"[^"]*")|-f ('[^']*'|"[^"]*")/g, '');
  return PLACEHOLDER.exec(bare)?.[0] ?? null;
}

const HEREDOC = /<<-?\s*(['"]?)(\w+)\1/;

/** Calls of redis-cli, or of a shell in a container, that wait for what is typed next. */
const OPENS_REDIS =
  /(?:^|\s)(?:redis|valkey)-cli(?:\s+(?:-[hpanu]\s*\S+|--user \S+|--pass \S+|--?[a-z][\w-]*))*\s*$/;
const OPENS_SHELL =
  /^(?:sudo\s+)?(?:docker(?:[- ]compose(?:\s+-\S+\s+\S+)*)?|podman|kubectl)\s+exec\s.*\s(?:--\s+)?(?:\/bin\/)?(?:ba|a)?sh\s*$/;

export type Session = { readonly opener: string; readonly kind: 'redis' | 'shell' };

export function opensSession(line: string): Session | null {
  const bare = line.replace(/\s+#.*$/, '').trim();
  if (/[|<>;&]/.test(bare)) return null;
  if (OPENS_REDIS.test(bare) && !/^\s*(?:#|apt|yum|which|alias)/.test(bare))
    return { opener: bare, kind: 'redis' };
  return OPENS_SHELL.test(bare) ? { opener: bare, kind: 'shell' } : null;
}

const END = 'WHAT_IS_TYPED';

/** The lines as one call of a shell, with what is typed into the program as its input. Nobody types remarks into Redis. */
function asInput({ opener, kind }: Session, typed: readonly TypedLine[], line: number): TypedLine[] {
  const isRemark = ({ text }: TypedLine) => kind === 'redis' && text.startsWith('#');
  const said = typed.filter((each) => !isRemark(each));
  return [
    { text: `TYPED=1 ${opener} <<'${END}'`, line },
    ...(said.length === 0 ? [{ text: '', line }] : said),
    { text: END, line: typed.at(-1)?.line ?? line },
    ...typed.filter(isRemark),
  ];
}

function withoutPrompts(lines: readonly TypedLine[], prompt: RegExp): Pick<Typed, 'lines' | 'shown'> {
  const typed: TypedLine[] = [];
  const shown: string[] = [];
  let isOpen = false;
  let ending: string | null = null;
  for (const { text, line } of lines) {
    if (ending !== null || isOpen) {
      const rest = ending === null ? text.replace(/^\s*>\s?/, '') : text;
      typed.push({ text: rest, line });
      if (ending !== null && text.trim() === ending) ending = null;
      isOpen = ending === null && rest.endsWith('\\');
    } else if (prompt.test(text)) {
      const rest = text.replace(prompt, '');
      typed.push({ text: rest, line });
      isOpen = rest.endsWith('\\');
      ending = HEREDOC.exec(rest)?.[2] ?? null;
    } else if (REDIS_PROMPT.test(text)) typed.push({ text, line });
    else if (text.trim().startsWith('#')) typed.push({ text, line });
    else shown.push(text);
  }
  return { lines: typed, shown };
}

/** What is typed into programs goes to them; the last of them may still be open when the block ends. */
function withSessions(
  lines: readonly TypedLine[],
  open: Session | null,
): { lines: TypedLine[]; shown: string[]; open: Session | null } {
  const result: TypedLine[] = [];
  const shown: string[] = [];
  let session = open;
  let typed: TypedLine[] = [];
  let openedAt = lines[0]?.line ?? 1;
  const close = () => {
    if (session !== null && typed.length > 0) result.push(...asInput(session, typed, openedAt));
    typed = [];
  };
  const hasPrompts = lines.some(({ text }) => REDIS_PROMPT.test(text));
  for (const each of lines) {
    const bare = each.text.replace(REDIS_PROMPT, '').trim();
    const isPrompted = REDIS_PROMPT.test(each.text);
    if (session !== null) {
      if (/^(?:exit|quit|\^[CD]|ctrl.?[cd])$/i.test(bare)) {
        close();
        session = null;
        continue;
      }
      const isForIt =
        session.kind === 'shell'
          ? !/^docker\b/.test(bare)
          : isPrompted || (!hasPrompts && isRedisCommand(bare));
      if (isForIt || bare === '' || bare.startsWith('#')) {
        if (bare !== '')
          typed.push({
            text: session.kind === 'redis' ? bare.replace(/\s+#\s.*$/, '') : bare,
            line: each.line,
          });
        continue;
      }
      if (hasPrompts && !isShellStart(bare)) {
        shown.push(each.text);
        continue;
      }
      close();
      session = null;
    }
    const opened = opensSession(each.text);
    if (opened !== null) {
      session = opened;
      openedAt = each.line;
      // Without anything to type, it says hello.
      const isLast = each === lines.at(-1);
      if (isLast) result.push(...asInput(opened, [], each.line));
    } else if (isPrompted) {
      session = { opener: openerFor(each.text, bare), kind: 'redis' };
      openedAt = each.line;
      typed = [{ text: bare, line: each.line }];
    } else result.push(each);
  }
  close();
  return { lines: result, shown, open: session };
}

/** Who types SENTINEL ... is at a Sentinel, wherever that runs. */
export function openerFor(prompt: string, command: string): string {
  const port = /:(\d+)(?:\[\d+\])?>/.exec(prompt)?.[1];
  const isSentinel = port === undefined ? /^sentinel\b/i.test(command) : port.startsWith('26');
  return isSentinel ? 'at-a-sentinel' : 'at-the-master';
}

/** Commands that a document makes itself: functions and aliases. */
export function definedIn(lines: readonly TypedLine[]): string[] {
  return lines.flatMap(({ text }) => {
    const [, named, called, alias] =
      /^\s*(?:function\s+([\w-]+)|([\w-]+)\s*\(\)|alias\s+([\w-]+)=)/.exec(text) ?? [];
    return named ?? called ?? alias ?? [];
  });
}

/** `open`: the program that the block before this one has left waiting; `own`: commands of the document's own. */
export function typedIn(
  text: string,
  firstLine: number,
  language: string,
  open: Session | null,
  own: ReadonlySet<string>,
): Typed & { readonly open: Session | null } {
  const all = text.split('\n').map((each, index) => ({ text: each, line: firstLine + index }));
  const prompt = [SHELL_PROMPT, ROOT_PROMPT].find((each) => all.some((line) => each.test(line.text)));
  const { lines, shown } = prompt === undefined ? { lines: all, shown: [] } : withoutPrompts(all, prompt);
  const skip = (skipped: string) => ({ lines: [], shown: [], skipped, open });
  const said = lines.map((each) => each.text.trim()).filter((each) => each !== '' && !each.startsWith('#'));
  if (said.length === 0) return skip('there is nothing to type');
  const placeholder = placeholderIn(said.join('\n'));
  if (placeholder !== null) return skip(`a reader has to put something in for ${placeholder}`);
  const isRedisOnly = said.every((each) => REDIS_PROMPT.test(each) || isRedisCommand(each));
  const isShell = prompt !== undefined || said.some((each) => isCommand(each) || own.has(firstWord(each)));
  if (!isShell && !isRedisOnly && open === null) {
    return skip(language === '' ? 'it is no command' : 'nothing of it is a command that concerns Redis');
  }
  const session =
    isRedisOnly && open === null && !REDIS_PROMPT.test(said[0]!)
      ? { opener: openerFor('', said[0]!), kind: 'redis' as const }
      : open;
  const {
    lines: typed,
    shown: between,
    open: left,
  } = withSessions(
    lines,
    isRedisOnly || (open?.kind === 'shell' && !/^(?:sudo )?docker/.test(said[0]!)) ? session : null,
  );
  return { lines: typed, shown: [...shown, ...between], skipped: null, open: left };
}
