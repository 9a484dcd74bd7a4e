/** The interface to the network between a recording's machines, and the bookkeeping of partitions. */
export interface Network {
  /** True if each machine has a network namespace, false if each has a loopback address. */
  readonly hasNamespaces: boolean;
  addressOf(machine: string): string;
  /** Wraps a command so that it runs on `machine`. */
  command(machine: string, file: string, args: readonly string[]): [string, string[]];
  /** Silently disconnects the machines from the rest of the network. */
  isolate(machines: readonly string[]): Promise<void>;
  rejoin(machines: readonly string[]): Promise<void>;
  /** Starts or stops dropping the packets on these paths. */
  block(paths: readonly Path[], blocked: boolean): Promise<void>;
  /** Limits what each server receives from the others. `ports` has the port of each server's machine. */
  limitReplication(ports: ReadonlyMap<string, number>, bytesPerSecond: number): Promise<void>;
  close(): Promise<void>;
}

/** One direction between two machines. */
export interface Path {
  readonly from: string;
  readonly to: string;
}

/** The paths that a change has newly blocked and newly opened. */
export interface PathChanges {
  readonly blocked: readonly Path[];
  readonly opened: readonly Path[];
}

/** Counts overlapping partitions per path. A path reopens when all its partitions are healed. */
export class PartitionCounter {
  readonly #counts = new Map<string, { readonly path: Path; readonly count: number }>();

  /** Adds (`by` = 1) or removes (`by` = -1) one partition between two groups. */
  change(from: readonly string[], to: readonly string[], by: 1 | -1, bothWays: boolean): PathChanges {
    return this.#set(pathsOf(from, to, bothWays), (count) => Math.max(0, count + by));
  }

  /** Heals all partitions between two groups. */
  clear(left: readonly string[], right: readonly string[]): PathChanges {
    return this.#set(pathsOf(left, right, true), () => 0);
  }

  clearAll(): PathChanges {
    const paths = [...this.#counts.values()].map(({ path }) => path);
    return this.#set(paths, () => 0);
  }

  #set(paths: readonly Path[], next: (count: number) => number): PathChanges {
    const blocked: Path[] = [];
    const opened: Path[] = [];
    for (const path of paths) {
      const key = `${path.from} ${path.to}`;
      const before = this.#counts.get(key)?.count ?? 0;
      const after = next(before);
      this.#counts.set(key, { path, count: after });
      if (before === 0 && after > 0) blocked.push(path);
      if (before > 0 && after === 0) opened.push(path);
    }
    return { blocked, opened };
  }
}

function pathsOf(from: readonly string[], to: readonly string[], bothWays: boolean): Path[] {
  const paths = from.flatMap((a) => to.flatMap((b) => (a === b ? [] : [{ from: a, to: b }])));
  return bothWays ? [...paths, ...paths.map((path) => ({ from: path.to, to: path.from }))] : paths;
}
