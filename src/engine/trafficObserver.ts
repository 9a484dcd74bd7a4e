/** Observes every segment that crosses a connection. */
import type { End, Segment } from '../../models/network/connection.ts';

export interface TrafficObserver {
  /** Called when a segment is sent. `end` is the sender's end. */
  sent(end: End, messages: Segment, atUs: number): void;
  /** Called when a segment arrives. `end` is the receiver's end; its process may read the messages later. */
  arrived(end: End, messages: Segment, atUs: number): void;
}
