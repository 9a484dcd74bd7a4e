/** Follows the pods of one namespace: their status, containers, logs and names, and who accepts writes. */
import { Resolver } from 'node:dns/promises';
import { openSync, readdirSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { Connection, errorOf, textsOf } from '../sandbox/connection.ts';
import { pathOf, watch } from './api.ts';
import { dnsServerOf } from './install.ts';
import type { Observation, RunPlan } from './plan.ts';

interface ContainerStatus {
  readonly name: string;
  readonly containerID?: string;
}

interface Pod {
  readonly metadata: { name: string; deletionTimestamp?: string; labels: Record<string, string> };
  readonly spec: { readonly containers: readonly { readonly name: string }[] };
  readonly status: {
    readonly podIP?: string;
    readonly conditions?: readonly { readonly type: string; readonly status: string }[];
    readonly initContainerStatuses?: readonly ContainerStatus[];
    readonly containerStatuses?: readonly ContainerStatus[];
  };
}

interface ApiEvent {
  readonly type: string;
  readonly involvedObject: { readonly name: string };
  readonly reason: string;
  readonly message: string;
}

const POLL_MS = 200;
const idOf = ({ containerID }: ContainerStatus) => containerID?.split('//')[1] ?? '';

export class Observer {
  readonly #plan: RunPlan;
  readonly #pods = new Map<string, Pod>();
  readonly #containerNames = new Map<string, string>();
  readonly #logs = new Map<string, readonly [subject: string, descriptor: number]>();
  readonly #states = new Map<string, string>();
  readonly #observations: Observation[] = [];

  constructor(plan: RunPlan) {
    this.#plan = plan;
  }

  async start(): Promise<void> {
    const { namespace, servers } = this.#plan;
    await watch<Pod>(pathOf('Pod', namespace), (type, pod) => this.#onPod(type, pod));
    await watch<ApiEvent>(pathOf('Event', namespace), (_, { type, involvedObject, reason, message }) => {
      if (type === 'Warning' || reason === 'Killing')
        this.#observations.push([Date.now(), involvedObject.name, reason, message]);
    });
    setInterval(() => this.#openLogs(), 1000);
    for (const pod of servers) void this.#followWrites(pod);
  }

  #note(subject: string, aspect: string, state: string): void {
    const key = `${subject} ${aspect}`;
    if (this.#states.get(key) !== state) this.#observations.push([Date.now(), subject, aspect, state]);
    this.#states.set(key, state);
  }

  #onPod(type: string, pod: Pod): void {
    const { name, deletionTimestamp } = pod.metadata;
    if (name === 'writer') return;
    const { conditions = [], initContainerStatuses = [], containerStatuses = [] } = pod.status;
    const isReady = conditions.some((each) => each.type === 'Ready' && each.status === 'True');
    const phase = deletionTimestamp ? 'terminating' : isReady ? 'ready' : 'unready';
    if (type === 'ADDED') this.#note(name, 'pod', 'created');
    this.#note(name, 'pod', type === 'DELETED' ? 'removed' : phase);
    if (type === 'DELETED') this.#pods.delete(name);
    else this.#pods.set(name, pod);
    for (const each of [...initContainerStatuses, ...containerStatuses])
      this.#containerNames.set(idOf(each), `${name}/${each.name}`);
  }

  /** An open log outlives its pod. */
  #openLogs(): void {
    const pattern = new RegExp(`^(.*)_${this.#plan.namespace}_(.*)-\\w+\\.log$`);
    for (const file of readdirSync('/var/log/containers')) {
      const [, pod, container] = pattern.exec(file) ?? [];
      if (pod === undefined || this.#logs.has(file)) continue;
      try {
        this.#logs.set(file, [`${pod}/${container}`, openSync(`/var/log/containers/${file}`, 'r')]);
      } catch {
        // The pod is already gone.
      }
    }
  }

  #connect(pod: string): Connection | null {
    const address = this.#pods.get(pod)?.status.podIP;
    return address === undefined ? null : new Connection(address, 6379, this.#plan.password);
  }

  /** Deleting a missing key shows whether a server accepts writes, and changes nothing. */
  async #followWrites(pod: string): Promise<void> {
    for (let connection: Connection | null = null; ; await sleep(POLL_MS)) {
      if (!connection?.isOpen) connection = this.#connect(pod);
      const error = connection === null ? 'absent' : errorOf(await connection.ask('DEL missing', 400));
      this.#note(pod, 'writes', error ?? 'accepted');
    }
  }

  /** Asks the DNS server without a cache, so that looking does not fill one. */
  async followName(pod: string, service: string): Promise<void> {
    const resolver = new Resolver();
    resolver.setServers([dnsServerOf(0)]);
    const host = `${pod}.${service}.${this.#plan.namespace}.svc.cluster.local`;
    for (; ; await sleep(POLL_MS))
      this.#note(pod, 'dns', await resolver.resolve4(host).then(String, () => 'none'));
  }

  masters(): string[] {
    return this.#plan.servers.filter((pod) => this.#states.get(`${pod} writes`) === 'accepted');
  }

  async askServer(pod: string, command: string): Promise<string[]> {
    const connection = this.#connect(pod);
    if (connection === null) return [];
    const reply = await connection.ask(command, 2000);
    connection.close();
    return textsOf(reply);
  }

  async isHealthy(podCount: number): Promise<boolean> {
    const { servers } = this.#plan;
    const ready = [...this.#pods.keys()].filter((pod) => this.#states.get(`${pod} pod`) === 'ready');
    const [master, second] = this.masters();
    if (ready.length !== podCount || master === undefined || second !== undefined) return false;
    // A rolling update may rest between two pods.
    const revisions = servers.map((pod) => this.#pods.get(pod)!.metadata.labels['controller-revision-hash']);
    const [info = ''] = await this.askServer(master, 'INFO replication');
    return new Set(revisions).size === 1 && info.split('state=online').length === servers.length;
  }

  serverPid(pod: string): number {
    const { spec, status } = this.#pods.get(pod)!;
    const id = idOf(status.containerStatuses!.find(({ name }) => name === spec.containers[0]!.name)!);
    return Number(
      readFileSync(`/run/containerd/io.containerd.runtime.v2.task/k8s.io/${id}/init.pid`, 'utf8'),
    );
  }

  /** The API rounds the times of containers to seconds, so they come from containerd. */
  #containerObservations(): Observation[] {
    const pattern = /^(\S+) (\S+) .* \/tasks\/(start|exit|exec-started) (.*)$/gm;
    return [...readFileSync('/cluster/logs/ctr.log', 'utf8').matchAll(pattern)].flatMap(
      ([, day, time, kind, text]): Observation[] => {
        const {
          container_id: container,
          id = container,
          exited_at: exitedAt,
          exit_status: status = 0,
        } = JSON.parse(text!);
        const name = this.#containerNames.get(container);
        if (name === undefined || id !== container) return [];
        return [
          [
            Date.parse(exitedAt ?? `${day}T${time}Z`),
            name,
            'container',
            kind === 'exit' ? `exit ${status}` : kind!,
          ],
        ];
      },
    );
  }

  #logObservations(): Observation[] {
    return [...this.#logs.values()].flatMap(([subject, descriptor]) =>
      Array.from(
        readFileSync(descriptor, 'utf8').matchAll(/^(\S+) \w+ \w (.*)$/gm),
        ([, time, text]): Observation => [Date.parse(time!), subject, 'log', text!],
      ),
    );
  }

  /** All that was seen, in order, with times from `zeroMs`. */
  timeline(zeroMs: number): Observation[] {
    return [...this.#observations, ...this.#containerObservations(), ...this.#logObservations()]
      .map(([atMs, ...rest]): Observation => [atMs - zeroMs, ...rest])
      .sort((a, b) => a[0] - b[0]);
  }
}
