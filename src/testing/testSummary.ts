/** The summary of a test's run, in which the code on all hosts counts as one client. */

import { isFault } from '../domain/runResult/actions/classifyActions.ts';
import { summarizeLostWrites } from '../domain/runResult/lostWrites.ts';
import { gapsOf, MIN_GAP_US } from '../domain/runResult/measureClient.ts';
import type { RunClient, RunDocument } from '../domain/runResult/runDocument.ts';
import { type RunSummary, summaryOf } from '../library/runSummary.ts';
import { toMs } from '../util/time.ts';
import type { RunningTest } from './runtime/context.ts';

/** When the code was refused, disconnected or kept waiting by a server. */
function failureTimesMs({ simulation: { cluster, nowUs }, connections }: RunningTest): number[] {
  const sentinels = cluster.scenario.deployment.sentinels.map(({ name }) => name);
  return connections.flatMap(({ record, failedAtUs, unanswered: [oldest] }) => {
    const { node, openedAt, connectedAt, closedAt } = record;
    if (sentinels.includes(node ?? '')) return [];
    const endMs = closedAt ?? toMs(nowUs);
    const waitsFromMs = connectedAt === null ? openedAt : oldest && toMs(oldest.sentUs);
    const isUnanswered =
      waitsFromMs !== undefined && (closedAt !== null || endMs - waitsFromMs > toMs(MIN_GAP_US));
    return [...failedAtUs.map(toMs), ...(isUnanswered ? [endMs] : [])];
  });
}

function applicationOf(run: RunningTest, document: RunDocument): RunClient {
  const { zeroUs, nowUs } = run.simulation;
  const writes = [...run.writes.acknowledged.values()].flat().sort((a, b) => a.atUs - b.atUs);
  const lost = run.writes.lostAmong(writes, document);
  const faults = writes.length === 0 ? [] : document.actions.filter(isFault);
  // Unlike a simulated client, the code may have nothing to write. So a gap counts only if something failed in it.
  const failuresMs = failureTimesMs(run);
  const ackedAtUs = writes.map(({ atUs }) => atUs);
  const gaps = gapsOf(ackedAtUs, zeroUs, zeroUs, zeroUs + nowUs).filter(
    ([from, to]) =>
      faults.some(({ t }) => t >= from && t < to) || failuresMs.some((ms) => ms > from && ms <= to),
  );
  const lastAckMs = toMs((writes.at(-1)?.atUs ?? zeroUs) - zeroUs);
  return {
    name: 'the code under test',
    acked: writes.length,
    refused: {},
    refusedAt: {},
    gaps,
    ...(gaps.at(-1)?.[0] === lastAckMs && { hasOpenOutage: true }),
    lost: lost && summarizeLostWrites(lost),
  };
}

export function testSummaryOf(run: RunningTest): Required<RunSummary> {
  const document = run.simulation.document();
  return summaryOf({ ...document, clients: [...document.clients, applicationOf(run, document)] });
}
