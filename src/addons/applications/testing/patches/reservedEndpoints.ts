/** Decides which real connections are refused because a simulated node has the same host and port. */
import { processWide } from '../../../../util/processWide.ts';
import { outsideOf, type RunningTest } from '../runtime/context.ts';

const reserved = processWide('reserved endpoints', () => ({
  runs: new Set<RunningTest>(),
  invented: new Set<string>(),
}));

/**
 * Refuses the endpoints of a run to all code until the returned function is called. The `invented` ones stand for
 * nothing real, and stay refused.
 */
export function reserveEndpoints(run: RunningTest, invented: readonly string[]): () => void {
  for (const endpoint of invented) reserved.invented.add(endpoint);
  reserved.runs.add(run);
  return () => reserved.runs.delete(run);
}

/** The clients and the real work of a run are refused its endpoints even after its end. */
export function isReserved(host: string, port: number): boolean {
  const own = outsideOf()?.addresses;
  return (
    own?.hasEndpoint(host, port) ||
    own?.isPublished(host, port) ||
    reserved.invented.has(`${host}:${port}`) ||
    [...reserved.runs].some(({ addresses }) => addresses.hasEndpoint(host, port))
  );
}
