/** What each action and event puts into the grid of nodes. The reasons are left to the steps of `explain`. */

import { EVENTS, type EventName } from '../../../../models/events.ts';
import { lookUp } from '../../../../models/lookUp.ts';
import { isNumeric } from '../../../../models/network/address.ts';
import { actionTexts } from '../../../cli/runScreen/story.ts';
import { meaningOf } from '../../../domain/runResult/actions/classifyActions.ts';
import { parseInstance, parseVote } from '../../../domain/runResult/eventPayloads.ts';
import type { RunAction, RunEvent } from '../../../domain/runResult/runDocument.ts';
import { failedSwitchesOf, isRepeatedTilt } from '../../../domain/runResult/stateSpans.ts';
import type { ActionMeaning } from '../../../domain/scenario/actionMeaning.ts';
import {
  actionMentions,
  type EventContext,
  findEventNear,
  shortLabel,
} from '../../../explain/eventContext.ts';
import { podStep } from '../../../explain/podSteps.ts';

export type Colour = 'red' | 'yellow' | 'green' | 'plain';

export interface GridCell {
  readonly at: number;
  /** Empty for an action that names no node. */
  readonly node: string;
  readonly label: string;
  readonly colour: Colour;
  /** The text beside the row. Empty for an event of the protocol, which the steps explain. */
  readonly note: string;
  /** Whether the process stops running, or runs again. */
  readonly life: ActionMeaning['life'];
}

/** Without a note of its own, an event gets its meaning from the glossary. */
type Look = readonly [label: string, colour: Colour, note?: string];
type Looks = Readonly<Partial<Record<EventName, Look>>>;

/** The events of a failover, and those that need no words. */
const WITHOUT_NOTE: Looks = {
  '+monitor': ['monitor', 'plain'],
  '+slave': ['finds', 'plain'],
  '+sdown': ['SDOWN', 'red'],
  '-sdown': ['-SDOWN', 'green'],
  '+odown': ['ODOWN', 'red'],
  '-odown': ['-ODOWN', 'green'],
  '-tilt': ['-TILT', 'green'],
  '+try-failover': ['attempt', 'yellow'],
  '+vote-for-leader': ['vote', 'yellow'],
  '+elected-leader': ['LEADER', 'green'],
  '+selected-slave': ['selects', 'plain'],
  '+switch-master': ['SWITCH', 'green'],
  '+convert-to-slave': ['demotes', 'green'],
  '-failover-abort-not-elected': ['ABORT', 'red'],
  '-failover-abort-no-good-slave': ['ABORT', 'red'],
  '-failover-abort-slave-timeout': ['ABORT', 'red'],
  '-failover-abort-master-timeout': ['ABORT', 'red'],
  'role-changed': ['MASTER', 'green'],
  'replica-link-lost': ['no link', 'yellow'],
  'writes-accepted': ['accepts', 'green'],
  ready: ['ready', 'green'],
  loaded: ['loaded', 'green'],
};

const WITH_NOTE: Looks = {
  '-monitor': ['removed', 'yellow'],
  '+set': ['set', 'yellow'],
  '+reset-master': ['RESET', 'yellow'],
  '+reboot': ['reboot', 'yellow', 'sees a new run ID in INFO'],
  '+sentinel-address-switch': ['address', 'yellow'],
  '+fix-slave-config': ['fixes', 'green'],
  '+tilt': ['TILT', 'yellow'],
  '-slave-reconf-sent-timeout': ['timeout', 'yellow'],
  '+failover-end-for-timeout': ['TIMEOUT', 'yellow'],
  'user-failover': ['asked', 'yellow', 'receives SENTINEL FAILOVER'],
  'handover-requested': ['pauses', 'yellow'],
  'handover-aborted': ['ABORT', 'red'],
  'master-timeout': ['timeout', 'yellow'],
  'replica-timeout': ['timeout', 'yellow'],
  'partial-resync': ['in sync', 'green', 'partial resync'],
  'full-resync-done': ['in sync', 'green', 'full resync'],
  'writes-refused': ['refuses', 'red', '-NOREPLICAS: too few good replicas'],
  'writes-paused': ['pauses', 'yellow'],
  'client-buffer-overrun': ['drops', 'yellow'],
  'proxy-server-down': ['', 'yellow'],
  'proxy-server-up': ['', 'green'],
  loading: ['loading', 'yellow'],
  'shutdown-waits': ['waits', 'yellow'],
  'shutdown-refused': ['stays', 'yellow'],
  exited: ['exits', 'red'],
  'pod-terminating': ['ending', 'red'],
  'pod-evicted': ['evicted', 'red'],
  'eviction-blocked': ['stays', 'yellow'],
  'pod-removed': ['gone', 'yellow'],
  'pod-waiting': ['waits', 'yellow'],
  'pod-created': ['new pod', 'plain'],
  'pod-started': ['new IP', 'plain'],
  'pod-ready': ['Ready', 'green'],
  'pod-unready': ['unready', 'yellow'],
  'probe-failed': ['probe', 'red'],
  'hook-failed': ['hook', 'red'],
  'container-killed': ['SIGKILL', 'red'],
  'container-back-off': ['backoff', 'red'],
  'container-restarted': ['restart', 'yellow'],
};

