/** Writes a counterexample as a scenario file that `run` reproduces exactly. */

import { dirname, relative, resolve, sep } from 'node:path';
import { type Document, type Node, parseDocument, visit, YAMLSeq } from 'yaml';
import { isChangeableIn } from '../../domain/deployment/changes/changes.ts';
import { timingSectionOf } from '../../domain/deployment/changes/kubernetesTiming.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import {
  type LoadOptions,
  loadOptionsToArgs,
  loadOptionsToScenarioKeys,
} from '../../domain/deployment/loadOptions.ts';
import { givenSentinelCredentials, sentinelsOf } from '../../domain/scenario/clientCredentials.ts';
import { busyValue } from '../../domain/scenario/clientLibrary.ts';
import { taskValue } from '../../domain/scenario/clientTasks.ts';
import { DEFAULT_CLIENT, DEFAULT_SETTLE_US } from '../../domain/scenario/defaults.ts';
import { conditionsValue } from '../../domain/scenario/networkConditions.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { ClientPlan, NetworkPlan, PerSentinel, Scenario } from '../../domain/scenario/scenario.ts';
import { targetValue } from '../../domain/scenario/targets.ts';
import { timelineValue } from '../../domain/scenario/timelineSyntax.ts';
import { workloadEntries } from '../../domain/scenario/workloadSettings.ts';
import { secretsOf, withoutSecrets, withSecretsOf } from '../../domain/secrets/withoutSecrets.ts';
import { targetFrom } from '../../util/parsing/examples.ts';
import { requireText } from '../../util/parsing/readFiles.ts';
import { isStream } from '../../util/parsing/streamPaths.ts';
import { durationText } from '../../util/text/durations.ts';
import { escapeLine } from '../../util/text/escapes.ts';
import { exampleNameOf } from '../../util/text/exampleNames.ts';
import { maskKnownPasswords, rememberPasswordsInYaml } from '../../util/text/knownPasswords.ts';
import { withPasswordReferences } from './savedPasswords.ts';
import { topologyValue, withoutUnusedAliases } from './writeTopology.ts';

/**
 * Where a counterexample's cluster came from. The generated file refers to a deployment by its path; if the
 * origin is a scenario, the file starts as a copy of it.
 */
export type CounterexampleOrigin =
  | { readonly kind: 'deployment'; readonly path: string; readonly reading?: LoadOptions }
  | {
      readonly kind: 'scenario';
      readonly path: string;
      readonly source: string;
      /** Set if the run's clients differ from those in the file. */
      readonly hasOtherClients?: boolean;
    }
  /** A randomly generated cluster, whose whole topology is written to the file. */
  | { readonly kind: 'arbitrary' };

/** A scenario's file no longer describes a deployment that options have changed, so its nodes are written out. */
export function originOfRun({
  path,
  reading = {},
  isDeployment,
  omitsFailedNodes,
}: PreparedRun): CounterexampleOrigin {
  if (omitsFailedNodes) return { kind: 'arbitrary' };
  if (isDeployment) return { kind: 'deployment', path, reading };
  return loadOptionsToArgs(reading).length > 0
    ? { kind: 'arbitrary' }
    : { kind: 'scenario', path, source: requireText(path) };
}

export interface CounterexampleMetadata {
  readonly name: string;
  readonly about: string;
  /** Entries of `expect`, in YAML. */
  readonly expect: readonly string[];
  /** Comment lines for the top of the file, such as the command that replays it. */
  readonly head: readonly string[];
  readonly seed?: number;
  /** The property that the run violates, and when. */
  readonly property?: string;
  readonly violatedAtMs?: number | undefined;
}

/** Converts text to a form usable in file names, such as `no-lost-write` or `failover-within-10s`. */
export function slug(text: string): string {
  const word = maskKnownPasswords(text)
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-');
  return word.replace(/^-|-$/g, '').slice(0, 60);
}

