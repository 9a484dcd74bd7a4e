/** Decides whether a run has lost most of the data that existed before its faults. */

import { formatNumber, pluralize } from '../../util/text/format.ts';
import type { Deployment } from '../deployment/deployment.ts';
import type { RunDocument } from '../runResult/runDocument.ts';
import { countedLossOf } from './countedLoss.ts';
import { hasLostEarlierWrites } from './earlierWrites.ts';

type DatasetRun = Pick<RunDocument, 'final' | 'events'>;

/** Undefined unless the run ends with one master, which has loaded its data. */
function finalMasterOf({ final, events }: DatasetRun) {
  const [master, other] = final.flatMap((view) => ('role' in view && view.role === 'master' ? view : []));
  const load = events.findLast(
    ({ node, event }) => node === master?.node && (event === 'loading' || event === 'loaded'),
  );
  return other !== undefined || load?.event === 'loading' ? undefined : master;
}

/** How many keys of time zero the master lacks at the end. Null if there were none, or no single master is left. */
export function lostKeysOf(run: DatasetRun, datasetKeys: number): number | null {
  const master = datasetKeys === 0 ? undefined : finalMasterOf(run);
  if (master === undefined) return null;
  // Results of 0.8.0 and earlier have only the total, which includes new keys.
  return master.lostKeys ?? Math.max(0, datasetKeys - master.keys - (master.evictedKeys ?? 0));
}

/** Null unless the only master lacks initial keys at the end. */
export function missingKeysText(run: DatasetRun, datasetKeys: number): string | null {
  const lostKeys = lostKeysOf(run, datasetKeys);
  if (!lostKeys) return null;
  return `the master ends with ${formatNumber(datasetKeys - lostKeys)} of ${pluralize(datasetKeys, 'earlier key')}`;
}

/** The evidence that most of the data is gone, as a clause. Null if there is none. */
export function lostDatasetText(
  run: Pick<RunDocument, 'final' | 'events' | 'actions' | 'clients'>,
  deployment: Deployment | undefined,
  datasetKeys = 0,
): string | null {
  const affected = run.clients.filter(
    ({ lost }) => lost?.reasons['restarted-with-older-data'] || lost?.reasons['replica-restarted'],
  );
  const lostKeys = lostKeysOf(run, datasetKeys) ?? 0;
  if (lostKeys > datasetKeys / 2) return missingKeysText(run, datasetKeys);
  // New writes can hide a loss of initial keys, but not if these outnumber them.
  const lostWrites = countedLossOf(affected);
  if (affected.length === 0 || (datasetKeys > lostWrites && lostKeys === 0)) return null;
  if (deployment?.redis.every(({ config }) => !config.appendonly && config.save.length === 0))
    return 'a server without persistence restarted, and is the master';
  // Clients write at a steady rate, so the lengths of the periods compare the lost writes with the earlier ones.
  const mostlyLost = affected.filter(({ lost }) => lost!.last! - lost!.first! > lost!.first!);
  return hasLostEarlierWrites(mostlyLost, run.actions.find(({ t }) => t >= 0)?.t ?? 0)
    ? 'the master lacks most keys that were written before the fault'
    : null;
}
