/** The faults and actions of a run as its user counts them, and their names. */

import { nodeIn } from '../domain/deployment/deployment.ts';
import { conditionsText } from '../domain/runResult/actions/actionDescriptions.ts';
import { isRepair, meaningOf, toRecordedAction } from '../domain/runResult/actions/classifyActions.ts';
import {
  actionSentence,
  namesText,
  plainFaultText,
  sentenceAbout,
} from '../domain/runResult/actions/timelineEntryText.ts';
import { commandName } from '../domain/runResult/actions/unsimulatedCommands.ts';
import type { RunAction } from '../domain/runResult/runDocument.ts';
import type { ActionName } from '../domain/scenario/actionTable.ts';
import { ALL_NODES } from '../domain/scenario/operations.ts';
import { actionDurationUs, type TimelineEntry } from '../domain/scenario/scenario.ts';
import { isRedisWord } from '../domain/shown/commandSyntax.ts';
import { shownCommand } from '../domain/shown/shownCommand.ts';
import { escapeLine } from '../util/text/escapes.ts';
import { formatList, formatRoughTime } from '../util/text/format.ts';
import { toMs } from '../util/time.ts';
import type { ReplayedRun } from './replay.ts';

/** A fault with the action that ends it, an operation, or one command to several nodes. */
export interface TimelineStep {
  readonly entries: readonly TimelineEntry[];
  readonly atMs: number;
  /** What happens and when, as a clause. */
  readonly text: string;
  /** The same as a noun phrase. */
  readonly name: string;
}

/** Other actions are named as in a scenario. */
const NOUNS: Partial<Record<ActionName, string>> = {
  kill: 'crash',
  stop: 'shutdown',
  isolate: 'partition',
  cut: 'partition',
  'cut-one-way': 'one-way partition',
  clock: 'clock jump',
  'power-off': 'power loss',
  disk: 'full disk',
  names: 'DNS outage',
  'crash-container': 'container crash',
  'delete-pod': 'deletion',
  recreate: 're-creation',
  deploy: 'rollout',
  'add-node': 'addition',
  'remove-node': 'removal',
  login: 'new login',
  'redis-cli': 'redis-cli call',
};

const targetOf = ({ verb }: TimelineEntry): readonly string[] => ('target' in verb ? verb.target : []);

function endsFault(entry: TimelineEntry, fault: TimelineEntry): boolean {
  if (!targetOf(entry).every((name) => targetOf(fault).includes(name))) return false;
  if (fault.verb.do === 'remove-node' && entry.verb.do === 'add-node') return true;
  const action = toRecordedAction(entry.verb);
  return isRepair(action) && meaningOf(toRecordedAction(fault.verb))?.endedBy === action.do;
}

/** True if `entry` sends the command of `group` to further nodes, at the same time or as the next action. */
function continuesCommand(entry: TimelineEntry, group: readonly TimelineEntry[], isNext: boolean): boolean {
  const { atUs, verb } = group[0]!;
  if (entry.verb.do !== 'command' || verb.do !== 'command') return false;
  if (entry.verb.words.join(' ') !== verb.words.join(' ')) return false;
  if (entry.atUs === atUs) return true;
  return isNext && !group.flatMap(targetOf).some((name) => targetOf(entry).includes(name));
}

/** A repair that ends several faults belongs to none: without one of them, it has nothing to do for that one. */
function groupsOf(timeline: readonly TimelineEntry[]): TimelineEntry[][] {
  const groups: TimelineEntry[][] = [];
  // An entry that still awaits its event has never happened.
  for (const entry of timeline.filter(({ after }) => after === undefined)) {
    const group = groups.findLast(
      (each) => endsFault(entry, each[0]!) || continuesCommand(entry, each, each === groups.at(-1)),
    );
    if (group !== undefined) group.push(entry);
    else if (!isRepair(toRecordedAction(entry.verb))) groups.push([entry]);
  }
  return groups;
}

function isCommandOf({ t, do: kind, args }: RunAction, { atUs, verb }: TimelineEntry): boolean {
  if (kind !== 'command' || verb.do !== 'command' || t !== toMs(atUs)) return false;
  // The action has the original name of a renamed command.
  const [name = '', ...rest] = verb.words;
  const shown = shownCommand([isRedisWord(name) ? name : String(args[1]), ...rest]);
  return shown.slice(0, 4).join() === args.slice(1, 5).join();
}

type StepWords = Pick<TimelineStep, 'text' | 'name'>;

function commandWordsOf(actions: readonly RunAction[]): StepWords {
  const receivers = [...new Set(actions.map(({ args }) => String(args[0])))];
  const name = escapeLine(commandName(actions[0]!.args.slice(1).map(String)));
  if (receivers.length > 1) return { text: `${formatList(receivers)} receive ${name}`, name };
  return { text: `${receivers[0]} receives ${name}`, name: `${name} on ${receivers[0]}` };
}

