/** Recognizes config files that go into an image. Its start command decides what they become, so they are no nodes. */
import { basename, dirname, join, relative } from 'node:path';
import type { DeploymentDraft } from '../../domain/deployment/deploymentDraft.ts';
import { segmentPattern } from '../../platforms/containers/serverFiles.ts';
import { listFolder, readText } from '../../util/parsing/readFiles.ts';

const DOCKERFILE = /(?:^|\.)(?:Docker|Container)file(?:$|[-._])/i;

function copies(dockerfile: string, file: string): boolean {
  const opened = readText(dockerfile);
  const text = 'text' in opened ? opened.text.replace(/\\\r?\n/g, ' ') : '';
  const segments = relative(dirname(dockerfile), file).split(/[/\\]/);
  // An application's image often copies its whole repository.
  const runsRedis = /^\s*FROM\s.*(?:redis|valkey)|(?:redis|valkey)-(?:server|sentinel)/im.test(text);
  return [...text.matchAll(/^\s*(?:COPY|ADD)\s(.*)/gim)]
    .flatMap(([, words]) => (words!.match(/[^\s"',[\]]+/g) ?? []).slice(0, -1))
    .some((source) => {
      const parts = source.split('/').filter((part) => part !== '.' && part !== '');
      if (source.endsWith('.conf')) return segmentPattern(parts.at(-1)!).test(basename(file));
      return runsRedis && parts.every((part, index) => segmentPattern(part).test(segments[index] ?? ''));
    });
}

/** The Dockerfile that copies the config file of one of these nodes, in its folder or the one above. */
export function dockerfileOf({ redis, sentinels }: DeploymentDraft): string | undefined {
  return [...redis, ...sentinels].flatMap(({ node: { at } }) =>
    [dirname(at.file), join(at.file, '../..')]
      .flatMap((folder) => listFolder(folder).map((name) => join(folder, name)))
      .filter((path) => DOCKERFILE.test(basename(path)) && copies(path, at.file)),
  )[0];
}
