/** The network between machines: latency, jitter and loss per direction, cuts and isolations. */

import { below, bitsAt, bitsOf } from '../random.ts';
import { smallInteger } from '../smallInteger.ts';
import { createNeighbour, cycleEndUs, isCycling, type Neighbour, nextProbeUs } from './neighbour.ts';
import { bandwidthOf, type Conditions } from './throughput.ts';

/** Conditions of one direction between two machines. */
export interface Path {
  latencyUs: number;
  jitterUs: number;
  lossPerMillion: number;
  bandwidthBytesPerSecond?: number;
  /** The number of partitions that block this path. */
  cuts: number;
  /** Set from the isolation of one machine until its address is resolved again. */
  neighbour: Neighbour | null;
  /** The two machines have exchanged packets. */
  hasMet: boolean;
  /** After a rejoin: until then packets wait for address resolution. */
  resolvedAtUs: number;
  /** Address resolution fails once more before `resolvedAtUs`, and drops the waiting packets. */
  failsFirst: boolean;
  /** Open and without loss: the fast path. */
  clear: boolean;
  /** The random seed of the path, from the names of its machines. With the send time, it decides jitter and loss. */
  readonly luck: number;
  /** The last send time and the number of packets sent in it, so that each gets its own draw for loss. */
  leftAtUs: number;
  left: number;
}

export interface Network {
  readonly machines: number;
  /** Row-major: `from * machines + to`. */
  readonly paths: Path[];
  /** 0: on the network; otherwise machines reach each other only within the same number. */
  readonly isolation: number[];
  /** Powered off: nothing answers. */
  readonly off: boolean[];
  nextIsolation: number;
}

export type { Conditions };

/** A machine talks to itself over the loopback device. */
const LOOPBACK_LATENCY_US = 15;

export function createNetwork(names: readonly string[], conditions: Conditions, seed: number): Network {
  const machines = names.length;
  const luck = names.map((name) => bitsOf(seed, `network/${name}`));
  const paths: Path[] = [];
  for (let from = 0; from < machines; from++) {
    for (let to = 0; to < machines; to++) {
      const local = from === to;
      paths.push({
        latencyUs: local ? LOOPBACK_LATENCY_US : smallInteger(conditions.latencyUs),
        jitterUs: local ? 0 : smallInteger(conditions.jitterUs),
        lossPerMillion: local ? 0 : smallInteger(conditions.lossPerMillion),
        bandwidthBytesPerSecond: Math.max(bandwidthOf(conditions), local ? bandwidthOf({}) : 0),
        cuts: 0,
        neighbour: null,
        hasMet: local,
        resolvedAtUs: 0,
        failsFirst: false,
        clear: local || conditions.lossPerMillion === 0,
        luck: bitsAt(luck[from]!, luck[to]!),
        leftAtUs: -1,
        left: 0,
      });
    }
  }
  return {
    machines,
    paths,
    isolation: new Array<number>(machines).fill(0),
    off: new Array<boolean>(machines).fill(false),
    nextIsolation: 1,
  };
}

export function pathOf(network: Network, from: number, to: number): Path {
  return network.paths[from * network.machines + to]!;
}

/** True when a packet can pass. */
export function isOpen(network: Network, from: number, to: number): boolean {
  if (network.off[to] === true || network.off[from] === true) return false;
  return pathOf(network, from, to).cuts === 0 && network.isolation[from] === network.isolation[to];
}

/** The arrival time of a packet. */
export function arrivalUs(path: Path, leavesAtUs: number): number {
  const { latencyUs, jitterUs } = path;
  const sentUs = leavesAtUs + latencyUs;
  return jitterUs === 0 ? sentUs : sentUs + below(bitsAt(path.luck, leavesAtUs), jitterUs + 1);
}

/** Draws whether a packet is lost. */
export function isLost(path: Path, leavesAtUs: number): boolean {
  if (path.lossPerMillion === 0) return false;
  if (path.leftAtUs !== leavesAtUs) path.left = 0;
  path.leftAtUs = leavesAtUs;
  path.left++;
  return below(bitsAt(path.luck + path.left, leavesAtUs), 1_000_000) < path.lossPerMillion;
}

