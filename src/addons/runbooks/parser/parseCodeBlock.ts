/**
 * Extracts the shell commands from a runbook's code block, separating them from prompts and sample output.
 */

import {
  HEREDOC,
  hasPlaceholder,
  splitOffOutput,
  withoutPlaceholders,
  withRestarts,
  withWaits,
} from './blockLines.ts';
import { firstWord, isRedisCommand, isShellCommand, isShellOnlyCommand } from './commandDetection.ts';
import type { CommandLine } from './runbook.ts';

export interface ParsedCodeBlock {
  readonly lines: readonly CommandLine[];
  /** Lines of the block that are sample output. */
  readonly sampleOutput: readonly string[];
  readonly skipReason: string | null;
  readonly hasPlaceholder?: true;
}

const SHELL_PROMPT =
  /^\s*(?:(?:\(\w+\) )?\[?[\w.-]+@[\w.-]+(?:[:\s][^$#%>]*)?\]?\s*|[\w.-]*:?[~/]\S*\s?|bash-[\d.]+)?(?:➜\s+\S+\s+(?:git:\(\S+\)\s+)?(?:✗\s+)?(?=docker|redis)|[$%❯➜]\s+(?=\S)|(?:PS [^>]*)?(?:\$|>\s*)(?=(?:sudo )?docker|redis-cli))/;
const ROOT_PROMPT = /^\s*(?:\[?[\w.-]+@[\w.-]+(?:[:\s][^$#%>]*)?\]?|\/[\w/]* )\s*#\s+(?=\S)/;
/** A bare `#` is a prompt only in a block that has no other command. */
const BARE_ROOT_PROMPT = /^\s*#\s+(?=docker[ -]|redis-cli\s)/;
/** Lines that are directives of a configuration file, although Redis has commands of the same name. */
const DIRECTIVE =
  /^(?:sentinel\s+(?:monitor|down-after-milliseconds|failover-timeout|parallel-syncs|auth-\w+|resolve-hostnames|announce-\w+|known-\w+)\s|(?:port|bind|dir|requirepass|masterauth|appendonly|maxmemory|protected-mode|daemonize)\s+\S+$|save \d|(?:replica|slave)of (?!no one))/;
/** Matches a redis-cli prompt such as `127.0.0.1:26379> `. */
const REDIS_PROMPT =
  /^\s*(?:(?:redis )?[\w.-]+:\d+(?:\[\d+\])?|redis(?:-cli)?|valkey|sentinel|not connected)?>\s*(?![\s>])/;

/** Commands that open an interactive session: redis-cli without a command, and a shell in a container. */
const OPENS_REDIS =
  /(?:^|\s)(?:redis|valkey)-cli(?:\s+(?:-[hpanu]\s*\S+|--user \S+|--pass \S+|--?[a-z][\w-]*))*\s*$/;
const OPENS_SHELL =
  /^(?:sudo\s+)?(?:docker(?:[- ]compose(?:\s+-\S+\s+\S+)*)?|podman|kubectl)\s+exec\s.*\s(?:--\s+)?(?:\/bin\/)?(?:ba|a)?sh\s*$/;

export type InteractiveSession = { readonly opener: string; readonly kind: 'redis' | 'shell' };

export function sessionOpenedBy(line: string): InteractiveSession | null {
  const bare = line.replace(/\s+#.*$/, '').trim();
  if (/[|<>;&]/.test(bare)) return null;
  if (OPENS_REDIS.test(bare) && !/^\s*(?:#|apt|yum|which|alias)/.test(bare))
    return { opener: bare, kind: 'redis' };
  return OPENS_SHELL.test(bare) ? { opener: bare, kind: 'shell' } : null;
}

const HEREDOC_END = 'WHAT_IS_TYPED';

/**
 * Rewrites an interactive session as one command that reads the input lines from a here-document. In a
 * redis-cli session, comment lines are moved after the here-document, because redis-cli would run them.
 */
function toHeredoc(
  { opener, kind }: InteractiveSession,
  inputLines: readonly CommandLine[],
  line: number,
): CommandLine[] {
  const isComment = ({ text }: CommandLine) => kind === 'redis' && text.startsWith('#');
  const commands = inputLines.filter((each) => !isComment(each));
  return [
    { text: `TYPED=1 ${opener} <<'${HEREDOC_END}'`, line },
    ...(commands.length === 0 ? [{ text: '', line }] : commands),
    { text: HEREDOC_END, line: inputLines.at(-1)?.line ?? line },
    ...inputLines.filter(isComment),
  ];
}

function withoutPrompts(
  lines: readonly CommandLine[],
  prompt: RegExp,
): Pick<ParsedCodeBlock, 'lines' | 'sampleOutput'> {
  const commands: CommandLine[] = [];
  const sampleOutput: string[] = [];
  let isContinued = false;
  let heredocEnd: string | null = null;
  for (const { text, line } of lines) {
    if (heredocEnd !== null || isContinued) {
      const rest = heredocEnd === null ? text.replace(/^\s*>\s?/, '') : text;
      commands.push({ text: rest, line });
      if (heredocEnd !== null && text.trim() === heredocEnd) heredocEnd = null;
      isContinued = heredocEnd === null && rest.endsWith('\\');
    } else if (prompt.test(text)) {
      const rest = text.replace(prompt, '');
      commands.push({ text: rest, line });
      isContinued = rest.endsWith('\\');
      heredocEnd = HEREDOC.exec(rest)?.[2] ?? null;
    } else if (REDIS_PROMPT.test(text)) commands.push({ text, line });
    else if (text.trim().startsWith('#')) commands.push({ text, line });
    else sampleOutput.push(text);
  }
  return { lines: commands, sampleOutput };
}

/**
 * Passes the lines typed in interactive sessions to their programs. The last session may stay open after the
 * block.
 */
function foldSessions(
  lines: readonly CommandLine[],
  open: InteractiveSession | null,
): { lines: CommandLine[]; sampleOutput: string[]; open: InteractiveSession | null } {
  const result: CommandLine[] = [];
  const sampleOutput: string[] = [];
  let session = open;
  let inputLines: CommandLine[] = [];
  let openedAt = lines[0]?.line ?? 1;
  const close = () => {
    if (session !== null && (inputLines.length > 0 || session !== open))
      result.push(...toHeredoc(session, inputLines, openedAt));
    inputLines = [];
  };
  let promptPort: string | undefined;
  const hasPrompts = lines.some(({ text }) => REDIS_PROMPT.test(text));
  for (const each of lines) {
    const bare = each.text.replace(REDIS_PROMPT, '').trim();
    const isPrompted = REDIS_PROMPT.test(each.text);
    const port = isPrompted ? /:(\d+)(?:\[\d+\])?>/.exec(each.text)?.[1] : undefined;
    // A prompt with another port belongs to another session.
    const isOtherSession =
      session?.kind === 'redis' ? port !== undefined && port !== (promptPort ?? port) : false;
    promptPort = port ?? (isPrompted || sessionOpenedBy(each.text) === null ? promptPort : undefined);
    if (isOtherSession) {
      close();
      session = null;
    }
    if (
      session?.kind === 'shell' &&
      sessionOpenedBy(bare)?.kind === 'redis' &&
      !/^(?:sudo )?docker/.test(bare)
    ) {
      close();
      session = { opener: session.opener.replace(/\S+$/, '') + sessionOpenedBy(bare)!.opener, kind: 'redis' };
      openedAt = each.line;
      continue;
    }
    if (session !== null) {
      if (/^(?:exit|quit|\^[CD]|ctrl.?[cd])$/i.test(bare)) {
        close();
        session = null;
        continue;
      }
      const isSessionInput =
        session.kind === 'shell'
          ? !/^(?:sudo )?docker\b/.test(bare)
          : isPrompted || (!hasPrompts && isRedisCommand(bare));
      if (isSessionInput || bare === '' || bare.startsWith('#')) {
        if (bare !== '')
          inputLines.push({
            text: session.kind === 'redis' ? bare.replace(/\s+#\s.*$/, '') : bare,
            line: each.line,
          });
        continue;
      }
      if (!isShellOnlyCommand(bare)) {
        sampleOutput.push(each.text);
        continue;
      }
      close();
      session = null;
    }
    const opened = sessionOpenedBy(each.text);
    if (opened !== null) {
      session = opened;
      openedAt = each.line;
    } else if (isPrompted) {
      session = { opener: sessionOpenerFor(each.text, bare), kind: 'redis' };
      openedAt = each.line;
      inputLines = [{ text: bare, line: each.line }];
    } else result.push(each);
  }
  close();
  return { lines: result, sampleOutput, open: session };
}

/**
 * Chooses where to send a Redis command that the runbook shows without a redis-cli call, and returns the
 * simulated shell's command for opening redis-cli there. A Sentinel is chosen if the prompt's port starts
 * with 26 or, without a port, for a `SENTINEL` command; otherwise the master.
 */
export function sessionOpenerFor(prompt: string, command: string): string {
  const port = /:(\d+)(?:\[\d+\])?>/.exec(prompt)?.[1];
  const isSentinel = port === undefined ? /^sentinel\b/i.test(command) : port.startsWith('26');
  return `${isSentinel ? 'at-a-sentinel' : 'at-the-master'} ${port ?? ''}`.trim();
}

/** Whether a block consists of Redis commands, perhaps with their replies, and is not just output such as `role:master`. */
function startsWithRedis(lines: readonly string[]): boolean {
  const isReply = (text: string) => /^(?:OK|PONG|\(|"|\d+\)|\w+:)/.test(text);
  return isRedisCommand(lines[0]!) && lines.every((each) => isRedisCommand(each) || isReply(each));
}

/** Returns the session that a block of Redis commands is typed into: the open one, if it fits. */
function redisSessionFor(first: string, open: InteractiveSession | null): InteractiveSession | null {
  const opener = sessionOpenerFor(first, first.replace(REDIS_PROMPT, ''));
  const fits = open?.kind === 'redis' && (!/^at-/.test(open.opener) || open.opener === opener);
  const isSentinel = (text: string) => /sentinel|\b26\d{3}\b/.test(text);
  const isCertain = /:\d+(?:\[\d+\])?>|^sentinel\b/i.test(first);
  if (fits && (!isCertain || isSentinel(opener) === isSentinel(open.opener))) return open;
  return REDIS_PROMPT.test(first) ? null : { opener, kind: 'redis' };
}

/** Returns the names of the functions and aliases that the lines define. */
export function definedCommandsOf(lines: readonly CommandLine[]): string[] {
  return lines.flatMap(({ text }) => {
    const [, keywordName, functionName, alias] =
      /^\s*(?:function\s+([\w-]+)|([\w-]+)\s*\(\)|alias\s+([\w-]+)=)/.exec(text) ?? [];
    return keywordName ?? functionName ?? alias ?? [];
  });
}

/**
 * Parses a code block. `open` is the interactive session that the previous block left open; `definedCommands`
 * holds the functions and aliases that the runbook has defined so far.
 */
export function parseCodeBlock(
  text: string,
  firstLine: number,
  language: string,
  open: InteractiveSession | null,
  definedCommands: ReadonlySet<string>,
): ParsedCodeBlock & { readonly open: InteractiveSession | null } {
  const all = text.split('\n').map((each, index) => ({
    // Some authors write remarks as in C.
    text: each.replace(/(^|\s)\/\/\s/, '$1# '),
    line: firstLine + index,
  }));
  const hasCommand = all.some((each) => isShellCommand(each.text));
  const prompts = [SHELL_PROMPT, ROOT_PROMPT, ...(hasCommand ? [] : [BARE_ROOT_PROMPT])].filter((each) =>
    all.some((line) => each.test(line.text)),
  );
  const prompt = prompts.length === 0 ? undefined : new RegExp(prompts.map(({ source }) => source).join('|'));
  const prompted = prompt === undefined ? { lines: all, sampleOutput: [] } : withoutPrompts(all, prompt);
  const skip = (skipReason: string) => ({
    lines: [],
    sampleOutput: [],
    skipReason,
    open,
  });
  const commands = prompted.lines
    .map((each) => each.text.trim())
    .filter((each) => each !== '' && !each.startsWith('#'));
  const [first] = commands;
  if (first === undefined) return skip('the block has no commands');
  const isKnown = (each: string) => isShellCommand(each) || definedCommands.has(firstWord(each));
  const isShell = prompt !== undefined || commands.some((each) => isKnown(each) && !isRedisCommand(each));
  if (!isShell && commands.some((each) => DIRECTIVE.test(each))) return skip('the block is a configuration');
  const isRedis =
    !isShell &&
    (commands.some((each) => REDIS_PROMPT.test(each) && isRedisCommand(each.replace(REDIS_PROMPT, ''))) ||
      startsWithRedis(commands));
  if (!isShell && !isRedis && (open?.kind !== 'shell' || language === ''))
    return skip(language === '' ? 'the block is not a command' : 'the block has no Redis or shell command');
  const session = isRedis
    ? redisSessionFor(first, open)
    : open?.kind === 'shell' && !/^(?:sudo )?docker/.test(first)
      ? open
      : null;
  const folded = foldSessions(prompted.lines, session);
  const split =
    prompt === undefined
      ? splitOffOutput(folded.lines, (each) => isKnown(each) || each.startsWith('TYPED='))
      : { lines: folded.lines, sampleOutput: [] };
  const isTemplate: boolean = hasPlaceholder(split.lines.map((each) => each.text).join('\n'));
  const lines = isTemplate ? withoutPlaceholders(split.lines) : split.lines;
  if (lines === null)
    return {
      ...skip('the block has a placeholder'),
      lines: split.lines,
      hasPlaceholder: true,
    };
  return {
    lines: withRestarts(withWaits(lines)),
    sampleOutput: [...prompted.sampleOutput, ...folded.sampleOutput, ...split.sampleOutput],
    skipReason: null,
    open: folded.open,
  };
}
