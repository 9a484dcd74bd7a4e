/** Why Sentinels did not hold a master for down although it was away. */

import { isFault } from '../../domain/document/actions/actions.ts';
import { list, roughly, setting, span } from '../../util/text/numbers.ts';
import type { Episode } from './episodes.ts';
import { downAfterOf, type Evidence, looksIn } from './evidence.ts';
import { type Step, step, stepOf } from './explanation.ts';
import { probeEveryUs } from './observe.ts';

/** Answers come once a second: a shorter silence says nothing. */
export const ALIVE_MS = 1500;

/** A node that is back is noticed at the next reconnection, up to a second later. */
const NOTICE_MS = 1200;

/** Why a Sentinel saw nothing. */
interface Unseen {
  readonly reason: 'off' | 'elsewhere' | 'tilt' | 'silent' | 'alive' | 'unknown';
  readonly at: number;
  /** What it did, for one Sentinel or several. */
  readonly what: string;
  readonly because: string;
  readonly rule: string | null;
  readonly numbers: Step['numbers'];
}

/** Sentinels with the same reason. */
export interface UnseenGroup extends Unseen {
  readonly step: Step;
  /** Ends a title. */
  readonly words: string;
}

/** One group for each reason. */
export function unseenGroups(evidence: Evidence, episode: Episode): UnseenGroup[] {
  if (evidence.run === null) return unseenInDocument(evidence, episode);
  const groups = new Map<string, { nodes: string[]; longest: Unseen }>();
  for (const node of evidence.story.cast.sentinels) {
    if (episode.sdowns.some(({ sentinel }) => sentinel === node)) continue;
    const unseen = whyUnseen(evidence, episode, node);
    const key = `${unseen.reason} ${unseen.what}`;
    const group = groups.get(key) ?? { nodes: [], longest: unseen };
    group.nodes.push(node);
    if ((unseen.numbers.silenceMs ?? 0) > (group.longest.numbers.silenceMs ?? 0)) group.longest = unseen;
    groups.set(key, group);
  }
  return [...groups.values()].map(({ nodes, longest }) => grouped(nodes, longest));
}

function grouped(nodes: readonly string[], unseen: Unseen): UnseenGroup {
  const { at, what, because } = unseen;
  return {
    ...unseen,
    step: stepOf(at, nodes, what, unseen),
    words: because === '' ? `${list(nodes)} ${what}` : because,
  };
}

function whyUnseen(evidence: Evidence, episode: Episode, node: string): Unseen {
  const { durationMs } = evidence.document;
  const { master, host, from, troubleUntil } = episode;
  const end = episode.until ?? durationMs;
  const looks = looksIn(evidence, master, from, end + NOTICE_MS).filter((look) => look.node === node);
  const longest = looks.reduce(
    (best, look) => (look.view.silenceMs > best.view.silenceMs ? look : best),
    looks[0]!,
  );
  const troubleEnd = troubleUntil ?? end;
  const last = looks.findLast(({ t }) => t < troubleEnd)?.t ?? from;
  const without = { because: '', rule: null, numbers: {} };
  if (longest === undefined || last < troubleEnd - probeEveryUs(durationMs * 1000) / 500) {
    return { reason: 'off', at: last, what: 'saw nothing: not running', ...without };
  }
  const { t, view } = longest;
  if (view.host !== host) {
    const what = `named ${view.host} as master: what becomes of ${host} starts no failover`;
    return { reason: 'elsewhere', at: t, what, ...without };
  }
  if (view.tilt) {
    return { reason: 'tilt', at: t, what: 'judged nothing, in TILT', ...without, rule: 'S-TILT-4' };
  }
  const { silenceMs, downAfterMs } = view;
  const struck = episode.actions.some((action) => isFault(action) && !action.do.startsWith('cut'));
  const isSilent = struck || silenceMs > ALIVE_MS;
  return {
    reason: isSilent ? 'silent' : 'alive',
    at: t,
    what: `did not hold ${host} for down`,
    because: isSilent
      ? `it was silent for ${roughly(silenceMs)} at most, and down-after is ${setting(downAfterMs)}`
      : 'it had valid answers to its PINGs all the time',
    rule: 'S-SDOWN-5',
    numbers: { silenceMs, downAfterMs },
  };
}

/** From a document only the length of the fault can be held against down-after. */
function unseenInDocument(evidence: Evidence, { master, host, from, until, sdowns }: Episode): UnseenGroup[] {
  if (sdowns.length > 0) return [];
  const downAfter = downAfterOf(evidence, master);
  const end = until ?? evidence.document.durationMs;
  const away = end - from;
  const isShort = downAfter !== null && away <= downAfter;
  const because = isShort ? `it was away for ${span(away)}, and down-after is ${setting(downAfter)}` : '';
  const numbers = { awayMs: away, ...(downAfter === null ? {} : { downAfterMs: downAfter }) };
  const reason = isShort ? 'silent' : 'unknown';
  const words = isShort ? because : `no Sentinel held it for down`;
  const said = { because, rule: 'S-SDOWN-5', numbers };
  return [
    {
      reason,
      at: end,
      what: '',
      ...said,
      words,
      step: step(end, null, `no Sentinel held ${host} for down`, said),
    },
  ];
}
