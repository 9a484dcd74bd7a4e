/** The keys that a run's actions make the master evict. */

import type { RunDocument } from '../../domain/runResult/runDocument.ts';
import { type PreparedRun, withActions } from '../../domain/scenario/preparedRun.ts';
import { simulateLazily } from './simulate.ts';

function evictedKeysOf({ final }: RunDocument): number {
  return Math.max(
    0,
    ...final.map((view) => ('role' in view && view.role === 'master' ? (view.evictedKeys ?? 0) : 0)),
  );
}

/** A full cache evicts all the time, and two of its runs differ by up to this share. */
const EVICTION_NOISE = 0.1;

export function addedEvictionsOf(prepared: PreparedRun, document: RunDocument): number {
  const evicted = evictedKeysOf(document);
  if (evicted === 0 || document.actions.length === 0) return 0;
  const scenario = { ...prepared.scenario, durationUs: 1000 * document.durationMs };
  const usual = evictedKeysOf(
    simulateLazily(withActions({ ...prepared, scenario }, []), document.seed).document,
  );
  return evicted > usual * (1 + EVICTION_NOISE) ? evicted - usual : 0;
}
