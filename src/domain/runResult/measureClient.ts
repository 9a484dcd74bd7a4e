/** Computes a client's entry in the run result: acknowledged and refused writes, received items, and gaps. */

import type { Refusals } from '../../../models/client/refusals.ts';
import { type WriteRecord, writeKey } from '../../../models/client/state.ts';
import { receivedKindOf } from '../../../models/client/tasks.ts';
import { maxOf } from '../../util/extremes.ts';
import { toMs } from '../../util/time.ts';
import type { LostWrites, RunClient, RunConnections, RunReceived } from './runDocument.ts';

/** A period without an acknowledged write counts as a gap if it is longer than this. */
export const MIN_GAP_US = 300_000;

/** Up to this interval, the wait between two writes stays well below `MIN_GAP_US`. */
const MAX_FREQUENT_WRITE_US = 200_000;

/** How often a simulation checks whether the write of an idle client would succeed. */
export const IDLE_SAMPLE_US = 100_000;

export const writesRarely = (writeUs: number | null): boolean =>
  writeUs !== null && writeUs > MAX_FREQUENT_WRITE_US;

/** How long before its outage the gap of a simulated client can begin. */
export function gapResolutionUs(writeUs: number): number {
  return writesRarely(writeUs) ? IDLE_SAMPLE_US : writeUs;
}

/** A time in which a client had nothing to send, and a write would have succeeded. */
export interface IdleSpan {
  readonly fromUs: number;
  readonly toUs: number;
}

interface ClientTimes {
  readonly zeroUs: number;
  readonly startUs: number;
  readonly endUs: number;
  /** Absent for a recording of real Redis, which shows only the writes that were sent. */
  readonly idleSpansOf?: (record: WriteRecord) => readonly IdleSpan[];
}

/**
 * Returns the gaps between acknowledgements, in ms after time zero. The wait for the first one counts from
 * `startUs`, and a gap that is still open is closed at the end of the run.
 */
export function gapsOf(
  ackedAtUs: readonly number[],
  zeroUs: number,
  startUs: number,
  endUs: number,
  longerThanUs = MIN_GAP_US,
): [number, number][] {
  const gaps: [number, number][] = [];
  let lastUs = Math.min(startUs, ackedAtUs[0] ?? startUs);
  const advanceTo = (untilUs: number) => {
    if (untilUs - lastUs > longerThanUs) gaps.push([toMs(lastUs - zeroUs), toMs(untilUs - zeroUs)]);
    lastUs = untilUs;
  };
  for (const ackedUs of ackedAtUs) advanceTo(ackedUs);
  advanceTo(endUs);
  return gaps;
}

/** The parts of the gaps outside the idle spans that are still long enough to be gaps. */
export function withoutIdleTime(
  gaps: [number, number][],
  idle: readonly IdleSpan[],
  zeroUs: number,
): [number, number][] {
  if (idle.length === 0) return gaps;
  const spans = idle.toSorted((a, b) => a.fromUs - b.fromUs);
  const parts: [number, number][] = [];
  let next = 0;
  let fromMs = -Infinity;
  for (const [startMs, endMs] of gaps) {
    fromMs = Math.max(fromMs, startMs);
    for (; next < spans.length && toMs(spans[next]!.fromUs - zeroUs) < endMs; next++) {
      const { fromUs, toUs } = spans[next]!;
      parts.push([fromMs, toMs(fromUs - zeroUs)]);
      fromMs = Math.max(fromMs, toMs(toUs - zeroUs));
    }
    parts.push([fromMs, endMs]);
  }
  return parts.filter(([from, to]) => Math.round(1000 * (to - from)) > MIN_GAP_US);
}

