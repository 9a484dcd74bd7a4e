/** Parses commands. Each dialect knows only its own syntax, so bash's fails in `sh` as it really does. */

import { refuse } from '../common/shellErrors.ts';
import { expandBraces } from './braces.ts';
import { noteUses } from './commandUse.ts';
import type { Dialect } from './dialects.ts';
import {
  type Assignment,
  type Block,
  type CaseItem,
  type CommandBody,
  type CommandNode,
  type Element,
  literalOf,
  type ParsedScript,
  type Pipeline,
  type Redirection,
  type ShellWord,
  type Statement,
  type TestExpression,
} from './syntax.ts';
import { WordParser } from './wordParser.ts';

const BLOCK_END = /$|\)|;[;&]|(?:then|elif|else|fi|do|done|esac|\})(?![^ \t\n;&|<>()])/y;
const TOKEN = /[^ \t\n;&|<>()]+/y;
const DECLARATION = /^(?:local|declare|typeset|readonly|export)$/;

/** Within `$(…)`: an escape in an array, or a here-document that is piped into a compound command. */
const MISREAD_BY_BASH =
  /(?:^|[\s;])\w+\+?=\((?:'[^']*'|"[^"]*"|[^)'"])*\\.|<<(?!<)(?<!<<<).*\| *(?:for|while|if|case|\{) /;

class ShellParser extends WordParser {
  /** The here-documents whose text follows the current line. */
  readonly #documents: [Redirection, delimiter: string][] = [];
  readonly #counted = { at: 0, line: 1 };

  script(): ParsedScript {
    const statements: Statement[] = [];
    try {
      this.#list(statements);
      this.expect(/$/y);
      return { statements };
    } catch (error) {
      statements.length = statements.findLastIndex(({ endsLine }) => endsLine) + 1;
      return { statements, error: error as Error };
    }
  }

  protected substitution(text?: string): ParsedScript {
    if (text !== undefined) return new ShellParser(text, this.dialect).script();
    const outer = this.#documents.splice(0);
    const start = this.at;
    const statements = this.#list();
    if (this.isBash && MISREAD_BY_BASH.test(this.text.slice(start, this.at)))
      refuse('a substitution that some versions of bash misread');
    this.expect(/\)/y);
    this.#documents.unshift(...outer);
    return { statements };
  }

  #skipBlanks(): void {
    this.take(/(?:[ \t]|\\\n)*(?:#[^\n]*)?/y);
  }

  #token(pattern: RegExp): string | undefined {
    this.#skipBlanks();
    return this.take(pattern);
  }

  #skipLines(): void {
    while (this.#token(/\n/y)) for (const each of this.#documents.splice(0)) this.#readDocument(...each);
  }

  #keyword(name: string): boolean {
    this.#skipBlanks();
    return this.peek(TOKEN) === name && this.take(TOKEN) === name;
  }

  #require(name: string): void {
    this.#skipLines();
    if (!this.#keyword(name)) this.fail();
  }

  #requiredWord(): ShellWord {
    this.#skipBlanks();
    const word = this.word();
    return word.length > 0 ? word : this.fail();
  }

  #words(): ShellWord[] {
    return this.isBash ? expandBraces(this.#requiredWord()) : [this.#requiredWord()];
  }

  #readDocument(redirection: Redirection, delimiter: string): void {
    const end = delimiter.replace(/['"\\]/g, '');
    let value = '';
    while (this.at < this.text.length) {
      if (redirection.operator === '<<-') this.take(/\t*/y);
      const line = this.take(end === delimiter ? /(?:\\.|[^\n])*/sy : /[^\n]*/y);
      this.take(/\n/y);
      if (line === end) break;
      value += `${line}\n`;
    }
    redirection.target =
      end === delimiter
        ? [{ type: 'DoubleQuoted', parts: new ShellParser(value, this.dialect).parts('', 'document') }]
        : [{ type: 'Quoted', value }];
  }

  #list(statements: Statement[] = []): Block {
    for (this.#skipLines(); this.peek(BLOCK_END) === undefined; this.#skipLines())
      statements.push(this.#statement());
    return statements;
  }

  #block(end?: string): Block {
    const block = this.#list();
    if (block.length === 0) this.fail();
    if (end !== undefined) this.#require(end);
    return block;
  }

  #statement(): Statement {
    const start = this.at;
    const counted = this.#counted;
    while (counted.at < start) if (this.text[counted.at++] === '\n') counted.line++;
    const { line } = counted;
    const pipelines = [this.#pipeline()];
    const operators: string[] = [];
    while (this.peek(/&&|\|\|/y)) {
      operators.push(this.expect(/../y));
      this.#skipLines();
      pipelines.push(this.#pipeline());
    }
    const background = this.take(/&/y) !== undefined;
    const sourceText = this.text.slice(start, this.at).trimEnd();
    const isEnded = background || this.take(/;(?![;&])/y);
    this.#skipBlanks();
    const endsLine = this.text[this.at] === '\n';
    if (!isEnded && !endsLine && this.peek(BLOCK_END) === undefined) this.fail();
    this.#skipLines();
    return { type: 'Statement', pipelines, operators, background, line, sourceText, endsLine };
  }

  #pipeline(): Pipeline {
    if (this.dialect !== 'dash' && this.#keyword('time')) this.#keyword('-p');
    let negated = this.#keyword('!');
    while (this.isBash && this.#keyword('!')) negated = !negated;
    const commands = [this.#command()];
    while (this.take(/\|(?!\|)/y)) {
      if (this.isBash && this.take(/&/y))
        commands
          .at(-1)!
          .redirections.push({ fd: 2, operator: '>&', target: [{ type: 'Literal', value: '1' }] });
      this.#skipLines();
      commands.push(this.#command());
    }
    return { commands, negated };
  }

  #command(): CommandNode {
    this.#skipBlanks();
    if (this.peek(BLOCK_END) !== undefined || this.peek(TOKEN) === '!') this.fail();
    const redirections: Redirection[] = [];
    const body = this.#compound() ?? this.#function() ?? this.#simple(redirections);
    this.#redirections(redirections);
    return { ...body, redirections };
  }

  /** Leaves a comment unread, so that it is no part of the statement's text. */
  #redirections(found: Redirection[]): void {
    for (;;) {
      this.take(/(?:[ \t]|\\\n)*/y);
      if (this.isBash && this.peek(/\{\w+\}[<>]/y)) refuse('a named file descriptor');
      const isDash = this.dialect === 'dash';
      const fd = this.take(isDash ? /\d(?=[<>])/y : /\d+(?=[<>])/y);
      const operator =
        (this.isBash && this.take(/<<<|&>>/y)) ||
        (!isDash && this.take(/&>/y)) ||
        this.take(/<<-?|<[&>]|>[>&|]|[<>](?!\()/y);
      if (!operator) return;
      const start = this.at;
      const redirection = { fd: fd ? Number(fd) : null, operator, target: this.#requiredWord() };
      found.push(redirection);
      if (!/^<<-?$/.test(operator)) continue;
      redirection.target = [];
      this.#documents.push([redirection, this.text.slice(start, this.at).trimStart()]);
    }
  }

  #simple(redirections: Redirection[]): CommandBody {
    const assignments: Assignment[] = [];
    const words: (ShellWord | Assignment)[] = [];
    for (this.#redirections(redirections); ; this.#redirections(redirections)) {
      const name = literalOf(words[0]) ?? '';
      // In ash, `[[` is an ordinary command, except for these operators.
      const value =
        name === '[[' && this.dialect === 'ash' && literalOf(words.at(-1)) !== ']]' && this.take(/&&|\|\|/y);
      if (!value && this.peek(/$|[\n;&|()#]/y) !== undefined) break;
      const assignment = words.length === 0 || DECLARATION.test(name) ? this.#assignment() : null;
      if (value) words.push([{ type: 'Literal', value }]);
      else if (assignment === null) for (const word of this.#words()) words.push(word);
      else if (words.length === 0) assignments.push(assignment);
      else
        for (const each of this.isBash ? expandBraces(assignment.value) : [assignment.value])
          words.push({ ...assignment, value: each });
    }
    if (assignments.length + words.length + redirections.length === 0) this.fail();
    return { type: 'SimpleCommand', assignments, words };
  }

  #assignment(): Assignment | null {
    const name = this.take(this.isBash ? /[a-z_]\w*(?=(?:\[[^\n=]*\])?\+?=)/iy : /[a-z_]\w*(?==)/iy);
    if (name === undefined) return null;
    const head = { name, index: this.subscript(), appends: this.expect(/\+?=/y) === '+=' };
    if (!this.isBash || !this.take(/\(/y)) return { ...head, value: this.word(), elements: null };
    const elements: Element[] = [];
    for (this.#skipLines(); !this.take(/\)/y); this.#skipLines()) {
      const index = this.peek(/\[[^\n=]*\]=/y) ? this.subscript() : null;
      if (index !== null) this.expect(/=/y);
      for (const value of index === null ? this.#words() : [this.word()]) elements.push({ index, value });
    }
    return { ...head, value: [], elements };
  }

  #function(): CommandBody | null {
    const hasKeyword = this.dialect !== 'dash' && this.#keyword('function');
    const name = this.#token(hasKeyword ? TOKEN : /[\w:.-]+(?=[ \t]*\([ \t]*\))/y);
    if (name === undefined) return null;
    if (!this.isBash && /\W/.test(name))
      return this.dialect === 'dash'
        ? this.fail()
        : refuse('a function name that only some versions of ash accept');
    this.#token(/\([ \t]*\)/y);
    this.#skipLines();
    return { type: 'FunctionDef', name, body: this.#command() };
  }

  #compound(): CommandBody | null {
    this.#skipBlanks();
    const word = this.isBash ? this.arithmetic() : null;
    if (word !== null) return { type: 'ArithmeticCommand', word };
    if (this.take(/\(/y)) {
      const body = this.#block();
      this.expect(/\)/y);
      return { type: 'Subshell', body };
    }
    const keyword = this.peek(TOKEN) ?? '';
    if (this.isBash && /^(?:select|coproc)$/.test(keyword)) refuse(keyword);
    if (!/^(?:\{|if|for|case|while|until)$/.test(keyword) && !(this.isBash && keyword === '[[')) return null;
    this.take(TOKEN);
    if (keyword === '{') return { type: 'Group', body: this.#block('}') };
    if (keyword === 'if') return this.#if();
    if (keyword === 'for') return this.#for();
    if (keyword === 'case') return this.#case();
    if (keyword !== '[[')
      return {
        type: keyword === 'while' ? 'While' : 'Until',
        condition: this.#block('do'),
        body: this.#block('done'),
      };
    const expression = this.#condition();
    if (!this.#keyword(']]')) refuse('a [[ … ]] that may be invalid');
    return { type: 'ConditionalCommand', expression };
  }

  #if(): CommandBody {
    const clauses: { condition: Block; body: Block }[] = [];
    do clauses.push({ condition: this.#block('then'), body: this.#block() });
    while (this.#keyword('elif'));
    const otherwise = this.#keyword('else') ? this.#block() : [];
    this.#require('fi');
    return { type: 'If', clauses, otherwise };
  }

  #for(): CommandBody {
    const body = () => {
      this.#token(/;/y);
      this.#skipLines();
      if (this.isBash && this.#keyword('{')) return this.#block('}');
      this.#require('do');
      return this.#block('done');
    };
    const expression = () => {
      this.#skipBlanks();
      const word = this.parts(';)', 'double', '()');
      this.expect(/;|\)\)/y);
      return word;
    };
    if (this.isBash && this.#token(/\(\(/y))
      return { type: 'CStyleFor', start: expression(), test: expression(), step: expression(), body: body() };
    const variable = this.#token(/[a-z_]\w*/iy) ?? this.fail();
    this.#skipLines();
    let words: ShellWord[] | null = this.#keyword('in') ? [] : null;
    while (words !== null && this.#token(/(?=[;\n])/y) === undefined) words = words.concat(this.#words());
    return { type: 'For', variable, words, body: body() };
  }

  #case(): CommandBody {
    const word = this.#requiredWord();
    this.#require('in');
    const items: CaseItem[] = [];
    for (this.#skipLines(); !this.#keyword('esac'); this.#skipLines()) {
      this.take(/\(/y);
      const patterns = [this.#requiredWord()];
      while (this.#token(/\|/y)) patterns.push(this.#requiredWord());
      this.expect(/\)/y);
      items.push({
        patterns,
        body: this.#list(),
        terminator: this.take(this.isBash ? /;;&?|;&/y : /;;/y) ?? ';;',
      });
    }
    return { type: 'Case', word, items };
  }

  #condition(operator: '||' | '&&' = '||'): TestExpression {
    const left = operator === '||' ? this.#condition('&&') : this.#comparison();
    this.#skipLines();
    return this.take(operator === '||' ? /\|\|/y : /&&/y)
      ? { operator, left, right: this.#condition(operator) }
      : left;
  }

  #comparison(): TestExpression {
    this.#skipLines();
    if (this.#keyword('!')) return { operator: '!', left: this.#comparison() };
    if (this.take(/\(/y)) {
      const inner = this.#condition();
      this.expect(/\)/y);
      return inner;
    }
    const unary = this.take(/-[a-zA-Z](?=[ \t])/y);
    const left = this.#requiredWord();
    const operator = unary ? undefined : this.#token(/[<>]|(?:[=!]?=|=~|-[a-z]{2})(?=\s)/y);
    if (operator === undefined) return { operator: unary ?? '-n', words: [left] };
    this.#skipBlanks();
    return {
      operator,
      words: [left, operator === '=~' ? this.parts(' \t\n;&<>)', 'none', '()') : this.#requiredWord()],
    };
  }
}

/** The total length of the parsed texts at which their syntax trees are dropped. */
const MAX_PARSED_LENGTH = 500_000;
const syntaxTrees = new Map<string, Partial<Record<Dialect, ParsedScript>>>();
let parsedLength = 0;

/** All processes that run the same text share its syntax tree. */
export function parseScript(text: string, dialect: Dialect): ParsedScript {
  const known = syntaxTrees.get(text);
  if (known?.[dialect] !== undefined) return known[dialect];
  const script = new ShellParser(text, dialect).script();
  noteUses(script);
  if (parsedLength > MAX_PARSED_LENGTH) {
    syntaxTrees.clear();
    parsedLength = 0;
  }
  parsedLength += text.length;
  syntaxTrees.set(text, { ...known, [dialect]: script });
  return script;
}