/** The faults of the same kind and time, with this one. */
function twinsOf({ atUs, verb }: TimelineEntry, { withActualDuration }: ReplayedRun): TimelineEntry[] {
  return withActualDuration.scenario.timeline.filter(
    (each) => each.atUs === atUs && each.verb.do === verb.do && !isRepair(toRecordedAction(each.verb)),
  );
}

/** The action of the run result, which has nodes in place of roles. An operation has none. */
function actionOf(entry: TimelineEntry, run: ReplayedRun): RunAction | undefined {
  const alike = run.document.actions.filter(
    (each) =>
      each.t === toMs(entry.atUs) && each.do === entry.verb.do && !isRepair(each) && each.remainingMs !== 0,
  );
  return alike[twinsOf(entry, run).indexOf(entry)];
}

function nodesOf({ pods, args }: RunAction, { document, prepared }: ReplayedRun): readonly string[] {
  const isNode = (name: string): boolean =>
    nodeIn(prepared.scenario.deployment, name) !== undefined ||
    document.clients.some((each) => each.name === name);
  return pods ?? args.filter((arg) => typeof arg === 'string').filter(isNode);
}

function actionText(action: RunAction, nodes: readonly string[]): string {
  const [left, right] = action.args.flatMap((arg) => (Array.isArray(arg) ? formatList(arg) : []));
  if (action.do === 'cut-one-way') return `packets from ${left} to ${right} are dropped`;
  if (action.do === 'cut') return `a partition separates ${left} from ${right}`;
  const meaning = meaningOf(action)!;
  if (nodes.length === 0) return meaning.description;
  if (action.pods || meaning.plainPredicate === undefined) return actionSentence(nodes, meaning);
  return sentenceAbout(nodes, meaning.plainPredicate);
}

function nameOf(entry: TimelineEntry, nodes: readonly string[]): string {
  const { verb } = entry;
  if (verb.do === 'network') return `the network change (${conditionsText(verb.conditions)})`;
  const noun = `the ${NOUNS[verb.do] ?? verb.do.replace('-', ' ')}`;
  if (nodes.length === 0) return noun;
  return `${noun} of ${nodes.includes(ALL_NODES) ? 'all nodes' : namesText(nodes)}`;
}

/** A restart stops its nodes at once, so the run result shows for which ones a role has stood. */
function withNodes(entry: TimelineEntry, run: ReplayedRun): TimelineEntry {
  const { atUs, verb } = entry;
  if ((verb.do !== 'restart' && verb.do !== 'recreate') || verb.target.includes(ALL_NODES)) return entry;
  const [stop, other] = run.document.actions.filter((each) => each.t === toMs(atUs) && each.do === 'stop');
  return stop && !other ? { atUs, verb: { ...verb, target: nodesOf(stop, run) } } : entry;
}

function wordsOf(entries: readonly TimelineEntry[], run: ReplayedRun): StepWords {
  const commands = run.document.actions.filter((action) => entries.some((each) => isCommandOf(action, each)));
  if (commands.length > 0) return commandWordsOf(commands);
  const entry = withNodes(entries[0]!, run);
  const action = entry.verb.do === 'command' ? undefined : actionOf(entry, run);
  if (action === undefined) return { text: plainFaultText(entry), name: nameOf(entry, targetOf(entry)) };
  const nodes = nodesOf(action, run);
  const text = actionText(action, nodes);
  if (action.do !== 'names' && !('groups' in entry.verb)) return { text, name: nameOf(entry, nodes) };
  // These faults have long lists of nodes, which only tell apart two at the same time.
  if (twinsOf(entry, run).length === 1) return { text, name: nameOf(entry, []) };
  const sides = action.args.flatMap((arg) => (Array.isArray(arg) ? namesText(arg) : []));
  return { text, name: nameOf(entry, sides.length === 0 ? nodes : [sides.join(' from ')]) };
}

/** A fault that has ended before time zero or in a set-up, such as an earlier failover, is part of the start-up. */
function isOfStartUp(entries: readonly TimelineEntry[], { setUpMs = 0 }: ReplayedRun): boolean {
  const { atUs, verb } = entries.at(-1)!;
  const forUs = isRepair(toRecordedAction(verb)) ? 0 : actionDurationUs(verb);
  return forUs !== null && atUs + forUs < 1000 * setUpMs;
}

export function stepsOf(run: ReplayedRun): TimelineStep[] {
  const groups = groupsOf(run.withActualDuration.scenario.timeline).filter((each) => !isOfStartUp(each, run));
  return groups.map((entries) => {
    const atMs = toMs(entries[0]!.atUs);
    const { text, name } = wordsOf(entries, run);
    const time = `at ${formatRoughTime(atMs)}`;
    return { entries, atMs, text: `${time}, ${text}`, name: `${name} ${time}` };
  });
}
