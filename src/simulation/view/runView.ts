/** The read-only view of a run, for a test that advances it and for `defineProperty`. */

import { type RedisState, redisView } from '../../../models/redis/index.ts';
import { type SentinelState, sentinelViews } from '../../../models/sentinel/index.ts';
import type { FinalView } from '../../domain/runResult/runDocument.ts';
import { checkOptions, oneOf } from '../../util/parsing/options.ts';
import type { Cluster } from '../run/cluster.ts';
import { masterGroupsOf } from '../run/masterGroups.ts';
import { currentMaster, masterReportedBy, processOf } from '../run/nodeRoles.ts';
import { detailedViewsOf, historyOf, masterOf } from '../run/nodeViews.ts';
import { noteStateRead } from './failureMoment.ts';

interface NodeView {
  readonly node: string;
  /** A node that is down has no state: its numbers are `NaN`, which meets no limit, and the rest is null or empty. */
  readonly status: 'running' | 'paused' | 'down';
}

export interface ServerInfo extends NodeView {
  readonly role: 'master' | 'replica' | null;
  /** The node that a replica follows, and the state of that link. */
  readonly master: string | null;
  readonly link: 'up' | 'down' | null;
  readonly loading: boolean;
  readonly offset: number;
  readonly keys: number;
  /** The number of connected replicas. */
  readonly replicas: number;
  readonly replId: string;
  /** The ID before the last promotion, and the first offset that does not belong to it; -1 without one. */
  readonly replId2: string;
  readonly secondOffset: number;
  /** It holds `bytes` of the stream from `firstOffset` on; `sizeBytes` is `repl-backlog-size`. */
  readonly backlog: {
    readonly firstOffset: number;
    readonly bytes: number;
    readonly sizeBytes: number;
  } | null;
}

export interface SentinelInfo extends NodeView {
  readonly currentEpoch: number;
  readonly tilt: boolean;
  /** The node that it reports. This and the following members are empty after SENTINEL REMOVE too. */
  readonly master: string | null;
  readonly configEpoch: number;
  /** The epoch of its last vote. */
  readonly leaderEpoch: number;
  /** Those of the master, such as `s_down`. */
  readonly flags: readonly string[];
  /** The numbers of replicas and of other Sentinels that it knows. */
  readonly replicas: number;
  readonly sentinels: number;
}

const NO_SERVER: Omit<ServerInfo, keyof NodeView> = {
  role: null,
  master: null,
  link: null,
  loading: false,
  offset: NaN,
  keys: NaN,
  replicas: NaN,
  replId: '',
  replId2: '',
  secondOffset: NaN,
  backlog: null,
};

export class RunView {
  #cluster: Cluster;
  #zeroUs: number;

  constructor(cluster: Cluster, zeroUs: number) {
    this.#cluster = cluster;
    this.#zeroUs = zeroUs;
  }

  /** For a run that has started again. It is static, so that the exported type gains no required member. */
  protected static setCluster(view: RunView, cluster: Cluster, zeroUs: number): void {
    view.#cluster = cluster;
    view.#zeroUs = zeroUs;
  }

  /** For the package's own use. */
  static clusterOf(view: RunView): Cluster {
    return view.#cluster;
  }

  /** Simulated milliseconds since time zero. */
  get nowMs(): number {
    return (this.#cluster.world.nowUs - this.#zeroUs) / 1000;
  }

  /** The names of all masters and replicas. */
  get servers(): string[] {
    return this.#cluster.scenario.deployment.redis.map(({ name }) => name);
  }

  get sentinels(): string[] {
    return this.#cluster.scenario.deployment.sentinels.map(({ name }) => name);
  }

  /** A copy of a server's state at this instant. */
  server(node: string): ServerInfo {
    oneOf('server', this.servers)(node, 'run.server');
    const { status, state } = this.#processOf<RedisState>(node);
    if (state === null) return { node, status, ...NO_SERVER };
    const view = redisView(state);
    const { role, link, loading, offset, keys, replicas } = view;
    const master = masterOf(this.#cluster, node, view);
    return { node, status, role, master, link, loading, offset, keys, replicas, ...historyOf(state) };
  }

  /** A copy of what a Sentinel knows about a master at this instant. Default: the first in its config file. */
  sentinel(node: string, masterName?: string): SentinelInfo {
    oneOf('Sentinel', this.sentinels)(node, 'run.sentinel');
    this.#checkMasterName(masterName, 'run.sentinel');
    const { config } = this.#cluster.scenario.deployment.sentinels.find(({ name }) => name === node)!;
    const { status, state } = this.#processOf<SentinelState>(node);
    const wanted = masterName ?? config.masters[0]?.name;
    const view = state && sentinelViews(state).find(({ name }) => name === (wanted ?? name));
    const { configEpoch = NaN, leaderEpoch = NaN, flags = [], replicas = NaN, sentinels = NaN } = view ?? {};
    const { currentEpoch = NaN, tilt = false } = state ?? {};
    const master =
      (view && masterReportedBy(this.#cluster, { name: node, state }, view.name)) ??
      view?.address.host ??
      null;
    return { node, status, currentEpoch, tilt, master, configEpoch, leaderEpoch, flags, replicas, sentinels };
  }

  /** The node that most Sentinels report as the master now. Default: of the first master name. */
  currentMaster(masterName?: string): string | null {
    this.#checkMasterName(masterName, 'run.currentMaster');
    noteStateRead(this);
    return currentMaster(this.#cluster, masterName);
  }

  /** A node's view as in a run result. A Sentinel has one for each master. */
  look(node: string): readonly FinalView[] {
    checkOptions('run.look', { node }, { node: oneOf('node', [...this.servers, ...this.sentinels]) }, [
      'node',
    ]);
    noteStateRead(this);
    return detailedViewsOf(this.#cluster, node);
  }

  #checkMasterName(masterName: string | undefined, caller: string): void {
    const names = masterGroupsOf(this.#cluster.scenario.deployment).map(({ name }) => name);
    if (masterName !== undefined) oneOf('master', names)(masterName, caller);
  }

  #processOf<State>(node: string): { status: NodeView['status']; state: State | null } {
    noteStateRead(this);
    const { status, state } = processOf(this.#cluster, node);
    if (status === 'down' || status === 'booting') return { status: 'down', state: null };
    return { status: status === 'stopped' ? 'paused' : status, state: state as State };
  }
}