/** The time that a client takes to connect before time zero is no gap, unless a write fails meanwhile. */
function writeGapsOf(
  ackedAtUs: readonly number[],
  refused: readonly Refusals[],
  idle: readonly IdleSpan[],
  { zeroUs, startUs, endUs }: ClientTimes,
): [number, number][] {
  const firstAckUs = ackedAtUs[0] ?? Number.POSITIVE_INFINITY;
  const hasStartedCleanly = firstAckUs <= zeroUs && refused.every(({ firstUs }) => firstUs > firstAckUs);
  const gaps = gapsOf(ackedAtUs, zeroUs, hasStartedCleanly ? firstAckUs : startUs, endUs);
  return withoutIdleTime(gaps, idle, zeroUs);
}

const ITEM_KIND_BY_COMMAND = { RPUSH: 'job', PUBLISH: 'message' } as const;

/**
 * Returns how long a wait for the next item must last to count as a gap. Items arrive at the sender's pace,
 * so this is four times their median interval, and at least `MIN_GAP_US`.
 */
function receiveGapThresholdUs(atUs: readonly number[]): number {
  const spans = atUs.slice(1).map((each, index) => each - atUs[index]!);
  const median = spans.sort((a, b) => a - b)[spans.length >> 1] ?? 0;
  return Math.max(MIN_GAP_US, 4 * median);
}

/**
 * Returns the gaps between received items. A client that was running at time zero and had received nothing
 * yet has been waiting since then.
 */
function receiveGapsOf(atUs: readonly number[], { zeroUs, startUs, endUs }: ClientTimes): [number, number][] {
  const isLate = startUs <= zeroUs && (atUs[0] ?? zeroUs) > zeroUs;
  return gapsOf(atUs, zeroUs, isLate ? zeroUs : (atUs[0] ?? startUs), endUs, receiveGapThresholdUs(atUs));
}

/**
 * Builds a client's entry in the run result.
 * @param records One record for each of the client's connections.
 * @param all The records of all clients.
 */
export function measureClient(
  records: readonly WriteRecord[],
  lost: LostWrites | null,
  times: ClientTimes,
  all: readonly WriteRecord[],
): RunClient {
  const [first] = records;
  const { name, task, writeUs } = first!;
  const refused = refusalsOf(records);
  const ackedAtUs = mergeTimes(records.map((record) => record.ackedAtUs));
  const writes = writeUs !== null && receivedKindOf(task) === null;
  const { zeroUs } = times;
  const idle = records.flatMap((record) => times.idleSpansOf?.(record) ?? []);
  const gaps = writes ? writeGapsOf(ackedAtUs, refused, idle, times) : [];
  const firstAckAt = ackedAtUs.length === 0 ? null : toMs(ackedAtUs[0]! - zeroUs);
  const writableUs = Math.max(ackedAtUs.at(-1) ?? times.startUs, maxOf(idle.map(({ toUs }) => toUs)));
  const hasOpenOutage = writes && isOverdue(writableUs, writeUs, times);
  return {
    name,
    acked: ackedAtUs.length,
    refused: Object.fromEntries(refused.map(({ kind, count }) => [kind, count])),
    refusedAt: Object.fromEntries(
      refused.map(({ kind, firstUs, lastUs }) => [kind, [toMs(firstUs - zeroUs), toMs(lastUs - zeroUs)]]),
    ),
    gaps,
    ...(hasOpenOutage && { hasOpenOutage }),
    ...(gaps[0]?.[1] === firstAckAt && { firstAckAt }),
    lost,
    ...(task.command === 'RPUSH' || task.command === 'PUBLISH'
      ? { sends: ITEM_KIND_BY_COMMAND[task.command] }
      : {}),
    ...(first!.received === null ? {} : { received: receivedOf(records, times, all) }),
    ...(records.length === 1 ? {} : { connections: connectionsOf(records, times) }),
  };
}

/** True if the run should have shown once more since `writableUs` that writes succeed. */
function isOverdue(writableUs: number, writeUs: number, { endUs, idleSpansOf }: ClientTimes): boolean {
  const intervalUs = idleSpansOf === undefined ? writeUs : gapResolutionUs(writeUs);
  return endUs - writableUs > intervalUs + MIN_GAP_US;
}

