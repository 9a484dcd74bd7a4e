/** Searches a folder and its subfolders for deployments with Sentinels, in every supported format. */

import { basename, dirname, join, resolve } from 'node:path';
import { findRedisDraft } from '../domain/deployment/deploymentDraft.ts';
import { readConfFolder } from '../input/conf/confFolder.ts';
import { enablesSentinel, isBitnamiCopy, isSubchart, RUNS_SENTINEL } from '../input/helm/chartDetection.ts';
import { typed } from '../input/helm/helmYaml.ts';
import { findReleases } from '../input/helm/releases.ts';
import { scalarsBelow } from '../input/kubernetes/fields.ts';
import { unlessInputError } from '../util/parsing/diagnostic.ts';
import { pathKind, requireText } from '../util/parsing/readFiles.ts';
import { readYaml } from '../util/parsing/yamlTree.ts';
import { isWithin } from '../util/paths.ts';
import { findComposeProjects } from './findComposeProjects.ts';
import { findManifestFolders } from './findManifestFolders.ts';
import { describeNodes, type FoundDeployment } from './foundDeployment.ts';
import { dockerfilesOf } from './imageFiles.ts';
import { listRepository, type RepositoryFolder, type YamlFile } from './repositoryFiles.ts';

export interface SearchResult {
  readonly deployments: readonly FoundDeployment[];
  /** The folders of Helm charts that may run Sentinels. They can be read only once rendered. */
  readonly charts: readonly string[];
}

function chartsIn(folders: readonly RepositoryFolder[], mention: RegExp): readonly string[] {
  const mentionsSentinel = (templates: string) =>
    folders.some(
      ({ path, yamlFiles }) => isWithin(path, templates) && yamlFiles.some(({ text }) => mention.test(text)),
    );
  return folders
    .filter(({ path, names }) => names.includes('Chart.yaml') && mentionsSentinel(join(path, 'templates')))
    .map(({ path }) => path);
}

