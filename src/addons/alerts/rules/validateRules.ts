/** Reports the errors for which Prometheus rejects a rule or group, apart from errors in expressions. */
import { addError, type Problems } from '../../../util/parsing/problems.ts';
import { child, childText, entriesOf, type YamlNode } from '../../../util/parsing/yamlTree.ts';
import { templateProblem } from './goTemplate.ts';

const ALERT_ONLY_KEYS = ['for', 'keep_firing_for', 'annotations'];

export function validateRule(node: YamlNode, problems: Problems): void {
  const isRecording = child(node, 'record') !== undefined;
  if (isRecording && child(node, 'alert') !== undefined) {
    addError(problems, node.at, 'a rule cannot have both alert and record', {
      expected: 'alert or record',
    });
  }
  for (const [key, { keyAt }] of entriesOf(node)) {
    if (isRecording && ALERT_ONLY_KEYS.includes(key)) {
      addError(problems, keyAt, `a recording rule cannot have ${key}`);
    }
  }
  for (const section of ['labels', 'annotations']) {
    for (const [, { value }] of entriesOf(child(node, section))) {
      const problem = value.kind === 'scalar' ? templateProblem(value.text) : null;
      if (problem !== null) addError(problems, value.at, problem);
    }
  }
}

/** Reports groups of one file that have the same name. */
export function validateGroupNames(groups: readonly YamlNode[], problems: Problems): void {
  const names = new Set<string>();
  for (const group of groups) {
    const name = childText(group, 'name') ?? '';
    if (names.has(name)) {
      addError(problems, group.at, 'two groups in this file have the same name', { shown: name });
    }
    names.add(name);
  }
}
