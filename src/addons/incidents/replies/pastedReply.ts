/** One reply in a paste. */
import type { Fields } from '../../../domain/liveState/liveState.ts';
import type { EntryLog } from './entryLogs.ts';
import type { TypedCommand } from './replyLines.ts';

export type ListKind = 'masters' | 'replicas' | 'sentinels';

export type ReplyBody =
  | { readonly kind: ListKind | 'address'; readonly entries: Fields[]; isCutOff: boolean }
  | { readonly kind: 'info' | 'role'; readonly fields: Record<string, string> }
  | { readonly kind: 'quorum' | 'error' | 'pong' | 'id'; readonly text: string }
  | EntryLog;

export interface PastedReply {
  readonly body: ReplyBody;
  readonly line: number;
  /** The command above it. Null if the paste does not show one. */
  readonly typed: TypedCommand | null;
  /** The node that a heading or a shell prompt above it names. Empty if none does. */
  readonly place: string;
}
