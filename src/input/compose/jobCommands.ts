/** Tells from the text of a job whether it only reads from Redis. */

import { isReadOnlyCommand } from '../../../models/redis/readOnlyCommands.ts';

const CLI = /\b(?:redis|valkey)-cli\b/;
const READING_MODE = /^--(?:rdb|scan|stat|latency\S*|(?:big|mem|hot)keys|version|help)$/;
const OPTION_WITH_VALUE = /^-(?:[hpaunsrit]|-(?:user|pass|cert|key|cacert|cacertdir|sni|pattern|count))$/;
const ADMIN = String.raw`(?:flush_?(?:all|db)|(?:replica|slave)_?of|config\W{0,4}_?set|client\W{0,4}_?(?:pause|kill)|acl\W{0,4}_?(?:set|del)user|sentinel\W{0,4}_?(?:remove|reset|failover|set|monitor))\b`;
/** A method of a client library, or the argument of its generic method. */
const LIBRARY_CALL = new RegExp(String.raw`(?:\.|(?:command|call|send\w*|do)\(\W{1,3})${ADMIN}[ ('"]`, 'i');
const RAW_COMMAND = new RegExp(String.raw`${ADMIN}|\b(?:shutdown|debug|failover)\b`, 'i');
const RAW_CONNECTION = /\b(?:nc|ncat|netcat|socat|telnet) |\/dev\/tcp\//;
export const ENDLESS_LOOP =
  /\bwhile\s+(?:true|:|sleep|\[+ (?:1|true) \])|\buntil\s+false|\bfor\s*\(\( *; *; *\)\)/;

/** Replaces the variables and one-line functions that stand for redis-cli with its options. */
function withoutAliases(script: string): string {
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

/** A call of redis-cli whose command is unknown counts as a change. An application's own reads and writes do not. */
export function mayChangeRedis(script: string): boolean {
  const text = withoutAliases(
    script
      .replace(/^\s*#.*/gm, '')
      .replaceAll('\\\n', ' ')
      // A list of arguments, as a program passes it to a child process.
      .replace(/\b(?:redis|valkey)-cli["'],[^\])]*/g, (list) => list.replace(/["',[\n]/g, ' '))
      // A message that only mentions the program, or the installation of its package.
      .replace(
        /\becho +(?:"(?:(?!\$\()[^"`\n])*"|'[^'\n]*')(?= *(?:$|[;&]|>&2))|\b(?:apk add|apt(?:-get)? install)[^\n;&|]*/gm,
        '',
      )
      .replace(/\$\([^()]*\)/g, (inner) => (CLI.test(inner) ? inner : '$value')),
  );
  const calls = [...text.matchAll(/(\|[^\n;|&]*?)?(?<![\w-])(?:redis|valkey)-cli(?=\s|$)(?=([^\n;|&)`]*))/g)];
  return (
    calls.some(([, pipe, args]) => !onlyReads(args!, pipe !== undefined)) ||
    /\b(?:redis|valkey)-benchmark\b/.test(text) ||
    LIBRARY_CALL.test(text) ||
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
export function keepsChangingRedis(script: string): boolean {
  const text = withoutAliases(script);
  return [...text.matchAll(new RegExp(ENDLESS_LOOP, 'g'))].some(({ index }) =>
    mayChangeRedis(loopWithoutBreak(text.slice(index))),
  );
}
