/** The sentence of a headline that gives the write downtime and the loss. */

import { sum } from 'es-toolkit';
import { lostWritesClause } from '../domain/metrics/countedLoss.ts';
import { lostKeysOf } from '../domain/metrics/lostDataset.ts';
import { lostLoadOf } from '../domain/metrics/resyncs.ts';
import { lostWritesOf } from '../domain/metrics/runMetrics.ts';
import {
  applicationClientsOf,
  isWriter,
  totalOutageMs,
  type WriteDowntime,
  writeDowntimeOf,
} from '../domain/metrics/writeOutage.ts';
import type { RunDocument } from '../domain/runResult/runDocument.ts';
import { LOSS_FIGURES } from '../explain/figures.ts';
import { mainGapOf } from '../simulation/conditions/breakdown.ts';
import { asLowerBound, formatBytes, formatDowntime, pluralize } from '../util/text/format.ts';
import type { Harm } from './harms.ts';

function downtimeClause(document: RunDocument, { ms, isOpen }: WriteDowntime): string {
  const writers = applicationClientsOf(document).filter(isWriter);
  if (ms === 0) {
    const failed = sum(writers.flatMap(({ refused }) => Object.values(refused)));
    return `there was no downtime${failed === 0 ? '' : ` (${pluralize(failed, 'request')} failed)`}`;
  }
  const {
    client,
    gap: [fromMs, toMs],
  } = mainGapOf(document, null)!;
  const [totalDowntimeMs, outages] = [totalOutageMs.wholeGap(client.gaps), client.gaps.length];
  const total =
    outages > 1
      ? ` (${asLowerBound(formatDowntime(totalDowntimeMs), isOpen)} in total, in ${outages} outages)`
      : '';
  const whose = writers.length > 1 ? ` of ${client.name}` : '';
  const longer = ms > toMs - fromMs ? `, after an outage of ${formatDowntime(ms)}` : '';
  if (isOpen)
    return `the downtime${whose} is ${asLowerBound(formatDowntime(toMs - fromMs), true)}${longer}${total}`;
  return `writes${whose} stopped for ${formatDowntime(ms)}${total}`;
}

/** The clause about lost data. Null if no client stores anything, as when it only publishes. */
function lossClause(document: RunDocument, datasetKeys: number, hasDowntime: boolean): string | null {
  const storing = document.clients.filter((client) => isWriter(client) && client.sends !== 'message');
  if (storing.length === 0) return null;
  const lost = lostWritesOf(storing);
  if (lost === null) return 'the loss is unknown';
  if (lost > 0) return lostWritesClause(storing);
  const [keys, load] = [lostKeysOf(document, datasetKeys), lostLoadOf(document)];
  if (keys) return `${pluralize(keys, 'earlier key was', 'earlier keys were')} lost`;
  if (load?.bytes) return `${formatBytes(load.bytes)} of the load was lost`;
  if (document.unmeasuredSplitBrain) return 'the loss in the split brain was not measured';
  return hasDowntime ? 'none was lost' : 'no write was lost';
}

/** The downtime and the loss in one sentence, the graver first. Null if no client writes. */
export function harmText(
  document: RunDocument,
  datasetKeys: number,
  gravest: Harm | undefined,
  evictedKeys = 0,
): string | null {
  const downtime = writeDowntimeOf(document);
  if (downtime === null) return null;
  const clauses = [
    downtimeClause(document, downtime),
    lossClause(document, datasetKeys, downtime.ms > 0 && !downtime.isOpen && evictedKeys === 0),
  ];
  const figure = gravest?.figure;
  if (figure !== undefined && figure !== 'strandedWrites' && LOSS_FIGURES.includes(figure)) clauses.reverse();
  if (evictedKeys > 0)
    clauses.unshift(`${pluralize(evictedKeys, 'earlier key was', 'earlier keys were')} evicted`);
  return clauses.filter((each) => each !== null).join(', and ');
}
