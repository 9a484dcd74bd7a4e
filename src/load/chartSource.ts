/** Reads a Helm chart with its values files as a deployment. */

import { basename, dirname, join, relative, resolve } from 'node:path';
import type { ChartRelease } from '../domain/deployment/chartRelease.ts';
import { addNotChecked } from '../domain/deployment/coverage.ts';
import type { Wiring } from '../domain/deployment/deployment.ts';
import { type DeploymentDraft, filesOfNodes } from '../domain/deployment/deploymentDraft.ts';
import { withoutInvented } from '../domain/deployment/inventedValues.ts';
import type { Guess, LoadOptions, StatedChoice } from '../domain/deployment/loadOptions.ts';
import { areBitnamiValues, RUNS_SENTINEL } from '../input/helm/chartDetection.ts';
import { OTHER_RELEASE, reportAssumptions } from '../input/helm/charts/chartAssumptions.ts';
import { refuseChart } from '../input/helm/charts/helmTemplate.ts';
import { refuseOutdatedDependencies } from '../input/helm/charts/packedDependencies.ts';
import { renderChart, renderingOf, renderVariant } from '../input/helm/charts/renderChart.ts';
import { mergeValues } from '../input/helm/valuesFiles.ts';
import { withHaproxyWorkloads } from '../input/kubernetes/haproxyWorkloads.ts';
import { parseManifests } from '../input/kubernetes/objects.ts';
import { readManifests } from '../input/kubernetes/readManifests.ts';
import { isInputError, readOrError, unlessInputError } from '../util/parsing/diagnostic.ts';
import {
  addError,
  addNote,
  CHOICE_RULE,
  fileStart,
  hasErrors,
  type Problems,
  throwIfErrors,
} from '../util/parsing/problems.ts';
import { listFolder, pathKind, readText, requireText } from '../util/parsing/readFiles.ts';
import { childText, readYaml } from '../util/parsing/yamlTree.ts';
import { isWithin } from '../util/paths.ts';
import { formatList } from '../util/text/format.ts';
import { shownValue } from '../util/text/shownWords.ts';
import type { SourcedDeployment } from './deploymentSource.ts';
import { findDeployments } from './findDeployments.ts';
import { helmSource } from './helmSources.ts';
import { listRepository } from './repositoryFiles.ts';

const MAX_NAME_WORDS = 6;
/** Helm's limit. */
const MAX_RELEASE_LENGTH = 53;
const MAX_TRIED_VALUES = 5;
const NO_FURTHER_VALUES = /^(?:(?:templates|charts|crds|tests)[/\\]|(?:Chart|values)\.yaml$)/;
const VALUES_FILE = /values.*\.ya?ml$/i;
const CHART_CONTENT = /^(?:templates|charts|requirements\.yaml)$/;
const SERVICE_HOSTNAME = /(?<![\w-])([a-z\d-]+)\.([a-z\d-]+)\.svc\b/g;
const SETTINGS = ['release', 'namespace', 'workload', 'api-versions', 'kube-version', 'upgrade'];
/** By rendering, because a command loads its target several times. */
const worksUnderOtherName = new WeakMap<object, boolean>();

function isChart(folder: string): boolean {
  const opened = readText(join(folder, 'Chart.yaml'));
  if ('error' in opened) return false;
  return /^dependencies:/m.test(opened.text) || listFolder(folder).some((name) => CHART_CONTENT.test(name));
}

/** That of a chart's folder, of its Chart.yaml or of a values file beside that, or those of a folder that may run Sentinels. */
export function chartsAt(path: string): string[] {
  if (pathKind(path) === 'file') {
    const isPart = basename(path) === 'Chart.yaml' || VALUES_FILE.test(basename(path));
    return isPart && isChart(dirname(path)) ? [dirname(path)] : [];
  }
  return isChart(path) ? [path] : findDeployments(path).charts.filter(isChart);
}

