/** Finds the start of an outage that consists of several faults. */
import { isOverBeforeZero, mayBeFault, meaningOf } from '../runResult/actions/classifyActions.ts';
import type { RunAction, RunDocument } from '../runResult/runDocument.ts';
import { sleepMs } from '../scenario/timeSpans.ts';

type OutageRun = Pick<RunDocument, 'actions' | 'events'>;

/** A server that is back for less than one tick of a Sentinel has not ended its outage. */
const MIN_RETURN_MS = 100;

function isBetween({ args }: RunAction, server: string, sentinel: string): boolean {
  const [left = [], right = []] = args.map((side) => [side].flat());
  return (
    (left.includes(server) && right.includes(sentinel)) || (left.includes(sentinel) && right.includes(server))
  );
}

/** True if the action keeps the server from answering this Sentinel. */
export function makesUnreachable(action: RunAction, server: string, sentinel: string): boolean {
  const { args } = action;
  const endedBy = meaningOf(action)?.endedBy;
  if (endedBy === 'heal') return isBetween(action, server, sentinel);
  if (!args.includes(server)) return false;
  if (endedBy === 'rejoin') return !args.includes(sentinel);
  return endedBy === 'start' || endedBy === 'resume' || sleepMs(args.slice(1)) > 0;
}

function faultEndAt(
  fault: RunAction,
  { actions, events }: OutageRun,
  server: string,
  sentinel: string,
): number {
  if (fault.do === 'command') return fault.t + sleepMs(fault.args.slice(1));
  const endedBy = meaningOf(fault)?.endedBy;
  const repair = actions
    .slice(actions.indexOf(fault) + 1)
    .find(
      (action) =>
        action.do === endedBy &&
        (endedBy === 'heal'
          ? !action.args.some(Array.isArray) || isBetween(action, server, sentinel)
          : action.args.includes(server)),
    );
  const endsWithProcess = endedBy === 'start' || endedBy === 'resume';
  return Math.min(repair?.t ?? Infinity, endsWithProcess ? restartAt(events, server, fault.t) : Infinity);
}

/** Until when an action can disturb `server`, or else the first node that it names. */
function effectEndAt(action: RunAction, run: OutageRun, server: string): number {
  if (action.do === 'network') return action.t + (action.remainingMs ?? Infinity);
  const node = action.args.flat().includes(server) ? server : String(action.args.flat()[0]);
  const endedBy = meaningOf(action)?.endedBy;
  if (endedBy === 'start' || endedBy === null) return restartAt(run.events, node, action.t);
  const otherSide = action.args.find((side) => Array.isArray(side) && !side.includes(node));
  return faultEndAt(action, run, node, String([otherSide].flat()[0]));
}

/** The actions that may be faults, without those that had ended before `at`. */
export function faultsLastingTo(run: OutageRun, server: string, at: number): RunAction[] {
  return run.actions.filter(
    (action) =>
      mayBeFault(action) &&
      action.remainingMs !== 0 &&
      !isOverBeforeZero(action, run.actions) &&
      (action.t >= at || effectEndAt(action, run, server) >= at),
  );
}

export function restartAt(events: OutageRun['events'], server: string, afterAt: number): number {
  return (
    events.find(({ t, node, event }) => t > afterAt && node === server && event === 'ready')?.t ?? Infinity
  );
}

/** Since when faults have kept the server from answering this Sentinel, without a break. Null if none does at `at`. */
export function unreachableSince(
  run: OutageRun,
  server: string,
  sentinel: string,
  at: number,
): number | null {
  const faults = run.actions
    .filter((action) => makesUnreachable(action, server, sentinel))
    .map((fault) => ({ from: fault.t, until: faultEndAt(fault, run, server, sentinel) }));
  const exits = run.events
    .filter(({ node, event }) => node === server && event === 'exited')
    .map(({ t }) => ({ from: t, until: restartAt(run.events, server, t) }));
  let since: number | null = null;
  for (const { from, until } of [...faults, ...exits].sort((a, b) => b.from - a.from))
    if (from <= at && until + MIN_RETURN_MS >= (since ?? at)) since = from;
  return since;
}
