/** Random runs of one minute without a trial simulation, for tests that need hundreds of them. */
import { clusterOf, runOf } from '../../src/experiment/arbitraries/clusters.ts';

const SHORT = { atEvents: false, durationMs: 60_000 };

export const shortRunOf = (target, constraints = {}) => runOf(target, { ...SHORT, ...constraints });
export const shortClusterOf = (constraints = {}) => clusterOf({ ...SHORT, ...constraints });
