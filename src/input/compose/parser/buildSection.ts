/** Reads the `build:` section of a service. */
import { isAbsolute, join } from 'node:path';
import type { BuildConfig } from '../../../containers/buildConfig.ts';
import { addError } from '../../../util/parsing/problems.ts';
import { child, type YamlMapping } from '../../../util/parsing/yamlTree.ts';
import { readPairs } from './environment.ts';
import { isRemote } from './paths.ts';
import type { ServiceContext } from './serviceContext.ts';
import { textOf, textOrNull } from './yamlNodes.ts';

export function readBuild(
  service: YamlMapping,
  { folder, variables, serviceProblems }: ServiceContext,
): BuildConfig | null {
  const node = child(service, 'build');
  if (node?.kind !== 'mapping') return null;
  const context = textOrNull(child(node, 'context')) ?? folder;
  if (isRemote(context)) {
    addError(serviceProblems, node.at, 'the build context is remote and cannot be read', {
      found: context,
      expected: 'a local folder',
    });
  }
  const inline = child(node, 'dockerfile_inline');
  const file = textOf(child(node, 'dockerfile')) || 'Dockerfile';
  return {
    at: node.at,
    context,
    dockerfile:
      inline === undefined
        ? { file: isAbsolute(file) ? file : join(context, file) }
        : { text: textOf(inline), at: inline.at },
    args: readPairs(child(node, 'args'), variables),
    target: textOrNull(child(node, 'target')),
    contexts: readPairs(child(node, 'additional_contexts'), variables),
  };
}