/** Formats a path for `deployment:`: the name of a built-in example, or else relative to the scenario's folder. */
function targetText(folder: string, path: string): string {
  return exampleNameOf(path) ?? relativePath(folder, path);
}

function relativePath(folder: string, path: string): string {
  const posixPath = relative(resolve(folder), resolve(path)).split(sep).join('/');
  if (posixPath === '') return '.';
  return posixPath.startsWith('.') ? posixPath : `./${posixPath}`;
}

/** Spells out the Sentinel credentials of a client, because it gets none from an inline topology. */
function withSentinelLogin(client: ClientPlan, deployment: Deployment): ClientPlan {
  const logins = sentinelsOf(client, deployment).map((node) => ({
    name: node.name,
    ...givenSentinelCredentials(client, node),
  }));
  const valueOfKey = (key: 'user' | 'password'): PerSentinel =>
    new Set(logins.map((login) => login[key])).size > 1
      ? Object.fromEntries(logins.flatMap((login) => (login[key] === null ? [] : [[login.name, login[key]]])))
      : (logins[0]?.[key] ?? null);
  return { ...client, sentinelLogin: { user: valueOfKey('user'), password: valueOfKey('password') } };
}

/** A client as plain data, omitting keys that have their default value. */
function clientValue(client: ClientPlan): Record<string, unknown> {
  const unlessDefault = <T>(defaultValue: T, value: T) => (value === defaultValue ? undefined : value);
  const duration = (us: number | null | undefined) =>
    us === null || us === undefined ? undefined : durationText(us);
  const timeout =
    client.timeoutUs === null ? 'none' : duration(unlessDefault(DEFAULT_CLIENT.timeoutUs, client.timeoutUs));
  const fields = {
    name: client.name,
    like: client.library?.like,
    framework: client.library?.framework,
    options: client.library?.options,
    busy: busyValue(client),
    at: client.at,
    followsMaster: client.followsMaster,
    discover: client.discover,
    master: client.master,
    connect: client.connect,
    rediscover: unlessDefault(DEFAULT_CLIENT.rediscover, client.rediscover),
    write: duration(client.writeUs),
    ...taskValue(client),
    connections: client.connections,
    reads: duration(client.readsUs),
    timeout,
    subscribe: unlessDefault(DEFAULT_CLIENT.subscribe, client.subscribe),
    user: client.user,
    password: client.password,
    sentinelUser: client.sentinelLogin?.user,
    sentinelPassword: client.sentinelLogin?.password,
    from: duration(unlessDefault(DEFAULT_CLIENT.fromUs, client.fromUs)),
    measuresLossOnly: client.measuresLossOnly,
  };
  const given = Object.entries(fields).filter(([, value]) => value !== null && value !== undefined);
  return Object.fromEntries(given);
}

function networkValue({ overrides, ...everywhere }: NetworkPlan): Record<string, unknown> {
  const pairs = overrides.map(({ between, ...conditions }) => ({
    between: between.map(targetValue),
    ...conditionsValue(conditions),
  }));
  return { ...conditionsValue(everywhere), ...(pairs.length === 0 ? {} : { overrides: pairs }) };
}

/** Builds a YAML list with one flow-style item per line. */
function flowItemList(document: Document, items: readonly unknown[]): YAMLSeq {
  const list = new YAMLSeq();
  list.flow = items.length === 0;
  list.items = items.map((item) => document.createNode(item, { flow: true }));
  return list;
}

/**
 * The scenario's source, with the relative schema path in its `yaml-language-server` comment rebased to
 * `folder`.
 */
