/**
 * Substitutes variables in a string as Compose does: `$X`, `${X}`, `${X:-default}`, `${X:?error}`,
 * `${X:+other}`, `$$`.
 */

/** Looks up variable values by name. */
export interface Variables {
  readonly get: (name: string) => string | undefined;
}

/** The substituted text with the variables that had no value, or the reason why substitution failed. */
export type SubstitutionResult =
  | {
      readonly text: string;
      readonly unset: readonly string[];
      /** Variables that are set to the empty string. */
      readonly empty: readonly string[];
    }
  | {
      readonly refusal: string;
      /** The required variable that has no value. Null for any other error. */
      readonly missing: string | null;
    };

class SubstitutionError extends Error {
  readonly missing: string | null;
  constructor(message: string, missing: string | null = null) {
    super(message);
    this.missing = missing;
  }
}

interface SubstitutionState {
  readonly variables: Variables;
  readonly unset: string[];
  readonly empty: string[];
}

const DEPTH_MAX = 64;
const LENGTH_MAX = 1_048_576;
const NAME = /\$([A-Za-z_][A-Za-z0-9_]*)/y;
const EXPRESSION = /^([A-Za-z_][A-Za-z0-9_]*)(?:(:?[-?+])(.*))?$/;

/** The index of the `}` that matches the `{` just before `start`, or -1 if there is none. */
function closingBrace(text: string, start: number): number {
  let depth = 1;
  for (let i = start; i < text.length; i++) {
    if (text[i] === '{') depth++;
    if (text[i] === '}' && --depth === 0) return i;
  }
  return -1;
}

function variableText(name: string, { variables, unset, empty }: SubstitutionState): string {
  const value = variables.get(name) ?? '';
  const valueless = variables.get(name) === undefined ? unset : empty;
  if (value === '' && !valueless.includes(name)) valueless.push(name);
  return value;
}

function evaluate(body: string, state: SubstitutionState, depth: number): string {
  const match = EXPRESSION.exec(body);
  if (match === null)
    throw new SubstitutionError(
      'the text in braces is not a valid variable (write $$ for a literal dollar sign)',
    );
  const [, name, operator, rest = ''] = match as unknown as [string, string, string?, string?];
  if (operator === undefined) return variableText(name, state);
  const value = state.variables.get(name);
  const isSet = value !== undefined && !(operator.startsWith(':') && value === '');
  if (operator.endsWith('+')) return isSet ? expand(rest, state, depth + 1) : '';
  if (isSet) return value;
  const operand = expand(rest, state, depth + 1);
  if (operator.endsWith('-')) return operand;
  throw new SubstitutionError(`Docker Compose does not start without a value for ${name}`, name);
}

function expand(text: string, state: SubstitutionState, depth: number): string {
  if (depth > DEPTH_MAX) throw new SubstitutionError('the variables are nested too deeply');
  let result = '';
  let consumed = 0;
  for (let i = text.indexOf('$'); i !== -1; i = text.indexOf('$', consumed)) {
    result += text.slice(consumed, i);
    const next = text[i + 1];
    NAME.lastIndex = i;
    const name = NAME.exec(text)?.[1];
    if (next === '{') {
      const end = closingBrace(text, i + 2);
      if (end === -1)
        throw new SubstitutionError('the closing brace is missing (write $$ for a literal dollar sign)');
      result += evaluate(text.slice(i + 2, end), state, depth);
      consumed = end + 1;
    } else if (name !== undefined) {
      result += variableText(name, state);
      consumed = i + 1 + name.length;
    } else {
      result += '$';
      consumed = i + (next === '$' ? 2 : 1);
    }
    if (result.length > LENGTH_MAX)
      throw new SubstitutionError('the value is too large after variable expansion');
  }
  return result + text.slice(consumed);
}

export function replaceVariables(text: string, variables: Variables): SubstitutionResult {
  if (!text.includes('$')) return { text, unset: [], empty: [] };
  const state: SubstitutionState = { variables, unset: [], empty: [] };
  try {
    const { unset, empty } = state;
    return { text: expand(text, state, 0), unset, empty };
  } catch (error) {
    if (error instanceof SubstitutionError) return { refusal: error.message, missing: error.missing };
    throw error;
  }
}
