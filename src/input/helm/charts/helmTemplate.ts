/** Calls the user's `helm template`, which contacts nothing and is limited in time, memory and output. */

import { type SpawnSyncReturns, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { devNull } from 'node:os';
import { basename, join, resolve } from 'node:path';
import type { ChartRelease } from '../../../domain/deployment/chartRelease.ts';
import type { Position } from '../../../util/parsing/diagnostic.ts';
import { addLimit, fileStart, type Problems, toInputError } from '../../../util/parsing/problems.ts';
import { currentFileOverrides, readText } from '../../../util/parsing/readFiles.ts';
import { markAsUnrepeatable } from '../../../util/recordedReads.ts';
import { formatList } from '../../../util/text/format.ts';
import { shellCommand } from '../../../util/text/shellCommand.ts';
import { OMITTED } from '../../../util/text/shownWords.ts';
import { BUSY_HINT } from '../../waysOut.ts';
import { textsBelow } from '../chartDetection.ts';
import { CLUSTER_APIS } from './clusterApis.ts';

const TIME_LIMIT_SEC = 10;
const OUTPUT_LIMIT_MIB = 16;
const MEMORY_LIMIT_BYTES = 2 ** 30;
/** Node cannot limit the memory of a child process itself. */
const PRLIMIT = '/usr/bin/prlimit';
const NOT_FOUND_STATUS = 127;
/** A `fail` and the condition around it. */
const CONDITION_LINES = 3;
const REQUIRED_MAX = 12;

export function refuseChart(at: Position, reason: string, hint: string): never {
  const problems: Problems = [];
  addLimit(problems, at, 'this Helm chart', reason, { hint });
  throw toInputError(problems);
}

export const buildHint = (chart: string): string =>
  `run ${shellCommand(['helm', 'dependency', 'build', chart])}`;

/** Helm starts the path of a template with the chart's name, which may differ from that of its folder. */
export const templatePathOf = (chart: string, source: string): string =>
  join(chart, ...source.split('/').slice(1));

function runHelm(release: ChartRelease, standIns: readonly string[] = []): SpawnSyncReturns<string> {
  const { chart, name, namespace, valuesFiles, apiVersions = [], kubeVersion, isUpgrade = false } = release;
  // Helm takes no absolute path for a URL or an option.
  const files = valuesFiles.map((file) => resolve(file));
  const piped = files.find((file) => currentFileOverrides().has(file));
  const [program, ...args] = [
    ...(existsSync(PRLIMIT) ? [PRLIMIT, `--data=${MEMORY_LIMIT_BYTES}`, '--'] : []),
    ...['helm', 'template', `--namespace=${namespace}`, '--skip-tests'],
    `--is-upgrade=${isUpgrade}`,
    `--kube-version=${kubeVersion ?? ''}`,
    `--api-versions=${[...CLUSTER_APIS, ...apiVersions].join()}`,
    // Validation would download the references of a schema.
    '--skip-schema-validation',
    // The value of this option is a row of CSV.
    ...files.map((file) => `--values="${file === piped ? '-' : file.replaceAll('"', '""')}"`),
    ...standIns.map((path) => `--set-string=${path}=x`),
    ...['--', name, resolve(chart)],
  ];
  const inherited = Object.entries(process.env).filter(([key]) => !/^(?:HELM_|KUBE)/.test(key));
  return spawnSync(program!, args, {
    env: { ...Object.fromEntries(inherited), KUBECONFIG: devNull, HELM_NO_PLUGINS: '1' },
    input: currentFileOverrides().get(piped ?? '') ?? '',
    encoding: 'utf8',
    timeout: TIME_LIMIT_SEC * 1000,
    killSignal: 'SIGKILL',
    maxBuffer: OUTPUT_LIMIT_MIB * 2 ** 20,
  });
}

/** What we chose for the rendering, if the error or the lines before it depend on that. */
function hintAtChoice(release: ChartRelease, text: string, at: Position): string | undefined {
  const opened = readText(at.file);
  const before = 'text' in opened ? opened.text.split('\n').slice(0, at.line).slice(-CONDITION_LINES) : [];
  const context = [text, ...(text.startsWith('execution error') ? before : [])].join('\n');
  if (/kubeVersion|kube version/i.test(context))
    return 'give the version of your cluster with --set kube-version=VERSION';
  if (release.apiVersions === undefined && context.includes('APIVersions'))
    return 'list the APIs of your cluster with --set api-versions=A,B';
  if (!/release name|\.Release\.Name/i.test(context)) return undefined;
  return `it was rendered as with --set release=${release.name} --set namespace=${release.namespace}; give the names of your release`;
}

/** Helm's message may quote any value, so the user has Helm print it. */
function helmCommandOf({
  chart,
  name,
  namespace,
  valuesFiles,
  apiVersions = [],
  kubeVersion,
  isUpgrade,
}: ChartRelease): string {
  return shellCommand([
    ...['helm', 'template', name, chart],
    ...(namespace === 'default' ? [] : ['-n', namespace]),
    ...valuesFiles.flatMap((file) => ['-f', file]),
    ...apiVersions.flatMap((version) => ['-a', version]),
    ...(kubeVersion === undefined
      ? []
      : ['--kube-version', /^v?[\d.]+$/.test(kubeVersion) ? kubeVersion : OMITTED]),
    ...(isUpgrade ? ['--is-upgrade'] : []),
  ]);
}

const REQUIRED =
  /\brequired +"([^"]+)" +\(?\$?\.Values\.([\w.]+)|\.Values\.([\w.]+) *\| *required +"([^"]+)"/g;

/** Helm stops at the first `required` value, so each gets a stand-in until no other is missed. */
function missingValuesOf(release: ChartRelease, stderr: string, known: string[] = []): string[] {
  const path = textsBelow(join(release.chart, 'templates'))
    .flatMap((text) => [...text.matchAll(REQUIRED)])
    .flatMap((match) => (stderr.includes(`): ${match[1] ?? match[4]}\n`) ? (match[2] ?? match[3]!) : []))
    .find((each) => !known.includes(each));
  if (path === undefined || known.length >= REQUIRED_MAX) return known;
  return missingValuesOf(release, runHelm(release, [...known, path]).stderr ?? '', [...known, path]);
}

function refuseForMessage(release: ChartRelease, stderr: string): never {
  const { chart, valuesFiles } = release;
  const start = fileStart(join(chart, 'Chart.yaml'));
  if (stderr.includes('unknown flag'))
    refuseChart(start, 'this helm is too old', 'install Helm 3.16 or newer');
  if (stderr.includes('missing in charts/ directory'))
    refuseChart(
      start,
      'its dependencies are not in charts/, and sentinelsim downloads nothing',
      buildHint(chart),
    );
  const [, text = stderr] = /^Error: (.*?)(?:\n\n|$(?!\n.))/ms.exec(stderr) ?? [];
  const [, source, line = '1', column = '1'] =
    /([^\s(]+\/templates\/[^\s:]+)(?::(\d+))?(?::(\d+))?/.exec(text) ?? [];
  const at = source && {
    file: templatePathOf(chart, source),
    line: Number(line),
    column: Number(column) || 1,
  };
  const values = [...valuesFiles, join(chart, 'values.yaml')].find(
    (file) => text.includes(resolve(file)) || text.includes(`load ${basename(file)}`),
  );
  const isOwnSyntax = /^(?:cannot load Chart\.yaml|validation:|unsupported chart version)/.test(text);
  let hint = isOwnSyntax ? 'correct this file' : 'add your values files with -f, or correct this';
  const missing = missingValuesOf(release, stderr);
  if (missing.length > 0) hint = `add a values file that sets ${formatList(missing)} with -f`;
  if (text.includes('larger than the maximum')) hint = 'list what is no part of the chart in .helmignore';
  if (text.includes('unknown anchor')) hint = 'put a value that begins with * in quotes';
  if (text.includes('UTF-16')) hint = 'save the file as UTF-8';
  const place = at || (values === undefined ? start : fileStart(values));
  const yamlLine = isOwnSyntax ? Number(/yaml: line (\d+)/.exec(text)?.[1] ?? 1) : place.line;
  const advice = hintAtChoice(release, text, place) ?? hint;
  refuseChart(
    { ...place, line: yamlLine },
    'helm template fails',
    `${advice}; for Helm's message, run ${helmCommandOf(release)}`,
  );
}

/** @throws InputError if Helm is missing, fails or exceeds a limit. */
export function helmTemplate(release: ChartRelease): string {
  const { status, stdout, stderr, error } = runHelm(release);
  if (status === 0 && error === undefined) return stdout;
  const at = fileStart(join(release.chart, 'Chart.yaml'));
  const code = (error as NodeJS.ErrnoException | undefined)?.code;
  const pipe = 'pipe the output of helm template into sentinelsim check -';
  if (code === 'ENOENT' || status === NOT_FOUND_STATUS)
    refuseChart(at, 'it needs helm, which is not on the PATH', `install Helm 3.16 or newer, or ${pipe}`);
  if (code === 'ETIMEDOUT') {
    markAsUnrepeatable();
    refuseChart(at, `helm template takes over ${TIME_LIMIT_SEC} s`, `${BUSY_HINT}, or ${pipe}`);
  }
  const hint = `look for a loop in the templates, or ${pipe}`;
  if (code === 'ENOBUFS') refuseChart(at, `helm template writes over ${OUTPUT_LIMIT_MIB} MiB`, hint);
  if (/^(?:fatal error|runtime).*(?:memory|stack|pthread_create)/m.test(stderr))
    refuseChart(at, 'helm template runs out of memory', hint);
  return refuseForMessage(release, stderr || 'unknown error');
}
