/** What one Sentinel has logged and been told about one master. Times are milliseconds after time zero. */

import type { End } from '../../models/network/connection.ts';
import type { MonitoredMaster } from '../../models/sentinel/config.ts';
import type { LinkRecord } from './linkRecord.ts';
import { NEVER } from './processRecord.ts';

/** A reply to is-master-down-by-addr counts for five ask periods (S-ASK-2). */
export const REPLY_LIFETIME_MS = 5000;

/** A value, and since when it has been the same. */
export interface Since<Value> {
  readonly value: Value;
  readonly sinceMs: number;
}

export interface Vote {
  /** The run ID of the candidate. `*` once a restart or a switch has cleared it. */
  readonly candidate: string;
  readonly epoch: number;
}

/** The exchange of is-master-down-by-addr with one peer. */
export interface PeerReport {
  end: End;
  askedMs: number;
  repliedMs: number;
  down: Since<boolean>;
  vote: (Vote & { readonly sinceMs: number; readonly repliedMs: number }) | null;
}

export interface NodeRecord {
  readonly role: 'master' | 'replica' | 'sentinel';
  readonly knownSinceMs: number;
  readonly node: string;
  readonly link: LinkRecord;
  sdown: Since<boolean>;
  /** The start of the last SDOWN. */
  downMs: number;
  /** The last reply to a hello about this master. */
  helloMs: number;
}

export const FAILOVER_STEPS = [
  '+try-failover',
  '+elected-leader',
  '+selected-slave',
  '+failover-state-wait-promotion',
  '+promoted-slave',
  '+failover-end',
] as const;
export const ABORTS = [
  '-failover-abort-not-elected',
  '-failover-abort-no-good-slave',
  '-failover-abort-slave-timeout',
  '-failover-abort-master-timeout',
] as const;

export const NUMERIC_OPTIONS = [
  ['down-after-milliseconds', 'downAfterMs'],
  ['failover-timeout', 'failoverTimeoutMs'],
  ['parallel-syncs', 'parallelSyncs'],
  ['quorum', 'quorum'],
  ['master-reboot-down-after-period', 'masterRebootDownAfterMs'],
] as const;

export class MasterRecord {
  /** The master's settings, including the changes by SENTINEL SET. */
  config: MonitoredMaster;
  /** The run IDs of all other Sentinels that this one has known since its last SENTINEL RESET. */
  readonly peerIds: Set<string>;
  /** The master's node, and its address as the Sentinel announces it. */
  node = '';
  address = '';
  /** The master, and the replicas and Sentinels whose discovery was logged. */
  readonly nodes = new Map<string, NodeRecord>();
  /** The last is-master-down-by-addr exchange with each peer, by the peer's node name. */
  readonly reports = new Map<string, PeerReport>();
  sdown: Since<boolean> = { value: false, sinceMs: NEVER };
  odown: Since<boolean> = this.sdown;
  vote: Vote;
  /** The last step of the running failover attempt. Its `value` is null if there is none. */
  step: Since<(typeof FAILOVER_STEPS)[number] | null> = { value: null, sinceMs: NEVER };
  /**
   * The kind of requested failover, from SENTINEL FAILOVER until the attempt ends. Only a coordinated one
   * needs votes.
   */
  request: 'forced' | 'coordinated' | null = null;
  attemptEpoch = 0;
  selected = '';
  /** The last attempt or vote for another Sentinel, from which the election timeout and the retry delay count. */
  timersFromMs = NEVER;
  /** The master's last INFO, on the Sentinel's own clock. A switch keeps that of the old master (S-PERIOD-4). */
  infoClockMs = NEVER;
  /** The master's last `+reboot` with a master-reboot-down-after-period above 0. */
  rebootMs?: number;

  constructor(config: MonitoredMaster, ownId: string) {
    this.config = config;
    this.peerIds = new Set(config.knownSentinels.map(({ runId }) => runId).filter((id) => id !== ownId));
    this.vote = { candidate: '*', epoch: config.leaderEpoch };
  }

  /** The PING period: down-after-milliseconds, but at most 1 s (S-PERIOD-5). */
  get pingPeriodMs(): number {
    return Math.min(this.config.downAfterMs, 1000);
  }

  /** The master that the Sentinel gives to clients and peers: a leader names the replica that it has promoted (S-SWITCH-1). */
  get announcedNode(): string {
    return this.step.value === '+promoted-slave' || this.step.value === '+failover-end'
      ? this.selected
      : this.node;
  }

  /** The votes that elect a leader: the quorum, and a majority of the known Sentinels (S-ELECT-2). */
  get votesNeeded(): number {
    return Math.max(this.config.quorum, Math.floor((this.peerIds.size + 1) / 2) + 1);
  }

  countReports(counts: (report: PeerReport, peer: string) => boolean): number {
    let count = 0;
    for (const [peer, report] of this.reports) if (counts(report, peer)) count++;
    return count;
  }

  /** Clears the state that both a master switch and SENTINEL RESET clear (S-SWITCH-3). */
  reset(atMs: number): void {
    this.sdown = { value: false, sinceMs: atMs };
    this.odown = this.sdown;
    this.step = { value: null, sinceMs: atMs };
    this.vote = { ...this.vote, candidate: '*' };
    this.timersFromMs = NEVER;
    this.request = null;
    this.rebootMs = NEVER;
  }

  /** Applies the option and value of a `+set` event. */
  set(option: string, value: string): void {
    const field = NUMERIC_OPTIONS.find(
      ([name]) => name === option.toLowerCase().replace('primary', 'master'),
    )?.[1];
    if (field !== undefined) this.config = { ...this.config, [field]: Number(value) };
  }

  addNode(node: string, role: NodeRecord['role'], link: LinkRecord, atMs: number): void {
    this.nodes.set(node, {
      node,
      role,
      link,
      downMs: NEVER,
      helloMs: atMs,
      knownSinceMs: atMs,
      sdown: { value: false, sinceMs: atMs },
    });
  }
}

/**
 * Whether a restart may make the master down although it replies. Only a PONG ends that: setting the period to 0
 * does not (S-SDOWN-8).
 */
export function mayBeDownForReboot({ nodes, node, rebootMs = NEVER }: MasterRecord): boolean {
  return rebootMs !== NEVER && (nodes.get(node)?.link.readyMs ?? NEVER) <= rebootMs;
}

export function addReply(
  report: PeerReport,
  { isDown, candidate, epoch }: Vote & { readonly isDown: boolean },
  atMs: number,
): void {
  const { vote, down, repliedMs } = report;
  if (isDown !== down.value || atMs - repliedMs > REPLY_LIFETIME_MS)
    report.down = { value: isDown, sinceMs: atMs };
  report.repliedMs = atMs;
  if (candidate === '*') return;
  const isRepeated =
    vote?.epoch === epoch && vote.candidate === candidate && atMs - vote.repliedMs <= REPLY_LIFETIME_MS;
  report.vote = { candidate, epoch, repliedMs: atMs, sinceMs: isRepeated ? vote.sinceMs : atMs };
}
