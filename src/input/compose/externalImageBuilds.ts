/**
 * Finds the Dockerfile and context of images that a compose file uses without a `build:` section, from the
 * build commands in the project's scripts, Makefile or README, or from folder names.
 */
import { basename, dirname, join, resolve } from 'node:path';
import type { BuildConfig } from '../../platforms/containers/images/buildConfig.ts';
import { fileStart } from '../../util/parsing/problems.ts';
import { pathKind, readText } from '../../util/parsing/readFiles.ts';
import { listSubfolders } from './nearbyComposeFiles.ts';
import { splitCommandLine } from './parser/commandLine.ts';
import { resolveComposePath } from './parser/paths.ts';
import {
  findHintFiles,
  parseScriptVariables,
  type ScriptVariables,
  substituteScriptVariables,
} from './projectHints.ts';
import { readProject } from './readProject.ts';

const DEPTH_MAX = 3;

/** `docker build` options that this parser skips, together with the value that follows them. */
const IGNORED_VALUE_OPTION =
  /^--(?:platform|network|progress|label|cache-from|cache-to|output|builder|add-host|secret|ssh)$/;

/** Strips the registry and adds the default tag: `localhost:5000/redis` becomes `redis:latest`. */
function normalizeImageName(image: string): string {
  const name = image.replace(/^[\w-]+[.:][\w.:-]*\//, '');
  return /:[^/]*$/.test(name) ? name : `${name}:latest`;
}

/** Lookup key that matches any tag, for images whose tag comes from a script variable. */
function wildcardTagKey(image: string): string {
  return normalizeImageName(image).replace(/:[^/]*$/, ':$');
}

/**
 * The folder that `path` is relative to: `folder`, or its parent if the path exists only there. Scripts in a
 * subfolder are often run from the parent.
 */
function baseFolderFor(folder: string, path: string): string {
  const existsIn = (from: string) => pathKind(resolve(from, path)) !== 'missing';
  return existsIn(folder) || !existsIn(dirname(folder)) ? folder : dirname(folder);
}

/**
 * The working directory of the command at offset `index` of a script: the target of the last preceding `cd`.
 */
function workingFolderAt(text: string, index: number, folder: string): string {
  const changes = text.slice(0, index).matchAll(/(?:^|[\n;&(])[ \t]*cd[ \t]+["']?([\w./-]+)/g);
  const [, path = '.'] = [...changes].at(-1) ?? [];
  return pathKind(resolve(folder, path)) === 'folder' ? join(folder, path) : folder;
}

const BUILD_COMMAND = /\bdocker\s+(?:image\s+|buildx\s+)?build\s+([^\n;&|`#]+)/g;

/**
 * Parses `docker build` arguments into pairs of image name and build. Empty if the context is missing, or if
 * it or the Dockerfile is a URL or has an unresolved variable.
 */
function parseBuildCommand(
  text: string,
  values: ScriptVariables,
  folder: string,
  file: string,
): readonly (readonly [string, BuildConfig])[] {
  const images: string[] = [];
  const args = new Map<string, string>();
  let dockerfile: string | null = null;
  let target: string | null = null;
  let context = '';
  const words = splitCommandLine(text)?.words ?? [];
  for (let index = 0; index < words.length; index++) {
    const [option = '', ...rest] = words[index]!.split('=');
    const value = () => (rest.length > 0 ? rest.join('=') : (words[++index] ?? ''));
    if (option === '-t' || option === '--tag') images.push(value());
    else if (option === '-f' || option === '--file') dockerfile = substituteScriptVariables(value(), values);
    else if (option === '--target') target = value();
    else if (option === '--build-arg') {
      const [name = '', ...given] = value().split('=');
      args.set(name, given.join('='));
    } else if (IGNORED_VALUE_OPTION.test(option)) value();
    else if (!option.startsWith('-')) context = substituteScriptVariables(words[index]!, values);
  }
  if (context === '' || /\$|:\/\//.test(context + (dockerfile ?? ''))) return [];
  const from = baseFolderFor(folder, context);
  const build: BuildConfig = {
    at: fileStart(file),
    context: resolveComposePath(from, context),
    dockerfile: {
      file:
        dockerfile === null
          ? join(resolveComposePath(from, context), 'Dockerfile')
          : resolveComposePath(from, dockerfile),
    },
    args,
    target,
    contexts: new Map(),
  };
  return images.map((image) => {
    const name = substituteScriptVariables(image, values);
    return [/:[^/]*\$/.test(image) ? wildcardTagKey(name) : normalizeImageName(name), build];
  });
}

const COMPOSE_COMMAND = /\bdocker(?:-|\s+)compose\s([^\n;&|`#]*\s(?:build|up)\b)/g;
const COMPOSE_FILE = /(?:^|\s)(?:-f|--file)[\s=]+(\S+)/g;

/**
 * Pairs of image name and build for the services that a `docker compose -f ...` command builds. Later files
 * override earlier ones.
 */
function readComposeCommand(text: string, folder: string): readonly (readonly [string, BuildConfig])[] {
  const named = [...text.matchAll(COMPOSE_FILE)].map(([, file]) => file!);
  if (named.length === 0) return [];
  const from = baseFolderFor(folder, named[0]!);
  const files = named.map((file) => resolveComposePath(from, file));
  if (files.some((file) => pathKind(file) !== 'file')) return [];
  const project = readProject(files, { profiles: ['*'], isTolerant: true }, []);
  return (project?.services ?? []).flatMap(({ image, build }) =>
    image === '' || build === null ? [] : [[normalizeImageName(image), build] as const],
  );
}

/** Finds a folder that is named after the image and has a Dockerfile; the image is usually built from it. */
function findBuildByFolderName(folder: string, image: string, depth = 0): BuildConfig | undefined {
  const shortName = image.replace(/^.*\//, '').replace(/[:@].*$/, '');
  // The folder `redis/sentinel` also matches the image `redis-sentinel`.
  const matchesName = (path: string) =>
    basename(path) === shortName || `${basename(dirname(resolve(path)))}-${basename(path)}` === shortName;
  const folders = listSubfolders(folder);
  const context = folders.find((path) => matchesName(path) && pathKind(join(path, 'Dockerfile')) === 'file');
  if (context !== undefined) {
    const file = join(context, 'Dockerfile');
    return {
      at: fileStart(file),
      context,
      dockerfile: { file },
      args: new Map(),
      target: null,
      contexts: new Map(),
    };
  }
  if (depth === DEPTH_MAX - 1) return undefined;
  return folders
    .map((path) => findBuildByFolderName(path, image, depth + 1))
    .find((build) => build !== undefined);
}

/**
 * The parent folder if it is a repository root, otherwise null. Some projects keep compose files in a
 * subfolder next to the image folders.
 */
function parentRepositoryRoot(folder: string): string | null {
  const above = join(folder, '..');
  return pathKind(join(above, '.git')) === 'missing' ? null : above;
}

function findBuildInRepository(folder: string, image: string): BuildConfig | undefined {
  const root = parentRepositoryRoot(folder);
  return (
    findBuildByFolderName(folder, image) ??
    (root === null ? undefined : findBuildByFolderName(root, image, DEPTH_MAX - 1))
  );
}

const STACK_DEPLOY_COMMAND = /\bdocker\s+stack\s+(?:deploy|up)\s[^\n;&|`#]*?\s([a-z][\w-]*)\s*$/gim;

/** The stack names that the project's scripts and docs pass to `docker stack deploy`. */
export function findStackNames(folder: string): readonly string[] {
  const names = findHintFiles(folder).flatMap((file) => {
    const opened = readText(file);
    return 'text' in opened ? [...opened.text.matchAll(STACK_DEPLOY_COMMAND)].map(([, name]) => name!) : [];
  });
  return [...new Set(names)];
}

/**
 * Returns a lookup from image name to build, which yields undefined if no build is found. The project's files
 * are read on the first lookup.
 */
export function manualBuildFinder(folder: string): (image: string) => BuildConfig | undefined {
  let builds: ReadonlyMap<string, BuildConfig> | null = null;
  return (image) => {
    const root = parentRepositoryRoot(folder);
    builds ??= new Map(
      [...findHintFiles(folder), ...(root === null ? [] : findHintFiles(root, DEPTH_MAX))].flatMap((file) => {
        const opened = readText(file);
        const text = 'text' in opened ? opened.text.replace(/\\\r?\n/g, ' ') : '';
        const folder = dirname(file);
        const values = parseScriptVariables(text);
        return [
          ...[...text.matchAll(COMPOSE_COMMAND)].flatMap(([, command]) =>
            readComposeCommand(command!, folder),
          ),
          ...[...text.matchAll(BUILD_COMMAND)].flatMap(({ 1: command, index }) =>
            parseBuildCommand(command!, values, workingFolderAt(text, index, folder), file),
          ),
        ];
      }),
    );
    return (
      builds.get(normalizeImageName(image)) ??
      builds.get(wildcardTagKey(image)) ??
      findBuildInRepository(folder, image)
    );
  };
}
