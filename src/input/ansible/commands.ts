/** Finds what the commands in tasks, scripts and service files may change about the nodes. None is run. */

import { posix } from 'node:path';
import { isLoopback } from '../../../models/network/address.ts';
import { canonicalDirective } from '../../../models/redis/config/directives.ts';
import { SENTINEL_DIRECTIVE_COVERAGE } from '../../domain/deployment/config/directiveCoverage.ts';
import { configFilesOn, directiveOf, type HostConfigFile, machinesOf } from './configFiles.ts';
import { type AnsibleMachine, omitFirewall, omitTask, type PlaybookWalk } from './hosts.ts';
import type { RenderedLine } from './jinja/render.ts';
import { PLACEHOLDERS, placeholderFor, Unknown, unknownIn } from './jinja/values.ts';
import { ABOUT_REDIS } from './projectFiles.ts';
import { splitWords, unquote } from './variables.ts';

function append({ machine, path }: HostConfigFile, added: readonly RenderedLine[]): void {
  const file = machine.files.get(path)!;
  const lines = [...file.lines, ...added];
  const endsReplication = added.some(
    ({ text, dependsOn }) => /^\w+ no one$/i.test(text) && dependsOn === undefined,
  );
  machine.files.set(path, {
    ...file,
    lines: lines.filter((line) => !endsReplication || directiveOf(line) !== 'replicaof'),
  });
}

/** The directives that have the effect of a command. */
function directivesFor(command: string): string[] {
  const words = splitWords(command);
  const pairsFrom = (start: number): string[][] =>
    words
      .slice(start)
      .flatMap((name, index) => (index % 2 === 0 ? [[unquote(name), words[start + index + 1] ?? '']] : []));
  if (/^config/i.test(command))
    return pairsFrom(2).map(
      ([name, value]) =>
        `${name} ${/^(?:save|bind|client-out)/i.test(name!) ? unquote(value!) || value : value}`,
    );
  if (/^sentinel\s+config/i.test(command)) return pairsFrom(3).map((pair) => `sentinel ${pair.join(' ')}`);
  if (/^sentinel\s+set/i.test(command))
    return pairsFrom(3).map(([name, value]) =>
      name === 'quorum'
        ? placeholderFor(new Unknown('a command that changes the quorum'))
        : `sentinel ${name} ${words[2]} ${value}`,
    );
  return [command.replace(/^acl\s+setuser/i, 'user')];
}

