/**
 * The network of a recording, built from Linux network namespaces: one per machine, joined by a bridge in an
 * extra namespace, so that no interface appears on the host. A partition is a neighbour entry with an unused
 * MAC address, which drops packets silently. Isolating one machine takes its bridge port down, like pulling
 * its cable. Machines isolated together move to a separate bridge, like pulling the cable between two
 * switches.
 */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { IpBatch, runIpCommands } from './ipBatch.ts';
import type { Network, Path } from './network.ts';
import type { PlannedMachine } from './recordingPlan.ts';

const DEAD_LINK_ADDRESS = '02:de:ad:00:00:00';
/** `tc` counts headers, and `bandwidth` does not. */
const FRAME_BYTES_PER_PAYLOAD_BYTE = 1514 / 1448;
const SHARED_SUBNET = '10.77.';

/** True if this process can create network namespaces, bridges and veth pairs. */
export async function canCreateNamespaces(): Promise<boolean> {
  if (process.platform !== 'linux' || process.getuid?.() !== 0) return false;
  const name = `sentinelsim-${process.pid}-try`;
  try {
    await runIpCommands([`netns add ${name}`], null);
  } catch {
    return false;
  }
  try {
    await runIpCommands(['link add e0 type veth peer name p0', 'link add b0 type bridge'], name);
    return true;
  } catch {
    return false;
  } finally {
    await runIpCommands([`netns del ${name}`], null);
  }
}

interface NetworkedMachine extends PlannedMachine {
  readonly namespace: string;
  readonly port: string;
  readonly linkAddress: string;
}

class NamespaceNetwork implements Network {
  readonly hasNamespaces = true;
  readonly #hub: string;
  readonly #machines: ReadonlyMap<string, NetworkedMachine>;
  /** The `ip` process of each namespace. */
  readonly #programs = new Map<string, IpBatch>();
  /** The number of bridges besides the shared one. */
  #bridges = 0;