/** True if a packet is dropped because address resolution fails. */
export function failsAddressResolution({ failsFirst, resolvedAtUs }: Path, leavesAtUs: number): boolean {
  return failsFirst && leavesAtUs < resolvedAtUs;
}

/** Changes the conditions from one machine to another; fields left out stay. */
export function setConditions(network: Network, from: number, to: number, change: Partial<Conditions>): void {
  if (from === to) return;
  const path = pathOf(network, from, to);
  path.latencyUs = smallInteger(change.latencyUs ?? path.latencyUs);
  path.jitterUs = smallInteger(change.jitterUs ?? path.jitterUs);
  path.lossPerMillion = smallInteger(change.lossPerMillion ?? path.lossPerMillion);
  path.bandwidthBytesPerSecond = change.bandwidthBytesPerSecond ?? bandwidthOf(path);
  updateClear(network, from, to);
}

/** Adds (`+1`) or removes (`-1`) a silent cut of one direction. */
export function changeCut(network: Network, from: number, to: number, by: 1 | -1): void {
  if (from === to) return;
  const path = pathOf(network, from, to);
  path.cuts = Math.max(0, path.cuts + by);
  updateClear(network, from, to);
}

/** Takes machines off the network together: they still reach each other. */
export function isolate(network: Network, group: readonly number[], nowUs: number): void {
  const isolation = network.nextIsolation++;
  for (const machine of group) network.isolation[machine] = isolation;
  for (const machine of group) {
    for (let other = 0; other < network.machines; other++) {
      if (network.isolation[other] === isolation) continue;
      const there = pathOf(network, machine, other);
      const back = pathOf(network, other, machine);
      there.neighbour = createNeighbour(nowUs, group.length === 1, bitsAt(there.luck, nowUs));
      back.neighbour = createNeighbour(nowUs, false, bitsAt(back.luck, nowUs));
    }
  }
  updateClearAround(network, group);
}

/** Ends an isolation. Addresses resolve again at the next ARP probe of either side. */
export function rejoin(network: Network, group: readonly number[], nowUs: number): void {
  for (const machine of group) network.isolation[machine] = 0;
  for (const machine of group) {
    for (let other = 0; other < network.machines; other++) {
      if (network.isolation[other] !== 0) continue;
      resolvePair(pathOf(network, machine, other), pathOf(network, other, machine), nowUs);
    }
  }
  updateClearAround(network, group);
}

function resolvePair(there: Path, back: Path, nowUs: number): void {
  const probes: number[] = [];
  for (const path of [there, back]) {
    if (path.neighbour !== null && isCycling(path.neighbour, nowUs))
      probes.push(nextProbeUs(path.neighbour, nowUs));
  }
  const resolvedAtUs = probes.length === 0 ? nowUs : Math.min(...probes);
  for (const path of [there, back]) {
    const isWaiting = path.neighbour !== null && isCycling(path.neighbour, nowUs);
    path.resolvedAtUs = isWaiting ? resolvedAtUs : 0;
    path.failsFirst = isWaiting && resolvedAtUs === cycleEndUs(path.neighbour!, nowUs);
    path.neighbour = null;
  }
}

/**
 * The first packet to a machine broadcasts an ARP request. Machines that have rejoined learn the address of the
 * sender from it, before their own next probe.
 */
export function meet(network: Network, from: number, to: number, nowUs: number): void {
  pathOf(network, from, to).hasMet = true;
  pathOf(network, to, from).hasMet = true;
  for (let other = 0; other < network.machines; other++) {
    const back = pathOf(network, other, from);
    if (back.resolvedAtUs > nowUs && isOpen(network, from, other)) back.resolvedAtUs = 0;
  }
}

export function setPower(network: Network, machine: number, on: boolean): void {
  network.off[machine] = !on;
  updateClearAround(network, [machine]);
}

function updateClear(network: Network, from: number, to: number): void {
  const path = pathOf(network, from, to);
  path.clear = path.lossPerMillion === 0 && isOpen(network, from, to);
}

/** Updates all paths from and to these machines. */
function updateClearAround(network: Network, group: readonly number[]): void {
  for (const machine of group) {
    for (let other = 0; other < network.machines; other++) {
      updateClear(network, machine, other);
      updateClear(network, other, machine);
    }
  }
}
