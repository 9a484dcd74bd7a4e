/** Which machine has which address, for pods and containers. They differ only in how a new address is chosen. */
import { listensOn } from '../../models/tls.ts';
import { silenceConnections } from './transport/networkChanges.ts';
import type { WorldState } from './worldState.ts';

function addressTableOf(state: WorldState) {
  return state.podNetwork ?? state.containerNetwork;
}

/** Releases a machine's address. Nothing answers there any more, not even with a reset. */
export function releaseAddress(state: WorldState, machine: number): void {
  addressTableOf(state)!.released.add(state.machines[machine]!.address);
  silenceConnections(state, machine);
}

export function setAddress(state: WorldState, machine: number, address: string): void {
  const { owners, released } = addressTableOf(state)!;
  owners.set(address, machine);
  released.delete(address);
  state.machines[machine]!.address = address;
}

/**
 * The container that had this address at `atUs`, or else the last one before, if it listens on the port.
 * Undefined if there is none, or if no address has changed.
 */
export function containerAt(
  { containerNetwork, processes }: WorldState,
  { host, port }: { readonly host: string; readonly port: number },
  atUs: number,
): { readonly machine: number; readonly isFormer: boolean } | undefined {
  if (!containerNetwork?.leases.length) return undefined;
  const leases = containerNetwork.leases.filter(({ fromUs }) => fromUs <= atUs);
  const lease = leases.findLast(
    ({ address, machine }) =>
      address === host && processes.some((each) => each.machine === machine && listensOn(each, port)),
  );
  if (lease === undefined) return undefined;
  const latest = leases.findLast(({ address, machine }) => address === host || machine === lease.machine);
  return { machine: lease.machine, isFormer: latest !== lease };
}
