/** The summary of a test's run, in which the code on each host counts as one client. */

import { isFault } from '../../../domain/runResult/actions/classifyActions.ts';
import { summarizeLostWrites } from '../../../domain/runResult/lostWrites.ts';
import { gapsOf, MIN_GAP_US } from '../../../domain/runResult/measureClient.ts';
import type { RunClient, RunDocument } from '../../../domain/runResult/runDocument.ts';
import { type RunSummary, summaryOf } from '../../../simulation/view/runSummary.ts';
import { maxOf } from '../../../util/extremes.ts';
import { toMs } from '../../../util/time.ts';
import type { ConnectionLog } from './runtime/connectionLog.ts';
import type { RunningTest } from './runtime/context.ts';

/** When the code was refused, disconnected or kept waiting by a server. */
function failureTimesMs(connections: readonly ConnectionLog[], nowUs: number): number[] {
  return connections.flatMap(({ record, failedAtUs, unanswered: [oldest] }) => {
    const { openedAt, connectedAt, closedAt } = record;
    const endMs = closedAt ?? toMs(nowUs);
    const waitsFromMs = connectedAt === null ? openedAt : oldest && toMs(oldest.sentUs);
    const isUnanswered =
      waitsFromMs !== undefined && (closedAt !== null || endMs - waitsFromMs > toMs(MIN_GAP_US));
    return [...failedAtUs.map(toMs), ...(isUnanswered ? [endMs] : [])];
  });
}

/** Nothing for a host that only reads. */
function clientOn(host: string, run: RunningTest, document: RunDocument): RunClient | [] {
  const { zeroUs, nowUs, cluster } = run.simulation;
  const { acknowledged } = run.writes;
  const writes = acknowledged.get(host) ?? [];
  const own = run.connections.filter(({ record }) => record.host === host);
  const toServers = own.filter(
    ({ record }) => !cluster.scenario.deployment.sentinels.some(({ name }) => name === record.node),
  );
  // A Sentinel that fails matters only to code that has never found a server.
  const connections = toServers.length > 0 ? toServers : own;
  const failuresMs = failureTimesMs(connections, nowUs);
  // A library holds writes back while it is disconnected, so only a host that is served is known to have none.
  const isServed = toMs(maxOf(connections.map(({ servedAtUs }) => servedAtUs))) >= maxOf(failuresMs);
  if (writes.length === 0 && isServed && !own.some(({ hasTriedToWrite }) => hasTriedToWrite)) return [];
  const lost = run.writes.lostAmong(writes, document);
  // A fault does not concern a host that had disconnected permanently, provided that another has written since.
  const leftMs = maxOf(own.map(({ record }) => record.closedAt ?? Infinity));
  const lastWriteMs = toMs(
    maxOf([...acknowledged.values()].map((each) => each.at(-1)?.atUs ?? zeroUs)) - zeroUs,
  );
  const faults = document.actions
    .filter(isFault)
    .filter(({ t }) => writes.length > 0 && (t < leftMs || t >= lastWriteMs));
  const ackedAtUs = writes.map(({ atUs }) => atUs);
  // Unlike a simulated client, the code may have nothing to write. So a gap counts only if something failed in it.
  const gaps = gapsOf(ackedAtUs, zeroUs, zeroUs, zeroUs + nowUs).filter(
    ([from, to]) =>
      faults.some(({ t }) => t >= from && t < to) || failuresMs.some((ms) => ms > from && ms <= to),
  );
  const lastAckMs = toMs((writes.at(-1)?.atUs ?? zeroUs) - zeroUs);
  return {
    name: host,
    acked: writes.length,
    refused: {},
    refusedAt: {},
    gaps,
    ...(gaps.at(-1)?.[0] === lastAckMs && { hasOpenOutage: true }),
    lost: lost && summarizeLostWrites(lost),
  };
}

export function testSummaryOf(run: RunningTest): RunSummary {
  const document = run.simulation.document();
  const hosts = new Set(run.connections.map(({ record }) => record.host));
  const clients = [...hosts].flatMap((host) => clientOn(host, run, document));
  return summaryOf({ ...document, clients: [...document.clients, ...clients] });
}
