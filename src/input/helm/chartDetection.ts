/** Recognizes Helm values, and decides whether they are those of a Bitnami chart. */

import { basename, dirname, join } from 'node:path';
import { addNotChecked } from '../../domain/deployment/coverage.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import {
  addError,
  addLimit,
  addNote,
  addWarning,
  CHOICE_RULE,
  fileStart,
  type Problems,
  toInputError,
  UNSUPPORTED_RULE,
} from '../../util/parsing/problems.ts';
import { listFolder, pathKind, readText } from '../../util/parsing/readFiles.ts';
import {
  child,
  childText,
  entriesOf,
  itemsOf,
  readYaml,
  type YamlNode,
} from '../../util/parsing/yamlTree.ts';
import { shellQuote } from '../../util/text/shellCommand.ts';
import { shownKey } from '../../util/text/shownWords.ts';
import { textOf } from '../compose/parser/yamlNodes.ts';
import { type ChartValues, isSet, nodeAt, RELEASE, valueAt } from './chartValues.ts';
import { chartInVersion } from './chartVersions.ts';
import {
  DISTINCTIVE_VALUES,
  defaultsOf,
  FOREIGN_VALUES,
  isNeededDefault,
  keyIn,
  REDIS_CHART,
  TOP_LEVEL_KEYS,
  VALKEY_CHART,
} from './helmChart.ts';
import { toNode, withDefaults } from './helmYaml.ts';

/** Bitnami and CloudPirates, redis-ha, and groundhog2k. */
const SENTINEL_VALUES = [
  'sentinel.enabled',
  'sentinel.quorum',
  'haproxy.enabled',
  'hardAntiAffinity',
  'redis.masterGroupName',
  'haMode.enabled',
];

/** The values at the top level, or under the key of a subchart. */
function findValues(root: YamlNode): { readonly values: YamlNode; readonly key: string | null } | undefined {
  const nested = entriesOf(root).map(([key, { value }]) => ({ values: value, key }));
  return [{ values: root, key: null }, ...nested].find(({ values }) =>
    SENTINEL_VALUES.some((path) => nodeAt(values, path) !== undefined),
  );
}

export function isHelmValues(root: YamlNode): boolean {
  return findValues(root) !== undefined;
}

export function enablesSentinel(root: YamlNode): boolean {
  const values = findValues(root)?.values;
  return values !== undefined && isSet(nodeAt(values, 'sentinel.enabled'));
}

/** `chart` is its folder or its name, if known. */
export function renderCommand(file: string, chart = 'CHART'): string {
  return `helm template ${RELEASE} ${shellQuote(chart)} -f ${shellQuote(file)} | sentinelsim check -`;
}

export interface DeclaredChart {
  readonly name: string;
  readonly isBitnami: boolean;
  readonly version: YamlNode | undefined;
  readonly conditions?: readonly string[];
  /** Set for a dependency that is a copy of a Bitnami chart in another folder. */
  readonly isCopy?: boolean;
}

