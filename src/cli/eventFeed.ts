/**
 * Reports new cluster events in `shell` and `serve`: one sentence per event, merged across the nodes that
 * logged it.
 */

import type { EventName } from '../../models/events.ts';
import type { Deployment } from '../domain/deployment/deployment.ts';
import { describeAction } from '../domain/runResult/actions/classifyActions.ts';
import type { RunAction, RunEvent } from '../domain/runResult/runDocument.ts';
import type { SimulationEvent } from '../engine/world.ts';
import { toRunEvents } from '../simulation/run/eventRecorder.ts';
import { nodeNamingOf } from '../simulation/run/lazyRunResult.ts';
import type { Simulation } from '../simulation/run/simulation.ts';
import { formatList, formatTime } from '../util/text/format.ts';
import type { Paint } from '../util/text/terminalColours.ts';
import { PAGE_WIDTH, wrap } from '../util/text/wrap.ts';

interface MergedEvent extends RunEvent {
  readonly nodes: string[];
}

/**
 * Builds an event's sentence. `who`: the nodes that logged the event; `s`: the verb ending, `s` or empty;
 * `what`: the instance that the event is about, or its message.
 */
type SentenceTemplate = (who: string, s: string, what: string) => string;

/** Sentences for the events that matter to users of the cluster. Other events appear only in the logs. */
const SENTENCES: Readonly<Partial<Record<EventName, SentenceTemplate>>> = {
  '+sdown': (who, s, what) => `${who} mark${s} ${what} as down`,
  '-sdown': (who, s, what) => `${who} no longer mark${s} ${what} as down`,
  '+odown': (_who, _s, what) => `a quorum of Sentinels agrees that ${what} is down`,
  '+tilt': (who, s) => `${who} enter${s} TILT mode for 30 s after a pause or clock jump`,
  '+elected-leader': (who, s) => `${who} win${s} the leader election`,
  '-failover-abort-not-elected': (who, s) => `${who} get${s} too few votes and abort${s} the failover`,
  '-failover-abort-master-timeout': (who, s) =>
    `${who} abort${s} the failover: FAILOVER was not sent in time`,
  '-failover-abort-no-good-slave': (who, s) => `${who} find${s} no replica eligible for promotion`,
  '+switch-master': (who, s, what) => `${who} now report${s} ${what} as master`,
  '+convert-to-slave': (who, s, what) => `${who} reconfigure${s} ${what} as a replica`,
  'role-changed': (who, s, what) =>
    what === 'master'
      ? `${who} become${s} a master`
      : `${who} replicate${s} from ${what.replace('replica ', '')}`,
  'handover-requested': (who, s) => `${who} pause${s} writes until a replica can take over`,
  'handover-aborted': (who, s, what) => `${who} abort${s} the handover: ${what}`,
  'replica-link-lost': (who, s) => `${who} lose${s} the link to the master`,
  'replica-auth-failed': (who) => `the master rejects the password of ${who}`,
  'partial-resync': (who, s) => `${who} continue${s} with a partial resync`,
  'full-resync-done': (who, s) => `${who} complete${s} a full resync`,
  'writes-refused': (who, s) => `${who} refuse${s} writes (-NOREPLICAS)`,
  'writes-accepted': (who, s) => `${who} accept${s} writes again`,
  'disk-error': (who, _s, what) => `${who}: ${what}`,
  'fatal-config': (who, s, what) => `${who} reject${s} the configuration: ${what}`,
  ready: (who, s) => `${who} accept${s} connections`,
  exited: (who, s) => `${who} exit${s}`,
};

const TIME_WIDTH = 11;
const INDENT = TIME_WIDTH + 2;

/**
 * Returns the instance name of a Sentinel event, the new master of `+switch-master`, or else the whole
 * message.
 */
function subjectOf({ event, message }: RunEvent): string {
  const words = message.split(' ');
  if (event === '+switch-master') return words[3] ?? '';
  if (!/^[+-]/.test(event)) return message;
  // Sentinel names a replica by its address, which is empty if the hostname does not resolve.
  return (words[0] === 'sentinel' ? words[1] : words[2]) || 'a replica whose hostname does not resolve';
}

