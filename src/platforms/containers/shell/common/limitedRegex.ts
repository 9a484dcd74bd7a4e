/**
 * A regular expression with a work limit. JavaScript cannot interrupt a match, and a time limit would not be
 * deterministic, so the steps of a search that may be long are counted first.
 */
import { LIMITS } from '../../../../util/limits.ts';
import { refuse } from './shellErrors.ts';

const TOKEN =
  /\(\?<[=!](?:\\.|[^()*+\\])*\)|\((?:\?(?:<?[:=!]|<\w+>))?|(?:[*+?]|\{\d+,?\d*\})\??|\[(?:\\.|[^\]\\])*\]|\\.|./gs;
const QUANTIFIER = /^(?:[*+?]|\{(\d+)(,?)(\d*)\})/;

type Next = (at: number) => boolean;
type RegexMatcher = (at: number, next: Next) => boolean;

/** Backtracks in the same order as JavaScript's engine, and throws at the limit. */
function matcherOf(tokens: string[], flags: string, text: string): RegexMatcher {
  const groups: string[] = [''];
  let steps = 0;
  const step = () =>
    ++steps <= LIMITS.patternSteps || refuse(`a pattern that takes more than ${LIMITS.patternSteps} steps`);

  function group(open: string): RegexMatcher {
    if (/^\(\?<[=!]/.test(open)) refuse('a repetition in a look-behind');
    const index = /[(>]$/.test(open) ? groups.push('') - 1 : 0;
    const inner = alternatives();
    if (/[=!]$/.test(open)) return (at, next) => inner(at, () => true) === (open === '(?=') && next(at);
    return (at, next) =>
      inner(at, (end) => {
        const before = groups.splice(index, 1, text.slice(at, end))[0]!;
        if (next(end)) return true;
        groups[index] = before;
        return false;
      });
  }

  function atom(token: string): RegexMatcher {
    if (/^\([^)]*$/.test(token)) return group(token);
    if (/^\\[1-9]/.test(token))
      return (at, next) => {
        const wanted = groups[Number(token[1])] ?? '';
        const found = text.slice(at, at + wanted.length);
        const isEqual = flags.includes('i') ? found.toLowerCase() === wanted.toLowerCase() : found === wanted;
        return step() && isEqual && next(at + wanted.length);
      };
    const regex = new RegExp(token, flags);
    return (at, next) => {
      regex.lastIndex = at;
      return step() && regex.test(text) && next(regex.lastIndex);
    };
  }

  function repetition(token: string): RegexMatcher {
    const one = atom(token);
    const [sign, from, comma, to] = QUANTIFIER.exec(tokens[0] ?? '') ?? [];
    if (sign === undefined) return one;
    const isLazy = tokens.shift() !== sign;
    const min = Number(from ?? sign === '+');
    const max = sign === '?' ? 1 : comma === '' ? min : Number(to || Infinity);
    const repeat = (at: number, next: Next, count = 0): boolean =>
      (isLazy && count >= min && next(at)) ||
      (count < max && one(at, (end) => (end > at || count < min) && repeat(end, next, count + 1))) ||
      (!isLazy && count >= min && next(at));
    if (isLazy || /^(?:\(|\\[1-9])/.test(token)) return repeat;
    // A long run of single characters would overflow the stack.
    const run = new RegExp(token + sign, flags);
    return (at, next) => {
      run.lastIndex = at;
      for (let end = run.test(text) ? run.lastIndex : -1; step() && end >= at + min; end--)
        if (next(end)) return true;
      return false;
    };
  }

  function alternatives(): RegexMatcher {
    const branches: RegexMatcher[][] = [[]];
    for (let token = tokens.shift(); token !== undefined && token !== ')'; token = tokens.shift()) {
      if (token === '|') branches.push([]);
      else branches.at(-1)!.push(repetition(token));
    }
    const sequences = branches.map((parts) =>
      parts.reduceRight(
        (rest, first) => (at, next) => first(at, (end) => rest(end, next)),
        (at, next) => next(at),
      ),
    );
    return (at, next) => step() && sequences.some((sequence) => sequence(at, next));
  }

  return alternatives();
}

export class LimitedRegex extends RegExp {
  readonly #tokens: readonly string[] = this.source.match(TOKEN)!;
  /** A search takes at most the length of the text to this power. */
  readonly #degree = this.#tokens.reduce(
    (degree, token, index, all) => {
      if (token !== '|' && !QUANTIFIER.test(token)) return degree;
      return all[index - 1] === ')' && !/^[?|]/.test(token) ? Infinity : degree + 1;
    },
    Number(this.source[0] !== '^'),
  );

  override exec(text: string): RegExpExecArray | null {
    if ((text.length + 2) ** this.#degree > LIMITS.patternSteps) {
      const matches = matcherOf([...this.#tokens], this.ignoreCase ? 'isy' : 'sy', text);
      for (let at = this.lastIndex; at <= text.length; at++)
        if (matches(at, () => true) || this.sticky) break;
    }
    return super.exec(text);
  }
}