/** The templates of an application only name the Sentinels that it connects to. */
export const RUNS_SENTINEL =
  /--sentinel\b|sentinel\S*\.conf|sentinel monitor|(?:image|command|containerPort|kind):.*(?:sentinel|26379|RedisFailover)|^ *- (?:name: )?["']?(?:\w+-)?sentinel["']? *$/im;

export function textsBelow(path: string): string[] {
  if (pathKind(path) === 'folder') return listFolder(path).flatMap((each) => textsBelow(join(path, each)));
  const opened = readText(path);
  return 'text' in opened ? [opened.text] : [];
}

const mentions = (path: string, mention: RegExp): boolean =>
  textsBelow(path).some((text) => mention.test(text));

/** Whether a values file only lies in the folder of a chart that reads none of its Sentinel values. */
export function isBesideOtherChart(file: string): boolean {
  const has = (name: string, mention: RegExp): boolean => mentions(join(dirname(file), name), mention);
  // The values of a subchart are under its key, never at the top level.
  const isForRedis =
    has(basename(file), /^sentinel:/m) ||
    (/redis|valkey/i.test(basename(file)) && !has('Chart.yaml', /redis|valkey|sentinel/i));
  return (
    isForRedis &&
    !has('Chart.yaml', /^name:.*(?:redis|valkey|sentinel)/im) &&
    !has('values.yaml', /^sentinel:/m) &&
    !has('templates', /\.Values\.sentinel\b/)
  );
}

/** A chart with `apiVersion: v1` lists them in requirements.yaml. */
export function dependenciesIn(chart: string, ending: 'yaml' | 'lock'): YamlNode[] {
  return ['Chart', 'requirements'].flatMap((name) => {
    const opened = readText(join(chart, `${name}.${ending}`));
    if ('error' in opened) return [];
    return itemsOf(child(readYaml(opened.text, opened.file, []) ?? undefined, 'dependencies'));
  });
}

/** Helm installs the version in the lock file, not the newest of a range. */
function lockedVersion(file: string, name: string | undefined): YamlNode | undefined {
  const locked = dependenciesIn(dirname(file), 'lock').filter((each) => childText(each, 'name') === name);
  return locked.length === 1 ? child(locked[0], 'version') : undefined;
}

/** The paths of the values that turn a dependency on. Helm reads them itself, and takes the first that is set. */
const conditionsOf = (dependency: YamlNode): string[] =>
  childText(dependency, 'condition')?.match(/[^\s,]+/g) ?? [];

/** What the Chart.yaml beside the file says of the chart. Null without one. */
function declaredChart(file: string, key: string | null): DeclaredChart | null {
  if (key === null && isBesideOtherChart(file)) return null;
  const opened = readText(join(dirname(file), 'Chart.yaml'));
  const root = 'text' in opened ? readYaml(opened.text, opened.file, []) : null;
  if (root === null || !('text' in opened)) return null;
  if (key === null)
    return {
      name: childText(root, 'name') ?? basename(dirname(file)),
      isBitnami: /bitnami|broadcom/i.test(opened.text),
      version: child(root, 'version'),
    };
  const dependency = dependenciesIn(dirname(file), 'yaml').find(
    (each) => (childText(each, 'alias') ?? childText(each, 'name')) === key,
  );
  if (dependency === undefined) return null;
  const repository = childText(dependency, 'repository') ?? '';
  // Once the dependencies are built, the copy itself can be rendered.
  const isCopy =
    repository.startsWith('file://') &&
    pathKind(join(dirname(file), 'charts')) === 'missing' &&
    isBitnamiCopy(join(dirname(file), repository.slice('file://'.length)));
  return {
    name: childText(dependency, 'name')!,
    isCopy,
    isBitnami: isCopy || /bitnami/i.test(repository),
    version: lockedVersion(file, childText(dependency, 'name')) ?? child(dependency, 'version'),
    conditions: conditionsOf(dependency),
  };
}

function isSimulated({ isBitnami, name }: DeclaredChart): boolean {
  return isBitnami && /^(redis|valkey)$/.test(name);
}

/** Whether the Chart.yaml beside the file says so. */
export function areBitnamiValues(root: YamlNode, file: string): boolean {
  const declared = declaredChart(file, findValues(root)?.key ?? null);
  return declared !== null && isSimulated(declared);
}

export function isBitnamiCopy(chart: string): boolean {
  const declared = declaredChart(join(chart, 'values.yaml'), null);
  return declared !== null && isSimulated(declared);
}

/** A subchart gets its values from its parent. */
export function isSubchart(chart: string): boolean {
  return basename(dirname(chart)) === 'charts' && pathKind(join(chart, '../../Chart.yaml')) === 'file';
}

function refuse(at: Position, reason: string, chart?: string): never {
  const problems: Problems = [];
  addError(problems, at, `these values cannot be read without their chart: ${reason}`, {
    expected: 'values of bitnami/redis or bitnami/valkey, or rendered manifests',
    hint: renderCommand(at.file, chart),
    rule: UNSUPPORTED_RULE,
  });
  throw toInputError(problems);
}

/** @throws InputError for a values file that `isHelmValues` does not recognize, which is no Compose file either. */
export function rejectOtherValues(file: string): void {
  if (!/values.*\.ya?ml$/i.test(basename(file))) return;
  const opened = readText(file);
  const root = 'text' in opened ? readYaml(opened.text, file, []) : null;
  if (root === null || ['services', 'include'].some((key) => child(root, key) !== undefined)) return;
  const folder = declaredChart(file, null) === null ? undefined : dirname(file);
  refuse(fileStart(file), 'they set no Sentinel value of a known chart', folder);
}

/** @throws InputError if the condition of the dependency is false, so that Helm installs nothing of it. */
function rejectDisabled(root: YamlNode, declared: DeclaredChart | null): void {
  for (const path of declared?.conditions ?? []) {
    const node = nodeAt(root, path);
    if (node?.kind !== 'scalar' || typeof node.value !== 'boolean') continue;
    if (node.value) return;
    const problems: Problems = [];
    addLimit(problems, node.at, 'these values', `${path} is false, so Helm leaves out ${declared!.name}`, {
      hint: `add a values file that sets ${path}: true with -f`,
    });
    throw toInputError(problems);
  }
}

/** @throws InputError if the values belong to another chart. */
export function identifyChart(
  root: YamlNode,
  file: string,
  problems: Problems,
  released?: DeclaredChart,
): ChartValues {
  const { values, key } = findValues(root)!;
  const declared = released ?? declaredChart(file, key);
  if (declared !== null && !isSimulated(declared))
    refuse(fileStart(file), `the chart ${declared.name} is not Bitnami's`, dirname(file));
  rejectDisabled(root, declared);
  const has = (chart: typeof REDIS_CHART, path: string) => valueAt({ chart, values }, path) !== undefined;
  const image = textOf(nodeAt(values, 'image.repository'));
  const isValkey =
    /valkey/.test(declared?.name ?? `${key} ${image}`) ||
    ['master', 'sentinel.masterSet', 'global.redis'].some((path) => has(VALKEY_CHART, path));
  const newest = isValkey ? VALKEY_CHART : REDIS_CHART;
  const chart = declared?.version === undefined ? newest : chartInVersion(newest, declared.version, problems);
  const title = `bitnami/${chart.product} ${chart.version}`;
  const isCertain =
    declared !== null || /bitnami/.test(image) || DISTINCTIVE_VALUES.some((path) => has(chart, path));
  const switches = (declared?.conditions ?? []).flatMap((path) =>
    path.startsWith(`${key}.`) ? path.split('.')[1]! : [],
  );
  const known = [...TOP_LEVEL_KEYS.map((each) => keyIn(chart, each)), ...switches];
  const unknown = entriesOf(values).filter(([name]) => !known.includes(name) && !name.startsWith('x-'));
  const foreign =
    FOREIGN_VALUES.find((path) => nodeAt(values, path) !== undefined) ??
    (isCertain ? undefined : unknown[0]?.[0]);
  if (foreign !== undefined)
    refuse(nodeAt(values, foreign)!.at, `${title} has no value ${shownKey(foreign)}`);
  const hint = `for another chart, run ${renderCommand(file)}`;
  for (const [name, { keyAt }] of unknown)
    addWarning(problems, keyAt, `${title} ignores the value ${shownKey(name)}`, { hint });
  if (!isCertain)
    addWarning(problems, fileStart(file), `the values name no chart, so ${title} is assumed`, { hint });
  else if (declared?.version === undefined)
    addNote(problems, fileStart(file), `the values are read as for ${title}, whose version is a guess`, {
      rule: CHOICE_RULE,
    });
  if (!released && key !== null && pathKind(join(dirname(file), 'Chart.yaml')) !== 'file')
    addNote(problems, fileStart(file), 'read without a parent chart. If there is one, pass CHART -f FILE', {
      rule: CHOICE_RULE,
    });
  const isCopy = released === undefined && declared !== null && key === null;
  const templates = join(dirname(file), 'templates');
  const hasOwnSentinels = declared === null && mentions(templates, RUNS_SENTINEL);
  if (hasOwnSentinels || declared?.isCopy || (isCopy && pathKind(templates) === 'folder'))
    addNotChecked(
      problems,
      fileStart(file),
      'templates',
      `the chart's templates are not read, and may differ from those of ${title}. To render them, pass its Chart.yaml`,
    );
  const defaults = toNode(defaultsOf(chart), fileStart(file));
  return {
    chart,
    root,
    given: values,
    defaults,
    values: withDefaults(defaults, values, isNeededDefault),
    name: key ?? chart.product,
  };
}
