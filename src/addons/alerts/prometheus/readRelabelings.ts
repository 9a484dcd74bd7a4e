/** Reads relabel_configs and metric_relabel_configs. */

import { addError, addWarning, type Problems } from '../../../util/parsing/problems.ts';
import { typoSuggestion } from '../../../util/parsing/typoSuggestion.ts';
import { child, childText, itemsOf, type YamlNode } from '../../../util/parsing/yamlTree.ts';
import { anchoredPattern } from '../promql/anchoredPattern.ts';
import { RELABEL_KEYS } from './configKeys.ts';
import { readList, rejectUnknownKeys } from './readValues.ts';
import { RELABEL_ACTIONS, type RelabelAction, type Relabeling } from './relabel.ts';

const ACTIONS_WITHOUT_TARGET: readonly string[] = ['keep', 'drop', 'labelmap', 'labeldrop', 'labelkeep'];

function readRelabeling(node: YamlNode, problems: Problems): Relabeling[] {
  rejectUnknownKeys(node, RELABEL_KEYS, problems);
  const actionText = childText(node, 'action') ?? 'replace';
  const action = actionText.toLowerCase() as RelabelAction;
  if (actionText.toLowerCase() === 'hashmod') {
    addWarning(problems, child(node, 'action')!.at, 'hashmod is not supported, so the label stays unchanged');
    return [];
  }
  if (!RELABEL_ACTIONS.includes(action)) {
    const hint = typoSuggestion(actionText, RELABEL_ACTIONS);
    addError(problems, child(node, 'action')!.at, 'unknown relabel action', {
      found: actionText,
      keywords: RELABEL_ACTIONS,
      hint,
    });
    return [];
  }
  const target = childText(node, 'target_label') ?? '';
  if (target === '' && !ACTIONS_WITHOUT_TARGET.includes(action)) {
    addError(problems, node.at, `relabel action ${action} needs a target_label`);
    return [];
  }
  const text = childText(node, 'regex') ?? '(.*)';
  const pattern = anchoredPattern(text);
  if (pattern === null) {
    addError(problems, child(node, 'regex')!.at, 'cannot parse this regular expression');
    return [];
  }
  const replacement = child(node, 'replacement');
  return [
    {
      ...{ action, target, pattern },
      sources: itemsOf(child(node, 'source_labels')).map((each) => (each.kind === 'scalar' ? each.text : '')),
      separator: childText(node, 'separator') ?? ';',
      replacement: replacement?.kind === 'scalar' ? replacement.text : '$1',
    },
  ];
}

export function readRelabelings(job: YamlNode, key: string, problems: Problems): Relabeling[] {
  return readList(job, key, problems).flatMap((each) => readRelabeling(each, problems));
}
