/** The pools of connections: who may use one, and the dials that make them. */
import type { Host } from '../../../process.ts';
import { drawBelow } from '../../../random.ts';
import { closeLine, type Endpoint, NEVER, openLine } from '../application.ts';
import type { Call, Client, Dial, Failure, GoRedis, Member, Pool } from './state.ts';

// --- Connections ------------------------------------------------------------------------------------------------

/** `PoolSize` connections may be in use or being made at once. */
export function hasTurn({ own }: Client, pool: Pool): boolean {
  const { calls, dials, options } = own;
  return calls.length + dials.length < options.PoolSize || turnsTaken(own, pool) < options.PoolSize;
}

function turnsTaken(own: GoRedis, pool: Pool): number {
  let taken = inUse(own, pool);
  for (const dial of own.dials) if (dial.pool === pool && dial.purpose !== 'probe') taken++;
  return taken;
}

function inUse({ calls }: GoRedis, pool: Pool): number {
  let used = 0;
  for (const call of calls) if (call.pool === pool && (call.member !== null || call.step === 'takes')) used++;
  return used;
}

/** So many that have ended meanwhile are thrown away before a new one is made. */
const TRIES = 3;

/** An idle connection; null: there is none. */
export function takeIdle(client: Client, host: Host, pool: Pool): Member | null {
  for (let tries = 0; tries < TRIES; tries++) {
    const member = client.own.options.PoolFIFO ? pool.idle.shift() : pool.idle.pop();
    fill(client, host, pool);
    if (member === undefined) return null;
    if (isGood(client, host, member)) return member;
    closeLine(host, member.line);
  }
  return null;
}

function isGood({ own }: Client, host: Host, { line, madeUs, usedUs }: Member): boolean {
  const { ConnMaxLifetime, ConnMaxIdleTime } = own.options;
  return (
    line.connection !== 0 &&
    host.nowUs - madeUs <= (ConnMaxLifetime ?? NEVER) &&
    host.nowUs - usedUs < (ConnMaxIdleTime ?? NEVER)
  );
}

/** The command needs its connection no more. */
export function release(client: Client, host: Host, call: Call, isBroken: boolean): void {
  const { pool, member } = call;
  if (member === null) return;
  call.member = null;
  if (isBroken || pool.isClosed) {
    closeLine(host, member.line);
    fill(client, host, pool);
  } else {
    member.usedUs = host.nowUs;
    pool.idle.push(member);
  }
  passTurn(client, pool);
}

function passTurn({ own }: Client, pool: Pool): void {
  if (nextInTurn(own, pool) !== null) own.errands.push({ kind: 'turn', pool });
}

/** Whoever has waited longest. */
export function nextInTurn({ calls }: GoRedis, pool: Pool): Call | null {
  return calls.find((call) => call.step === 'turn' && call.pool === pool) ?? null;
}

/** Makes connections in advance, `MinIdleConns` of them. */
export function fill(client: Client, host: Host, pool: Pool): void {
  if (pool.idle.length < client.own.options.MinIdleConns) dialAhead(client, host, pool);
}

function dialAhead(client: Client, host: Host, pool: Pool): void {
  const { dials, options } = client.own;
  const { MinIdleConns, PoolSize } = options;
  if (pool.isClosed || pool.failedDials >= PoolSize) return;
  const coming = dials.filter((dial) => dial.pool === pool && dial.purpose === 'idle').length;
  const there = pool.idle.length + coming;
  const wanted = Math.min(MinIdleConns - there, PoolSize - there - inUse(client.own, pool));
  for (let i = 0; i < wanted && hasTurn(client, pool); i++) startDial(client, host, pool, 'idle', null);
}

export function closePool({ own }: Client, host: Host, pool: Pool): void {
  pool.isClosed = true;
  for (const { line } of pool.idle) closeLine(host, line);
  pool.idle.length = 0;
  for (const dial of own.dials) if (dial.pool === pool && dial.call === null) closeLine(host, dial.line);
  own.dials = own.dials.filter((dial) => dial.pool !== pool || dial.call !== null);
}

// --- Dials ------------------------------------------------------------------------------------------------------

const PROBE_PAUSE_US = 1_000_000;
/** Dials that began together do not go on in step: now the one fails first, now the other. */
const PAUSE_LATENESS_US = 400;

export function startDial(
  client: Client,
  host: Host,
  pool: Pool,
  purpose: Dial['purpose'],
  call: Call | null,
): void {
  const { options, habits, dials } = client.own;
  const endsUs =
    habits.dialsInOneGo && purpose !== 'probe' ? host.nowUs + (options.DialTimeout ?? NEVER) : NEVER;
  const dial: Dial = { pool, purpose, call, line: null, dueUs: NEVER, endsUs, failures: 0 };
  dials.push(dial);
  tryDial(client, host, dial);
}

