/** Finds the incidents of a master: periods in which it was unavailable or marked as down. */

import { isOverBeforeZero, isRepair, meaningOf } from '../domain/runResult/actions/classifyActions.ts';
import { parseSwitch } from '../domain/runResult/eventPayloads.ts';
import type { RunAction } from '../domain/runResult/runDocument.ts';
import { type DownSpan, downSpans } from '../domain/runResult/stateSpans.ts';
import { isPodAction } from '../domain/scenario/actionTable.ts';
import { formatList } from '../util/text/format.ts';
import { actionsOn } from './downDetectionSteps.ts';
import { downAfterOf, masterNodeAt, type RunEvidence } from './evidence.ts';

/** A period in which a master was unavailable, or marked as down (SDOWN) by at least one Sentinel. */
export interface Incident {
  readonly master: string;
  readonly host: string;
  readonly from: number;
  /** Null if the incident lasts to the end of the run. */
  readonly until: number | null;
  /** When the fault itself ended. The last Sentinel may keep the node marked as down a little longer. */
  readonly faultUntil: number | null;
  /** The faults and repairs of the node, in order. Empty if the run result records none. */
  readonly actions: readonly RunAction[];
  /** The node's condition for use in a title, such as `was down` or `was paused`. */
  readonly description: string;
  /** Each period in which a Sentinel had the node marked as down. */
  readonly sdowns: readonly DownSpan[];
}

interface MasterOutage {
  readonly host: string;
  readonly from: number;
  readonly until: number | null;
  /** The node's states in order, such as `was paused`. Empty if it was only marked as down. */
  readonly states: readonly string[];
  readonly faultUntil: number | null;
}

/** Outages of the same node that are closer together than this are merged. */
const MERGE_GAP_MS = 1000;

/** Returns the incidents of one master, in order. */
export function incidentsOf(evidence: RunEvidence, master: string): Incident[] {
  const sdowns = downSpans(evidence.document.events).filter(
    ({ began, type, master: name }) => began.event === '+sdown' && type === 'master' && name === master,
  );
  const outages = [
    ...faultOutages(evidence, master),
    ...stateOutages(evidence, master),
    ...sdowns.map(({ host, from, until }) => createOutage(host, from, until)),
  ];
  outages.sort((a, b) => a.from - b.from);
  // A pod that is back at a new address can stay silent for a Sentinel, which marks it as down only later.
  const hasNewAddresses = evidence.context.byEvent.has('pod-started');
  const silenceAfterRestartMs = hasNewAddresses ? (downAfterOf(evidence, master) ?? 0) : 0;
  const merged: MasterOutage[] = [];
  for (const outage of outages) {
    const gapMs = MERGE_GAP_MS + (outage.states.length === 0 ? silenceAfterRestartMs : 0);
    const index = merged.findIndex(
      ({ host, until }) => host === outage.host && (until === null || outage.from <= until + gapMs),
    );
    if (index < 0) merged.push(outage);
    else merged[index] = mergeOutages(merged[index]!, outage);
  }
  return merged.map(({ host, from, until, states, faultUntil }) => ({
    master,
    host,
    from,
    until,
    description: states.join(', then '),
    faultUntil,
    actions: actionsOn(evidence, host, from, until ?? evidence.document.durationMs),
    sdowns: sdowns.filter(
      (span) => span.host === host && span.from >= from - 0.02 && span.from <= (until ?? Infinity),
    ),
  }));
}

function mergeOutages(a: MasterOutage, b: MasterOutage): MasterOutage {
  const until = latest(a.until, b.until);
  if (b.states.length === 0) return { ...a, until };
  if (a.states.length === 0) {
    const states = b.from - a.from < MERGE_GAP_MS ? b.states : ['was marked as down', ...b.states];
    return { ...a, until, states, faultUntil: b.faultUntil };
  }
  const states = [...a.states, ...b.states].filter((each, index, all) => each !== all[index - 1]);
  return { ...a, until, states, faultUntil: latest(a.faultUntil, b.faultUntil) };
}

/** Returns the later of two end times, where null stands for the end of the run. */
function latest(a: number | null, b: number | null): number | null {
  return a === null || b === null ? null : Math.max(a, b);
}

