/** Takes apart one line of a terminal session with redis-cli. */
import { formatEndpoint, parseEndpoint } from '../../../domain/liveState/liveState.ts';

/** A command that somebody typed, and what its line tells about the node that got it. */
export interface TypedCommand {
  /** In upper case, without its arguments, such as `SENTINEL MASTER`. Empty if it is not a known one. */
  readonly command: string;
  /** The master's name after a `SENTINEL` subcommand. */
  readonly argument: string;
  /** From the prompt, or from `-h` and `-p`. */
  readonly address: string | null;
  /** The pod, container or host on which redis-cli ran. Null if the line is not a shell's. */
  readonly place: string | null;
  readonly usesTls?: boolean;
  readonly usesPassword?: boolean;
}

// biome-ignore lint/suspicious/noControlCharactersInRegex: terminals colour their prompts
const COLOUR = /\x1b\[[\d;?]*[A-Za-z]/g;

/** Removes what a terminal, Markdown or a chat adds to a line. */
export function plainLine(raw: string): string {
  return raw
    .replace(COLOUR, '')
    .replace(/[“”]|&quot;/g, '"')
    .replaceAll('&gt;', '>')
    .replaceAll('\u00a0', ' ')
    .replace(/(?:\^M|<br ?\/?>)$/, '')
    .trim()
    .replace(/^(?:> ?)+/, '')
    .replace(/^`+|`+$/g, '')
    .replace(/\\([_#)])/g, '$1')
    .trim();
}

const COMMAND =
  /^(?:sentinel +(masters?|primary|primaries|replicas|slaves|sentinels|ckquorum|myid|failover|reset|get-(?:master|primary)-addr-by-name)(?: +["']?([^\s"'|;]+)["']?)?|(info)(?: +(?:server|clients|memory|persistence|stats|replication|sentinel|keyspace|errorstats|commandstats|all|everything|default))*|(role|ping|acl +log|slowlog +get)(?: +\d+)?)(?: *$| *[|;>])/i;
const SYNONYMS: Readonly<Record<string, string>> = {
  PRIMARY: 'MASTER',
  PRIMARIES: 'MASTERS',
  SLAVES: 'REPLICAS',
  'GET-PRIMARY-ADDR-BY-NAME': 'GET-MASTER-ADDR-BY-NAME',
};

function commandIn(text: string): Pick<TypedCommand, 'command' | 'argument'> {
  const [, subcommand, argument = '', info, other] = COMMAND.exec(text) ?? [];
  const word = (subcommand ?? info ?? other ?? '').toUpperCase().replace(/ +/, ' ');
  return { command: subcommand === undefined ? word : `SENTINEL ${SYNONYMS[word] ?? word}`, argument };
}

const PROMPT = /^(?:redis |valkey )?(\S{1,255}:\d{1,5}|redis|valkey|not connected)(?:\[\d+\])?> ?(.*)$/;
const PROGRAM = /^(.{0,300}?)\b(?:redis|valkey|keydb)-cli(?:\.exe)?(?: +(.*))?$/;
const OPTION_WITH_VALUE = /^(?:-[nceul]|--(?!(?:stdin|tty|interactive|no-TTY|privileged)$)[\w-]+)$/;

/** The pod or container after `exec`, the host after `ssh`, or the host in the shell's prompt. */
function placeIn(shell: string): string {
  const args = /\b(?:exec|ssh) +(.*)/.exec(shell)?.[1]?.split(/ +/) ?? [];
  const target = args.find(
    (word, index) => /^\w[\w.@/-]*$/.test(word) && !OPTION_WITH_VALUE.test(args[index - 1] ?? ''),
  );
  return (target?.replace(/^.*[@/]/, '') ?? /^(?:\(\S+\) )?\W*[\w.-]+@([\w.-]+)/.exec(shell)?.[1]) || '';
}

function addressInOptions(args: string): string | null {
  const url = /(?:^| )-u +["']?\w+:\/\/(?:\S*@)?([^\s/"']+)/.exec(args)?.[1];
  const host = /(?:^| )-h +["']?([^\s"']+)/.exec(args)?.[1] ?? '127.0.0.1';
  const port = /(?:^| )-p +["']?([^\s"']+)/.exec(args)?.[1] ?? '6379';
  const endpoint = parseEndpoint(url ?? `${host}:${port}`);
  return endpoint === null || /[$@]/.test(endpoint.host) ? null : formatEndpoint(endpoint);
}

/** Null if the line is neither a prompt nor a command. */
export function parseTypedCommand(line: string): TypedCommand | null {
  const prompt = PROMPT.exec(line);
  if (prompt !== null) {
    const endpoint = parseEndpoint(prompt[1]!);
    return { ...commandIn(prompt[2]!), address: endpoint && formatEndpoint(endpoint), place: null };
  }
  const [, shell, args = ''] = (line.includes('-cli') && PROGRAM.exec(line)) || [];
  if (shell !== undefined) {
    const start = args.search(
      /(?<=^| )(?<!-[ah] |--user |--pass )(?:sentinel|info|role|ping|acl|slowlog)\b/i,
    );
    const command = commandIn(start < 0 ? '' : args.slice(start).replace(/["']$/, ''));
    // Otherwise a sentence mentions the program.
    if (command.command === '' && !/^(?:-|$)/.test(args)) return null;
    return {
      ...command,
      address: addressInOptions(args),
      place: placeIn(shell),
      usesTls: /--tls\b|rediss:/.test(args),
      usesPassword: / (?:-a|--pass|--askpass) |CLI_AUTH=|:\/\/\S+@/.test(line),
    };
  }
  const bare = commandIn(line.replace(/^[$#] /, ''));
  // With an argument, this is a line of sentinel.conf.
  if (bare.command === 'SENTINEL MYID' && bare.argument !== '') return null;
  // "# Sentinel" is a heading of INFO, and a word alone may be a value.
  return bare.command.startsWith('SENTINEL ') ||
    /^(?:info|ROLE$|PING$|ACL|SLOWLOG)/i.test(bare.command && line)
    ? { ...bare, address: null, place: null }
    : null;
}

const ERROR_CODE =
  /^(?:NOAUTH|WRONGPASS|NOPERM|DENIED|NOQUORUM|NOGOODSLAVE|NOGOODREPLICA|INPROG|LOADING|MASTERDOWN|MISCONF|READONLY|NOREPLICAS|BUSY|OOM|ERR) [A-Z\da-z]/;
const CLIENT_ERROR =
  /^(?:Could not connect to (?:Redis|Valkey) at |Error: (?:Connection reset by peer|Server closed the connection|Protocol error|Broken pipe|Connection timed out|Resource temporarily unavailable)|Could not negotiate a TLS connection|I\/O error$)/;

/** The text of an error reply in any output form. Null for other lines. */
export function parseErrorReply(line: string): string | null {
  const text = line
    .replace(/^(?:\(error\) |ERROR,"|error:"|(?:Warning: )?AUTH failed: |-)/, '')
    .replace(/"$/, '');
  return ERROR_CODE.test(text) || CLIENT_ERROR.test(text) ? text : null;
}

const NUMBERING = /^(?:\d{1,5}[).#] +)+/;
const TOKEN = /"((?:[^"\\]|\\.)*)("?)|'([^']*)'|(?<![\w.])(-?\d+)(?![\w).#])/g;

/**
 * The values on a line of an array or a map, whether it is numbered, raw, CSV or JSON. Their nesting is
 * dropped: raw output and CSV have none, so the reader must do without it anyway.
 */
export function valuesOn(line: string): string[] {
  const text = line.replace(NUMBERING, '');
  if (!/^(?:[[{\s]*b?["']|\(integer\) )/.test(text) || /^["'][^"']*$/.test(text))
    // The lengths of RESP, as telnet shows them, are no values, and neither are brackets.
    return /^(?:[*$%]\d+|[[\]{}, ]*|["'].*)$/.test(text) ? [] : text.split(/\s+/);
  return [...text.matchAll(TOKEN)].flatMap(([, quoted, end, single, number]) =>
    end === '' ? [] : [(quoted ?? single ?? number)!],
  );
}

const OBJECT_PART =
  /(?<![\w-])([a-z-]{2,30})["']? ?(?::|=>) ?(?:b?"([^"]*)"|b?'([^']*)'|(-?\d+)(?=[,}]| \}))|\}/g;

/**
 * The fields on a line of an object in JSON, Python, JavaScript or Ruby, as client libraries print them. Null
 * stands for the end of an object.
 */
export function objectPartsOn(line: string): (readonly [key: string, value: string] | null)[] {
  if (NUMBERING.test(line)) return [];
  return [...line.matchAll(OBJECT_PART)].map(([, key, quoted, single, number]) =>
    key === undefined ? null : [key, (quoted ?? single ?? number)!],
  );
}
