/** A call of a program as a report may show it: the words whose meaning we know, and a mark for the others. */

import { posix } from 'node:path';
import { lookUp } from '../../../../../models/lookUp.ts';
import { shownCliArgs } from '../../../../domain/redis-cli/shownArgs.ts';
import { isKnownProgram, shownProgram } from '../../../../domain/shown/shownPrograms.ts';
import { NAME, NUMBER } from '../../../../domain/shown/shownSetting.ts';
import { OMITTED } from '../../../../util/text/shownWords.ts';
import { PROGRAM_SYNTAX, SAME_SYNTAX, SWITCH } from './programSyntax.ts';

type CallWords = readonly string[];

/** Shows the script of `sh -c`. */
type ShowScript = (script: string) => string;

const FORMS: Readonly<Record<string, RegExp>> = { name: NAME, number: NUMBER };

function shownOperand(kind: string, word: string, showScript: ShowScript): string {
  if (kind === 'script') return showScript(word);
  return lookUp(FORMS, kind)?.test(word) ? word : OMITTED;
}

const partsOf = (path: string): string[] => PROGRAM_SYNTAX.get(path)!.split(/\s+/);

/** The kind of an option's value. Undefined if it takes none, or is unknown. */
function valueKindOf(path: string, option: string): string | undefined {
  const own: string | undefined = partsOf(path).find((part) => part.startsWith(`${option}=`));
  if (own !== undefined) return own.slice(option.length + 1);
  const parent: string = path.replace(/ ?\S+$/, '');
  return SWITCH.test(option) || !PROGRAM_SYNTAX.has(parent) ? undefined : valueKindOf(parent, option);
}

function shownArguments(program: string, args: CallWords, showScript: ShowScript): string[] {
  const shown: string[] = [];
  const rest: string[] = [...args];
  let [path, operandCount]: [string, number] = [program, 0];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const [, option, attached] = /^(-[^=]+)(?:=(.*))?$/s.exec(word) ?? [];
    if (option !== undefined) {
      const kind: string | undefined = valueKindOf(path, option);
      // An unknown option may take the next word as its value.
      if (kind === undefined && !SWITCH.test(word)) return [...shown, OMITTED];
      if (kind === undefined) shown.push(word);
      else shown.push(option, shownOperand(kind, attached ?? rest.shift() ?? OMITTED, showScript));
      continue;
    }
    if (operandCount === 0 && PROGRAM_SYNTAX.has(`${path} ${word}`)) {
      path = `${path} ${word}`;
      shown.push(word);
      continue;
    }
    const operands: string[] = partsOf(path).filter((part) => part.startsWith('<'));
    const operand: string | undefined = operands.includes('<names>') ? '<name>' : operands[operandCount];
    if (operand === undefined) return [...shown, OMITTED];
    if (operand === '<command>' && word.includes(' ')) return [...shown, showScript(word)];
    if (operand === '<command>') return [...shown, ...shownCall([word, ...rest], showScript)];
    shown.push(shownOperand(operand.slice(1, -1), word, showScript));
    operandCount++;
  }
  return shown;
}

/** `words` start with the program. A variable stands for itself, as in `$NAME`. */
export function shownCall(
  [first = '', ...args]: CallWords,
  showScript: ShowScript = () => OMITTED,
): string[] {
  const name: string = posix.basename(first);
  const program: string = isKnownProgram(name) || /^\$\w+$/.test(first) ? name : shownProgram(first);
  if (program === OMITTED) return [OMITTED];
  if (/^(?:redis|valkey|keydb)-cli$/.test(program)) return [program, ...shownCliArgs(args)];
  const path: string = lookUp(SAME_SYNTAX, program) ?? program;
  if (PROGRAM_SYNTAX.has(path)) return [program, ...shownArguments(path, args, showScript)];
  return args.length === 0 ? [program] : [program, OMITTED];
}

/** Such as `docker stats`, for a sentence. An unknown word ends it with a mark. */
export function shownSubcommand(...words: CallWords): string {
  const given: string[] = words.filter((word) => word !== '');
  const unknown: number = given.findIndex(
    (_, index) => !PROGRAM_SYNTAX.has(given.slice(0, index + 1).join(' ')),
  );
  return (unknown < 0 ? given : [...given.slice(0, unknown), OMITTED]).join(' ');
}
