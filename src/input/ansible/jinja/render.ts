/** Renders templates into lines that know their source. Of an unknown condition, both branches are rendered, as uncertain. */
import type { Position } from '../../../util/parsing/diagnostic.ts';
import { decide, evaluate, nameOf, tryEvaluate } from './expressions.ts';
import { countLength, countSteps, LimitError, nested, setPosition } from './limits.ts';
import { type JinjaNode, parseTemplate, type SyntaxOptions } from './syntax.ts';
import {
  attempt,
  type Callable,
  type Dict,
  derived,
  dictOf,
  isTrue,
  type JinjaValue,
  joinTexts,
  known,
  memberOf,
  OMITTED,
  placeholderFor,
  toDict,
  toList,
  toText,
  Undefined,
  Unknown,
  unknownContents,
  type VariableLookup,
} from './values.ts';

export interface RenderedLine {
  text: string;
  at: Position;
  /** Set if the real file may lack the line, or a part of it. */
  dependsOn?: Unknown | undefined;
  /** Set for a line of a file that is not in the project. */
  isAssumed?: true;
}

export interface SourceFile {
  readonly file: string;
  readonly text: string;
}

interface RenderBuffer {
  readonly lines: RenderedLine[];
  /** If set, it collects what is printed, in place of `lines`. */
  readonly values?: JinjaValue[];
  length: number;
  at: Position;
}

interface Frame {
  readonly output: RenderBuffer;
  /** Unset for a template in a YAML value. */
  readonly start?: Position;
  readonly open?: (name: string) => SourceFile;
  /** Innermost first. */
  readonly locals: readonly Dict[];
  readonly variables: VariableLookup;
  readonly dependsOn?: Unknown | undefined;
}

const OUTPUT_LENGTH_MAX = 1_000_000;

function newOutput(at: Position = { file: '', line: 1, column: 1 }): RenderBuffer {
  return { lines: [{ text: '', at }], length: 0, at };
}

export const textOfLines = (lines: readonly RenderedLine[]): string =>
  lines.map(({ text }) => text).join('\n');
const withLocals = (frame: Frame): Frame => ({ ...frame, locals: [new Map(), ...frame.locals] });

function lookupIn({ locals, variables }: Frame): VariableLookup {
  return (name) => {
    const owner = locals.find((each) => each.has(name));
    return owner === undefined ? variables(name) : owner.get(name);
  };
}

function write(value: JinjaValue, { output, dependsOn }: Frame, isSource = false): void {
  if (output.values !== undefined) {
    output.values.push(dependsOn === undefined ? value : derived(dependsOn));
    return;
  }
  const written = value === OMITTED ? '' : attempt(() => toText(value));
  const text = written instanceof Unknown ? placeholderFor(written) : written;
  countLength(text.length);
  output.length += text.length;
  if (output.length > OUTPUT_LENGTH_MAX) throw new LimitError('the rendered text grows too large');
  for (const [index, part] of text.split('\n').entries()) {
    const at = isSource ? { ...output.at, line: output.at.line + index } : output.at;
    if (index > 0) output.lines.push({ text: '', at });
    const line = output.lines.at(-1)!;
    countLength(line.text.length);
    if (!/\S/.test(line.text)) line.at = at;
    // An uncertain # must not hide the directive after it.
    const mayComment = dependsOn !== undefined && /^\s*#\s*$/.test(line.text + part);
    if (!mayComment) line.text += part;
    if (/\S/.test(part)) line.dependsOn ??= dependsOn;
  }
}

/** As in Ansible, a value that is the only output keeps its type, and no output is `None`. */
function capture(body: readonly JinjaNode[], frame: Frame): JinjaValue {
  const values: JinjaValue[] = [];
  run(body, { ...frame, output: { ...newOutput(), values }, dependsOn: undefined });
  if (values.length <= 1) return known(values[0] ?? null);
  return known(derived(attempt(() => joinTexts(values.filter((each) => each !== OMITTED).map(toText), ''))));
}

function assign(target: JinjaNode, value: JinjaValue, frame: Frame): void {
  if (target.type === 'TupleLiteral') {
    for (const [index, each] of target.value.entries())
      assign(
        each,
        attempt(() => memberOf(value, index)),
        frame,
      );
  } else if (target.type === 'MemberExpression') {
    toDict(evaluate(target.object, lookupIn(frame))).set(nameOf(target.property), value);
  } else frame.locals[0]!.set(nameOf(target), value);
}

const CHANGING_METHOD = /^(?:append|update|extend|insert|pop|popitem|remove|setdefault|sort|reverse|clear)$/;

/** The expressions of the lists and mappings that an expression may change. */
function changedBy(node: JinjaNode): JinjaNode[] {
  const inner = Object.values(node)
    .flat()
    .flatMap((each) => (each?.type === undefined ? [] : changedBy(each)));
  if (node.type !== 'CallExpression' || node.callee.type !== 'MemberExpression') return inner;
  return CHANGING_METHOD.test(nameOf(node.callee.property)) ? [node.callee.object, ...inner] : inner;
}

/** A list or mapping becomes unknown after a change that is uncertain or not evaluated. */
function evaluateWithEffect(node: JinjaNode, frame: Frame, compute = tryEvaluate): JinjaValue {
  const value = compute(node, lookupIn(frame));
  const unknown = value instanceof Unknown ? value : frame.dependsOn;
  if (unknown === undefined) return value;
  for (const changed of changedBy(node).map((each) => tryEvaluate(each, lookupIn(frame))))
    if (changed instanceof Object)
      unknownContents.set(changed, new Unknown(unknown.subject, unknown.variable));
  return value;
}

