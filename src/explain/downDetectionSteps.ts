/**
 * Explanation steps for the detection of a master's failure: the faults, SDOWN on each Sentinel, and ODOWN.
 */

import { TILT_PERIOD_MS } from '../../models/sentinel/periods.ts';
import { describeAction, isFault, isRepair, meaningOf } from '../domain/runResult/actions/classifyActions.ts';
import { parseInstance, parseQuorum } from '../domain/runResult/eventPayloads.ts';
import type { RunAction, RunEvent } from '../domain/runResult/runDocument.ts';
import { isRepeatedTilt } from '../domain/runResult/stateSpans.ts';
import { isPodAction } from '../domain/scenario/actionTable.ts';
import { groupBy } from '../util/sorted.ts';
import { formatExactMs, formatList, formatMs, formatTime, pluralize } from '../util/text/format.ts';
import { unreachableText } from './electionSteps.ts';
import { actionMentions } from './eventContext.ts';
import { downAfterOf, eventsIn, type RunEvidence, viewAt } from './evidence.ts';
import { type Step, step, stepForNodes, withImportance } from './explanation.ts';
import {
  agreeingSentinels,
  knowsNoPeersOrReplicas,
  type MasterView,
  unreachablePeersOf,
} from './masterView.ts';
import type { SentinelObservation } from './observeRun.ts';
import { peerRefusalsOf } from './peerRefusals.ts';

/** Returns the step for a timeline action on a node. A partition names its two sides instead. */
export function actionStep(action: RunAction, node: string): Step {
  const [left, right] = action.args.filter((arg) => Array.isArray(arg)).map(formatList);
  const side = formatList(action.args.map(String));
  if (action.do === 'isolate' && action.args.length > 1)
    return step(action.t, null, `a network partition separates ${side} from all other nodes`);
  if (action.do === 'rejoin' && action.args.length > 1)
    return step(action.t, null, `${side} rejoin the network`);
  const meaning = meaningOf(action);
  if (right === undefined)
    return step(
      action.t,
      node,
      describeAction(action),
      meaning && !meaning.predicate ? { isClause: true } : {},
    );
  if (action.do === 'heal')
    return step(action.t, null, `the partition that separated ${left} from ${right} heals`);
  if (action.do === 'cut') return step(action.t, null, `a network partition separates ${left} from ${right}`);
  return step(action.t, null, `a one-way partition drops packets from ${left} to ${right}`);
}

/** Returns the faults and repairs that affect a node between `from` and `to`. */
export function actionsOn(evidence: RunEvidence, node: string, from: number, to: number): RunAction[] {
  return evidence.document.actions.filter(
    (action) =>
      action.t >= from &&
      action.t <= to &&
      (isFault(action) || isRepair(action)) &&
      (actionMentions(action, node) || (action.do === 'heal' && action.args.length === 0)),
  );
}

/**
 * Returns steps for the actions on nodes other than `host` up to `to`: faults still active at `from`, recent
 * clock jumps and all later actions. Also includes the Sentinels' TILT changes.
 */
export function otherNodeSteps(evidence: RunEvidence, host: string, from: number, to: number): Step[] {
  const { sentinels, redis } = evidence.context.nodeLabels;
  const others = [...sentinels, ...redis].filter((node) => node !== host);
  const actionSteps = evidence.document.actions.flatMap((action) => {
    const isClockJump = action.do === 'clock';
    if (action.t > to || !(isFault(action) || isRepair(action) || isClockJump)) return [];
    if (actionMentions(action, host) && (action.t >= from || action.pods !== undefined)) return [];
    const matters = (node: string) =>
      action.t >= from ||
      (isClockJump ? action.t >= from - TILT_PERIOD_MS : isFaultActive(evidence, action, node, from));
    return others
      .filter((node) => actionMentions(action, node) && matters(node))
      .map((node) => actionStep(action, node));
  });
  return withImportance('medium', [...actionSteps, ...tiltSteps(evidence, from, to)]);
}

function tiltSteps(evidence: RunEvidence, from: number, to: number): Step[] {
  const { events } = evidence.document;
  const changes = eventsIn(evidence, TILT_EVENTS, from - TILT_PERIOD_MS, to).filter(
    (event) => !isRepeatedTilt(events, event),
  );
  return changes.map(({ t, node, event }) =>
    event === '+tilt'
      ? step(t, node, 'enters TILT mode and takes no action for 30 s', {
          because: 'its clock jumped, or it was paused or blocked for more than 2 s',
          rule: 'S-TILT-1',
        })
      : step(t, node, 'leaves TILT mode', { rule: 'S-TILT-3' }),
  );
}

const START_EVENTS = new Set(['ready', '+monitor']);
const TILT_EVENTS = new Set(['+tilt', '-tilt']);

/** True if `fault` is a fault and no repair of the node follows it up to the time `by`. */
function isFaultActive(evidence: RunEvidence, fault: RunAction, node: string, by: number): boolean {
  if (!isFault(fault)) return false;
  // Kubernetes repairs these itself.
  if (isPodAction(fault.do))
    return !eventsIn(evidence, START_EVENTS, fault.t, by).some((event) => event.node === node);
  return !actionsOn(evidence, node, fault.t, by).some((action) => action !== fault && isRepair(action));
}

