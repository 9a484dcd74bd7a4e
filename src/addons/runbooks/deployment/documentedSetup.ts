/** Applies what a document says about the Compose project before it loads: its name and its `.env` file. */

import { basename, join, resolve } from 'node:path';
import { escapeRegExp } from 'es-toolkit';
import type { ComposeProject } from '../../../input/compose/composeProject.ts';
import { readProject } from '../../../input/compose/readProject.ts';
import { listRepository } from '../../../load/repositoryFiles.ts';
import { lazy } from '../../../util/memoize.ts';
import { textOrNull } from '../../../util/parsing/readFiles.ts';
import { type DeploymentChoice, folderOf } from './findDeployment.ts';

const ENV_TEMPLATES = ['.env.example', '.env.sample', '.env.template', '.env.dist', 'env.example'];

/**
 * Returns the project name that the document uses: that of `-p`, or else the prefix of its container names,
 * because the name of the reader's folder need not be the author's.
 */
function projectNameIn(text: string, project: ComposeProject): string | undefined {
  const given =
    /compose(?:\s+-\S+\s+[^\s-]\S*)*?\s+(?:-p|--project-name)[\s=]["']?([\w-]+)|COMPOSE_PROJECT_NAME=["']?([\w-]+)/.exec(
      text,
    );
  if (given !== null) return given[1] ?? given[2];
  const isFolderName =
    project.name ===
    basename(resolve(project.folder))
      .toLowerCase()
      .replace(/[^\w-]/g, '');
  if (!isFolderName) return undefined;
  const services = project.services
    .filter(({ containerName }) => containerName === null)
    .map(({ name }) => name);
  const taken = new Set(project.services.flatMap(({ name, containerName }) => [name, containerName]));
  const suffix = services
    .sort((a, b) => b.length - a.length)
    .map(escapeRegExp)
    .join('|');
  const prefixes = [
    ...text.matchAll(new RegExp(`(?<![\\w-])([a-z0-9][\\w-]*?)-(?:${suffix})-\\d+(?![\\w-])`, 'g')),
  ]
    .filter(([name]) => services.length > 0 && !taken.has(name))
    .map(([, prefix]) => prefix);
  const network = /network (?:dis)?connect\s+["']?([\w-]+)_default\b|NETWORK\w*=["']?([\w-]+)_default\b/.exec(
    text,
  );
  return prefixes.includes(project.name) ? undefined : (prefixes[0] ?? network?.[1] ?? network?.[2]);
}

/** Returns the `.env` file as the reader would have it, if that differs from the one on disk. */
export function documentedFiles({ path, options }: DeploymentChoice, text: string): Map<string, string> {
  const folder = folderOf(path);
  const file = join(folder, '.env');
  const existing = textOrNull(file);
  const template = ENV_TEMPLATES.map((name) => textOrNull(join(folder, name))).find((each) => each !== null);
  const project = readProject([path, ...(options.file ?? [])], { isTolerant: true }, []);
  const name = project === null ? undefined : projectNameIn(text, project);
  const content = `${existing ?? template ?? ''}${name === undefined ? '' : `\nCOMPOSE_PROJECT_NAME=${name}\n`}`;
  return new Map(content === (existing ?? '') ? [] : [[file, content]]);
}

/** Returns a test of whether another Compose file below `root` has a container, service or port of this name. */
export function definitionsElsewhere(
  root: string,
): (name: string, project: ComposeProject | null) => boolean {
  const files = lazy(() =>
    listRepository(root).flatMap(({ yamlFiles }) => yamlFiles.filter(({ text }) => /^services:/m.test(text))),
  );
  return (name, project) => {
    const own = project?.files.map((file) => resolve(file)) ?? [];
    const parts = /^(.+)[-_]\d+$/.exec(name)?.[1]?.split(/(?<=[-_])/) ?? [];
    const inName = parts.slice(1).map((_, index) => parts.slice(index + 1).join(''));
    const services = project?.services.some((each) => inName.includes(each.name))
      ? [name]
      : [name, ...inName];
    const pattern = /^\d+:$/.test(name)
      ? `^\\s*-\\s*["']?(?:[\\d.]+:)?${name}|["']${name}`
      : `^ {2,4}(?:${services.map(escapeRegExp).join('|')}):\\s*$|name:\\s*["']?${escapeRegExp(name)}["']?\\s*$`;
    return files().some(
      ({ path, text }) => !own.includes(resolve(path)) && new RegExp(pattern, 'm').test(text),
    );
  };
}
