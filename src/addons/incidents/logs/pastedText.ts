/** Classifies the lines without a timestamp that stand between log lines. */
import { basename } from 'node:path';
import { toOrigin } from './formats/entry.ts';

export type PastedLine =
  /** Redis, Sentinel or a start script wrote it. */
  | { readonly kind: 'output'; readonly belongsTo: 'previous' | 'next' }
  /** A heading or a command that says whose log follows. */
  | { readonly kind: 'heading'; readonly origin: string; readonly isCommand: boolean }
  /** `...`: lines were left out here. */
  | { readonly kind: 'gap' }
  /** A code fence or a rule. Another log may follow. */
  | { readonly kind: 'divider' }
  | { readonly kind: 'prose' };

/** Only Redis and Valkey write these, so one of them makes a text a log. */
export const FATAL_ERROR = /^\*\*\* FATAL CONFIG FILE ERROR|^=== (?:REDIS|VALKEY) BUG REPORT START/;
export const SIGNAL_HANDLER = /(?:\d{1,10}:signal-handler|\[\d{1,10} \| signal handler\]) \(\d+\) /;
/** bitnami's start scripts, and the logo. */
const START_UP = /^(?:[a-z-]+ )?\d\d:\d\d:\d\d\.\d\d(?: |$)|^_\._$|[`_']-\._|_\.-['`]|^\( +' +, +\.-`/;
const CONFIG_ERROR = /^(?:Reading the configuration file, at line|>>> ')/;

const GAP =
  /^(?:[[(<]? ?(?:\.{2,}|…+|snip|truncated|skipped|omitted) ?[\])>]?|--|\.)$|^(?:\.{3}|…).*(?:\.{3}|…)$/i;
const DIVIDER = /^(?:`{3,}\w*|~{3,}\w*|[-=_*|:+ ]+|["`]|<\/?(?:details|summary)>)$/;

const HEADING_WORDS = new Set(
  `log logs logfile file output of on from for in at the a an my is are as follows following here below this these
  and node pod host container instance machine vm sentinel sentinels redis valkey server master primary slave
  replica old new ip summary details`.split(/\s+/),
);

const PLAIN_NODE_NAME =
  /^(?:(?:redis|valkey|sentinel|master|primary|replica|slave|node|host|server|vm|[a-z])[._]?\d{1,3}|[a-z][a-z\d.-]*-(?:\d{1,3}|[a-f])|\d+(?:\.\d+){3})(?:\.log)?$/i;

/** The one name in a heading such as "Sentinel log on `node-2`:". A sentence that merely has a name is none. */
function nameInHeading(line: string): string | null {
  // A remark may follow the name: "redis-1 (after the restart):".
  const text = line.replace(/(?<=\d[*`]{0,3}) \([a-z ,'-]+\)(?=[*:]*$)/i, '');
  if (text.length > 120 || /\./.test(text) !== /\w\.\w/.test(text)) return null;
  const words = text
    .replace(/\b(sentinel|node|redis|server|replica|slave|host) #?(\d{1,2}|[A-F])\b(?!\.\d)/gi, '$1-$2')
    .split(/[^\w.-]+/)
    .map((word) => word.replace(/^[-_]+|[-_]+$|\.log$/g, ''))
    .filter((word) => word !== '' && !HEADING_WORDS.has(word.toLowerCase()));
  const isName = (word: string) => /^[a-z][\w.-]*(?:\d[\w.-]*|-[a-f])$|^\d+(?:\.\d+){3}$/i.test(word);
  // Alone on its line, a word may as well be a value that a command has printed.
  if (/^["']?[\w.+/=-]+["']?,?$/.test(text) && !PLAIN_NODE_NAME.test(text)) return null;
  const isReply = /^[a-z_]+\d*:\S/.test(text);
  return !isReply && words.length > 0 && words.length <= 2 && words.every(isName)
    ? words[0]!.toLowerCase()
    : null;
}

const OPTION_WITH_VALUE =
  /^(?:-[nc]|--(?!(?:follow|previous|timestamps|prefix|details|all-containers|no-color|no-log-prefix)$)[\w-]+)$/;

function nameInCommand(text: string): string | null {
  const [, args] =
    /\b(?:kubectl|oc|k|docker|podman|docker-compose)\b.{0,80}? logs? ([^|>]*)/.exec(text) ?? [];
  if (args === undefined || /(?:^| )(?:-l|--selector)\b/.test(args)) return null;
  const words = args.trim().split(/ +/);
  const name = words.find(
    (word, index) => !word.startsWith('-') && !OPTION_WITH_VALUE.test(words[index - 1] ?? ''),
  );
  return name ? basename(name) : null;
}

const IP = String.raw`(?<host>\d{1,3}(?:\.\d{1,3}){3})`;
const NAME = String.raw`(?<name>[a-z][\w.-]{0,62})`;
const LEGENDS = [
  `^(?:[*-] )?${IP} +[-=:>]{0,2} *${NAME}$`,
  String.raw`^(?:[*-] )?${NAME}:? +[-=:>(]{0,2} *${IP}\)?:?$`,
  // A row of `kubectl get pods -o wide`.
  String.raw`^${NAME} +\d+/\d+ .{1,80} ${IP}(?: |$)`,
].map((source) => new RegExp(source, 'i'));

/** A line in which the reporter gives a node's address, such as `10.0.0.7 - redis-0`. */
export function legendOf(text: string): { readonly name: string; readonly host: string } | null {
  const groups = LEGENDS.map((pattern) => pattern.exec(text)?.groups).find((each) => each !== undefined);
  return groups === undefined ? null : { name: groups.name!.toLowerCase(), host: groups.host! };
}

export function classifyPastedLine(text: string): PastedLine {
  if (SIGNAL_HANDLER.test(text) || START_UP.test(text)) return { kind: 'output', belongsTo: 'next' };
  if (FATAL_ERROR.test(text) || CONFIG_ERROR.test(text)) return { kind: 'output', belongsTo: 'previous' };
  if (GAP.test(text)) return { kind: 'gap' };
  if (DIVIDER.test(text)) return { kind: 'divider' };
  // `tail` names each file. Files in different folders often have the same name.
  const path = /^==> (.+?)(?:\.log)? <==$/.exec(text)?.[1]?.replace(/^\/var\/log\/(?:redis\/|valkey\/)?/, '');
  const command = path?.split('/').slice(-2).join('-').replace(/^\.-/, '') ?? nameInCommand(text);
  const name = command ?? nameInHeading(text);
  return name === null
    ? { kind: 'prose' }
    : { kind: 'heading', origin: toOrigin(name), isCommand: command !== null };
}