function runLoop({ loopvar, iterable, body, defaultBlock }: JinjaNode & { type: 'For' }, frame: Frame): void {
  const frameFor = (item: JinjaValue): Frame => {
    const inner = withLocals(frame);
    assign(loopvar, item, inner);
    return inner;
  };
  const items = attempt(() => {
    if (iterable.type !== 'SelectExpression') return toList(evaluate(iterable, lookupIn(frame)));
    return toList(evaluate(iterable.lhs, lookupIn(frame))).filter((item) =>
      isTrue(decide(iterable.test, lookupIn(frameFor(item)))),
    );
  });
  if (items instanceof Unknown) {
    run([...body, ...defaultBlock], { ...frameFor(items), dependsOn: items });
    return;
  }
  const { length } = items;
  if (length === 0) run(defaultBlock, withLocals(frame));
  for (const [index, item] of items.entries()) {
    countSteps(10);
    const inner = frameFor(item);
    inner.locals[0]!.set(
      'loop',
      dictOf({
        index: index + 1,
        index0: index,
        first: index === 0,
        last: index === length - 1,
        length,
        revindex: length - index,
        revindex0: length - index - 1,
        ...(index > 0 && { previtem: items[index - 1]! }),
        ...(index < length - 1 && { nextitem: items[index + 1]! }),
      }),
    );
    run(body, inner);
  }
}

function macroOf({ args: parameters, body }: JinjaNode & { type: 'Macro' }, frame: Frame): Callable {
  return (args, named) => {
    const inner = withLocals(frame);
    for (const [index, parameter] of parameters.entries()) {
      const hasDefault = parameter.type === 'KeywordArgumentExpression';
      const name = nameOf(hasDefault ? parameter.key : parameter);
      const given = index < args.length ? args[index] : named.get(name);
      if (given !== undefined) inner.locals[0]!.set(name, given);
      else if (hasDefault) inner.locals[0]!.set(name, tryEvaluate(parameter.value, lookupIn(inner)));
      else inner.locals[0]!.set(name, new Undefined(`the missing argument ${name}`));
    }
    return capture(body, inner);
  };
}

function print(node: JinjaNode, frame: Frame): void {
  const value = attempt(() => {
    const isInclude =
      node.type === 'CallExpression' && node.callee.type === 'Identifier' && node.callee.value === 'include';
    if (!isInclude || frame.open === undefined) return evaluateWithEffect(node, frame);
    const { file, text } = frame.open(toText(evaluate(node.args[0] ?? node, lookupIn(frame))));
    const start = { file, line: 1, column: 1 };
    nested(() => run(parseTemplate(text.replace(/\n$/, ''), {}), { ...withLocals(frame), start }));
    return null;
  });
  if (value !== null) write(value, frame);
}

function run(body: readonly JinjaNode[], frame: Frame): void {
  for (const node of body) {
    countSteps();
    if (node.type === 'StringLiteral' && typeof node.value !== 'string') {
      if (frame.start !== undefined) {
        frame.output.at = { ...frame.start, line: frame.start.line + node.value.line };
        setPosition(frame.output.at);
      }
      if (node.value.text !== '') write(node.value.text, frame, true);
    } else if (node.type === 'If') {
      const holds = evaluateWithEffect(node.test, frame, decide);
      if (holds instanceof Unknown) run([...node.body, ...node.alternate], { ...frame, dependsOn: holds });
      else run(holds ? node.body : node.alternate, frame);
    } else if (node.type === 'Set') {
      const value =
        node.value === null
          ? attempt(() => capture(node.body, frame))
          : evaluateWithEffect(node.value, frame);
      assign(node.assignee, frame.dependsOn ?? value, frame);
    } else if (node.type === 'For') runLoop(node, frame);
    else if (node.type === 'Macro') assign(node.name, macroOf(node, frame), frame);
    else print(node, frame);
  }
}

/** `open` finds an included template. */
export function renderLines(
  source: string,
  at: Position,
  variables: VariableLookup,
  open: (name: string) => SourceFile,
  options: SyntaxOptions = {},
): RenderedLine[] {
  const [header = ''] = /^#jinja2:.*\n/.exec(source) ?? [];
  const start = { ...at, line: at.line + Number(header !== '') };
  const output = newOutput(start);
  const result = attempt(() => {
    if (/_string|_prefix/.test(header)) throw new Unknown('other delimiters than those of Jinja');
    const body = parseTemplate(source.slice(header.length), {
      ...options,
      ...(/trim_blocks: *False/.test(header) && { trimsBlocks: false }),
      ...(/lstrip_blocks: *(?:True|["'])/.test(header) && { stripsBlocks: true }),
    });
    run(body, { output, start, open, locals: [new Map()], variables });
  });
  return result instanceof Unknown ? [{ text: placeholderFor(result), at: output.at }] : output.lines;
}

const isEmptyText = (node: JinjaNode): boolean =>
  node.type === 'StringLiteral' && typeof node.value !== 'string' && node.value.text === '';

/** Renders a YAML value. Jinja drops a final newline, which Ansible gives back to a text. */
export function renderValue(source: string, variables: VariableLookup): JinjaValue {
  if (!/\{[{%#]/.test(source)) return source;
  const body = parseTemplate(source.replace(/\n$/, ''), { keepsBackslashes: true });
  const value = capture(body, { output: newOutput(), locals: [new Map()], variables });
  return typeof value === 'string' && source.endsWith('\n') ? value.replace(/\n?$/, '\n') : value;
}

/** Evaluates the text of a `when`. */
export function decideCondition(condition: string, variables: VariableLookup): boolean | Unknown {
  return attempt(() => {
    const body = parseTemplate(`{{ ${toText(renderValue(condition, variables))} }}`, {});
    return decide(body.find((node) => !isEmptyText(node))!, variables);
  });
}