/** Users know `--set` from Helm, where it sets values. */
function rejectValueSettings({ set = [] }: LoadOptions): void {
  const problems: Problems = [];
  for (const { key } of set.filter((each) => !SETTINGS.includes(each.key)))
    addError(problems, fileStart('--set'), `unknown setting ${shownValue(key, SETTINGS)} for a chart`, {
      expected: SETTINGS.join(', '),
      hint: 'put values of the chart in a file, and add it with -f',
    });
  if (set.some(({ key, value }) => key === 'upgrade' && value !== 'true' && value !== 'false'))
    addError(problems, fileStart('--set'), 'upgrade is neither true nor false', {
      hint: 'use --set upgrade=true',
    });
  throwIfErrors(problems);
}

function releaseOf(chart: string, valuesFiles: readonly string[], { set = [] }: LoadOptions): ChartRelease {
  const given = new Map(set.map(({ key, value }) => [key, value]));
  const file = join(chart, 'Chart.yaml');
  const chartName = childText(readYaml(requireText(file), file, []) ?? undefined, 'name') ?? '';
  const words = chartName
    .slice(0, MAX_RELEASE_LENGTH)
    .toLowerCase()
    .match(/[a-z\d]+/g);
  const name = given.get('release') ?? words?.join('-') ?? 'redis';
  return {
    chart,
    name,
    valuesFiles,
    namespace: given.get('namespace') ?? 'default',
    isNameGiven: given.has('release'),
    apiVersions: given
      .get('api-versions')
      ?.match(/[\w./-]+/g)
      ?.flatMap((api) => [api, api.replace(/\/[A-Z]\w*$/, '')]),
    kubeVersion: given.get('kube-version'),
    isUpgrade: given.get('upgrade') === 'true',
  };
}

