/** Variables in a text as Compose replaces them: `$X`, `${X}`, `${X:-default}`, `${X:?error}`, `${X:+other}`, `$$`. */

/** What variables stand for. */
export interface Variables {
  readonly get: (name: string) => string | undefined;
}

/** What became of a text, and the variables in it that are not set; or why it is refused. */
export type Replaced =
  | {
      readonly text: string;
      readonly unset: readonly string[];
      /** Set, to nothing. */
      readonly empty: readonly string[];
    }
  | {
      readonly refusal: string;
      /** The variable that has to be set; null: something else is wrong. */
      readonly missing: string | null;
    };

class Refused extends Error {
  readonly missing: string | null;
  constructor(message: string, missing: string | null = null) {
    super(message);
    this.missing = missing;
  }
}

interface Replacing {
  readonly variables: Variables;
  readonly unset: string[];
  readonly empty: string[];
}

const DEPTH_MAX = 64;
const LENGTH_MAX = 1_048_576;
const NAME = /\$([A-Za-z_][A-Za-z0-9_]*)/y;
const EXPRESSION = /^([A-Za-z_][A-Za-z0-9_]*)(?:(:?[-?+])(.*))?$/;

/** The index of the brace that closes the one before `start`; -1 if none does. */
function closingBrace(text: string, start: number): number {
  let depth = 1;
  for (let i = start; i < text.length; i++) {
    if (text[i] === '{') depth++;
    if (text[i] === '}' && --depth === 0) return i;
  }
  return -1;
}

function variableText(name: string, { variables, unset, empty }: Replacing): string {
  const value = variables.get(name) ?? '';
  const without = variables.get(name) === undefined ? unset : empty;
  if (value === '' && !without.includes(name)) without.push(name);
  return value;
}

function evaluate(body: string, replacing: Replacing, depth: number): string {
  const match = EXPRESSION.exec(body);
  if (match === null) throw new Refused(`\${${body}} is no variable; write $$ for a dollar sign`);
  const [, name, operator, rest = ''] = match as unknown as [string, string, string?, string?];
  if (operator === undefined) return variableText(name, replacing);
  const value = replacing.variables.get(name);
  const isSet = value !== undefined && !(operator.startsWith(':') && value === '');
  if (operator.endsWith('+')) return isSet ? expand(rest, replacing, depth + 1) : '';
  if (isSet) return value;
  const other = expand(rest, replacing, depth + 1);
  if (operator.endsWith('-')) return other;
  const reason = other === '' ? '' : `: ${other}`;
  throw new Refused(`Docker Compose starts nothing while ${name} has no value${reason}`, name);
}

function expand(text: string, replacing: Replacing, depth: number): string {
  if (depth > DEPTH_MAX) throw new Refused('the variables are nested too deep');
  let result = '';
  let done = 0;
  for (let i = text.indexOf('$'); i !== -1; i = text.indexOf('$', done)) {
    result += text.slice(done, i);
    const next = text[i + 1];
    NAME.lastIndex = i;
    const name = NAME.exec(text)?.[1];
    if (next === '{') {
      const end = closingBrace(text, i + 2);
      if (end === -1) throw new Refused('a brace is not closed; write $$ for a dollar sign');
      result += evaluate(text.slice(i + 2, end), replacing, depth);
      done = end + 1;
    } else if (name !== undefined) {
      result += variableText(name, replacing);
      done = i + 1 + name.length;
    } else {
      result += '$';
      done = i + (next === '$' ? 2 : 1);
    }
    if (result.length > LENGTH_MAX) throw new Refused('the text grows too large with its variables');
  }
  return result + text.slice(done);
}

/** Replaces the variables of a text. */
export function replaceVariables(text: string, variables: Variables): Replaced {
  if (!text.includes('$')) return { text, unset: [], empty: [] };
  const replacing: Replacing = { variables, unset: [], empty: [] };
  try {
    const { unset, empty } = replacing;
    return { text: expand(text, replacing, 0), unset, empty };
  } catch (error) {
    if (error instanceof Refused) return { refusal: error.message, missing: error.missing };
    throw error;
  }
}
