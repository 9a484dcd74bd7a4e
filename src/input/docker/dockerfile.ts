/** `build:` → the image that it makes: the last stage of its Dockerfile, on top of what it is built from. */
import { basename, dirname, join, posix, relative } from 'node:path';
import { durationMs } from '../../util/parsing/goDuration.ts';
import { addError, type Problems, startOf } from '../../util/parsing/problems.ts';
import { listFolder, pathKind, readText } from '../../util/parsing/source.ts';
import type { Build } from './buildConfig.ts';
import { execForm, expand, type Instruction, parseDockerfile, splitArguments } from './dockerfileSyntax.ts';
import { isWithin } from './files.ts';
import { type WrittenCheck, wordsOfTest } from './healthCheck.ts';
import { type BuildStep, type Image, PATH } from './image.ts';
import { installedServer } from './installedServer.ts';
import { imageNamed } from './knownImages.ts';

/** A stage while its instructions are read. */
interface Stage {
  readonly name: string;
  image: Image;
  /** ARG and ENV, for `$NAME` in what follows. */
  readonly variables: Map<string, string>;
  readonly environment: Map<string, string>;
  /** An ENTRYPOINT drops the CMD of the base image, but not one of its own stage. */
  hasCommand: boolean;
}

interface Reading {
  readonly build: Build;
  readonly problems: Problems;
  readonly stages: Stage[];
  /** ARG before the first FROM. */
  readonly before: Map<string, string>;
}

/** `ENV a=b c="d e"`, and `ENV a b c`. */
function pairsIn(
  text: string,
  variables: ReadonlyMap<string, string>,
): readonly (readonly [string, string])[] {
  const words = splitArguments(text);
  if (words[0]?.includes('=') !== true) {
    const [name = '', ...rest] = words;
    return [[name, expand(rest.join(' '), variables)]];
  }
  return words.map((word) => {
    const at = word.indexOf('=');
    return [word.slice(0, at), expand(word.slice(at + 1), variables)];
  });
}

/** `ARG NAME=default`: what the build is given counts. */
function readArgument(text: string, { build, before }: Reading, variables: Map<string, string>): void {
  for (const word of splitArguments(text)) {
    const [name = '', ...rest] = word.split('=');
    const fallback = rest.length > 0 ? expand(rest.join('='), variables) : before.get(name);
    const value = build.args.get(name) ?? fallback;
    if (value !== undefined) variables.set(name, value);
  }
}

/** Words of a shell, where they are no list. */
function wordsOf(text: string): readonly string[] {
  return execForm(text) ?? (text === '' ? [] : ['/bin/sh', '-c', text]);
}

function startStage({ text }: Instruction, { stages, before }: Reading): void {
  const [base = '', as, name = ''] = splitArguments(text);
  const wanted = expand(base, before);
  const earlier = stages.find((stage) => stage.name === wanted.toLowerCase());
  const image = earlier?.image ?? imageNamed(wanted);
  const environment = new Map(image.environment);
  stages.push({
    name: as?.toLowerCase() === 'as' ? name.toLowerCase() : String(stages.length),
    image,
    variables: new Map([['PATH', PATH], ...environment]),
    environment,
    hasCommand: false,
  });
}