function chartsWithRedis(folders: readonly RepositoryFolder[]): readonly string[] {
  return folders
    .flatMap(({ yamlFiles }) => yamlFiles)
    .filter(
      ({ path, text }) => basename(path) === 'Chart.yaml' && /^[ -]+name: *["']?(?:redis|valkey)/m.test(text),
    )
    .map(({ path }) => dirname(path));
}

const topChartOf = (chart: string): string =>
  isSubchart(chart) ? topChartOf(join(chart, '../..')) : join(chart);

export const HELM_VALUES = 'Helm values';

function helmValuesIn({ yamlFiles }: RepositoryFolder): readonly FoundDeployment[] {
  return yamlFiles
    .filter(({ path, text }) => {
      const root =
        /values[^/\\]*$/i.test(path) && /^\s*sentinel:/m.test(text) ? readYaml(text, path, []) : null;
      return root !== null && enablesSentinel(typed(root));
    })
    .map(({ path }) => ({
      path,
      overrides: [],
      summary: HELM_VALUES,
      parts: [resolve(path)],
      isPartial: false,
    }));
}

const keysIn = (text: string): string[] => text.match(/^[\w-]+(?=:)/gm) ?? [];

/** The chart around the file, or else those that know most of its keys. Each knows all that are about Redis. */
export function chartsOfValues({ path, text }: YamlFile, folders: readonly RepositoryFolder[]): string[] {
  const charts = folders.filter((each) => each.names.includes('Chart.yaml') && !isSubchart(each.path));
  const around = charts.findLast((chart) => isWithin(path, chart.path));
  const isOwn = around !== undefined && /values/.test(basename(path));
  const keys = keysIn(text);
  const fits = (around === undefined ? charts : [around]).map(({ path: chart, yamlFiles }) => {
    const textOf = (name: string) => yamlFiles.find((file) => basename(file.path) === name)?.text ?? '';
    const dependencies = textOf('Chart.yaml').match(/(?<=^[ -]+(?:name|alias): *["']?)[\w-]+/gm) ?? [];
    const known = new Set([...keysIn(textOf('values.yaml')), ...dependencies]);
    const unknown = keys.filter((key) => !known.has(key));
    const isFit =
      (isOwn || unknown.length < keys.length / 2) &&
      !unknown.some((key) => /redis|valkey|sentinel/i.test(key));
    return { chart, unknownCount: isFit ? unknown.length : Number.POSITIVE_INFINITY };
  });
  const fewest = Math.min(keys.length, ...fits.map(({ unknownCount }) => unknownCount));
  return fits.filter(({ unknownCount }) => unknownCount === fewest).map(({ chart }) => chart);
}

/** Helm lays the values of an environment over those of their chart. Their reader finds a chart beside them. */
function overTheirChart(values: FoundDeployment, all: readonly RepositoryFolder[]): FoundDeployment[] {
  const { path } = values;
  if (values.summary !== HELM_VALUES || pathKind(join(dirname(path), 'Chart.yaml')) === 'file')
    return [values];
  const charts = chartsOfValues({ path, text: requireText(path) }, all);
  return charts.length === 0
    ? [values]
    : charts.map((chart) => ({ ...values, path: chart, overrides: [path] }));
}

/** The edited values.yaml in a copy of a Bitnami chart, which needs no rendering. */
function copiedChartValuesIn(folder: RepositoryFolder): readonly FoundDeployment[] {
  if (!folder.names.includes('Chart.yaml') || isSubchart(folder.path) || !isBitnamiCopy(folder.path))
    return [];
  return helmValuesIn(folder)
    .filter(({ path }) => basename(path) === 'values.yaml')
    .map((found) => ({ ...found, isPartial: true }));
}

/** A values file that a release uses is no deployment of its own. */
function releasesAndValuesIn(folders: readonly RepositoryFolder[]): readonly FoundDeployment[] {
  const releases = findReleases(
    folders.flatMap(({ yamlFiles }) => yamlFiles.map(({ path, text }) => ({ file: path, text }))),
  );
  const used = new Set(
    releases.flatMap(({ values }) => scalarsBelow(values).map(({ at }) => resolve(at.file))),
  );
  const byFile = new Map(releases.map((release) => [release.object.at.file, release]));
  return [
    ...[...byFile].map(([path, { object, values, missing }]) => ({
      path,
      overrides: [],
      summary: `the ${object.kind} ${object.name}`,
      parts: [resolve(path)],
      isPartial: missing.length > 0 && !enablesSentinel(values),
    })),
    ...folders.flatMap(helmValuesIn).filter(({ path }) => !used.has(resolve(path))),
  ];
}

/** The folders whose config files, with those of their subfolders, have a server and a Sentinel. */
function confFoldersIn(folders: readonly RepositoryFolder[]): readonly FoundDeployment[] {
  const withFiles = folders.filter(({ names }) => names.some((name) => name.endsWith('.conf')));
  const near = new Set(withFiles.flatMap(({ path }) => [resolve(path), resolve(path, '..')]));
  const found = folders.flatMap(({ path }) => {
    const draft = near.has(resolve(path))
      ? unlessInputError(() => readConfFolder(path, new Map(), []))
      : null;
    if (draft === null || draft.redis.length === 0 || draft.sentinels.length === 0) return [];
    const parts = [...draft.redis, ...draft.sentinels].map(({ node }) => resolve(node.at.file));
    const hasReplica = draft.redis.some(({ node }) => node.config.replicaof !== null);
    const isMonitored = draft.sentinels.some(({ node }) =>
      node.config.masters.some((master) => findRedisDraft(draft, master, node.name) !== undefined),
    );
    // A lone redis.conf and sentinel.conf are usually the templates of an image or a package.
    const isPartial = !hasReplica || !isMonitored || dockerfilesOf(draft).length > 0;
    const summary = `config files of ${describeNodes(draft)}`;
    return [{ path, overrides: [], summary, parts, isPartial, isConfFolder: true }];
  });
  // A parent folder counts only if its subfolders are the hosts of one deployment, not deployments themselves.
  const standsAlone = (one: FoundDeployment) =>
    !one.isPartial && one.parts.filter((file) => dirname(file) === resolve(one.path)).length > 2;
  const inner = (one: FoundDeployment) =>
    found.filter((other) => other !== one && isWithin(other.path, one.path) && standsAlone(other));
  const kept = found.filter((one) => inner(one).length === 0 || standsAlone(one));
  return kept.filter(
    (one) =>
      !kept.some(
        (other) =>
          other !== one &&
          one.parts.every((file) => other.parts.includes(file)) &&
          (other.parts.length > one.parts.length || isWithin(other.path, one.path)),
      ),
  );
}

/** The folders that have the files of Sentinels, but of no server. */
function sentinelFoldersIn(folders: readonly RepositoryFolder[]): readonly FoundDeployment[] {
  return folders.flatMap(({ path, names }) => {
    const hasFile = names.some((name) => /sentinel.*\.conf$/i.test(name));
    const draft = hasFile ? unlessInputError(() => readConfFolder(path, new Map(), [])) : null;
    if (draft === null || draft.sentinels.length < 2) return [];
    const parts = draft.sentinels.map(({ node }) => resolve(node.at.file));
    const summary = 'config files of Sentinels only';
    return [{ path, overrides: [], summary, parts, isPartial: true, isConfFolder: true }];
  });
}

/** Whether config files are mounted, built into an image or generated by one of the other deployments. */
function belongsToOthers({ parts }: FoundDeployment, others: readonly FoundDeployment[]): boolean {
  const used = others.flatMap(({ path, parts: own }) => [
    pathKind(path) === 'folder' ? path : dirname(path),
    ...own,
  ]);
  return parts.some((file) => used.some((folder) => isWithin(file, folder)));
}

/**
 * The deployments with Sentinels in `root` and below, in order of their paths. One that does not start counts
 * too. A part of a deployment counts only if there is no whole one.
 */
export function findDeployments(root: string): SearchResult {
  const all = listRepository(root);
  const running = chartsIn(all, RUNS_SENTINEL);
  const charts = [...new Set([...running, ...chartsIn(all, /sentinel/i)])];
  const unread = [...running, ...charts.map((chart) => join(chart, 'templates'))];
  const folders = all.filter(({ path }) => !unread.some((chart) => isWithin(path, chart)));
  const declared = [...findComposeProjects(folders), ...releasesAndValuesIn(folders)];
  const found = [
    ...declared,
    ...findManifestFolders(folders),
    ...confFoldersIn(folders).filter((each) => !belongsToOthers(each, declared)),
  ];
  // Beside a Compose file, such files are more likely its templates.
  const hasCompose = folders.some(({ yamlFiles }) =>
    yamlFiles.some(({ text }) => /^\s*image:.*(?:redis|valkey)/m.test(text)),
  );
  if (found.length === 0 && !hasCompose) found.push(...sentinelFoldersIn(folders));
  // Beside another chart with Sentinels, a copy is not the only deployment.
  if (found.length === 0 && running.every(isBitnamiCopy)) found.push(...all.flatMap(copiedChartValuesIn));
  const whole = found.filter(({ isPartial }) => !isPartial);
  const deployments = (whole.length > 0 ? whole : found)
    .sort((a, b) => (a.path < b.path ? -1 : 1))
    .flatMap((each) => overTheirChart(each, all));
  const withValues = found.filter(({ summary }) => summary === HELM_VALUES).map(({ path }) => dirname(path));
  const likely = [...running, ...withValues.filter((path) => pathKind(join(path, 'Chart.yaml')) === 'file')];
  const candidates = likely.length > 0 ? likely : [...charts, ...chartsWithRedis(all)];
  return { deployments, charts: [...new Set(candidates.map(topChartOf))] };
}
