/**
 * Who is the master? Each dial to it asks the chosen sentinel. Where that does not answer, one dial after the other may ask it once
 * more, and then all sentinels at once: the first that answers is the chosen one from then on.
 */
import type { Host } from '../../../process.ts';
import { drawUint32 } from '../../../random.ts';
import type { Endpoint } from '../application.ts';
import { ask, giveUpWaiting } from './calls.ts';
import { changeMaster, leaveSentinel, openListener } from './listener.ts';
import { closePool, connect, fill, tryFailed } from './pool.ts';
import { type Call, type Client, createPool, type Dial, type Failure, type Search } from './state.ts';

export function search(client: Client, host: Host, dial: Dial, endsUs: number): void {
  const { own } = client;
  const started: Search = { dial, endsUs, isOver: false, stage: 'waits', found: null };
  own.searches.push(started);
  if (own.choosing === null) askOnce(client, host, started);
}

function askOnce(client: Client, host: Host, asking: Search): void {
  const { chosen } = client.own;
  asking.stage = 'once';
  if (chosen === null) queue(client, host, asking);
  else if (asking.isOver) endInVain(client, host, asking);
  else ask(client, host, chosen, asking, 'master');
}

function queue(client: Client, host: Host, asking: Search): void {
  asking.stage = 'queues';
  client.own.queue.push(asking);
  admit(client, host);
}

/** The next may ask the chosen sentinel once more, or all of them. */
function admit(client: Client, host: Host): void {
  const { own } = client;
  if (own.choosing !== null) return;
  const next = own.queue.shift();
  if (next === undefined) return;
  own.choosing = next;
  if (own.chosen === null) {
    askAll(client, host, next);
  } else {
    next.stage = 'twice';
    if (next.isOver) endInVain(client, host, next);
    else ask(client, host, own.chosen, next, 'master');
  }
}

/** All are asked at once, so chance decides whom the question reaches first. */
function askAll(client: Client, host: Host, asking: Search): void {
  const { own, luck } = client;
  asking.stage = 'all';
  if (asking.isOver) {
    endSurveyIfDone(client, host, asking);
    return;
  }
  const inTurn = own.sentinels.map((sentinel) => ({ sentinel, turn: drawUint32(luck) }));
  inTurn.sort((one, other) => one.turn - other.turn);
  for (const { sentinel } of inTurn) {
    const pool = createPool(sentinel);
    fill(client, host, pool);
    ask(client, host, pool, asking, 'master');
  }
}

/** `found` is null: the sentinel has no answer. */
export function onAnswer(
  client: Client,
  host: Host,
  { pool, search, wants }: Call,
  found: Endpoint | null,
  endsSearch: boolean,
): void {
  const { own } = client;
  const asking = search!;
  if (asking.stage === 'all') {
    if (wants === 'others') openListener(client, host);
    else if (found !== null && asking.found === null) choose(client, host, asking, pool, found);
    else closePool(client, host, pool);
    endSurveyIfDone(client, host, asking);
  } else if (found !== null) {
    finish(client, host, asking);
    dialTo(client, host, asking, found);
  } else if (asking.isOver || endsSearch) {
    endInVain(client, host, asking);
  } else if (asking.stage === 'once') {
    queue(client, host, asking);
  } else {
    if (own.chosen !== null) leaveSentinel(client, host);
    askAll(client, host, asking);
  }
}

/** The first that answers; of the others only those are waited for that have been asked already. */
function choose(client: Client, host: Host, asking: Search, pool: Call['pool'], found: Endpoint): void {
  asking.found = found;
  asking.isOver = true;
  client.own.chosen = pool;
  giveUpWaiting(client, host, asking);
  ask(client, host, pool, asking, 'others');
}

function endSurveyIfDone(client: Client, host: Host, asking: Search): void {
  const { own } = client;
  if (!own.searches.includes(asking) || own.calls.some((call) => call.search === asking)) return;
  finish(client, host, asking);
  if (asking.found !== null) dialTo(client, host, asking, asking.found);
  else tryFailed(client, host, asking.dial, { why: 'NOMASTER', isFinal: own.habits.dialsInOneGo });
}

function dialTo(client: Client, host: Host, { dial, endsUs }: Search, master: Endpoint): void {
  changeMaster(client, host, master);
  connect(client, host, dial, master, endsUs);
}

const EXPIRED: Failure = { why: 'TIMEOUT', isFinal: true };

/** A sentinel that has been asked twice is left, whatever has come between. */
function endInVain(client: Client, host: Host, asking: Search): void {
  if (asking.stage === 'twice' && client.own.chosen !== null) leaveSentinel(client, host);
  finish(client, host, asking);
  tryFailed(client, host, asking.dial, EXPIRED);
}

/** Those that waited go on, and then the next in the queue. */
function finish(client: Client, host: Host, ended: Search): void {
  const { own } = client;
  own.searches = own.searches.filter((other) => other !== ended);
  if (own.choosing !== ended) return;
  own.choosing = null;
  for (const each of own.searches) if (each.stage === 'waits') askOnce(client, host, each);
  admit(client, host);
}

/** The dial that needs the answer is over; a sentinel that has been asked is still waited for. */
export function expire(client: Client, host: Host, expired: Search): void {
  expired.isOver = true;
  giveUpWaiting(client, host, expired);
}
