/** The subscriptions of a `MasterReplica` connection to the events of all Sentinels. */
import type { Message } from '../../../commands.ts';
import type { Host } from '../../../process.ts';
import { type LibraryLink, NEVER, openLink, setTimer } from '../application.ts';
import { type LettuceClient, TIMER } from './state.ts';

const REFRESH_DELAY_US = 5_000_000;
const MASTER_EVENTS = ['+elected-leader', '+reset-master', '+switch-master'];
const REPLICA_EVENTS = [
  '+slave',
  '+sdown',
  '-sdown',
  'fix-slave-config',
  '+convert-to-slave',
  '+role-change',
];

export function listen({ state }: LettuceClient, host: Host): void {
  const links = state.sentinels.map((sentinel) => openLink(host, sentinel));
  state.listeners = links.filter((link) => link !== null);
}

/** Schedules a topology refresh on a relevant event. Further events before the refresh do not postpone it. */
export function onSentinelEvent(
  client: LettuceClient,
  host: Host,
  link: LibraryLink,
  message: Message,
): void {
  if (message.kind !== 'message') {
    if (link.handshakeReplies > 0 && --link.handshakeReplies === 0)
      host.send(link.connection, { kind: 'PSUBSCRIBE', patterns: ['*'] });
    return;
  }
  const { channel, payload } = message;
  const isReplicaEvent = String(payload).includes(`@ ${client.spec.masterName} `);
  const isRelevant = MASTER_EVENTS.includes(channel) || (isReplicaEvent && REPLICA_EVENTS.includes(channel));
  if (isRelevant && client.timers[TIMER.refresh] === NEVER)
    setTimer(client, host, TIMER.refresh, REFRESH_DELAY_US);
}
