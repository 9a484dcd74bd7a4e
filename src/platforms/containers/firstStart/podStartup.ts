/** What the containers of pods share while they start: volumes, DNS records and cluster IPs. */
import { posix } from 'node:path';
import type { Container, StartResult } from '../container.ts';
import { type FileEntry, type FileLayer, mountOf } from '../containerFiles.ts';
import { endpointsOf, hostsIn, type PodPhase } from '../podNetwork.ts';

/** The startup progress of a container. */
interface ContainerProgress {
  readonly container: Container;
  readonly phase: 'created' | 'running' | 'settled';
  readonly failure: StartResult['failure'];
  readonly servers: readonly unknown[];
}

/** One writable volume as one container sees it. */
interface VolumeView {
  readonly written: FileLayer;
  readonly store: FileLayer;
  /** Converts between paths in the container and in the volume. Null for a path outside the mount. */
  readonly toVolume: (path: string) => string | null;
  readonly toContainer: (path: string) => string | null;
}

function moved(path: string, from: string, to: string): string | null {
  const relative = posix.relative(from, path);
  return relative === '..' || relative.startsWith('../') ? null : posix.join(to, relative);
}

/** An init container that calls a program of an unknown image is assumed to succeed. */
export function hasCompleted({
  container,
  failure,
}: Pick<ContainerProgress, 'container' | 'failure'>): boolean {
  if (failure?.why !== 'ended') return failure?.why === 'other-program';
  const isUnknownImage = container.pod?.isInit === true && container.placement.version === null;
  return failure.status === 0 || (isUnknownImage && failure.unknown !== undefined);
}

export class PodStartup<State extends ContainerProgress> {
  /** The contents of each writable volume, by absolute path within it. */
  readonly volumes = new Map<string, FileLayer>();
  readonly #pods = new Map<string, State[]>();
  readonly #views: readonly VolumeView[];
  #lastPhases = '';

  constructor(states: readonly State[]) {
    const inPods = states.filter(({ container }) => container.pod !== undefined);
    for (const state of inPods) {
      const { machine } = state.container.placement;
      this.#pods.set(machine, [...(this.#pods.get(machine) ?? []), state]);
    }
    this.#views = inPods.flatMap(({ container }) => this.#viewsOf(container));
  }

  #viewsOf({ pod, files }: Container): readonly VolumeView[] {
    return pod!.mounts.map(({ volume, target, subPath }) => {
      if (!this.volumes.has(volume)) this.volumes.set(volume, new Map());
      const root = posix.join('/', subPath);
      const isVisible = (path: string | null) => path !== null && mountOf(files, path)?.target === target;
      return {
        written: files.written,
        store: this.volumes.get(volume)!,
        toVolume: (path) => (isVisible(path) ? moved(path, target, root) : null),
        toContainer: (path) => (isVisible(moved(path, root, target)) ? moved(path, root, target) : null),
      };
    });
  }

  /** Shows every container what the last script has written, and which pods have become ready. */
  update(): void {
    this.#shareFiles();
    const phases = [...this.#pods.keys()].map(this.#phaseOf).join();
    if (phases === this.#lastPhases) return;
    this.#lastPhases = phases;
    for (const { container } of [...this.#pods.values()].flat()) {
      const { namespace, network, ownHosts, hosts } = container.pod!;
      hosts.clear();
      for (const [name, addresses] of [...hostsIn(namespace, network, this.#phaseOf), ...ownHosts])
        hosts.set(name, addresses);
    }
  }

  #shareFiles(): void {
    const changes: [store: FileLayer, path: string, entry: FileEntry | undefined][] = [];
    for (const { written, store, toVolume, toContainer } of this.#views) {
      for (const [path, entry] of written) {
        const stored = toVolume(path);
        if (stored !== null && store.get(stored) !== entry) changes.push([store, stored, entry]);
      }
      for (const stored of store.keys()) {
        const path = toContainer(stored);
        if (path !== null && !written.has(path)) changes.push([store, stored, undefined]);
      }
    }
    const apply = (layer: FileLayer, path: string, entry: FileEntry | undefined) =>
      entry === undefined ? layer.delete(path) : layer.set(path, entry);
    for (const [store, stored, entry] of changes) {
      apply(store, stored, entry);
      for (const view of this.#views) {
        const path = view.store === store ? view.toContainer(stored) : null;
        if (path !== null) apply(view.written, path, entry);
      }
    }
  }

  /** A restarted container keeps only its volumes. */
  discardLayer({ files }: Container): void {
    const views = this.#views.filter(({ written }) => written === files.written);
    for (const path of files.written.keys())
      if (views.every(({ toVolume }) => toVolume(path) === null)) files.written.delete(path);
  }

  /** A readiness probe is assumed to pass once the container's server runs. */
  readonly #phaseOf = (pod: string): PodPhase => {
    const states = this.#pods.get(pod) ?? [];
    if (states.length > 0 && states.every(({ phase }) => phase === 'created')) return 'absent';
    const isReady = (state: State) =>
      state.container.pod!.isInit
        ? hasCompleted(state)
        : state.servers.length > 0 || !state.container.pod!.hasReadinessProbe;
    return states.every(isReady) ? 'ready' : 'starting';
  };

  /** The containers behind an address and port, and the port inside them. Null if nothing has that address. */
  targetOf(from: Container, address: string, port: number): [readonly State[], number] | null {
    const { services, pods } = from.pod!.network;
    const containersOf = (names: readonly string[]) =>
      names.flatMap((pod) => this.#pods.get(pod) ?? []).filter(({ container }) => !container.pod!.isInit);
    const service = services.find(({ clusterIp }) => clusterIp === address);
    if (service !== undefined) {
      const target = service.ports.find((each) => each.port === port)?.targetPort;
      return [target === undefined ? [] : containersOf(endpointsOf(service, this.#phaseOf)), target ?? port];
    }
    const [pod] = [...pods].find(([, each]) => each.address === address) ?? [];
    return pod === undefined ? null : [containersOf([pod]), port];
  }
}
