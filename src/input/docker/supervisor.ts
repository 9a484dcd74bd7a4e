/** supervisord → a script that starts its programs side by side. */
import { posix } from 'node:path';
import type { Call, Container } from './container.ts';
import { entryOf, namesIn, readFile } from './files.ts';

/** Where it looks without `-c`. */
const PLACES = [
  './supervisord.conf',
  './etc/supervisord.conf',
  '/etc/supervisord.conf',
  '/etc/supervisor/supervisord.conf',
];

type Section = ReadonlyMap<string, string>;

/** `[program:x]`, `command=...`; a line that begins with a blank goes on with the last value. */
function sectionsOf(text: string): ReadonlyMap<string, Section> {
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

/** The files of `[include]`, whose patterns begin at the folder of the file. */
function included({ files }: Container, path: string, include: Section | undefined): readonly string[] {
  const patterns = include?.get('files')?.split(/\s+/).filter(Boolean) ?? [];
  return patterns.flatMap((pattern) => {
    const full = posix.resolve(posix.dirname(path), pattern);
    const folder = posix.dirname(full);
    if (entryOf(files, folder)?.kind !== 'folder') return [];
    const [begin = '', end = ''] = posix.basename(full).split('*');
    const fits = (name: string) => name.startsWith(begin) && name.endsWith(end);
    return namesIn(files, folder)
      .filter(fits)
      .map((name) => posix.join(folder, name));
  });
}

/** Null: it has no configuration file. */
export function scriptOfSupervisor(call: Call, container: Container): string | null {
  const { files } = container;
  const option = call.words.findIndex((word) => word === '-c' || word === '--configuration');
  const given = option === -1 ? PLACES : [call.words[option + 1] ?? ''];
  const path = given
    .map((place) => posix.resolve(call.folder, place))
    .find((place) => entryOf(files, place)?.kind === 'file');
  if (path === undefined) return null;
  const own = sectionsOf(readFile(files, path).text);
  const others = included(container, path, own.get('include')).map((other) =>
    sectionsOf(readFile(files, other).text),
  );
  const programs = [own, ...others].flatMap((sections) =>
    [...sections].filter(([title]) => title.startsWith('program:')).map(([, section]) => section),
  );
  const commands = programs
    .filter((program) => program.get('autostart') !== 'false')
    .map((program) => `${program.get('command') ?? ':'} &\n`);
  return `${commands.join('')}wait\n`;
}
