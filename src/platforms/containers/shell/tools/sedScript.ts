/** Parses the script of `sed`. */
import { escapeRegExp } from 'es-toolkit';
import { withoutEscapes } from '../common/escapes.ts';
import { posixRegex, type RegexSyntax } from '../common/patterns.ts';
import { Scanner } from '../common/scanner.ts';
import { refuse, ShellCommandError } from '../common/shellErrors.ts';

/** A string is a line number, `$`, `+count` or `first~step`. */
export type SedAddress = RegExp | string;

export interface SedCommand {
  readonly from: SedAddress | undefined;
  readonly to: SedAddress | undefined;
  readonly isNegated: boolean;
  readonly name: string;
  /** A replacement, a label, a file, a status or lines to add. */
  text: string;
  regex?: RegExp;
  /** For `y`, the characters to replace. */
  flags: string;
  /** The index of the closing brace, or of the label. */
  target: number;
}

export class SedParser extends Scanner {
  readonly #syntax: RegexSyntax;
  readonly #isBusybox: boolean;
  #lastRegex: RegExp | undefined;

  constructor(text: string, syntax: RegexSyntax, isBusybox: boolean) {
    super(text);
    this.#syntax = syntax;
    this.#isBusybox = isBusybox;
  }

  protected fail(): never {
    return refuse('a sed script that may be invalid');
  }

  commands(): SedCommand[] {
    const commands: SedCommand[] = [];
    const open: SedCommand[] = [];
    while (this.take(/(?:[\s;]|#.*)*/y) !== undefined && this.at < this.text.length) {
      const from = this.#address();
      const to = this.take(/ *, */y) ? (this.#address() ?? this.fail()) : undefined;
      const isNegated = this.expect(/ *!? */y).includes('!');
      const command = {
        from,
        to,
        isNegated,
        name: this.expect(/[{}=:abcdDgGhHinNpPqQrstTxy]/y),
        text: '',
        flags: '',
        target: 0,
      };
      if (this.#isBusybox && command.name === 'Q') throw new ShellCommandError('unsupported command Q');
      if (this.#isBusybox && (command.name === 'D' || (from === '0' && !(to instanceof RegExp))))
        refuse("GNU's extensions in BusyBox's sed");
      if (to !== undefined && (this.#isBusybox ? /[aiqr=]/ : /[qQ]/).test(command.name)) this.fail();
      this.#arguments(command);
      if (command.name === '{') open.push(command);
      else this.expect(/[ \t]*(?![^;\n}#])/y);
      if (command.name === '}') (open.pop() ?? this.fail()).target = commands.length;
      commands.push(command);
    }
    for (const jump of commands.filter(({ name }) => /[btT]/.test(name)))
      jump.target =
        jump.text === ''
          ? commands.length
          : commands.findIndex(({ name, text }) => name === ':' && text === jump.text);
    return open.length > 0 || commands.some(({ target }) => target === -1) ? this.fail() : commands;
  }

  #delimited(delimiter: string, isRegex: boolean): string {
    const end = escapeRegExp(delimiter);
    const bracket = isRegex ? '\\[\\^?\\]?(?:\\[:\\w+:\\]|[^\\]\\n])*\\]|' : '';
    const text = this.expect(new RegExp(`(?:${bracket}\\\\.|[^${end}\\n])*`, 'sy'));
    if (this.text[this.at++] !== delimiter) throw new ShellCommandError(`unmatched '${delimiter}'`);
    return text.replace(new RegExp(`${bracket}\\\\.`, 'gs'), (found) =>
      found === `\\${delimiter}` && delimiter !== '&' && !(isRegex && this.#isBusybox && end !== delimiter)
        ? delimiter
        : found,
    );
  }

  #regex(pattern: string, ignoresCase: boolean): RegExp {
    const source = pattern.replace(/\\(?:x[01][\da-fA-F]|x2[027]|.)/gs, (found) => {
      if ((this.#isBusybox ? /^\\[xafv]/ : /^\\[xoc]$/).test(found) || /\\d\d/.test(pattern))
        refuse('this escape in sed');
      if (found === '\\d' && !this.#isBusybox && !pattern.includes('[')) return 'd';
      return withoutEscapes(found, /\\(?:x..|[afnrtv])/);
    });
    if (pattern !== '') this.#lastRegex = posixRegex([source], this.#syntax, ignoresCase);
    return this.#lastRegex ?? this.fail();
  }

  #address(): SedAddress | undefined {
    const delimiter = this.take(/\/|\\./y)?.at(-1);
    if (delimiter === undefined) return this.take(this.#isBusybox ? /\+?\d+|\$/y : /\d+~[1-9]\d*|\+?\d+|\$/y);
    return this.#regex(this.#delimited(delimiter, true), !this.#isBusybox && this.take(/I/y) !== undefined);
  }

  #arguments(command: SedCommand): void {
    const { name } = command;
    if (/[:btT]/.test(name)) command.text = this.expect(/ *[^\s;}]*/y).trim();
    else if (/[qQ]/.test(name) && !this.#isBusybox) command.text = this.expect(/ *\d*/y);
    else if (name === 'r') command.text = this.expect(/.+/y).trimStart();
    else if (/[aic]/.test(name)) {
      this.take(/[ \t]*(?:\\\n?)?/y);
      command.text = this.expect(/(?:\\.|[^\n])+/sy).replace(/\\(.)/gs, (found, letter) =>
        /[nrt]/.test(letter) ? withoutEscapes(found, /../) : letter,
      );
    } else if (/[sy]/.test(name)) {
      const delimiter = this.expect(/[^\\\n]/y);
      const pattern = this.#delimited(delimiter, name === 's');
      command.text = this.#delimited(delimiter, false);
      if (name === 's') this.#substitution(command, pattern);
      else if (pattern.length !== command.text.length || (pattern + command.text).includes('\\')) this.fail();
      else command.flags = pattern;
    }
  }

  #substitution(command: SedCommand, pattern: string): void {
    command.flags = this.expect(/[gpiI\d ]*/y);
    // The usual cause is a delimiter in a variable's value.
    if (this.peek(/[^\s;}#ewmM]/y)) throw new ShellCommandError('bad option in substitution expression');
    command.regex = this.#regex(pattern, /i/i.test(command.flags));
    if (
      this.#isBusybox &&
      /\d/.test(command.flags) &&
      (command.flags.includes('g') || pattern[0] === '^' || ''.search(command.regex) === 0)
    )
      this.fail();
    if (!this.#isBusybox)
      command.text = command.text.replace(/\\(?:x2[027]|.)/gs, (found) => withoutEscapes(found, /\\x../));
    const groups = new RegExp(`|${command.regex.source}`).exec('')!.length;
    for (const [, code = ''] of command.text.matchAll(/\\(d\d|.)/gs))
      if (Number(code) >= groups || /[acfvoxul]|d\d/.test(code)) refuse('this escape in sed');
  }
}
