/**
 * Evaluates a `build:` section into an image: the target stage of the Dockerfile on top of its base image.
 */

import { basename, dirname, join, posix, relative } from 'node:path';
import { matchesName } from '../../../util/fileGlobs.ts';
import { parseGoDurationMs } from '../../../util/parsing/goDuration.ts';
import { addError, fileStart, type Problems } from '../../../util/parsing/problems.ts';
import { listFolder, pathKind, readVerbatim } from '../../../util/parsing/readFiles.ts';
import { isInside, isWithin } from '../containerFiles.ts';
import type { BuildConfig } from './buildConfig.ts';
import {
  type DockerfileInstruction,
  expandVariables,
  INSTRUCTIONS,
  parseDockerfile,
  parseExecForm,
  reportUnknownInstruction,
  splitArguments,
} from './dockerfileSyntax.ts';
import { type HealthCheckSettings, healthCheckCommand } from './healthCheck.ts';
import { type BuildStep, DEFAULT_PATH, type Image } from './image.ts';
import { installedServer } from './installedServer.ts';
import { imageFromName } from './knownImages.ts';

/** A build stage whose instructions are being evaluated. */
interface BuildStage {
  readonly name: string;
  image: Image;
  /** The ARG and ENV values, for expanding `$NAME` in later instructions. */
  readonly variables: Map<string, string>;
  readonly environment: Map<string, string>;
  /**
   * Whether this stage has a CMD. An ENTRYPOINT resets the base image's CMD, but not a CMD of the same stage.
   */
  hasCommand: boolean;
}

interface BuildState {
  readonly build: BuildConfig;
  readonly problems: Problems;
  readonly stages: BuildStage[];
  /** The ARG values declared before the first FROM. */
  readonly globalArgs: Map<string, string>;
}

/** Parses both forms of ENV: `ENV a=b c="d e"` and `ENV a b c`. */
function parseEnvPairs(
  text: string,
  variables: ReadonlyMap<string, string>,
): readonly (readonly [string, string])[] {
  const words = splitArguments(text);
  if (words[0]?.includes('=') !== true) {
    const [name = '', ...rest] = words;
    return [[name, expandVariables(rest.join(' '), variables)]];
  }
  return words.map((word) => {
    const index = word.indexOf('=');
    return [word.slice(0, index), expandVariables(word.slice(index + 1), variables)];
  });
}

/** Applies `ARG NAME=default`. A build argument overrides the default. */
function applyArg(text: string, { build, globalArgs }: BuildState, variables: Map<string, string>): void {
  for (const word of splitArguments(text)) {
    const [name = '', ...rest] = word.split('=');
    const fallback = rest.length > 0 ? expandVariables(rest.join('='), variables) : globalArgs.get(name);
    const value = build.args.get(name) ?? fallback;
    if (value !== undefined) variables.set(name, value);
  }
}

/** Parses a CMD or ENTRYPOINT: exec form as is, shell form wrapped in `/bin/sh -c`. */
function parseCommand(text: string): readonly string[] {
  return parseExecForm(text) ?? (text === '' ? [] : ['/bin/sh', '-c', text]);
}

function startStage({ text }: DockerfileInstruction, { stages, globalArgs }: BuildState): void {
  const [base = '', as, name = ''] = splitArguments(text);
  const baseName = expandVariables(base, globalArgs);
  const earlier = stages.find((stage) => stage.name === baseName.toLowerCase());
  const image = earlier?.image ?? imageFromName(baseName);
  const environment = new Map(image.environment);
  stages.push({
    name: as?.toLowerCase() === 'as' ? name.toLowerCase() : String(stages.length),
    image,
    variables: new Map([['PATH', DEFAULT_PATH], ...environment]),
    environment,
    hasCommand: false,
  });
}

