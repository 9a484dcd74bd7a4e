/**
 * Implements the timeline actions that need more than one call on the world. Targets are node names, with
 * roles and host groups already resolved.
 */

import type { Credentials } from '../../../models/client/libraries/credentials.ts';
import {
  type OperatorJobLog,
  type OperatorState,
  runCli,
  sendOperatorCommands,
} from '../../../models/client/operator.ts';
import { type CliCall, type CliRequest, failedCall } from '../../../models/client/redisCli.ts';
import type { Reply, Request } from '../../../models/commands.ts';
import { isLoopback, isNumeric } from '../../../models/network/address.ts';
import { type Conditions, pathOf, setConditions } from '../../../models/network/conditions.ts';
import { bandwidthOf } from '../../../models/network/throughput.ts';
import { parseRequest } from '../../../models/parseRequest.ts';
import { below, bitsOf } from '../../../models/random.ts';
import { type RedisDisk, type RedisState, restoreBackup } from '../../../models/redis/index.ts';
import { type CommandNames, commandNames } from '../../../models/renaming.ts';
import type { SentinelState } from '../../../models/sentinel/state.ts';
import { servicePortOf } from '../../../models/tls.ts';
import { operatorCredentials } from '../../domain/deployment/credentials.ts';
import type { CliInvocation } from '../../domain/redis-cli/cliInvocation.ts';
import { cliOrderOf } from '../../domain/redis-cli/cliInvocation.ts';
import { commandAsBytes, commandAsText, replyAsText } from '../../domain/resp/byteStrings.ts';
import { toResp2 } from '../../domain/resp/respValue.ts';
import type { TargetGroups } from '../../domain/runResult/actions/actionDescriptions.ts';
import { valueJson } from '../../domain/runResult/replyJson.ts';
import type { RespJson } from '../../domain/runResult/runDocument.ts';
import { shownCommand } from '../../domain/shown/shownCommand.ts';
import { shownReply } from '../../domain/shown/shownReply.ts';
import { loseNextAddress, reconnect } from '../../engine/containerNetwork.ts';
import type { World } from '../../engine/world.ts';
import type { Attachment } from '../../engine/worldState.ts';
import { addressFor, nodeAt } from './addressResolution.ts';
import type { Cluster } from './cluster.ts';
import { cancelDeferredStart, deferStart } from './deferredStarts.ts';
import { inStartOrder, repeatLookups } from './dynamicAddresses.ts';
import { masterGroupsOf } from './masterGroups.ts';
import { currentMaster, processOf } from './nodeRoles.ts';
import { assertHasScripts } from './omittedScripts.ts';
import { supervisorOf } from './platform.ts';
import { isScriptedNode } from './scriptedNodes.ts';

export type NodeNames = readonly string[];
/** A command that was sent to a node and its reply, as an output may show them. */
export interface SentCommand {
  readonly atUs: number;
  readonly node: string;
  readonly words: readonly string[];
  readonly reply: RespJson;
}

function processesOf({ processByName }: Cluster, names: NodeNames): number[] {
  return names.flatMap((name) => processByName.get(name) ?? []);
}

function machinesOf(cluster: Cluster, names: NodeNames): number[] {
  const { programs } = cluster.world.plan;
  return [...new Set(processesOf(cluster, names).map((process) => programs[process]!.machine))];
}

export function eachProcess(cluster: Cluster, names: NodeNames, act: (process: number) => void): void {
  for (const process of processesOf(cluster, names)) act(process);
}

export function eachMachine(cluster: Cluster, names: NodeNames, act: (machine: number) => void): void {
  for (const machine of machinesOf(cluster, names)) act(machine);
}

/**
 * Cuts a machine's power. A client that is there only because the Sentinels report 127.0.0.1 keeps running,
 * since its record is what measures the outage. It loses its connections, as a restarted application would.
 */
