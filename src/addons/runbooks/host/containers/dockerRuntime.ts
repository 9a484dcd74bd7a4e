/** The Docker daemon, with the names of the Compose project. */

import type { ComposeProject } from '../../../../input/compose/composeProject.ts';
import type { ContainerFiles } from '../../../../platforms/containers/containerFiles.ts';
import type { Simulation } from '../../../../simulation/run/simulation.ts';
import { SECOND_US } from '../../../../util/time.ts';
import { DockerDaemon } from '../../console/dockerDaemon.ts';
import type { ContainerSet } from './createContainers.ts';
import type { ComposeContainer } from './runningContainer.ts';

export class DockerRuntime extends DockerDaemon<ComposeContainer> {
  readonly project: ComposeProject | null;

  constructor(simulation: Simulation, { project, containers }: ContainerSet, files: ContainerFiles) {
    super(simulation, containers, files);
    this.project = project;
  }

  networkNames(): readonly string[] {
    return [...(this.project?.networkNames.values() ?? [])];
  }
}

export const secondsToUs = (count: number): number => Math.round(count * SECOND_US);
