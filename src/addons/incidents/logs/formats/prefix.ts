/** Reads the prefixes whose end is known even without Redis's stamp: Docker, Compose, kubectl, grep and syslog. */
import { type Instant, parseInstant } from '../../../../util/text/calendar.ts';
import { toOrigin } from './entry.ts';

/** The year assumed for timestamps without one: a leap year, so that every date is valid. */
export const DEFAULT_YEAR = 2000;

export interface Prefix {
  /** The container, pod or host. Empty if there is none. */
  readonly origin: string;
  readonly time: Instant | null;
  /** False for the classic syslog timestamp; `time` is then in `DEFAULT_YEAR`. */
  readonly hasYear: boolean;
  /** The program and pid that syslog names, such as `redis[812]`. Empty for other prefixes. */
  readonly tag: string;
  /** What follows the prefix. */
  readonly rest: string;
}

const ISO = String.raw`\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(?:[.,]\d{1,9})?(?:Z| UTC|[+-]\d\d:?\d\d)?`;
const HOST_AND_TAG = String.raw`(?:(\S+) )?(?:[a-z0-9]+\.[a-z]+ )?([\w./@()-]+(?:\[\d+\])?): ?`;
const CLASSIC_SYSLOG = new RegExp(
  String.raw`^(?:<\d+>)?([A-Z][a-z]{2}) +(\d{1,2}) (\d\d:\d\d:\d\d)(?:\.(\d{1,3})\d*)? ${HOST_AND_TAG}`,
);
const ISO_SYSLOG = new RegExp(String.raw`^(?:[A-Z][a-z]{2} )?(${ISO}) (\S+) ([\w./@-]+(?:\[\d+\])?): `);
const RFC_5424 = new RegExp(String.raw`^<\d+>1 (${ISO}) (\S+) (\S+ \S+) \S+ (?:-|\[[^\]]*\]) `);
/** What is left of a journal's prefix if the reporter removes the time and the host. */
const TAG_ONLY = /^([a-z][\w.@-]{1,60}\[\d+\]): /;
const TIME = new RegExp(String.raw`^\[?(${ISO})\]?(?:[ \t]+|$)(?:(?:stdout|stderr) [FP](?: |$))?`);
const GREP = /^(\S+?)\.(?:log|txt|out)(?:\.\d+)?[:-](?:\d+[:-](?=\d+:|\[))?/;
/** Compose `name | `, Swarm `name.1.task@host | `, and kubectl `[pod/name/container] `. */
const NAMES = [
  /^([\w.-]+?)(?:\.[a-z0-9]{12,25}@[\w.-]+)? *\|(?: |$)/,
  /^\[(?:pod\/)?([a-z][\w.-]*)(?:\/[^\]]*)?\](?: |$)/,
];

function readSyslog(text: string): Prefix | null {
  const classic = CLASSIC_SYSLOG.exec(text);
  if (classic !== null) {
    const [all, month, day, clock, fraction = '0', host = '', tag] = classic;
    const time = parseInstant(`${day} ${month} ${DEFAULT_YEAR} ${clock}.${fraction}`);
    return { origin: toOrigin(host), time, hasYear: false, tag: tag!, rest: text.slice(all.length) };
  }
  const tagged = TAG_ONLY.exec(text);
  if (tagged !== null)
    return { origin: '', time: null, hasYear: true, tag: tagged[1]!, rest: text.slice(tagged[0].length) };
  const match = ISO_SYSLOG.exec(text) ?? RFC_5424.exec(text);
  // Words such as "Error reply:" after a runtime's timestamp are no host and program.
  if (match === null || !/\d\]?$|redis|valkey|sentinel|kernel/.test(match[3]!)) return null;
  const [all, time, host, tag] = match;
  const rest = text.slice(all.length);
  return { origin: toOrigin(host!), time: parseInstant(time!), hasYear: true, tag: tag!, rest };
}

const ANY_TIME = new RegExp(ISO);

/** The timestamp anywhere in a prefix of another form. */
export function timeIn(prefix: string): Instant | null {
  const match = ANY_TIME.exec(prefix);
  return match === null ? null : parseInstant(match[0]);
}

export function readPrefix(line: string): Prefix {
  let text = line.trimStart();
  const file = GREP.exec(text);
  if (file !== null) text = text.slice(file[0].length);
  const fileOrigin = toOrigin(file?.[1]?.split('/').slice(-2).join('-') ?? '');
  let prefix = readSyslog(text) ?? { origin: fileOrigin, time: null, hasYear: true, tag: '', rest: text };
  // A time and a name come in either order.
  for (let round = 0; round < 2; round++) {
    const { rest } = prefix;
    const time = TIME.exec(rest);
    const name = time === null ? (NAMES[0]!.exec(rest) ?? NAMES[1]!.exec(rest)) : null;
    if (time !== null)
      prefix = { ...prefix, time: parseInstant(time[1]!), hasYear: true, rest: rest.slice(time[0].length) };
    else if (name !== null) prefix = { ...prefix, origin: name[1]!, rest: rest.slice(name[0].length) };
    else break;
  }
  return prefix;
}