/** Such a failover is part of the start-up, and its events are not those of the run. */
function isReplacedBeforeZero({ run }: RunEvidence, master: string, host: string): boolean {
  const switches = (run?.document.startUp ?? []).filter(({ event }) => event === '+switch-master');
  const last = switches.map(({ message }) => parseSwitch(message)).findLast((each) => each.master === master);
  return last !== undefined && last.to !== host;
}

function faultOutages(evidence: RunEvidence, master: string): MasterOutage[] {
  return evidence.document.actions.flatMap((action): MasterOutage[] => {
    if (isOverBeforeZero(action, evidence.document.actions)) return [];
    const host = masterNodeAt(evidence, master, action.t);
    if (host === null || !action.args.flat().includes(host)) return [];
    if (action.t < 0 && isReplacedBeforeZero(evidence, master, host)) return [];
    if (action.do === 'command') return sleepOutages(action, host);
    const meaning = meaningOf(action);
    if (meaning?.effect !== 'fault') return [];
    if (isPodAction(action.do)) return containerCrashOutages(evidence, action, host);
    const end = actionsOn(evidence, host, action.t, evidence.document.durationMs).find(
      (other) => isRepair(other) && other.do === meaning.endedBy,
    );
    const repairedAt = meaning.endedBy === null ? action.t : (end?.t ?? null);
    // On pods, `start` only allows a new pod to be created.
    const until = action.pods === undefined ? repairedAt : nextReadyAt(evidence, host, action.t);
    return [createOutage(host, action.t, until, faultDescription(action, host, meaning.meanwhile))];
  });
}

/** After any other action on pods, the outage begins when the server exits. */
function containerCrashOutages(evidence: RunEvidence, action: RunAction, host: string): MasterOutage[] {
  if (action.do !== 'crash-container') return [];
  return [createOutage(host, action.t, nextReadyAt(evidence, host, action.t), 'was down')];
}

function nextReadyAt({ context }: RunEvidence, node: string, from: number): number | null {
  return context.byEvent.get('ready')?.find((event) => event.node === node && event.t >= from)?.t ?? null;
}

function createOutage(host: string, from: number, until: number | null, ...states: string[]): MasterOutage {
  return { host, from, until, states, faultUntil: until };
}

function faultDescription(action: RunAction, host: string, condition: string): string {
  const beside = action.do === 'isolate' ? action.args.filter((node) => node !== host).map(String) : [];
  if (beside.length > 0) return `was partitioned from all nodes but ${formatList(beside)}`;
  const others = action.args.filter((arg) => Array.isArray(arg) && !arg.includes(host)).flat();
  return others.length === 0 ? condition : `${condition} from ${formatList(others.map(String))}`;
}

/** Returns the outage caused by a DEBUG SLEEP command, which blocks a server without any machine fault. */
function sleepOutages({ t, args, reply }: RunAction, host: string): MasterOutage[] {
  const [node, ...commandArgs] = args.map(String);
  const [, seconds] = /^DEBUG SLEEP ([\d.]+)$/i.exec(commandArgs.join(' ')) ?? [];
  const isRefused = typeof reply === 'string' && reply !== 'OK';
  if (node !== host || seconds === undefined || isRefused) return [];
  return [createOutage(host, t, t + Number(seconds) * 1000, `was blocked by DEBUG SLEEP ${seconds}`)];
}

/** States in which the master is unavailable: the start event, the end event and the description. */
const UNAVAILABLE_STATES = [
  ['loading', 'loaded', 'was loading its data'],
  ['exited', 'ready', 'was down'],
] as const;

function stateOutages(evidence: RunEvidence, master: string): MasterOutage[] {
  return UNAVAILABLE_STATES.flatMap(([began, ended, description]) =>
    (evidence.context.byEvent.get(began) ?? []).flatMap(({ t, node }) => {
      if (t < 0 || masterNodeAt(evidence, master, t) !== node) return [];
      const end = evidence.context.byEvent.get(ended)?.find((event) => event.node === node && event.t >= t);
      const until = end?.t ?? null;
      return until !== null && until - t < MERGE_GAP_MS ? [] : [createOutage(node, t, until, description)];
    }),
  );
}
