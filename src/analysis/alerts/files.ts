/** Tells what the files of a command line are by their content: rules, a prometheus.yml, and the one deployment or scenario. */
import { dirname, join } from 'node:path';
import { addError, inputError, type Problems, startOf, throwErrors } from '../../util/parsing/problems.ts';
import { pathKind, readYamlText } from '../../util/parsing/source.ts';
import { readYaml } from '../../util/parsing/yamlTree.ts';
import type { PrometheusConfig } from './prometheus/config.ts';
import { isPrometheusConfig, readPrometheusConfig } from './prometheus/readConfig.ts';
import { ruleFilesOf } from './prometheus/ruleFiles.ts';
import { isRuleFile, readRules, withoutStrangers } from './rules/read.ts';
import type { RuleBook } from './rules/rule.ts';

type Content =
  | { readonly kind: 'rules'; readonly path: string; readonly book: RuleBook }
  | { readonly kind: 'config'; readonly path: string; readonly config: PrometheusConfig }
  /** `unread`: why it is no YAML, as far as we can tell. */
  | { readonly kind: 'other'; readonly path: string; readonly unread: Problems };

export interface Sorted {
  readonly book: RuleBook;
  /** Named, or found beside the others. */
  readonly config: PrometheusConfig | null;
  /** Paths of everything else. */
  readonly others: readonly string[];
}

function contentOf(path: string, problems: Problems): Content {
  if (pathKind(path) === 'folder') return { kind: 'other', path, unread: [] };
  const opened = readYamlText(path);
  if ('error' in opened) {
    addError(problems, startOf(path), opened.error, { hint: opened.hint });
    throw inputError(problems);
  }
  const unread: Problems = [];
  const root = readYaml(opened.text, path, unread);
  if (root !== null && isRuleFile(root)) {
    return { kind: 'rules', path, book: readRules(root, opened.text, problems) };
  }
  if (root !== null && isPrometheusConfig(root)) {
    return { kind: 'config', path, config: readPrometheusConfig(root, path, problems) };
  }
  return { kind: 'other', path, unread };
}

const NAMES = [
  'prometheus.yml',
  'prometheus.yaml',
  'prometheus/prometheus.yml',
  'prometheus/prometheus.yaml',
];

function configBeside(paths: readonly string[], problems: Problems): PrometheusConfig | null {
  const folders = paths.map((path) => (pathKind(path) === 'folder' ? path : dirname(path)));
  const found = folders.flatMap((folder) => NAMES.map((name) => join(folder, name)));
  const path = found.find((each) => pathKind(each) === 'file');
  const content = path === undefined ? null : contentOf(path, problems);
  return content?.kind === 'config' ? content.config : null;
}

/** Rules that are named on the command line stand in place of those that prometheus.yml names. */
export function sortFiles(paths: readonly string[], problems: Problems): Sorted {
  const found = paths.map((path) => contentOf(path, problems));
  const [named = null] = found.flatMap((each) => (each.kind === 'config' ? each.config : []));
  const config = named ?? configBeside(paths, problems);
  const own = found.flatMap((each) => (each.kind === 'rules' ? each.book : []));
  const files = own.length > 0 || config === null ? [] : ruleFilesOf(config, problems);
  const listed = files
    .map((path) => contentOf(path, problems))
    .flatMap((each) => (each.kind === 'rules' ? each.book : []));
  const others = found.flatMap((each) => (each.kind === 'other' ? each : []));
  // Of several one was meant for something else, and says why it is not.
  if (others.length > 1) problems.push(...others.flatMap(({ unread }) => unread));
  const book = withoutStrangers([...own, ...listed], problems);
  throwErrors(problems);
  return {
    book,
    config,
    others: others.map(({ path }) => path),
  };
}