/** Names in the context that a source with `*`, `?` or `[` stands for. */
function matching(folder: string, pattern: string): readonly string[] {
  if (!/[*?[]/.test(pattern)) return [join(folder, pattern)];
  const source = posix
    .basename(pattern)
    .replace(/[.+^${}()|\\]/g, '\\$&')
    .replace(/\*/g, '.*')
    .replace(/\?/g, '.');
  const parents = matching(folder, posix.dirname(pattern));
  return parents.flatMap((parent) =>
    listFolder(parent)
      .filter((name) => new RegExp(`^${source}$`).test(name))
      .map((name) => join(parent, name)),
  );
}

/** What another stage has at a path, if that was copied from this machine. */
function copiedBy(stage: Stage, path: string): readonly string[] {
  return stage.image.steps.flatMap((step) => {
    if (step.do !== 'copy' || !('path' in step.from)) return [];
    const isFolder = step.to.endsWith('/') && pathKind(step.from.path) !== 'folder';
    const at = isFolder ? posix.join(step.to, basename(step.from.path)) : posix.normalize(step.to);
    const inside = posix.relative(at, path);
    return inside.startsWith('..') ? [] : [join(step.from.path, inside)];
  });
}

/** The files of this machine that a source stands for. */
function sourcesOf(
  source: string,
  instruction: Instruction,
  { build, stages, problems }: Reading,
): readonly string[] {
  const from = instruction.flags.get('from');
  const stage = stages.find(({ name }) => name === from?.toLowerCase());
  if (stage !== undefined) return copiedBy(stage, posix.resolve('/', source));
  const context = from === undefined ? build.context : build.contexts.get(from);
  // What comes from other images or from the net is no configuration of ours.
  if (context === undefined || /^\w+:\/\/|^git@/.test(source)) return [];
  // A `..` ends at the top of the context.
  const found = matching(context, posix.join('/', source)).filter(
    (path) => pathKind(path) !== 'missing' && isWithin(context, path),
  );
  if (found.length === 0) {
    addError(problems, instruction.at, `the image cannot be built: ${source} is not in the build context`, {
      found: `${instruction.name} ${instruction.text}`,
      expected: `a file below ${relative(dirname(build.at.file), context) || '.'}`,
      hint: `paths of ${instruction.name} begin at the context, whatever folder the Dockerfile is in`,
    });
  }
  return found;
}

function copy(instruction: Instruction, stage: Stage, reading: Reading): readonly BuildStep[] {
  const { text, documents, flags, at } = instruction;
  const words = (execForm(text) ?? splitArguments(text)).map((word) => expand(word, stage.variables));
  const last = words.at(-1) ?? '';
  const folder = posix.resolve(stage.image.workingFolder, last);
  const isFolder = /(^|\/)\.?$/.test(last) || words.length > 2;
  const to = isFolder && folder !== '/' ? `${folder}/` : folder;
  const mode = flags.has('chmod') ? Number.parseInt(flags.get('chmod')!, 8) : null;
  const given = flags.has('chown') ? { owner: flags.get('chown')! } : {};
  return words.slice(0, -1).flatMap((source): readonly BuildStep[] => {
    const [, document] = /^<<-?(\w+)$/.exec(source) ?? [];
    if (document !== undefined) {
      const name = isFolder ? posix.join(to, document) : to;
      return [{ do: 'copy', from: { text: documents.get(document) ?? '' }, to: name, mode, ...given, at }];
    }
    return sourcesOf(source, instruction, reading).map((path) => ({
      do: 'copy',
      from: { path },
      to,
      mode,
      ...given,
      at,
    }));
  });
}

/** A here-document alone is the script; one behind a command is piped into it. */
function run({ text, documents, at }: Instruction, stage: Stage): BuildStep {
  const [first] = documents;
  const isAlone = first !== undefined && /^<<-?["']?\w+["']?$/.test(text);
  const rest = [...documents].map(([name, document]) => `\n${document}${name}`).join('');
  const words = execForm(text);
  return {
    do: 'run',
    script: isAlone ? first[1] : (words?.map((word) => `'${word}'`).join(' ') ?? text) + rest,
    folder: stage.image.workingFolder,
    environment: new Map([...stage.variables, ...stage.environment]),
    at,
  };
}

/** `HEALTHCHECK --interval=5s CMD redis-cli ping`, `HEALTHCHECK NONE` */
function healthCheck({ text, flags }: Instruction): WrittenCheck {
  const [, command = ''] = /^CMD\s+(.*)$/is.exec(text.trim()) ?? [];
  const list = execForm(command);
  const ms = (flag: string) => durationMs(flags.get(flag) ?? '') ?? 0;
  return {
    words: command === '' ? [] : wordsOfTest(list === null ? ['CMD-SHELL', command] : ['CMD', ...list]),
    intervalMs: ms('interval'),
    timeoutMs: ms('timeout'),
    startPeriodMs: ms('start-period'),
    startIntervalMs: ms('start-interval'),
    retries: Number(flags.get('retries') ?? 0),
  };
}

type Reader = (instruction: Instruction, stage: Stage, reading: Reading) => Partial<Image>;

const withSteps =
  (steps: (instruction: Instruction, stage: Stage, reading: Reading) => readonly BuildStep[]): Reader =>
  (instruction, stage, reading) => ({
    steps: [...stage.image.steps, ...steps(instruction, stage, reading)],
  });

/** What an instruction changes in the image. Those that are not here change nothing that a server could notice. */
const READERS: ReadonlyMap<string, Reader> = new Map<string, Reader>([
  [
    'ARG',
    ({ text }, { variables }, reading) => {
      readArgument(text, reading, variables);
      return {};
    },
  ],
  [
    'ENV',
    ({ text }, { variables, environment }) => {
      for (const [name, value] of pairsIn(text, variables)) {
        variables.set(name, value);
        environment.set(name, value);
      }
      return { environment: new Map(environment) };
    },
  ],
  [
    'WORKDIR',
    ({ text }, { image, variables }) => ({
      workingFolder: posix.resolve(image.workingFolder, expand(text, variables)),
    }),
  ],
  ['HEALTHCHECK', (instruction) => ({ healthCheck: healthCheck(instruction) })],
  ['USER', ({ text }, { variables }) => ({ user: expand(text, variables) })],
  ['COPY', withSteps(copy)],
  ['ADD', withSteps(copy)],
  ['RUN', withSteps((instruction, stage) => [run(instruction, stage)])],
  [
    'CMD',
    ({ text }, stage) => {
      stage.hasCommand = true;
      return { command: wordsOf(text) };
    },
  ],
  [
    'ENTRYPOINT',
    ({ text }, { image, hasCommand }) => ({
      entrypoint: wordsOf(text),
      command: hasCommand ? image.command : [],
    }),
  ],
]);

/** The way out where the folder of a build is missing. */
export const FOLDER_MISSING =
  'get the project that it belongs to (git submodule update --init, or clone it), or mend build:';

/** The file that a build takes: BuildKit takes `dockerfile`, too, where nobody names another. Null: there is none. */
export function findDockerfile({ dockerfile }: Build): string | null {
  if ('text' in dockerfile) return dockerfile.at.file;
  const small =
    basename(dockerfile.file) === 'Dockerfile' ? [join(dirname(dockerfile.file), 'dockerfile')] : [];
  return [dockerfile.file, ...small].find((file) => pathKind(file) === 'file') ?? null;
}

function textOf(build: Build, problems: Problems): { text: string; file: string } | null {
  const { dockerfile, at, context } = build;
  if ('text' in dockerfile) return { text: dockerfile.text, file: dockerfile.at.file };
  const opened = readText(findDockerfile(build) ?? dockerfile.file);
  if (!('error' in opened)) return opened;
  if (pathKind(context) === 'missing') {
    const folder = relative(dirname(at.file), context);
    addError(problems, at, `the image cannot be built: the folder ${folder} is not there`, {
      found: folder,
      hint: FOLDER_MISSING,
    });
    return null;
  }
  const name = relative(dirname(at.file), dockerfile.file);
  const others = listFolder(context).filter((entry) => /dockerfile/i.test(entry));
  addError(problems, at, `the image cannot be built: ${name}: ${opened.error}`, {
    found: name,
    expected: 'a Dockerfile',
    hint: others.length > 0 ? `dockerfile: ${others[0]}` : 'name the folder that has it: build: <folder>',
  });
  return null;
}

/** Null: it cannot be built, and `problems` say why. */
export function readBuild(build: Build, problems: Problems): Image | null {
  const source = textOf(build, problems);
  if (source === null) return null;
  const start = 'text' in build.dockerfile ? build.dockerfile.at : startOf(source.file);
  const reading: Reading = { build, problems, stages: [], before: new Map() };
  for (const instruction of parseDockerfile(source.text, start)) {
    const stage = reading.stages.at(-1);
    if (instruction.name === 'FROM') startStage(instruction, reading);
    else if (stage !== undefined) {
      const change = READERS.get(instruction.name)?.(instruction, stage, reading);
      if (change !== undefined) stage.image = { ...stage.image, ...change };
    } else if (instruction.name === 'ARG') readArgument(instruction.text, reading, reading.before);
  }
  const wanted = reading.stages.find(({ name }) => name === build.target?.toLowerCase());
  const last = wanted ?? reading.stages.at(-1);
  if (last !== undefined) {
    const { image } = last;
    return { ...image, server: image.server ?? installedServer(source.text, image.name) };
  }
  addError(problems, start, 'the image cannot be built: the Dockerfile has no FROM', {
    expected: 'FROM redis:7.2',
  });
  return null;
}
