/** Evaluates expressions. One that depends on an unknown value throws that value. */
import { assume } from './assumptions.ts';
import { applyFilter, applyMethod, applyOperator, GLOBALS } from './builtins.ts';
import { countLength, countSteps, nested } from './limits.ts';
import type { JinjaCall, JinjaNode } from './syntax.ts';
import {
  attempt,
  BLANK,
  contains,
  type Dict,
  derived,
  Float,
  isTrue,
  type JinjaValue,
  known,
  memberOf,
  onlyText,
  toList,
  toNumber,
  toText,
  Undefined,
  Unknown,
  unsupported,
  type VariableLookup,
} from './values.ts';

export const nameOf = (node: JinjaNode): string =>
  node.type === 'Identifier' ? node.value : unsupported('a name');

/** Returns an unknown value instead of throwing it. */
export const tryEvaluate = (node: JinjaNode, lookup: VariableLookup): JinjaValue =>
  attempt(() => evaluate(node, lookup));

/** `a and b` is false if either is, even if the other is unknown. */
export function decide(node: JinjaNode, lookup: VariableLookup): boolean | Unknown {
  if (node.type === 'Identifier') return attempt(() => isTrue(tryEvaluate(node, lookup), node.value));
  if (node.type !== 'BinaryExpression' || !['and', 'or'].includes(node.operator.value))
    return attempt(() => isTrue(evaluate(node, lookup)));
  const decisive = node.operator.value === 'or';
  const left = decide(node.left, lookup);
  if (left === decisive) return left;
  const right = decide(node.right, lookup);
  return right !== decisive && left instanceof Unknown ? left : right;
}

function argumentsOf(nodes: readonly JinjaNode[], lookup: VariableLookup): [JinjaValue[], Dict] {
  const args: JinjaValue[] = [];
  const named: Dict = new Map();
  for (const node of nodes) {
    if (node.type === 'KeywordArgumentExpression') named.set(node.key.value, tryEvaluate(node.value, lookup));
    else args.push(tryEvaluate(node, lookup));
  }
  return [args, named];
}

function call({ callee, args }: JinjaCall, lookup: VariableLookup): JinjaValue {
  if (callee.type === 'MemberExpression')
    return applyMethod(
      nameOf(callee.property),
      evaluate(callee.object, lookup),
      ...argumentsOf(args, lookup),
    );
  const callable = tryEvaluate(callee, lookup);
  if (typeof callable !== 'function') unsupported(`a function, ${nameOf(callee)},`);
  return nested(() => callable(...argumentsOf(args, lookup)));
}

function member(
  { object, property, computed }: JinjaNode & { type: 'MemberExpression' },
  lookup: VariableLookup,
): JinjaValue {
  const value = evaluate(object, lookup);
  if (property.type === 'Identifier' && !computed) return memberOf(value, property.value);
  if (property.type !== 'SliceExpression') {
    const key = evaluate(property, lookup);
    const item = attempt(() => memberOf(value, key));
    // A computed key may be a secret, so the message leaves it out.
    const hidesKey =
      item instanceof Undefined && item.variable === undefined && !property.type.endsWith('Literal');
    return known(hidesKey ? undefined : item);
  }
  if (property.step !== undefined) unsupported('a slice');
  const [start, stop] = [property.start, property.stop].map(
    (each) => each && toNumber(evaluate(each, lookup)),
  );
  return (typeof value === 'string' ? value : toList(value)).slice(start, stop);
}

/** Jinja binds ~ before + and -, and the library after them. That agrees only for texts. */
function concatenate(sign: string, left: JinjaNode, right: JinjaNode, lookup: VariableLookup): JinjaValue {
  const [first, second] = [left, right].map((each) => tryEvaluate(each, lookup));
  const followsSum = sign !== '~' && left.type === 'BinaryExpression' && /^[-+]$/.test(left.operator.value);
  return (followsSum ? onlyText(first!) : toText(first)) + toText(second);
}

function binary(
  { operator, left, right }: JinjaNode & { type: 'BinaryExpression' },
  lookup: VariableLookup,
): JinjaValue {
  if (operator.value.startsWith('~')) return concatenate(operator.value, left, right, lookup);
  const first = evaluate(left, lookup);
  if (operator.value === 'and') return isTrue(first) ? evaluate(right, lookup) : first;
  if (operator.value === 'or') return isTrue(first) ? first : evaluate(right, lookup);
  if (operator.value === 'not in') return !contains(evaluate(right, lookup), first);
  const second = evaluate(right, lookup);
  // Python reads `a < b < c` as `a < b and b < c`. The tree has no brackets to tell `(a < b) == true` from it.
  const isChain =
    left.type === 'BinaryExpression' && [operator, left.operator].every(({ value }) => /[<=>]/.test(value));
  if (isChain && typeof second !== 'boolean')
    return first && applyOperator(operator.value, evaluate(left.right, lookup), [second]);
  const operandOf = (value: JinjaValue): JinjaValue =>
    value === BLANK && /^[+*%]$/.test(operator.value) ? assume('') : value;
  return applyOperator(operator.value, operandOf(first), [operandOf(second)]);
}

function compute(node: JinjaNode, lookup: VariableLookup): JinjaValue {
  switch (node.type) {
    case 'StringLiteral':
    case 'IntegerLiteral':
      return node.value as JinjaValue;
    case 'FloatLiteral':
      return new Float(node.value);
    case 'ArrayLiteral':
    case 'TupleLiteral':
      return node.value.map((each) => tryEvaluate(each, lookup));
    case 'ObjectLiteral':
      return new Map(
        [...node.value].map(([key, value]) => [evaluate(key, lookup), tryEvaluate(value, lookup)]),
      );
    case 'Identifier': {
      const value = lookup(node.value);
      if (value !== undefined) return value;
      return GLOBALS.has(node.value)
        ? GLOBALS.get(node.value)!
        : new Undefined(`the undefined variable ${node.value}`, node.value);
    }
    case 'MemberExpression':
      return member(node, lookup);
    case 'CallExpression':
      return call(node, lookup);
    case 'BinaryExpression':
      return binary(node, lookup);
    case 'UnaryExpression':
      if (node.operator.value === 'not') return !isTrue(decide(node.argument, lookup));
      return applyOperator(node.operator.value, 0, [evaluate(node.argument, lookup)]);
    case 'FilterExpression': {
      const { callee, args } =
        node.filter.type === 'CallExpression' ? node.filter : { callee: node.filter, args: [] };
      return applyFilter(nameOf(callee), tryEvaluate(node.operand, lookup), ...argumentsOf(args, lookup));
    }
    case 'SelectExpression':
      return isTrue(decide(node.test, lookup)) ? evaluate(node.lhs, lookup) : BLANK;
    case 'Ternary':
      return evaluate(isTrue(decide(node.condition, lookup)) ? node.trueExpr : node.falseExpr, lookup);
    default:
      return unsupported('Jinja syntax');
  }
}

export function evaluate(node: JinjaNode, lookup: VariableLookup): JinjaValue {
  countSteps();
  const result = attempt(() => compute(node, lookup));
  const isStored = (node.type === 'CallExpression' ? node.callee : node).type === 'Identifier';
  const value = known(isStored ? result : derived(result));
  if (typeof value === 'string' || Array.isArray(value)) countLength(value.length);
  return value;
}
