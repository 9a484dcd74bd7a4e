/** Sizes the backlog and the output limit of replicas for the stated load. */

import { bareScenarioOf } from '../../domain/scenario/runConditions.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import { estimateFullSyncUs } from '../../domain/scenario/snapshotCosts.ts';
import { formatBytes } from '../../util/text/format.ts';
import { SECOND_US } from '../../util/time.ts';
import { deploymentOf } from '../lintContext.ts';
import { type Repair, type RepairScope, settingOn, settingsRepair } from './repair.ts';

const MEGABYTE = 2 ** 20;
/** Twice the default repl-timeout. */
const BACKLOG_SEC = 120;
/** A replica may share its snapshot with a slower one. */
const RESYNC_MARGIN = 1.5;

const loadOf = ({ context }: RepairScope): number => context.draft.conditions?.loadBytesPerSecond ?? 0;
const roundedMegabytes = (bytes: number): number => 64 * Math.ceil(bytes / MEGABYTE / 64);

const resyncBytesOf = (scenario: Scenario): number =>
  ((scenario.workload?.loadBytesPerSecond ?? 0) * estimateFullSyncUs(scenario)) / SECOND_US;

/** Holds the writes of a full resync, with a margin. */
export const outputLimitMegabytesOf = (scenario: Scenario): number =>
  Math.max(256, roundedMegabytes(RESYNC_MARGIN * resyncBytesOf(scenario)));

export function raiseOutputLimit(scope: RepairScope): Repair | null {
  const { context, servers } = scope;
  if (loadOf(scope) === 0) return null;
  const scenario = bareScenarioOf(deploymentOf(context));
  const [bytes, megabytes] = [resyncBytesOf(scenario), outputLimitMegabytesOf(scenario)];
  const isTooLow = (limitBytes: number) => limitBytes > 0 && limitBytes < RESYNC_MARGIN * bytes;
  const limitsOf = ({ node }: RepairScope['servers'][number]) => node.config.outputBufferLimits.replica;
  const nodes = servers.filter(
    (each) => isTooLow(limitsOf(each).hardBytes) || isTooLow(limitsOf(each).softBytes),
  );
  const hardMegabytes = Math.max(
    megabytes,
    ...nodes.map((each) => roundedMegabytes(limitsOf(each).hardBytes)),
  );
  const value = `${hardMegabytes}mb ${megabytes}mb 60`;
  return settingsRepair(context, settingOn(nodes, 'client-output-buffer-limit replica', value), {
    cause: `client-output-buffer-limit is too low for the ${formatBytes(bytes)} that are written during a full resync`,
  });
}

export function raiseBacklog(scope: RepairScope): Repair | null {
  const megabytes = roundedMegabytes(loadOf(scope) * BACKLOG_SEC);
  const nodes = scope.servers.filter(({ node }) => node.config.replBacklogSizeBytes < megabytes * MEGABYTE);
  return settingsRepair(scope.context, settingOn(nodes, 'repl-backlog-size', `${megabytes}mb`), {
    cause: `the backlog holds less than ${BACKLOG_SEC} s of the load`,
  });
}
