/**
 * The network of a recording without namespaces: each machine is an address in 127.0.0.0/8, all of which are
 * local on Linux. Partitions are not possible.
 */
import { createServer } from 'node:net';
import type { Network } from './network.ts';
import type { PlannedMachine } from './recordingPlan.ts';

const FIRST_SUBNET = 77;

export function openLoopback(slot: number, machines: readonly PlannedMachine[]): Network {
  const addresses = new Map(
    machines.map(({ name }, index) => [
      name,
      `127.${FIRST_SUBNET + slot}.${index >> 7}.${(index & 127) + 1}`,
    ]),
  );
  const unsupported = async () => {
    throw new Error('nothing can be cut or limited without network namespaces');
  };
  return {
    hasNamespaces: false,
    addressOf: (machine) => addresses.get(machine)!,
    command: (_machine, file, args) => [file, [...args]],
    isolate: unsupported,
    rejoin: unsupported,
    block: unsupported,
    limitReplication: unsupported,
    close: async () => {},
  };
}

/** True if a process can listen on any loopback address, as on Linux. Other systems have only 127.0.0.1. */
export function hasLoopbackAddresses(): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer();
    server.on('error', () => resolve(false));
    server.listen(0, `127.${FIRST_SUBNET}.0.1`, () => server.close(() => resolve(true)));
  });
}
