/** Finds out whether the lost writes of a run are limited only by the length of its partition. */

import type { Deployment } from '../deployment/deployment.ts';
import { isPartition, meaningOf } from '../runResult/actions/classifyActions.ts';
import type { RunClient, RunDocument, RunFailover } from '../runResult/runDocument.ts';
import { MAX_FAULT_MS } from '../scenario/timeSpans.ts';
import { promotionsOf } from './runMetrics.ts';

export const GROWING_LOSS = 'Lost writes grow with the length of the partition: they are unbounded.';

/** A replica reports its lag once a second, and the master counts good replicas once a second. */
const MARGIN_MS = 2000;

export const isLossGrowing = (run: RunDocument, deployment: Deployment): boolean =>
  clientsWithGrowingLoss(run, deployment).length > 0;

/** Those who wrote to a replaced master until its partition ended, if min-replicas-to-write would not stop it. */
export function clientsWithGrowingLoss(run: RunDocument, { redis }: Deployment): RunClient[] {
  return run.actions.filter(isPartition).flatMap((partition) => {
    const endMs =
      run.actions.find(({ t, do: name }) => t > partition.t && name === meaningOf(partition)?.endedBy)?.t ??
      run.durationMs;
    const isUnlimited = ({ from, tryAt }: RunFailover): boolean => {
      const config = redis.find(({ name }) => name === from)?.config;
      if (config === undefined || tryAt < partition.t || tryAt > endMs) return false;
      const limitMs = config.minReplicasToWrite === 0 ? 0 : 1000 * config.minReplicasMaxLagSec;
      return (
        limitMs === 0 ||
        limitMs + 2 * MARGIN_MS > MAX_FAULT_MS ||
        endMs - partition.t > limitMs + 2 * MARGIN_MS
      );
    };
    // A master that refused writes may accept a few more after the partition, before it is demoted.
    const isLosingAtEnd = ({ lost, gaps }: RunClient): boolean =>
      lost?.last != null &&
      lost.first! < endMs &&
      lost.last >= endMs - MARGIN_MS &&
      !gaps.some(([from, to]) => from < endMs - MARGIN_MS && to >= endMs);
    return promotionsOf(run).some(isUnlimited) ? run.clients.filter(isLosingAtEnd) : [];
  });
}
