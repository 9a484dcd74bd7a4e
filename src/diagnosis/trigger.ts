/** Finds the trigger of a harm: the last action before it without which the harm does not begin. */

import { nodeIn } from '../domain/deployment/deployment.ts';
import { mainFullResyncOf } from '../domain/metrics/resyncs.ts';
import { promotionsOf } from '../domain/metrics/runMetrics.ts';
import { applicationClientsOf, gapsOfAll } from '../domain/metrics/writeOutage.ts';
import { isFault, isRepair, meaningOf } from '../domain/runResult/actions/classifyActions.ts';
import {
  actionSentence,
  plainFaultText,
  sentenceAbout,
} from '../domain/runResult/actions/timelineEntryText.ts';
import { commandName } from '../domain/runResult/actions/unsimulatedCommands.ts';
import type { LostWrite } from '../domain/runResult/lostWrites.ts';
import type { RunAction } from '../domain/runResult/runDocument.ts';
import { isOperation } from '../domain/scenario/operations.ts';
import { withActions } from '../domain/scenario/preparedRun.ts';
import type { TimelineEntry } from '../domain/scenario/scenario.ts';
import { isRedisWord } from '../domain/shown/commandSyntax.ts';
import { shownCommand } from '../domain/shown/shownCommand.ts';
import { type FigureName, figuresOf, LOSS_FIGURES, sizeOf } from '../explain/figures.ts';
import { escapeLine } from '../util/text/escapes.ts';
import { formatList, formatRoughTime, joinSentences } from '../util/text/format.ts';
import { toMs } from '../util/time.ts';
import { falseFailoverOf, minorityFailoverOf } from './harms.ts';
import { lossOnsetMs, lossPartsOf } from './lossParts.ts';
import { type ReplayedRun, shortReplay } from './replay.ts';

export interface Trigger {
  readonly atMs: number;
  /** The action and its time, as a clause. */
  readonly text: string;
  /** Set if a fault did no harm until a command, such as BGSAVE on a full disk: the time of that command. */
  readonly commandAtMs?: number;
}

interface Onset {
  /** No later action can have started the harm. */
  readonly latestMs: number;
  /** The start of the outage, for downtime. An action from this time on has stopped the very next write. */
  readonly earliestMs?: number;
  occursIn(other: ReplayedRun): boolean;
}

/**
 * The tolerance for the start of a harm: leaving out an unrelated action shifts timers by up to this much.
 */
const SHIFT_MS = 1500;
const MAX_REPLAYS = 4;

function downtimeOnsetOf({ breakdown, prepared }: ReplayedRun): Onset {
  const { client, fromMs, ms } = breakdown()!;
  const writeMs = (prepared.scenario.clients.find(({ name }) => name === client)?.writeUs ?? 0) / 1000;
  const sampleMs = fromMs + Math.min(SHIFT_MS, ms / 2);
  return {
    earliestMs: fromMs,
    // A gap begins at the last acknowledged write, so the action can come up to two write periods later.
    latestMs: fromMs + Math.min(ms, 2 * writeMs),
    occursIn: ({ document }) =>
      gapsOfAll(applicationClientsOf(document, client)).some(
        ([from, to]) => from < sampleMs && sampleMs < to,
      ),
  };
}

function onsetOf(figure: FigureName, run: ReplayedRun): Onset {
  if (figure === 'downtimeMs') return downtimeOnsetOf(run);
  const occursIn = (other: ReplayedRun): boolean =>
    2 * sizeOf(figuresOf(other)[figure]) > sizeOf(figuresOf(run)[figure]);
  const [loss] = LOSS_FIGURES.includes(figure) && run.evictedKeys() === 0 ? lossPartsOf(run) : [];
  if (loss !== undefined) {
    const beginsAlike = (write: LostWrite): boolean => Math.abs(lossOnsetMs(write) - loss.onsetMs) < SHIFT_MS;
    // Writes in flight precede the crash that loses them.
    return {
      latestMs: loss.takeoverMs ?? loss.onsetMs + SHIFT_MS,
      occursIn: (other) => occursIn(other) && other.lostWrites().some(beginsAlike),
    };
  }
  const { durationMs, fullResyncs } = run.document;
  if (figure === 'fullResyncs') return { latestMs: mainFullResyncOf(fullResyncs)?.t ?? durationMs, occursIn };
  if (figure === 'failoverMs') return { latestMs: promotionsOf(run.document)[0]!.tryAt, occursIn };
  if (figure !== 'falseFailovers') return { latestMs: durationMs, occursIn };
  const failover = minorityFailoverOf(run) ?? falseFailoverOf(run);
  const count = promotionsOf(run.document).length;
  return {
    latestMs: failover?.sdownAt ?? durationMs,
    occursIn: ({ document }) => promotionsOf(document).length >= count,
  };
}