const SENT_COMMAND =
  /(?:redis|valkey)-cli\b([^|;&]*?)\s((?:(?:replicaof|slaveof)|(?:sentinel\s+)?config\s+set|sentinel\s+(?:monitor|set)|acl\s+setuser)\s(?:"[^"]*"|'[^']*'|(?!\s\d?>\s*[/&])[^|;&"'])*)/gi;

const FIREWALL_COMMAND = /(?<![\w.-])(?:ip6?tables(?:-restore)?|nft|ufw|firewall-cmd)\s+\S/;
const PACKAGE_LIST = /\binstall\s[^;&|]*/g;
const OTHER_CHANGE = /(?:redis|valkey)-cli\b.*\s(?:sentinel\s+remove|failover)(?!\S)/i;
/** Input from a pipe or a file, other than a query or the answer to a prompt. */
const SENDS_INPUT =
  /\|(?<!\|\||\b(?:ping|info|role|yes)\b[\w "']*\|)\s*(?:sudo\s+)?[^\s|]*(?:redis|valkey)-cli\b|(?:redis|valkey)-cli\b[^|;&]*\s<(?!\s*\/dev\/null)/i;

/** The command is taken to succeed and to be saved, so that no finding rests on its absence. */
function readSentCommands(walk: PlaybookWalk, own: AnsibleMachine, line: RenderedLine): void {
  for (const [, options, command] of line.text.matchAll(SENT_COMMAND)) {
    const optionOf = (flag: string, fallback: string): string =>
      unquote(new RegExp(`\\s-${flag}\\s+(\\S+)`).exec(options!)?.[1] ?? fallback);
    const host = optionOf('h', 'localhost');
    const machine = isLoopback(host)
      ? own
      : machinesOf(walk).find(({ names, address }) => names.has(host) || address === host);
    const configs = configFilesOn(machine ?? own);
    const target = machine && configs.find(({ port }) => port === optionOf('p', '6379'));
    const isLiteral = target !== undefined && !/[$`]/.test(command!);
    const dependsOn =
      line.dependsOn ??
      (isLiteral ? undefined : (unknownIn(options!) ?? new Unknown('a command that is not run')));
    for (const config of target ? [target] : configs) {
      const present = new Set(config.allLines.map(({ text }) => text.toLowerCase()));
      append(
        config,
        directivesFor(command!.trim())
          .filter((text) => !present.has(text.toLowerCase()))
          .map((text) => ({ text, at: line.at, dependsOn })),
      );
    }
    const text =
      'this task changes a running node. The change is simulated as if it were in the config file, but a restart may undo it';
    omitTask(walk, line.at, text);
  }
}

/** Makes each directive that the command names uncertain, or the whole file if it names none. */
function readFileChange(machine: AnsibleMachine, { text, at }: RenderedLine): void {
  const changed = /\b(?:sed|perl)\b.*\s-(?:\w*i|-in-place).*|\btee\s.*|>\s*\S+/g;
  const targets = text
    .match(changed)
    ?.join(' ')
    .split(/[\s>"';]+/);
  if (targets === undefined) return;
  const dependsOn = new Unknown('a command that edits the file, and is not run');
  const names = (text.match(/[a-z][a-z-]+/g) ?? []).filter(
    (word) => canonicalDirective(word) !== null || SENTINEL_DIRECTIVE_COVERAGE.has(word),
  );
  for (const config of configFilesOn(machine))
    if (
      targets.some(
        (target) =>
          target === config.path ||
          (!target.startsWith('/') && posix.basename(target) === posix.basename(config.path)),
      )
    )
      append(
        config,
        (names.length > 0 ? names : [placeholderFor(dependsOn)]).map((name) => ({
          text: name,
          at,
          dependsOn,
        })),
      );
}

function readServiceCommands({ services }: AnsibleMachine, { text, at }: RenderedLine): void {
  for (const [command] of text.matchAll(/(?<![\w.-])(?:systemctl|service)\s[^|;&]*/g)) {
    const words = command.split(/\s+/);
    const now = words.includes('--now') ? words : [];
    const isStarted = words.includes('start') || words.includes('restart') || now.includes('enable');
    const isStopped = words.includes('stop') || words.includes('mask') || now.includes('disable');
    if (!isStarted && !isStopped) continue;
    for (const name of words.filter((word) => ABOUT_REDIS.test(word)))
      services.set(unquote(name).replace(/\.service$/, ''), { isStarted, at });
  }
}

export function copyFile(machine: AnsibleMachine, from: string, to: string): void {
  const file = machine.files.get(from);
  if (file !== undefined && to.endsWith('.conf') && !/backup|bak|orig/.test(to))
    machine.files.set(to, { ...file, copyOf: from });
}

function joinContinued(lines: readonly RenderedLine[]): RenderedLine[] {
  const joined: RenderedLine[] = [];
  for (const line of lines) {
    const last = joined.at(-1);
    if (last?.text.endsWith('\\')) last.text = `${last.text.slice(0, -1)} ${line.text}`;
    else if (!/^\s*#/.test(line.text)) joined.push({ ...line });
  }
  return joined;
}

export function readCommands(
  walk: PlaybookWalk,
  machine: AnsibleMachine,
  lines: readonly RenderedLine[],
): void {
  const branches = lines.some(({ text }) => /^\s*(?:if|case)\s/.test(text));
  for (const line of joinContinued(lines)) {
    if (branches) line.dependsOn ??= new Unknown('a script that is not run');
    const [, from, to] = /\b(?:cp|mv)\s+(?:-\w+\s+)*(\S+)\s+([^\s;]+)/.exec(line.text) ?? [];
    if (from !== undefined) copyFile(machine, unquote(from), unquote(to!));
    readSentCommands(walk, machine, line);
    if (OTHER_CHANGE.test(line.text))
      omitTask(walk, line.at, 'this task changes what Sentinel monitors or the roles, and is not simulated');
    if (SENDS_INPUT.test(line.text.replace(PLACEHOLDERS, '?')))
      omitTask(walk, line.at, 'the commands that this task pipes to a node are not read');
    if (FIREWALL_COMMAND.test(line.text.replace(PACKAGE_LIST, ''))) omitFirewall(walk, machine, line.at);
    readServiceCommands(machine, line);
    readFileChange(machine, line);
  }
  readStartArguments(machine, lines);
}

/** An argument such as `--replicaof` overrides the config file. */
export function readStartArguments(machine: AnsibleMachine, lines: readonly RenderedLine[]): void {
  for (const { text, at, dependsOn } of joinContinued(lines)) {
    const [, rest] = /(?:redis|valkey)-(?:server|sentinel)\b(.*--.*)/.exec(text) ?? [];
    if (rest === undefined) continue;
    const [start, ...options] = rest.split(/[\s"']--/);
    const directives = options.filter(
      (each) =>
        canonicalDirective(/^[\w-]*/.exec(each)![0]) !== null &&
        !/^(?:daemonize|supervised|pidfile)/.test(each),
    );
    const configs = configFilesOn(machine);
    const target = /[$%,&|;>]/.test(rest) ? undefined : configs.find(({ path }) => path === start!.trim());
    const unknown = target === undefined ? new Unknown('the arguments of this command') : dependsOn;
    for (const config of target ? [target] : configs)
      append(
        config,
        directives.map((each) => ({ text: each, at, dependsOn: unknown })),
      );
  }
}
