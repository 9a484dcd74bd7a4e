/** Parses a Makefile: rules, variables, conditionals, includes and the common functions. */

export interface MakeRule {
  readonly prerequisites: readonly string[];
  readonly recipe: readonly string[];
}

/** What parsing needs from the host. */
export interface MakeEnvironment {
  /** Runs the command of `$(shell ...)` and returns its output. */
  shell(command: string): Promise<string>;
  /** Null if the file does not exist. */
  read(path: string): Promise<string | null>;
  /** Called for a function that is not simulated. It expands to nothing. */
  onUnknownFunction(): void;
}

const MAX_DEPTH = 20;

/** Matches `target: prerequisites ; recipe`, and not `NAME := value`. */
export const RULE_LINE = /^([^:=#\t][^:=#]*?)\s*::?(?![:=])\s*([^;=]*)(?:;(.*))?$/;
const ASSIGNMENT = /^(export\s+|override\s+)?([\w.-]+)\s*((?:::?|[?+!])?=)\s*(.*)$/s;

/** Returns the index of the bracket that closes the one at `open`, or the end of the text. */
function closingIndex(text: string, open: number): number {
  const [opener, closer] = text[open] === '(' ? '()' : '{}';
  let depth = 0;
  for (let index = open; index < text.length; index++) {
    if (text[index] === opener) depth++;
    else if (text[index] === closer && --depth === 0) return index;
  }
  return text.length;
}

/** Splits a function's arguments at the commas outside brackets. */
function splitArguments(text: string): string[] {
  const parts = [''];
  let depth = 0;
  for (const char of text) {
    depth += Number('({'.includes(char)) - Number(')}'.includes(char));
    if (char === ',' && depth === 0) parts.push('');
    else parts[parts.length - 1] += char;
  }
  return parts;
}

const wordsOf = (text: string): string[] => text.split(/\s+/).filter((word) => word !== '');

const TEXT_FUNCTIONS: Readonly<Record<string, (args: string[]) => string>> = {
  if: ([condition = '', then = '', otherwise = '']) => (condition.trim() === '' ? otherwise : then),
  or: (args) => args.find((arg) => arg.trim() !== '') ?? '',
  strip: ([text = '']) => wordsOf(text).join(' '),
  subst: ([from = '', to = '', text = '']) => text.replaceAll(from, to),
  firstword: ([text = '']) => wordsOf(text)[0] ?? '',
  filter: ([kept = '', text = '']) =>
    wordsOf(text)
      .filter((word) => wordsOf(kept).includes(word))
      .join(' '),
  info: () => '',
  warning: () => '',
};

export class Makefile {
  readonly rules = new Map<string, MakeRule>();
  readonly variables: Map<string, string>;
  /** Names of the exported variables. `*` stands for all. */
  readonly exported = new Set<string>();
  readonly #environment: MakeEnvironment;
  readonly #overridden: ReadonlySet<string>;

  /** `overrides` are the variables of the command line, which the file cannot change. */
  constructor(
    environment: MakeEnvironment,
    defaults: Record<string, string>,
    overrides: ReadonlyMap<string, string>,
  ) {
    this.#environment = environment;
    this.variables = new Map([...Object.entries(defaults), ...overrides]);
    this.#overridden = new Set(overrides.keys());
    for (const name of overrides.keys()) this.exported.add(name);
  }

  /** Expands variables and functions. `locals` holds automatic variables such as `@`. */
  async expand(text: string, locals: Readonly<Record<string, string>> = {}, depth = 0): Promise<string> {
    if (depth > MAX_DEPTH) return '';
    let result = '';
    for (let index = 0; index < text.length; index++) {
      if (text[index] !== '$') result += text[index];
      else if (text[++index] === '$') result += '$';
      else {
        const isBracketed = text[index] === '(' || text[index] === '{';
        const end = isBracketed ? closingIndex(text, index) : index;
        result += await this.#reference(
          isBracketed ? text.slice(index + 1, end) : (text[index] ?? ''),
          locals,
          depth + 1,
        );
        index = end;
      }
    }
    return result;
  }

  async #reference(text: string, locals: Readonly<Record<string, string>>, depth: number): Promise<string> {
    const expand = (each: string) => this.expand(each, locals, depth);
    const [, name, rest = ''] = /^([a-z-]+)\s+(.*)$/s.exec(text) ?? [];
    if (name === undefined) {
      const variable = await expand(text);
      return Object.hasOwn(locals, variable) ? locals[variable]! : expand(this.variables.get(variable) ?? '');
    }
    if (name === 'shell')
      return (await this.#environment.shell(await expand(rest))).trim().replaceAll('\n', ' ');
    const args: string[] = [];
    for (const arg of splitArguments(rest)) args.push(await expand(arg));
    const [first = ''] = args;
    if (name === 'call')
      return this.expand(
        this.variables.get(first.trim()) ?? '',
        { ...locals, ...Object.fromEntries(args.entries()) },
        depth,
      );
    if (name === 'wildcard') return (await this.#environment.read(first.trim())) === null ? '' : first;
    if (Object.hasOwn(TEXT_FUNCTIONS, name)) return TEXT_FUNCTIONS[name]!(args);
    this.#environment.onUnknownFunction();
    return '';
  }

  async #holds(keyword: string, condition: string): Promise<boolean> {
    const isNegated = keyword.startsWith('ifn');
    if (keyword.endsWith('def')) return ((this.variables.get(condition.trim()) ?? '') !== '') !== isNegated;
    const sides =
      /^["'](.*)["']\s+["'](.*)["']$/.exec(condition)?.slice(1) ?? splitArguments(condition.slice(1, -1));
    const [left, right] = [await this.expand(sides[0] ?? ''), await this.expand(sides[1] ?? '')];
    return (left.trim() === right.trim()) !== isNegated;
  }

  async #assign([, prefix = '', name = '', operator = '', value = '']: RegExpExecArray): Promise<void> {
    if (prefix.startsWith('export')) this.exported.add(name);
    if (this.#overridden.has(name) || (operator === '?=' && this.variables.has(name))) return;
    if (operator === '+=') this.variables.set(name, `${this.variables.get(name) ?? ''} ${value}`.trim());
    else if (operator === '=' || operator === '?=') this.variables.set(name, value);
    else {
      const expanded = await this.expand(operator === '!=' ? `$(shell ${value})` : value);
      this.variables.set(name, expanded.split('$').join('$$'));
    }
  }

  /** Adds the rules of a line, and returns the list to which their recipe is added. */
  async #addRules([, targets = '', prerequisites = '', first]: RegExpExecArray): Promise<string[]> {
    const recipe = first === undefined ? [] : [first];
    const needed = wordsOf(await this.expand(prerequisites)).filter((each) => each !== '|');
    for (const target of wordsOf(await this.expand(targets))) {
      const existing = this.rules.get(target);
      this.rules.set(target, {
        prerequisites: [...(existing?.prerequisites ?? []), ...needed],
        recipe: existing !== undefined && existing.recipe.length > 0 ? existing.recipe : recipe,
      });
    }
    return recipe;
  }

  async #directive(keyword: string, rest: string, depth: number): Promise<void> {
    const names = wordsOf(await this.expand(rest));
    if (keyword === 'export') for (const name of rest === '' ? ['*'] : names) this.exported.add(name);
    else if (depth < MAX_DEPTH)
      for (const path of names) await this.parse((await this.#environment.read(path)) ?? '', depth + 1);
  }

  async parse(text: string, depth = 0): Promise<void> {
    const withoutDefinitions = text
      .replaceAll('\r\n', '\n')
      .replace(/^define\s+([\w.-]+).*\n([\s\S]*?)\n\s*endef/gm, (_, name: string, body: string) => {
        this.variables.set(name, body);
        return '';
      });
    /** For each open conditional: whether its current branch applies, or an earlier one did. */
    const branches: ('taken' | 'waiting' | 'done')[] = [];
    let recipe: string[] = [];
    for (const line of withoutDefinitions.split(/(?<!\\)\n/)) {
      const bare = line
        .replace(/\\\n\s*/g, ' ')
        .replace(/(?<!\\)#.*$/, '')
        .trim();
      const [, isElse, keyword, condition = ''] = line.startsWith('\t')
        ? []
        : (/^(else\b\s*)?(?:(ifn?(?:eq|def))\s*(.*))?$/.exec(bare) ?? []);
      if (isElse !== undefined || keyword !== undefined) {
        const isOpen = isElse === undefined || branches.pop() === 'waiting';
        const holds = isOpen && (keyword === undefined || (await this.#holds(keyword, condition)));
        branches.push(holds ? 'taken' : isOpen ? 'waiting' : 'done');
      } else if (bare === 'endif') branches.pop();
      else if (branches.some((branch) => branch !== 'taken')) continue;
      else if (line.startsWith('\t')) recipe.push(line.slice(1));
      else recipe = (await this.#statement(bare, depth)) ?? recipe;
    }
  }

  async #statement(text: string, depth: number): Promise<string[] | null> {
    const assignment = ASSIGNMENT.exec(text);
    const [, directive, rest = ''] = /^(export|-?include|sinclude)(?:\s+(.*))?$/.exec(text) ?? [];
    const rule = RULE_LINE.exec(text);
    if (assignment !== null) await this.#assign(assignment);
    else if (directive !== undefined) await this.#directive(directive, rest, depth);
    else if (rule !== null) return this.#addRules(rule);
    return null;
  }
}
