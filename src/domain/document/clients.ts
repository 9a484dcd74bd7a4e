/** What a client saw: acknowledged and refused writes, what came to it, and the spans without any. */
import type { Refusals } from '../../../models/client/refusals.ts';
import { type WriteRecord, writeKey } from '../../../models/client/state.ts';
import { wantedBy } from '../../../models/client/tasks.ts';
import { toMs } from '../../util/time.ts';
import type { LostWrites, RunClient, RunConnections, RunReceived } from './runDocument.ts';

/** A span without an acknowledged write counts as a gap when it is longer. */
const GAP_US = 300_000;

interface Times {
  readonly zeroUs: number;
  readonly startUs: number;
  readonly endUs: number;
}

/** Gaps between acknowledgements; one that is open at the end is closed by the run's end. */
export function gapsOf(
  ackedAtUs: readonly number[],
  zeroUs: number,
  startUs: number,
  endUs: number,
  longerThanUs = GAP_US,
): [number, number][] {
  const gaps: [number, number][] = [];
  let lastUs = ackedAtUs[0] ?? startUs;
  const note = (untilUs: number) => {
    if (untilUs - lastUs > longerThanUs) gaps.push([toMs(lastUs - zeroUs), toMs(untilUs - zeroUs)]);
    lastUs = untilUs;
  };
  for (const ackedUs of ackedAtUs) note(ackedUs);
  note(endUs);
  return gaps;
}

const SENDS = { RPUSH: 'job', PUBLISH: 'message' } as const;

/** What comes from others has their pace: only a span of several times the usual one is a gap. */
function usualGapUs(atUs: readonly number[]): number {
  const spans = atUs.slice(1).map((each, index) => each - atUs[index]!);
  const median = spans.sort((a, b) => a - b)[spans.length >> 1] ?? 0;
  return Math.max(GAP_US, 4 * median);
}

/** Who was there at time zero and had got nothing yet has waited since then, at least. */
function waitsOf(atUs: readonly number[], { zeroUs, startUs, endUs }: Times): [number, number][] {
  const isLate = startUs <= zeroUs && (atUs[0] ?? zeroUs) > zeroUs;
  return gapsOf(isLate ? [zeroUs, ...atUs] : atUs, zeroUs, startUs, endUs, usualGapUs(atUs));
}

/** `records`: one for each of its connections; `all`: those of every client. */
export function measureClient(
  records: readonly WriteRecord[],
  lost: LostWrites | null,
  times: Times,
  all: readonly WriteRecord[],
): RunClient {
  const [first] = records;
  const { name, task, writeUs } = first!;
  const refused = refusalsOf(records);
  const ackedAtUs = merged(records.map((record) => record.ackedAtUs));
  const writes = writeUs !== null && wantedBy(task) === null;
  const { zeroUs, startUs, endUs } = times;
  return {
    name,
    acked: ackedAtUs.length,
    refused: Object.fromEntries(refused.map(({ kind, count }) => [kind, count])),
    refusedAt: Object.fromEntries(
      refused.map(({ kind, firstUs, lastUs }) => [kind, [toMs(firstUs - zeroUs), toMs(lastUs - zeroUs)]]),
    ),
    gaps: writes ? gapsOf(ackedAtUs, zeroUs, startUs, endUs) : [],
    lost,
    ...(task.command === 'RPUSH' || task.command === 'PUBLISH' ? { sends: SENDS[task.command] } : {}),
    ...(first!.received === null ? {} : { received: receivedOf(records, times, all) }),
    ...(records.length === 1 ? {} : { connections: connectionsOf(records, times) }),
  };
}

function merged(times: readonly (readonly number[])[]): readonly number[] {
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

function receivedOf(records: readonly WriteRecord[], times: Times, all: readonly WriteRecord[]): RunReceived {
  const atUs = merged(records.map(({ received }) => received!.atUs));
  return {
    wanted: records[0]!.received!.wanted,
    count: atUs.length,
    gaps: waitsOf(atUs, times),
    missed: records.reduce((sum, record) => sum + missedBy(record, times.endUs, all), 0),
    again: records.reduce((sum, record) => sum + doubledFor(record, all), 0),
  };
}

/** What was sent so shortly before the end may still be on its way. */
const UNDER_WAY_US = 100_000;

/** Messages of others on its channel that never came. */
function missedBy({ task, received }: WriteRecord, endUs: number, all: readonly WriteRecord[]): number {
  const [firstUs] = received!.atUs;
  if (task.command !== 'SUBSCRIBE' || firstUs === undefined) return 0;
  const came = new Set(received!.texts);
  return all
    .filter((other) => other.task.command === 'PUBLISH' && other.task.name === task.name)
    .flatMap(({ name, ackedSequences, ackedAtUs }) =>
      ackedSequences.filter((sequence, index) => {
        const sentUs = ackedAtUs[index]!;
        return sentUs > firstUs && sentUs < endUs - UNDER_WAY_US && !came.has(writeKey(name, sequence));
      }),
    ).length;
}

/** Jobs that somebody had got before. */
function doubledFor({ task, received }: WriteRecord, all: readonly WriteRecord[]): number {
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

function connectionsOf(records: readonly WriteRecord[], times: Times): RunConnections {
  const { zeroUs, startUs, endUs } = times;
  const gaps = records.map(({ ackedAtUs, received }) =>
    received === null ? gapsOf(ackedAtUs, zeroUs, startUs, endUs) : waitsOf(received.atUs, times),
  );
  const endMs = toMs(endUs - zeroUs);
  const ended = gaps.flat().filter(([, until]) => until < endMs);
  return {
    count: records.length,
    hanging: gaps.filter((own) => own.at(-1)?.[1] === endMs).length,
    wellAt: ended.length === 0 ? null : Math.max(...ended.map(([, until]) => until)),
  };
}
