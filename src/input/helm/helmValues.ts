/**
 * Reads the values of the bitnami/redis Helm chart as a deployment of pods, each with a Redis server and a
 * Sentinel.
 */
import { dirname, join } from 'node:path';
import { defaultRedisConfig } from '../../../models/redis/config.ts';
import { LineOrigins, sourceLinesOf } from '../../containers/lineOrigins.ts';
import { parseServerCommandLine } from '../../containers/serverCommandLine.ts';
import { type ConfLine, parseLine, parseLines } from '../../domain/deployment/confFile.ts';
import { FLAT_NETWORK } from '../../domain/deployment/deployment.ts';
import type { DeploymentDraft, RedisDraft, SentinelDraft } from '../../domain/deployment/deploymentDraft.ts';
import { applyRedisLines } from '../../domain/deployment/redisConf.ts';
import { readSentinelLines } from '../../domain/deployment/sentinelConf.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import {
  addError,
  addNote,
  addWarning,
  fileStart,
  type Problems,
  throwIfErrors,
  UNSUPPORTED_RULE,
} from '../../util/parsing/problems.ts';
import { readText } from '../../util/parsing/readFiles.ts';
import { child, itemsOf, readYaml, type YamlNode } from '../../util/parsing/yamlTree.ts';
import {
  CHART,
  type ChartValueName,
  chartDefault,
  DISABLED_COMMANDS,
  KUBERNETES_DIFFERENCES,
  UNSUPPORTED_VALUES,
} from './helmChart.ts';

/** The assumed release name, as in `helm install redis`. */
const RELEASE = 'redis';
/** Placeholder for the random password that the chart generates if none is given. */
const GENERATED_PASSWORD = 'drawn-by-the-chart';
const NODES_MAX = 50;
/** The `name` values in Chart.yaml of the supported Bitnami charts. */
const SUPPORTED_CHARTS = ['redis', 'valkey'];

interface Chart {
  readonly values: YamlNode;
  /** The chart name: for a subchart, the key under which its values are nested. */
  readonly name: string;
}

interface ChartContext {
  readonly file: string;
  readonly chart: Chart;
  readonly problems: Problems;
  /** The hostname of a pod, or its address if `useHostnames` is off. */
  readonly hostOf: (index: number) => string;
  /** Null if authentication is disabled. */
  readonly password: string | null;
}

function isChart(node: YamlNode): boolean {
  return child(child(node, 'sentinel'), 'enabled') !== undefined;
}

function chartIn(root: YamlNode): Chart | null {
  if (isChart(root)) return { values: root, name: RELEASE };
  const entries = root.kind === 'mapping' ? [...root.entries] : [];
  const inner = entries.find(([, { value }]) => isChart(value));
  return inner === undefined ? null : { values: inner[1].value, name: inner[0] };
}

/** Whether a YAML document holds the chart's values, at the top level or as a subchart. */
export function isHelmValues(root: YamlNode): boolean {
  return chartIn(root) !== null;
}

export function enablesSentinel(root: YamlNode): boolean {
  const chart = chartIn(root);
  return chart !== null && textAt(chart.values, 'sentinel.enabled') === 'true';
}

function valueAt(node: YamlNode, path: string): YamlNode | undefined {
  return path.split('.').reduce<YamlNode | undefined>(child, node);
}

/** The text of a scalar. Empty for any other node. */
function textOf(value: YamlNode | undefined): string {
  return value?.kind === 'scalar' ? value.text : '';
}

function textAt(node: YamlNode, path: string): string {
  return textOf(valueAt(node, path));
}

/** The texts of the list at `path`. */
function textsAt(node: YamlNode, path: string): readonly string[] {
  return itemsOf(valueAt(node, path)).map(textOf);
}

function get({ values }: Chart, name: ChartValueName): string {
  const value = valueAt(values, name);
  return value?.kind === 'scalar' && value.value !== null ? value.text : chartDefault(name);
}

function isOn(chart: Chart, name: ChartValueName): boolean {
  return get(chart, name) === 'true';
}

function positionOf({ chart, file }: ChartContext, path: string): Position {
  return valueAt(chart.values, path)?.at ?? fileStart(file);
}

/**
 * Parses a configuration line that the chart generates. `path` is the chart value that diagnostics point to.
 */
function generatedLine(context: ChartContext, text: string, path = ''): readonly ConfLine[] {
  const line = parseLine(text, positionOf(context, path), context.problems);
  return line === null ? [] : [line];
}

/**
 * Parses the user's configuration lines in a chart value. Lines with Helm templates are dropped with a
 * warning.
 */
