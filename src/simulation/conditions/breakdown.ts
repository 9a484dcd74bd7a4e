/** Splits a write outage by the condition that was not met, from the state of one replay. */

import type { SourcedSetting } from '../../domain/deployment/config/settingOrigin.ts';
import { originText } from '../../domain/deployment/config/settingOrigin.ts';
import { applicationClientsOf, type Gap, writeDowntimeOf } from '../../domain/metrics/writeOutage.ts';
import type { RunClient, RunDocument } from '../../domain/runResult/runDocument.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { ClientPlan } from '../../domain/scenario/scenario.ts';
import { groupBy } from '../../util/sorted.ts';
import { asLowerBound, formatDowntime, joinSentences } from '../../util/text/format.ts';
import { simulateLazily } from '../run/simulate.ts';
import { Simulation } from '../run/simulation.ts';
import { FAILOVER_CONDITIONS } from './failoverConditions.ts';
import { masterProblemText } from './failoverReasons.ts';
import { isTimerForestalled } from './forestalledTimers.ts';
import { citeSetting, type GoverningSetting, governingSettingOf } from './governingSetting.ts';
import type { RunInstant } from './unavailableNodes.ts';
import { conditionNamed, unmetConditionOf } from './writeConditions.ts';
import { type WriteFacts, writeFactsOf } from './writeFacts.ts';

export interface DowntimePart {
  /** Its name in docs/reference/downtime.md. */
  readonly condition: string;
  readonly text: string;
  readonly ms: number;
  /** When it applied, in ms after time zero. */
  readonly spans: readonly Gap[];
  /** Why the condition was not met, for most of that time. If the part does not end, for most of its last setting's time. */
  readonly reason: string;
  readonly setting?: GoverningSetting;
  /** The times of the events that `reason` names. */
  readonly eventsAtMs?: readonly number[];
  /** Set if `reason` begins with a fault of the master: the time of that fault. */
  readonly masterFaultAtMs?: number;
}

/** Where the longest write outage of one client went. */
export interface DowntimeBreakdown {
  readonly client: string;
  readonly fromMs: number;
  readonly ms: number;
  /** The outage lasts to the end of the run, so its last part is a lower bound. */
  readonly isOpen: boolean;
  /** The largest first. */
  readonly parts: readonly DowntimePart[];
}

interface DowntimeSample extends Omit<DowntimePart, 'ms' | 'spans'> {
  readonly fromMs: number;
  toMs: number;
  /** What to say instead if `setting` is a timer that does not matter. */
  readonly untimed: Pick<DowntimePart, 'reason' | 'setting'>;
}

export type UnmetCondition = Pick<DowntimePart, 'condition' | 'text' | 'reason'>;

/** The state is read in the middle of each step. */
export const STEP_MS = 50;

/** Unless a node has announced something, the state is read again once a sample has grown by this share. */
const RESOLUTION = 0.02;

interface BreakdownOptions {
  /** Set if the caller supposes a crash of the master at this time, and tells of it. */
  readonly supposedCrashMs?: number;
}

function sampleOf(state: WriteFacts, fromMs: number, { supposedCrashMs }: BreakdownOptions): DowntimeSample {
  const condition = unmetConditionOf(state);
  const { name, text, settings: [first = ''] = [], timers = [] } = condition;
  const facts = { ...state, supposedCrashMs, citedMs: [] as number[] };
  // A condition of the failover matters only because of the master's problem, so that comes first.
  const isSupposed = supposedCrashMs !== undefined && state.server === null;
  const problem =
    FAILOVER_CONDITIONS.includes(condition) && !isSupposed ? masterProblemText(facts) : undefined;
  const [masterFaultAtMs] = facts.citedMs;
  const timer = timers.find(({ applies }) => applies(facts));
  const own = governingSettingOf(first, facts);
  const setting = timer ? governingSettingOf(timer.name, facts) : own;
  const reason = joinSentences([problem, condition.reason?.(facts, citeSetting(first, facts)) ?? text]);
  const untimed = timer ? { reason, ...(own && { setting: own }) } : { reason: problem ?? text };
  return {
    condition: name,
    text,
    reason: joinSentences([reason, timer && `${timer.text} ${citeSetting(timer.name, facts)}`]),
    untimed,
    ...(setting && { setting }),
    ...(facts.citedMs.length > 0 && { eventsAtMs: [...new Set(facts.citedMs)] }),
    ...(masterFaultAtMs !== undefined && { masterFaultAtMs }),
    fromMs,
    toMs: fromMs,
  };
}