function tryDial(client: Client, host: Host, dial: Dial): void {
  const { own } = client;
  const { sentinel } = dial.pool;
  const endsUs = Math.min(dial.endsUs, host.nowUs + (own.options.DialTimeout ?? NEVER));
  dial.dueUs = NEVER;
  if (sentinel === null) own.errands.push({ kind: 'search', dial, endsUs });
  else connect(client, host, dial, sentinel, endsUs);
}

export function connect(client: Client, host: Host, dial: Dial, endpoint: Endpoint, endsUs: number): void {
  dial.line = openLine(host, endpoint);
  dial.dueUs = endsUs;
  if (dial.line === null) tryFailed(client, host, dial, { why: 'UNREACHABLE', isFinal: false });
}

export function tryFailed(client: Client, host: Host, dial: Dial, failure: Failure): void {
  const { options, habits } = client.own;
  const { DialerRetries, DialerRetryTimeout } = options;
  closeLine(host, dial.line);
  dial.line = null;
  dial.pool.lastFailure = failure;
  const pauses = habits.dialsInOneGo ? DialerRetries : DialerRetries - 1;
  if (dial.purpose === 'probe' || (dial.failures++ < pauses && host.nowUs < dial.endsUs)) {
    const pauseUs = dial.purpose === 'probe' ? PROBE_PAUSE_US : (DialerRetryTimeout ?? 0);
    dial.dueUs = host.nowUs + pauseUs + drawBelow(client.luck, PAUSE_LATENESS_US);
  } else {
    dialFailed(client, host, dial);
  }
}

function dialFailed(client: Client, host: Host, dial: Dial): void {
  const { pool, call } = dial;
  const { own } = client;
  remove(client, dial);
  if (++pool.failedDials === own.options.PoolSize && !pool.isClosed)
    startDial(client, host, pool, 'probe', null);
  if (call !== null) own.errands.push({ kind: 'fail', call, failure: pool.lastFailure });
  passTurn(client, pool);
}

function remove({ own }: Client, dial: Dial): void {
  own.dials = own.dials.filter((other) => other !== dial);
}

export function dialled(client: Client, host: Host, dial: Dial): void {
  const { pool } = dial;
  remove(client, dial);
  if (dial.purpose === 'probe' || pool.isClosed) {
    if (dial.purpose === 'probe') pool.failedDials = 0;
    closeLine(host, dial.line);
    if (dial.call !== null)
      client.own.errands.push({ kind: 'fail', call: dial.call, failure: { why: 'CLOSED', isFinal: true } });
    return;
  }
  const line = dial.line!;
  const address = `${line.endpoint.host}:${line.endpoint.port}`;
  const member = { line, address, isGreeted: false, madeUs: host.nowUs, usedUs: host.nowUs };
  const call = dial.purpose === 'idle' ? null : (dial.call ?? waitingCall(client, pool));
  if (call === null) {
    pool.idle.push(member);
    passTurn(client, pool);
    return;
  }
  abandonDial(client, call);
  call.member = member;
  client.own.errands.push({ kind: 'use', call });
}

/** Whoever waited for this connection is gone: it is for the next. */
function waitingCall({ own }: Client, pool: Pool): Call | null {
  return own.calls.find((call) => call.pool === pool && call.step === 'dial' && call.member === null) ?? null;
}

/** The dial that the command waits for goes on by itself, and keeps its turn until it ends. */
export function abandonDial({ own }: Client, call: Call): void {
  for (const dial of own.dials) if (dial.call === call) dial.call = null;
}

/** An attempt whose time is over fails; after a pause the next one begins. */
export function onDue(client: Client, host: Host, dial: Dial): void {
  // 9.17 pauses after the last attempt, too.
  const isSpent = dial.purpose !== 'probe' && dial.failures >= client.own.options.DialerRetries;
  if (dial.line !== null) tryFailed(client, host, dial, timedOut(client));
  else if (isSpent) dialFailed(client, host, dial);
  else tryDial(client, host, dial);
}

/**
 * Go's error for a dial that runs into its time names the connection in two of three cases, as measured, and otherwise the time of whoever
 * asked for it, which 9.17 takes for the end of the search.
 */
function timedOut({ own, luck }: Client): Failure {
  const isFinal = own.habits.dialsInOneGo;
  return { why: 'TIMEOUT', isFinal, endsSearch: isFinal && drawBelow(luck, 3) === 0 };
}
