/** A Docker network. A container's address and names belong to its attachment, which each start creates anew. */
import { isNumeric } from '../../models/network/address.ts';
import { releaseAddress, setAddress } from './addressTable.ts';
import { silenceConnections } from './transport/networkChanges.ts';
import { NO_PORT, type Program, type WorldPlan } from './worldPlan.ts';
import type { Attachment, WorldState } from './worldState.ts';

interface NetworkAccess {
  readonly plan: WorldPlan;
  readonly state: WorldState;
}

const keepsContainerUp = ({ port, isContainer }: Program) => port !== NO_PORT || isContainer === true;

/** True if the machine has servers or containers, and all of them are down. */
export function areAllServersDown({ plan, state }: NetworkAccess, machine: number): boolean {
  let hasServer = false;
  for (let process = 0; process < plan.programs.length; process++) {
    const program = plan.programs[process]!;
    if (program.machine !== machine || !keepsContainerUp(program)) continue;
    if (state.processes[process]!.status !== 'down') return false;
    hasServer = true;
  }
  return hasServer;
}

/** True if the container has started and is now down. Until its first start, its address stays reserved. */
function hasExited(world: NetworkAccess, machine: number): boolean {
  return (
    areAllServersDown(world, machine) &&
    world.state.processes.some(
      (each) => each.machine === machine && each.port !== NO_PORT && each.incarnation > 0,
    )
  );
}

const poolOf = ({ addressPools }: WorldPlan, machine: number) =>
  addressPools?.find((pool) => pool.includes(machine));

/**
 * True if a starting container may take the address. A host without power cannot release those of its
 * containers.
 */
function isFree(world: NetworkAccess, address: string): boolean {
  const { owners, released, attachments } = world.state.containerNetwork!;
  const owner = owners.get(address);
  if (owner === undefined || released.has(address) || attachments.get(owner) === null) return true;
  return hasExited(world, owner) && !world.state.network.off[owner];
}

/** An address that no node has had. */
function unusedAddress({ containerNetwork }: WorldState): string {
  const slot = containerNetwork!.owners.size;
  return `10.78.${slot >> 7}.${(slot % 128) + 2}`;
}

function poolAddressOf({ plan, state }: NetworkAccess, member: number): string {
  return state.containerNetwork!.substitutes.get(member) ?? plan.machines[member]!.address;
}

function nextAddressOf(world: NetworkAccess, machine: number): string {
  const { plan, state } = world;
  const own = state.machines[machine]!.address;
  const attachment = state.containerNetwork!.attachments.get(machine);
  const pool = poolOf(plan, machine);
  const wanted = attachment?.address
    ? [attachment.address]
    : (pool ?? [machine]).map((each) => poolAddressOf(world, each));
  const hasLostFixedAddress = attachment && !attachment.address && plan.fixedAddresses?.includes(machine);
  if (hasLostFixedAddress) return own === wanted[0] ? unusedAddress(state) : own;
  return wanted.find((address) => address === own || isFree(world, address)) ?? unusedAddress(state);
}

/**
 * Lets a container that is not simulated take the address that this stopped one would get. A new address
 * replaces it in the pool.
 */
export function loseNextAddress(world: NetworkAccess, machine: number): void {
  const member = poolOf(world.plan, machine)?.find((each) => isFree(world, poolAddressOf(world, each)));
  if (member !== undefined && hasExited(world, machine))
    world.state.containerNetwork!.substitutes.set(member, unusedAddress(world.state));
}

/** Gives a starting container the lowest free address, unless it has a fixed one. */
function attach(world: NetworkAccess, machine: number): void {
  const { plan, state } = world;
  const { owners, released, leases, attachments } = state.containerNetwork!;
  if (attachments.get(machine) === null) return;
  const [former, address] = [state.machines[machine]!.address, nextAddressOf(world, machine)];
  if (address !== former) {
    if (leases.length === 0)
      leases.push(
        ...plan.machines.map((each, index) => ({ address: each.address, machine: index, fromUs: 0 })),
      );
    // Names and routes need an address for every machine, so the absent owner of `address` gets `former` in
    // exchange.
    const absent = owners.get(address)!;
    const wasReleased = released.has(address);
    releaseAddress(state, machine);
    if (state.machines[absent]?.address === address) setAddress(state, absent, former);
    if (wasReleased) released.add(former);
    for (const [name, target] of state.names) {
      if (!isNumeric(name) && (target === former || target === address))
        state.names.set(name, target === former ? address : former);
    }
  }
  setAddress(state, machine, address);
  if (leases.length > 0) leases.push({ address, machine, fromUs: state.nowUs });
}

/** Attaches the process's container again if it has exited. Called before the process starts. */
export function attachAtStart(world: NetworkAccess, process: number): void {
  const program = world.plan.programs[process]!;
  if (keepsContainerUp(program) && hasExited(world, program.machine)) attach(world, program.machine);
}

/** Attaches a detached container. Without `attachment`, it gets the names and address of its deployment. */
export function reconnect(world: NetworkAccess, machine: number, attachment?: Attachment): void {
  const { state } = world;
  const { attachments, leases } = state.containerNetwork!;
  const before = (leases.findLast((each) => each.machine === machine) ?? state.machines[machine]!).address;
  if (attachment === undefined) attachments.delete(machine);
  else attachments.set(machine, attachment);
  if (!hasExited(world, machine)) attach(world, machine);
  const { address } = state.machines[machine]!;
  if (address !== before) silenceConnections(state, machine, true);
  for (const name of attachment?.names ?? []) if (!state.names.has(name)) state.names.set(name, address);
}

/**
 * Releases all addresses of a network once all its containers have lost power: so has Docker, which forgets
 * them.
 */
export function releaseAfterPowerLoss({ plan, state }: NetworkAccess, machine: number): void {
  const pool = poolOf(plan, machine) ?? [];
  if (pool.every((each) => state.network.off[each]))
    for (const each of pool) state.containerNetwork!.released.add(state.machines[each]!.address);
}

/**
 * False if `docker network disconnect` has detached either machine, or `to` was reconnected without this
 * name.
 */
export function isNameAttached(
  { containerNetwork }: WorldState,
  from: number,
  to: number,
  name: string,
): boolean {
  if (!containerNetwork?.attachments.size) return true;
  const [own, other] = [from, to].map((machine) => containerNetwork.attachments.get(machine));
  return to < 0 || (own !== null && other !== null && (other?.names.includes(name) ?? true));
}
