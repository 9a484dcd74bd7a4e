/** The placement of a container that is the only one in its project. */
import type { ContainerPlacement } from '../../../src/platforms/containers/container.ts';

export const STANDALONE_PLACEMENT: ContainerPlacement = {
  name: 'r2',
  service: 'r2',
  machine: 'r2',
  addresses: ['172.18.0.2'],
  extraHosts: new Map(),
  published: new Map(),
  version: { product: 'redis', version: [7, 2] },
  needs: [],
  isRestarted: false,
};