/**
 * What a breakdown notes at one instant.
 * @param known Returned if its condition is still the unmet one, which saves wording the reason.
 */
export function unmetConditionAt(
  instant: RunInstant,
  plan: ClientPlan,
  known: UnmetCondition | null = null,
): UnmetCondition {
  const facts = writeFactsOf(instant, plan);
  if (known !== null && known.condition === unmetConditionOf(facts).name) return known;
  const { condition, text, reason } = sampleOf(facts, instant.nowMs, {});
  return { condition, text, reason };
}

function sampleGap(
  simulation: Simulation,
  document: RunDocument,
  plan: ClientPlan,
  [startMs, endMs]: Gap,
  options: BreakdownOptions,
): DowntimeSample[] {
  const { cluster, zeroUs, bus } = simulation;
  const samples: DowntimeSample[] = [];
  let dueMs = startMs;
  const readSoon = (): void => {
    dueMs = startMs;
  };
  bus.on('announce', readSoon);
  bus.on('acted', readSoon);
  for (let fromMs = startMs; fromMs < endMs; fromMs += STEP_MS) {
    const toMs = Math.min(fromMs + STEP_MS, endMs);
    const nowMs = (fromMs + toMs) / 2;
    cluster.world.runUntil(zeroUs + Math.round(1000 * nowMs));
    if (nowMs >= dueMs) {
      const sample = sampleOf(writeFactsOf({ cluster, document, nowMs }, plan), fromMs, options);
      const last = samples.at(-1);
      if (sample.condition !== last?.condition || sample.reason !== last.reason) samples.push(sample);
      dueMs = nowMs + RESOLUTION * (nowMs - samples.at(-1)!.fromMs);
    }
    samples.at(-1)!.toMs = toMs;
  }
  bus.off('announce', readSoon);
  bus.off('acted', readSoon);
  return samples;
}

const totalMsOf = (samples: readonly DowntimeSample[]): number =>
  samples.reduce((sum, { fromMs, toMs }) => sum + toMs - fromMs, 0);

function longestFirst(samples: readonly DowntimeSample[], key: 'condition' | 'reason'): DowntimeSample[][] {
  return [...groupBy(samples, (each) => each[key]).values()].sort((a, b) => totalMsOf(b) - totalMsOf(a));
}

/** `lasting` is the last sample of an outage that does not end. Its setting is the one that keeps writes from resuming. */
function partOf(
  samples: readonly DowntimeSample[],
  document: RunDocument,
  lasting: DowntimeSample | undefined,
): DowntimePart {
  const name = lasting === samples.at(-1) ? lasting!.setting?.name : undefined;
  const deciding = samples.filter(({ setting }) => name === undefined || setting?.name === name);
  const { fromMs: _from, toMs: _to, untimed, ...main } = longestFirst(deciding, 'reason')[0]![0]!;
  const spans: [number, number][] = [];
  for (const { fromMs, toMs } of samples) {
    const last = spans.at(-1);
    if (last?.[1] === Math.round(fromMs)) last[1] = Math.round(toMs);
    else spans.push([Math.round(fromMs), Math.round(toMs)]);
  }
  const part = { ...main, ms: Math.round(totalMsOf(samples)), spans };
  if (part.setting === undefined || !isTimerForestalled(part.setting.name, spans, document)) return part;
  const { setting: _timer, ...rest } = part;
  return { ...rest, ...untimed };
}

/** Advances `simulation`, a replay of `document` that has not yet reached the gap, through it. */
export function breakDownGap(
  simulation: Simulation,
  document: RunDocument,
  client: RunClient,
  gap: Gap,
  options: BreakdownOptions = {},
): DowntimeBreakdown {
  const plan = simulation.cluster.scenario.clients.find(({ name }) => name === client.name)!;
  const samples = sampleGap(simulation, document, plan, gap, options);
  const isOpen = client.hasOpenOutage === true && gap === client.gaps.at(-1);
  const lasting = isOpen ? samples.at(-1) : undefined;
  return {
    client: client.name,
    fromMs: gap[0],
    ms: gap[1] - gap[0],
    isOpen,
    parts: longestFirst(samples, 'condition').map((each) => partOf(each, document, lasting)),
  };
}

