/** Finds values files, and merges them as `helm -f a -f b` does. */

import { basename, dirname, join, resolve } from 'node:path';
import {
  addError,
  addNote,
  CHOICE_RULE,
  fileStart,
  type Problems,
  throwIfErrors,
  UNSUPPORTED_RULE,
} from '../../util/parsing/problems.ts';
import { listFolder, pathKind, readText, requireText } from '../../util/parsing/readFiles.ts';
import { child, readGoYaml, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { formatList } from '../../util/text/format.ts';
import { enablesSentinel, isBesideOtherChart, isHelmValues } from './chartDetection.ts';
import { merge, typed } from './helmYaml.ts';

const isEmpty = (node: YamlNode) => node.kind === 'scalar' && node.value === null;

const isOtherFormat = (root: YamlNode) =>
  root.kind !== 'mapping' ||
  child(root, 'topology') !== undefined ||
  ['apiVersion', 'kind'].every((key) => child(root, key) !== undefined);

function documentsOf(text: string, file: string, problems: Problems): readonly YamlNode[] {
  const found: Problems = [];
  const documents = readGoYaml(text, file, found);
  // A file that was read despite errors has duplicate keys, of which Helm takes the last.
  problems.push(
    ...found.map((each) =>
      documents.length === 0
        ? { ...each, rule: UNSUPPORTED_RULE }
        : { ...each, severity: 'warning' as const },
    ),
  );
  return documents.filter((root) => !isEmpty(root)).map(typed);
}

function someValuesIn(file: string, test: (root: YamlNode) => boolean): boolean {
  const opened = readText(file);
  if ('error' in opened || !/sentinel|haMode|haproxy/.test(opened.text)) return false;
  return documentsOf(opened.text, file, []).some((root) => !isOtherFormat(root) && test(root));
}

/** Whether files that are given together are values of a chart. Any of them may be the one that mentions Sentinel. */
export function areHelmValues(files: readonly string[]): boolean {
  if (basename(files[0]!) === 'Chart.yaml') return false;
  const first = readText(files[0]!);
  const isScenarioOrCompose = 'text' in first && /^(?:services|topology|timeline) *:/m.test(first.text);
  return (
    isScenarioOrCompose
      ? files.slice(0, 1)
      : [...files, ...(/values/i.test(basename(files[0]!)) ? chartValuesBeside(files) : [])]
  ).some((file) => someValuesIn(file, isHelmValues));
}

/** Helm always reads the values.yaml of a chart, below the files that it is given. */
function chartValuesBeside(files: readonly string[]): string[] {
  const [chart, values] = [join(dirname(files[0]!), 'Chart.yaml'), join(dirname(files[0]!), 'values.yaml')];
  const isGiven = files.some((file) => resolve(file) === resolve(values));
  return !isGiven &&
    !isBesideOtherChart(files[0]!) &&
    [chart, values].every((file) => pathKind(file) === 'file')
    ? [values]
    : [];
}

function mergeDocuments(documents: readonly YamlNode[]): YamlNode {
  return documents.reduce((earlier, later) => merge(earlier, later));
}

/** For any chart. Undefined if the files are empty. */
export function mergeValues(files: readonly string[], problems: Problems): YamlNode | undefined {
  const documents = files.flatMap((file) => documentsOf(requireText(file), file, problems));
  throwIfErrors(problems);
  return documents.length === 0 ? undefined : mergeDocuments(documents);
}

/** @throws InputError if a file is missing or holds no values. */
export function mergeValuesFiles(files: readonly string[], problems: Problems): YamlNode {
  const documents = [...chartValuesBeside(files), ...files].flatMap((file) =>
    documentsOf(requireText(file), file, problems),
  );
  const details = {
    expected: 'a mapping of chart values',
    hint: 'pass it without the values files',
    rule: UNSUPPORTED_RULE,
  };
  for (const { at } of documents.filter(isOtherFormat))
    addError(problems, at, 'this cannot be merged with Helm values', details);
  throwIfErrors(problems);
  const root = mergeDocuments(documents);
  if (!isHelmValues(root))
    addError(problems, fileStart(files.at(-1)!), 'the merged values set no Sentinel value', {
      hint: 'set sentinel.enabled: true',
      rule: UNSUPPORTED_RULE,
    });
  throwIfErrors(problems);
  return root;
}

/** The values file that a folder stands for. `more` are the files of `--file`; a note names the remaining ones. */
export function valuesFileOf(
  folder: string,
  more: readonly string[],
  problems: Problems,
): string | undefined {
  const all = listFolder(folder)
    .filter((name) => /values.*\.ya?ml$/i.test(name))
    .map((name) => join(folder, name));
  const others = all.filter((file) => more.every((each) => resolve(each) !== resolve(file)));
  const chosen =
    others.find(
      (file) => more.length > 0 && /^values\.ya?ml$/.test(basename(file)) && areHelmValues([file, ...more]),
    ) ??
    others.find((file) => someValuesIn(file, enablesSentinel)) ??
    all.find((file) => areHelmValues([file]));
  const unread = others.filter((file) => file !== chosen).map((file) => basename(file));
  if (chosen !== undefined && unread.length > 0)
    addNote(
      problems,
      fileStart(chosen),
      `using this without ${formatList(unread)}. To merge values files, pass each with -f`,
      { rule: CHOICE_RULE },
    );
  return chosen;
}