function rebaseSchemaPath(
  folder: string,
  { path, source }: CounterexampleOrigin & { kind: 'scenario' },
): string {
  return source.replace(
    /^(# yaml-language-server: \$schema=)(\.\S+)$/m,
    (_line, head: string, schema: string) => head + relativePath(folder, resolve(dirname(path), schema)),
  );
}

/** The value of `deployment:`: the path alone, or a mapping with the path and the load options. */
function deploymentValue(
  deployment: Deployment,
  folder: string,
  path: string,
  options: LoadOptions = {},
): unknown {
  // The file has its own keys for the network, the data and the clients.
  const change = (options.change ?? []).filter(({ name }) => isChangeableIn(deployment, name));
  const optionFields = loadOptionsToScenarioKeys({ ...options, change }, (file) => targetText(folder, file));
  const deploymentPath = targetText(folder, path);
  return Object.keys(optionFields).length === 0 ? deploymentPath : { path: deploymentPath, ...optionFields };
}

/** Rebases the paths under `deployment:` from the folder `from` to `folder`. */
function rebaseDeployment(document: Document, from: string, folder: string): void {
  const rebase = (path: unknown) => targetText(folder, targetFrom(from, String(path)));
  const isPath = typeof document.get('deployment') === 'string';
  const keyPath = isPath ? ['deployment'] : ['deployment', 'path'];
  if (document.hasIn(keyPath)) document.setIn(keyPath, rebase(document.getIn(keyPath)));
  const files = document.getIn(['deployment', 'file']);
  if (files instanceof YAMLSeq) document.setIn(['deployment', 'file'], files.toJSON().map(rebase));
}

function setTopology(document: Document, key: 'topology' | 'nextTopology', deployment: Deployment): void {
  const { containers, ...topology } = topologyValue(deployment);
  document.set(key, document.createNode(topology, { anchorPrefix: key === 'topology' ? 'lines' : 'next' }));
  if (containers === undefined) return;
  // A lifecycle is too long for one line.
  const items = containers.map((each) => document.createNode(each, { flow: !('lifecycle' in Object(each)) }));
  document.setIn([key, 'containers'], document.createNode(items));
}

function maskComments(document: Document): void {
  const mask = (node: Pick<Node, 'comment' | 'commentBefore'>) => {
    if (node.comment) node.comment = maskKnownPasswords(node.comment);
    if (node.commentBefore) node.commentBefore = maskKnownPasswords(node.commentBefore);
  };
  mask(document);
  visit(document, { Node: (_key, node) => mask(node) });
}

/** Whether the file can start from its origin, which must be on disk, without copying a secret. */
function isReferable(scenario: Scenario, origin: CounterexampleOrigin): boolean {
  if (origin.kind === 'arbitrary' || scenario.next !== undefined) return false;
  if (origin.kind === 'deployment')
    return (
      secretsOf(origin.reading).length === 0 && ![origin.path, ...(origin.reading?.file ?? [])].some(isStream)
    );
  const { deployment } = parseDocument(origin.source).toJS();
  if (deployment === undefined && scenario.deployment.containerSetup !== undefined) return false;
  if (deployment === undefined) return secretsOf(scenario.deployment).length === 0;
  const set = Object.entries(deployment.set ?? {}).map(([key, value]) => ({ key, value: String(value) }));
  return secretsOf([deployment.change, { set }]).length === 0;
}

/**
 * The scenario without passwords, and the origin to write it from. If it cannot refer to a deployment for them,
 * the file lists the nodes itself, with placeholders.
 */
function withoutPasswords(
  scenario: Scenario,
  origin: CounterexampleOrigin,
): [Scenario, CounterexampleOrigin] {
  const referring = isReferable(scenario, origin) ? withPasswordReferences(scenario) : null;
  return referring === null ? [withoutSecrets(scenario), { kind: 'arbitrary' }] : [referring, origin];
}

/** The document to start from: the original scenario file, or a new document. */
function baseDocument(scenario: Scenario, origin: CounterexampleOrigin, folder: string): Document {
  const source = origin.kind === 'scenario' ? rebaseSchemaPath(folder, origin) : '{}';
  const document: Document = parseDocument(source);
  if (origin.kind === 'scenario') {
    rebaseDeployment(document, dirname(origin.path), folder);
    if (origin.hasOtherClients || secretsOf(document.toJS().clients).length > 0)
      document.set('clients', flowItemList(document, scenario.clients.map(clientValue)));
    if (!scenario.failoverTest) document.delete('failoverTest');
    maskComments(document);
    return document;
  }
  document.contents = document.createNode({}) as Document['contents'];
  document.set('name', '');
  document.set('about', '');
  if (origin.kind === 'deployment')
    document.set(
      'deployment',
      document.createNode(deploymentValue(scenario.deployment, folder, origin.path, origin.reading)),
    );
  else setTopology(document, 'topology', withoutUnusedAliases(scenario));
  if (scenario.next !== undefined) {
    setTopology(document, 'nextTopology', withoutUnusedAliases(scenario, scenario.next.deployment));
    document.set('replacements', document.createNode(scenario.next.replacements));
  }
  const network = networkValue(scenario.network);
  if (Object.keys(network).length > 0) document.set('network', document.createNode(network, { flow: true }));
  if (scenario.dataset.keys > 0)
    document.set('dataset', document.createNode(scenario.dataset, { flow: true }));
  for (const [key, text] of workloadEntries(scenario.workload)) document.set(key, text);
  if (scenario.failoverTest) document.set('failoverTest', true);
  const clients = scenario.clients.map((client) =>
    origin.kind === 'arbitrary' ? withSentinelLogin(client, scenario.deployment) : client,
  );
  document.set('clients', flowItemList(document, clients.map(clientValue)));
  return document;
}

/**
 * Formats the counterexample as a scenario file to be saved in `folder`.
 * It has no passwords.
 * @param original the scenario that violated the property.
 */
export function counterexampleText(
  original: Scenario,
  source: CounterexampleOrigin,
  folder: string,
  metadata: CounterexampleMetadata,
  commentsOn: (stored: Scenario) => string[] = () => [],
): string {
  return withSecretsOf(original, () => {
    if (source.kind === 'scenario') rememberPasswordsInYaml(source.source);
    const [scenario, origin] = withoutPasswords(original, source);
    const head = [...metadata.head, ...commentsOn(scenario)];
    return fileText(scenario, origin, folder, { ...metadata, head });
  });
}

function fileText(
  scenario: Scenario,
  origin: CounterexampleOrigin,
  folder: string,
  { name, about, expect, head, seed, property, violatedAtMs }: CounterexampleMetadata,
): string {
  const document = baseDocument(scenario, origin, folder);
  const { min, max } = scenario.settleUs;
  document.set('name', maskKnownPasswords(name));
  if (about === '') document.delete('about');
  else document.set('about', maskKnownPasswords(about));
  const timing = timingSectionOf(scenario.deployment);
  if (Object.keys(timing).length > 0) document.set('kubernetes', document.createNode(timing, { flow: true }));
  if (min === DEFAULT_SETTLE_US.min && max === DEFAULT_SETTLE_US.max) document.delete('settle');
  else document.set('settle', `${durationText(min)}..${durationText(max)}`);
  const violationAt =
    violatedAtMs === undefined ? undefined : durationText(1000 * Math.max(0, Math.ceil(violatedAtMs)));
  for (const [key, value] of Object.entries({
    seed,
    property: property && maskKnownPasswords(property),
    violationAt,
  })) {
    if (value === undefined) document.delete(key);
    else document.set(key, value);
  }
  document.set('duration', durationText(scenario.durationUs));
  document.set('timeline', flowItemList(document, timelineValue(scenario)));
  document.delete('expect');
  if (expect.length > 0) {
    document.set(
      'expect',
      flowItemList(
        document,
        expect.map((yaml) => parseDocument(yaml).toJS()),
      ),
    );
  }
  return `${head.map((line) => `# ${escapeLine(line)}\n`).join('')}${document.toString({ lineWidth: 0, doubleQuotedAsJSON: true })}`;
}
