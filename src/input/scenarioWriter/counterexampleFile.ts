/** Writes a counterexample as a scenario file that `run` reproduces exactly. */

import { relative, resolve, sep } from 'node:path';
import { Document, parseDocument, YAMLSeq } from 'yaml';
import { timingSectionOf } from '../../domain/deployment/changes/kubernetesTiming.ts';
import type { Deployment, DeploymentReference } from '../../domain/deployment/deployment.ts';
import { loadOptionsToScenarioKeys } from '../../domain/deployment/loadOptions.ts';
import { givenSentinelCredentials, sentinelsOf } from '../../domain/scenario/clientCredentials.ts';
import { busyValue } from '../../domain/scenario/clientLibrary.ts';
import { taskValue } from '../../domain/scenario/clientTasks.ts';
import { DEFAULT_CLIENT, DEFAULT_SETTLE_US } from '../../domain/scenario/defaults.ts';
import { conditionsValue } from '../../domain/scenario/networkConditions.ts';
import type { ClientPlan, NetworkPlan, PerSentinel, Scenario } from '../../domain/scenario/scenario.ts';
import { targetValue } from '../../domain/scenario/targets.ts';
import { timelineValue } from '../../domain/scenario/timelineSyntax.ts';
import { workloadEntries } from '../../domain/scenario/workloadSettings.ts';
import { SECRETS_NOTICE } from '../../domain/secrets/secretsNotice.ts';
import { scriptsText } from '../../domain/secrets/userScripts.ts';
import { withoutSecrets } from '../../domain/secrets/withoutSecrets.ts';
import { isStream } from '../../util/parsing/streamPaths.ts';
import { durationText } from '../../util/text/durations.ts';
import { escapeLine } from '../../util/text/escapes.ts';
import { exampleNameOf } from '../../util/text/exampleNames.ts';
import { withPasswordReferences } from './savedPasswords.ts';
import { type CounterexampleOrigin, savedSourcesOf } from './savedSource.ts';
import { topologyValue, withoutUnusedAliases } from './writeTopology.ts';

type Sources = readonly DeploymentReference[];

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
  const word = text.toLowerCase().replace(/[^a-z0-9]+/g, '-');
  return word.replace(/^-|-$/g, '').slice(0, 60);
}

/** Formats a path for `deployment:`: the name of a built-in example, or else relative to the scenario's folder. */
function targetText(folder: string, path: string): string {
  if (isStream(path)) return '-';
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

/** The value of `deployment:`: the path alone, or a mapping with the path and the load options. */
function deploymentValue({ path, reading, commit }: DeploymentReference, folder: string): unknown {
  const fields = {
    ...(commit && { commit }),
    ...loadOptionsToScenarioKeys(reading, (file) => targetText(folder, file)),
  };
  const deploymentPath = targetText(folder, path);
  return Object.keys(fields).length === 0 ? deploymentPath : { path: deploymentPath, ...fields };
}

function setTopology(document: Document, key: 'topology' | 'nextTopology', deployment: Deployment): void {
  const { containers, ...topology } = topologyValue(deployment);
  document.set(key, document.createNode(topology, { anchorPrefix: key === 'topology' ? 'lines' : 'next' }));
  if (containers === undefined) return;
  // A lifecycle is too long for one line.
  const items = containers.map((each) => document.createNode(each, { flow: !('lifecycle' in Object(each)) }));
  document.setIn([key, 'containers'], document.createNode(items));
}

function setDeployments(document: Document, scenario: Scenario, sources: Sources, folder: string): void {
  const { next } = scenario;
  const [source, nextSource] = sources;
  if (source === undefined) setTopology(document, 'topology', withoutUnusedAliases(scenario));
  else document.set('deployment', document.createNode(deploymentValue(source, folder)));
  if (next === undefined) return;
  if (nextSource === undefined)
    setTopology(document, 'nextTopology', withoutUnusedAliases(scenario, next.deployment));
  else document.set('nextDeployment', document.createNode(deploymentValue(nextSource, folder)));
  document.set('replacements', document.createNode(next.replacements));
}

/** The sections that describe the cluster and its clients. */
function baseDocument(scenario: Scenario, sources: Sources, folder: string): Document {
  const document: Document = new Document({ name: '', about: '' });
  setDeployments(document, scenario, sources, folder);
  const network = networkValue(scenario.network);
  if (Object.keys(network).length > 0) document.set('network', document.createNode(network, { flow: true }));
  if (scenario.dataset.keys > 0)
    document.set('dataset', document.createNode(scenario.dataset, { flow: true }));
  for (const [key, text] of workloadEntries(scenario.workload)) document.set(key, text);
  if (scenario.failoverTest) document.set('failoverTest', true);
  const clients = scenario.clients.map((client) =>
    sources.length === 0 ? withSentinelLogin(client, scenario.deployment) : client,
  );
  document.set('clients', flowItemList(document, clients.map(clientValue)));
  return document;
}

const LACKS_PASSWORD =
  'Put back the passwords that stand-ins such as secret-1 replace: the deployment has them.';

/**
 * Formats the counterexample as a scenario file to be saved in `folder`. It has no secret, script or comment of the user.
 * @param scenario the scenario that violated the property.
 */
export function counterexampleText(
  scenario: Scenario,
  origin: CounterexampleOrigin,
  folder: string,
  metadata: CounterexampleMetadata,
): string {
  const withComments = (comments: readonly string[]) => ({
    ...metadata,
    head: [...metadata.head, ...comments],
  });
  const sources = savedSourcesOf(scenario, origin);
  if (sources.length > 0) {
    const { scenario: referring, isExact } = withPasswordReferences(scenario);
    return fileText(referring, sources, folder, withComments(isExact ? [] : [LACKS_PASSWORD]));
  }
  const stored = withoutSecrets({ scenario }).scenario;
  const { omittedScripts } = stored.deployment;
  const comments = omittedScripts && [
    `The nodes run without ${scriptsText(omittedScripts)}, so the run can differ.`,
  ];
  return fileText(stored, [], folder, withComments(comments ?? []));
}

/** A scenario file that needs no other file, because it has the scripts and passwords as they are. */
export function scenarioTextWithSecrets(scenario: Scenario, metadata: CounterexampleMetadata): string {
  return fileText(scenario, [], '.', { ...metadata, head: [SECRETS_NOTICE, ...metadata.head] });
}

function fileText(
  scenario: Scenario,
  sources: Sources,
  folder: string,
  { name, about, expect, head, seed, property, violatedAtMs }: CounterexampleMetadata,
): string {
  const document = baseDocument(scenario, sources, folder);
  const { min, max } = scenario.settleUs;
  document.set('name', name);
  if (about === '') document.delete('about');
  else document.set('about', about);
  const timing = timingSectionOf(scenario.deployment);
  if (Object.keys(timing).length > 0) document.set('kubernetes', document.createNode(timing, { flow: true }));
  if (min !== DEFAULT_SETTLE_US.min || max !== DEFAULT_SETTLE_US.max)
    document.set('settle', `${durationText(min)}..${durationText(max)}`);
  const violationAt =
    violatedAtMs === undefined ? undefined : durationText(1000 * Math.max(0, Math.ceil(violatedAtMs)));
  for (const [key, value] of Object.entries({
    seed,
    property,
    violationAt,
  })) {
    if (value !== undefined) document.set(key, value);
  }
  document.set('duration', durationText(scenario.durationUs));
  document.set('timeline', flowItemList(document, timelineValue(scenario)));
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
