/** The replication backlog: a window over the stream, in whole commands (R-BKLG-1 to R-BKLG-3). */

import type { StreamItem } from '../../commands.ts';
import { objectList } from '../../objectList.ts';
import { bulkItem } from '../bytes.ts';

export interface Backlog {
  items: StreamItem[];
  /** Items before this index have been trimmed. They are removed from the array in batches. */
  head: number;
  /** Bytes retained. */
  histlen: number;
  /** Offset of the oldest retained byte. */
  firstOffset: number;
}

/** Small writes are stored in blocks of this size, and dropped a block at a time (R-BKLG-3). */
const BLOCK_BYTES = 16_384;

/** An empty backlog whose first byte will be `firstOffset`. */
export function createBacklog(firstOffset: number): Backlog {
  return { items: objectList(), head: 0, histlen: 0, firstOffset };
}

export function appendToBacklog(backlog: Backlog, item: StreamItem): void {
  backlog.items.push(item);
  backlog.histlen += item.bytes;
}

export function trimBacklog(backlog: Backlog, sizeBytes: number): void {
  if (backlog.histlen <= sizeBytes + BLOCK_BYTES) return;
  while (backlog.head < backlog.items.length) {
    const { command, bytes } = backlog.items[backlog.head]!;
    const excessBytes = backlog.histlen - sizeBytes;
    if (bytes >= excessBytes && command.kind !== 'BULK') break;
    const droppedBytes = Math.min(bytes, excessBytes);
    backlog.histlen -= droppedBytes;
    backlog.firstOffset += droppedBytes;
    if (droppedBytes < bytes) {
      backlog.items[backlog.head] = bulkItem(bytes - droppedBytes);
      break;
    }
    backlog.head++;
  }
  if (backlog.head * 2 >= backlog.items.length) {
    backlog.items.splice(0, backlog.head);
    backlog.head = 0;
  }
}

/** The commands from offset `from` on; `from` is a command's first byte, any byte of bulk writes, or the next byte to come. */
export function itemsFrom(backlog: Backlog, from: number): StreamItem[] {
  let offset = backlog.firstOffset + backlog.histlen;
  let index = backlog.items.length;
  while (index > backlog.head && offset > from) {
    index--;
    offset -= backlog.items[index]!.bytes;
  }
  const items = backlog.items.slice(index);
  if (items[0]?.command.kind === 'BULK') items[0] = bulkItem(items[0].bytes - (from - offset));
  return items;
}
