/**
 * Reads Prometheus rule files. Anything Prometheus would reject is an error; anything only sentinelsim does
 * not support is a warning.
 */
import type { Position } from '../../../util/parsing/diagnostic.ts';
import { addError, addWarning, type Problems } from '../../../util/parsing/problems.ts';
import { child, childText, entriesOf, itemsOf, type YamlNode } from '../../../util/parsing/yamlTree.ts';
import { EXPORTED_METRICS } from '../exporter/queries.ts';
import { metricsNamedBy, whyNotModelled } from '../exporter/unmodelledMetrics.ts';
import { readDurationMs, rejectUnknownKeys } from '../prometheus/readValues.ts';
import { type PromqlExpression, type Selector, selectorsOf } from '../promql/expression.ts';
import type { SeriesLabels } from '../promql/labels.ts';
import { ExpressionError, parseExpression, typeOf } from '../promql/parse.ts';
import type { PrometheusRule, RuleGroup, RuleSet, SkippedRule } from './rule.ts';
import { validateGroupNames, validateRule } from './validateRules.ts';

const RULE_KEYS = ['alert', 'record', 'expr', 'for', 'keep_firing_for', 'labels', 'annotations'];
const GROUP_KEYS = [
  'name',
  'interval',
  'limit',
  'rules',
  'query_offset',
  'labels',
  'partial_response_strategy',
];

/** Returns the `groups` list: at the top level, or under `spec` in a Kubernetes resource. */
function findGroupsNode(root: YamlNode): YamlNode | undefined {
  return child(root, 'groups') ?? child(child(root, 'spec'), 'groups');
}

export function isRuleFile(root: YamlNode): boolean {
  return findGroupsNode(root)?.kind === 'list';
}

interface RuleFileContext {
  readonly lines: readonly string[];
  readonly problems: Problems;
  readonly unjudged: SkippedRule[];
}

/** Converts an offset in a YAML scalar to a position in the file. */
function positionInScalar(node: YamlNode, offset: number, lines: readonly string[]): Position {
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
  const textIndent = /^\s*/.exec(text.split('\n')[before.length - 1]!)![0].length;
  return { ...at, line, column: indent - textIndent + before.at(-1)!.length + 1 };
}

function readExpression(node: YamlNode, name: string, file: RuleFileContext): PromqlExpression | null {
  const exprNode = child(node, 'expr');
  const text = childText(node, 'expr') ?? '';
  if (exprNode === undefined || text.trim() === '') {
    addError(file.problems, node.at, `rule ${name} has no expression`, { expected: 'expr: <PromQL>' });
    return null;
  }
  try {
    return parseExpression(text);
  } catch (error) {
    if (!(error instanceof ExpressionError)) throw error;
    const { message, found, hint, isUnsupported } = error;
    const at = positionInScalar(exprNode, error.offset, file.lines);
    if (!isUnsupported) addError(file.problems, at, message, { found, hint });
    else {
      addWarning(file.problems, at, `rule ${name} is skipped: ${message}`, { found, hint });
      file.unjudged.push({ name, why: message });
    }
    return null;
  }
}

function readLabels(node: YamlNode): SeriesLabels {
  return Object.fromEntries(
    entriesOf(child(node, 'labels')).map(([key, { value }]) => [
      key,
      value.kind === 'scalar' ? value.text : '',
    ]),
  );
}

function readRule(node: YamlNode, file: RuleFileContext): PrometheusRule[] {
  const { problems } = file;
  rejectUnknownKeys(node, RULE_KEYS, problems);
  validateRule(node, problems);
  const alert = childText(node, 'alert');
  const name = alert ?? childText(node, 'record');
  if (name === undefined || name === null) {
    addError(problems, node.at, 'the rule has no name', { expected: 'alert: <name>, or record: <metric>' });
    return [];
  }
  const forMs = readDurationMs(node, 'for', problems) ?? 0;
  const keepFiringForMs = readDurationMs(node, 'keep_firing_for', problems) ?? 0;
  const expression = readExpression(node, name, file);
  if (expression === null) return [];
  if (!['scalar', 'vector'].includes(typeOf(expression))) {
    addError(problems, child(node, 'expr')!.at, `the expression of rule ${name} has the wrong type`, {
      expected: 'an instant vector or a scalar',
    });
    return [];
  }
  const kind = alert === undefined || alert === null ? 'record' : 'alert';
  return [{ kind, name, at: node.at, expression, labels: readLabels(node), forMs, keepFiringForMs }];
}

