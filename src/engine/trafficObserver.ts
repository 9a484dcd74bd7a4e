/** Observes every segment that crosses a connection. */
import type { Message } from '../../models/commands.ts';
import type { End, Segment } from '../../models/network/connection.ts';

export interface TrafficObserver {
  /** Called in the middle of a stimulus, when the process hands over a message. `end` is the sender's end. */
  queued?(end: End, message: Message, atUs?: number): void;
  /** Called just before a process handles a message. */
  read?(process: number, connection: number, message: Message, atUs: number): void;
  /** Called when a segment is sent. `end` is the sender's end. */
  sent(end: End, messages: Segment, atUs: number): void;
  /** Called when a segment arrives. `end` is the receiver's end; its process may read the messages later. */
  arrived(end: End, messages: Segment, atUs: number): void;
  /** Called when a process blocks. It reads nothing until `untilUs`. */
  blocked?(process: number, untilUs: number): void;
}