/** Expands a COPY source that may contain `*`, `?` or `[` to paths in the build context. */
function expandGlob(folder: string, pattern: string): readonly string[] {
  if (!/[*?[]/.test(pattern)) return [join(folder, pattern)];
  const parents = expandGlob(folder, posix.dirname(pattern));
  return parents.flatMap((parent) =>
    listFolder(parent)
      .filter((name) => matchesName(name, posix.basename(pattern)))
      .map((name) => join(parent, name)),
  );
}

/** The local files that an earlier stage copied to `path`. */
function localFilesCopiedTo(stage: BuildStage, path: string): readonly string[] {
  return stage.image.steps.flatMap((step) => {
    if (step.do !== 'copy' || !('path' in step.from)) return [];
    const isFolder = step.to.endsWith('/') && pathKind(step.from.path) !== 'folder';
    const at = isFolder ? posix.join(step.to, basename(step.from.path)) : posix.normalize(step.to);
    const inside = posix.relative(at, path);
    return inside.startsWith('..') ? [] : [join(step.from.path, inside)];
  });
}

/** Resolves a COPY or ADD source to files on the local machine. */
function resolveSource(
  source: string,
  instruction: DockerfileInstruction,
  { build, stages, problems }: BuildState,
): readonly string[] {
  const from = instruction.flags.get('from');
  const stage = stages.find(({ name }) => name === from?.toLowerCase());
  if (stage !== undefined) return localFilesCopiedTo(stage, posix.resolve('/', source));
  const context = from === undefined ? build.context : build.contexts.get(from);
  // Skip sources from other images or from URLs: they are not the project's configuration.
  if (context === undefined || /^\w+:\/\/|^git@/.test(source)) return [];
  // `..` cannot climb above the root of the build context.
  const paths = expandGlob(context, posix.join('/', source)).filter(
    (path) => pathKind(path) !== 'missing' && isWithin(context, path),
  );
  if (paths.length === 0) {
    addError(problems, instruction.at, `the image cannot be built: ${source} is not in the build context`, {
      shown: `${instruction.name} ${source}`,
      expected: `a file under ${relative(dirname(build.at.file), context) || '.'}`,
      hint: `write ${instruction.name} paths relative to the build context, not to the Dockerfile`,
    });
  }
  return paths;
}

function copySteps(
  instruction: DockerfileInstruction,
  stage: BuildStage,
  state: BuildState,
): readonly BuildStep[] {
  const { text, documents, flags, at } = instruction;
  const words = (parseExecForm(text) ?? splitArguments(text)).map((word) =>
    expandVariables(word, stage.variables),
  );
  const last = words.at(-1) ?? '';
  const folder = posix.resolve(stage.image.workingFolder, last);
  const isFolder = /(^|\/)\.?$/.test(last) || words.length > 2;
  const to = isFolder && folder !== '/' ? `${folder}/` : folder;
  const mode = flags.has('chmod') ? Number.parseInt(flags.get('chmod')!, 8) : null;
  const ownership = flags.has('chown') ? { owner: flags.get('chown')! } : {};
  return words.slice(0, -1).flatMap((source): readonly BuildStep[] => {
    const [, document] = /^<<-?(\w+)$/.exec(source) ?? [];
    if (document !== undefined) {
      const name = isFolder ? posix.join(to, document) : to;
      return [
        { do: 'copy', from: { text: documents.get(document) ?? '' }, to: name, mode, ...ownership, at },
      ];
    }
    return resolveSource(source, instruction, state).map((path) => ({
      do: 'copy',
      from: { path },
      to,
      mode,
      ...ownership,
      at,
    }));
  });
}

/**
 * Converts a RUN instruction. A lone here-document is the script; one that follows a command is that
 * command's input.
 */
function runStep({ text, documents, at }: DockerfileInstruction, stage: BuildStage): BuildStep {
  const [first] = documents;
  const isLoneHeredoc = first !== undefined && /^<<-?["']?\w+["']?$/.test(text);
  const rest = [...documents].map(([name, document]) => `\n${document}${name}`).join('');
  const words = parseExecForm(text);
  return {
    do: 'run',
    script: isLoneHeredoc ? first[1] : (words?.map((word) => `'${word}'`).join(' ') ?? text) + rest,
    folder: stage.image.workingFolder,
    environment: new Map([...stage.variables, ...stage.environment]),
    at,
  };
}

/** Parses `HEALTHCHECK --interval=5s CMD redis-cli ping` or `HEALTHCHECK NONE`. */
function parseHealthCheck({ text, flags }: DockerfileInstruction): HealthCheckSettings {
  const [, command = ''] = /^CMD\s+(.*)$/is.exec(text.trim()) ?? [];
  const list = parseExecForm(command);
  const ms = (flag: string) => parseGoDurationMs(flags.get(flag) ?? '') ?? 0;
  return {
    words:
      command === '' ? [] : healthCheckCommand(list === null ? ['CMD-SHELL', command] : ['CMD', ...list]),
    intervalMs: ms('interval'),
    timeoutMs: ms('timeout'),
    startPeriodMs: ms('start-period'),
    startIntervalMs: ms('start-interval'),
    retries: Number(flags.get('retries') ?? 0),
  };
}

type InstructionHandler = (
  instruction: DockerfileInstruction,
  stage: BuildStage,
  state: BuildState,
) => Partial<Image>;

const withSteps =
  (
    steps: (instruction: DockerfileInstruction, stage: BuildStage, state: BuildState) => readonly BuildStep[],
  ): InstructionHandler =>
  (instruction, stage, state) => ({
    steps: [...stage.image.steps, ...steps(instruction, stage, state)],
  });

/** How each instruction changes the image. Instructions that are not listed cannot affect a server. */
const INSTRUCTION_HANDLERS: ReadonlyMap<string, InstructionHandler> = new Map<string, InstructionHandler>([
  [
    'ARG',
    ({ text }, { variables }, state) => {
      applyArg(text, state, variables);
      return {};
    },
  ],
  [
    'ENV',
    ({ text }, { variables, environment }) => {
      for (const [name, value] of parseEnvPairs(text, variables)) {
        variables.set(name, value);
        environment.set(name, value);
      }
      return { environment: new Map(environment) };
    },
  ],
  [
    'WORKDIR',
    ({ text }, { image, variables }) => {
      const workingFolder = posix.resolve(image.workingFolder, expandVariables(text, variables));
      const copied = image.steps.flatMap((step) => (step.do === 'copy' ? posix.resolve(step.to) : []));
      const mayExist = copied.some((path) => isInside(workingFolder, path) || isInside(path, workingFolder));
      if (mayExist || !/^(?:root|0|)(?::|$)/.test(image.user)) return { workingFolder };
      return { workingFolder, rootFolders: [...(image.rootFolders ?? []), workingFolder] };
    },
  ],
  [
    'VOLUME',
    ({ text }, { image: { volumes = [] }, variables }) => ({
      volumes: [
        ...volumes,
        ...(parseExecForm(text) ?? splitArguments(text)).map((word) =>
          posix.resolve('/', expandVariables(word, variables)),
        ),
      ],
    }),
  ],
  ['HEALTHCHECK', (instruction) => ({ healthCheck: parseHealthCheck(instruction) })],
  ['USER', ({ text }, { variables }) => ({ user: expandVariables(text, variables) })],
  ['COPY', withSteps(copySteps)],
  ['ADD', withSteps(copySteps)],
  ['RUN', withSteps((instruction, stage) => [runStep(instruction, stage)])],
  [
    'CMD',
    ({ text }, stage) => {
      stage.hasCommand = true;
      return { command: parseCommand(text) };
    },
  ],
  [
    'ENTRYPOINT',
    ({ text }, { image, hasCommand }) => ({
      entrypoint: parseCommand(text),
      command: hasCommand ? image.command : [],
    }),
  ],
]);

/** The hint for a build context folder that does not exist. */
export const MISSING_CONTEXT_HINT =
  'fetch the missing sources (git clone, or git submodule update --init), or correct the build path';

/**
 * The path of a build's Dockerfile, or null if it is missing. Like BuildKit, falls back from `Dockerfile` to
 * `dockerfile`.
 */
export function findDockerfile({ dockerfile }: BuildConfig): string | null {
  if ('text' in dockerfile) return dockerfile.at.file;
  const lowercase =
    basename(dockerfile.file) === 'Dockerfile' ? [join(dirname(dockerfile.file), 'dockerfile')] : [];
  return [dockerfile.file, ...lowercase].find((file) => pathKind(file) === 'file') ?? null;
}

function readDockerfile(build: BuildConfig, problems: Problems): { text: string; file: string } | null {
  const { dockerfile, at, context } = build;
  if ('text' in dockerfile) return { text: dockerfile.text, file: dockerfile.at.file };
  const opened = readVerbatim(findDockerfile(build) ?? dockerfile.file);
  if (!('error' in opened)) return opened;
  if (pathKind(context) === 'missing') {
    const folder = relative(dirname(at.file), context);
    addError(problems, at, `the image cannot be built: the folder ${folder} does not exist`, {
      shown: folder,
      hint: MISSING_CONTEXT_HINT,
    });
    return null;
  }
  const name = relative(dirname(at.file), dockerfile.file);
  const others = listFolder(context).filter((entry) => /dockerfile/i.test(entry));
  addError(problems, at, `the image cannot be built: ${name}: ${opened.error}`, {
    shown: name,
    expected: 'a Dockerfile',
    hint:
      others.length > 0
        ? `use dockerfile: ${others[0]}`
        : 'set build to the folder that contains the Dockerfile',
  });
  return null;
}

/** Evaluates a build. Returns null and adds the reason to `problems` if the image cannot be built. */
export function readBuild(build: BuildConfig, problems: Problems): Image | null {
  const source = readDockerfile(build, problems);
  if (source === null) return null;
  const start = 'text' in build.dockerfile ? build.dockerfile.at : fileStart(source.file);
  const state: BuildState = { build, problems, stages: [], globalArgs: new Map() };
  // Another frontend may add instructions.
  const hasOwnSyntax = /^#\s*syntax\s*=(?!.*docker\/dockerfile)/im.test(source.text);
  const expanded: string[] = [];
  for (const instruction of parseDockerfile(source.text, start)) {
    if (!hasOwnSyntax && !INSTRUCTIONS.includes(instruction.name)) {
      reportUnknownInstruction(instruction, problems);
      return null;
    }
    const stage = state.stages.at(-1);
    const text = [instruction.text, ...instruction.documents.values()].join('\n');
    expanded.push(expandVariables(text, stage?.variables ?? state.globalArgs));
    if (instruction.name === 'FROM') startStage(instruction, state);
    else if (stage !== undefined) {
      const change = INSTRUCTION_HANDLERS.get(instruction.name)?.(instruction, stage, state);
      if (change !== undefined) stage.image = { ...stage.image, ...change };
    } else if (instruction.name === 'ARG') applyArg(instruction.text, state, state.globalArgs);
  }
  const targetStage = state.stages.find(({ name }) => name === build.target?.toLowerCase());
  const last = targetStage ?? state.stages.at(-1);
  if (last !== undefined) {
    const { image } = last;
    return { ...image, server: image.server ?? installedServer(expanded.join('\n'), image.name) };
  }
  addError(problems, start, 'the image cannot be built: the Dockerfile has no FROM', {
    expected: 'FROM redis:7.2',
    found: /\r(?!\n)|\0/.test(source.text) ? source.text : '',
  });
  return null;
}
