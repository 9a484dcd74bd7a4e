/** A shell script → its steps: stretches of lines, each of which begins with what it prints or remarks about itself. */
import { type Runbook, type Sentence, type Step, sentencesIn, type TypedLine } from './step.ts';

/** `echo "== stop the master"`, `log "..."`, `step 3 "..."` */
const TELLS =
  /^\s*(?:echo|printf|print_\w+|log\w*|info|step|title|header|section|say|msg|note|warn|heading|banner)\b\s*(.*)$/;

const REMARK = /^\s*#(?!!)\s?(.*)$/;
const IS_DEFINED = /^\s*(?:function\s+)?[\w-]+\s*\(\)|^\s*function\s+\w/;

/** The text that is printed, without quotes and the like. */
export function toldIn(line: string): string | null {
  const rest = TELLS.exec(line)?.[1];
  if (rest === undefined) return null;
  const strings = [...rest.matchAll(/"((?:[^"\\]|\\.)*)"|'([^']*)'/g)].map(
    ([, double, single]) => double ?? single ?? '',
  );
  const text = strings.length > 0 ? strings.join(' ') : rest;
  return text
    .replace(/\$\{?\w+\}?|\\[nt]|\\e\[[\d;]*m|\\033\[[\d;]*m/g, ' ')
    .replace(/^[\s=*#\->[\]]+|[\s=*#\-<]+$/g, '')
    .trim();
}

/** The name of a function, in the line where it begins. */
const definedIn = (text: string): string => /[\w-]+(?=\s*(?:\(\)|\{))/.exec(text)?.[0] ?? '';

interface Stretch {
  readonly lines: TypedLine[];
  readonly words: Sentence[];
  /** Something was done in it already: what is told now begins the next one, or is its result. */
  hasDone: boolean;
}

function isDeed(text: string): boolean {
  return (
    text.trim() !== '' &&
    !text.trim().startsWith('#') &&
    toldIn(text) === null &&
    !/^\s*(?:set |\w+=[^$`]*$|fi\b|done\b|\}|else\b|then\b|esac\b|;;)/.test(text)
  );
}

/** Functions that are parts of the script: called once, by the script itself, or telling first what they do. */
function stepFunctionsIn(source: string): ReadonlySet<string> {
  const definitions = source.matchAll(/^(?:function\s+)?([\w-]+)\s*(?:\(\)\s*)?\{[^\S\n]*\n(.*)$/gm);
  const found = [...definitions].filter(([, name = '', first = '']) => {
    const calls = source.match(new RegExp(`^\\s*${name}(?:[^\\S\\n]+[^()\\n]*)?$`, 'gm')) ?? [];
    const words = source.match(new RegExp(`(?<![\\w-])${name}(?![\\w-])`, 'g')) ?? [];
    const isCalledOnce = calls.length === 1 && words.length === 2;
    return isCalledOnce && (!/^\s/.test(calls[0]!.replace(/^\n+/, '')) || toldIn(first) !== null);
  });
  return new Set(found.map(([, name]) => name!));
}

/** How deep in blocks a line begins: what is printed within one is a result. */
function depthAfter(text: string, depth: number): number {
  const bare = text.replace(/"(?:[^"\\]|\\.)*"|'[^']*'|#.*$/g, '');
  const opened = bare.match(/(?:^|[\s;])(?:if|for|while|until|case)\s|\{\s*$|\(\s*$/g)?.length ?? 0;
  const closed = bare.match(/(?:^|[\s;])(?:fi|done|esac)\b|^\s*\}|^\s*\)/g)?.length ?? 0;
  return Math.max(0, depth + opened - closed);
}

/** Whether the script itself, not one of its functions, reads what it was called with, and has nothing in its place. */
export function readsArguments(source: string): boolean {
  const own = source
    .replace(/^(?:function\s+)?[\w-]+\s*(?:\(\)\s*)?\{(?:[^\S\n]*\n[\s\S]*?^\}|.*\}[^\S\n]*$)/gm, '')
    .replace(/(?:^|\s)#.*$/gm, '');
  return /\$[1-9]|\$\{[1-9](?:\}|:?\?)/.test(own);
}

export function readScript(file: string, source: string): Runbook {
  const lines = source.split('\n').map((text, index) => ({ text, line: index + 1 }));
  const stretches: Stretch[] = [];
  let current: Stretch = { lines: [], words: [], hasDone: false };
  const stepFunctions = stepFunctionsIn(source);
  /** What stands within such a function stands on the first level. */
  let isStep = false;
  let depth = 0;
  let wasBlank = false;
  const begin = () => {
    if (current.lines.length > 0) stretches.push(current);
    current = { lines: [], words: [], hasDone: false };
  };
  for (const each of lines) {
    const { text, line } = each;
    const told = toldIn(text);
    const remark = REMARK.exec(text)?.[1];
    const level = isStep ? depth - 1 : depth;
    if (
      current.hasDone &&
      level === 0 &&
      (remark !== undefined || (told !== null && (wasBlank || /^\W*(?:step\s*)?\d/i.test(told))))
    )
      begin();
    if (depth === 0 && wasBlank && IS_DEFINED.test(text)) {
      begin();
      isStep = stepFunctions.has(definedIn(text));
    }
    current.lines.push(each);
    if (!current.hasDone) current.words.push(...sentencesIn(told ?? remark ?? '', line));
    if (isDeed(text)) current.hasDone = true;
    depth = depthAfter(text, depth);
    wasBlank = text.trim() === '';
  }
  begin();
  const steps = stretches
    .filter(({ hasDone }) => hasDone)
    .map(({ lines: own, words }, index): Step => {
      const code = own.filter(({ text }) => !/^\s*(?:#|$)/.test(text));
      const isDefinition = IS_DEFINED.test(code[0]?.text ?? '');
      const isPart = isDefinition && stepFunctions.has(definedIn(code[0]!.text));
      const first = (isPart ? code[1] : code[0]) ?? own[0]!;
      return {
        n: index + 1,
        line: first.line,
        lines: own,
        before: words,
        after: [],
        shown: [],
        skipped: isDefinition && !isPart ? 'it only defines what others call' : null,
        title: words[0]?.text ?? '',
      };
    });
  return { file, kind: 'script', text: source, steps, checklist: [], prose: [], stepFunctions };
}