/** The gap that is the run's write downtime, or the one that never ends. */
export function mainGapOf(
  document: RunDocument,
  clientName: string | null,
): { client: RunClient; gap: Gap } | null {
  const downtime = writeDowntimeOf(document, clientName);
  if (!downtime?.gap) return null;
  const stopped = [downtime.client, ...applicationClientsOf(document, clientName)].find(
    ({ hasOpenOutage }) => hasOpenOutage,
  );
  return { client: stopped ?? downtime.client, gap: stopped?.gaps.at(-1) ?? downtime.gap };
}

/** Of the run's main gap. Null if there is no gap. */
export function breakdownOf(
  prepared: PreparedRun,
  document: RunDocument,
  clientName: string | null = null,
): DowntimeBreakdown | null {
  const main = mainGapOf(document, clientName);
  return main && breakDownGap(new Simulation(prepared, document.seed), document, main.client, main.gap);
}

/** Of every gap of the client that `breakdownOf` describes, in order of time. */
export function allBreakdownsOf(prepared: PreparedRun, document: RunDocument): DowntimeBreakdown[] {
  const client = mainGapOf(document, null)?.client;
  if (client === undefined) return [];
  const simulation = new Simulation(prepared, document.seed);
  return client.gaps.map((gap) => breakDownGap(simulation, document, client, gap));
}

const MAX_PARTS = 3;
const MIN_PART_SHARE = 0.04;

/** The parts that a summary names. */
export function mainPartsOf({ parts, ms }: DowntimeBreakdown): DowntimePart[] {
  return parts.slice(0, MAX_PARTS).filter((part) => part.ms >= MIN_PART_SHARE * ms);
}

/** A part that lasts to the end of the run is a lower bound. */
export function partTimeText(part: DowntimePart, { isOpen, fromMs, ms }: DowntimeBreakdown): string {
  return asLowerBound(formatDowntime(part.ms), isOpen && part.spans.at(-1)![1] > fromMs + ms - 1);
}

/** Undefined if no write was delayed. */
export function largestPartOfRun(
  prepared: PreparedRun,
  seed: number,
  client: string | null = null,
): DowntimePart | undefined {
  return breakdownOf(prepared, simulateLazily(prepared, seed).document, client)?.parts[0];
}

/** Such as "the Sentinels wait for their next attempt (failover-timeout 10000)". */
export function partText(
  { text, setting }: { text: string; setting?: SourcedSetting<string | number> | undefined },
  hasOrigin = false,
): string {
  if (setting === undefined) return text;
  const origin = hasOrigin ? originText(setting) : undefined;
  return `${text} (${setting.name} ${setting.value}${origin === undefined ? '' : `, ${origin}`})`;
}

/** The names, as `--change` takes them, that govern the part. */
export function settingsOfPart({ condition, setting }: DowntimePart): string[] {
  return [...new Set([setting?.name ?? [], conditionNamed(condition).settings ?? []].flat())];
}

/** A sentence on where most of a run's write downtime goes. Empty if no write was delayed. */
export function largestPartTexts(
  prepared: PreparedRun,
  seed: number,
  client: string | null = null,
): string[] {
  const part = largestPartOfRun(prepared, seed, client);
  return part === undefined
    ? []
    : [`Longest part of the downtime (${formatDowntime(part.ms)}): ${partText(part)}.`];
}

/** The largest part. Of an outage that never ends, the largest obstacle that has not gone away. */
export function mainPartOf({ parts, fromMs, ms, isOpen }: DowntimeBreakdown): DowntimePart {
  if (!isOpen) return parts[0]!;
  const obstacles = parts.filter(
    ({ condition, spans }) => !conditionNamed(condition).isRoutine && spans.at(-1)![1] > fromMs + ms / 2,
  );
  const last = obstacles.toSorted((a, b) => b.spans.at(-1)![1] - a.spans.at(-1)![1])[0];
  // Attempts and waits take turns, so the last one is not the only one that lasts.
  return obstacles.find((each) => each === last || each.spans.length > 1) ?? parts[0]!;
}

/** The main part, and each other over a fifth of the outage. */
export function largePartsOf(breakdown: DowntimeBreakdown | null): DowntimePart[] {
  if (breakdown === null) return [];
  return [...new Set([mainPartOf(breakdown), ...breakdown.parts.filter(({ ms }) => ms > breakdown.ms / 5)])];
}
