/** The awk of one-liners: without functions of its own, pipes, or output to files. */
import { isAtLeast } from '../../../../domain/deployment/versions/versions.ts';
import { inEveryReading } from '../common/readings.ts';
import { Scanner } from '../common/scanner.ts';
import { refuse } from '../common/shellErrors.ts';
import { checkLength } from '../common/streams.ts';
import type { ShellProcess } from '../scriptHost.ts';
import { type AwkExpression, AwkState, patternOf } from './awkState.ts';
import {
  type AwkDialect,
  type AwkValue,
  format,
  isNumeric,
  isTrue,
  numberOf,
  regexOf,
  textOf,
  unescaped,
} from './awkValues.ts';
import { isBusybox, type OptionTool, readInputs } from './toolCalls.ts';

/** Returns `next`, `exit`, `break` or `continue` to leave the enclosing statements. */
type AwkAction = () => string | undefined;

const MAX_ROUNDS = 1_000_000;
const NAME =
  /(?!(?:if|else|in|for|while|do|printf?|func|function|return|next|nextfile|exit|ARG[CV]|OFMT|CONVFMT|IGNORECASE|RT)\b)[a-zA-Z_]\w*/y;
const STATEMENT_END = /(?=[;}\n>]|$)/y;
/** From the lowest precedence. The empty operator joins texts. */
const LEVELS = [/\|\|/y, /&&/y, /in\b/y, /!?~/y, /[<>]=?|[=!]=/y, /(?!in\b)(?=[\w"$(])/y, /[-+]/y, /[*/%]/y];

function compute(left: AwkValue, operator: string, right: AwkValue): number {
  const isText = /[<>=]/.test(operator) && !(isNumeric(left) && isNumeric(right));
  const [a, b] = isText
    ? [Number(textOf(left) > textOf(right)), Number(textOf(left) < textOf(right))]
    : [numberOf(left), numberOf(right)];
  if (b === 0 && /[/%]/.test(operator)) refuse('a division by zero in awk');
  const comparisons = { '<': a < b, '<=': a <= b, '>': a > b, '>=': a >= b, '==': a === b, '!=': a !== b };
  return Number({ '+': a + b, '-': a - b, '*': a * b, '/': a / b, '%': a % b, ...comparisons }[operator]);
}

const inOrder =
  (actions: readonly AwkAction[]): AwkAction =>
  () =>
    actions.reduce<string | undefined>((jump, action) => jump ?? action(), undefined);

class AwkCompiler extends Scanner {
  readonly #state: AwkState;
  /** True in the arguments of `print`, where `>` redirects. */
  #isInPrint = false;
  #rounds = 0;

  constructor(text: string, state: AwkState) {
    super(text);
    this.#state = state;
  }

  protected fail(): never {
    return refuse('this awk program');
  }

  protected override take(pattern: RegExp): string | undefined {
    super.take(/(?:[ \t]|\\\n|#.*|(?<=(?:,|&&|\|\|)\s*)\n)*/y);
    return super.take(pattern);
  }

  #skipSeparators(): void {
    this.take(/(?:[\s;]|#.*)*/y);
  }

  program(): Record<'BEGIN' | 'main' | 'END', AwkAction[]> {
    const rules: ReturnType<AwkCompiler['program']> = { BEGIN: [], main: [], END: [] };
    for (this.#skipSeparators(); this.at < this.text.length; this.#skipSeparators()) {
      const time = this.take(/(?:BEGIN|END)\b/y) as 'BEGIN' | 'END' | undefined;
      const from = time || this.peek(/\{/y) ? () => 1 : this.#expression();
      const to = this.take(/,/y) ? this.#expression() : () => 1;
      const action =
        this.take(STATEMENT_END) === ''
          ? this.#print(false)
          : this.peek(/\{/y)
            ? this.#statement()
            : this.fail();
      let isInRange = false;
      rules[time ?? 'main'].push(() => {
        if (!isInRange && !isTrue(from())) return undefined;
        isInRange = !isTrue(to());
        return action();
      });
    }
    return rules;
  }

  #statement(): AwkAction {
    this.take(/\s*/y);
    const keyword = this.take(/\{|(?:if|while|for) *\(/y);
    if (keyword === '{') {
      const actions: AwkAction[] = [];
      for (this.#skipSeparators(); !this.take(/\}/y); this.#skipSeparators()) actions.push(this.#statement());
      return inOrder(actions);
    }
    if (keyword?.startsWith('if')) {
      const [test, then] = [this.#until(/\)/y), this.#statement()];
      const otherwise = this.take(/;?\s*else\b/y) ? this.#statement() : null;
      return () => (isTrue(test()) ? then() : otherwise?.());
    }
    const [key, array] =
      (keyword?.startsWith('for') && this.take(/\w+ +in +\w+ *\)/y)?.split(/ +in +|[ )]/)) || [];
    if (key && array) {
      let keys: string[] = [];
      const start = () => {
        keys = [...this.#state.array(array).keys()];
        return 0;
      };
      const next = (): number => {
        if (keys.length === 0) return 0;
        const chosen = this.#state.dialect.choose("the order of an array's keys in awk", keys);
        keys = keys.filter((each) => each !== chosen);
        this.#state.variables.set(key, chosen);
        return 1;
      };
      return this.#loop(start, next, () => 0);
    }
    if (keyword?.startsWith('for'))
      return this.#loop(this.#until(/;/y), this.#until(/;/y), this.#until(/\)/y));
    if (keyword)
      return this.#loop(
        () => 0,
        this.#until(/\)/y),
        () => 0,
      );
    const action = this.#simpleStatement();
    this.expect(/(?=[;}\n])/y);
    return action;
  }

  #loop(start: AwkExpression, test: AwkExpression, step: AwkExpression): AwkAction {
    const body = this.#statement();
    return () => {
      for (start(); isTrue(test()); step()) {
        const jump = ++this.#rounds > MAX_ROUNDS ? refuse('an awk program that does not end') : body();
        if (jump !== undefined && jump !== 'continue') return jump === 'break' ? undefined : jump;
      }
      return undefined;
    };
  }

  #simpleStatement(): AwkAction {
    const keyword = this.take(/(?:printf?|next|exit|break|continue|delete)\b/y);
    if (keyword?.startsWith('print')) return this.#print(keyword === 'printf');
    if (keyword === 'delete') {
      const [name, key] = [this.expect(NAME), this.take(/\[/y) ? this.#until(/\]/y) : null];
      return () =>
        void (key === null ? this.#state.array(name).clear() : this.#state.array(name).delete(textOf(key())));
    }
    const expression = this.take(STATEMENT_END) === '' ? null : this.#expression();
    return () => {
      const value = expression?.();
      if (keyword === 'exit' && expression) this.#state.output.exitCode = numberOf(value) & 255;
      return keyword;
    };
  }

  #print(isFormatted: boolean): AwkAction {
    const state = this.#state;
    const start = this.at;
    let args = this.take(/\(/y) ? this.#list(/\)/y) : [state.field()];
    if (this.take(STATEMENT_END) === undefined) {
      this.at = start;
      args = this.#list(STATEMENT_END);
    }
    const stream = this.take(/> *"\/dev\/stderr"/y) ? 'stderr' : 'stdout';
    return () => {
      const values = args.map((each) => each());
      state.output[stream] += isFormatted
        ? format(values)
        : values.map(textOf).join(state.text('OFS')) + state.text('ORS');
      checkLength(state.output[stream].length);
      return undefined;
    };
  }

  #list(end: RegExp): AwkExpression[] {
    const outer = this.#isInPrint;
    this.#isInPrint = end === STATEMENT_END;
    const items = [this.#expression()];
    while (this.take(/,/y)) items.push(this.#expression());
    this.expect(end);
    this.#isInPrint = outer;
    return items;
  }

  #until(end: RegExp): AwkExpression {
    const [only, further] = this.#list(end);
    return further ? this.fail() : only!;
  }

  #expression(): AwkExpression {
    const test = this.#binary(0);
    if (!this.take(/\?/y)) return test;
    const [yes, no] = [this.#until(/:/y), this.#expression()];
    return () => (isTrue(test()) ? yes() : no());
  }

  #binary(level: number, left = this.#operand(level)): AwkExpression {
    const operator = this.#isInPrint && this.peek(/ *>/y) ? undefined : this.take(LEVELS[level]!);
    if (operator === undefined) return left;
    const right = this.#operand(level);
    return this.#binary(level, () => {
      if (operator === '') return textOf(left()) + textOf(right());
      if (operator === '||') return Number(isTrue(left()) || isTrue(right()));
      if (operator === '&&') return Number(isTrue(left()) && isTrue(right()));
      if (operator === 'in')
        return Number(this.#state.array(right.variable ?? this.fail()).has(textOf(left())));
      if (operator.endsWith('~'))
        return Number(
          (textOf(left()).search(patternOf(right, this.#state.dialect)) === -1) === (operator === '!~'),
        );
      return compute(left(), operator, right());
    });
  }

  #operand(level: number): AwkExpression {
    if (level + 1 < LEVELS.length) return this.#binary(level + 1);
    const prefix = this.take(/\+\+?|--?|!/y);
    if (prefix?.length === 1) {
      const inner = this.#operand(level);
      return () => (prefix === '!' ? Number(!isTrue(inner())) : compute(0, prefix, inner()));
    }
    const start = this.at;
    const target = this.#primary();
    const hasEffect = /\+\+|--/.test(this.text.slice(start, this.at));
    const operator = prefix ?? (target.set && this.take(/\+\+|--|[-+*/%]?=(?!=)/y));
    if (operator === undefined) return target;
    if (target.set === undefined || (hasEffect && operator !== '=')) this.fail();
    const right = operator.endsWith('=') ? this.#expression() : null;
    return () => {
      const old = operator === '=' ? 0 : numberOf(target());
      const value = operator === '=' ? right!() : compute(old, operator[0]!, right ? right() : 1);
      target.set!(value);
      return prefix || right ? value : old;
    };
  }

  #primary(): AwkExpression {
    const state = this.#state;
    const literal = this.take(/(?!0\w)\d*\.?\d+(?:e[-+]?\d+)?|"(?:\\.|[^"\\\n])*"/y);
    if (literal)
      return () => (literal[0] === '"' ? unescaped(literal.slice(1, -1), state.dialect) : Number(literal));
    const pattern = this.take(/\/(?:\\.|[^/\\\n])+\//y)?.slice(1, -1);
    if (pattern) {
      const [record, regex] = [state.field(), regexOf(pattern, state.dialect)];
      return Object.assign(() => Number(textOf(record()).search(regex) !== -1), { pattern });
    }
    if (this.take(/\$/y)) return state.field(this.#primary());
    if (this.take(/\(/y)) return this.#until(/\)/y);
    const name = this.expect(NAME);
    if (name === 'getline') {
      const variable = this.take(NAME);
      if (this.take(/[<$[]/y)) this.fail();
      return () => Number(state.readRecord(variable ? state.variable(variable) : undefined));
    }
    const call = state.functions.get(name);
    if (call || this.peek(/\(/y)) {
      const args = this.take(/\(\)?/y) === '(' ? this.#list(/\)/y) : [];
      if (args.length === 0 && this.peek(/\$/y)) this.fail();
      return call && args.length >= call.length ? () => call(...args) : this.fail();
    }
    if (!this.take(/\[/y)) return state.variable(name);
    const index = this.#until(/\]/y);
    // Reading an element creates it.
    const get = (array = state.array(name), key = textOf(index())) => array.set(key, array.get(key)).get(key);
    return Object.assign(() => get(), {
      set: (value: AwkValue) => state.array(name).set(textOf(index()), value),
    });
  }
}

/** Images of Redis 7 are built on Debian 11 or 12, which have the same mawk. */
function dialectNameOf(process: ShellProcess): AwkDialect['name'] {
  if (isBusybox(process, 'awk')) return 'busybox';
  const { placement, installed } = process.host.container;
  const { product, version = [] } = placement.version ?? {};
  return product === 'redis' && version[0] === 7 && !installed.includes('gawk') ? 'mawk' : 'unknown';
}

/** BusyBox 1.37 came with Alpine 3.21, on which Redis 6.2.17, 7.2.7 and 7.4.2 are built. Other images are assumed to be current. */
function predatesBusybox137({ host }: ShellProcess): boolean {
  const { product, version = [] } = host.container.placement.version ?? {};
  if (product !== 'redis') return false;
  if (isAtLeast(version, '7.4')) return !isAtLeast(version, '7.4.2');
  return !isAtLeast(version, version[0] === 7 ? '7.2.7' : '6.2.17');
}

export const awk: OptionTool = async ({ all, rest: [text = '', ...paths] }, context, process) => {
  if (paths.some((path) => /^\w+=|^-./.test(path))) refuse('an assignment or an option after an awk program');
  const name = dialectNameOf(process);
  const dialect = { name, splitsAtReturn: name === 'busybox' && predatesBusybox137(process) };
  const outline = new AwkCompiler(
    text,
    new AwkState({ ...dialect, choose: (_, [first]) => first! }),
  ).program();
  const readsInput = outline.main.length + outline.END.length > 0 || text.includes('getline');
  const [inputs, stderr] = readsInput ? await readInputs(paths, context) : [[], ''];
  if (stderr !== '' && inputs.length + outline.BEGIN.length > 0) refuse('awk with a missing file');
  if (stderr !== '') return { stdout: '', stderr, exitCode: name === 'busybox' ? 1 : 2 };
  return inEveryReading((choose) => {
    const state = new AwkState({ ...dialect, choose });
    for (const [option, given] of all) {
      const [variable = '', value = ''] = option === 'F' ? ['FS', given] : given.split(/=(.*)/s);
      if (/^(?:OFMT|CONVFMT|IGNORECASE)$/.test(variable)) refuse(`${variable} in awk`);
      state.variables.set(variable, { input: unescaped(value, state.dialect) });
    }
    if (text.includes('ENVIRON'))
      for (const [variable, input] of Object.entries(context.exportedEnv))
        state.array('ENVIRON').set(variable, { input });
    state.inputs = [...inputs];
    const { BEGIN, main, END } = new AwkCompiler(text, state).program();
    for (let jump = inOrder(BEGIN)(); jump !== 'exit' && state.readRecord(); ) jump = inOrder(main)();
    inOrder(END)();
    return state.output;
  });
};