function userLines(context: ChartContext, name: ChartValueName): readonly ConfLine[] {
  const { problems, file } = context;
  const at = positionOf(context, name);
  const origins = new LineOrigins(sourceLinesOf(file), at);
  const lines = parseLines(get(context.chart, name), file, problems, (line) => origins.placeOf(line));
  return lines.filter((line) => {
    if (!line.text.includes('{{')) return true;
    addWarning(problems, line.at, 'this line is ignored, because Helm templates are not rendered', {
      found: line.text,
    });
    return false;
  });
}

function serverLines(context: ChartContext, index: number): readonly ConfLine[] {
  const { chart, hostOf, password } = context;
  const port = 'replica.containerPorts.redis';
  const masterPort = 'master.containerPorts.redis';
  const disabled = 'replica.disableCommands';
  const isDefault = valueAt(chart.values, disabled) === undefined;
  const commands = isDefault ? DISABLED_COMMANDS : textsAt(chart.values, disabled);
  const flags = textsAt(chart.values, 'replica.extraFlags');
  const write = (text: string, path?: string) => generatedLine(context, text, path);
  return [
    ...write(`port ${get(chart, port)}`, port),
    ...(index === 0 ? [] : write(`replicaof ${hostOf(0)} ${get(chart, masterPort)}`)),
    ...(password === null
      ? write('protected-mode no')
      : [...write(`requirepass "${password}"`), ...write(`masterauth "${password}"`)]),
    ...userLines(context, 'replica.configuration'),
    ...commands.flatMap((command) => write(`rename-command ${command} ""`, disabled)),
    ...write(`replica-announce-port ${get(chart, masterPort)}`, masterPort),
    ...write(`replica-announce-ip ${hostOf(index)}`),
    ...userLines(context, 'commonConfiguration'),
    ...parseServerCommandLine(['redis-server', ...flags], positionOf(context, 'replica.extraFlags')).options,
  ];
}

/** Pairs of a per-master Sentinel directive and the chart value that sets it. */
const MASTER_DIRECTIVES = [
  ['down-after-milliseconds', 'sentinel.downAfterMilliseconds'],
  ['failover-timeout', 'sentinel.failoverTimeout'],
  ['parallel-syncs', 'sentinel.parallelSyncs'],
] as const;

function sentinelLines(context: ChartContext, index: number): readonly ConfLine[] {
  const { chart, hostOf, password } = context;
  const masterName = get(chart, 'sentinel.masterSet');
  const port = get(chart, 'sentinel.containerPorts.sentinel');
  const master = `${hostOf(0)} ${get(chart, 'master.containerPorts.redis')}`;
  const userConfig = get(chart, 'sentinel.configuration');
  /** The chart omits a directive that the user's configuration already has. */
  const unlessOverridden = (directive: string, value: string) =>
    userConfig.includes(`sentinel ${directive}`)
      ? []
      : generatedLine(context, `sentinel ${directive} ${value}`);
  return [
    ...generatedLine(context, `port ${port}`, 'sentinel.containerPorts.sentinel'),
    ...generatedLine(
      context,
      `sentinel monitor ${masterName} ${master} ${get(chart, 'sentinel.quorum')}`,
      'sentinel.quorum',
    ),
    ...MASTER_DIRECTIVES.flatMap(([directive, name]) =>
      generatedLine(context, `sentinel ${directive} ${masterName} ${get(chart, name)}`, name),
    ),
    ...userLines(context, 'sentinel.configuration'),
    ...(password === null ? [] : unlessOverridden('auth-pass', `${masterName} "${password}"`)),
    ...(password !== null && isOn(chart, 'auth.sentinel')
      ? generatedLine(context, `requirepass "${password}"`)
      : []),
    ...unlessOverridden('announce-hostnames', 'yes'),
    ...unlessOverridden('resolve-hostnames', 'yes'),
    ...unlessOverridden('announce-port', port),
    ...unlessOverridden('announce-ip', hostOf(index)),
  ];
}

function nodesOf(context: ChartContext, pod: string, index: number): readonly [RedisDraft, SentinelDraft] {
  const { chart, file, problems } = context;
  const common = {
    configFile: 'writable',
    stopGraceMs: Number(get(chart, 'sentinel.terminationGracePeriodSeconds')) * 1_000,
    at: fileStart(file),
  } as const;
  const config = defaultRedisConfig();
  const places = applyRedisLines(config, serverLines(context, index), problems);
  const sentinel = readSentinelLines(sentinelLines(context, index), problems);
  return [
    { node: { kind: 'redis', name: pod, config, ...common }, places },
    {
      node: { kind: 'sentinel', name: `${pod}-sentinel`, config: sentinel.config, ...common },
      places: sentinel.places,
    },
  ];
}

