/**
 * Notices when a script does anything whose result could depend on a masked value (`maskedReplies.ts`). It
 * knows the operations that only copy or drop such values; any other counts as inspecting them.
 */
import { memoize } from '../../../util/memoize.ts';
import {
  type CommandNode,
  hasOwnNode,
  type Interpreter,
  type ShellState,
} from '../shell/interpreter/interpreter.ts';
import { MASK } from './maskedReplies.ts';

const hasMask = (text: string | undefined) => text?.includes(MASK) === true;

/** A mask that touches a letter or a digit, which would let a word match across its edge. */
const JOINED_MASK = new RegExp(`[a-z\\d]${MASK}|${MASK}[a-z\\d]`, 'i');

/** Whether a run of letters and digits cannot be part of a number, a size or a hexadecimal id. */
const isWord = (piece: string) => /[h-jln-z]/i.test(piece);

/** Whether a pattern matches the same lines whatever the masked values are. */
function ignoresValues(pattern: string, input: string): boolean {
  const maskedLines = input.toLowerCase().split('\n').filter(hasMask);
  return pattern.split(/\\?\|/).every((alternative) => {
    const text = alternative
      .replace(/^\^|\$$/g, '')
      .replaceAll('\\.', '.')
      .replaceAll('\\r', ' ');
    if (!/^[\w:=,. \r-]+$/.test(text)) return false;
    const pieces = text
      .toLowerCase()
      .split(/[^a-z\d]+/)
      .filter(Boolean);
    const words = pieces.filter(isWord);
    if (words.length > 0 && words.length === pieces.length && !/\.|^-|-$/.test(text)) return true;
    return maskedLines.every((line) => words.some((word) => !line.includes(word)));
  });
}

function isPlainSed(script: string, input: string): boolean {
  if (/^(?:\d+|\$)(?:,(?:\d+|\$))?!?[dpq]$/.test(script)) return true;
  const [, pattern] = /^s\/([^/]+)\/[\w ]*\/[gp]?$/.exec(script) ?? /^\/([^/]+)\/!?[dp]$/.exec(script) ?? [];
  return pattern !== undefined && ignoresValues(pattern, input);
}

function isPlainAwk(program: string, input: string): boolean {
  const match = /^\s*(?:\/([^/]+)\/|NR\s*==\s*\d+)?\s*\{\s*print\s+\$\d+\s*;?\s*(?:exit\s*;?\s*)?\}\s*$/.exec(
    program,
  );
  return match !== null && (match[1] === undefined || ignoresValues(match[1], input));
}

/** Whether a command only selects lines or fields of its input. `args` have no mask. */
function isPlainFilter(name: string, args: readonly string[], input: string): boolean {
  const line = args.join(' ');
  const operands = args.filter((word) => !word.startsWith('-'));
  const hasOnly = (options: RegExp) =>
    operands.length === 1 && args.every((word) => word === operands[0] || options.test(word));
  if (name === 'head' || name === 'tail') return /^(?:-n ?\+?\d+|-\d+)?$/.test(line);
  if (name === 'cat' || name === 'wc') return line === (name === 'wc' ? '-l' : '');
  if (name === 'cut') return /^-d ?[:=, ] -f ?[\d,-]+$/.test(line);
  if (name === 'tr') return /^-d (?:\\[rn]|\s|\[:space:\])+$/.test(line);
  if (name === 'grep') return hasOnly(/^-(?:[qcivEFs]+|[AB]\d+|m\d+)$/) && ignoresValues(operands[0]!, input);
  if (name === 'sed') return hasOnly(/^-[ne]$/) && isPlainSed(operands[0]!, input);
  return name === 'awk' && hasOnly(/^-F[:=,]$/) && isPlainAwk(operands[0]!, input);
}

/** Whether a command only copies its arguments, or tests that they are not empty. */
function isPlainUse(name: string, args: readonly string[]): boolean {
  if (name === 'echo') return !args.some((word) => word.includes('\\'));
  if (name === 'printf') return /^%s(?:\\n)?$/.test(args[0]!);
  if (name === 'local')
    return args.every((word) => /^[a-z_]\w*(?:=|$)/i.test(word) && !hasMask(word.split('=')[0]));
  return (
    (name === '[' || name === 'test') && /^-[nz]$/.test(args[0]!) && args.length === (name === '[' ? 3 : 2)
  );
}

/** Expansions and commands that compute with their words. */
const computes = memoize((command: CommandNode) =>
  hasOwnNode(command, ({ type, operation, parameter, name, pattern }) => {
    // The parser takes the command `[` for a pattern.
    if (type === 'Glob' && pattern === '[') return false;
    if (type === 'ParameterExpansion') return operation !== null || String(parameter).includes('[');
    if (type === 'Assignment') return String(name).includes('[');
    return /^(?:Arithmetic|ConditionalCommand|Case$|CStyleFor|Brace)/.test(String(type));
  }),
);

function hasMaskedVariable({ env, arrays }: ShellState): boolean {
  for (const value of env.values()) if (hasMask(value)) return true;
  return [...(arrays?.values() ?? [])].some(({ elements }) => [...elements.values()].some(hasMask));
}

export class MaskTracker {
  /** Whether the script has received a masked reply. */
  isActive = false;
  isInspected = false;

  watch(interpreter: Interpreter): void {
    const { ctx, executeCommand, runCommand } = interpreter;
    const { state, executeScript } = ctx;
    /** The commands that are running, outermost first. */
    const running: CommandNode[] = [];
    const isComputing = (command: CommandNode | undefined) =>
      (command !== undefined && computes(command)) ||
      (state.integerVars?.size ?? 0) > 0 ||
      /[^\s:=,]/.test(state.env.get('IFS') ?? '');

    interpreter.executeCommand = (command, ...rest) => {
      if (this.isActive && isComputing(command) && hasMaskedVariable(state)) this.isInspected = true;
      running.push(command);
      return executeCommand(command, ...rest).finally(() => running.pop());
    };

    ctx.executeScript = (script) => {
      const check = (output: { readonly stdout?: string }) => {
        if (hasMask(output.stdout) && isComputing(running.at(-1))) this.isInspected = true;
      };
      return executeScript(script).then(
        (result) => {
          check(result);
          return result;
        },
        (error) => {
          check(error);
          throw error;
        },
      );
    };

    interpreter.runCommand = (name, args, quoted, stdin, ...rest) => {
      if (this.isActive && !this.#isPlain(interpreter, name, args, stdin || (state.groupStdin ?? ''))) {
        this.isInspected = true;
      }
      return runCommand(name, args, quoted, stdin, ...rest);
    };
  }

  #isPlain(interpreter: Interpreter, name: string, args: readonly string[], input: string): boolean {
    const { state } = interpreter.ctx;
    if (hasMask(name)) return false;
    if (hasMaskedVariable(state) && Object.values(interpreter.buildExportedEnv()).some(hasMask)) return false;
    if (state.functions.has(name)) return true;
    // These can read variables by name, or input from other descriptors.
    if (/^(?:let|declare|typeset|read|mapfile|readarray|getopts)$/.test(name)) return false;
    if (args.some((word) => word.startsWith('/dev/fd/'))) return false;
    if (args.some(hasMask)) return isPlainUse(name, args);
    return !hasMask(input) || (!JOINED_MASK.test(input) && isPlainFilter(name, args, input));
  }
}
