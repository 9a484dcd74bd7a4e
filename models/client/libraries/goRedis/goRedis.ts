/**
 * go-redis 9, `NewFailoverClient`. It has a pool of connections to the master and one to each sentinel, and all work alike: a command
 * takes a connection, or dials a few times for one, and is tried again a few times. Each dial to the master asks a sentinel for it
 * first: the one that answered last, whose +switch-master closes the connections to the old master, or else all of them at once.
 */
import type { Reply } from '../../../commands.ts';
import type { ConnectionId, Host } from '../../../process.ts';
import { drawBelow } from '../../../random.ts';
import { type Library, NEVER, setTimer } from '../application.ts';
import { attempt, failed, lineFailed, onReply, passOn, useMember, write } from './calls.ts';
import { greetAsListener, listenerLost, onAnnouncement, openListener } from './listener.ts';
import { OPTIONS, OPTIONS_9_17 } from './options.ts';
import { dialled, fill, onDue, tryFailed } from './pool.ts';
import { expire, onAnswer, search } from './search.ts';
import { type Call, type Client, create, type Errand, type GoRedis } from './state.ts';

/** Does what the parts have left to each other, in turn. */
function runErrands(client: Client, host: Host): void {
  const { errands } = client.own;
  while (errands.length > 0) run(client, host, errands.shift()!);
}

function run(client: Client, host: Host, errand: Errand): void {
  switch (errand.kind) {
    case 'turn':
      passOn(client, host, errand.pool);
      break;
    case 'use':
      if (errand.call.step === 'dial') useMember(client, host, errand.call);
      break;
    case 'fail':
      if (errand.call.step === 'dial') failed(client, host, errand.call, errand.failure);
      break;
    case 'search':
      search(client, host, errand.dial, errand.endsUs);
      break;
    case 'answer':
      onAnswer(client, host, errand.call, errand.found, errand.endsSearch);
  }
}

function goOn(client: Client, host: Host): void {
  runErrands(client, host);
  schedule(client, host);
}

/** A dial to a sentinel may end in the same instant as the search that needs it: of a hundred so many are heard of first, as measured. */
const HEARD_FIRST = 2;

/** What was due first comes first, however late the program wakes. */
function wake(client: Client, host: Host): void {
  for (let dueUs = earliest(client.own); dueUs <= host.nowUs; dueUs = earliest(client.own)) {
    meetDeadlines(client, host, dueUs);
    runErrands(client, host);
  }
}

/** Dials to sentinels that end with the search are counted before the dial to the master fails. */
function meetDeadlines(client: Client, host: Host, dueUs: number): void {
  const { own, luck } = client;
  const dials = own.dials.filter((dial) => dial.dueUs === dueUs);
  const expiring = own.searches.filter((each) => !each.isOver && each.endsUs === dueUs);
  if (expiring.length > 0 && dials.length > 0 && drawBelow(luck, 100) < HEARD_FIRST) {
    for (const dial of dials) onDue(client, host, dial);
    return;
  }
  for (const each of expiring) expire(client, host, each);
  for (const dial of dials) onDue(client, host, dial);
  for (const call of own.calls) {
    if (call.dueUs !== dueUs) continue;
    if (call.step === 'pause') attempt(client, host, call);
    else lineFailed(client, host, call, 'TIMEOUT');
  }
  if (own.listensUs === dueUs) openListener(client, host);
}

/** Asked twice for each write; by index, it is small enough for V8 to inline. */
function earliest({ listensUs, calls, dials, searches }: GoRedis): number {
  let dueUs = listensUs;
  for (let i = 0; i < calls.length; i++) dueUs = Math.min(dueUs, calls[i]!.dueUs);
  for (let i = 0; i < dials.length; i++) dueUs = Math.min(dueUs, dials[i]!.dueUs);
  for (let i = 0; i < searches.length; i++)
    if (!searches[i]!.isOver) dueUs = Math.min(dueUs, searches[i]!.endsUs);
  return dueUs;
}

/** The program sleeps until the earliest of them is due, and may wake late, or for one that is no more: most deadlines are never met. */
function schedule(client: Client, host: Host): void {
  const { own } = client;
  const dueUs = earliest(own);
  if (dueUs >= own.sleepsUntilUs) return;
  own.sleepsUntilUs = dueUs;
  setTimer(client, host, 0, Math.max(0, dueUs - host.nowUs));
}

function callOf({ calls }: GoRedis, connection: ConnectionId): Call | undefined {
  return calls.find(({ member }) => member?.line.connection === connection);
}

const dialOf = ({ dials }: GoRedis, connection: ConnectionId) =>
  dials.find(({ line }) => line?.connection === connection);

/** One that has ended is found out when somebody takes it. */
function idleLost({ master, chosen }: GoRedis, connection: ConnectionId): void {
  const idle = [...master.idle, ...(chosen?.idle ?? [])].find(({ line }) => line.connection === connection);
  if (idle !== undefined) idle.line.connection = 0;
}

export const goRedis: Library<GoRedis> = {
  versions: { '9.17': OPTIONS_9_17, '9.22': OPTIONS },
  create,

  start(client, host) {
    fill(client, host, client.own.master);
    goOn(client, host);
  },

  write(client, host) {
    write(client, host);
    goOn(client, host);
  },

  connected(client, host, connection) {
    const dial = dialOf(client.own, connection);
    if (client.own.listener?.connection === connection) greetAsListener(client, host);
    else if (dial !== undefined) dialled(client, host, dial);
    goOn(client, host);
  },

  lost(client, host, connection, why) {
    const { own } = client;
    const call = callOf(own, connection);
    const dial = dialOf(own, connection);
    if (own.listener?.connection === connection) listenerLost(client, host);
    else if (call !== undefined) lineFailed(client, host, call, why);
    else if (dial !== undefined) tryFailed(client, host, dial, { why, isFinal: false });
    else idleLost(own, connection);
    goOn(client, host);
  },

  receive(client, host, connection, message) {
    const call = callOf(client.own, connection);
    if (client.own.listener?.connection === connection) onAnnouncement(client, host, message);
    else if (call !== undefined) onReply(client, host, call, message as Reply);
    goOn(client, host);
  },

  timers: [
    (client, host) => {
      client.own.sleepsUntilUs = NEVER;
      wake(client, host);
      goOn(client, host);
    },
  ],
};