/** Without a given namespace, the one that the hostnames of the chart's own Services spell out is taken. */
function withFittingNamespace(release: ChartRelease, { set = [] }: LoadOptions): ChartRelease {
  if (set.some(({ key }) => key === 'namespace')) return release;
  const manifests = renderChart(release, []);
  const hostnames = manifests
    .flatMap(({ text }) => [...text.replace(/^\s*#.*/gm, '').matchAll(SERVICE_HOSTNAME)])
    .filter(([, , namespace]) => namespace !== release.namespace);
  if (hostnames.length === 0) return release;
  const { objects } = parseManifests(manifests, release.namespace, []);
  const services = objects.filter(({ kind }) => kind === 'Service');
  const own = hostnames.filter(([, name, namespace]) =>
    services.some((service) => service.name === name || service.namespace === namespace),
  );
  const named = new Set(own.map(([, , namespace]) => namespace!));
  return named.size === 1 ? { ...release, namespace: [...named][0]! } : release;
}

/** Null if the chart has nothing to do with Sentinel. */
function draftOf(release: ChartRelease, options: LoadOptions): DeploymentDraft | null {
  const problems: Problems = [];
  const manifests = renderChart(release, problems);
  if (!manifests.some(({ text }) => RUNS_SENTINEL.test(text) || /SENTINEL|26379/.test(text))) return null;
  const others = (options.set ?? []).filter(({ key }) => key === 'workload');
  const set = [...others, { key: 'namespace', value: release.namespace }];
  const draft = readOrError(() => readManifests(release.chart, manifests, { ...options, file: [], set }));
  if (!isInputError(draft)) return { ...draft, problems: [...problems, ...draft.problems] };
  if (draft.diagnostics[0]?.code === 'no-server') return null;
  throw draft;
}

/** A hostname that is spelt out may begin with the name of the release that the chart was written for. */
function withFittingName(
  initial: ChartRelease,
  options: LoadOptions,
): { readonly release: ChartRelease; readonly draft: DeploymentDraft | null } {
  const release = withFittingNamespace(initial, options);
  const draft = draftOf(release, options);
  const [unknown] = draft?.unknownNames?.keys() ?? [];
  if (unknown === undefined || release.isNameGiven) return { release, draft };
  const words = unknown.split(/[ .]/)[1]!.split('-', MAX_NAME_WORDS);
  for (const index of words.keys()) {
    const name = words.slice(0, index + 1).join('-');
    const other = unlessInputError(() => withFittingNamespace({ ...initial, name }, options));
    if (other === null) continue;
    const fitting = unlessInputError(() => draftOf(other, options));
    if (fitting === null || fitting.unknownNames?.size) continue;
    return { release: other, draft: fitting };
  }
  return { release, draft };
}

/** Under our default name, a template that mixes up the names of the release and the chart works all the same. */
function needsItsName(release: ChartRelease, draft: DeploymentDraft, options: LoadOptions): boolean {
  const rendering = renderingOf(release);
  const works = (): boolean => {
    renderVariant(release, { name: OTHER_RELEASE });
    if (renderingOf({ ...release, name: OTHER_RELEASE }).text === rendering.text) return true;
    const other = draftOf({ ...release, name: OTHER_RELEASE }, options);
    const flawsOf = ({ problems, unknownNames }: DeploymentDraft): number =>
      problems.length + (unknownNames?.size ?? 0);
    return other !== null && flawsOf(other) <= flawsOf(draft);
  };
  if (!worksUnderOtherName.has(rendering))
    worksUnderOtherName.set(rendering, unlessInputError(works) ?? false);
  return !worksUnderOtherName.get(rendering);
}

/** A name of one word may also be a word of the advice, such as `redis`. */
const HOSTNAME = /\w+(?:[.-]\w+)+/g;

/** Marks the hostnames that contain our name of the release, which a Fix of an unknown name may suggest. */
function withReleaseMarked({ wiring, unknownNames }: DeploymentDraft, release: ChartRelease): Wiring {
  if (release.isNameGiven || !unknownNames?.size) return wiring;
  const [own, others] = [release.name, OTHER_RELEASE].map(
    (name) =>
      parseManifests(unlessInputError(() => renderVariant(release, { name })) ?? [], release.namespace, [])
        .objects,
  );
  const names = own!.flatMap(({ name }, index) => {
    const other = others![index]?.name ?? name;
    return other === name ? [] : [[name, other.replace(OTHER_RELEASE, '<release>')] as const];
  });
  const hostnames = [...unknownNames.values()].flatMap(({ hint }) => hint.match(HOSTNAME) ?? []);
  const marks = hostnames
    .map((host) => [host, withoutInvented(host, { invented: new Map(names) })] as const)
    .filter(([host, shown]) => shown !== host);
  return { ...wiring, invented: new Map([...(wiring.invented ?? []), ...marks]) };
}

function unreadValuesOf({ chart, valuesFiles }: ChartRelease): string[] {
  const isRead = (name: string): boolean =>
    name === 'values.yaml' || valuesFiles.some((file) => resolve(file) === resolve(chart, name));
  return listFolder(chart).filter((name) => VALUES_FILE.test(name) && !isRead(name));
}

function furtherValuesOf(chart: string): string[] {
  return listRepository(chart)
    .flatMap(({ yamlFiles }) => yamlFiles)
    .filter(({ path, text }) => VALUES_FILE.test(basename(path)) || /sentinel/i.test(text))
    .filter(({ path }) => !NO_FURTHER_VALUES.test(relative(chart, path)))
    .map(({ path }) => path);
}

/** One of the chart's own further values files with which it starts Sentinels. */
function valuesWithSentinel(release: ChartRelease, options: LoadOptions): string | undefined {
  const { chart, valuesFiles } = release;
  return furtherValuesOf(chart)
    .slice(0, MAX_TRIED_VALUES)
    .find((path) => {
      const draft = unlessInputError(() =>
        draftOf({ ...release, valuesFiles: [...valuesFiles, path] }, options),
      );
      return draft !== null && draft.sentinels.length > 0;
    });
}

/** Whether the chart loads and declares no Sentinel, also with each of its further values files. */
export function lacksSentinels(chart: string, options: LoadOptions): boolean {
  const lacksWith = (more: readonly string[]): boolean => {
    const release = releaseOf(chart, [...(options.file ?? []), ...more], options);
    // The image of such a container may be unknown.
    if (
      renderChart(release, []).some(({ text }) => /^\s*containers:/m.test(text) && RUNS_SENTINEL.test(text))
    )
      return false;
    const draft = draftOf(release, options);
    return draft === null || (draft.sentinels.length === 0 && !hasErrors(draft.problems));
  };
  const further = furtherValuesOf(chart);
  const lacksWithAll = (): boolean => lacksWith([]) && further.every((file) => lacksWith([file]));
  return further.length <= MAX_TRIED_VALUES && unlessInputError(lacksWithAll) === true;
}

/** The chart also stands for a folder whose other deployment cannot be simulated. */
function noteOtherDeployments(
  folder: string,
  { chart, valuesFiles }: ChartRelease,
  problems: Problems,
): void {
  for (const { path } of findDeployments(folder).deployments)
    if (![chart, ...valuesFiles].some((read) => isWithin(path, read)))
      addNote(problems, fileStart(path), 'this is also about Sentinel, but only the chart was read', {
        rule: CHOICE_RULE,
      });
}

function releaseGuess(name: string): Guess {
  const stating = (value: string): StatedChoice => ({ set: [{ key: 'release', value }] });
  return {
    subject: 'release',
    chosen: `the release ${name}`,
    stated: stating(name),
    others: [stating(OTHER_RELEASE)],
  };
}

/** `path` is the target that stands for the chart. */
export function readChart(chart: string, path: string, options: LoadOptions): SourcedDeployment | null {
  const isValuesFile = pathKind(path) === 'file' && basename(path) !== 'Chart.yaml';
  const valuesFiles = [...(isValuesFile ? [path] : []), ...(options.file ?? [])];
  const defaults = [join(chart, 'values.yaml')].filter((file) => pathKind(file) === 'file');
  const withSection = [...defaults, ...valuesFiles];
  const problems: Problems = [];
  const values = mergeValues(withSection, problems);
  // Their own reader has refused them, and its error says more than a missing helm or dependency.
  if (isValuesFile && values !== undefined && areBitnamiValues(values, path)) return null;
  rejectValueSettings(options);
  const initial = releaseOf(chart, valuesFiles, options);
  const { release, draft } = withFittingName(initial, options);
  const { name, namespace } = release;
  const unread = unreadValuesOf(release);
  const without = unread.length === 0 ? '' : `, without ${formatList(unread)} (add with -f)`;
  const note = `rendered by helm, as with --set release=${name} --set namespace=${namespace}${without}`;
  addNote(problems, fileStart(chart), note, { rule: CHOICE_RULE });
  if (!isWithin(path, chart)) noteOtherDeployments(path, release, problems);
  const mayBeOff =
    draft === null ||
    (draft.sentinels.length === 0 && valuesFiles.length === 0 && !hasErrors(draft.problems));
  const enabling = mayBeOff ? valuesWithSentinel(release, options) : undefined;
  if (draft === null || enabling !== undefined)
    refuseChart(
      fileStart(join(chart, 'Chart.yaml')),
      'with these values, none of its containers starts a Sentinel',
      `add the values file that turns Sentinel on, as with -f ${enabling ?? 'FILE'}`,
    );
  refuseOutdatedDependencies(chart, filesOfNodes([...draft.redis, ...draft.sentinels]));
  // The name of a workload depends on that of the release.
  const isNameFree = !release.isNameGiven && !options.set?.some(({ key }) => key === 'workload');
  if (name !== initial.name || (isNameFree && needsItsName(release, draft, options))) {
    const message = `the chart's names fit together in a release named ${name}, but not in every other. Give yours with --set release=NAME`;
    addNotChecked(problems, fileStart(join(chart, 'Chart.yaml')), 'release', message);
  }
  reportAssumptions(release, draft, problems);
  const rendered = {
    ...draft,
    wiring: withReleaseMarked(draft, release),
    renderedBy: 'Helm' as const,
    release,
    ...(isNameFree && { guesses: [releaseGuess(name)] }),
    problems: [...problems, ...draft.problems],
  };
  return {
    ...helmSource(name, rendered, values, { withSection, others: [] }),
    withProxies: withHaproxyWorkloads,
    found: { path: isValuesFile ? path : join(chart, 'Chart.yaml'), overrides: [] },
  };
}
