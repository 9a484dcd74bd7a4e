/** Parses words: quotes, expansions and substitutions. */

import { withoutEscapes } from '../common/escapes.ts';
import { Scanner } from '../common/scanner.ts';
import { refuse, ShellError } from '../common/shellErrors.ts';
import { type Dialect, isLikeBash } from './dialects.ts';
import type { ParsedScript, ShellWord, Subscript, WordPart } from './syntax.ts';

/** A syntax error does not quote such a word, which may be a password. */
const NOT_RESERVED = /^(?!(?:if|then|elif|else|fi|for|while|until|do|done|case|in|esac)$)\w+/;
/** In a here-document, a double quote is an ordinary character. */
type Quoting = 'none' | 'double' | 'document';

const WORD_ENDS = ' \t\n;&|<>()';
const OPERATORS = {
  dash: /:?[-=?+]|##?|%%?/y,
  ash: /:?[-=?+]|##?|%%?|\/\/?|:/y,
  bash: /:?[-=?+]|##?|%%?|\/[/#%]?|:|\^\^?|,,?|@\w?|\*/y,
};
const HOME: WordPart = {
  type: 'DoubleQuoted',
  parts: [{ type: 'ParameterExpansion', parameter: 'HOME', operation: null }],
};

export abstract class WordParser extends Scanner {
  protected readonly dialect: Dialect;
  protected readonly isBash: boolean;

  constructor(text: string, dialect: Dialect) {
    super(text);
    this.dialect = dialect;
    this.isBash = isLikeBash(dialect);
  }

  /** Parses `text`, or without it the commands up to the closing parenthesis. */
  protected abstract substitution(text?: string): ParsedScript;

  protected fail(): never {
    const token = this.peek(/[a-z]+|./sy)
      ?.replace(NOT_RESERVED, 'word')
      .replace('\n', 'newline');
    if (token === undefined) throw new ShellError('syntax error: unexpected end of file');
    if (this.isBash) throw new ShellError(`syntax error near unexpected token \`${token}'`);
    throw new ShellError(`Syntax error: ${/[<>]/.test(token) ? 'redirection' : `"${token}"`} unexpected`);
  }

