/** bash's `{a,b}` and `{1..3}`, which do not depend on variables. */
import { refuse } from '../common/shellErrors.ts';
import type { ShellWord, WordPart } from './syntax.ts';

const MAX_WORDS = 100_000;
const literal = (value: string): WordPart => ({ type: 'Literal', value });
const textOf = (part: WordPart) => (part.type === 'Literal' ? part.value : '$');

function rangeOf(word: ShellWord): ShellWord[] {
  const text = word.map(textOf).join('');
  const numbers = /^(-?\d+)\.\.(-?\d+)(?:\.\.-?(\d+))?$/.exec(text);
  const [, first, last = '', step] = numbers ?? /^([a-z])\.\.([a-z])(?:\.\.-?(\d+))?$/i.exec(text) ?? [];
  if (first === undefined) return [];
  const [from, to] = numbers ? [Number(first), Number(last)] : [first.charCodeAt(0), last.charCodeAt(0)];
  const increment = (Number(step) || 1) * (to < from ? -1 : 1);
  const width = /\b0\d/.test(text) ? Math.max(first.length, last.length) : 0;
  return Array.from({ length: Math.min((to - from) / increment, MAX_WORDS) + 1 }, (_, index) => {
    const value = from + index * increment;
    return [literal(numbers ? String(value).padStart(width, '0') : String.fromCharCode(value))];
  });
}

export function expandBraces(word: ShellWord): ShellWord[] {
  if (!word.some((part) => textOf(part).includes('{'))) return [word];
  const parts = word.flatMap((part) =>
    part.type === 'Literal' ? part.value.match(/[{,}]|[^{,}]+/g)!.map(literal) : [part],
  );
  for (const [start, opening] of parts.entries()) {
    if (textOf(opening) !== '{') continue;
    const items: WordPart[][] = [[]];
    let end = start + 1;
    for (let depth = 0; end < parts.length; end++) {
      const text = textOf(parts[end]!);
      depth += Number(text === '{') - Number(text === '}');
      if (depth < 0) break;
      if (depth === 0 && text === ',') items.push([]);
      else items.at(-1)!.push(parts[end]!);
    }
    if (end === parts.length) continue;
    const choices = items.length > 1 ? items.flatMap(expandBraces) : rangeOf(items[0]!);
    if (choices.length === 0) continue;
    const endings = expandBraces(parts.slice(end + 1));
    if (choices.length * endings.length > MAX_WORDS) refuse(`braces for more than ${MAX_WORDS} words`);
    return choices.flatMap((choice) =>
      endings.map((ending) => [...parts.slice(0, start), ...choice, ...ending]),
    );
  }
  return [word];
}
