/** The requests of one Sentinel to one node, and their replies. Times are milliseconds after time zero. */
import type { Message, NodeInfo } from '../../models/commands.ts';
import type { End } from '../../models/network/connection.ts';
import { isOpen } from './messages.ts';
import { NEVER } from './processRecord.ts';

export class LinkRecord {
  /** The command connection, and the one for hello messages. */
  end: End | null = null;
  subscription: End | null = null;
  connectedMs = NEVER;
  subscribedMs = NEVER;
  pingMs = NEVER;
  /** The oldest PING without a valid reply. */
  unansweredSinceMs: number | null = null;
  /** The earliest time from which Sentinel may count the node as unresponsive (S-SDOWN-1). */
  silentFromMs = NEVER;
  validReplyMs = NEVER;
  /** The time of the last PONG. A server that is loading replies with an error instead. */
  readyMs = NEVER;
  errorReplyMs = NEVER;
  /** Until this time, so many commands awaited a reply that Sentinel may have stopped sending (S-LINK-10). */
  congestedUntilMs = NEVER;
  /** Since when INFO has shown the replica role. */
  replicaSinceMs: number | null = null;
  roleChangedMs = NEVER;
  /** The number of requests on the command connection that have no reply yet. */
  pendingCount = 0;
  /** The last reply to PING, valid or not, and the last input on the subscription. */
  pongMs = NEVER;
  pushMs = NEVER;
  /** The last reply to INFO. */
  info: NodeInfo | null = null;
  infoMs = NEVER;
  /** When INFO last showed another role or master than before, or any for the first time. */
  replicaofChangedMs = NEVER;
  /** Since when INFO has shown a running FAILOVER command. */
  handoverSinceMs: number | null = null;
  /** Set if the messages do not show the state of the link, as when the Sentinel has two entries for the node. */
  isAmbiguous = false;
  private address: string | null = null;

  /** True if the node has answered on a connection that both sides still have. */
  get isConnected(): boolean {
    return (
      isOpen(this.end) && isOpen(this.end.peer) && this.validReplyMs > this.connectedMs && !this.isAmbiguous
    );
  }

  /** True if the connection for hello messages is established too. A Sentinel needs it to send anything to a server. */
  get isSubscribed(): boolean {
    return isOpen(this.subscription) && isOpen(this.subscription.peer) && this.subscribedMs < this.pushMs;
  }

  addAddress(address: string): void {
    this.address ??= address;
    this.isAmbiguous ||= address !== this.address;
  }

  addRequest({ kind }: Message, end: End, atMs: number): void {
    if (kind === 'SUBSCRIBE') {
      this.subscription = end;
      this.subscribedMs = atMs;
    }
    if (kind !== 'PING') return;
    if (end !== this.end) {
      this.isAmbiguous ||= isOpen(this.end);
      this.end = end;
      this.connectedMs = atMs;
    } else if (this.unansweredSinceMs === null) this.silentFromMs = atMs;
    this.pingMs = atMs;
    this.unansweredSinceMs ??= atMs;
  }

  addReply(request: Message, reply: Message, atMs: number): void {
    const { kind } = reply;
    if (kind === 'info') this.#addInfo(reply.info, atMs);
    if (kind === 'error') this.errorReplyMs = atMs;
    if ((kind !== 'status' && kind !== 'error') || request.kind !== 'PING') return;
    this.pongMs = atMs;
    // S-PING-3: PONG, LOADING and MASTERDOWN are the valid replies.
    if (reply.text === 'PONG') this.readyMs = atMs;
    else if (!/^(?:LOADING|MASTERDOWN)/.test(reply.text)) return;
    this.unansweredSinceMs = null;
    this.validReplyMs = atMs;
    this.silentFromMs = atMs;
  }

  #addInfo(info: NodeInfo, atMs: number): void {
    const [before, after] = [this.info?.replica, info.replica];
    if (
      this.info === null ||
      before?.master_host !== after?.master_host ||
      before?.master_port !== after?.master_port
    )
      this.replicaofChangedMs = atMs;
    if (info.master_failover_state === 'no-failover') this.handoverSinceMs = null;
    else this.handoverSinceMs ??= atMs;
    this.info = info;
    this.infoMs = atMs;
    if ((info.role === 'slave') !== (this.replicaSinceMs === null)) return;
    this.replicaSinceMs = info.role === 'slave' ? atMs : null;
    this.roleChangedMs = atMs;
  }

  /** Forgets what is known of the node, when the Sentinel creates a new entry for it. */
  reset(atMs: number): void {
    this.unansweredSinceMs = null;
    this.replicaSinceMs = null;
    this.handoverSinceMs = null;
    this.info = null;
    this.silentFromMs = atMs;
  }
}
