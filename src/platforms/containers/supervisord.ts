/** Translates a supervisord configuration into a shell script that starts its programs in parallel. */
import { posix } from 'node:path';
import type { Container, Invocation } from './container.ts';
import { entryOf, filesMatching, readFile } from './containerFiles.ts';

/** The paths that supervisord searches without `-c`. */
const DEFAULT_CONFIG_PATHS = [
  './supervisord.conf',
  './etc/supervisord.conf',
  '/etc/supervisord.conf',
  '/etc/supervisor/supervisord.conf',
];

type IniSection = ReadonlyMap<string, string>;

/**
 * Parses INI sections such as `[program:x]` with `command=...`. An indented line continues the previous
 * value.
 */
function parseSections(text: string): ReadonlyMap<string, IniSection> {
  const sections = new Map<string, Map<string, string>>();
  let section = new Map<string, string>();
  let last = '';
  for (const line of text.split(/\r?\n/)) {
    const [, title] = /^\[(.+)\]/.exec(line) ?? [];
    const [, name, value] = /^([\w.-]+)\s*[=:]\s*(.*?)(?:\s+;.*)?$/.exec(line) ?? [];
    if (title !== undefined) {
      section = new Map();
      sections.set(title, section);
    } else if (name !== undefined) {
      last = name;
      section.set(name, value!);
    } else if (/^\s+\S/.test(line)) section.set(last, `${section.get(last) ?? ''} ${line.trim()}`);
  }
  return sections;
}

/** The files of the `[include]` section, whose patterns are relative to the including file's folder. */
function includedFiles(
  { files }: Container,
  path: string,
  include: IniSection | undefined,
): readonly string[] {
  const patterns = include?.get('files')?.split(/\s+/).filter(Boolean) ?? [];
  return patterns.flatMap((pattern) => filesMatching(files, posix.resolve(posix.dirname(path), pattern)));
}

/** The script that is equivalent to a supervisord invocation. Null if there is no configuration file. */
export function supervisordScript(call: Invocation, container: Container): string | null {
  const { files } = container;
  const option = call.words.findIndex((word) => word === '-c' || word === '--configuration');
  const candidates = option === -1 ? DEFAULT_CONFIG_PATHS : [call.words[option + 1] ?? ''];
  const path = candidates
    .map((candidate) => posix.resolve(call.folder, candidate))
    .find((candidate) => entryOf(files, candidate)?.kind === 'file');
  if (path === undefined) return null;
  const mainSections = parseSections(readFile(files, path).text);
  const includedSections = includedFiles(container, path, mainSections.get('include')).map((other) =>
    parseSections(readFile(files, other).text),
  );
  const programs = [mainSections, ...includedSections].flatMap((sections) =>
    [...sections].filter(([title]) => title.startsWith('program:')).map(([, section]) => section),
  );
  const commands = programs
    .filter((program) => program.get('autostart') !== 'false')
    .map((program) => `${program.get('command') ?? ':'} &\n`);
  return `${commands.join('')}wait\n`;
}
