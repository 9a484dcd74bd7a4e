/** Keeps what was read from a target while its files stay the same, whatever settings are then changed. */

import { uniqBy } from 'es-toolkit';
import { scalingChangesOf } from '../domain/deployment/changes/podChanges.ts';
import { SERVER } from '../domain/deployment/changes/serverChange.ts';
import type { DeploymentDraft } from '../domain/deployment/deploymentDraft.ts';
import { type LoadOptions, onlyLoadOptions } from '../domain/deployment/loadOptions.ts';
import { assertNodeCounts, podCountsFor, type WorkloadSizes } from '../input/kubernetes/scaling.ts';
import { createReadCache } from '../util/readCache.ts';

type Loader<Result> = (path: string, options: LoadOptions, podCounts?: WorkloadSizes) => Result;

/** `load` gets no fault, and no change but that of the server's version, which decides how files are read. */
export function cachedLoad<Result>(load: Loader<Result>): Loader<Result> {
  const cache = createReadCache<Result>();
  return (path, { change = [], fault: _, ...others }, podCounts) => {
    const options = { ...onlyLoadOptions(others), change: change.filter(({ name }) => name === SERVER) };
    return cache([path, options, podCounts], () => load(path, options, podCounts));
  };
}

/** Reads manifests a second time if a change scales their pods. The first time shows which workload has the nodes. */
export function scalingLoad<Result extends { readonly draft: DeploymentDraft }>(
  load: Loader<Result>,
): Loader<Result> {
  const cached = cachedLoad(load);
  return (path, options) => {
    const written = cached(path, options);
    const counts = uniqBy(scalingChangesOf(written.draft, options.change).toReversed(), ({ name }) => name);
    const podCounts = podCountsFor(counts, written.draft);
    if (Object.keys(podCounts).length === 0) return written;
    const scaled = cached(path, options, podCounts);
    assertNodeCounts(counts, scaled.draft);
    return scaled;
  };
}
