/**
 * Classifies the file arguments of `alerts` by content: rule files, a prometheus.yml, and the deployment or
 * scenario.
 */
import { dirname, join } from 'node:path';
import { type Problems, throwIfErrors } from '../../util/parsing/problems.ts';
import { pathKind, requireText } from '../../util/parsing/readFiles.ts';
import { childText, readYamlDocuments } from '../../util/parsing/yamlTree.ts';
import type { PrometheusConfig } from './prometheus/config.ts';
import { isPrometheusConfig, readPrometheusConfig } from './prometheus/readConfig.ts';
import { findRuleFiles } from './prometheus/ruleFiles.ts';
import { isRuleFile, mergeSupportedRules, readRules } from './rules/readRules.ts';
import type { RuleSet } from './rules/rule.ts';

type ClassifiedFile =
  | {
      readonly kind: 'rules';
      readonly hasWorkloads: boolean;
      readonly path: string;
      readonly ruleSets: readonly RuleSet[];
    }
  | { readonly kind: 'config'; readonly path: string; readonly config: PrometheusConfig }
  /** `parseProblems`: the YAML errors of the file, if any. */
  | { readonly kind: 'other'; readonly path: string; readonly parseProblems: Problems };

export interface AlertInputs {
  readonly ruleSet: RuleSet;
  /** The prometheus.yml that was passed or found next to the other files. Null if there is none. */
  readonly config: PrometheusConfig | null;
  /** Paths that are neither rule files nor a prometheus.yml. */
  readonly others: readonly string[];
}

function classifyFile(path: string, problems: Problems): ClassifiedFile {
  if (pathKind(path) === 'folder') return { kind: 'other', path, parseProblems: [] };
  const text = requireText(path);
  const parseProblems: Problems = [];
  const documents = readYamlDocuments(text, path, parseProblems);
  // A Kubernetes manifest may have several rule documents among others.
  const ruleSets = documents.filter(isRuleFile).map((document) => readRules(document, text, problems));
  const [root = null] = documents;
  const hasWorkloads = documents.some((document) =>
    /^(?:StatefulSet|Deployment)$/.test(childText(document, 'kind') ?? ''),
  );
  if (ruleSets.length > 0) return { kind: 'rules', path, ruleSets, hasWorkloads };
  if (root !== null && isPrometheusConfig(root)) {
    return { kind: 'config', path, config: readPrometheusConfig(root, path, problems) };
  }
  return { kind: 'other', path, parseProblems };
}

const CONFIG_FILE_NAMES = [
  'prometheus.yml',
  'prometheus.yaml',
  'prometheus/prometheus.yml',
  'prometheus/prometheus.yaml',
];

function findConfigNear(paths: readonly string[], problems: Problems): PrometheusConfig | null {
  const folders = paths.map((path) => (pathKind(path) === 'folder' ? path : dirname(path)));
  const candidates = folders.flatMap((folder) => CONFIG_FILE_NAMES.map((name) => join(folder, name)));
  const path = candidates.find((each) => pathKind(each) === 'file');
  const content = path === undefined ? null : classifyFile(path, problems);
  return content?.kind === 'config' ? content.config : null;
}

/**
 * Reads and classifies the files. Rule files on the command line replace the `rule_files` of prometheus.yml.
 */
export function loadAlertInputs(paths: readonly string[], problems: Problems): AlertInputs {
  const classified = paths.map((path) => classifyFile(path, problems));
  const [explicitConfig = null] = classified.flatMap((each) => (each.kind === 'config' ? each.config : []));
  const config = explicitConfig ?? findConfigNear(paths, problems);
  const explicitRules = classified.flatMap((each) => (each.kind === 'rules' ? each.ruleSets : []));
  const files = explicitRules.length > 0 || config === null ? [] : findRuleFiles(config, problems);
  const configured = files.map((path) => classifyFile(path, problems));
  const configuredRules = configured.flatMap((each) => (each.kind === 'rules' ? each.ruleSets : []));
  // Prometheus does not start with a malformed rule file, so its rules must not just be missing.
  problems.push(...configured.flatMap((each) => (each.kind === 'other' ? each.parseProblems : [])));
  const others = classified.flatMap((each) => (each.kind === 'other' ? each : []));
  // Manifests may hold both the rules and the deployment.
  const targets =
    others.length > 0 ? others : classified.filter((each) => each.kind === 'rules' && each.hasWorkloads);
  // Only one file can be the deployment. If several files are unclassified, one is probably a malformed rule
  // file or prometheus.yml, so report their YAML errors.
  if (others.length > 1) problems.push(...others.flatMap(({ parseProblems }) => parseProblems));
  const ruleSet = mergeSupportedRules([...explicitRules, ...configuredRules], problems);
  throwIfErrors(problems);
  return {
    ruleSet,
    config,
    others: targets.map(({ path }) => path),
  };
}
