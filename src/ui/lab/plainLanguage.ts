/**
 * Rewords the output of `explain` for readers who are new to Sentinel: a plain headline plus optional
 * details. The rewording adds no new facts.
 */

export interface Headline {
  /** The headline, phrased to follow the node's name. */
  readonly text: string;
  /** Figures and details that the headline omits. */
  readonly more?: string;
  /** The Redis term, such as SDOWN. */
  readonly term?: string;
}

/**
 * Phrases for client-side errors; the caller appends a count such as "for 62 writes". Errors from a server
 * are shown by their code instead.
 */
const CLIENT_ERROR_PHRASES: Readonly<Record<string, string>> = {
  NOMASTER: 'finds no master',
  NOREPLICA: 'finds nobody to read from',
  TIMEOUT: 'gets no answer',
  CLOSED: 'loses its connection',
  REFUSED: 'cannot connect',
  UNREACHABLE: 'cannot connect',
};

function clientErrorHeadline(kind: string, howMany: string): Headline {
  const known = CLIENT_ERROR_PHRASES[kind];
  const times = howMany.endsWith('run') ? `, ${howMany}` : ` for ${howMany}`;
  return known === undefined
    ? { text: `is refused (${kind})${times}` }
    : { text: `${known}${times}`, term: kind };
}

const HEADLINE_REWRITES: readonly (readonly [RegExp, (...groups: string[]) => Headline])[] = [
  [
    /^([A-Z]+), ([\d,]+ (?:writes?|calls?|in the whole run))$/,
    (kind, howMany) => clientErrorHeadline(kind!, howMany!),
  ],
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
  // Fallback: the text before the first colon is the headline, and the rest is the details.
  [/^([^:]+): (.+)$/s, (text, more) => ({ text: text!, more: more! })],
];

export function headlineOf(stepText: string): Headline {
  for (const [pattern, rewrite] of HEADLINE_REWRITES) {
    const [, ...groups] = pattern.exec(stepText) ?? [];
    if (groups.length > 0) return rewrite(...groups);
  }
  return { text: stepText };
}

const REASON_REWRITES: Readonly<Record<string, string>> = {
  'SLAVEOF NO ONE': 'the leader told it to, with SLAVEOF NO ONE',
};

export const plainReason = (because: string) => REASON_REWRITES[because] ?? because;

/**
 * Rewrites that let a node's label in the diagram follow its name in a sentence, such as `no link` → `has no
 * link`.
 */
const LABEL_REWRITES: readonly (readonly [RegExp, string])[] = [
  [/^(?=dead|ready)/, 'is '],
  [/^(?=no link)/, 'has '],
  [/^replica$/, 'has no master'],
  [/^its writes get lost/, 'takes writes that get lost'],
  [/^(?=nothing from|only errors)/, 'hears '],
  [/^(TILT|SDOWN): (.+)/, '$2 ($1)'],
  [/^ODOWN: /, 'has the quorum (ODOWN): '],
];

export function labelToPredicate(label: string): string {
  const [pattern, replacement] = LABEL_REWRITES.find(([each]) => each.test(label)) ?? ['', ''];
  return label.replace(pattern, replacement);
}
