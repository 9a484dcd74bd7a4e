/**
 * Shim for the network and the explanations of pods. Forwards to `containers.js`, which is loaded only if a run has them.
 * Each export must have the same name as in the module that this shim replaces.
 */
import { isPodEvent } from '../../../models/events.ts';
import type * as Containers from '../containersBundle.ts';
import { requireBundle } from './lazyBundle.ts';

type ContainersBundle = typeof Containers;
type FunctionName = Exclude<keyof ContainersBundle, 'PodNetwork' | 'PLATFORMS'>;

const bundle = () => requireBundle<ContainersBundle>('sentinelsimContainers', 'containers.js');

/** For functions that every run calls. A run with pods has loaded the script before it gets to them. */
function forwardIfLoaded<Name extends FunctionName>(
  name: Name,
  withoutPods: ContainersBundle[Name],
): ContainersBundle[Name] {
  return ((...args: unknown[]) =>
    Reflect.apply(
      'sentinelsimContainers' in globalThis ? bundle()[name] : withoutPods,
      undefined,
      args,
    )) as ContainersBundle[Name];
}

/** The argument of `installPlatforms`. */
export const loadPlatforms = () => bundle().PLATFORMS;

export const podHistoriesOf = forwardIfLoaded('podHistoriesOf', () => []);
export const podSteps = forwardIfLoaded('podSteps', () => []);

/** A stored run is explained without being simulated, so the script may still be missing here. */
export const podFindings: ContainersBundle['podFindings'] = (evidence) =>
  evidence.document.events.some(({ event }) => isPodEvent(event)) ? bundle().podFindings(evidence) : [];

export function PodNetwork(
  ...args: ConstructorParameters<ContainersBundle['PodNetwork']>
): Containers.PodNetwork {
  return new (bundle().PodNetwork)(...args);
}
