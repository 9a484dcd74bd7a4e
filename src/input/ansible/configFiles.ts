/** Tells which files of a machine configure a server or a Sentinel. */

import { posix } from 'node:path';
import { canonicalDirective } from '../../../models/redis/config/directives.ts';
import { matchesAsGlob } from '../../util/fileGlobs.ts';
import type { AnsibleMachine, HostFile, PlaybookWalk } from './hosts.ts';
import type { RenderedLine } from './jinja/render.ts';
import { PLACEHOLDERS } from './jinja/values.ts';
import { ABOUT_REDIS } from './projectFiles.ts';
import { unquote } from './variables.ts';

export interface HostConfigFile extends HostFile {
  readonly machine: AnsibleMachine;
  readonly path: string;
  /** Its own, and those of the files that it includes. */
  readonly paths: readonly string[];
  readonly kind: 'redis' | 'sentinel';
  readonly port: string;
  /** With those of the files that it includes. */
  readonly allLines: readonly RenderedLine[];
}

/** An unknown part is a `?`. */
export const wordsOf = ({ text }: RenderedLine): string[] =>
  text.replace(PLACEHOLDERS, '?').trim().split(/\s+/).map(unquote);

/** The current name, without the word `sentinel`. Empty for a comment. */
export function directiveOf(line: RenderedLine): string {
  if (/^\s*(?:#|$)/.test(line.text)) return '';
  const [first = '', second = first] = wordsOf(line).map((word) => word.toLowerCase());
  return first === 'sentinel' ? second : (canonicalDirective(first) ?? first);
}

export const linesNamed = (lines: readonly RenderedLine[], directive: string): RenderedLine[] =>
  lines.filter((line) => directiveOf(line) === directive);

/** The folder of a relative pattern is not known, so only its name counts. */
export function pathsMatching({ files }: AnsibleMachine, pattern: string): string[] {
  const partsOf = (path: string): string[] =>
    pattern.startsWith('/') ? posix.normalize(path).split('/') : [posix.basename(path)];
  const wanted = partsOf(pattern);
  const matches = (parts: readonly string[]): boolean =>
    parts.length === wanted.length && parts.every((part, index) => matchesAsGlob(part, wanted[index]!));
  return [...files.keys()].filter((path) => matches(partsOf(path))).sort();
}

function withIncluded(machine: AnsibleMachine, path: string, seen: Set<string>): RenderedLine[] {
  if (seen.has(path)) return [];
  seen.add(path);
  return machine.files.get(path)!.lines.flatMap((line) => {
    const directive = directiveOf(line);
    if (directive !== 'include' && directive !== 'aclfile') return directive === '' ? [] : line;
    return [
      line,
      ...pathsMatching(machine, wordsOf(line)[1] ?? '').flatMap((each) => withIncluded(machine, each, seen)),
    ];
  });
}

function kindOf(path: string, lines: readonly RenderedLine[]): HostConfigFile['kind'] | null {
  if (
    /\.(?:sh|service|ya?ml|acl|md|py|env)$|\/(?:init\.d|logrotate\.d|systemd|default|sysconfig|haproxy|supervisor.*|(?:sysctl|limits|tmpfiles)\.d)\//.test(
      path,
    )
  )
    return null;
  const names = lines.map((line) => wordsOf(line)[0]!.toLowerCase());
  const known = names.filter(
    (name) => ['sentinel', 'include'].includes(name) || canonicalDirective(name) !== null,
  );
  const isUnknownConfig = names.includes('?') && ABOUT_REDIS.test(path) && path.endsWith('.conf');
  const isMostlyKnown = known.length > 0 && known.length >= names.length / 2;
  if (!isMostlyKnown && !isUnknownConfig) return null;
  return names.includes('sentinel') || /sentinel/i.test(posix.basename(path)) ? 'sentinel' : 'redis';
}

export function configFilesOn(machine: AnsibleMachine): HostConfigFile[] {
  const parts = new Set<string>();
  const configs = [...machine.files].flatMap(([path, file]) => {
    const seen = new Set<string>();
    const allLines = withIncluded(machine, path, seen);
    const kind = kindOf(path, allLines);
    if (kind === null) return [];
    for (const each of [...seen, file.copyOf ?? path]) if (each !== path) parts.add(each);
    const ports = ['tls-port', 'port']
      .flatMap((name) => linesNamed(allLines, name).slice(-1))
      .map((line) => wordsOf(line)[1]);
    const port = ports.findLast((each) => each !== '0') ?? (kind === 'redis' ? '6379' : '26379');
    return { ...file, machine, path, paths: [...seen], kind, port, allLines };
  });
  return configs.filter(({ path }) => !parts.has(path));
}

export function machinesOf({ inventory, hosts }: PlaybookWalk): AnsibleMachine[] {
  return [
    ...new Set([...inventory.hosts.keys(), 'localhost'].flatMap((name) => hosts.get(name)?.machine ?? [])),
  ];
}
