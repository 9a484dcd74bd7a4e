/** Reads a Helm chart with its values files as a deployment. */

import { basename, dirname, join, resolve } from 'node:path';
import type { LoadOptions } from '../../domain/deployment/loadOptions.ts';
import { addNote, CHOICE_RULE, fileStart, hasErrors, type Problems } from '../../util/parsing/problems.ts';
import { listFolder, pathKind, requireText } from '../../util/parsing/readFiles.ts';
import { childText, readYaml } from '../../util/parsing/yamlTree.ts';
import { formatList } from '../../util/text/format.ts';
import { rememberPasswordsInYaml } from '../../util/text/knownPasswords.ts';
import { type ChartRelease, refuseChart } from '../helm/charts/helmTemplate.ts';
import { renderChart } from '../helm/charts/renderChart.ts';
import { mergeValues } from '../helm/valuesFiles.ts';
import { withHaproxyWorkloads } from '../kubernetes/haproxyWorkloads.ts';
import { readManifests } from '../kubernetes/readManifests.ts';
import { severalError } from './chooseDeployment.ts';
import type { DeploymentSource } from './deploymentSource.ts';
import { findDeployments } from './findDeployments.ts';
import { helmSource } from './helmSources.ts';

const VALUES_FILE = /values.*\.ya?ml$/i;
const NAMESPACE_IN_HOSTNAME = /(?<=^[^#\n]*[a-z\d]\.)[a-z\d-]+(?=\.svc\b)/gm;

const isChart = (folder: string): boolean => pathKind(join(folder, 'Chart.yaml')) === 'file';

/** A chart's folder, its Chart.yaml, a values file beside that, or a folder with one chart that runs Sentinels. */
function chartAt(path: string): string | null {
  if (pathKind(path) === 'file') {
    const isPart = basename(path) === 'Chart.yaml' || VALUES_FILE.test(basename(path));
    return isPart && isChart(dirname(path)) ? dirname(path) : null;
  }
  if (isChart(path)) return path;
  const { charts } = findDeployments(path);
  if (charts.length <= 1) return charts[0] ?? null;
  throw severalError(
    path,
    charts.map((chart) => ({
      path: chart,
      overrides: [],
      summary: 'a Helm chart',
      parts: [],
      isPartial: false,
    })),
  );
}

/** Without a given namespace, the one that the chart's hostnames spell out is taken. */
function releaseOf(chart: string, valuesFiles: readonly string[], { set = [] }: LoadOptions): ChartRelease {
  const given = new Map(set.map(({ key, value }) => [key, value]));
  const file = join(chart, 'Chart.yaml');
  const chartName = childText(readYaml(requireText(file), file, []) ?? undefined, 'name') ?? 'redis';
  const name = given.get('release') ?? chartName.toLowerCase().replace(/[^a-z\d]+/g, '-');
  const release = { chart, name, valuesFiles, namespace: given.get('namespace') ?? 'default' };
  if (given.has('namespace')) return release;
  const named = new Set(
    renderChart(release, []).flatMap(({ text }) => text.match(NAMESPACE_IN_HOSTNAME) ?? []),
  );
  named.delete('default');
  return named.size === 1 ? { ...release, namespace: [...named][0]! } : release;
}

function unreadValuesOf({ chart, valuesFiles }: ChartRelease): string[] {
  const isRead = (name: string): boolean =>
    name === 'values.yaml' || valuesFiles.some((file) => resolve(file) === resolve(chart, name));
  return listFolder(chart).filter((name) => VALUES_FILE.test(name) && !isRead(name));
}

export function readChart(path: string, options: LoadOptions): DeploymentSource | null {
  const chart = chartAt(path);
  if (chart === null) return null;
  const isValuesFile = pathKind(path) === 'file' && basename(path) !== 'Chart.yaml';
  const valuesFiles = [...(isValuesFile ? [path] : []), ...(options.file ?? [])];
  const defaults = [join(chart, 'values.yaml')].filter((file) => pathKind(file) === 'file');
  const withSection = [...defaults, ...valuesFiles];
  for (const file of withSection) rememberPasswordsInYaml(requireText(file));
  const problems: Problems = [];
  const values = mergeValues(withSection, problems);
  const release = releaseOf(chart, valuesFiles, options);
  const { name, namespace } = release;
  const unread = unreadValuesOf(release);
  const without = unread.length === 0 ? '' : `, without ${formatList(unread)} (add with -f)`;
  const note = `rendered by helm, as with --set release=${name} --set namespace=${namespace}${without}`;
  addNote(problems, fileStart(chart), note, { rule: CHOICE_RULE });
  const manifests = renderChart(release, problems);
  const set = [
    ...(options.set ?? []).filter(({ key }) => key !== 'release'),
    { key: 'namespace', value: namespace },
  ];
  const hasMention = manifests.some(({ text }) => /sentinel|26379/i.test(text));
  const draft = hasMention ? readManifests(chart, manifests, { ...options, file: [], set }) : null;
  if (draft === null || (draft.sentinels.length === 0 && !hasErrors(draft.problems)))
    refuseChart(
      fileStart(join(chart, 'Chart.yaml')),
      'with these values, none of its containers is known to start a Sentinel',
      `add the values file that turns Sentinel on, as with -f ${unread[0] === undefined ? 'FILE' : join(chart, unread[0])}`,
    );
  const rendered = { ...draft, renderedBy: 'Helm' as const, problems: [...problems, ...draft.problems] };
  return {
    ...helmSource(name, rendered, values, { withSection, others: [] }),
    withProxies: withHaproxyWorkloads,
    found: { path: isValuesFile ? path : join(chart, 'Chart.yaml'), overrides: [] },
  };
}