export function powerOff(cluster: Cluster, machine: number): void {
  const { world, scenario } = cluster;
  const isHere = (process: number) => world.plan.programs[process]!.machine === machine;
  const unplaced = processesOf(
    cluster,
    scenario.clients.flatMap(({ name, at }) => (at === null ? name : [])),
  );
  const { redis, sentinels } = scenario.deployment;
  const nodes = processesOf(
    cluster,
    [...redis, ...sentinels].map(({ name }) => name),
  ).filter(isHere);
  if (nodes.length > 0 && unplaced.some(isHere)) for (const node of nodes) world.killWithPowerLoss(node);
  else world.powerOff(machine);
}

/**
 * For a node without a stored container, emulates a start script that asks the Sentinels for the current master and configures the server to
 * replicate from it.
 */
function replicateFromCurrentMaster(cluster: Cluster, name: string): void {
  const { deployment } = cluster.scenario;
  const node = deployment.redis.find((each) => each.name === name);
  if (node?.told !== 'by-sentinels') return;
  const group = masterGroupsOf(deployment).find(({ servers }) => servers.includes(name));
  const master = currentMaster(cluster, group?.name);
  const disk = processOf(cluster, name).disk as RedisDisk;
  const port = servicePortOf(deployment.redis.find((each) => each.name === master)?.config ?? node.config);
  const replicaof =
    master === null || master === name ? null : { host: addressFor(name, master, cluster), port };
  disk.config = { ...(disk.config ?? node.config), replicaof };
}

/**
 * Starts the nodes, and also their operators (the helper processes that send timeline commands from each
 * node's machine), which a power loss ends too.
 */
export function start(cluster: Cluster, wanted: NodeNames, others = 0): void {
  const names = wanted.filter((name) => !deferStart(cluster, name, start));
  const { world, operators } = cluster;
  assertHasScripts(cluster.scenario.deployment, names);
  const isScripted = (name: string) => isScriptedNode(cluster.scenario.deployment, name);
  const plain = names.filter((name) => !isScripted(name));
  for (const name of plain) replicateFromCurrentMaster(cluster, name);
  let rivals = others;
  for (const [index, name] of inStartOrder(cluster, [...plain, ...names.filter(isScripted)]).entries()) {
    if (
      below(bitsOf(world.plan.seed, `${name}/rivals/${world.nowUs}`), names.length + others - index) < rivals
    ) {
      rivals--;
      eachMachine(cluster, [name], (machine) => loseNextAddress(world, machine));
    }
    if (!supervisorOf(world)?.control(name, 'start'))
      eachProcess(cluster, [name], (process) => world.start(process, names.length));
  }
  for (const name of plain) repeatLookups(cluster, name);
  for (const operator of names.flatMap((name) => operators.get(name) ?? [])) world.start(operator);
}

export function kill({ world, processByName }: Cluster, names: NodeNames): void {
  for (const name of names) {
    const process = processByName.get(name);
    if (process === undefined) continue;
    cancelDeferredStart(world, name);
    if (!supervisorOf(world)?.control(name, 'kill')) world.kill(process);
  }
}

/** Sends SIGTERM, and SIGKILL when the grace period is over (R-SHUT-5). */
export function stop(cluster: Cluster, names: NodeNames): void {
  const { world, scenario, processByName } = cluster;
  const { redis, sentinels } = scenario.deployment;
  for (const name of names) {
    const process = processByName.get(name);
    if (process === undefined) continue;
    cancelDeferredStart(world, name);
    if (supervisorOf(world)?.control(name, 'stop')) continue;
    const node = [...redis, ...sentinels].find((candidate) => candidate.name === name);
    world.signal(process, 'TERM');
    const { incarnation } = processOf(cluster, name);
    if (node !== undefined) world.killLater(process, incarnation, world.nowUs + node.stopGraceMs * 1000);
  }
}

export function isolate(cluster: Cluster, names: NodeNames, detaches = false): void {
  const { world } = cluster;
  world.isolate(machinesOf(cluster, names));
  if (detaches)
    eachMachine(cluster, names, (machine) => world.state.containerNetwork?.attachments.set(machine, null));
}

export function rejoin(cluster: Cluster, names: NodeNames, attachment?: Attachment): void {
  const { world } = cluster;
  eachMachine(cluster, names, (machine) => {
    if (world.state.containerNetwork?.attachments.get(machine) === null)
      reconnect(world, machine, attachment);
  });
  world.rejoin(machinesOf(cluster, names));
}

