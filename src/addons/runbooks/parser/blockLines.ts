/** Prepares the lines of a code block for the shell: sample output, placeholders and hints to wait. */

import { scriptCommand } from '../../../util/text/shellCommand.ts';
import { NOT_FOLLOWED_COMMAND, RESTART_COMMAND, SETTLE_COMMAND } from '../host/commands/hostCommands.ts';
import { firstWord, isShellCommand } from './commandDetection.ts';
import type { CommandLine } from './runbook.ts';

/** Matches a placeholder that the reader must fill in, such as `<host>` or `YOUR_PASSWORD`. */
const PLACEHOLDER =
  /<(?!<)\p{L}[\p{L}\w .:/|-]*[\p{L}\w]>|\$\{\w+ [\w ]+\}|\$\{?\bYOUR_|\bYOUR[-_][A-Z]|\byour[-_]\w+|\{\{\s*[a-z_]+\s*\}\}(?!')|\b[xX]{3}\.[xX]{3}|\[(?:your|the)[ -][a-z -]+\]|[[{](?<!\$\{)(?:service|container|node|host|pod|master|sentinel|port|password)(?:[ _-]\w+)*[\]}]|(?<=\s)\/path\/to\//u;

export function hasPlaceholder(text: string): boolean {
  const bare = text
    .replace(/<<-?\s*['"]?\w+['"]?/g, '')
    .replace(/--format[= ]('[^']*'|"[^"]*")|-f ('[^']*'|"[^"]*")|(?:^|\s)#.*$/gm, '');
  return PLACEHOLDER.test(bare);
}

export const HEREDOC = /(?<!<)<<-?\s*(['"]?)(\w+)\1/;

/** Groups the lines that form one command: continued lines, open quotes and here-documents. */
function logicalLinesOf(lines: readonly CommandLine[], isStart: (text: string) => boolean): CommandLine[][] {
  const groups: CommandLine[][] = [];
  let heredocEnd: string | null = null;
  let isContinued = false;
  for (const each of lines) {
    if (heredocEnd === null && !isContinued) groups.push([]);
    const group = groups.at(-1)!;
    group.push(each);
    if (heredocEnd !== null) heredocEnd = each.text.trim() === heredocEnd ? null : heredocEnd;
    else if (isStart(group[0]!.text)) {
      const code = group
        .map(({ text }) => text)
        .join('\n')
        .replace(/"(?:[^"\\]|\\.)*"|'[^']*'|(?:^|\s)#.*/g, '');
      isContinued = /["']|(?:\\|\||&&)\s*$/.test(code);
      heredocEnd = HEREDOC.exec(each.text)?.[2] ?? null;
    }
  }
  return groups;
}

const COMPOUND = /^\s*(?:if|for|while|until|case|function)\s|\(\)\s*\{|[({]\s*$/m;

/** Whether a line that starts with no known command can still be one, unlike `role:master` or `1) "x"`. */
const mayBeCommand = (text: string): boolean =>
  /^(?:[a-z][\w.-]*|["$][\w${}"/.-]+)$/.test(firstWord(text)) && !/\s{3}|\s\|\s+\d/.test(text.trim());

/** Separates sample output from commands in a block without prompts. */
export function splitOffOutput(
  lines: readonly CommandLine[],
  isKnown: (text: string) => boolean,
): { lines: CommandLine[]; sampleOutput: string[] } {
  if (lines.some(({ text }) => COMPOUND.test(text))) return { lines: [...lines], sampleOutput: [] };
  const commands: CommandLine[] = [];
  const sampleOutput: string[] = [];
  let isInOutput = false;
  for (const group of logicalLinesOf(lines, (text) => isKnown(text) || mayBeCommand(text))) {
    const { text } = group[0]!;
    if (text.trim() === '') isInOutput = false;
    else if (!/^\s*#/.test(text)) isInOutput = !isKnown(text) && (isInOutput || !mayBeCommand(text));
    if (isInOutput) sampleOutput.push(...group.map((each) => each.text));
    else commands.push(...group);
  }
  return { lines: commands, sampleOutput };
}

/** Replaces each command that has a placeholder. Null if that would break a compound command or session. */
export function withoutPlaceholders(lines: readonly CommandLine[]): CommandLine[] | null {
  if (lines.some(({ text }) => COMPOUND.test(text))) return null;
  return logicalLinesOf(lines, isShellCommand).flatMap((group) => {
    const text = group.map((each) => each.text).join('\n');
    if (!hasPlaceholder(text)) return group;
    const reason = `line ${group[0]!.line} has a placeholder`;
    const reach = /\b(?:docker|kubectl|-cli)\b/.test(text) ? 'placeholder' : 'output';
    return [
      { line: group[0]!.line, text: scriptCommand([NOT_FOLLOWED_COMMAND, reason, reach]), written: text },
    ];
  });
}

const WAIT_WORD =
  /\b(?:wait\w*|after (?:a |some|about|around|~|\d)|give (?:it|\w+) (?:a|some|\d)|(?:few|several) seconds|warte\w*|esper[ae]\w*|aguard\w+|attend(?:re|ez)|tunggu|подожд\S*)|等待|稍等|대기|待/iu;

/** Returns the seconds that a text tells the reader to wait: 0 for "a while", null if it does not. */
export function waitedSecondsOf(text: string): number | null {
  if (!WAIT_WORD.test(text)) return null;
  const [, amount = '0', unit = ''] = /(\d+)\s*(s\b|se[ckg]|min|detik|秒|초)/i.exec(text) ?? [];
  return Math.min(Number(amount) * (/^min/i.test(unit) ? 60 : 1), 600);
}

/** Turns a comment such as `# wait 30 seconds` into the wait itself, unless the next command waits. */
export function withWaits(lines: readonly CommandLine[]): CommandLine[] {
  return logicalLinesOf(lines, isShellCommand).flatMap((group, index, groups) => {
    const { text, line } = group[0]!;
    const seconds = /^\s*#/.test(text) ? waitedSecondsOf(text) : null;
    const next = groups.slice(index + 1).find(([each]) => !/^\s*(?:#|$)/.test(each!.text))?.[0]?.text;
    if (seconds === null || next === undefined || /\bsleep\b/.test(next)) return group;
    return [{ line, text: seconds === 0 ? SETTLE_COMMAND : `sleep ${seconds}`, written: '' }, ...group];
  });
}

const CLEAN_UP =
  /compose(?:\s+-\S+\s+\S+)*\s+(?:down|stop)(?:\s+-\S+)*\s*(?:#.*)?$|^\s*make (?:down|stop|clean)\b/;
const NEEDS_CLUSTER = /\b(?:exec|logs|inspect)\b|-cli\b|^\s*make (?!up|start|build|clean|down|stop)/;

/** In a list of useful commands, one that follows a clean-up is meant for a running cluster. */
export function withRestarts(lines: readonly CommandLine[]): CommandLine[] {
  let isCleanedUp = false;
  return logicalLinesOf(lines, isShellCommand).flatMap((group) => {
    const { text, line } = group[0]!;
    if (/^\s*#/.test(text)) return group;
    const needsRestart = isCleanedUp && NEEDS_CLUSTER.test(text);
    isCleanedUp = CLEAN_UP.test(text) || (isCleanedUp && !needsRestart && !/\b(?:up|start)\b/.test(text));
    return needsRestart ? [{ line, text: RESTART_COMMAND, written: '' }, ...group] : group;
  });
}