  constructor(prefix: string, machines: readonly PlannedMachine[]) {
    this.#hub = `${prefix}-hub`;
    this.#machines = new Map(
      machines.map((machine, index) => [machine.name, withNamespace(prefix, machine, index)]),
    );
  }

  async open(): Promise<void> {
    const allMachines = [...this.#machines.values()];
    await runIpCommands(
      [`netns add ${this.#hub}`, ...allMachines.map(({ namespace }) => `netns add ${namespace}`)],
      null,
    );
    await runIpCommands(
      [
        ...bridgeLines('b0'),
        ...allMachines.flatMap(({ namespace, port, linkAddress }) => [
          `link add ${port} type veth peer name e0 address ${linkAddress} netns ${namespace}`,
          `link set ${port} master b0 up`,
        ]),
      ],
      this.#hub,
    );
    for (const entry of allMachines) {
      const program = new IpBatch(entry.namespace);
      this.#programs.set(entry.namespace, program);
      await program.run(interfaceLines(entry, allMachines));
    }
  }

  addressOf(machine: string): string {
    return this.#machine(machine).address;
  }

  command(machine: string, file: string, args: readonly string[]): [string, string[]] {
    return ['ip', ['netns', 'exec', this.#machine(machine).namespace, file, ...args]];
  }

  /** Machines that are isolated together move to their own bridge and keep their links up. */
  async isolate(machines: readonly string[]): Promise<void> {
    const ports = machines.map((machine) => this.#machine(machine).port);
    if (ports.length === 1) {
      await runIpCommands([`link set ${ports[0]!} down`], this.#hub);
      return;
    }
    const bridge = `b${++this.#bridges}`;
    await runIpCommands(
      [...bridgeLines(bridge), ...ports.map((port) => `link set ${port} master ${bridge}`)],
      this.#hub,
    );
  }

  async rejoin(machines: readonly string[]): Promise<void> {
    const ports = machines.map((machine) => this.#machine(machine).port);
    await runIpCommands(
      ports.flatMap((port) => [`link set ${port} master b0`, `link set ${port} up`]),
      this.#hub,
    );
  }

  /**
   * Blocks or unblocks all paths within 2 ms. The machine with the most paths changes last, so that it still
   * answers the requests it has received. Otherwise a write could reach it while the reply is dropped, and
   * the client would wait for one more TCP retransmission.
   */
  async block(paths: readonly Path[], blocked: boolean): Promise<void> {
    const lines = new Map<string, string[]>();
    for (const { from, to } of paths) {
      const { namespace } = this.#machine(from);
      const { address, linkAddress } = this.#machine(to);
      const neighbour = blocked
        ? `${DEAD_LINK_ADDRESS} dev e0 nud permanent`
        : `${linkAddress} dev e0 nud reachable`;
      lines.set(namespace, [...(lines.get(namespace) ?? []), `neigh replace ${address} lladdr ${neighbour}`]);
    }
    const inOrder = [...lines].sort(([, one], [, other]) => one.length - other.length);
    await Promise.all(inOrder.map(([namespace, batch]) => this.#programs.get(namespace)!.run(batch)));
  }

  async limitReplication(ports: ReadonlyMap<string, number>, bytesPerSecond: number): Promise<void> {
    const rate = Math.round(bytesPerSecond * FRAME_BYTES_PER_PAYLOAD_BYTE);
    const lines = [...ports.keys()].flatMap((machine) => {
      const device = `dev ${this.#machine(machine).port}`;
      return [
        `qdisc add ${device} root handle 1: htb`,
        `class add ${device} parent 1: classid 1:1 htb rate ${rate}bps quantum 65536`,
        ...[...new Set(ports.values())].map(
          (port) => `filter add ${device} parent 1: protocol ip u32 match ip sport ${port} 0xffff flowid 1:1`,
        ),
      ];
    });
    for (const line of lines) await promisify(execFile)('tc', ['-n', this.#hub, ...line.split(' ')]);
  }

  /** Deletes the namespaces, which also removes their interfaces. */
  async close(): Promise<void> {
    for (const program of this.#programs.values()) program.end();
    const names = [...[...this.#machines.values()].map(({ namespace }) => namespace), this.#hub];
    await Promise.allSettled(names.map((name) => runIpCommands([`netns del ${name}`], null)));
  }

  #machine(machine: string): NetworkedMachine {
    const entry = this.#machines.get(machine);
    if (entry === undefined) throw new Error(`there is no machine ${machine}`);
    return entry;
  }
}

function bridgeLines(name: string): string[] {
  return [`link add ${name} type bridge stp_state 0 forward_delay 0`, `link set ${name} up`];
}

function withNamespace(prefix: string, machine: PlannedMachine, index: number): NetworkedMachine {
  const linkAddress = `02:00:00:00:${hexByte(index >> 8)}:${hexByte(index & 255)}`;
  return { ...machine, namespace: `${prefix}-${index}`, port: `p${index}`, linkAddress };
}

function hexByte(value: number): string {
  return value.toString(16).padStart(2, '0');
}

/**
 * Returns the `ip` commands that configure a machine's interface. A deployment's fixed addresses can be
 * outside the shared subnet, so each gets its own route.
 */
function interfaceLines(
  { address, name }: NetworkedMachine,
  allMachines: readonly NetworkedMachine[],
): string[] {
  const foreign = allMachines.filter(
    (other) => other.name !== name && !other.address.startsWith(SHARED_SUBNET),
  );
  return [
    'link set lo up',
    `addr add ${address}/${address.startsWith(SHARED_SUBNET) ? 16 : 32} dev e0`,
    'link set e0 up',
    ...(address.startsWith(SHARED_SUBNET) ? [] : [`route add ${SHARED_SUBNET}0.0/16 dev e0`]),
    ...foreign.map((other) => `route add ${other.address}/32 dev e0`),
  ];
}

/** Builds the network. `prefix` starts the namespace names and must not be in use. */
export async function openNamespaces(prefix: string, machines: readonly PlannedMachine[]): Promise<Network> {
  const network = new NamespaceNetwork(prefix, machines);
  try {
    await network.open();
  } catch (error) {
    await network.close();
    throw error;
  }
  return network;
}