/** Returns every machine pair from the first group to the second, or all pairs if there are no groups. */
function pathsBetween(cluster: Cluster, groups: TargetGroups): [from: number, to: number][] {
  const all = cluster.world.plan.machines.map((_, index) => index);
  const [left, right] = groups.length === 0 ? [all, all] : groups.map((names) => machinesOf(cluster, names));
  return left!.flatMap((from) => right!.map((to): [number, number] => [from, to]));
}

export function changeCuts(cluster: Cluster, groups: TargetGroups, by: 1 | -1, bothWays: boolean): void {
  const { world } = cluster;
  for (const [from, to] of pathsBetween(cluster, groups)) {
    world.changeCut(from, to, by);
    if (bothWays) world.changeCut(to, from, by);
  }
}

export function heal(cluster: Cluster, groups: TargetGroups): void {
  for (const [from, to] of pathsBetween(cluster, groups)) {
    cluster.world.clearCuts(from, to);
    cluster.world.clearCuts(to, from);
  }
}

/** Changes the network conditions in both directions. Returns a function that restores the previous ones. */
export function changeConditions(
  cluster: Cluster,
  groups: TargetGroups,
  conditions: Partial<Conditions>,
): () => void {
  const { network } = cluster.world;
  const both = pathsBetween(cluster, groups).flatMap(([from, to]) =>
    from === to ? [] : [[from, to] as const, [to, from] as const],
  );
  const unique = new Map(both.map((path) => [path.join(), path]));
  const before = [...unique.values()].map(([from, to]) => {
    const path = pathOf(network, from, to);
    const { latencyUs, jitterUs, lossPerMillion } = path;
    return {
      from,
      to,
      conditions: { latencyUs, jitterUs, lossPerMillion, bandwidthBytesPerSecond: bandwidthOf(path) },
    };
  });
  for (const { from, to } of before) setConditions(network, from, to, conditions);
  return () => {
    for (const path of before) setConditions(network, path.from, path.to, path.conditions);
  };
}

/** By server. Null if it has no such backup. */
export type RestoredFiles = ReadonlyMap<string, RedisDisk['rdb']>;

/** Restores each node from one of its RDB files. `backup` counts back from the newest. */
export function restore(cluster: Cluster, names: NodeNames, backup: number): RestoredFiles {
  // A Sentinel has no data to restore.
  const servers = names.filter((name) =>
    cluster.scenario.deployment.redis.some((node) => node.name === name),
  );
  const files = new Map<string, RedisDisk['rdb']>();
  for (const name of servers) {
    const disk = processOf(cluster, name).disk as RedisDisk;
    const isRestored = restoreBackup(disk, backup);
    files.set(name, isRestored ? disk.rdb : null);
  }
  return files;
}

export function setDisk(cluster: Cluster, names: NodeNames, writable: boolean): void {
  eachMachine(cluster, names, (machine) => {
    cluster.world.state.machines[machine]!.diskWritable = writable;
  });
}

/**
 * Makes lookups of the machines' hostnames and aliases fail from now on. Each lookup takes `failsAfterUs` to
 * fail. Null makes the names resolve again.
 */
export function setDnsFailure(cluster: Cluster, names: NodeNames, failsAfterUs: number | null): void {
  const { plan, state } = cluster.world;
  for (const { name, address } of machinesOf(cluster, names).map((machine) => plan.machines[machine]!)) {
    const aliases = [...plan.aliases].filter(
      ([alias, aliasAddress]) => aliasAddress === address && !isNumeric(alias),
    );
    for (const alias of [name, ...aliases.map(([text]) => text)]) {
      if (failsAfterUs === null) state.lostNames.delete(alias);
      else state.lostNames.set(alias, failsAfterUs);
    }
  }
}

/** The operator knows the passwords that commands have set. Undefined while the node has no process. */
function currentOperatorLogin(cluster: Cluster, name: string): Credentials | undefined {
  const state = processOf(cluster, name).state as RedisState | SentinelState | null;
  if (state === null) return undefined;
  if ('config' in state) return operatorCredentials({ kind: 'redis', config: state.config });
  return operatorCredentials({ kind: 'sentinel', config: state });
}

