/** `test`, `[` and `[[`. */
import { escapeRegExp } from 'es-toolkit';
import { mountOf } from '../../containerFiles.ts';
import { globRegex, longestMatch, posixRegex } from '../common/patterns.ts';
import { refuse, requireKnown, ShellCommandError } from '../common/shellErrors.ts';
import { expandNumber, expandPattern, expandText } from './expansion.ts';
import type { Builtin, Shell } from './shell.ts';
import { arrayOf } from './shellState.ts';
import type { ShellWord, TestExpression } from './syntax.ts';
import { getVariable, splitReference } from './variables.ts';

const NUMERIC = /^-(?:eq|ne|[lg][te])$/;
const BINARY = /^(?:!?=|[<>]|-(?:eq|ne|[lg][te]|[no]t|ef))$/;
const UNARY = /^-[b-hknprstuwxzGLOS]$/;

function compare<Value>(left: Value, operator: string, right: Value): boolean {
  if (/^-(?:[no]t|ef)/.test(operator)) refuse(`the test ${operator}`);
  if (left === right) return /^(?:==?|-eq|-[lg]e)$/.test(operator);
  return (left < right ? /!=|<|-ne|-l/ : /!=|>|-ne|-g/).test(operator);
}

async function testUnary(shell: Shell, operator: string, operand: string): Promise<boolean> {
  if (operator === '-n' || operator === '-z') return (operand === '') === (operator === '-z');
  if (operator === '-v') return getVariable(shell, ...splitReference(operand)) !== undefined;
  if (operator === '-o') return shell.state.options.has(operand);
  if (operator === '-t' || operand === '') return false;
  const { fs, host } = shell.process;
  const path = fs.resolvePath(shell.state.cwd, operand);
  const stat = await (/[hL]/.test(operator) ? fs.lstat(path) : fs.stat(path)).catch(() => null);
  if (stat === null) return false;
  const isDevice = stat.isFile && /^\/dev\/\w+$/.test(path);
  if (/[aer]/.test(operator)) return true;
  if (/[hL]/.test(operator)) return stat.isSymbolicLink;
  if (operator === '-w') return mountOf(host.container.files, path)?.readOnly !== true;
  const answers: Record<string, boolean> = {
    '-c': isDevice,
    '-d': stat.isDirectory,
    '-f': stat.isFile && !isDevice,
    '-s': stat.size > 0 || stat.isDirectory,
    '-x': (stat.mode & 0o111) !== 0,
  };
  return answers[operator] ?? refuse(`the test ${operator}`);
}

export async function matchesPattern(shell: Shell, text: string, pattern: ShellWord): Promise<boolean> {
  const flags = shell.state.options.has('nocasematch') ? 'i' : '';
  return globRegex(await expandPattern(shell, pattern), shell.isBash, flags).test(text);
}

export async function testCondition(shell: Shell, condition: TestExpression): Promise<boolean> {
  const { operator } = condition;
  if ('left' in condition) {
    const left = await testCondition(shell, condition.left);
    if (operator === '!') return !left;
    return left === (operator === '||') ? left : testCondition(shell, condition.right!);
  }
  const [first = [], second] = condition.words;
  if (second && NUMERIC.test(operator))
    return compare(await expandNumber(shell, first), operator, await expandNumber(shell, second));
  const left = requireKnown(await expandText(shell, first));
  if (second === undefined) return testUnary(shell, operator, left);
  if (operator.endsWith('=')) return (await matchesPattern(shell, left, second)) !== (operator === '!=');
  if (operator !== '=~') return compare(left, operator, requireKnown(await expandText(shell, second)));
  const { options, arrays } = shell.state;
  const match = longestMatch(
    posixRegex([await expandText(shell, second, escapeRegExp)], 'extended', options.has('nocasematch')),
    left,
  );
  arrays.set('BASH_REMATCH', arrayOf(match?.map((group) => group ?? '') ?? []));
  return match !== null;
}

/** `[[` gets here only in ash. */
export const test: Builtin = async (args, shell, name) => {
  const fail = (message: string): never => {
    throw new ShellCommandError(message, 2);
  };
  const words = [...args];
  if (name !== 'test' && words.pop() !== name.replaceAll('[', ']')) fail('missing ]');
  const [and, or] = name === '[[' ? ['&&', '||'] : ['-a', '-o'];
  const take = (word: string) => words[0] === word && words.shift();
  const isBinary = (word = '') =>
    BINARY.test(word) || (word === '==' && shell.dialect !== 'dash') || (word === '=~' && name === '[[');
  const integer = (word: string) =>
    (shell.isBash ? /^\s*[-+]?\d+[ \t]*$/ : /^\s*[-+]?\d+\s*$/).test(word)
      ? BigInt(word)
      : fail(`${word}: integer expression expected`);

  function binary([left = '', operator = '', right = '']: string[]): boolean {
    if (operator === '=~') return left.search(posixRegex([right], 'extended')) !== -1;
    if (name === '[[' && operator.endsWith('=')) return globRegex(right).test(left) !== (operator === '!=');
    return NUMERIC.test(operator)
      ? compare(integer(left), operator, integer(right))
      : compare(left, operator, right);
  }

  async function primary(): Promise<boolean> {
    if (words.length > 2 && isBinary(words[1])) return binary(words.splice(0, 3));
    const word = words.shift() ?? refuse('a test that ends in an operator');
    if (words.length === 0) return word !== '';
    if (word === '!') return !(await primary());
    if (word === '(') {
      const inner = await either();
      return take(')') ? inner : fail('missing )');
    }
    const isUnary = UNARY.test(word) || (shell.isBash && /^-[aov]$/.test(word));
    if (isUnary && words.length === 2 && [and, or].includes(words[0]!)) refuse('an ambiguous test');
    return isUnary ? testUnary(shell, word, words.shift()!) : word !== '';
  }

  async function either(): Promise<boolean> {
    let holds = await primary();
    while (take(and)) holds = (await primary()) && holds;
    return take(or) ? (await either()) || holds : holds;
  }

  if (words.length === 3 && isBinary(words[1])) return Number(!binary(words));
  if (words.length === 4 && words[0] === '!' && [and, or].includes(words[2]!)) refuse('an ambiguous test');
  const holds = words.length > 0 && (await either());
  return words.length > 0 ? fail(`${args[0]}: unexpected operator`) : Number(!holds);
};
