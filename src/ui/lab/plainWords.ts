/**
 * What `explain` says in the words of Redis, as somebody reads it who has never seen a Sentinel: a headline, and the rest for whoever
 * wants to know more. Nothing is added to what was said.
 */

export interface Headline {
  /** Goes on from the name of the node. */
  readonly text: string;
  /** Figures and details; empty: the headline says it all. */
  readonly more?: string;
  /** What Redis calls it. */
  readonly term?: string;
}

/** How attempts of a client end, followed by "for 62 writes"; of those that a server refuses the kind says enough. */
const FAILURES: Readonly<Record<string, string>> = {
  NOMASTER: 'finds no master',
  NOREPLICA: 'finds nobody to read from',
  TIMEOUT: 'gets no answer',
  CLOSED: 'loses its connection',
  REFUSED: 'cannot connect',
  UNREACHABLE: 'cannot connect',
};

function failure(kind: string, howMany: string): Headline {
  const known = FAILURES[kind];
  const times = howMany.endsWith('run') ? `, ${howMany}` : ` for ${howMany}`;
  return known === undefined
    ? { text: `is refused (${kind})${times}` }
    : { text: `${known}${times}`, term: kind };
}

const RETELLINGS: readonly (readonly [RegExp, (...words: string[]) => Headline])[] = [
  [/^([A-Z]+), ([\d,]+ (?:writes?|calls?|in the whole run))$/, (kind, howMany) => failure(kind!, howMany!)],
  [/^holds (\S+) for down \(SDOWN\)$/, (host) => ({ text: `thinks that ${host} is down`, term: 'SDOWN' })],
  [
    /^the quorum is reached \(ODOWN\): (\d+) says? so, (\d+) needed$/,
    (agree, needed) => ({
      text: `has the quorum: ${agree} ${agree === '1' ? 'says' : 'say'} so, ${needed} needed`,
      term: 'ODOWN',
    }),
  ],
  [
    /^from now on writes get -(\S+) \((.+)\)$/,
    (kind, why) => ({ text: 'refuses writes from now on', more: why!, term: kind! }),
  ],
  [/^writes are accepted again \((.+)\)$/, (why) => ({ text: 'takes writes from now on', more: why! })],
  [
    /^(sees in INFO that \S+ is a master(?:, .+? later)?), and names it from now on when asked$/,
    (sees) => ({ text: sees!, more: 'it names it from now on when asked' }),
  ],
  [
    /^from now on this Sentinel names the new master \((\S+)\)$/,
    (host) => ({ text: `names ${host} from now on` }),
  ],
  [/^(is elected): (.+)$/, (text, votes) => ({ text: `${text} to lead the failover`, more: votes! })],
  [/^(cut off.*): (.+) \| (.+)$/, (cut, some, others) => ({ text: `${cut}: ${some} from ${others}` })],
  [/^(the cut is healed: .+)$/, (text) => ({ text: text! })],
  // Everything else is a sentence, and perhaps what belongs to it.
  [/^([^:]+): (.+)$/s, (text, more) => ({ text: text!, more: more! })],
];

export function headlineOf(what: string): Headline {
  for (const [pattern, retell] of RETELLINGS) {
    const [, ...words] = pattern.exec(what) ?? [];
    if (words.length > 0) return retell(...words);
  }
  return { text: what };
}

const REASONS: Readonly<Record<string, string>> = {
  'SLAVEOF NO ONE': 'the leader told it to, with SLAVEOF NO ONE',
};

export const reasonOf = (because: string) => REASONS[because] ?? because;

/** Most words of `sights.ts` go on from the name of their node; these do not. */
const AFTER_A_NAME: readonly (readonly [RegExp, string])[] = [
  [/^(?=dead|ready)/, 'is '],
  [/^(?=no link)/, 'has '],
  [/^replica$/, 'has no master'],
  [/^its writes get lost/, 'takes writes that get lost'],
  [/^(?=nothing from|only errors)/, 'hears '],
  [/^(TILT|SDOWN): (.+)/, '$2 ($1)'],
  [/^ODOWN: /, 'has the quorum (ODOWN): '],
];

export function wordsAfterName(words: string): string {
  const [pattern, start] = AFTER_A_NAME.find(([each]) => each.test(words)) ?? ['', ''];
  return words.replace(pattern, start);
}
