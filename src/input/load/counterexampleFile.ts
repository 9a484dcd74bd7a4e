/** A counterexample as a scenario file that `run` plays as it was found. */

import { dirname, relative, resolve, sep } from 'node:path';
import { type Document, parseDocument, YAMLSeq } from 'yaml';
import { type LoadOptions, readingValue } from '../../domain/deployment/loadOptions.ts';
import { conditionsValue } from '../../domain/scenario/conditions.ts';
import { DEFAULT_CLIENT, DEFAULT_SETTLE_US } from '../../domain/scenario/defaults.ts';
import { busyValue } from '../../domain/scenario/libraries.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { ClientPlan, NetworkPlan } from '../../domain/scenario/scenario.ts';
import { targetValue } from '../../domain/scenario/targets.ts';
import { taskValue } from '../../domain/scenario/tasks.ts';
import { entryValue } from '../../domain/scenario/timeline.ts';
import { durationText } from '../../util/text/durations.ts';
import { plainlyNamed, topologyValue } from './topologyText.ts';

/** Where the cluster of a counterexample comes from: its file refers to a deployment, and copies a scenario. */
export type Origin =
  | { readonly kind: 'deployment'; readonly path: string; readonly reading?: LoadOptions }
  | { readonly kind: 'scenario'; readonly path: string; readonly source: string }
  /** From nowhere: the file holds all of it. */
  | { readonly kind: 'arbitrary' };

export interface CounterexampleText {
  readonly name: string;
  readonly about: string;
  /** Entries of `expect`, in YAML. */
  readonly expect: readonly string[];
  /** Lines above the scenario, such as the command that replays it. */
  readonly head: readonly string[];
}

/** `no-lost-write`, `failover-within-10s`: fit for a file's name. */
export function slug(text: string): string {
  const word = text.toLowerCase().replace(/[^a-z0-9]+/g, '-');
  return word.replace(/^-|-$/g, '').slice(0, 60);
}

/** A path as `deployment:` wants it, relative to the folder of the scenario. */
function pathFrom(folder: string, path: string): string {
  const way = relative(resolve(folder), resolve(path)).split(sep).join('/');
  if (way === '') return '.';
  return way.startsWith('.') ? way : `./${way}`;
}

/** The keys that differ from what a client does when they are left out. */
function clientValue(client: ClientPlan): Record<string, unknown> {
  const unless = <T>(usual: T, value: T) => (value === usual ? undefined : value);
  const duration = (us: number | null | undefined) =>
    us === null || us === undefined ? undefined : durationText(us);
  const timeout =
    client.timeoutUs === null ? 'none' : duration(unless(DEFAULT_CLIENT.timeoutUs, client.timeoutUs));
  const fields = {
    name: client.name,
    like: client.library?.like,
    options: client.library?.options,
    busy: busyValue(client),
    at: client.at,
    discover: client.discover,
    master: client.master,
    connect: client.connect,
    rediscover: unless(DEFAULT_CLIENT.rediscover, client.rediscover),
    write: duration(client.writeUs),
    ...taskValue(client),
    connections: client.connections,
    reads: duration(client.readsUs),
    timeout,
    subscribe: unless(DEFAULT_CLIENT.subscribe, client.subscribe),
    user: client.user,
    password: client.password,
    from: duration(unless(DEFAULT_CLIENT.fromUs, client.fromUs)),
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

/** A list with each item in braces on a line of its own. */
function lines(document: Document, items: readonly unknown[]): YAMLSeq {
  const list = new YAMLSeq();
  list.flow = items.length === 0;
  list.items = items.map((item) => document.createNode(item, { flow: true }));
  return list;
}

/** The text of a scenario whose line for editors leads to the schema from another folder too. */
function withSchemaFrom(folder: string, { path, source }: Origin & { kind: 'scenario' }): string {
  return source.replace(
    /^(# yaml-language-server: \$schema=)(\.\S+)$/m,
    (_line, head: string, schema: string) => head + pathFrom(folder, resolve(dirname(path), schema)),
  );
}

/** `deployment:` with what was said beside the path. */
function deploymentValue(folder: string, path: string, reading: LoadOptions = {}): unknown {
  const said = readingValue(reading, (file) => pathFrom(folder, file));
  const own = pathFrom(folder, path);
  return Object.keys(said).length === 0 ? own : { path: own, ...said };
}

/** The scenario's own `deployment:`, seen from another folder. */
function moveDeployment(document: Document, from: string, folder: string): void {
  const move = (path: unknown) => pathFrom(folder, resolve(from, String(path)));
  const isPath = typeof document.get('deployment') === 'string';
  const place = isPath ? ['deployment'] : ['deployment', 'path'];
  if (document.hasIn(place)) document.setIn(place, move(document.getIn(place)));
  const files = document.getIn(['deployment', 'file']);
  if (files instanceof YAMLSeq) document.setIn(['deployment', 'file'], files.toJSON().map(move));
}

function setTopology(document: Document, found: PreparedRun['scenario']): void {
  const { containers, ...topology } = topologyValue(plainlyNamed(found));
  document.set('topology', document.createNode(topology, { anchorPrefix: 'lines' }));
  if (containers !== undefined) document.setIn(['topology', 'containers'], lines(document, containers));
}

/** The file that the target was read from, or a new one. */
function startingPoint(found: PreparedRun['scenario'], origin: Origin, folder: string): Document {
  const source = origin.kind === 'scenario' ? withSchemaFrom(folder, origin) : '{}';
  const document: Document = parseDocument(source);
  if (origin.kind === 'scenario') {
    moveDeployment(document, dirname(origin.path), folder);
    return document;
  }
  document.contents = document.createNode({}) as Document['contents'];
  document.set('name', '');
  document.set('about', '');
  if (origin.kind === 'deployment')
    document.set('deployment', document.createNode(deploymentValue(folder, origin.path, origin.reading)));
  else setTopology(document, found);
  const network = networkValue(found.network);
  if (Object.keys(network).length > 0) document.set('network', document.createNode(network, { flow: true }));
  if (found.dataset.keys > 0) document.set('dataset', document.createNode(found.dataset, { flow: true }));
  if (found.failoverTest) document.set('failoverTest', true);
  document.set('clients', lines(document, found.clients.map(clientValue)));
  return document;
}

/**
 * The text of a scenario file in `folder`.
 * @param found the scenario that broke the law
 */
export function counterexampleText(
  found: PreparedRun['scenario'],
  origin: Origin,
  folder: string,
  { name, about, expect, head }: CounterexampleText,
): string {
  const document = startingPoint(found, origin, folder);
  const { min, max } = found.settleUs;
  document.set('name', name);
  if (about === '') document.delete('about');
  else document.set('about', about);
  if (min === DEFAULT_SETTLE_US.min && max === DEFAULT_SETTLE_US.max) document.delete('settle');
  else document.set('settle', `${durationText(min)}..${durationText(max)}`);
  document.set('duration', durationText(found.durationUs));
  document.set('timeline', lines(document, found.timeline.map(entryValue)));
  document.delete('expect');
  if (expect.length > 0) {
    document.set(
      'expect',
      lines(
        document,
        expect.map((yaml) => parseDocument(yaml).toJS()),
      ),
    );
  }
  return `${head.map((line) => `# ${line}\n`).join('')}${document.toString({ lineWidth: 0 })}`;
}