/** Returns the steps for `+sdown` and `+odown` events. The first SDOWN decides the timing; the others repeat it. */
export function detectionSteps(evidence: RunEvidence, events: readonly RunEvent[]): Step[] {
  const firstSdown = events.find(({ event }) => event === '+sdown');
  return events.map((event) =>
    event.event === '+sdown'
      ? { ...sdownStep(evidence, event), importance: event === firstSdown ? 'high' : 'low' }
      : { ...odownStep(evidence, event), importance: 'medium' },
  );
}

/** Returns the step for one Sentinel's `+sdown` event about a master. */
function sdownStep(evidence: RunEvidence, event: RunEvent): Step {
  const { master, host } = parseInstance(event.message);
  const view = viewAt(evidence, event.node, master, '+sdown', event.t);
  if (view === undefined) {
    const downAfter = downAfterOf(evidence, master);
    return step(event.t, event.node, `marks ${host} as down (SDOWN)`, {
      because:
        downAfter === null
          ? ''
          : `no valid reply within down-after-milliseconds (${formatExactMs(downAfter)})`,
      rule: 'S-SDOWN-5',
    });
  }
  return step(event.t, event.node, `marks ${host} as down (SDOWN)`, sdownReason(view));
}

function sdownReason(view: MasterView): Pick<Step, 'because' | 'rule' | 'numbers'> {
  const { silenceMs, silentSince, downAfterMs, roleReportedAt } = view;
  if (view.downReason === 'says-slave') {
    return {
      because: `${view.host} has reported itself as a replica since ${formatTime(roleReportedAt)}, for longer than down-after-milliseconds plus two INFO periods`,
      rule: 'S-SDOWN-5',
      numbers: { downAfterMs, roleReportedAtMs: roleReportedAt },
    };
  }
  if (view.downReason !== 'silent' || silentSince === null) {
    const because = `${view.host} restarted and has not replied with PONG since`;
    return { because, rule: 'S-SDOWN-8', numbers: {} };
  }
  const errors = view.answersWithErrors ? '. Its error replies do not count as valid' : '';
  const former =
    view.formerAddress === undefined
      ? ''
      : `. The Sentinel still uses the former address ${view.formerAddress}`;
  return {
    because: `no valid reply for ${formatMs(silenceMs)} (down-after-milliseconds is ${formatExactMs(downAfterMs)})${errors}${former}`,
    rule: view.answersWithErrors ? 'S-PING-4' : 'S-SDOWN-5',
    numbers: { silenceMs, downAfterMs, silentSinceMs: silentSince },
  };
}

/** Returns the step for one Sentinel's `+odown` event. */
function odownStep(evidence: RunEvidence, event: RunEvent): Step {
  const { master } = parseInstance(event.message);
  const view = viewAt(evidence, event.node, master, '+odown', event.t);
  const { agree = 0, needed: quorum = 0 } = parseQuorum(event.message) ?? {};
  const numbers = { agree, quorum };
  const what = `reaches the quorum (ODOWN) with ${pluralize(agree, 'Sentinel')}, ${quorum} required`;
  if (view === undefined) return step(event.t, event.node, what, { rule: 'S-ODOWN-1', numbers });
  const others = agreeingSentinels(view, event.node).slice(1);
  const because =
    others.length === 0
      ? 'with quorum 1, no other Sentinel has to agree'
      : `${formatList(others)} also reported the master as down`;
  return step(event.t, event.node, what, { because, rule: 'S-ODOWN-1', numbers });
}

/**
 * Explains why Sentinels that mark the master as down reach no quorum. Sentinels with the same reason share a
 * step.
 */
export function noQuorumSteps(evidence: RunEvidence, observations: readonly SentinelObservation[]): Step[] {
  const byReason = groupBy(observations, (observation) => noQuorumReason(evidence, observation));
  return [...byReason].map(([because, group]) => {
    const { t, view, node } = group[0]!;
    const agree = agreeingSentinels(view, node).length;
    const nodes = group.map((observation) => observation.node).sort();
    return stepForNodes(t, nodes, `cannot reach the quorum (${agree} of ${view.quorum} required Sentinels)`, {
      because,
      rule: knowsNoPeersOrReplicas(view) ? 'S-INFO-4' : 'S-ODOWN-1',
      numbers: { agree, quorum: view.quorum },
    });
  });
}

function noQuorumReason(evidence: RunEvidence, { node, view }: SentinelObservation): string {
  const { peers, host } = view;
  if (knowsNoPeersOrReplicas(view)) {
    return `no replica or other Sentinel has been discovered through ${host} since monitoring started or was reset`;
  }
  const notAgreeing = peers.filter(({ saysDown }) => !saysDown).map(({ name }) => name);
  const refusals = peerRefusalsOf(evidence, node, notAgreeing);
  const unreachablePeers = unreachablePeersOf(view).filter((name) => !refusals.names.includes(name));
  const disagree = notAgreeing.filter((name) => ![...unreachablePeers, ...refusals.names].includes(name));
  return [
    ...(peers.length === 0 ? ['no other Sentinel is known'] : []),
    ...(unreachablePeers.length > 0 ? [unreachableText(unreachablePeers)] : []),
    ...refusals.clauses,
    ...(disagree.length > 0
      ? [`${formatList(disagree)} did not report the master as down when last asked`]
      : []),
  ].join(', and ');
}