/** Formats the nodes that logged an event, as a list or as `all Sentinels`. */
function formatNodes(nodes: readonly string[], { sentinels }: Deployment): string {
  const areAll = nodes.length > 1 && sentinels.length === nodes.length;
  return areAll && sentinels.every(({ name }) => nodes.includes(name)) ? 'all Sentinels' : formatList(nodes);
}

function eventLines(item: MergedEvent, deployment: Deployment, paint: Paint): string[] {
  const sentence = SENTENCES[item.event as EventName]!;
  const who = formatNodes(item.nodes, deployment);
  const text = sentence(who, item.nodes.length === 1 ? 's' : '', subjectOf(item));
  return timedLines(item.t, `${text} (${item.event})`, paint);
}

function timedLines(atMs: number, text: string, paint: Paint): string[] {
  return wrap(text, PAGE_WIDTH - INDENT).map((line, index) =>
    index === 0
      ? `${paint.dim(formatTime(atMs).padStart(TIME_WIDTH))}  ${line}`
      : `${' '.repeat(INDENT)}${line}`,
  );
}

/** A command is shown without its arguments, which may hold a password. */
function actionText(action: RunAction, names: ReadonlyMap<string, unknown>): string {
  if (action.do === 'command') return `${action.args[0]} receives ${action.args[1]}`;
  const subjects = action.args.filter((arg) => typeof arg === 'string' && names.has(arg));
  return [subjects.join(', '), describeAction(action)].join(subjects.length > 1 ? ': each ' : ' ').trim();
}

/** SENTINEL FAILOVER on Valkey 9 sets SDOWN for one tick without an event, although the master replies (S-COORD-2). */
function isUnannouncedSdownEnd(end: SimulationEvent, all: readonly SimulationEvent[]): boolean {
  if (end.event !== '-sdown') return false;
  const previous = all
    .slice(0, all.indexOf(end))
    .findLast(
      ({ node, event, message }) => node === end.node && event.endsWith('sdown') && message === end.message,
    );
  return previous?.event !== '+sdown';
}

/** Formats the events that occurred since the previous read. */
export class EventFeed {
  readonly #simulation: Simulation;
  #readCount = 0;
  #actionCount = 0;

  constructor(simulation: Simulation) {
    this.#simulation = simulation;
    this.skip();
  }

  /** Marks all events so far as read. */
  skip(): void {
    this.#readCount = this.#simulation.recorder.announcements.length;
  }

  readNew(paint: Paint): string[] {
    const { deployment } = this.#simulation.cluster.scenario;
    return this.#takeEvents().flatMap((item) => eventLines(item, deployment, paint));
  }

  /** Like `readNew`, with the timeline's actions among the events. */
  readNewWithActions(paint: Paint): string[] {
    const { timeline, cluster } = this.#simulation;
    const actions = timeline.actions(this.#actionCount);
    this.#actionCount = timeline.appliedCount;
    return [
      ...actions.map((action) => ({
        t: action.t,
        lines: timedLines(action.t, actionText(action, cluster.processByName), paint),
      })),
      ...this.#takeEvents().map((item) => ({
        t: item.t,
        lines: eventLines(item, cluster.scenario.deployment, paint),
      })),
    ]
      .sort((one, other) => one.t - other.t)
      .flatMap(({ lines }) => lines);
  }

  #takeEvents(): MergedEvent[] {
    const { recorder, cluster, zeroUs } = this.#simulation;
    const fresh = recorder.announcements
      .slice(this.#readCount)
      .filter((each) => each.event in SENTENCES && !isUnannouncedSdownEnd(each, recorder.announcements));
    this.skip();
    const items = new Map<string, MergedEvent>();
    for (const event of toRunEvents(fresh, nodeNamingOf(cluster), zeroUs).events) {
      const key = `${event.event} ${subjectOf(event)}`;
      const existing = items.get(key);
      if (existing === undefined) items.set(key, { ...event, nodes: [event.node] });
      else if (!existing.nodes.includes(event.node)) existing.nodes.push(event.node);
    }
    return [...items.values()];
  }
}