/** What `rename-command` has made of the commands of a node. */
export function commandNamesOf({ scenario }: Cluster, name: string): CommandNames {
  return commandNames(
    scenario.deployment.redis.find((node) => node.name === name)?.config.renamedCommands ?? [],
  );
}

function shownReplyJson(reply: Reply, words: readonly string[], names: CommandNames): RespJson {
  return valueJson(shownReply(toResp2(replyAsText(reply, words)), words, names));
}

/**
 * Sends a command to each node from that node's own machine. Returns a function that looks up a node's reply,
 * as an output may show it.
 */
export function command(cluster: Cluster, names: NodeNames, args: NodeNames): (name: string) => RespJson {
  const { world, operators } = cluster;
  const request = withAddress(parseRequest(commandAsBytes(args)), world);
  const jobs = new Map<string, number>();
  for (const name of names) {
    const sendRequest = (state: OperatorState, host: Parameters<typeof sendOperatorCommands>[1]) => {
      Object.assign(state, currentOperatorLogin(cluster, name));
      jobs.set(name, sendOperatorCommands(state, host, [request]));
    };
    const operator = operators.get(name);
    if (operator !== undefined) world.interact(operator, sendRequest);
  }
  return (name) => {
    const operator = operators.get(name);
    const job = jobs.get(name);
    if (operator === undefined || job === undefined) return null;
    const notes = world.state.processes[operator]!.disk as OperatorJobLog;
    const reply = notes[job]?.replies[0];
    return reply === undefined ? null : shownReplyJson(reply, args, commandNamesOf(cluster, name));
  };
}

/** Runs redis-cli on the machine of a node, or on the host. */
export function redisCli(
  cluster: Cluster,
  at: string,
  invocation: CliInvocation,
): { call: CliCall; sent(): SentCommand[] } {
  const cliRequest = cliOrderOf(invocation);
  const call = callFrom(cluster, at, cliRequest);
  const { host, port } = cliRequest;
  const node = nodeAt(cluster, { host, port }, at) ?? (isLoopback(host) ? at : host);
  const names: CommandNames = commandNamesOf(cluster, node);
  return {
    call,
    sent: () =>
      call.exchanges.map(({ sentUs, words, answers: [answer] }) => ({
        atUs: sentUs,
        node,
        words: shownCommand(commandAsText(words), names),
        reply: answer === undefined ? null : shownReplyJson(answer as Reply, commandAsText(words), names),
      })),
  };
}

function callFrom(cluster: Cluster, at: string, cliRequest: CliRequest): CliCall {
  const { world, operators } = cluster;
  const operator = operators.get(at) ?? operators.get(nodeForHostCall(cluster, cliRequest) ?? '');
  if (operator === undefined)
    return failedCall(cliRequest, isLoopback(cliRequest.host) ? 'refused' : 'unresolvable');
  let call: CliCall | null = null;
  world.interact<OperatorState>(operator, (state, host) => {
    call = runCli(state, host, cliRequest);
  });
  return call ?? failedCall(cliRequest, 'unreachable');
}

/**
 * For a redis-cli call made on the Docker host, returns the node on whose machine to run it instead. Without
 * published ports the host has no simulated machine; it can then reach a container only by IP address, which
 * is equivalent to calling from that container's machine.
 */
function nodeForHostCall({ world, scenario }: Cluster, { host }: CliRequest): string | undefined {
  if (isLoopback(host) || (scenario.deployment.containers && !isNumeric(host))) return undefined;
  return world.state.machines.find(({ address }) => address === (world.state.names.get(host) ?? host))?.name;
}

/**
 * Replaces the hostname in `FAILOVER TO` with its address, because Redis compares it with its replicas'
 * addresses without resolving it (R-FO-1).
 */
function withAddress(request: Request, { plan, state }: World): Request {
  if (request.kind !== 'FAILOVER' || request.to === null) return request;
  const { host, port } = request.to;
  const address =
    state.machines.find(({ name }) => name === host)?.address ??
    (plan.aliases.has(host) ? state.names.get(host) : undefined) ??
    plan.aliases.get(host);
  return address === undefined ? request : { ...request, to: { host: address, port } };
}
