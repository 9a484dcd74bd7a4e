/** The images of the containers that run servers and Sentinels, in Compose projects and in pods. */
import type { Image } from '../platforms/containers/images/image.ts';
import { imageFromName } from '../platforms/containers/images/knownImages.ts';
import type { Position } from '../util/parsing/diagnostic.ts';
import { child } from '../util/parsing/yamlTree.ts';
import { findWordPosition } from './hits.ts';
import type { LintContext } from './lintContext.ts';

interface ServerImage {
  readonly image: Image;
  readonly nodes: readonly string[];
  readonly at: Position;
}

export function serverImagesOf(context: LintContext): readonly ServerImage[] {
  const { compose, draft } = context;
  if (draft.kubernetes === undefined) {
    return [...(compose?.origins ?? [])].map(
      ([
        name,
        {
          image,
          instance: { service },
        },
      ]) => ({
        image,
        nodes: [name],
        at: child(service.yaml, 'image')?.at ?? service.at,
      }),
    );
  }
  const containers = draft.containerSetup!.containers.filter(({ nodes }) => nodes.length > 0);
  return [...new Map(containers.toReversed().map(({ image, at }) => [image, at]))]
    .toReversed()
    .map(([name, at]) => ({
      image: imageFromName(name),
      nodes: containers.flatMap(({ image, nodes }) => (image === name ? nodes : [])),
      at: findWordPosition(context, `image: ${name}`, at) ?? findWordPosition(context, `"${name}"`, at) ?? at,
    }));
}
