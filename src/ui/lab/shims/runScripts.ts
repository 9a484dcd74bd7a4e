/**
 * Browser shim: the page cannot run container start scripts, so this throws an error that names the
 * containers that need one.
 */
import type { Container, Start } from '../../../input/docker/container.ts';
import { list } from '../../../util/text/numbers.ts';

export function runScripts(
  containers: readonly Container[],
  starts: readonly (Start | null)[],
): readonly Start[] {
  const scripted = containers.filter((_, index) => starts[index] === null);
  const names = list(scripted.map(({ fullName }) => fullName));
  throw new Error(
    `${names} ${scripted.length === 1 ? 'starts' : 'start'} by a script, which the page does not run: open the deployment with the command sentinelsim lab`,
  );
}
