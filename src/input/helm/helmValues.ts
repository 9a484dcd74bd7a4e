/** The values of the Helm chart bitnami/redis with Sentinels → its pods, each with a server and a Sentinel. */
import { dirname, join } from 'node:path';
import { defaultRedisConfig } from '../../../models/redis/config.ts';
import { type ConfLine, parseLine, parseLines } from '../../domain/deployment/confFile.ts';
import { FLAT } from '../../domain/deployment/deployment.ts';
import type { DeploymentDraft, RedisDraft, SentinelDraft } from '../../domain/deployment/draft.ts';
import { applyRedisLines } from '../../domain/deployment/redisConf.ts';
import { readSentinelLines } from '../../domain/deployment/sentinelConf.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import {
  addError,
  addNote,
  addWarning,
  type Problems,
  startOf,
  throwErrors,
  UNKNOWN,
} from '../../util/parsing/problems.ts';
import { readText } from '../../util/parsing/source.ts';
import { child, itemsOf, readYaml, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { readServerCall } from '../docker/serverCall.ts';
import { Origins } from '../docker/writtenLines.ts';
import {
  CHART,
  DIFFERENCES,
  DISABLED_COMMANDS,
  defaultOf,
  NOT_FOLLOWED,
  type ValueName,
} from './helmChart.ts';

/** Of the release that `helm install redis` makes. */
const RELEASE = 'redis';
/** The chart draws a password when none is given. */
const DRAWN_PASSWORD = 'drawn-by-the-chart';
const NODES_MAX = 50;
/** As bitnami's charts call themselves. */
const OWN_NAMES = ['redis', 'valkey'];

interface Chart {
  readonly values: YamlNode;
  /** The key that the values of a chart within another one stand under. */
  readonly name: string;
}

interface Reading {
  readonly file: string;
  readonly chart: Chart;
  readonly problems: Problems;
  /** The host name of a pod. */
  readonly hostOf: (index: number) => string;
  /** Null: clients need none. */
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

/** Values of the chart, alone or among those of the chart that contains it. */
export function isHelmValues(root: YamlNode): boolean {
  return chartIn(root) !== null;
}

function valueAt(node: YamlNode, path: string): YamlNode | undefined {
  return path.split('.').reduce<YamlNode | undefined>(child, node);
}

/** Empty where there is none. */
function textOf(value: YamlNode | undefined): string {
  return value?.kind === 'scalar' ? value.text : '';
}

function textAt(node: YamlNode, path: string): string {
  return textOf(valueAt(node, path));
}

/** The texts of a list. */
function textsAt(node: YamlNode, path: string): readonly string[] {
  return itemsOf(valueAt(node, path)).map(textOf);
}

function get({ values }: Chart, name: ValueName): string {
  const value = valueAt(values, name);
  return value?.kind === 'scalar' && value.value !== null ? value.text : defaultOf(name);
}

function isOn(chart: Chart, name: ValueName): boolean {
  return get(chart, name) === 'true';
}

function placeOf({ chart, file }: Reading, path: string): Position {
  return valueAt(chart.values, path)?.at ?? startOf(file);
}

/** A line that the chart writes; `path` is the value that it comes from. */
function written(reading: Reading, text: string, path = ''): readonly ConfLine[] {
  const line = parseLine(text, placeOf(reading, path), reading.problems);
  return line === null ? [] : [line];
}

/** Lines of the user's, in which the chart would fill in templates. */
function ownLines(reading: Reading, name: ValueName): readonly ConfLine[] {
  const { problems, file } = reading;
  const at = placeOf(reading, name);
  const origins = new Origins([file], at);
  const lines = parseLines(get(reading.chart, name), file, problems, (line) => origins.placeOf(line));
  return lines.filter((line) => {
    if (!line.text.includes('{{')) return true;
    addWarning(problems, line.at, 'templates are not filled in: the line is left out', { found: line.text });
    return false;
  });
}

function serverLines(reading: Reading, index: number): readonly ConfLine[] {
  const { chart, hostOf, password } = reading;
  const port = 'replica.containerPorts.redis';
  const masterPort = 'master.containerPorts.redis';
  const disabled = 'replica.disableCommands';
  const isDefault = valueAt(chart.values, disabled) === undefined;
  const commands = isDefault ? DISABLED_COMMANDS : textsAt(chart.values, disabled);
  const flags = textsAt(chart.values, 'replica.extraFlags');
  const write = (text: string, path?: string) => written(reading, text, path);
  return [
    ...write(`port ${get(chart, port)}`, port),
    ...(index === 0 ? [] : write(`replicaof ${hostOf(0)} ${get(chart, masterPort)}`)),
    ...(password === null
      ? write('protected-mode no')
      : [...write(`requirepass "${password}"`), ...write(`masterauth "${password}"`)]),
    ...ownLines(reading, 'replica.configuration'),
    ...commands.flatMap((command) => write(`rename-command ${command} ""`, disabled)),
    ...write(`replica-announce-port ${get(chart, masterPort)}`, masterPort),
    ...write(`replica-announce-ip ${hostOf(index)}`),
    ...ownLines(reading, 'commonConfiguration'),
    ...readServerCall(['redis-server', ...flags], placeOf(reading, 'replica.extraFlags')).options,
  ];
}

/** Directive → the value that it takes. */
const OF_MASTER = [
  ['down-after-milliseconds', 'sentinel.downAfterMilliseconds'],
  ['failover-timeout', 'sentinel.failoverTimeout'],
  ['parallel-syncs', 'sentinel.parallelSyncs'],
] as const;

function sentinelLines(reading: Reading, index: number): readonly ConfLine[] {
  const { chart, hostOf, password } = reading;
  const set = get(chart, 'sentinel.masterSet');
  const port = get(chart, 'sentinel.containerPorts.sentinel');
  const master = `${hostOf(0)} ${get(chart, 'master.containerPorts.redis')}`;
  const own = get(chart, 'sentinel.configuration');
  /** The chart leaves out what the user's own lines have. */
  const unless = (directive: string, value: string) =>
    own.includes(`sentinel ${directive}`) ? [] : written(reading, `sentinel ${directive} ${value}`);
  return [
    ...written(reading, `port ${port}`, 'sentinel.containerPorts.sentinel'),
    ...written(
      reading,
      `sentinel monitor ${set} ${master} ${get(chart, 'sentinel.quorum')}`,
      'sentinel.quorum',
    ),
    ...OF_MASTER.flatMap(([directive, name]) =>
      written(reading, `sentinel ${directive} ${set} ${get(chart, name)}`, name),
    ),
    ...ownLines(reading, 'sentinel.configuration'),
    ...(password === null ? [] : unless('auth-pass', `${set} "${password}"`)),
    ...(password !== null && isOn(chart, 'auth.sentinel')
      ? written(reading, `requirepass "${password}"`)
      : []),
    ...unless('announce-hostnames', 'yes'),
    ...unless('resolve-hostnames', 'yes'),
    ...unless('announce-port', port),
    ...unless('announce-ip', hostOf(index)),
  ];
}

function nodesOf(reading: Reading, pod: string, index: number): readonly [RedisDraft, SentinelDraft] {
  const { chart, file, problems } = reading;
  const common = {
    configFile: 'writable',
    stopGraceMs: Number(get(chart, 'sentinel.terminationGracePeriodSeconds')) * 1_000,
    at: startOf(file),
  } as const;
  const config = defaultRedisConfig();
  const places = applyRedisLines(config, serverLines(reading, index), problems);
  const sentinel = readSentinelLines(sentinelLines(reading, index), problems);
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
  return textAt(root, 'global.redis.password') || given.find((text) => text !== '') || DRAWN_PASSWORD;
}

function fullName({ values, name }: Chart): string {
  const own = textAt(values, 'nameOverride') || name;
  return textAt(values, 'fullnameOverride') || (RELEASE.includes(own) ? RELEASE : `${RELEASE}-${own}`);
}

function isSet(value: YamlNode | undefined): boolean {
  if (value?.kind !== 'scalar') return value !== undefined && itemsOf(value).length > 0;
  return value.value !== null && value.value !== false && value.text !== '';
}

function tellDifferences({ chart, file, problems }: Reading): void {
  addNote(problems, startOf(file), `read as ${CHART} installs it; ${DIFFERENCES.join('; ')}`);
  for (const [path, when, text, rule] of NOT_FOLLOWED) {
    const value = valueAt(chart.values, path);
    const isSo = when === 'set' ? isSet(value) : value?.kind === 'scalar' && value.value === false;
    if (isSo) addNote(problems, value!.at, `${path}: ${text}`, rule === undefined ? {} : { rule });
  }
}

/** The number of pods; 0: the chart installs no Sentinel, or none that could be simulated. */
function countPods({ values, ...chart }: Chart, problems: Problems): number {
  const enabled = valueAt(values, 'sentinel.enabled')!;
  const architecture = get({ values, ...chart }, 'architecture');
  if (!isSet(enabled) || architecture !== 'replication') {
    addError(problems, enabled.at, 'the chart installs no Sentinel: nothing would fail over', {
      found: `architecture: ${architecture}, sentinel.enabled: ${textOf(enabled)}`,
      expected: 'architecture: replication, sentinel.enabled: true',
    });
    return 0;
  }
  const name = 'replica.replicaCount';
  const count = Number(get({ values, ...chart }, name));
  if (Number.isInteger(count) && count > 0 && count <= NODES_MAX) return count;
  addError(problems, valueAt(values, name)!.at, `${name} is no number of nodes`, {
    found: get({ values, ...chart }, name),
    expected: `a whole number from 1 to ${NODES_MAX}`,
  });
  return 0;
}

/** The file is that of a chart of somebody else's, which lies beside it. */
function checkChart(file: string, problems: Problems): void {
  const opened = readText(join(dirname(file), 'Chart.yaml'));
  const name = 'text' in opened ? textOf(child(readYaml(opened.text, file, []) ?? undefined, 'name')) : '';
  if (name === '' || OWN_NAMES.includes(name)) return;
  addError(problems, startOf(file), `these are values of the chart ${name}, which is not followed`, {
    found: `name: ${name}`,
    expected: 'values of bitnami/redis',
    hint: 'put the redis.conf and sentinel.conf that the chart makes into a folder, and name that',
    rule: UNKNOWN,
  });
}

export function readHelmValues(root: YamlNode, file: string, problems: Problems): DeploymentDraft {
  const chart = chartIn(root)!;
  if (chart.values === root) checkChart(file, problems);
  const name = fullName(chart);
  const count = countPods(chart, problems);
  throwErrors(problems);
  const pods = Array.from({ length: count }, (_, index) => `${name}-node-${index}`);
  const domain = `${name}-headless.${get(chart, 'namespaceOverride')}.svc.${get(chart, 'clusterDomain')}`;
  const hasNames = isOn(chart, 'useHostnames');
  const hostOf = (index: number) => (hasNames ? `${pods[index]}.${domain}` : `10.244.0.${index + 10}`);
  const reading: Reading = { file, chart, problems, hostOf, password: passwordOf(chart, root) };
  const nodes = pods.map((pod, index) => nodesOf(reading, pod, index));
  tellDifferences(reading);
  const hosts = pods.map((pod, index) => [pod, hostOf(index)] as const);
  return {
    file,
    redis: nodes.map(([server]) => server),
    sentinels: nodes.map(([, sentinel]) => sentinel),
    aliases: new Map(hasNames ? hosts.map(([pod, host]) => [host, pod]) : []),
    addresses: new Map(hasNames ? [] : hosts),
    wiring: { ...FLAT, shared: new Map(pods.map((pod) => [pod, [pod, `${pod}-sentinel`]])) },
    problems,
  };
}