  /** Empty if no word starts here. */
  protected word(): ShellWord {
    const parts: WordPart[] = this.#tilde();
    for (;;) {
      const start = this.at;
      parts.push(...this.parts(WORD_ENDS));
      const process = this.dialect === 'dash' ? undefined : this.take(/[<>]\(/y);
      if (process)
        parts.push({ type: process === '<(' ? 'InputProcess' : 'OutputProcess', body: this.substitution() });
      else if (this.isBash && this.at > start && this.take(/(?<=[?*+@!])\(/y))
        parts.push({ type: 'Literal', value: '(' }, ...this.parts(')', 'none', '()'), {
          type: 'Literal',
          value: this.expect(/\)/y),
        });
      else return parts;
    }
  }

  #tilde(): WordPart[] {
    return this.take(/~(?![^\s/;&|<>)}])/y) ? [HOME] : [];
  }

  /** Reads up to one of the characters `ends` that is outside quotes and outside the brackets `pair`. */
  protected parts(ends: string, quoting: Quoting = 'none', pair = ''): WordPart[] {
    const parts: WordPart[] = [];
    let depth = 0;
    let value = '';
    const endLiteral = () => {
      if (value !== '') parts.push({ type: 'Literal', value });
      value = '';
    };
    while (this.at < this.text.length && (depth > 0 || !ends.includes(this.text[this.at]!))) {
      if (this.text[this.at] === '\\' && this.take(/\\\n/y)) continue;
      const letter = this.text[this.at++]!;
      const part = this.#special(letter, quoting, ends);
      if (part === null) {
        depth += Number(letter === pair[0]) - Number(letter === pair[1]);
        value += letter;
      } else {
        endLiteral();
        parts.push(part);
      }
    }
    endLiteral();
    return parts;
  }

  #special(letter: string, quoting: Quoting, ends: string): WordPart | null {
    if (letter === '$') return this.#dollar(quoting);
    if (letter === '\\') {
      const next = this.text[this.at];
      const isEscape =
        next && (quoting === 'none' || `$\`\\${ends}${quoting === 'double' ? '"' : ''}`.includes(next));
      return isEscape ? { type: 'Quoted', value: this.text[this.at++]! } : null;
    }
    if (letter === '`') {
      const text = this.#closed(this.expect(/(?:[^`\\]|\\.)*/sy));
      const escapes = quoting === 'double' ? /\\([$`\\"])/g : /\\([$`\\])/g;
      return { type: 'CommandSubstitution', body: this.substitution(text.replace(escapes, '$1')) };
    }
    if (letter === "'" && quoting === 'none')
      return { type: 'Quoted', value: this.#closed(this.expect(/[^']*/y)) };
    if (letter !== '"' || quoting === 'document') return null;
    return { type: 'DoubleQuoted', parts: this.#closed(this.parts('"', 'double')) };
  }

  /** Skips the closing character at which reading has stopped. */
  #closed<Content>(content: Content): Content {
    this.expect(/./y);
    return content;
  }

  #dollar(quoting: Quoting): WordPart | null {
    const parameter = this.take(/[a-z_]\w*|[\d@*#?$!-]/iy);
    if (parameter) return { type: 'ParameterExpansion', parameter, operation: null };
    if (this.take(/\{/y)) return this.#closed(this.#braced(quoting));
    const parts =
      this.isBash && this.take(/\[/y) ? this.#closed(this.parts(']', 'double', '[]')) : this.arithmetic();
    if (parts !== null) return { type: 'ArithmeticExpansion', parts };
    if (this.take(/\(/y)) return { type: 'CommandSubstitution', body: this.substitution() };
    if (quoting !== 'none' || this.dialect === 'dash') return null;
    if (this.isBash && this.take(/"/y)) return this.#special('"', quoting, '');
    if (!this.take(/'/y)) return null;
    const text = this.#closed(this.expect(/(?:[^'\\]|\\.)*/sy));
    if (/\\[uUc]/.test(text)) refuse("\\u or \\c in $'…'");
    const value = withoutEscapes(text, /\\(?:[0-7]{1,3}|x[\da-fA-F]{1,2}|[abeEfnrtv\\'"])/g);
    return { type: 'Quoted', value: value.split('\0')[0]! };
  }

  /** Reads `((…))`. Null if there is none, as in `((a); b)`. */
  protected arithmetic(): ShellWord | null {
    const start = this.at;
    const parts = this.take(/\(\(/y) ? this.parts(')', 'double', '()') : null;
    if (parts !== null && this.take(/\)\)/y)) return parts;
    if (parts !== null && !this.isBash) this.fail();
    this.at = start;
    return null;
  }

  protected subscript(): Subscript | null {
    if (!this.isBash || !this.take(/\[/y)) return null;
    return { type: 'ArithmeticSubscript', word: this.#closed(this.parts(']', 'none', '[]')) };
  }

  #braced(quoting: Quoting): WordPart {
    const prefix = this.take(this.isBash ? /[#!](?=[\w@*]|[#?]\})/y : /#(?=[\w@*])/y) ?? '';
    const parameter = this.take(/[a-z_]\w*|\d+|[@*#?$!-]/iy);
    const index = this.subscript();
    const operator = this.take(OPERATORS[this.dialect === 'unknown' ? 'bash' : this.dialect]) ?? '';
    const divider = operator[0] === '/' || operator === ':' ? operator[0] : '';
    // The quotes around an expansion apply to its default, but not to its pattern.
    const isQuoted = quoting !== 'none' && /[-=?+]/.test(operator);
    const word = quoting === 'none' && /[-=+]/.test(operator) ? this.#tilde() : [];
    if (operator === '//' && this.take(/\//y)) word.push({ type: 'Quoted', value: '/' });
    word.push(...this.parts(`}${divider}`, isQuoted ? 'double' : 'none'));
    const second = this.take(/[/:]/y) ? this.parts('}') : null;
    if (parameter === undefined || (operator === '' ? word.length > 0 : prefix === '#'))
      return { type: 'BadSubstitution' };
    const operation = prefix || index || operator ? { prefix, index, operator, word, second } : null;
    return { type: 'ParameterExpansion', parameter, operation };
  }
}
