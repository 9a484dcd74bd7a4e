/** Starts a node with the configuration that its command line and files give now. */

import { posix } from 'node:path';
import type { RedisSpec } from '../../../models/redis/index.ts';
import type { SentinelConfig } from '../../../models/sentinel/config.ts';
import type { SentinelSpec } from '../../../models/sentinel/index.ts';
import { applyConfigChanges, withSettingsOf } from '../../domain/deployment/config/configChanges.ts';
import { resolvesHostnamesOnce } from '../../domain/deployment/versions/versions.ts';
import type { World } from '../../engine/world.ts';
import { specOf } from '../../engine/worldState.ts';
import { scriptAssumption } from '../../simulation/run/scriptAssumptions.ts';
import { type ContainerFiles, entryOf, unlessFileError } from '../containers/containerFiles.ts';
import type { ContainerIndex, PlacedContainer, PlacedNode } from './containerIndex.ts';
import { firstConfigOf, type LiveFiles } from './liveFiles.ts';
import type { ContainerScript } from './runtimeState.ts';
import { runtimeStateOf } from './runtimeState.ts';
import { readStartConfig, type ServerCall, type StartConfig } from './startConfig.ts';

export type ServerStart =
  | { readonly kind: 'started'; readonly node: PlacedNode; readonly isDaemon: boolean }
  /** The process exits with status 1. */
  | { readonly kind: 'refused' }
  | { readonly kind: 'unsimulated'; readonly reason: string };

export interface StartContext {
  readonly world: World;
  readonly index: ContainerIndex;
  readonly files: LiveFiles;
}

const UNRESOLVED = "Can't resolve master instance hostname.";

/** Before 6.2, Sentinel replaces each hostname with its address as it starts. Null if one does not resolve. */
function withAddresses(
  world: World,
  machine: number,
  config: SentinelConfig,
  read: SentinelConfig,
): SentinelConfig | null {
  const masters = config.masters.map((master) => {
    const { host } = read.masters.find(({ name }) => name === master.name) ?? master;
    return { ...master, host: world.lookUp(machine, host).addresses[0] ?? '' };
  });
  return masters.some(({ host }) => host === '') ? null : { ...config, masters };
}

/**
 * The node's planned configuration, changed as its files have changed since the first start. That keeps what
 * `--change` or a fix has set without editing the files.
 */
function configFor(
  world: World,
  node: PlacedNode,
  first: StartConfig,
  now: StartConfig,
): StartConfig['config'] | null {
  const program = world.plan.programs[node.process]!;
  const { config: planned } = specOf(program, world.state.processes[node.process]!) as
    | RedisSpec
    | SentinelSpec;
  // What commands set at the first start lasts only if the file has it, or if they are sent again.
  const { sent = [] } = node.container.firstStart!.calls.find((call) => call.node === node.name)!;
  const lost = 'told' in node.server! ? [...sent, 'replicaof'] : sent;
  const config = withSettingsOf(applyConfigChanges(planned, first.config, now.config), now.config, lost);
  return 'masters' in config && now.kind === 'sentinel' && resolvesHostnamesOnce(node.server!.server)
    ? withAddresses(world, program.machine, config, now.config)
    : config;
}

function refuse(world: World, { process }: PlacedNode, reason: string): ServerStart {
  const wallUs = world.nowUs + world.state.machines[world.plan.programs[process]!.machine]!.clockOffsetUs;
  world.logs?.push({ wallUs, process, line: `*** FATAL CONFIG FILE ERROR ***\n${reason}` });
  world.announce(process, world.nowUs, 'fatal-config', reason);
  world.announce(process, world.nowUs, 'exited', '1');
  return { kind: 'refused' };
}

/** A server exits if its `dir`, or the folder of its `logfile`, is missing. Loading has checked those of the first start. */
function pathRefusalOf(
  files: ContainerFiles,
  { folder }: ServerCall,
  first: StartConfig | null,
  now: StartConfig,
): string | undefined {
  if (first?.kind !== 'redis' || now.kind !== 'redis') return undefined;
  const { dir = '', logfile = '' } = now.config.unmodelled;
  const isMissing = (path: string) =>
    unlessFileError(() => entryOf(files, posix.resolve(folder, dir, path)), null) === null;
  if (dir !== (first.config.unmodelled.dir ?? '') && isMissing('.')) return 'No such file or directory';
  if (logfile !== (first.config.unmodelled.logfile ?? '') && isMissing(posix.dirname(logfile)))
    return "Can't open the log file: No such file or directory";
  return undefined;
}

function startNode(
  { world, index, files }: StartContext,
  { definition, nodes }: PlacedContainer,
  call: ServerCall,
): ServerStart {
  const view = files.viewOf(definition);
  const now = readStartConfig(call, view, nodes[0]!.server?.server);
  const ofKind = nodes.filter(({ server }) => server?.kind === now.kind);
  const onPort = ofKind.find(({ process }) => world.plan.programs[process]!.port === now.config.port);
  const node = onPort ?? (ofKind.length === 1 ? ofKind[0] : undefined);
  const first = node === undefined ? null : firstConfigOf(index.deployment, node);
  // Errors that the first start had too are being simulated as fixed.
  const refusal =
    now.refusals.find((each) => !first?.refusals.includes(each)) ?? pathRefusalOf(view, call, first, now);
  if (node !== undefined && refusal !== undefined) return refuse(world, node, refusal);
  if (node === undefined || first?.config.port !== now.config.port) {
    return {
      kind: 'unsimulated',
      reason: `it starts a server on port ${now.config.port}, unlike the first start`,
    };
  }
  // The port is taken.
  if (world.state.processes[node.process]!.status !== 'down') return { kind: 'refused' };
  const config = configFor(world, node, first, now);
  if (config === null) return refuse(world, node, UNRESOLVED);
  for (const item of now.notChecked.filter((each) => !first.notChecked.includes(each)))
    runtimeStateOf(world).assumptions.add(
      scriptAssumption(
        `the new config of ${node.name}`,
        { reason: `it has ${item}`, subject: item },
        'let it start',
      ),
    );
  files.prepareStart(node, now, config);
  world.start(node.process);
  return { kind: 'started', node, isDaemon: now.isDaemon };
}

export function startServer(
  context: StartContext,
  container: PlacedContainer,
  call: ServerCall,
): ServerStart {
  return container.nodes.length === 0
    ? { kind: 'unsimulated', reason: 'it starts a server, unlike the first start' }
    : startNode(context, container, call);
}

/**
 * Stands in for a start script that cannot be simulated: puts the files of the first start back, and starts the
 * nodes as it did. Returns false if one of them refuses to start.
 */
export function repeatFirstStart(
  context: StartContext,
  container: PlacedContainer,
  { written, address }: ContainerScript,
): boolean {
  const { world, files } = context;
  const { definition, machine, nodes } = container;
  const firstAddress = world.plan.machines[machine]!.address;
  const adapt = (text: string) =>
    text.replace(/\d+(?:\.\d+){3}/g, (each) => (each === firstAddress ? address : each));
  files.restoreFirst(definition, written, adapt);
  return nodes.every(({ name, process }) => {
    const call = definition.firstStart?.calls.find(({ node }) => node === name);
    const start =
      call &&
      startServer(context, container, { ...call, words: call.words.map(adapt), input: adapt(call.input) });
    if (start?.kind === 'refused') return false;
    world.start(process);
    return true;
  });
}
