/** Reads rule files of Prometheus. What Prometheus would refuse is an error; what only sentinelsim does not know, a warning. */
import type { Position } from '../../../util/parsing/diagnostic.ts';
import { addError, addWarning, type Problems } from '../../../util/parsing/problems.ts';
import { child, childText, entriesOf, itemsOf, type YamlNode } from '../../../util/parsing/yamlTree.ts';
import { EXPORTED } from '../exporter/questions.ts';
import { whyUnknown } from '../exporter/unknown.ts';
import { durationIn, refuseOthers } from '../prometheus/values.ts';
import { type Expression, selectorsOf } from '../promql/expression.ts';
import type { Labels } from '../promql/labels.ts';
import { ExpressionError, parseExpression, typeOf } from '../promql/parse.ts';
import type { Group, Rule, RuleBook, Unjudged } from './rule.ts';
import { checkGroups, checkRule } from './soundness.ts';

const KEYS = ['alert', 'record', 'expr', 'for', 'keep_firing_for', 'labels', 'annotations'];
const GROUP_KEYS = [
  'name',
  'interval',
  'limit',
  'rules',
  'query_offset',
  'labels',
  'partial_response_strategy',
];

/** The list of groups: at the top, or below `spec` in an object of Kubernetes. */
function groupsIn(root: YamlNode): YamlNode | undefined {
  return child(root, 'groups') ?? child(child(root, 'spec'), 'groups');
}

export function isRuleFile(root: YamlNode): boolean {
  return groupsIn(root)?.kind === 'list';
}

interface File {
  readonly lines: readonly string[];
  readonly problems: Problems;
  readonly unjudged: Unjudged[];
}

/** Where a character of a text stands in its file. */
function placeIn(node: YamlNode, offset: number, lines: readonly string[]): Position {
  if (node.kind !== 'scalar') return node.at;
  const { at, text, textColumn } = node;
  const before = text.slice(0, offset).split('\n');
  const isBlock =
    /[|>][+-]?\d*\s*(#.*)?$/.test(lines[at.line - 1] ?? '') &&
    'folded' in node === false &&
    text.includes('\n');
  if (!isBlock) return { ...at, column: before.length === 1 ? textColumn + offset : at.column };
  const line = at.line + before.length;
  const indent = /^\s*/.exec(lines[line - 1] ?? '')![0].length;
  const own = /^\s*/.exec(text.split('\n')[before.length - 1]!)![0].length;
  return { ...at, line, column: indent - own + before.at(-1)!.length + 1 };
}

function expressionIn(node: YamlNode, name: string, file: File): Expression | null {
  const written = child(node, 'expr');
  const text = childText(node, 'expr') ?? '';
  if (written === undefined || text.trim() === '') {
    addError(file.problems, node.at, `the rule ${name} has no expression`, { expected: 'expr: <PromQL>' });
    return null;
  }
  try {
    return parseExpression(text);
  } catch (error) {
    if (!(error instanceof ExpressionError)) throw error;
    const { message, found, hint, isSound } = error;
    const at = placeIn(written, error.offset, file.lines);
    if (!isSound) addError(file.problems, at, message, { found, hint });
    else {
      addWarning(file.problems, at, `${message}: the rule ${name} is not judged`, { found, hint });
      file.unjudged.push({ name, why: message });
    }
    return null;
  }
}

function labelsIn(node: YamlNode): Labels {
  return Object.fromEntries(
    entriesOf(child(node, 'labels')).map(([key, { value }]) => [
      key,
      value.kind === 'scalar' ? value.text : '',
    ]),
  );
}

function readRule(node: YamlNode, file: File): Rule[] {
  const { problems } = file;
  refuseOthers(node, KEYS, problems);
  checkRule(node, problems);
  const alert = childText(node, 'alert');
  const name = alert ?? childText(node, 'record');
  if (name === undefined || name === null) {
    addError(problems, node.at, 'the rule has no name', { expected: 'alert: <name>, or record: <metric>' });
    return [];
  }
  const forMs = durationIn(node, 'for', problems) ?? 0;
  const keepFiringForMs = durationIn(node, 'keep_firing_for', problems) ?? 0;
  const expression = expressionIn(node, name, file);
  if (expression === null) return [];
  if (!['scalar', 'vector'].includes(typeOf(expression))) {
    addError(problems, child(node, 'expr')!.at, `the rule ${name} gives no numbers`, {
      expected: 'a vector or a number',
    });
    return [];
  }
  const kind = alert === undefined || alert === null ? 'record' : 'alert';
  return [{ kind, name, at: node.at, expression, labels: labelsIn(node), forMs, keepFiringForMs }];
}

const NOT_FOLLOWED = ['limit', 'query_offset'];

function readGroup(node: YamlNode, file: File): Group {
  const { problems } = file;
  refuseOthers(node, GROUP_KEYS, problems);
  for (const key of NOT_FOLLOWED) {
    const value = child(node, key);
    if (value !== undefined) addWarning(problems, value.at, `${key} is not followed here`);
  }
  const labels = labelsIn(node);
  return {
    name: childText(node, 'name') ?? '',
    everyMs: durationIn(node, 'interval', problems),
    rules: itemsOf(child(node, 'rules')).flatMap((each) =>
      readRule(each, file).map((rule) => ({ ...rule, labels: { ...labels, ...rule.labels } })),
    ),
  };
}

/** Without rules that ask for what nobody tells here: the exporter, Prometheus itself (`up`), and recording rules of any file do. */
export function withoutStrangers(books: readonly RuleBook[], problems: Problems): RuleBook {
  const groups = books.flatMap((book) => book.groups);
  const unjudged = books.flatMap((book) => book.unjudged);
  const recorded = groups.flatMap(({ rules }) =>
    rules.filter(({ kind }) => kind === 'record').map(({ name }) => name),
  );
  const known = [...[...EXPORTED].map((name) => `redis_${name}`), 'up', ...recorded];
  const isJudged = ({ name, at, expression }: Rule) => {
    const stranger = selectorsOf(expression).find(({ metric }) => metric !== null && !known.includes(metric));
    if (stranger === undefined) return true;
    const why = whyUnknown(stranger.metric!, known);
    addWarning(problems, at, `${why}: the rule ${name} is not judged`);
    unjudged.push({ name, why });
    return false;
  };
  const judged = groups.map((group) => ({ ...group, rules: group.rules.filter(isJudged) }));
  return { groups: judged.filter(({ rules }) => rules.length > 0), unjudged };
}

export function readRules(root: YamlNode, text: string, problems: Problems): RuleBook {
  const file: File = { lines: text.split('\n'), problems, unjudged: [] };
  const written = itemsOf(groupsIn(root));
  checkGroups(written, problems);
  const groups = written.map((each) => readGroup(each, file));
  return { groups, unjudged: file.unjudged };
}
