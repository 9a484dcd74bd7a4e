/**
 * Browser shim: the page cannot run container start scripts, so this throws an error that names the
 * containers that need one.
 */
import type { Container, StartResult } from '../../../containers/container.ts';
import { formatList } from '../../../util/text/format.ts';

export function runScripts(
  containers: readonly Container[],
  starts: readonly (StartResult | null)[],
): readonly StartResult[] {
  const scripted = containers.filter((_, index) => starts[index] === null);
  const names = formatList(scripted.map(({ fullName }) => fullName));
  throw new Error(
    `${names} ${scripted.length === 1 ? 'has' : 'have'} a start script, which the browser cannot run. Open this deployment from a terminal with sentinelsim lab PATH.`,
  );
}
