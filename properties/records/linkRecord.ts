/** The PINGs of one Sentinel to one node, and their replies. Times are milliseconds after time zero. */
import type { Message } from '../../models/commands.ts';
import type { End } from '../../models/network/connection.ts';
import { isOpen } from './messages.ts';
import { NEVER } from './processRecord.ts';

export class LinkRecord {
  /** The command connection, and the one for hello messages. */
  end: End | null = null;
  subscription: End | null = null;
  connectedMs = NEVER;
  subscribedMs = NEVER;
  /** The oldest PING without a valid reply. */
  unansweredSinceMs: number | null = null;
  /** The earliest time from which Sentinel may count the node as unresponsive (S-SDOWN-1). */
  silentFromMs = NEVER;
  validReplyMs = NEVER;
  errorReplyMs = NEVER;
  /** Until when so many commands had no reply that Sentinel may have stopped sending (S-LINK-10). */
  congestedUntilMs = NEVER;
  /** Since when INFO has shown the replica role. */
  replicaSinceMs: number | null = null;
  roleChangedMs = NEVER;
  /** Set if the messages do not show the state of the link, as when the Sentinel has two entries for the node. */
  isAmbiguous = false;
  private address: string | null = null;

  /** True if the node has answered on a connection that both sides still have. */
  get isConnected(): boolean {
    return (
      isOpen(this.end) && isOpen(this.end.peer) && this.validReplyMs > this.connectedMs && !this.isAmbiguous
    );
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
    this.unansweredSinceMs ??= atMs;
  }

  addReply(request: Message, reply: Message, atMs: number): void {
    if (reply.kind === 'info' && (reply.info.role === 'slave') === (this.replicaSinceMs === null)) {
      this.replicaSinceMs = reply.info.role === 'slave' ? atMs : null;
      this.roleChangedMs = atMs;
    }
    if (reply.kind === 'error') this.errorReplyMs = atMs;
    if (request.kind !== 'PING' || (reply.kind !== 'status' && reply.kind !== 'error')) return;
    // S-PING-3.
    if (reply.text !== 'PONG' && !/^(?:LOADING|MASTERDOWN)/.test(reply.text)) return;
    this.unansweredSinceMs = null;
    this.validReplyMs = atMs;
    this.silentFromMs = atMs;
  }

  /** For a new entry of the node. */
  reset(atMs: number): void {
    this.unansweredSinceMs = null;
    this.replicaSinceMs = null;
    this.silentFromMs = atMs;
  }
}
