/** An index of master records by address, and the only place where the address of an instance changes. */
import { sameAddress } from './address.ts';
import { type Address, type Instance, markUnsaved, type SentinelState } from './state.ts';

/** Addresses that count as the same have the same port, and share at least one of these keys (S-HOST-4). */
const keysOf = ({ hostname, ip }: Address) => [ip, hostname.toLowerCase()];

export function addToIndex({ masterIdsByAddress }: SentinelState, { id, address }: Instance): void {
  const byHost = masterIdsByAddress.get(address.port) ?? new Map<string, number[]>();
  masterIdsByAddress.set(address.port, byHost);
  for (const key of keysOf(address)) byHost.set(key, [...(byHost.get(key) ?? []), id]);
}

export function removeFromIndex({ masterIdsByAddress }: SentinelState, { id, address }: Instance): void {
  const byHost = masterIdsByAddress.get(address.port)!;
  for (const key of keysOf(address)) {
    const others = byHost.get(key)!.filter((each) => each !== id);
    byHost.set(key, others);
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
  const byHost = state.masterIdsByAddress.get(address.port);
  let first: Instance | null = null;
  for (const key of keysOf(address)) {
    for (const id of byHost?.get(key) ?? []) {
      const master = state.instances[id]!;
      const isEarlier = first === null || master.place < first.place;
      if (isEarlier && sameAddress(master.address, address)) first = master;
    }
  }
  return first;
}