function mergeTimes(times: readonly (readonly number[])[]): readonly number[] {
  return times.length === 1 ? times[0]! : times.flat().sort((a, b) => a - b);
}

function refusalsOf(records: readonly WriteRecord[]): readonly Refusals[] {
  if (records.length === 1) return records[0]!.refused;
  const byKind = new Map<string, Refusals>();
  for (const { kind, count, firstUs, lastUs } of records.flatMap(({ refused }) => refused)) {
    const known = byKind.get(kind) ?? { kind, count: 0, firstUs, lastUs };
    byKind.set(kind, {
      kind,
      count: known.count + count,
      firstUs: Math.min(known.firstUs, firstUs),
      lastUs: Math.max(known.lastUs, lastUs),
    });
  }
  return [...byKind.values()].sort((a, b) => a.firstUs - b.firstUs);
}

function receivedOf(
  records: readonly WriteRecord[],
  times: ClientTimes,
  all: readonly WriteRecord[],
): RunReceived {
  const atUs = mergeTimes(records.map(({ received }) => received!.atUs));
  return {
    wanted: records[0]!.received!.wanted,
    count: atUs.length,
    gaps: receiveGapsOf(atUs, times),
    missed: records.reduce((sum, record) => sum + countMissedMessages(record, times.endUs, all), 0),
    again: records.reduce((sum, record) => sum + countDuplicateJobs(record, all), 0),
  };
}

/** A message sent this close to the end of the run may still be in flight. */
const IN_FLIGHT_US = 100_000;

/**
 * Counts the messages that a subscriber missed: published on its channel after the first one it received, and
 * never delivered.
 */
function countMissedMessages(
  { task, received }: WriteRecord,
  endUs: number,
  all: readonly WriteRecord[],
): number {
  const [firstUs] = received!.atUs;
  if (task.command !== 'SUBSCRIBE' || firstUs === undefined) return 0;
  const receivedKeys = new Set(received!.texts);
  return all
    .filter((other) => other.task.command === 'PUBLISH' && other.task.name === task.name)
    .flatMap(({ name, ackedSequences, ackedAtUs }) =>
      ackedSequences.filter((sequence, index) => {
        const sentUs = ackedAtUs[index]!;
        return (
          sentUs > firstUs && sentUs < endUs - IN_FLIGHT_US && !receivedKeys.has(writeKey(name, sequence))
        );
      }),
    ).length;
}

/** Counts the jobs that this worker received although a worker had received them before. */
function countDuplicateJobs({ task, received }: WriteRecord, all: readonly WriteRecord[]): number {
  if (task.command !== 'BLPOP') return 0;
  const firstUs = new Map<string, number>();
  for (const other of all) {
    other.received?.texts.forEach((text, index) => {
      const atUs = other.received!.atUs[index]!;
      if (atUs < (firstUs.get(text) ?? Number.POSITIVE_INFINITY)) firstUs.set(text, atUs);
    });
  }
  return received!.texts.filter((text, index) => received!.atUs[index]! > firstUs.get(text)!).length;
}

function connectionsOf(records: readonly WriteRecord[], times: ClientTimes): RunConnections {
  const { zeroUs, endUs } = times;
  const gaps = records.map((record) => {
    const { ackedAtUs, refused, received } = record;
    if (received !== null) return receiveGapsOf(received.atUs, times);
    return writeGapsOf(ackedAtUs, refused, times.idleSpansOf?.(record) ?? [], times);
  });
  const endMs = toMs(endUs - zeroUs);
  const ended = gaps.flat().filter(([, until]) => until < endMs);
  return {
    count: records.length,
    hanging: gaps.filter((own) => own.at(-1)?.[1] === endMs).length,
    wellAt: ended.length === 0 ? null : maxOf(ended.map(([, until]) => until)),
  };
}
