/** Finds the HAProxy services of a Compose project. */

import type { DeploymentDraft } from '../../domain/deployment/deploymentDraft.ts';
import type { ProxyFrontend } from '../../domain/deployment/platforms/proxy.ts';
import { FileError, readFile } from '../../platforms/containers/containerFiles.ts';
import { copiedLayer } from '../../platforms/containers/images/imageLayer.ts';
import { readProxies, runsHaproxy } from '../haproxy/readProxies.ts';
import type { ComposeProject, ComposeService } from './composeProject.ts';
import { containerOf } from './containerSpec.ts';
import { buildsOf, imageOf } from './serviceImages.ts';
import { createInstances } from './serviceInstances.ts';

function proxiesOf(
  service: ComposeService,
  project: ComposeProject,
  draft: DeploymentDraft,
): ProxyFrontend[] {
  const image = imageOf(service, buildsOf(project), []);
  const words = [...(service.entrypoint?.words ?? []), ...(service.command?.words ?? image?.command ?? [])];
  if (image === null || !runsHaproxy(image.name, words)) return [];
  const all = createInstances(project, []);
  const instances = all.filter((instance) => instance.service.name === service.name);
  if (instances.length === 0) return [];
  const { files, build, call } = containerOf(instances[0]!, all, image);
  const builtFiles = { ...files, image: copiedLayer(files.image, build) };
  const machine = instances[0]!.sharesWith ?? instances[0]!.name;
  return readProxies(
    {
      name: service.name,
      at: service.at,
      instances: instances.map(({ name, sharesWith }) => ({ name, machine: sharesWith ?? name })),
      image: image.name,
      command: call.words,
      environment: Object.fromEntries(call.environment),
      endpointOf: (port) => ({ host: machine, port }),
      readFile(path) {
        try {
          const { text, origin } = readFile(builtFiles, path);
          return {
            text,
            positionOf: (line) => (origin === null ? service.at : { file: origin, line, column: 1 }),
          };
        } catch (error) {
          if (error instanceof FileError) return null;
          throw error;
        }
      },
    },
    draft,
  );
}

export function composeProxies(
  project: ComposeProject,
  applications: readonly ComposeService[],
  draft: DeploymentDraft,
): ProxyFrontend[] {
  return applications.flatMap((service) => proxiesOf(service, project, draft));
}
