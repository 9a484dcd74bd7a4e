/** Tells from the text of a job whether it only reads from Redis. */

import { isReadOnlyCommand } from '../../../models/redis/syntax/readOnlyCommands.ts';

const CLI = /\b(?:redis|valkey)-cli\b/;
/** Its path from `which`, or as the default of a variable. */
const FOUND_CLI =
  /(?:\$\(|`)(?:which|command -v) (?:redis|valkey)-cli[)`]|\$\{\w+:?[-=][\w/]*(?:redis|valkey)-cli\}/g;
const READING_MODE = /^--(?:rdb|scan|stat|latency\S*|(?:big|mem|hot)keys|version|help)$/;
const OPTION_WITH_VALUE = /^-(?:[hpaunsrit]|-(?:user|pass|cert|key|cacert|cacertdir|sni|pattern|count))$/;
const ADMIN = String.raw`(?:flush_?(?:all|db)|(?:replica|slave)_?of|config\W{0,4}_?set|client\W{0,4}_?(?:pause|kill)|acl\W{0,4}_?(?:set|del)user|sentinel\W{0,4}_?(?:remove|reset|failover|set|monitor))\b`;
/** A method of a client library, or the argument of its generic method. */
const LIBRARY_CALL = new RegExp(String.raw`(?:\.|(?:command|call|send\w*|do)\(\W{1,3})${ADMIN}[ ('"]`, 'i');
/** Applications use these words too, so they count only on what is named like a connection, or as a command. */
const LIBRARY_SHUTDOWN =
  /(?:\br|redis(?:\([^()]*\))?|master|sentinel)\.(?:shutdown|failover|debug_\w+)\(|(?:command|call)\(\W{1,3}(?:shutdown|failover|debug)\b/i;
/** A line of its own that is no directive, as in a variable, or what follows the address that any program gets. */
const PLAIN_COMMAND = new RegExp(
  String.raw`(?:^(?!(?:replica|slave)of (?!no one)|sentinel monitor)|\s--?(?:h|host|p|port|u|ur[il])[ =].{0,200}\s)(${ADMIN})(?=[ "']|$)`,
  'gim',
);
const RAW_COMMAND = new RegExp(String.raw`${ADMIN}|\b(?:shutdown|debug|failover)\b`, 'i');
const RAW_CONNECTION = /\b(?:nc|ncat|netcat|socat|telnet) |\/dev\/tcp\//;
export const ENDLESS_LOOP =
  /\bwhile\s+(?:true|:|sleep|\[+ (?:1|true) \])|\buntil\s+false|\bfor\s*\(\( *; *; *\)\)/;

/** Replaces the variables and one-line functions that stand for redis-cli with its options. */
function withoutAliases(original: string): string {
  const script = original.replace(FOUND_CLI, (found) => CLI.exec(found)![0]);
  const definitions = [
    ...script.matchAll(/\b(\w+)=[\w/]*((?:redis|valkey)-cli)\b/g),
    ...script.matchAll(/\b(\w+)=["'][\w/]*((?:redis|valkey)-cli\b[^"'\n]*)["']/g),
    ...script.matchAll(/\b(\w+) ?\(\)\s*\{\s*((?:redis|valkey)-cli\b[^\n;]*)"\$@"[;\s]*\}/g),
  ];
  return definitions.reduce((text, [definition, name, call]) => {
    const use = new RegExp(
      definition.endsWith('}') ? `(?<![\\w$-])${name}(?= )` : `"\\$\\{?${name}\\}?"|\\$\\{?${name}\\b\\}?`,
      'g',
    );
    return use.test(text.replace(definition, ''))
      ? text.replace(definition, '').replace(use, () => call!)
      : text;
  }, script);
}

function onlyReads(args: string, hasInput: boolean): boolean {
  const words = (args.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? []).map((word) => word.replace(/["']/g, ''));
  if (words.some((word) => READING_MODE.test(word))) return true;
  const rest = words.filter(
    (word, index) => !/^(?:-|\d?>|$)/.test(word) && !OPTION_WITH_VALUE.test(words[index - 1] ?? ''),
  );
  if (rest.length === 0) return !hasInput;
  // Variables before the command hold options.
  const command = rest.slice(
    Math.max(
      0,
      rest.findIndex((word) => !word.startsWith('$')),
    ),
  );
  return isReadOnlyCommand(command);
}

/** Moves each command substitution to a line of its own, so that it does not end the command around it. */
function withoutSubstitutions(script: string): string {
  const moved: string[] = [];
  const rest = script.replace(/\$\(([^()]*)\)|`([^`\n]*)`/g, (_, inner, quoted) => {
    moved.push(inner ?? quoted);
    return '$value';
  });
  return moved.length === 0 ? script : [withoutSubstitutions(rest), ...moved].join('\n');
}

/** The pipe that leads to it, if any, and its arguments. */
const CLI_CALL =
  /(\|[^\n;|&]*?)?(?<![\w-])(?:redis|valkey)-cli(?=\s|$)(?=((?:\s"[^"\n]*"|\s'[^'\n]*'|[^\n;|&)])*))/g;

/** A call of redis-cli whose command is unknown counts as a change. An application's own reads and writes do not. */
export function mayChangeRedis(script: string): boolean {
  const lines = script
    .replace(/^\s*#.*/gm, '')
    .replace(/\\\n|(?<=\|) *\n/g, ' ')
    // A list of arguments, as a program passes it to a child process.
    .replace(/\b(?:redis|valkey)-cli["'],[^\])]*/g, (list) => list.replace(/["',[\n]/g, ' '))
    // A message that only mentions the program, or the installation of its package.
    .replace(
      /\becho +(?:"(?:(?!\$\()[^"`\n])*"|'[^'\n]*')(?= *(?:$|[;&]|>&2))|\b(?:apk add|apt(?:-get)? install)[^\n;&|]*/gm,
      (mention) => (CLI.test(mention) || !RAW_CONNECTION.test(script) ? '' : mention),
    );
  const text = withoutSubstitutions(withoutAliases(lines));
  return (
    [...text.matchAll(CLI_CALL)].some(([, pipe, args]) => !onlyReads(args!, pipe !== undefined)) ||
    /\b(?:redis|valkey)-benchmark\b/.test(text) ||
    LIBRARY_CALL.test(text) ||
    LIBRARY_SHUTDOWN.test(text) ||
    // A capitalized word begins a sentence.
    [...text.matchAll(PLAIN_COMMAND)].some(([, command]) => !/^[A-Z][a-z]/.test(command!)) ||
    (RAW_CONNECTION.test(text) &&
      text.split('\n').some((line) => /\||>&|<</.test(line) && RAW_COMMAND.test(line)))
  );
}

/** Many health checks write a key, which does no harm. */
export const administersRedis = (script: string): boolean =>
  CLI.test(script) && new RegExp(String.raw`${ADMIN}|\b(?:shutdown|debug sleep)\b`, 'i').test(script);

/** The loop with which the text begins. Empty if a `break` of its own ends it. */
function loopWithoutBreak(text: string): string {
  let depth = 0;
  for (const match of text.matchAll(/[;&\n)][ \t]*(do|done)\b|\bbreak\b/g)) {
    if (match[1] === 'do') depth++;
    else if (match[1] === 'done' && --depth === 0) return text.slice(0, match.index + 1);
    else if (match[1] === undefined && depth === 1) return '';
  }
  return text;
}

/** Whether an endless loop may change Redis. One that ends only waits for the start. */
export function keepsChangingRedis(script: string, loop = ENDLESS_LOOP): boolean {
  const text = withoutAliases(script);
  return [...text.matchAll(new RegExp(loop, 'g'))].some(({ index }) =>
    mayChangeRedis(loopWithoutBreak(text.slice(index))),
  );
}

/** Many runs outlast a pause of this length. */
const MAX_SIMULATED_SLEEP_SEC = 120;
const UNIT_SEC: Readonly<Record<string, number>> = { m: 60, h: 3600, d: 86_400 };

export function sleepsLong(script: string, environment: ReadonlyMap<string, string>): boolean {
  const text = script.replace(
    /\bsleep +"?\$\{?(\w+)(?::?-(\w+))?\}?/g,
    (_, name, fallback) =>
      `sleep ${environment.get(name) ?? new RegExp(`\\b${name}="?(\\w+)`).exec(script)?.[1] ?? fallback}`,
  );
  return (
    /\bcrond?\b/.test(text) ||
    [...text.matchAll(/\bsleep +"?(\d+)([mhd]?)/g)].some(
      ([, count, unit]) => Number(count) * (UNIT_SEC[unit!] ?? 1) > MAX_SIMULATED_SLEEP_SEC,
    )
  );
}
