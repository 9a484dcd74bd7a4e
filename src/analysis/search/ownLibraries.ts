/**
 * Repeats a search with each client library that the project uses, because a test that passes with the
 * generic client says little about an application whose library keeps waiting for the old master.
 */
import {
  type Application,
  selectApplications,
  withClientLibraries,
} from '../../experiment/runner/applications.ts';
import { type SearchFinding, type SearchOptions, search } from './search.ts';
import type { SearchPlan } from './searchPlan.ts';

export interface OwnLibraryResult {
  readonly application: Application;
  /** The first check that fails with the library. Null if all pass. */
  readonly failure: SearchFinding | null;
}

/** One result for each detected library. Empty unless the plan tests a deployment with the generic client. */
export async function searchWithOwnLibraries(
  plan: SearchPlan,
  options: SearchOptions,
  stop: AbortSignal,
): Promise<OwnLibraryResult[]> {
  const { space } = plan;
  if (space.kind === 'clusters' || !space.base.isDeployment || plan.questions.length === 0) return [];
  const { deployment, clients } = space.base.scenario;
  if (deployment.sentinels.length === 0 || clients.some(({ library }) => library !== undefined)) return [];
  const detected = selectApplications([], deployment).filter(({ isOwn }) => isOwn);
  const results: OwnLibraryResult[] = [];
  for (const application of new Map(detected.map((each) => [JSON.stringify(each.library), each])).values()) {
    const base = withClientLibraries(space.base, [application]);
    const { findings, interrupted } = await search(
      { ...plan, space: { ...space, base } },
      { ...options, stopsAtFirstFailure: true, skipsShrinking: space.kind === 'single' },
      stop,
    );
    if (interrupted) break;
    results.push({ application, failure: findings.find(({ verdict }) => verdict === 'falsified') ?? null });
  }
  return results;
}
