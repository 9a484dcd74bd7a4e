/** Outages that last longer for an application than for Redis, because of how the application connects. */

import { lostWritesOf, promotionsOf } from '../../../domain/metrics/runMetrics.ts';
import { gapsOfAll, totalOutageMs } from '../../../domain/metrics/writeOutage.ts';
import type { RunDocument } from '../../../domain/runResult/runDocument.ts';
import type { OutageCost } from '../../../lint/findingFault.ts';
import * as faults from '../../../simulation/faults/catalogue.ts';
import { formatList, formatMs, pluralize } from '../../../util/text/format.ts';
import {
  beginAtMs,
  crashAndRestart,
  crashesText,
  crashSchedule,
  duringMs,
  type FaultContext,
  hostText,
  longestWriteOutage,
  type Outage,
  restartsText,
  wholeSecondsText,
  withoutEarlyStop,
} from './outage.ts';

/**
 * How long to simulate a client library that has its default options. A library that has not recovered by
 * then needs minutes.
 */
const LIBRARY_TIMEOUT_MS = 120_000;
const REPLICA_WRITES_MS = 10_000;

/**
 * Describes a run in which a replica is promoted long before the application writes to it. Null if there was
 * no promotion.
 */
function slowClientCost(run: RunDocument, { application }: FaultContext, cause: string): OutageCost | null {
  const [first] = promotionsOf(run);
  if (first === undefined) return null;
  const { ms, text: duration } = longestWriteOutage(run);
  const text = `${cause}: ${first.to} is promoted after ${formatMs(first.promotedAt!)}, but ${application} has ${duration} of write downtime`;
  return { text, withoutWritesMs: ms };
}

export const CLIENT_OUTAGES = {
  'long-client-timeout': {
    schedule: ({ master, hostOf, downMs, timeoutMs }) => {
      const forMs = Math.max(downMs, timeoutMs);
      return {
        timeline: duringMs(faults.isolate(hostOf(master)), 0, forMs),
        lastsMs: forMs + 10_000,
        outageStartMs: 0,
        client: { timeoutUs: 1000 * timeoutMs },
      };
    },
    cost: (run, context) =>
      slowClientCost(run, context, `${hostText(context.master, context.deployment)} is partitioned`),
  },
  'default-client': {
    schedule: ({ master, hostOf, library }) => ({
      timeline: beginAtMs(faults.powerOff(hostOf(master)), 0),
      lastsMs: LIBRARY_TIMEOUT_MS,
      outageStartMs: 0,
      client: { library: library! },
    }),
    cost: (run, context) =>
      slowClientCost(run, context, `${hostText(context.master, context.deployment)} goes down`),
  },
  'no-answer': {
    schedule: ({ nodes, master, downMs }) => ({
      timeline: crashAndRestart([...nodes, master], 0, downMs),
      lastsMs: downMs + 10_000,
      outageStartMs: 0,
      client: { discover: nodes },
    }),
    cost: (run, context) => {
      const lost = [...context.nodes, context.master];
      return slowClientCost(
        run,
        context,
        `${crashesText(lost, context.deployment)} and ${restartsText(lost, context.downMs, context.deployment)}`,
      );
    },
  },
  pinned: {
    schedule: (context) => ({
      ...withoutEarlyStop(crashSchedule({ ...context, nodes: [context.master] })),
      client: { discover: null, connect: context.master },
    }),
    cost: ({ clients, durationMs }, { master, application, deployment }) => {
      const withoutWritesMs = Math.round(totalOutageMs.clippedAtZero(gapsOfAll(clients)));
      return {
        text: `${crashesText([master], deployment)}: ${application} has ${formatMs(withoutWritesMs)} of write downtime in the next ${wholeSecondsText(durationMs)}`,
        withoutWritesMs,
      };
    },
  },
  'writes-to-replica': {
    schedule: ({ nodes: [replica = ''] }) => ({
      timeline: [],
      lastsMs: REPLICA_WRITES_MS,
      client: { discover: null, connect: replica },
    }),
    cost: ({ clients }, { master, nodes }) => {
      const lostWrites = lostWritesOf(clients) ?? 0;
      if (lostWrites === 0) return null;
      const text = `a client writes to ${formatList(nodes)}: ${pluralize(lostWrites, 'lost write')}, which never ${lostWrites === 1 ? 'reaches' : 'reach'} ${master}`;
      return { text, lostWrites };
    },
  },
} as const satisfies Readonly<Record<string, Outage>>;
