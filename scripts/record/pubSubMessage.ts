/** Converts RESP2 Pub/Sub pushes to the models' message values. */
import type { Message, Reply } from '../../models/commands.ts';

/**
 * Converts a reply on a subscribed connection. A push is an array whose first item is its kind; other replies
 * pass through.
 */
export function toPubSubMessage(reply: Reply): Message {
  const items = reply.kind === 'array' ? (reply.items ?? []) : [];
  const [kind, channel, payload] = items.map((item) =>
    item.kind === 'bulk' ? item.text : item.kind === 'integer' ? String(item.value) : null,
  );
  if (kind === 'message') return { kind: 'message', channel: channel ?? '', payload: payload ?? '' };
  if (kind === 'subscribe') return { kind: 'subscribed', channel: channel ?? '', count: Number(payload) };
  return reply;
}
