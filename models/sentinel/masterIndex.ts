/** An index of master records by address, and the only place where the address of an instance changes. */
import { type Address, type Instance, markUnsaved, type SentinelState } from './state.ts';

/** Two addresses count as the same if they share one of these keys (S-HOST-4). */
function keysOf({ hostname, ip, port }: Address): readonly string[] {
  return [`ip ${ip} ${port}`, `name ${hostname.toLowerCase()} ${port}`];
}

export function addToIndex({ masterIdsByAddress: index }: SentinelState, { id, address }: Instance): void {
  for (const key of keysOf(address)) index.set(key, [...(index.get(key) ?? []), id]);
}

export function removeFromIndex(
  { masterIdsByAddress: index }: SentinelState,
  { id, address }: Instance,
): void {
  for (const key of keysOf(address)) {
    const others = index.get(key)!.filter((each) => each !== id);
    if (others.length === 0) index.delete(key);
    else index.set(key, others);
  }
}

export function setAddress(state: SentinelState, instance: Instance, address: Address): void {
  const { hostname, ip, port } = instance.address;
  if (address.hostname === hostname && address.ip === ip && address.port === port) return;
  const isMaster = instance.masterId === instance.id;
  if (isMaster) removeFromIndex(state, instance);
  instance.address = address;
  if (isMaster) addToIndex(state, instance);
  markUnsaved(state, instance);
}

/** The first master in table order with this address (S-HOST-5). */
export function masterAt(state: SentinelState, address: Address): Instance | null {
  let first: Instance | null = null;
  for (const key of keysOf(address)) {
    for (const id of state.masterIdsByAddress.get(key) ?? []) {
      const master = state.instances[id]!;
      if (first === null || master.place < first.place) first = master;
    }
  }
  return first;
}