const IGNORED_GROUP_KEYS = ['limit', 'query_offset'];

function readGroup(node: YamlNode, file: RuleFileContext): RuleGroup {
  const { problems } = file;
  rejectUnknownKeys(node, GROUP_KEYS, problems);
  for (const key of IGNORED_GROUP_KEYS) {
    const value = child(node, key);
    if (value !== undefined) addWarning(problems, value.at, `${key} is not supported and has no effect`);
  }
  const labels = readLabels(node);
  return {
    name: childText(node, 'name') ?? '',
    everyMs: readDurationMs(node, 'interval', problems),
    rules: itemsOf(child(node, 'rules')).flatMap((each) =>
      readRule(each, file).map((rule) => ({ ...rule, labels: { ...labels, ...rule.labels } })),
    ),
  };
}

/** Why each rule cannot be evaluated. A rule that uses the output of a skipped recording rule is skipped too. */
function findSkipped(
  rules: readonly PrometheusRule[],
  unparsed: readonly SkippedRule[],
): ReadonlyMap<PrometheusRule, string> {
  const skippedOutputs = new Set(unparsed.map(({ name }) => name));
  const recorded = rules.filter(({ kind }) => kind === 'record').map(({ name }) => name);
  const known = [...[...EXPORTED_METRICS].map((name) => `redis_${name}`), 'up', ...recorded];
  const reasonOf = (selector: Selector) => {
    const output = metricsNamedBy(selector)?.find((name) => skippedOutputs.has(name));
    return output === undefined ? whyNotModelled(selector, known) : `it needs the skipped rule ${output}`;
  };
  const skipped = new Map<PrometheusRule, string>();
  for (let before = -1; skipped.size > before; ) {
    before = skipped.size;
    for (const rule of rules.filter((each) => !skipped.has(each))) {
      const [why] = selectorsOf(rule.expression).flatMap((selector) => reasonOf(selector) ?? []);
      if (why === undefined) continue;
      skipped.set(rule, why);
      if (rule.kind === 'record') skippedOutputs.add(rule.name);
    }
  }
  return skipped;
}

/**
 * Merges rule sets and drops, with a warning, rules that use a metric that is not modelled. Modelled are the
 * exporter's metrics, Prometheus' own `up`, and the output of recording rules in any of the files.
 */
export function mergeSupportedRules(ruleSets: readonly RuleSet[], problems: Problems): RuleSet {
  const groups = ruleSets.flatMap((ruleSet) => ruleSet.groups);
  const unjudged = ruleSets.flatMap((ruleSet) => ruleSet.unjudged);
  const skipped = findSkipped(
    groups.flatMap(({ rules }) => rules),
    unjudged,
  );
  const isSupported = (rule: PrometheusRule) => {
    const why = skipped.get(rule);
    if (why === undefined) return true;
    addWarning(problems, rule.at, `rule ${rule.name} is skipped: ${why}`);
    unjudged.push({ name: rule.name, why });
    return false;
  };
  const supported = groups.map((group) => ({ ...group, rules: group.rules.filter(isSupported) }));
  return { groups: supported.filter(({ rules }) => rules.length > 0), unjudged };
}

export function readRules(root: YamlNode, text: string, problems: Problems): RuleSet {
  const file: RuleFileContext = { lines: text.split('\n'), problems, unjudged: [] };
  const groupNodes = itemsOf(findGroupsNode(root));
  validateGroupNames(groupNodes, problems);
  const groups = groupNodes.map((each) => readGroup(each, file));
  return { groups, unjudged: file.unjudged };
}
