/** For how long two servers that Sentinels know under one name took writes at a time: those of one of them are lost. */

import { meaningOf } from '../document/actions/actions.ts';
import { parseInstance } from '../document/payload.ts';
import type { RunDocument, RunEvent } from '../document/runDocument.ts';
import { firstMasters } from './firstMasters.ts';

/** What keeps a server from taking writes. */
type Obstacle = 'replica' | 'ended' | 'loading' | 'refusing';

/** What an event puts in the way, or (`-`) out of it. */
const CHANGES: ReadonlyMap<string, Obstacle | `-${Obstacle}`> = new Map([
  ['exited', 'ended'],
  ['shutdown-refused', '-ended'],
  ['ready', '-ended'],
  ['loading', 'loading'],
  ['loaded', '-loading'],
  ['writes-refused', 'refusing'],
  ['writes-accepted', '-refusing'],
]);

interface Change {
  readonly t: number;
  readonly node: string;
  readonly what: Obstacle | `-${Obstacle}`;
}

/** Milliseconds, for all names together. */
export function twoMastersMs(run: Pick<RunDocument, 'events' | 'actions' | 'final' | 'durationMs'>): number {
  if (!run.events.some(isPromotion)) return 0;
  const nameOf = namesOf(run.events);
  const masters = firstMasters(run);
  const obstacles = new Map(
    [...nameOf.keys()].map((node) => [node, new Set<Obstacle>(masters.has(node) ? [] : ['replica'])]),
  );
  let total = 0;
  let since = 0;
  const pass = (t: number) => {
    if (t <= since) return;
    total += (t - since) * rivals(obstacles, nameOf);
    since = t;
  };
  for (const { t, node, what } of changesOf(run)) {
    pass(t);
    if (what.startsWith('-')) obstacles.get(node)?.delete(what.slice(1) as Obstacle);
    else obstacles.get(node)?.add(what as Obstacle);
  }
  pass(run.durationMs);
  return total;
}

/** Servers that take writes, less one for each name. */
function rivals(
  obstacles: ReadonlyMap<string, ReadonlySet<Obstacle>>,
  nameOf: ReadonlyMap<string, string>,
): number {
  const taken = new Set<string>();
  let count = 0;
  for (const [node, own] of obstacles) {
    if (own.size > 0) continue;
    const name = nameOf.get(node)!;
    if (taken.has(name)) count++;
    else taken.add(name);
  }
  return count;
}

function isPromotion({ event, message }: RunEvent): boolean {
  return event === 'role-changed' && message === 'master';
}

/** Server → the name under which Sentinels first knew it. */
function namesOf(events: readonly RunEvent[]): Map<string, string> {
  const names = new Map<string, string>();
  for (const { message } of events) {
    const { type, host, master } = parseInstance(message);
    if ((type === 'master' || type === 'slave') && !names.has(host)) names.set(host, master);
  }
  return names;
}

function changesOf({ events, actions }: Pick<RunDocument, 'events' | 'actions'>): Change[] {
  const changes: Change[] = [];
  for (const action of actions) {
    const ends = meaningOf(action)?.life === 'ends';
    // Who is started again takes writes when it is ready.
    if (!ends && action.do !== 'resume') continue;
    const what = ends ? 'ended' : '-ended';
    for (const node of action.args.flat()) changes.push({ t: action.t, node: String(node), what });
  }
  for (const [index, each] of events.entries()) {
    const { t, node, event } = each;
    const what = event === 'role-changed' ? roleIn(each) : CHANGES.get(event);
    if (what !== undefined) changes.push({ t, node, what });
    if (event !== 'ready') continue;
    const later = events.slice(index + 1).filter((other) => other.node === node);
    changes.push({ t, node, what: roleAfterStart(later) }, { t, node, what: fenceAfterStart(later) });
  }
  return changes.sort((a, b) => a.t - b.t);
}

function roleIn(event: RunEvent): 'replica' | '-replica' {
  return isPromotion(event) ? '-replica' : 'replica';
}

/** It begins as its configuration file says, and a replica soon tries to connect; what changes its role does so too. */
function roleAfterStart(later: readonly RunEvent[]): 'replica' | '-replica' {
  const change = later.find(({ event }) => event === 'role-changed');
  const connecting = later.find(({ event }) => event === 'replica-connecting');
  if (connecting !== undefined && connecting.t < (change?.t ?? Infinity)) return 'replica';
  return change !== undefined && isPromotion(change) ? 'replica' : '-replica';
}

/** Until it first counts its replicas it has none, and says only then that it refuses writes (R-MINREP-1). */
function fenceAfterStart(later: readonly RunEvent[]): 'refusing' | '-refusing' {
  const first = later.find(({ event }) => event === 'writes-refused' || event === 'writes-accepted');
  return first?.event === 'writes-refused' ? 'refusing' : '-refusing';
}