function passwordOf(chart: Chart, root: YamlNode): string | null {
  if (!isOn(chart, 'auth.enabled')) return null;
  const given = ['global.redis.password', 'auth.password'].map((path) => textAt(chart.values, path));
  return textAt(root, 'global.redis.password') || given.find((text) => text !== '') || GENERATED_PASSWORD;
}

function fullName({ values, name }: Chart): string {
  const chartName = textAt(values, 'nameOverride') || name;
  return (
    textAt(values, 'fullnameOverride') || (RELEASE.includes(chartName) ? RELEASE : `${RELEASE}-${chartName}`)
  );
}

function isSet(value: YamlNode | undefined): boolean {
  if (value?.kind !== 'scalar') return value !== undefined && itemsOf(value).length > 0;
  return value.value !== null && value.value !== false && value.text !== '';
}

function noteDifferences({ chart, file, problems }: ChartContext): void {
  addNote(
    problems,
    fileStart(file),
    `the values are read as for ${CHART}. The simulation differs from Kubernetes. ${KUBERNETES_DIFFERENCES.join('. ')}`,
  );
  for (const [path, when, text, rule] of UNSUPPORTED_VALUES) {
    const value = valueAt(chart.values, path);
    const applies = when === 'set' ? isSet(value) : value?.kind === 'scalar' && value.value === false;
    if (applies) addNote(problems, value!.at, `${path}: ${text}`, rule === undefined ? {} : { rule });
  }
}

/**
 * The number of pods. Reports an error and returns 0 if the chart installs no Sentinel or the count is
 * invalid.
 */
function countPods({ values, ...chart }: Chart, problems: Problems): number {
  const enabled = valueAt(values, 'sentinel.enabled')!;
  const architecture = get({ values, ...chart }, 'architecture');
  if (!isSet(enabled) || architecture !== 'replication') {
    addError(problems, enabled.at, 'the chart installs no Sentinel, so no failover is possible', {
      found: `architecture: ${architecture}, sentinel.enabled: ${textOf(enabled)}`,
      expected: 'architecture: replication, sentinel.enabled: true',
    });
    return 0;
  }
  const name = 'replica.replicaCount';
  const count = Number(get({ values, ...chart }, name));
  if (Number.isInteger(count) && count > 0 && count <= NODES_MAX) return count;
  addError(problems, valueAt(values, name)!.at, `${name} is not a valid number of nodes`, {
    found: get({ values, ...chart }, name),
    expected: `a whole number from 1 to ${NODES_MAX}`,
  });
  return 0;
}

/** Reports an error if the Chart.yaml next to the values file belongs to an unsupported chart. */
function checkChart(file: string, problems: Problems): void {
  const opened = readText(join(dirname(file), 'Chart.yaml'));
  const name = 'text' in opened ? textOf(child(readYaml(opened.text, file, []) ?? undefined, 'name')) : '';
  if (name === '' || SUPPORTED_CHARTS.includes(name)) return;
  addError(problems, fileStart(file), `the chart ${name} is not supported`, {
    found: `name: ${name}`,
    expected: 'values of bitnami/redis',
    hint: 'render the chart with helm template, save its redis.conf and sentinel.conf files in a folder, and pass that folder',
    rule: UNSUPPORTED_RULE,
  });
}

export function readHelmValues(root: YamlNode, file: string, problems: Problems): DeploymentDraft {
  const chart = chartIn(root)!;
  if (chart.values === root) checkChart(file, problems);
  const name = fullName(chart);
  const count = countPods(chart, problems);
  throwIfErrors(problems);
  const pods = Array.from({ length: count }, (_, index) => `${name}-node-${index}`);
  const domain = `${name}-headless.${get(chart, 'namespaceOverride')}.svc.${get(chart, 'clusterDomain')}`;
  const usesHostnames = isOn(chart, 'useHostnames');
  const hostOf = (index: number) => (usesHostnames ? `${pods[index]}.${domain}` : `10.244.0.${index + 10}`);
  const context: ChartContext = { file, chart, problems, hostOf, password: passwordOf(chart, root) };
  const nodes = pods.map((pod, index) => nodesOf(context, pod, index));
  noteDifferences(context);
  const hosts = pods.map((pod, index) => [pod, hostOf(index)] as const);
  return {
    file,
    redis: nodes.map(([server]) => server),
    sentinels: nodes.map(([, sentinel]) => sentinel),
    aliases: new Map(usesHostnames ? hosts.map(([pod, host]) => [host, pod]) : []),
    addresses: new Map(usesHostnames ? [] : hosts),
    wiring: { ...FLAT_NETWORK, shared: new Map(pods.map((pod) => [pod, [pod, `${pod}-sentinel`]])) },
    problems,
  };
}
