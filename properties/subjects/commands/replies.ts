import type { Message } from '../../../models/commands.ts';
import type { End } from '../../../models/network/connection.ts';
import type { RedisState } from '../../../models/redis/state.ts';
import type { PropertyScope } from '../../definition/defineProperty.ts';
import { onMessage } from '../../records/messages.ts';
import type { ServerRecord } from '../../records/serverRecord.ts';

/**
 * Calls `onRequest` before the server executes a request of these kinds. The function that it returns is
 * called with the reply, unless the server holds the request or blocks the client.
 */
export function onExchange<Kind extends Message['kind']>(
  scope: PropertyScope,
  server: ServerRecord,
  kinds: readonly Kind[],
  onRequest: (
    request: Message & { readonly kind: Kind },
    state: RedisState,
  ) => ((reply: Message) => void) | null,
): void {
  let pending: { readonly end: End; readonly atUs: number; onReply(reply: Message): void } | null = null;
  const { world } = scope.cluster;
  onMessage(scope, server.index, 'read', kinds, (request, end) => {
    const state = server.process.state as RedisState;
    // While a server loads or holds commands, its next reply may belong to an earlier request.
    const onReply = state.load === null && state.held.length === 0 ? onRequest(request, state) : null;
    pending = onReply && { end, atUs: world.nowUs, onReply };
  });
  onMessage(scope, server.index, 'sent', ['status', 'error', 'integer', 'continue'], (reply, end) => {
    if (pending?.end !== end) return;
    const { atUs, onReply } = pending;
    pending = null;
    if (atUs === world.nowUs) onReply(reply);
  });
}

/** True unless the reply is an error or QUEUED. */
export const isAccepted = (reply: Message): boolean =>
  reply.kind === 'status' ? reply.text !== 'QUEUED' : reply.kind !== 'error';