function actionText(action: RunAction, { document, prepared }: ReplayedRun): string {
  const { args } = action;
  const [left, right] = args.flatMap((arg) => (Array.isArray(arg) ? formatList(arg) : []));
  if (action.do === 'command') {
    const words = args.slice(1).map(String);
    const receivers = document.actions
      .filter(
        (each) => each.t === action.t && each.do === 'command' && each.args.slice(1).join() === words.join(),
      )
      .map((each) => String(each.args[0]));
    return `${formatList(receivers)} ${receivers.length === 1 ? 'receives' : 'receive'} ${escapeLine(commandName(words))}`;
  }
  if (action.do === 'cut-one-way') return `packets from ${left} to ${right} are dropped`;
  if (action.do === 'cut') return `a partition separates ${left} from ${right}`;
  const isNode = (name: string): boolean =>
    nodeIn(prepared.scenario.deployment, name) !== undefined ||
    document.clients.some((each) => each.name === name);
  const meaning = meaningOf(action)!;
  const nodes = action.pods ?? args.map(String).filter(isNode);
  if (nodes.length === 0) return meaning.description;
  if (action.pods || meaning.plainPredicate === undefined) return actionSentence(nodes, meaning);
  return sentenceAbout(nodes, meaning.plainPredicate);
}

export function triggerFrom(action: RunAction, run: ReplayedRun): Trigger {
  return { atMs: action.t, text: `at ${formatRoughTime(action.t)}, ${actionText(action, run)}` };
}

/**
 * The trigger for a whole operation, such as a rolling restart, since a replay cannot leave out one of its
 * steps.
 */
function triggerOfOperation(entry: TimelineEntry): Trigger {
  const atMs = toMs(entry.atUs);
  return { atMs, text: `at ${formatRoughTime(atMs)}, ${plainFaultText(entry)}` };
}

/** The entry that has the action, or the operation of which it is a step. */
function entryOf(action: RunAction, timeline: readonly TimelineEntry[]): TimelineEntry | undefined {
  // The action has the original name of a renamed command.
  const hasWords = ({ verb }: TimelineEntry): boolean => {
    if (verb.do !== 'command') return true;
    const [name = '', ...args] = verb.words;
    const shown = shownCommand([isRedisWord(name) ? name : String(action.args[1]), ...args]);
    return shown.slice(0, 3).join() === action.args.slice(1, 4).join();
  };
  const hasTarget = ({ verb }: TimelineEntry): boolean =>
    'target' in verb && verb.target.some((name) => action.args.includes(name));
  const likenessOf = (entry: TimelineEntry): number => 2 * Number(hasWords(entry)) + Number(hasTarget(entry));
  const own = timeline
    .filter(({ atUs, verb }) => toMs(atUs) === action.t && verb.do === action.do)
    .sort((a, b) => likenessOf(a) - likenessOf(b));
  return own.at(-1) ?? timeline.findLast(({ atUs, verb }) => toMs(atUs) <= action.t && isOperation(verb.do));
}

/**
 * The entries that send the same command at the same time. A command to several roles can take several
 * entries.
 */
function entriesAlike(entry: TimelineEntry, timeline: readonly TimelineEntry[]): TimelineEntry[] {
  if (entry.verb.do !== 'command') return [entry];
  const words = entry.verb.words.join();
  return timeline.filter(
    ({ atUs, verb }) => atUs === entry.atUs && verb.do === 'command' && verb.words.join() === words,
  );
}

/**
 * The trigger of the harm `figure`. Undefined if the harm occurs without any action, or `MAX_REPLAYS` replays
 * do not find one.
 */
export function findTrigger(figure: FigureName, run: ReplayedRun): Trigger | undefined {
  const { latestMs, earliestMs = Infinity, occursIn } = onsetOf(figure, run);
  const { actions, seed } = run.document;
  const { timeline } = run.withActualDuration.scenario;
  const earlier = actions.filter((each) => each.t <= latestMs && !isRepair(each) && each.remainingMs !== 0);
  const commands = earlier.filter((each) => each.do === 'command');
  // For a spoilt failover, suspect commands first. A fault may only reveal the damage of a command, as when
  // it closes the connections that were opened with an old password.
  const candidates =
    figure === 'spoiltFailover' ? [...earlier.filter((each) => each.do !== 'command'), ...commands] : earlier;
  const immediate = candidates.filter(({ t }) => t >= earliestMs);
  if (immediate.length === 1 && candidates.length === 1) return triggerFrom(immediate[0]!, run);
  const occursWithout = (entries: readonly TimelineEntry[]): boolean => {
    const rest = timeline.filter((each) => !entries.includes(each));
    return occursIn(shortReplay(withActions(run.withActualDuration, rest), seed));
  };
  const removed = new Set<TimelineEntry>();
  for (const action of candidates.toReversed()) {
    const entry = entryOf(action, timeline);
    if (entry === undefined) return undefined;
    if (removed.has(entry)) continue;
    if (removed.size === MAX_REPLAYS) return undefined;
    removed.add(entry);
    if (occursWithout([...removed].flatMap((each) => entriesAlike(each, timeline)))) continue;
    if (isOperation(entry.verb.do) && action.t < earliestMs) return triggerOfOperation(entry);
    const trigger = triggerFrom(action, run);
    const fault = candidates.findLast(
      (each) => action.do === 'command' && each.t < action.t && isFault(each),
    );
    const faultEntry = fault && entryOf(fault, timeline);
    if (faultEntry === undefined || occursWithout([faultEntry])) return trigger;
    const { atMs, text } = triggerFrom(fault!, run);
    return { atMs, text: joinSentences([text, trigger.text]), commandAtMs: action.t };
  }
  return undefined;
}
