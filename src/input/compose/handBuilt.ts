/** Images that the owner of a project builds by hand: its scripts, its Makefile or its README say how. */
import { basename, dirname, join, resolve } from 'node:path';
import { startOf } from '../../util/parsing/problems.ts';
import { listFolder, pathKind, readText } from '../../util/parsing/source.ts';
import type { Build } from '../docker/buildConfig.ts';
import { pathFrom } from './reading/paths.ts';
import { splitWords } from './reading/words.ts';
import { readProject } from './readProject.ts';
import { filesThatTell, filledIn, type Values, valuesIn } from './toldBeside.ts';

const DEPTH_MAX = 3;

/** Options of `docker build` with a value of their own word that change nothing here. */
const WITH_VALUE =
  /^--(?:platform|network|progress|label|cache-from|cache-to|output|builder|add-host|secret|ssh)$/;

/** Without its registry, and with a tag: `localhost:5000/redis` is what `redis:latest` was pushed as. */
function plainName(image: string): string {
  const name = image.replace(/^[\w-]+[.:][\w.:-]*\//, '');
  return /:[^/]*$/.test(name) ? name : `${name}:latest`;
}

/** Of an image whose tag a script puts in: any. */
function anyTag(image: string): string {
  return plainName(image).replace(/:[^/]*$/, ':$');
}

/** Scripts of a folder of their own are often called from the one above. */
function startOfPaths(folder: string, path: string): string {
  const isThere = (from: string) => pathKind(resolve(from, path)) !== 'missing';
  return isThere(folder) || !isThere(dirname(folder)) ? folder : dirname(folder);
}

/** Where a command of a text runs: the folder that the last `cd` before it leads to. */
function folderAt(text: string, index: number, folder: string): string {
  const changes = text.slice(0, index).matchAll(/(?:^|[\n;&(])[ \t]*cd[ \t]+["']?([\w./-]+)/g);
  const [, path = '.'] = [...changes].at(-1) ?? [];
  return pathKind(resolve(folder, path)) === 'folder' ? join(folder, path) : folder;
}

const COMMAND = /\bdocker\s+(?:image\s+|buildx\s+)?build\s+([^\n;&|`#]+)/g;

/** The images that a command makes, and how; null: a variable in it says where from. */
function readCommand(
  text: string,
  values: Values,
  folder: string,
  file: string,
): readonly (readonly [string, Build])[] {
  const images: string[] = [];
  const args = new Map<string, string>();
  let dockerfile: string | null = null;
  let target: string | null = null;
  let context = '';
  const words = splitWords(text)?.words ?? [];
  for (let index = 0; index < words.length; index++) {
    const [option = '', ...rest] = words[index]!.split('=');
    const value = () => (rest.length > 0 ? rest.join('=') : (words[++index] ?? ''));
    if (option === '-t' || option === '--tag') images.push(value());
    else if (option === '-f' || option === '--file') dockerfile = filledIn(value(), values);
    else if (option === '--target') target = value();
    else if (option === '--build-arg') {
      const [name = '', ...given] = value().split('=');
      args.set(name, given.join('='));
    } else if (WITH_VALUE.test(option)) value();
    else if (!option.startsWith('-')) context = filledIn(words[index]!, values);
  }
  if (context === '' || /\$|:\/\//.test(context + (dockerfile ?? ''))) return [];
  const from = startOfPaths(folder, context);
  const build: Build = {
    at: startOf(file),
    context: pathFrom(from, context),
    dockerfile: {
      file: dockerfile === null ? join(pathFrom(from, context), 'Dockerfile') : pathFrom(from, dockerfile),
    },
    args,
    target,
    contexts: new Map(),
  };
  return images.map((image) => {
    const name = filledIn(image, values);
    return [/:[^/]*\$/.test(image) ? anyTag(name) : plainName(name), build];
  });
}

const COMPOSE = /\bdocker(?:-|\s+)compose\s([^\n;&|`#]*\s(?:build|up)\b)/g;
const COMPOSE_FILE = /(?:^|\s)(?:-f|--file)[\s=]+(\S+)/g;

/** The images of the services that have a build in the files that a command names, each over those before it. */
function readComposeCommand(text: string, folder: string): readonly (readonly [string, Build])[] {
  const named = [...text.matchAll(COMPOSE_FILE)].map(([, file]) => file!);
  if (named.length === 0) return [];
  const from = startOfPaths(folder, named[0]!);
  const files = named.map((file) => pathFrom(from, file));
  if (files.some((file) => pathKind(file) !== 'file')) return [];
  const project = readProject(files, { profiles: ['*'], isTolerant: true }, []);
  return (project?.services ?? []).flatMap(({ image, build }) =>
    image === '' || build === null ? [] : [[plainName(image), build] as const],
  );
}

/** A folder with a Dockerfile that has the name of an image is what that is built from, as a rule. */
function builtFromNamesake(folder: string, image: string, depth = 0): Build | undefined {
  const own = image.replace(/^.*\//, '').replace(/[:@].*$/, '');
  // `redis/sentinel` is where redis-sentinel is built, too.
  const isNamesake = (path: string) =>
    basename(path) === own || `${basename(dirname(resolve(path)))}-${basename(path)}` === own;
  const folders = listFolder(folder)
    .filter((name) => !name.startsWith('.') && name !== 'node_modules')
    .map((name) => join(folder, name))
    .filter((path) => pathKind(path) === 'folder');
  const context = folders.find((path) => isNamesake(path) && pathKind(join(path, 'Dockerfile')) === 'file');
  if (context !== undefined) {
    const file = join(context, 'Dockerfile');
    return {
      at: startOf(file),
      context,
      dockerfile: { file },
      args: new Map(),
      target: null,
      contexts: new Map(),
    };
  }
  if (depth === DEPTH_MAX - 1) return undefined;
  return folders
    .map((path) => builtFromNamesake(path, image, depth + 1))
    .find((build) => build !== undefined);
}

/** Compose files have a folder of their own in some projects, beside those of the images; null: the project is no larger. */
function topAbove(folder: string): string | null {
  const above = join(folder, '..');
  return pathKind(join(above, '.git')) === 'missing' ? null : above;
}

function namesakeAround(folder: string, image: string): Build | undefined {
  const top = topAbove(folder);
  return (
    builtFromNamesake(folder, image) ??
    (top === null ? undefined : builtFromNamesake(top, image, DEPTH_MAX - 1))
  );
}

const STACK = /\bdocker\s+stack\s+(?:deploy|up)\s[^\n;&|`#]*?\s([a-z][\w-]*)\s*$/gim;

/** The names under which the owner of a project deploys it on a swarm. */
export function stacksOf(folder: string): readonly string[] {
  const names = filesThatTell(folder).flatMap((file) => {
    const opened = readText(file);
    return 'text' in opened ? [...opened.text.matchAll(STACK)].map(([, name]) => name!) : [];
  });
  return [...new Set(names)];
}

/** Finds how an image is built; undefined: nobody says it. The files are read when the first one is asked for. */
export function handBuilds(folder: string): (image: string) => Build | undefined {
  let found: ReadonlyMap<string, Build> | null = null;
  return (image) => {
    const top = topAbove(folder);
    found ??= new Map(
      [...filesThatTell(folder), ...(top === null ? [] : filesThatTell(top, DEPTH_MAX))].flatMap((file) => {
        const opened = readText(file);
        const text = 'text' in opened ? opened.text.replace(/\\\r?\n/g, ' ') : '';
        const folder = dirname(file);
        const values = valuesIn(text);
        return [
          ...[...text.matchAll(COMPOSE)].flatMap(([, command]) => readComposeCommand(command!, folder)),
          ...[...text.matchAll(COMMAND)].flatMap(({ 1: command, index }) =>
            readCommand(command!, values, folderAt(text, index, folder), file),
          ),
        ];
      }),
    );
    return found.get(plainName(image)) ?? found.get(anyTag(image)) ?? namesakeAround(folder, image);
  };
}
