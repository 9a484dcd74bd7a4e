/** `docker compose up --scale sentinel=3`: how many containers of a service the README or a script of its owner starts. */
import { basename, dirname } from 'node:path';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { addNote, addWarning, type Problems } from '../../util/parsing/problems.ts';
import { readText } from '../../util/parsing/source.ts';
import type { ComposeService, Scale } from './project.ts';
import { usualFile } from './reading/findFiles.ts';
import { CONTAINERS_MAX, countedBy } from './reading/numbers.ts';
import { splitWords } from './reading/words.ts';
import { filledIn, startingFiles, valuesIn } from './toldBeside.ts';

/** To the end of the line, and on where that ends in a backslash. */
const COMMAND = /\bdocker(?:-|\s+)compose\s((?:\\\r?\n|[^\n;&|`#])*)/g;

interface Told {
  /** Those after `-f`. */
  readonly files: readonly string[];
  readonly counts: ReadonlyMap<string, number>;
}

/** `up --scale a=3 --scale b=2`, and `scale a=3 b=2`. */
function readCommand(text: string): Told {
  const words = splitWords(text.replace(/\\\r?\n/g, ' '))?.words ?? [];
  const files: string[] = [];
  const counts = new Map<string, number>();
  const count = (word = '') => {
    const [, name, number] = /^([\w.-]+)=(\d+)$/.exec(word) ?? [];
    if (name !== undefined && Number(number) <= CONTAINERS_MAX) counts.set(name, Number(number));
  };
  const place = words.indexOf('scale');
  if (place >= 0) words.slice(place + 1).forEach(count);
  for (const [index, word] of words.entries()) {
    const [, option, value = words[index + 1]] = /^(-f|--file|--scale)(?:=(.*))?$/.exec(word) ?? [];
    if (option === '--scale') count(value);
    else if (option !== undefined && value !== undefined) files.push(basename(value));
  }
  return { files, counts };
}

/** A command that names no file is about the one that Compose finds by itself. */
function isAbout({ files }: Told, own: readonly string[]): boolean {
  const [first] = own;
  if (files.length > 0) return own.some((file) => files.includes(basename(file)));
  return first !== undefined && usualFile(dirname(first)) === first;
}

function positionIn(file: string, text: string, index: number): Position {
  return { file, line: text.slice(0, index).split('\n').length, column: 1 };
}

/** Service → its scale, where all that a command scales are services of these files. The first command counts. */
export function scalesOf(
  files: readonly string[],
  services: ReadonlySet<string>,
): ReadonlyMap<string, Scale> {
  const scales = new Map<string, Scale>();
  for (const file of startingFiles(dirname(files[0]!))) {
    const opened = readText(file);
    if (!('text' in opened) || !/\bscale\b/.test(opened.text)) continue;
    const values = valuesIn(opened.text);
    for (const { 1: command, index } of opened.text.matchAll(COMMAND)) {
      const told = readCommand(filledIn(command!, values));
      if (!isAbout(told, files) || [...told.counts.keys()].some((name) => !services.has(name))) continue;
      const at = positionIn(file, opened.text, index);
      for (const [name, count] of told.counts) if (!scales.has(name)) scales.set(name, { count, at });
    }
  }
  return scales;
}

/** What its containers would all have, so that Docker starts one of them alone; null: nothing. */
function sharedBy({ containerName, ports, networks }: ComposeService): string | null {
  if (containerName !== null) return 'container_name';
  if (networks.some(({ address }) => address !== null)) return 'ipv4_address';
  const isOnePort = ports.some(({ published, isOneOfRange }) => published !== null && isOneOfRange !== true);
  return isOnePort ? 'port of the host' : null;
}

/** What the files say themselves goes first: a second file can then undo what a README says. */
export function withScale(service: ComposeService, scale: Scale | undefined): ComposeService {
  if (scale === undefined || scale.count === service.count || countedBy(service.yaml) !== undefined) {
    return service;
  }
  return { ...service, scale, count: sharedBy(service) === null ? scale.count : 1 };
}

/** `service` has a node. */
export function noteScale(service: ComposeService, problems: Problems): void {
  const { name, count, scale } = service;
  if (scale === undefined) return;
  const option = `--scale ${name}=${scale.count}`;
  if (count === scale.count) {
    addNote(problems, scale.at, `as after: docker compose up ${option}`, {
      hint: `for another number, a second file (-f) with services: { ${name}: { scale: 1 } }`,
    });
  } else {
    const text = `${option} starts no more than one: all would have the same ${sharedBy(service)}`;
    addWarning(problems, scale.at, text, { hint: 'remove it, or publish a range of ports' });
  }
}
