/**
 * Finds container counts in the project's README and scripts, such as `docker compose up --scale sentinel=3`.
 */

import { basename, dirname } from 'node:path';
import { LIMITS } from '../../util/limits.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { addNote, addWarning, type Problems } from '../../util/parsing/problems.ts';
import { readText } from '../../util/parsing/readFiles.ts';
import type { ComposeService, ScaleHint } from './composeProject.ts';
import { splitCommandLine } from './parser/commandLine.ts';
import { findExplicitCount } from './parser/countAndStopGrace.ts';
import { findDefaultComposeFile } from './parser/findFiles.ts';
import { findStartupHintFiles, parseScriptVariables, substituteScriptVariables } from './projectHints.ts';

/** Matches a `docker compose` command and captures its arguments, including backslash-continued lines. */
const COMPOSE_COMMAND = /\bdocker(?:-|\s+)compose\s((?:\\\r?\n|[^\n;&|`#])*)/g;

interface ScaleCommand {
  /** Base names of the files given with `-f`. */
  readonly files: readonly string[];
  readonly counts: ReadonlyMap<string, number>;
}

/** Parses both `up --scale a=3 --scale b=2` and `scale a=3 b=2`. */
function parseScaleCommand(text: string): ScaleCommand {
  const args = splitCommandLine(text.replace(/\\\r?\n/g, ' '))?.words ?? [];
  const files: string[] = [];
  const counts = new Map<string, number>();
  const addCount = (word = '') => {
    const [, name, number] = /^([\w.-]+)=(\d+)$/.exec(word) ?? [];
    if (name !== undefined && Number(number) <= LIMITS.containers) counts.set(name, Number(number));
  };
  const scaleIndex = args.indexOf('scale');
  if (scaleIndex >= 0) args.slice(scaleIndex + 1).forEach(addCount);
  for (const [index, word] of args.entries()) {
    const [, option, value = args[index + 1]] = /^(-f|--file|--scale)(?:=(.*))?$/.exec(word) ?? [];
    if (option === '--scale') addCount(value);
    else if (option !== undefined && value !== undefined) files.push(basename(value));
  }
  return { files, counts };
}

/**
 * Whether a command refers to the project's files. A command without `-f` refers to the default compose file.
 */
function refersToProject({ files }: ScaleCommand, projectFiles: readonly string[]): boolean {
  const [first] = projectFiles;
  if (files.length > 0) return projectFiles.some((file) => files.includes(basename(file)));
  return first !== undefined && findDefaultComposeFile(dirname(first)) === first;
}

function positionIn(file: string, text: string, index: number): Position {
  return { file, line: text.slice(0, index).split('\n').length, column: 1 };
}

/**
 * Maps each service to its scale hint; the first command wins. Commands that scale a service outside this
 * project are ignored.
 */
export function findScaleHints(
  files: readonly string[],
  services: ReadonlySet<string>,
): ReadonlyMap<string, ScaleHint> {
  const scales = new Map<string, ScaleHint>();
  for (const file of findStartupHintFiles(dirname(files[0]!))) {
    const opened = readText(file);
    if (!('text' in opened) || !/\bscale\b/.test(opened.text)) continue;
    const values = parseScriptVariables(opened.text);
    for (const { 1: command, index } of opened.text.matchAll(COMPOSE_COMMAND)) {
      const parsed = parseScaleCommand(substituteScriptVariables(command!, values));
      if (!refersToProject(parsed, files) || [...parsed.counts.keys()].some((name) => !services.has(name)))
        continue;
      const at = positionIn(file, opened.text, index);
      for (const [name, count] of parsed.counts) if (!scales.has(name)) scales.set(name, { count, at });
    }
  }
  return scales;
}

/**
 * The setting that cannot be shared by several containers and so limits the service to one. Null if there is
 * none.
 */
function exclusiveSetting({ containerName, ports, networks }: ComposeService): string | null {
  if (containerName !== null) return 'container_name';
  if (networks.some(({ address }) => address !== null)) return 'ipv4_address';
  const isOnePort = ports.some(({ published, isOneOfRange }) => published !== null && isOneOfRange !== true);
  return isOnePort ? 'host port' : null;
}

/**
 * Applies a scale hint. An explicit count in the compose files takes precedence, so an override file can undo
 * a README's count.
 */
export function withScale(service: ComposeService, scale: ScaleHint | undefined): ComposeService {
  if (scale === undefined || scale.count === service.count || findExplicitCount(service.yaml) !== undefined) {
    return service;
  }
  return { ...service, scale, count: exclusiveSetting(service) === null ? scale.count : 1 };
}

/**
 * Reports the applied scale hint, or why it cannot work. Call it only for services that run a Redis server or
 * Sentinel.
 */
export function noteScale(service: ComposeService, problems: Problems): void {
  const { name, count, scale } = service;
  if (scale === undefined) return;
  const option = `--scale ${name}=${scale.count}`;
  if (count === scale.count) {
    addNote(problems, scale.at, `the simulation assumes a start with ${option}`, {
      hint: `change the count with an override file (-f) that contains services: { ${name}: { scale: 1 } }`,
    });
  } else {
    const text = `${option} starts only one container, because all would have the same ${exclusiveSetting(service)}`;
    addWarning(problems, scale.at, text, {
      hint: `remove the ${exclusiveSetting(service)}, and publish a range of ports if you need any`,
    });
  }
}