/** A node logs these again with every retry or hello, so the grid shows only the first with each message. */
const RECURRING: Looks = {
  '+sentinel': ['+peer', 'plain'],
  '+sentinel-invalid-addr': ['address', 'yellow'],
  'config-not-saved': ['no save', 'yellow'],
  'resolve-failed': ['no DNS', 'yellow'],
  'scripts-unmodelled': ['script', 'yellow'],
  'fatal-config': ['refuses', 'red'],
  'replica-auth-failed': ['no auth', 'red'],
  'not-in-sync': ['no sync', 'red'],
  'full-resync-failed': ['no sync', 'red'],
  'disk-error': ['disk', 'red'],
};

const LOOKS: Looks = { ...WITHOUT_NOTE, ...WITH_NOTE, ...RECURRING };

const LIVES: Readonly<Record<string, ActionMeaning['life']>> = {
  ready: 'begins',
  '+monitor': 'begins',
  exited: 'ends',
  'fatal-config': 'ends',
};

const ACTION_COLOURS: Readonly<Record<ActionMeaning['effect'], Colour>> = {
  fault: 'red',
  repair: 'green',
  change: 'yellow',
  other: 'yellow',
};

/** An event that follows another event or an action within this time is its direct effect. */
const AT_ONCE_MS = 100;

/** The cells of a run in order of time. Without actions, they show the start-up. */
export function gridCellsOf(context: EventContext): GridCell[] {
  const { actions, events } = context.document;
  const startMs = actions.length === 0 ? -Infinity : Math.min(0, actions[0]!.t);
  const failedSwitches = failedSwitchesOf(events);
  const seen = new Set<string>();
  const cells = actions.flatMap((action) => actionCells(context, action));
  for (const event of events) {
    const look = lookUp(LOOKS, event.event);
    if (look === undefined || event.t < startMs) continue;
    const key = `${event.node} ${event.event} ${event.message}`;
    if (seen.has(key) || failedSwitches.has(event) || isImplied(context, event)) continue;
    if (Object.hasOwn(RECURRING, event.event)) seen.add(key);
    cells.push({
      at: event.t,
      node: event.node,
      label: labelOf(context, event) ?? look[0],
      colour: look[1],
      note: look[2] ?? noteOf(context, event),
      life: lookUp(LIVES, event.event),
    });
  }
  // The sort is stable, so at equal times an action stays before the events that it causes.
  return cells.sort((a, b) => a.at - b.at);
}

function actionCells(context: EventContext, action: RunAction): GridCell[] {
  const meaning = meaningOf(action);
  // The further arguments of a command may name other nodes.
  const targets = action.do === 'command' ? action.args.slice(0, 1) : action.args.flat();
  const nodes = targets.map(String).filter((name) => context.nodeLabels.shortNames.has(name));
  const cell = {
    at: action.t,
    label: meaning?.brief ?? action.do,
    colour: ACTION_COLOURS[meaning?.effect ?? 'other'],
    note: actionTexts(context, action).join('; '),
    life: meaning?.life,
  };
  if (nodes.length === 0) return [{ ...cell, node: '' }];
  return nodes.map((node) => ({ ...cell, node }));
}

/** True if another cell already says as much. */
function isImplied(context: EventContext, event: RunEvent): boolean {
  const { actions, events } = context.document;
  const { t, node, message } = event;
  const isNear = (name: EventName, of: string | null): boolean =>
    findEventNear(context, name, of, t, AT_ONCE_MS) !== undefined;
  const recentActions = actions.filter((action) => Math.abs(t - action.t) <= AT_ONCE_MS);
  switch (event.event) {
    case 'ready':
    case 'exited':
      return recentActions.some(
        (action) => actionMentions(action, node) && meaningOf(action)?.life === LIVES[event.event],
      );
    case 'user-failover':
      return recentActions.some((action) => action.do === 'command' && action.args[0] === node);
    case 'pod-terminating':
      return message === 'deleted';
    case 'replica-link-lost':
      return recentActions.length > 0 || isNear('role-changed', null);
    case '+try-failover':
      return isNear('+odown', node) || isNear('user-failover', node);
    case '+slave':
    case '-odown':
      return isNear('+switch-master', node);
    case '-sdown':
      // SENTINEL FAILOVER on Valkey 9 sets SDOWN for one tick, although the master replies (S-COORD-2).
      return isNear('user-failover', node);
    default:
      return isRepeatedTilt(events, event);
  }
}

/** The label of an event that names another node. Null if the label of its table applies. */
function labelOf(context: EventContext, { event, message }: RunEvent): string | null {
  if (event === '+vote-for-leader') return `vote ${shortLabel(context, parseVote(message).candidate)}`;
  if (event === 'role-changed' && message !== 'master') return 'replica';
  if (event === '+reboot') return `${shortLabel(context, parseInstance(message).host)} new`;
  if (event !== '+sdown' && event !== '-sdown') return null;
  const { type, host } = parseInstance(message);
  if (type === 'master') return null;
  const name = isNumeric(host) ? 'IP' : shortLabel(context, host);
  return `${name} ${event === '+sdown' ? 'down' : 'up'}`.trim();
}

function noteOf(context: EventContext, event: RunEvent): string {
  const { node, message } = event;
  const step = podStep({ context }, event);
  if (step !== null) return step.what;
  if (event.event === 'role-changed' && message !== 'master') return message.replace(' ', ' of ');
  if (Object.hasOwn(WITHOUT_NOTE, event.event)) return '';
  const { meaning, published } = EVENTS[event.event as EventName];
  // A node without a column, such as HAProxy, must be named.
  const text = context.nodeLabels.shortNames.has(node) ? meaning : `${node}: ${meaning}`;
  // What Sentinel publishes is the address of an instance, which is too long for a note.
  return published || message === '' ? text : `${text} (${message})`;
}
