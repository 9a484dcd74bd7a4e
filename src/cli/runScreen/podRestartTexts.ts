/** Reports what a container crash and a pod deletion do to a master, beside the built-in failover test. */

import { formatDowntime, formatNumber } from '../../util/text/format.ts';
import { shareOfRunsText } from '../../verdict/podFailures.ts';
import type { PodRestart, PodRestartRun } from '../../verdict/pods/podRestarts.ts';

const LABELS: Readonly<Record<PodRestart['kind'], string>> = {
  'crash-container': 'Container crash',
  'delete-pod': 'Pod deletion',
};

/** Shorter overlaps are part of every failover. */
const MIN_SPLIT_BRAIN_MS = 1000;

function failoverText(runs: readonly PodRestartRun[]): string {
  const timesMs = runs.flatMap(({ failoverMs }) => failoverMs ?? []);
  if (timesMs.length === 0) return 'no failover';
  const share = shareOfRunsText(runs, ({ failoverMs }) => failoverMs !== null);
  return `failover${share} (slowest ${formatDowntime(Math.max(...timesMs))})`;
}

function lossText(runs: readonly PodRestartRun[]): string {
  const share = shareOfRunsText(runs, ({ hasLostData }) => hasLostData);
  if (share !== null) return `earlier data lost${share}`;
  const counts = runs.flatMap(({ lostWrites }) => lostWrites ?? []);
  if (counts.length === 0) return 'no single master at the end';
  const most = Math.max(...counts);
  return most === 0
    ? 'no lost writes'
    : `up to ${formatNumber(most)} lost ${most === 1 ? 'write' : 'writes'}`;
}

function summaryText({ runs }: PodRestart): string {
  const stopped = shareOfRunsText(runs, ({ isWriting }) => !isWriting);
  const splitMs = Math.max(...runs.map(({ splitBrainMs }) => splitBrainMs));
  return [
    failoverText(runs),
    stopped === null
      ? `up to ${formatDowntime(Math.max(...runs.map(({ downtimeMs }) => downtimeMs)))} of write downtime`
      : `writes do not resume${stopped}`,
    lossText(runs),
    ...(splitMs < MIN_SPLIT_BRAIN_MS ? [] : [`two masters for up to ${formatDowntime(splitMs)}`]),
  ].join(', ');
}

/** One key figure for each fault. */
export function podRestartFigures(faults: readonly PodRestart[]): (readonly [string, string])[] {
  const hasSeveralMasters = new Set(faults.map(({ master }) => master)).size > 1;
  return faults.map((fault) => [
    LABELS[fault.kind],
    `${hasSeveralMasters ? `${fault.master}: ` : ''}${summaryText(fault)}`,
  ]);
}
