/** Recognizes config files that go into an image. Its start command decides what they become, so they are no nodes. */

import { basename, dirname, join, relative } from 'node:path';
import type { DeploymentDraft } from '../domain/deployment/deploymentDraft.ts';
import { matchesName } from '../util/fileGlobs.ts';
import { listFolder, readText } from '../util/parsing/readFiles.ts';

const DOCKERFILE = /(?:^|\.)(?:Docker|Container)file(?:$|[-._])/i;

/** Its target is a config file or a variable. Images also edit system files, such as the list of package mirrors. */
const EDIT_COMMAND =
  /^[^#\n]*\b(?:sed|envsubst|awk|perl)(?=\s)(?:(?!&&).)*(?:(?<!sysctl|limits|resolv|nsswitch|supervisord|apt|yum)\.conf\b|[\s<>]["']?\$)/m;
const TEMPLATE_ENGINE = /^[^#\n]*\b(?:dockerize|gomplate|confd)\s/m;

function textOf(file: string): string {
  const opened = readText(file);
  return 'text' in opened ? opened.text.replace(/\\\r?\n/g, ' ') : '';
}

function copies(dockerfile: string, file: string): boolean {
  const text = textOf(dockerfile);
  const segments = relative(dirname(dockerfile), file).split(/[/\\]/);
  // An application's image often copies its whole repository.
  const runsRedis = /^\s*FROM\s.*(?:redis|valkey)|(?:redis|valkey)-(?:server|sentinel)/im.test(text);
  return [...text.matchAll(/^\s*(?:COPY|ADD)\s(.*)/gim)]
    .flatMap(([, words]) => (words!.match(/[^\s"',[\]]+/g) ?? []).slice(0, -1))
    .some((source) => {
      const parts = source.split('/').filter((part) => part !== '.' && part !== '');
      if (/\.(?:conf|sh)$/.test(source)) return matchesName(basename(file), parts.at(-1)!);
      return runsRedis && parts.every((part, index) => matchesName(segments[index] ?? '', part));
    });
}

function filesIn(folder: string): readonly string[] {
  return listFolder(folder).map((name) => join(folder, name));
}

/** The Dockerfiles that copy the config file of one of these nodes, in its folder or the one above. */
export function dockerfilesOf({ redis, sentinels }: DeploymentDraft): readonly string[] {
  return [...redis, ...sentinels].flatMap(({ node: { at } }) =>
    [dirname(at.file), join(at.file, '../..')]
      .flatMap(filesIn)
      .filter((path) => DOCKERFILE.test(basename(path)) && copies(path, at.file)),
  );
}

/** Whether a Dockerfile copies this file, and it or a script that it copies edits config files. */
export function mayFillIn(dockerfile: string, file: string): boolean {
  if (!copies(dockerfile, file)) return false;
  const scripts = filesIn(dirname(dockerfile))
    .filter((each) => copies(dockerfile, each))
    .filter((each) => each.endsWith('.sh') || textOf(each).startsWith('#!'));
  return [dockerfile, ...scripts]
    .map(textOf)
    .some((text) => EDIT_COMMAND.test(text) || TEMPLATE_ENGINE.test(text));
}
