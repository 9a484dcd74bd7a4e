/** Models how many messages one socket read returns. Redis and Sentinel both read 16 KiB at a time. */
import type { Message } from '../../models/commands.ts';

/**
 * A replica's INFO reply has 5.1 kB, so three fit into one read. Only INFO replies count, because the other
 * replies that pile up are negligibly small.
 */
const INFO_REPLIES_PER_READ = 3;

/** True if one read returns all of these messages. */
export function fitsOneRead(messages: readonly unknown[]): boolean {
  return messages.length <= INFO_REPLIES_PER_READ || messagesInOneRead(messages) === messages.length;
}

/** Returns how many of these messages one read returns. */
export function messagesInOneRead(messages: readonly unknown[]): number {
  let infos = 0;
  for (let i = 0; i < messages.length; i++) {
    if ((messages[i] as Message).kind !== 'info') continue;
    if (infos === INFO_REPLIES_PER_READ) return i;
    infos++;
  }
  return messages.length;
}
